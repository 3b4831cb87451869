import { expect, test } from 'vitest';
import { dailySchedule, installation } from '#test/support/installation.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { REGISTRY } from '#test/support/registry.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { configJsonSchema } from '#tools/gen/config-schema.ts';

const PLAN = dailySchedule('Plan', 3, { name: 'db', namespace: 'shop' });

async function diff(base: object[], head: object[], flags = '') {
  const cwd = await temporaryFolder({
    'base.json': list(PLAN, ...base),
    'head.json': list(PLAN, ...head),
    'repo.yaml': 'repository: {}',
  });
  return runMinutehand(`diff -f head.json --base base.json --now 2027-01-12T12:20:00Z${flags}`.split(' '), {
    cwd,
  });
}

/** Values for the settings whose schema suggests none. */
const SAMPLES = {
  forecastKinds: [{ group: 'velero.io', kind: 'Schedule', enabled: false }],
  sinks: [{ name: 'ops', type: 'slack', urlEnv: 'URL' }],
  charts: [{ path: 'chart' }],
};
const BY_TYPE = { integer: 7, boolean: true, string: 'a', array: ['a'] };

function settingsIn({ properties }): [string, object][] {
  return Object.entries(properties).flatMap(([name, one]) =>
    one.properties
      ? settingsIn(one).map(([path, value]) => [`${name}.${path}`, { [name]: value }])
      : [
          [
            name,
            {
              [name]:
                SAMPLES[name] ?? one.const ?? one.enum?.at(-1) ?? one.examples?.[0] ?? BY_TYPE[one.type],
            },
          ],
        ],
  );
}

// Telemetry changes no decision.
test.each(settingsIn(configJsonSchema(REGISTRY)).filter(([path]) => !path.startsWith('telemetry.')))(
  'a change to the installed setting %s shows in diff',
  async (path, config) => {
    const { code, stdout } = await diff(installation({}), installation(config), ' -o json');
    const [{ kind, fields }] = JSON.parse(stdout).referents;
    expect([code, kind]).toEqual([0, 'ConfigMap']);
    expect(JSON.stringify(fields.map((one) => [one.path, one.after]))).toMatch(
      new RegExp(path.replace('.', '.*')),
    );
  },
);

test('a changed ping URL is not printed', async () => {
  const { stdout, stderr } = await diff(
    installation({}),
    installation({ events: 'off', telemetry: { ping: 'https://ping.example/s3cret' } }),
  );
  expect(stdout).toContain('config.events');
  expect(stdout + stderr).not.toContain('s3cret');
});

test.each([
  ['backupPlan: off', installation({ backupPlan: 'off' })],
  ['other namespaces', installation({ namespaces: ['wiki'] })],
  ["a selector in the CronJob's arguments", installation({}, { args: ['-l', 'team=a'] })],
])('%s stops the Plan, also if --config only describes the repository', async (_, head) => {
  const result = await diff(installation({}), head, ' --fail-on stops --config repo.yaml');
  expect(result).toMatchObject({ code: 3, stdout: expect.stringContaining('stops: Plan shop/db') });
});

test.each([{ cronJob: 'off' }, { namespaces: ['shop'] }])(
  'a change cannot hide its broken CronJob with %j',
  async (config) => {
    const broken = cronJob('a', { spec: { schedule: '0 25 * * *' } });
    const result = await diff(
      [...installation({}), cronJob('a')],
      [...installation(config), broken],
      ' --fail-on invalid',
    );
    expect(result).toMatchObject({ code: 3, stdout: expect.stringContaining('invalid: CronJob harbor/a') });
  },
);

test('an invalid configuration fails without any guard, and its repair passes', async () => {
  const [good, bad] = ['daily=30', 'dayly=30'].map((retention) => installation({ plan: { retention } }));
  expect(await diff(good, bad)).toMatchObject({ code: 3, stdout: expect.stringContaining('InvalidConfig') });
  expect(await diff(bad, good, ' --fail-on recommended')).toMatchObject({ code: 0 });
});
