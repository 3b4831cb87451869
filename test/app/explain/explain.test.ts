import { describe, expect, test } from 'vitest';
import { cronJob, list, policy } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const DUE = { status: { lastScheduleTime: '2026-06-09T03:00:00Z' } };
const FILES = {
  'a.json': list(
    cronJob('nightly', DUE),
    cronJob('nightly', { ...DUE, metadata: { namespace: 'quay', uid: 'uid-2' } }),
    cronJob('broken', { spec: { schedule: 5 } }),
    policy('kv', DUE),
  ),
};

async function explain(...argv: readonly string[]): Promise<CliResult> {
  const cwd = await temporaryFolder(FILES);
  return runMinutehand(['explain', ...argv, '-f', '.', '--now', '2026-06-10T03:00:10Z'], { cwd });
}

/** A manual Snapshot. It has the owner-uid annotation but not the schedule label. */
function manualSnapshot(name: string, { owner = 'uid-uploads', namespace = 'shop' } = {}): string {
  return `---
apiVersion: kopiur.home-operations.com/v1alpha1
kind: Snapshot
metadata:
  name: ${name}
  namespace: ${namespace}
  creationTimestamp: "2026-06-10T02:00:00Z"
  annotations: {minutehand.dev/manual: "true", minutehand.dev/owner-uid: ${owner}}
spec: {policyRef: {name: uploads}}
status: {phase: Succeeded, timing: {endTime: "2026-06-10T02:04:00Z"}}
`;
}

test('explain shows the outcome of a manual Snapshot, and ignores those of other schedules', async () => {
  const schedule = `apiVersion: kopiur.home-operations.com/v1alpha1
kind: SnapshotSchedule
metadata: {name: uploads, namespace: shop, uid: uid-uploads, creationTimestamp: "2026-06-09T12:00:00Z"}
spec: {policyRef: {name: uploads}, schedule: {cron: "0 3 * * *"}}
`;
  const cwd = await temporaryFolder({
    'a.yaml': [
      schedule,
      manualSnapshot('mine'),
      manualSnapshot('of-another', { owner: 'uid-other' }),
      manualSnapshot('elsewhere', { namespace: 'quay' }),
    ].join(''),
  });
  const argv = ['explain', 'kopiasched/uploads', '-f', '.', '--now', '2026-06-10T02:30:00Z'];
  const { stdout } = await runMinutehand(argv, { cwd });
  expect(stdout).toContain(`    last run        no scheduled run found
    manual          mine, Succeeded, created Wed 2026-06-10 02:00 UTC, ended 4 min later
    last success    none is known

`);
});

describe('explain', () => {
  test.each([
    ['etcddefragpolicies/kv'],
    ['etcddefragpolicy/kv'],
    ['EtcdDefragPolicy/kv'],
    ['etcddefragpolicies.etcd-operator.cozystack.io/kv'],
    ['EtcdDefragPolicy.etcd-operator.cozystack.io/kv'],
    ['etcddefragpolicies.v1alpha2.etcd-operator.cozystack.io/kv'],
    ['etcddefragpolicy', 'kv'],
  ])('finds the object of `%s %s`', async (...argv) => {
    const { code, stdout } = await explain(...argv);
    expect(code).toBe(0);
    expect(stdout).toContain('EtcdDefragPolicy vault-a/kv, if a tick ran now: fired');
  });

  test.each([
    'cj/nightly',
    'CJ/nightly',
    'cronjobs/nightly',
    'cronjob.batch/nightly',
    'CronJobs.v1.batch/nightly',
  ])('finds the CronJob of `%s` in the -n namespace', async (ref) => {
    const { code, stdout } = await explain(ref, '-n', 'quay');
    expect(code).toBe(0);
    expect(stdout).toMatch(/^CronJob quay\/nightly /);
  });

  test('names the controller of an observed CronJob', async () => {
    const { stdout } = await explain('cj/nightly', '-n', 'harbor');
    expect(stdout).toContain('the built-in CronJob controller');
    expect(stdout).toContain('forecast');
  });

  test('reports why an invalid schedule was not evaluated', async () => {
    const { code, stdout, stderr } = await explain('cj/broken');
    expect(code).toBe(0);
    expect(stdout).toBe(
      'CronJob harbor/broken is invalid: spec.schedule is a number, 5. It was not evaluated.\n',
    );
    expect(stderr).toContain('error InvalidField: spec.schedule is a number, 5');
  });

  test('prints no diagnostics about other objects', async () => {
    expect((await explain('etcddefragpolicy/kv')).stderr).toBe('');
  });

  test.each(['next', 'timeline'])(
    '%s KIND/NAME also prints no diagnostics about other objects',
    async (verb) => {
      const cwd = await temporaryFolder(FILES);
      const found = await runMinutehand([verb, 'etcddefragpolicy/kv', '-f', '.'], { cwd });
      expect({ code: found.code, stderr: found.stderr }).toEqual({ code: 0, stderr: '' });
      const all = await runMinutehand([verb, '-f', '.'], { cwd });
      expect(all.stderr).toContain('error InvalidField');
    },
  );

  test('reports DuplicateObject for the requested schedule only', async () => {
    const cwd = await temporaryFolder({
      'a.json': FILES['a.json'],
      'b.json': list(policy('kv'), cronJob('twice'), cronJob('twice')),
    });
    const explained = (name: string) => runMinutehand(['explain', name, '-f', '.'], { cwd });
    const { code, stderr } = await explained('etcddefragpolicy/kv');
    expect(code).toBe(1);
    expect(stderr).toContain('error DuplicateObject: EtcdDefragPolicy vault-a/kv');
    expect(stderr).not.toContain('twice');
    const other = await explained('cj/broken');
    expect({ code: other.code, stderr: other.stderr }).toEqual({
      code: 3,
      stderr: expect.not.stringContaining('DuplicateObject'),
    });
    const named = await explained('cj/nightly');
    expect(named.stderr).toContain('several schedules');
  });

  test('notes that other input was unreadable, and suggests a plan command for details', async () => {
    const cwd = await temporaryFolder({ 'b.json': list(policy('kv'), cronJob('twice'), cronJob('twice')) });
    const { code, stderr } = await runMinutehand(['explain', 'etcddefragpolicy/kv', '-f', '.'], { cwd });
    expect({ code, stderr }).toEqual({
      code: 3,
      stderr: 'note: some input could not be read: run minutehand plan -f . for details\n',
    });
    const [, command = ''] = /: run minutehand (.*) for details\n$/.exec(stderr) ?? [];
    expect((await runMinutehand(command.split(' '), { cwd })).stderr).toContain('error DuplicateObject');
  });

  test('prints the verdict and diagnostics with -o json', async () => {
    const { stdout } = await explain('etcddefragpolicy/kv', '-o', 'json');
    expect(JSON.parse(stdout)).toMatchObject({
      formatVersion: 1,
      kind: 'EtcdDefragPolicy',
      verdict: { code: 'fired', slot: '2026-06-10T03:00:00Z' },
      owed: { count: 1 },
    });
    const broken = JSON.parse((await explain('cj/broken', '-o', 'json')).stdout);
    expect(broken).toMatchObject({
      kind: 'CronJob',
      verdict: { code: 'invalid' },
      diagnostics: [{ code: 'InvalidField' }],
    });
  });

  test('suggests the closest name for a misspelled one', async () => {
    const { code, stdout, stderr } = await explain('cj/nigthly');
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toBe('error: no CronJob named nigthly was found (4 schedules); did you mean nightly?\n');
  });
});
