import { describe, expect, test } from 'vitest';
import { createMinutehand, files } from '#index.ts';
import { dailySchedule, installation } from '#test/support/installation.ts';
import { list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const INVOICE = dailySchedule('CronJob', 6, { name: 'invoice', namespace: 'shop' });
const env = [
  { name: 'SECRET', valueFrom: { secretKeyRef: { name: 'urls', key: 'ping' } } },
  { name: 'GRACE', value: 'soon' },
];
const withArgs = (line: string) => [
  ...installation({}, { args: line.split(' ').filter(Boolean), env }),
  INVOICE,
];
const validate = (line: string) => runMinutehand(['validate', '-f', '-'], { stdin: list(...withArgs(line)) });

describe('the arguments of a declared tick', () => {
  test.each([
    ['--log-level=debug', 'unknown flag --log-level'],
    ['-x', 'unknown flag -x'],
    ['--grace', '--grace needs a value'],
    ['--dry-run', '--dry-run needs a value'],
    ['--log-format=xml', '--log-format cannot be "xml"'],
    ['--health now', 'unexpected argument "now"'],
    ['--config other.yaml', '--config is given twice'],
    ['--prune', '--prune requires -f'],
    ['--state /tmp', '--state requires manifests'],
    ['--plan-max-age=1m', '--plan-max-age requires --plan'],
    ['--ping=https://ping.example --dry-run=server', '--ping cannot be used with --dry-run'],
    ['--help', 'only prints its help'],
    ['--pnig $(SECRET)', 'unknown flag --pnig'],
    ['--config=$(SECRET)', '--config is given twice'],
    ['--ping $(UNDEFINED)', '--ping'],
    ['--grace $(GRACE)', '"soon"'],
  ])('%s fails validate with "%s"', async (line, problem) => {
    const { code, stdout, stderr } = await validate(line);
    const text = (stdout + stderr).replace(/\s+/g, ' ');
    expect([code, text]).toEqual([3, expect.stringContaining('InvalidConfig')]);
    expect(text).toContain(problem);
  });

  test.each([
    '--health --log-format json --max-creates=5',
    '-n=shop -lapp!=web --grace 2m --lease ops/other',
    '--dry-run=server',
    '--ping $(SECRET) --ping-fail=$(SECRET)/fail',
    '$(SECRET)',
  ])('%s passes validate', async (line) => {
    const { code, stdout, stderr } = await validate(line);
    expect(code, stdout + stderr).toBe(0);
  });

  test('adding an unknown flag makes diff exit with 3, and removing it with 0', async () => {
    const cwd = await temporaryFolder({
      'good.json': list(...withArgs('')),
      'bad.json': list(...withArgs('--debug')),
    });
    const diff = async (base: string, head: string) =>
      (await runMinutehand(['diff', '--base', base, '-f', head], { cwd })).code;
    expect([await diff('good.json', 'bad.json'), await diff('bad.json', 'good.json')]).toEqual([3, 0]);
  });

  test('the library notes that it did not check a flag', async () => {
    const cwd = await temporaryFolder({ 'all.json': list(...withArgs('--debug')) });
    const { notices } = await createMinutehand({ cwd }).validate(files('all.json'));
    expect(notices).toContainEqual({
      severity: 'note',
      message: expect.stringContaining('were not checked'),
    });
  });
});

describe('the arguments of an installed tick', () => {
  test('an unknown flag makes status fail a handed-over schedule', async () => {
    const result = await runOnFakeCluster('status -n shop --fail-on unhealthy -o json', withArgs('--debug'));
    expect(result).toMatchObject({ code: 3, stdout: expect.stringContaining('unknown flag --debug') });
  });

  test.each(['--debug', '-n $(SECRET)'])('%s makes reconcile write nothing', async (line) => {
    const objects = withArgs(line).map((one) => ({
      ...one,
      metadata: { ...one.metadata, uid: one.kind + one.metadata.name },
    }));
    expect(await runOnFakeCluster('reconcile', objects)).toMatchObject({ code: 64, writes: [] });
  });
});
