import { describe, expect, test } from 'vitest';
import { installation } from '#test/support/installation.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = '--now 2026-06-10T03:00:30Z';

async function runWith(line: string, files: Record<string, string>) {
  const cwd = await temporaryFolder({ 'jobs.json': list(cronJob('report')), ...files });
  return runMinutehand(line.split(' '), { cwd });
}

describe.each([
  ['notifications.remindAfter', { notifications: { remindAfter: '24' } }],
  ['defaults.grace', { defaults: { grace: 24 } }],
  ['retries.timeout', { retries: { timeout: ' 24 ', budget: '24' } }],
  [
    'notifications.sinks[0].alertAfter',
    { notifications: { sinks: [{ name: 'a', type: 'slack', urlEnv: 'URL', alertAfter: '24' }] } },
  ],
])('the setting %s without a unit', (name, config) => {
  const files = { 'c.json': JSON.stringify(config) };

  test('does not stop a tick', async () => {
    const { code, stdout, stderr } = await runWith(`plan -f jobs.json --config c.json ${NOW}`, files);
    expect([code, stdout]).toEqual([0, (await runWith(`plan -f jobs.json ${NOW}`, {})).stdout]);
    expect(stderr).toContain(`warning MissingUnit: ${name} has no unit`);
  });

  test('is rejected by validate, as a file and in an installation', async () => {
    const given = await runWith('validate -f jobs.json --config c.json', files);
    expect([given.code, given.stderr]).toEqual([64, expect.stringContaining('use 24m, 24h or 24d')]);
    const declared = await runWith('validate -f own.json', { 'own.json': list(...installation(config)) });
    expect([declared.code, declared.stdout]).toEqual([
      3,
      expect.stringContaining(`error MissingUnit: ${name}`),
    ]);
  });
});

test('a stored capture with such a setting replays with the default', async () => {
  const capture = JSON.parse((await runWith(`capture -f jobs.json ${NOW} -o json`, {})).stdout);
  const replay = (config) =>
    runWith('plan --from c.json', { 'c.json': JSON.stringify({ ...capture, config }) });
  const { code, stdout, stderr } = await replay({ defaults: { grace: '5' } });
  expect([code, stdout]).toEqual([0, (await replay({})).stdout]);
  expect(stderr).toContain('warning MissingUnit: defaults.grace has no unit');
});

test.each(['max-duration', 'alert-after', 'max-success-gap'])(
  'the annotation %s without a unit warns in a tick, and fails validate',
  async (name) => {
    const annotations = { [`minutehand.dev/${name}`]: '26' };
    const files = { 'jobs.json': list(cronJob('report', { metadata: { annotations } })) };
    const message = `MissingUnit: the annotation minutehand.dev/${name} has no unit`;
    const tick = await runWith(`plan -f jobs.json ${NOW}`, files);
    expect([tick.code, tick.stderr]).toEqual([0, expect.stringContaining(`warning ${message}`)]);
    const check = await runWith('validate -f jobs.json', files);
    expect([check.code, check.stdout]).toEqual([3, expect.stringContaining(`error ${message}`)]);
  },
);

test.each(['--fail-on=recommended, stops', '--fail-on= recommended ,stops '])(
  '%s is read as a list',
  async (flag) => {
    const cwd = await temporaryFolder({
      'a.json': list(cronJob('a'), cronJob('b')),
      'b.json': list(cronJob('a')),
    });
    for (const words of [[flag], flag.split('=')])
      expect(
        (await runMinutehand(['diff', '--base', 'a.json', '--head', 'b.json', ...words], { cwd })).code,
      ).toBe(3);
  },
);
