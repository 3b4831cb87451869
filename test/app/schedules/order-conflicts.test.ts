import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { assertNoConflictingOrder } from '#app/schedules/order-conflicts.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { backup, backupJob as backupOrder, restoreJob } from '#test/backups/driver/support/given.ts';
import { OTHER_APPLICATIONS, TERMINATING } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

function backupJob(
  name: string,
  application: string,
  { namespace = 'tenant-shop', phase = '' } = {},
): string {
  return `---
apiVersion: backups.cozystack.io/v1alpha1
kind: BackupJob
metadata: {name: ${name}, namespace: ${namespace}}
spec:
  backupClassName: silver
  applicationRef: {kind: Redis, name: ${application}}
status: {phase: ${JSON.stringify(phase)}}
`;
}

const BACKUP_JOBS = [
  backupJob('of-other', 'other', { phase: 'Running' }),
  backupJob('odd-of-odd', 'odd', { phase: 'Thawing' }),
  backupJob('new-of-new', 'new'),
  backupJob('second', 'twice', { phase: 'Running' }),
  backupJob('first', 'twice', { phase: 'Pending' }),
  backupJob('elsewhere', 'quiet', { namespace: 'tenant-else', phase: 'Running' }),
  backupJob('over', 'quiet', { phase: 'Succeeded' }),
  backupJob('failed', 'quiet', { phase: 'Failed' }),
  backupJob('of-staging', 'sessions-staging', { phase: 'Pending' }),
].join('');

describe('restore with unfinished jobs on the target application', () => {
  async function restore(...argv: readonly string[]): Promise<CliResult> {
    const cwd = await temporaryFolder();
    await cp('examples/restore', join(cwd, 'manifests'), { recursive: true });
    await writeFile(join(cwd, 'manifests', 'backup-jobs.yaml'), BACKUP_JOBS);
    const restored = [
      'restore',
      'backup/sessions-before-upgrade',
      '--yes',
      '-f',
      'manifests',
      '--dry-run=client',
    ];
    return runMinutehand([...restored, ...argv, '--now', '2026-11-29T16:30:20Z'], { cwd });
  }

  test.each([
    ['a running BackupJob', 'other', 'BackupJob of-other backs up'],
    ['a BackupJob in an unknown phase', 'odd', 'BackupJob odd-of-odd backs up'],
    ['a BackupJob without a phase', 'new', 'BackupJob new-of-new backs up'],
  ])('is blocked by %s and names it', async (_name, application, what) => {
    const { code, stderr } = await restore('--target', `Redis/${application}`);
    expect(stderr).toContain(
      `: ${what} Redis ${application} of apps.cozystack.io and is not finished; wait for it to finish, or use --despite-running\n`,
    );
    expect(code).toBe(1);
    expect((await restore('--target', `Redis/${application}`, '--despite-running')).code).toBe(0);
  });

  test('names both a blocking RestoreJob and a blocking BackupJob', async () => {
    const { code, stderr } = await restore('--target', 'Redis/sessions-staging');
    expect(stderr).toContain(
      ': RestoreJob sessions-into-staging restores into Redis sessions-staging of apps.cozystack.io and is not finished; ' +
        'BackupJob of-staging backs up Redis sessions-staging of apps.cozystack.io and is not finished; ' +
        'wait for them to finish, or use --despite-running\n',
    );
    expect(code).toBe(1);
  });

  test('names every blocking BackupJob', async () => {
    expect((await restore('--target', 'Redis/twice')).stderr).toContain(
      ': BackupJob first and BackupJob second back up Redis twice of apps.cozystack.io and are not finished; ' +
        'wait for them to finish, or use --despite-running\n',
    );
  });

  test('ignores BackupJobs that are finished or in another namespace', async () => {
    expect((await restore('--target', 'Redis/quiet')).code).toBe(0);
  });

  test('proceeds with --despite-running, and names the application that it overwrites', async () => {
    const { code, stdout } = await restore('--target', 'Redis/sessions-staging', '--despite-running');
    expect(stdout).toContain('Overwrites:  the data of Redis sessions-staging of apps.cozystack.io');
    expect(code).toBe(0);
  });
});

describe('a manual run of a Plan during a restore', () => {
  const PLAN = `apiVersion: backups.cozystack.io/v1alpha1
kind: Plan
metadata: {name: db, namespace: shop, creationTimestamp: "2026-06-09T12:00:00Z"}
spec:
  applicationRef: {kind: Postgres, name: db}
  backupClassName: daily
  schedule: {type: cron, cron: "0 3 * * *"}
`;
  const BACKUP = `---
apiVersion: backups.cozystack.io/v1alpha1
kind: Backup
metadata: {name: point, namespace: shop}
spec: {applicationRef: {kind: Postgres, name: db}}
status: {phase: Ready}
`;
  const restoreOf = (target: string, phase: string): string => `${BACKUP}---
apiVersion: backups.cozystack.io/v1alpha1
kind: RestoreJob
metadata: {name: undo, namespace: shop}
spec: {backupRef: {name: point}${target}}
status: {phase: ${JSON.stringify(phase)}}
`;
  const INTO_DB = ', targetApplicationRef: {kind: Postgres, name: db}';
  const INTO_COPY = ', targetApplicationRef: {kind: Postgres, name: copy}';

  test.each<readonly [string, string, readonly string[], number]>([
    ["is blocked by a restore into the Plan's application", restoreOf(INTO_DB, 'Running'), [], 3],
    ["is blocked by a restore whose target defaults to the Plan's application", restoreOf('', ''), [], 3],
    ['proceeds with --despite-running', restoreOf(INTO_DB, 'Running'), ['--despite-running'], 0],
    ['proceeds if the restore targets another application', restoreOf(INTO_COPY, 'Running'), [], 0],
    ['proceeds if the restore has finished', restoreOf(INTO_DB, 'Succeeded'), [], 0],
  ])('%s', async (_name, restore, argv, code) => {
    const cwd = await temporaryFolder({ 'm/all.yaml': PLAN + restore });
    const where = ['-f', 'm', '--state', 'state', '--now', '2026-06-10T03:00:20Z'];
    const result = await runMinutehand(['run', 'plan/db', ...argv, ...where], { cwd });
    expect(result.stderr).toBe(
      code === 0
        ? ''
        : 'error: RestoreJob undo restores into Postgres db of apps.cozystack.io and is not finished; wait for it to finish, or use --despite-running\n',
    );
    expect(result.code).toBe(code);
    // The same restores hold the Plan's slots.
    const tick = JSON.parse((await runMinutehand(['reconcile', ...where, '-o', 'json'], { cwd })).stdout);
    const db = tick.changeSet.schedules.find(({ name }: { name: string }) => name === 'db');
    expect(db.verdict.code).toBe(code === 0 && argv.length === 0 ? 'fired' : 'held');
  });

  test.each<readonly [readonly string[], number, number]>([
    [[], 3, 0],
    [['--despite-running'], 0, 1],
  ])('backfill with flags %j exits %i and creates %i runs', async (argv, code, made) => {
    const cwd = await temporaryFolder({ 'm/all.yaml': PLAN + restoreOf(INTO_DB, 'Running') });
    const asked = ['backfill', 'plan/db', '--from', '2026-06-10T00:00:00Z', ...argv, '-o', 'json'];
    const where = ['-f', 'm', '--state', 'state', '--now', '2026-06-10T03:00:20Z'];
    const result = await runMinutehand([...asked, ...where], { cwd });
    expect([result.code, result.stderr.includes('RestoreJob undo restores into')]).toEqual([
      code,
      code === 3,
    ]);
    const creates = result.stdout === '' ? 0 : JSON.parse(result.stdout).changeSet.counts.creates;
    expect(creates).toBe(made);
  });
});

describe.each([
  ['restore', 'BackupJob', restoreJob(), backupOrder(), 'applicationRef'],
  ['restore', 'RestoreJob', restoreJob(), restoreJob(), 'targetApplicationRef'],
  ['backup', 'RestoreJob', backupOrder(), restoreJob(), 'targetApplicationRef'],
])('a manual %s beside a %s', (_verb, _kind, wanted, other, field) => {
  const { applicationRef } = backup().spec;

  test.each([
    [{ metadata: TERMINATING }, 'Blocked'],
    [{ status: { phase: 'Pending' } }, 'Blocked'],
    [{ status: { phase: 'Paused' } }, 'Blocked'],
    [{ status: { phase: 'Failed' } }, undefined],
    [{ metadata: { namespace: 'books' } }, undefined],
    ...OTHER_APPLICATIONS.map((part) => [{ spec: { [field]: { ...applicationRef, ...part } } }, undefined]),
  ])('with %j gets the error %s', async (patch, expected) => {
    const store = memoryStore({ objects: [backup(), mergePatched(other, patch)] });
    const checked = assertNoConflictingOrder(store, wanted, [restorePointOf(backup())]);
    expect(await checked.catch((error) => error.code ?? error)).toBe(expected);
  });
});
