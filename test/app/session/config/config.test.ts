import { describe, expect, test } from 'vitest';
import type { ScheduleDocument } from '#core/change/change-set-schema.ts';
import { backupPlan, cronJob, list, policy } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const DUE = { status: { lastScheduleTime: '2026-06-09T03:00:00Z' } };

async function plan(
  config: string,
  more: readonly string[] = [],
  now = '2026-06-10T03:00:10Z',
): Promise<CliResult> {
  const cwd = await temporaryFolder({
    'in/a.json': list(cronJob('c', DUE), policy('p', DUE), policy('q', DUE)),
    'c.yaml': config,
  });
  return runMinutehand(['plan', '-f', 'in', '--config', 'c.yaml', '--now', now, '-o', 'json', ...more], {
    cwd,
  });
}

function codes({ stdout }: CliResult): Readonly<Record<string, string>> {
  const schedules: readonly ScheduleDocument[] = JSON.parse(stdout).schedules;
  return Object.fromEntries(schedules.map(({ name, verdict }) => [name, verdict.code]));
}

/** Invalid configurations, each with the start of its error message. */
const WRONG: readonly (readonly [string, string])[] = [
  ['cronJob: perhaps\n', 'c.yaml:1:10: error InvalidConfig: cronJob is "perhaps"'],
  ['cronjob: manage\n', 'c.yaml:1:1: error InvalidConfig: unknown setting "cronjob"'],
  ['defaults:\n  timezone: UTC\n', 'c.yaml:2:3: error InvalidConfig: unknown setting "defaults.timezone"'],
  [
    'defaults: {timeZone: Europe/Berln}\n',
    'c.yaml:1:22: error InvalidConfig: defaults.timeZone: unknown time zone "Europe/Berln"',
  ],
  ['snapshots:\n  cronJob: manage\n', 'c.yaml:1:1: error InvalidConfig: unknown setting "snapshots"'],
  ['budgets: {maxRuns: [1, 2]}\n', 'c.yaml:1:11: error InvalidConfig: unknown setting "budgets.maxRuns"'],
  ['defaults: {grace: 1y}\n', 'c.yaml:1:19: error InvalidConfig: defaults.grace is "1y"'],
  ['defaults: {grace: -9}\n', 'c.yaml:1:19: error InvalidConfig: defaults.grace is a number, -9'],
  ['defaults: {dst: clean}\n', 'c.yaml:1:17: error InvalidConfig: defaults.dst is "clean"'],
  ['budgets: {maxCreates: -1}\n', 'c.yaml:1:23: error InvalidConfig: budgets.maxCreates is -1'],
  [
    'budgets: {maxDeletes: many}\n',
    'c.yaml:1:23: error InvalidConfig: budgets.maxDeletes is a string, "many"',
  ],
  ['cronJob: no\n', 'c.yaml:1:10: error InvalidConfig: cronJob is "no"'],
  ['cronJob: false\n', 'c.yaml:1:10: error InvalidConfig: cronJob is false'],
  ['cronJob:\n', 'c.yaml:1:1: error InvalidConfig: cronJob is null'],
  ['snapshotPolicy: manage\n', 'c.yaml:1:17: error InvalidConfig: snapshotPolicy is a string, "manage"'],
  [
    'snapshotPolicy: {retention: off}\n',
    'c.yaml:1:29: error InvalidConfig: snapshotPolicy.retention is "off"',
  ],
  [
    'snapshotSchedule: off\nsnapshotPolicy: {retention: manage}\n',
    'c.yaml:2:29: error InvalidConfig: snapshotPolicy.retention is "manage", but snapshotSchedule is off',
  ],
  ['plan: 600\n', 'c.yaml:1:7: error InvalidConfig: plan is a number, 600'],
  [
    'plan: {startingDeadlineSeconds: 10m}\n',
    'c.yaml:1:33: error InvalidConfig: plan.startingDeadlineSeconds is a string, "10m"',
  ],
  ['plan: {deadline: 600}\n', 'c.yaml:1:8: error InvalidConfig: unknown setting "plan.deadline"'],
  ['namespaces: team-a\n', 'c.yaml:1:13: error InvalidConfig: namespaces is a string, "team-a"'],
  ['namespaces: []\n', 'c.yaml:1:13: error InvalidConfig: namespaces is empty'],
  [
    'namespaces:\n  - team-a\n  - Team_B\n',
    'c.yaml:3:5: error InvalidConfig: namespaces[1] is "Team_B", which is not a valid namespace',
  ],
  ['namespaces: [a, 7]\n', 'c.yaml:1:17: error InvalidConfig: namespaces[1] is a number, 7'],
  [
    'selector: app in web\n',
    'c.yaml:1:11: error InvalidConfig: selector is "app in web", which is not a valid label selector: ',
  ],
  ['selector: {app: web}\n', 'c.yaml:1:11: error InvalidConfig: selector is an object, {…}'],
  [
    'defaults: {grace: 100000h}\n',
    'c.yaml:1:19: error InvalidConfig: defaults.grace is "100000h", which is too long: the maximum is 3650d',
  ],
  [
    'retries: {budget: 2h}\n',
    'c.yaml:1:19: error InvalidConfig: retries.budget is "2h", which is too long: the maximum is 1h',
  ],
  [
    'retries: {timeout: 0s}\n',
    'c.yaml:1:20: error InvalidConfig: retries.timeout is "0s", which is too short: the minimum is 1s',
  ],
  ['retries: {timeout: 500ms}\n', 'c.yaml:1:20: error InvalidConfig: retries.timeout is "500ms", which is'],
  ['retries: {timeOut: 5s}\n', 'c.yaml:1:11: error InvalidConfig: unknown setting "retries.timeOut"'],
  ['- cronJob\n', 'c.yaml:1:1: error InvalidConfig: the configuration must be a mapping'],
  ['manage\n', 'c.yaml:1:1: error InvalidConfig: the configuration must be a mapping'],
  ['cronJob: [\n', 'c.yaml:2:1: error InvalidYaml: '],
  ['cronJob: manage\ncronJob: observe\n', 'c.yaml:2:1: error DuplicateKey: '],
  [
    'cronJob: manage\n---\ncronJob: observe\n',
    'c.yaml:2:1: error InvalidYaml: the file contains more than one document, but only one is allowed',
  ],
];

describe('a configuration file', () => {
  test.each(WRONG)('containing %j exits 64 with the position of the error', async (text, head) => {
    const { code, stdout, stderr } = await plan(text);
    expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
    expect(stderr.slice(0, head.length)).toBe(head);
  });

  test('with a misspelled setting or wrong type gets a suggested fix', async () => {
    expect((await plan('cronjob: manage\n')).stderr).toContain('fix:    did you mean "cronJob"?\n');
    expect((await plan('defaults: {grace: true}\n')).stderr).toContain(
      'fix:    use a string such as "90s"\n',
    );
    expect((await plan('snapshots: manage\n')).stderr.replaceAll(/\n {8,}/g, ' ')).toContain(
      'fix:    use one of etcdDefragPolicy, cronJob, snapshotSchedule, backupPlan, jobDriver, managedJobs, snapshotPolicy, plan, namespaces, selector, events, lease, defaults, budgets, retries, repository, telemetry, notifications, rejectedWrites, forecastKinds\n',
    );
    expect((await plan('retries: {buget: 1s}\n')).stderr).toContain('fix:    did you mean "budget"?\n');
  });

  test('with an invalid URL is rejected without printing the URL', async () => {
    const { stderr } = await plan('telemetry: {ping: "htps://ping.example/5ecret-id"}\n');
    expect(stderr.split('\n')[0]).toBe(
      'c.yaml:1:19: error InvalidConfig: telemetry.ping must be an http or https URL',
    );
    expect(stderr).not.toContain('5ecret');
  });

  test('with several errors reports all of them in line order, each with a fix', async () => {
    const { stderr } = await plan(
      'cronJob: no\nbudgets: {most: 1, maxCreates: x}\nsnapshotPolicy: off\nnamespaces: [A]\ndefaults: {timeZone: Europe/Berln}\n',
    );
    const reported = stderr
      .split('\n')
      .flatMap((line) => /^c\.yaml:(\d+):|^ +fix: +(.*)$/.exec(line)?.[0] ?? []);
    expect(reported.map((line) => line.trim())).toEqual([
      'c.yaml:1:',
      'fix:    use one of manage, observe, off',
      'c.yaml:2:',
      'fix:    use one of maxCreates, maxCreatesPerLane, maxDeletes, maxRunningBackups, cleanupTime,',
      'c.yaml:2:',
      'fix:    use a number',
      'c.yaml:3:',
      'fix:    valid settings under snapshotPolicy: retention',
      'c.yaml:4:',
      'fix:    use at most 63 lower-case letters, digits and -, with a letter or digit at both ends',
      'c.yaml:5:',
      'fix:    did you mean Europe/Berlin?',
    ]);
  });

  test.each([
    ['nowhere.yaml', 'error: the configuration nowhere.yaml does not exist\n'],
    ['in', 'error: the configuration in is a directory\n'],
    ['in/a.json/c.yaml', 'error: the configuration in/a.json/c.yaml has a parent that is not a directory\n'],
  ])('at the unreadable path %s exits 64 and gives the reason', async (path, text) => {
    const cwd = await temporaryFolder({ 'in/a.json': list() });
    const result = await runMinutehand(['plan', '-f', 'in', '--config', path], { cwd });
    expect(result).toEqual({ code: 64, stdout: '', stderr: text });
  });

  test.each(['', '# nothing yet\n', '{}\n'])('containing only %j uses the defaults', async (text) => {
    expect(codes(await plan(text))).toEqual({ c: 'observed', p: 'fired', q: 'fired' });
  });

  test('sets manage or observe for each kind', async () => {
    expect(codes(await plan('cronJob: manage\netcdDefragPolicy: observe\n'))).toEqual({
      c: 'fired',
      p: 'observed',
      q: 'observed',
    });
  });

  test('applies defaults.timeZone to CronJobs but not to EtcdDefragPolicies', async () => {
    const zoned = await plan(
      'cronJob: manage\ndefaults: {timeZone: Asia/Tokyo}\n',
      [],
      '2026-06-09T18:00:10Z',
    );
    const schedules: readonly ScheduleDocument[] = JSON.parse(zoned.stdout).schedules;
    expect(schedules.map(({ name, verdict }) => [name, verdict.slot])).toEqual([
      ['c', '2026-06-09T18:00:00Z'],
      ['p', undefined],
      ['q', undefined],
    ]);
  });

  test('sets the grace period and budgets, and flags override both', async () => {
    const text = 'defaults: {grace: 5m}\nbudgets: {maxCreates: 1}\n';
    const configured = await plan(text);
    expect(JSON.parse(configured.stdout).graceSeconds).toBe(300);
    expect({ code: configured.code, ...codes(configured) }).toMatchObject({
      code: 3,
      p: 'fired',
      q: 'deferred',
    });
    const flagged = await plan(text, ['--grace', '10s', '--max-creates', '5']);
    expect(JSON.parse(flagged.stdout).graceSeconds).toBe(10);
    expect({ code: flagged.code, ...codes(flagged) }).toMatchObject({ code: 0, p: 'fired', q: 'fired' });
  });

  test('applies plan.startingDeadlineSeconds to Plans only', async () => {
    const due = backupPlan('b');
    const cwd = await temporaryFolder({
      'in/a.json': list({ ...due, ...DUE }, policy('p', DUE)),
      'c.yaml': 'plan: {startingDeadlineSeconds: 600}\n',
    });
    const argv = ['plan', '-f', 'in', '--now', '2026-06-10T03:10:01Z', '-o', 'json'];
    expect(codes(await runMinutehand(argv, { cwd }))).toEqual({ b: 'fired', p: 'fired' });
    const limited = await runMinutehand([...argv, '--config', 'c.yaml'], { cwd });
    expect(codes(limited)).toEqual({ b: 'expired', p: 'fired' });
  });

  test('with dst: safe fires once in the repeated hour of a DST change', async () => {
    const cwd = await temporaryFolder({
      'in/a.json': list(cronJob('c', { spec: { schedule: '30 2 * * *', timeZone: 'Europe/Berlin' } })),
      'c.yaml': 'defaults: {dst: safe}\n',
    });
    const argv = ['next', '-f', 'in', '--now', '2026-10-25T00:00:00Z', '--for', '12h', '-o', 'json'];
    const count = async (more: readonly string[]): Promise<number> =>
      JSON.parse((await runMinutehand([...argv, ...more], { cwd })).stdout).schedules[0].slots.length;
    expect(await count([])).toBe(2);
    expect(await count(['--config', 'c.yaml'])).toBe(1);
  });
});
