import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { CLUSTER, CLUSTER_TIME } from '#examples/status/cluster.ts';
import { list } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const EXAMPLE = resolve(import.meta.dirname, '../../..', 'examples', 'backup-plan');
const NOW = ['--now', '2026-11-29T16:20:20Z'];

function explain(...argv: readonly string[]): Promise<CliResult> {
  return runMinutehand(['explain', ...argv, '-f', EXAMPLE, ...NOW]);
}

describe('explain of an order', () => {
  test.each([
    [
      'backupjob/sessions-before-upgrade',
      [
        ', if a tick ran now: started (BackupStarted)',
        'silver, entry 1',
        'JobBackupStrategy redis-rdb-to-s3',
      ],
    ],
    ['bj.backups.cozystack.io/x', []],
    [
      'plan/sessions-redis',
      [
        'BackupJob tenant-shop/sessions-redis-29932580: running (JobCreated)',
        'If a tick ran now: succeeded (BackupCompleted)',
        'fired (BackupJobCreated)',
      ],
    ],
  ])('prints the expected explanation or usage error for %s', async (ref, wanted) => {
    const { code, stdout } = await explain(ref);
    expect(code).toBe(wanted.length === 0 ? 64 : 0);
    for (const text of wanted) expect(stdout).toContain(text);
  });

  test('includes the BackupJobs of a Plan in the JSON output', async () => {
    const { stdout } = await explain('plan/sessions-redis', '-o', 'json');
    expect(JSON.parse(stdout)).toMatchObject({
      kind: 'Plan',
      orders: [{ kind: 'BackupJob', driver: 'job-driver', state: 'succeeded', reason: 'BackupCompleted' }],
    });
  });

  test.each(['job/shards', 'jobs/shards', 'job.batch/shards', 'jobs.v1.batch/shards'])(
    'resolves %s to a batch/v1 Job',
    async (ref) => {
      const directory = resolve(EXAMPLE, '..', 'indexed-job');
      const { code, stdout } = await runMinutehand([
        'explain',
        ref,
        '-f',
        directory,
        '--now',
        '2026-11-30T12:01:05Z',
      ]);
      expect({ code, head: stdout.split('\n')[0] }).toEqual({
        code: 0,
        head: 'Job reports/shards, if a tick ran now: running',
      });
    },
  );

  test('exits 1 for a Job that another controller manages', async () => {
    const directory = resolve(EXAMPLE, '..', 'cron-job-dump');
    const { code, stderr } = await runMinutehand([
      'explain',
      'job/pg-backup-29885790',
      '-f',
      directory,
      ...NOW,
    ]);
    expect(code).toBe(1);
    expect(stderr).toContain(
      'Job pg-backup-29885790 is managed by another controller; if a schedule created it, explain the schedule',
    );
  });

  test('exits 1 for a Job if managedJobs is off, and names the setting', async () => {
    const cwd = await temporaryFolder({ 'off.yaml': 'managedJobs: "off"\n' });
    const directory = resolve(EXAMPLE, '..', 'cron-job-dump');
    const words = ['explain', 'job/pg-backup-29885790', '-f', directory, '--config', 'off.yaml', ...NOW];
    const { code, stderr } = await runMinutehand(words, { cwd });
    expect(code).toBe(1);
    expect(stderr).toContain(
      'cannot explain Job "pg-backup-29885790": its driver is off; set managedJobs: manage, or pass the configuration of the tick with --config',
    );
  });

  test('suggests the closest name for a misspelled BackupJob', async () => {
    const { code, stderr } = await explain('backupjob/sessions-before-upgrad');
    expect(code).toBe(1);
    expect(stderr).toContain('did you mean sessions-before-upgrade?');
  });
});

const STRATEGY = { apiGroup: 'jobdriver.backups.cozystack.io', kind: 'JobBackupStrategy', name: 'dump' };

function object(kind: string, name: string, spec: object, status: object): object {
  return {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind,
    metadata: { name, ...(kind === 'BackupClass' ? {} : { namespace: 'shop' }), uid: `uid-${name}` },
    spec,
    status,
  };
}

const ENDED = { startedAt: '2026-11-29T12:00:00Z', completedAt: '2026-11-29T12:05:00Z' };
const BACKED = { applicationRef: { kind: 'Redis', name: 'sessions' }, backupClassName: 'silver' };
const BACKUP = object(
  'Backup',
  'done',
  { applicationRef: BACKED.applicationRef, strategyRef: STRATEGY, takenAt: ENDED.completedAt },
  { phase: 'Ready' },
);
const CLASS = object(
  'BackupClass',
  'silver',
  { strategies: [{ application: { kind: 'Redis' }, strategyRef: STRATEGY }] },
  {},
);

/** Explains the first object, with only these objects in the manifests. */
async function reported(...objects: readonly [object, ...object[]]): Promise<string> {
  const cwd = await temporaryFolder({ 'a.json': list(...objects) });
  const { kind, metadata } = objects[0] as { kind: string; metadata: { name: string } };
  const { code, stdout } = await runMinutehand(['explain', `${kind}/${metadata.name}`, '-f', '.', ...NOW], {
    cwd,
  });
  expect(code).toBe(0);
  return stdout;
}

describe('explain of a finished BackupJob or RestoreJob', () => {
  test('starts with the outcome and shows the strategy', async () => {
    const done = object('BackupJob', 'done', BACKED, {
      phase: 'Succeeded',
      backupRef: { name: 'done' },
      ...ENDED,
    });
    expect(await reported(done, BACKUP)).toBe(`BackupJob shop/done: succeeded (BackupCompleted)
    application     Redis sessions of apps.cozystack.io
    class           silver
    strategy        JobBackupStrategy dump of jobdriver.backups.cozystack.io
    started         2026-11-29T12:00:00Z
    job             done-backup
    completed       2026-11-29T12:05:00Z
    backup          done
`);
  });

  test('a RestoreJob of one database shows that parameter', async () => {
    const spec = { backupRef: { name: 'done' }, options: { parameters: { database: 'orders' } } };
    const restore = object('RestoreJob', 'undo', spec, { phase: 'Succeeded', ...ENDED });
    expect(await reported(restore, BACKUP)).toContain('    parameters      database=orders\n');
  });

  test('marks a strategy that is known only from the current BackupClass', async () => {
    const failed = object('BackupJob', 'bad', BACKED, { phase: 'Failed', message: 'no room', ...ENDED });
    expect(await reported(failed, CLASS)).toBe(`BackupJob shop/bad: failed (BackupFailed)
    because         no room
    application     Redis sessions of apps.cozystack.io
    class           silver
    strategy        JobBackupStrategy dump of jobdriver.backups.cozystack.io (from the current
                    BackupClass)
    started         2026-11-29T12:00:00Z
    completed       2026-11-29T12:05:00Z
`);
  });

  const OWN_JOB = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: 'bad-backup',
      namespace: 'shop',
      ownerReferences: [
        {
          apiVersion: 'backups.cozystack.io/v1alpha1',
          kind: 'BackupJob',
          name: 'bad',
          uid: 'uid-bad',
          controller: true,
        },
      ],
    },
  };
  const FOREIGN_BACKUP = object(
    'Backup',
    'bad',
    { strategyRef: { apiGroup: 'velero.io', kind: 'Velero', name: 'v' } },
    { phase: 'Ready' },
  );
  const FAILED_LATE = { phase: 'Failed', message: 'ApplicationNotReady: no Redis, for more than 30 minutes' };

  test.each<[string, object, readonly object[], string | undefined]>([
    ['omits the Job if the backup failed before creating it', FAILED_LATE, [CLASS], undefined],
    [
      'omits the Job if the API server rejected it',
      { phase: 'Failed', message: 'creating Job bad-backup was refused: no quota' },
      [CLASS],
      undefined,
    ],
    [
      'omits a Job of the same name that has another owner',
      { phase: 'Failed', message: 'NameConflict: Job bad-backup already exists and has a different owner' },
      [CLASS, { ...OWN_JOB, metadata: { name: 'bad-backup', namespace: 'shop' } }],
      undefined,
    ],
    [
      'omits the Job if another driver ran the backup',
      { phase: 'Succeeded', backupRef: { name: 'bad' } },
      [FOREIGN_BACKUP],
      undefined,
    ],
    ['names an existing Job', FAILED_LATE, [CLASS, OWN_JOB], 'bad-backup'],
    [
      'names a Job that failed and is gone',
      { phase: 'Failed', message: 'BackoffLimitExceeded: Job has reached the specified backoff limit' },
      [CLASS],
      'bad-backup',
    ],
    [
      'names a Job that was deleted before it finished',
      {
        phase: 'Failed',
        message: 'Job bad-backup was deleted before its result was recorded and will not be recreated',
      },
      [CLASS],
      'bad-backup',
    ],
    ['names the Job of a successful backup', { phase: 'Succeeded' }, [CLASS], 'bad-backup'],
  ])('%s', async (_name, status, more, wanted) => {
    const text = await reported(object('BackupJob', 'bad', BACKED, { ...ENDED, ...status }), ...more);
    expect(text).toContain('    started  ');
    expect(/^ {4}job +(.*)$/m.exec(text)?.[1]).toBe(wanted);
  });

  test.each<[string, object, readonly object[], string | undefined]>([
    ['the explicit target', { kind: 'Redis', name: 'copy' }, [BACKUP], 'Redis copy of apps.cozystack.io'],
    ["the Backup's application as the default target", {}, [BACKUP], 'Redis sessions of apps.cozystack.io'],
    [
      'the explicit target if the Backup is gone',
      { kind: 'Redis', name: 'copy' },
      [],
      'Redis copy of apps.cozystack.io',
    ],
    ['no target if it was defaulted and the Backup is gone', {}, [], undefined],
  ])('shows %s', async (_name, target, more, wanted) => {
    const spec = {
      backupRef: { name: 'done' },
      ...(Object.keys(target).length === 0 ? {} : { targetApplicationRef: target }),
    };
    const restored = object('RestoreJob', 'back', spec, { phase: 'Failed', message: 'no room', ...ENDED });
    const text = await reported(restored, ...more);
    expect(text.split('\n')[0]).toBe('RestoreJob shop/back: failed (RestoreFailed)');
    expect(/^ {4}target +(.*)$/m.exec(text)?.[1]).toBe(wanted);
    const strategy =
      more.length === 0 ? undefined : 'JobBackupStrategy dump of jobdriver.backups.cozystack.io';
    expect(/^ {4}strategy +(.*)$/m.exec(text)?.[1]).toBe(strategy);
  });

  test('includes the outcome in the JSON output', async () => {
    const failed = object('BackupJob', 'bad', BACKED, { phase: 'Failed', ...ENDED });
    const cwd = await temporaryFolder({ 'a.json': list(failed) });
    const { stdout } = await runMinutehand(['explain', 'backupjob/bad', '-f', '.', ...NOW, '-o', 'json'], {
      cwd,
    });
    expect(JSON.parse(stdout)).toMatchObject({
      state: 'finished',
      outcome: 'failed',
      reason: 'BackupFailed',
    });
  });
});

test('explain omits "if a tick ran now" once a tick would not change the RestoreJob', async () => {
  const waiting = object('RestoreJob', 'back', { backupRef: { name: 'none' } }, {});
  expect((await reported(waiting)).split('\n')[0]).toBe(
    'RestoreJob shop/back, if a tick ran now: pending (BackupNotReady)',
  );
  const cwd = await temporaryFolder({ 'in/a.json': list(waiting) });
  const argv = ['-f', 'in', '--state', 'state', ...NOW];
  expect((await runMinutehand(['reconcile', ...argv], { cwd })).code).toBe(0);
  const { stdout } = await runMinutehand(['explain', 'restorejob/back', ...argv], { cwd });
  expect(stdout.split('\n')[0]).toBe('RestoreJob shop/back: pending (BackupNotReady)');
});

describe('explain of a Plan with an invalid schedule', () => {
  const plan = {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Plan',
    metadata: { name: 'p', namespace: 'shop', uid: 'uid-p', creationTimestamp: '2026-11-01T00:00:00Z' },
    spec: { ...BACKED, schedule: { type: 'calendar', cron: '20 */4 * * *' } },
  };

  test('blames an unknown schedule type, not the valid cron expression', async () => {
    const text = await reported(plan);
    expect(text).toContain('schedule        20 */4 * * *, not checked: spec.schedule.type is "calendar"\n');
    expect(text).toContain('because         spec.schedule.type is "calendar"\n');
    expect(text).toMatch(/hint +set the type to cron or remove it, and set spec\.schedule\.cron\n/);
    expect(text).not.toContain('a valid expression and time zone');
  });

  test('reports an empty cron expression as missing', async () => {
    const text = await reported({ ...plan, spec: { ...BACKED, schedule: { type: 'cron', cron: '' } } });
    expect(text).toContain('schedule        none: spec.schedule.cron is missing or empty\n');
    expect(text).toMatch(/hint +use five fields, such as 0 3 \* \* \*\n/);
  });
});

test("explain states the cause of a Plan's failed BackupJob once", async () => {
  const list = JSON.parse(CLUSTER);
  list.items = list.items.filter(({ kind }) => kind !== 'Backup');
  const last = list.items.findLast(({ kind }) => kind === 'BackupJob');
  Object.assign(last.status, { phase: 'Failed', message: 'the bucket is full' });
  const argv = ['explain', 'plan/orders', '-f', '-', '--now', CLUSTER_TIME];
  const { stdout } = await runMinutehand(argv, { stdin: JSON.stringify(list) });
  expect(stdout).toContain(`BackupJob shop/${last.metadata.name}: failed`);
  expect(stdout.match(/the bucket is full/g), stdout).toHaveLength(1);
});
