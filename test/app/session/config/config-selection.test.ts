import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { ScheduleDocument } from '#core/change/change-set-schema.ts';
import { newLockHolderId } from '#store/directory/files/holder.ts';
import { openDirectoryStore } from '#store/directory/open-directory-store.ts';
import { cronJob, job, list, policy } from '#test/support/manifests.ts';
import { type CliOverrides, type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const DUE = { status: { lastScheduleTime: '2026-06-09T03:00:00Z' } };
const LABELLED = { ...DUE, metadata: { labels: { tier: 'gold' } } };
const ELSEWHERE = { ...DUE, metadata: { namespace: 'orchard', labels: { tier: 'gold' } } };
const NOW = ['--now', '2026-06-10T03:00:10Z'];

async function directory(config: string, more: Readonly<Record<string, string>> = {}): Promise<string> {
  return temporaryFolder({
    'in/a.json': list(
      cronJob('c', DUE),
      policy('p', DUE),
      policy('gold', LABELLED),
      policy('far', ELSEWHERE),
    ),
    'c.yaml': config,
    ...more,
  });
}

function run(cwd: string, argv: readonly string[], world: CliOverrides = {}): Promise<CliResult> {
  return runMinutehand([...argv, '-f', 'in', '--config', 'c.yaml', ...NOW], { ...world, cwd });
}

async function names(config: string, more: readonly string[] = []): Promise<readonly string[]> {
  const { stdout } = await run(await directory(config), ['plan', '-o', 'json', ...more]);
  const schedules: readonly ScheduleDocument[] = JSON.parse(stdout).schedules;
  return schedules.map(({ name }) => name).sort();
}

/** The kinds that `plan` lists from its store. */
async function listedKinds(config: string): Promise<readonly string[]> {
  const cwd = await directory(config);
  const kinds: string[] = [];
  const { code } = await run(cwd, ['plan'], {
    openStore: async (request) => {
      const store = await openDirectoryStore({ ...request, cwd, holder: newLockHolderId(), clock: Date.now });
      return {
        ...store,
        list: (type) => {
          kinds.push(type.kind);
          return store.list(type);
        },
      };
    },
  });
  expect(code).toBe(0);
  return kinds.sort();
}

const SNAPSHOTS = [
  'ClusterRepository',
  'PersistentVolumeClaim',
  'Repository',
  'Snapshot',
  'SnapshotPolicy',
  'SnapshotSchedule',
];

const DEFRAGS = ['EtcdDefrag', 'EtcdDefragPolicy'];
/** The backup kinds that the Job driver reads. */
const BACKUPS = ['Backup', 'BackupClass', 'BackupJob', 'JobBackupStrategy', 'RestoreJob'];
const ALL = ['CronJob', 'Event', 'Job', 'Plan', ...DEFRAGS, ...SNAPSHOTS, ...BACKUPS];

describe('a kind that is set to off', () => {
  test.each([
    ['{}', ALL],
    ['cronJob: observe', ALL],
    // Snapshots and backups also run as Jobs, so Jobs are still listed.
    ['cronJob: off', ALL.filter((kind) => kind !== 'CronJob')],
    ['{cronJob: off, snapshotSchedule: off}', ['Event', 'Job', 'Plan', ...DEFRAGS, ...BACKUPS]],
    [
      '{cronJob: off, snapshotSchedule: off, jobDriver: off, managedJobs: off}',
      ['BackupJob', 'Event', 'Plan', ...DEFRAGS],
    ],
    ['snapshotSchedule: "off"', ['CronJob', 'Event', 'Job', 'Plan', ...DEFRAGS, ...BACKUPS]],
    ['backupPlan: off', ALL.filter((kind) => kind !== 'Plan')],
    [
      '{"cronJob": "off", "snapshotSchedule": "off", "etcdDefragPolicy": "off", "backupPlan": "off", "jobDriver": "off", "managedJobs": "off"}',
      ['Event'],
    ],
  ])('is not listed, nor are the kinds that only it needs: %s', async (config, kinds) => {
    expect(await listedKinds(config)).toEqual([...kinds].sort());
  });

  test('is omitted from the plan', async () => {
    expect(await names('cronJob: manage')).toEqual(['c', 'far', 'gold', 'p']);
    expect(await names('cronJob: off')).toEqual(['far', 'gold', 'p']);
    expect(await names('etcdDefragPolicy: off')).toEqual(['c']);
  });

  test('is not written to the state directory', async () => {
    const groups = async (config: string): Promise<readonly string[]> => {
      const cwd = await directory(config);
      expect((await run(cwd, ['reconcile', '--state', 'state'])).code).toBe(0);
      return (await readdir(join(cwd, 'state'))).filter((name) => /batch|etcd/.test(name)).sort();
    };
    expect(await groups('{}')).toEqual(['batch', 'etcd-operator.cozystack.io']);
    expect(await groups('cronJob: off')).toEqual(['etcd-operator.cozystack.io']);
    expect(await groups('etcdDefragPolicy: off')).toEqual(['batch']);
  });

  test('does not fail the plan if its manifests are invalid', async () => {
    const broken = {
      'in/b.json': list({ ...cronJob('x'), kind: 'Cronjob' }, { ...job('c-1', 'c', {}), kind: 'Jobs' }),
    };
    const both = await run(await directory('{}', broken), ['plan']);
    expect({ code: both.code, told: both.stderr.includes('UnknownKind') }).toEqual({ code: 3, told: true });
    const off = 'cronJob: off\nsnapshotSchedule: off\njobDriver: off\nmanagedJobs: off\n';
    expect(await run(await directory(off, broken), ['plan'])).toMatchObject({ code: 0, stderr: '' });
  });

  test('is named in the error when explain cannot find an object of that kind', async () => {
    const { code, stderr } = await run(await directory('cronJob: off\n'), ['explain', 'cj/c']);
    expect({ code, stderr }).toEqual({
      code: 1,
      stderr: 'error: no CronJob named c was found (3 schedules); the configuration sets cronJob: off\n',
    });
    const next = await run(await directory('cronJob: off\n'), ['next', 'policy/c']);
    expect(next.stderr).not.toContain('off');
  });

  test('gets only metadata checks from validate', async () => {
    const wrong = { 'in/b.json': list(cronJob('wrong', { spec: { schedule: 'never' } })) };
    expect((await run(await directory('cronJob: observe\n', wrong), ['validate'])).code).toBe(3);
    expect(await run(await directory('cronJob: off\n', wrong), ['validate'])).toMatchObject({
      code: 0,
      stdout:
        'Checked 3 schedules in 5 objects; 2 objects of other kinds (metadata only): CronJob (batch/v1) 2.\n',
    });
  });
});

describe('namespaces and selector', () => {
  test.each<readonly [string, readonly string[], readonly string[]]>([
    ['{}', [], ['c', 'far', 'gold', 'p']],
    ['namespaces: [vault-a]', [], ['gold', 'p']],
    ['namespaces: [harbor, orchard, harbor]', [], ['c', 'far']],
    ['namespaces: [nowhere]', [], []],
    ['namespaces: [vault-a]', ['-n', 'harbor'], ['c']],
    ['namespaces: [vault-a]', ['-A'], ['c', 'far', 'gold', 'p']],
    ['selector: tier=gold', [], ['far', 'gold']],
    ['selector: tier notin (gold)', [], ['c', 'p']],
    ['selector: ""', [], ['c', 'far', 'gold', 'p']],
    ['selector: tier=gold', ['-l', '!tier'], ['c', 'p']],
    ['{selector: tier=gold, namespaces: [orchard]}', [], ['far']],
    ['{selector: tier=gold, namespaces: [orchard]}', ['-n', 'vault-a'], ['gold']],
    ['{selector: tier=gold, namespaces: [orchard]}', ['-l', ''], ['far']],
  ])('the configuration %s with flags %j selects %j', async (config, argv, wanted) => {
    expect(await names(config, argv)).toEqual(wanted);
  });

  test.each<readonly [string, readonly string[], string]>([
    ['{}', ['-n', 'nowhere'], 'no schedules were found in namespace nowhere; 4 schedules were not selected'],
    [
      'namespaces: [nowhere, vault-a, void]',
      [],
      'no schedules were found in namespaces nowhere and void; 2 schedules were not selected',
    ],
    ['{}', ['-l', 'tier=lead'], 'no schedules with these labels were found; 4 schedules were not selected'],
    ['selector: tier=lead', [], 'no schedules with these labels were found; 4 schedules were not selected'],
    ['{}', ['-l', 'tier=gold'], ''],
    ['namespaces: [nowhere]', ['-n', 'vault-a'], ''],
    ['namespaces: [nowhere]', ['-A'], ''],
    ['{}', [], ''],
  ])(
    'the configuration %s with flags %j prints a note only if a filter matches no schedule',
    async (config, argv, reported) => {
      const note = reported === '' ? '' : `note: ${reported}\n`;
      for (const verb of [['plan'], ['next'], ['reconcile']]) {
        const { code, stderr } = await run(await directory(config), [...verb, ...argv]);
        expect({ code, stderr }).toEqual({ code: 0, stderr: note });
      }
    },
  );

  test('the no-schedules note mentions the selector, and is omitted after a read error', async () => {
    const config = 'namespaces: [orchard, harbor]\n';
    const gold = await run(await directory(config), ['plan', '-l', 'tier=gold']);
    expect(gold.stderr).toBe(
      'note: no schedules with these labels were found in namespace harbor; 3 schedules were not selected\n',
    );
    const broken = await run(await directory(config, { 'in/b.yaml': 'kind: [' }), ['plan', '-n', 'nowhere']);
    expect([broken.code, broken.stderr.includes('were found')]).toEqual([1, false]);
  });

  test('the not-found error says that a filter excluded the named schedule', async () => {
    for (const verb of ['explain', 'next', 'timeline', 'run', 'suspend']) {
      const found = await run(await directory('{}'), [verb, 'cj/c', '-n', 'vault-a']);
      expect([found.code, found.stderr.split('\n')[0]]).toEqual([
        1,
        'error: no CronJob named c was found (2 schedules); excluded by the namespace or selector: CronJob harbor/c',
      ]);
    }
  });

  test('an active Job without the selected labels still holds its Forbid CronJob', async () => {
    const forbid = cronJob('busy', { ...LABELLED, spec: { concurrencyPolicy: 'Forbid' } });
    const running = { 'in/b.json': list(forbid, job('busy-29684280', 'busy', { active: 1 })) };
    const cwd = await directory('{cronJob: manage, selector: tier=gold, namespaces: [harbor]}', running);
    const { stdout } = await run(cwd, ['plan', '-o', 'json']);
    const schedules: readonly ScheduleDocument[] = JSON.parse(stdout).schedules;
    expect(schedules.map(({ name, verdict }) => [name, verdict.code])).toEqual([['busy', 'held']]);
  });

  test.each(['namespaces: [vault-a]', 'selector: tier=gold', 'cronJob: off'])(
    '--prune is rejected if the configuration has %s',
    async (config) => {
      for (const dry of [[], ['--dry-run=client']]) {
        const { code, stderr } = await run(await directory(config), ['reconcile', '--prune', ...dry]);
        expect({ code, stderr }).toEqual({
          code: 64,
          stderr:
            'error: --prune needs the whole state directory, but the configuration sets namespaces or a selector, or turns a kind off\n',
        });
      }
      expect((await run(await directory('cronJob: observe'), ['reconcile', '--prune'])).code).toBe(0);
    },
  );
});
