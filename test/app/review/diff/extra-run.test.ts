import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2026-12-26T13:00:00Z';

const maker =
  (apiVersion: string, kind: string, specOf: (cron: string) => JsonObject) =>
  (cron: string, more: JsonObject = {}): object => ({
    apiVersion,
    kind,
    metadata: { name: 'main', namespace: 'shop' },
    spec: { ...specOf(cron), ...more },
  });
const KOPIUR = 'kopiur.home-operations.com/v1alpha1';
const job = maker('batch/v1', 'CronJob', (schedule) => ({ schedule, jobTemplate: TEMPLATE }));
const velero = maker('velero.io/v1', 'Schedule', (schedule) => ({ schedule }));
const cnpg = maker('postgresql.cnpg.io/v1', 'ScheduledBackup', (cron) => ({ schedule: `0 ${cron}` }));
const argo = maker('argoproj.io/v1alpha1', 'CronWorkflow', (schedule) => ({ schedule }));
const k8up = maker('k8up.io/v1', 'Schedule', (schedule) => ({ backup: { schedule } }));
const longhorn = maker('longhorn.io/v1beta2', 'RecurringJob', (cron) => ({ cron, task: 'snapshot' }));
const volsync = maker('volsync.backube/v1alpha1', 'ReplicationSource', (schedule) => ({
  trigger: { schedule },
}));
const upkeep = maker('volsync.backube/v1alpha1', 'KopiaMaintenance', (schedule) => ({
  trigger: { schedule },
}));
const replication = maker(KOPIUR, 'SnapshotReplication', (cron) => ({ schedule: { cron } }));
const plan = maker('backups.cozystack.io/v1alpha1', 'Plan', (cron) => ({
  applicationRef: { kind: 'Postgres', name: 'db' },
  backupClassName: 'default',
  schedule: { cron },
}));

const THREE = '0 3 * * *';
const FIVE = '0 5 * * *';

/** Summarizes the due run, and checks that `extra-run` matches exactly the extra ones. */
async function dueRun(before: object | undefined, after: object, config: object = {}): Promise<string> {
  const base = before === undefined ? [] : [before];
  const { json, code } = await runOnObjects(['diff', '--fail-on', 'extra-run'], [after], {
    now,
    base,
    config,
  });
  const due = json.schedules[0].merge.firesNow;
  expect(code).toBe(due?.extra ? 3 : 0);
  if (due === undefined) return 'none';
  if (due.lapsesAt) return `possible until ${due.lapsesAt}`;
  return `${due.extra ? 'extra' : 'regular'} ${due.startsBy ? `by ${due.startsBy}` : 'at once'}`;
}

describe('a change at 13:00', () => {
  test.each<[string, string, object | undefined, object]>([
    ['a CronJob moves later', 'extra by 2026-12-27T03:00:00Z', job(THREE), job(FIVE)],
    ['a CronJob moves earlier', 'none', job(THREE), job('45 2 * * *')],
    [
      'a CronJob changes its zone',
      'extra by 2026-12-27T03:00:00Z',
      job(THREE),
      job(THREE, { timeZone: 'America/Chicago' }),
    ],
    ['a daily CronJob becomes hourly', 'possible until 2026-12-26T13:30:00Z', job(THREE), job('30 * * * *')],
    ['a weekly CronJob moves later', 'extra by 2026-12-27T13:00:00Z', job('0 3 * * 4'), job('0 5 * * 4')],
    ['a monthly CronJob becomes weekly', 'extra by 2026-12-27T13:00:00Z', job('0 3 1 * *'), job('0 3 * * 4')],
    [
      'a CronJob with a short deadline moves later',
      'none',
      job(THREE),
      job(FIVE, { startingDeadlineSeconds: 600 }),
    ],
    [
      'a CronJob with a deadline of 12 hours moves later',
      'possible until 2026-12-26T17:00:00Z',
      job(THREE),
      job(FIVE, { startingDeadlineSeconds: 43_200 }),
    ],
    ['a CronJob is resumed', 'extra at once', job(THREE, { suspend: true }), job(THREE)],
    [
      'a CronJob is resumed and moved',
      'possible until 2026-12-27T05:00:00Z',
      job(THREE, { suspend: true }),
      job(FIVE),
    ],
    [
      'a frequent CronJob is resumed',
      'regular at once',
      job('3/5 * * * *', { suspend: true }),
      job('3/5 * * * *'),
    ],
    ['a RecurringJob moves later', 'extra by 2026-12-27T03:00:00Z', longhorn(THREE), longhorn(FIVE)],
    ['a KopiaMaintenance moves later', 'extra by 2026-12-27T03:00:00Z', upkeep(THREE), upkeep(FIVE)],
    ['a KopiaMaintenance is resumed', 'extra at once', upkeep(THREE, { suspend: true }), upkeep(THREE)],
    ['a KopiaMaintenance is enabled', 'none', upkeep(THREE, { enabled: false }), upkeep(THREE)],
    ['a Velero Schedule moves later', 'extra at once', velero(THREE), velero(FIVE)],
    ['an invalid Velero Schedule is repaired', 'regular at once', velero('daily'), velero(FIVE)],
    ['a ScheduledBackup moves later', 'extra at once', cnpg(THREE), cnpg(FIVE)],
    ['a CronWorkflow moves later', 'none', argo(THREE), argo(FIVE, { startingDeadlineSeconds: 86_400 })],
    ['a K8up Schedule moves later', 'none', k8up(THREE), k8up(FIVE)],
    ['a ReplicationSource is added', 'regular at once', undefined, volsync(THREE)],
    ['a ReplicationSource moves later', 'extra at once', volsync(THREE), volsync('0 11 * * *')],
    [
      'a ReplicationSource moves to within its last run',
      'regular at once',
      volsync(THREE),
      volsync('2 3 * * *'),
    ],
    [
      'a replication moves within the range of its H',
      'regular at once',
      replication('H 3 * * *'),
      replication('30 3 * * *'),
    ],
    [
      'a replication moves past the range of its H',
      'extra at once',
      replication('H 3 * * *'),
      replication(FIVE),
    ],
  ])('in which %s has the run: %s', async (_change, expected, before, after) => {
    expect(await dueRun(before, after)).toBe(expected);
  });

  test.each([
    [{ cronJob: 'manage' }, 'extra at once', job(THREE), job(FIVE)],
    [{ backupPlan: 'manage' }, 'extra at once', plan(THREE), plan(FIVE)],
    [{ backupPlan: 'observe' }, 'none', plan(THREE), plan(FIVE)],
    [{ backupPlan: 'observe' }, 'regular at once', plan(THREE), plan('58 12 * * *')],
  ])(
    'to a later time, with the configuration %j, has the run: %s',
    async (config, expected, before, after) => {
      expect(await dueRun(before, after, config)).toBe(expected);
    },
  );
});

test.each([
  ['fires-now', 'extra-run', 0],
  ['fires-now=shop/main', 'recommended', 0],
  ['extra-run=shop/other', 'recommended', 3],
  ['extra-run', 'recommended,fires-now', 3],
])('a moved CronJob with --acknowledge %s and --fail-on %s exits with %i', async (given, guards, code) => {
  const argv = ['diff', '--fail-on', guards, '--acknowledge', given];
  expect(await runOnObjects(argv, [job(FIVE)], { now, base: [job(THREE)] })).toMatchObject({ code });
});

test('the text report of a moved CronJob names the time at which the controller wakes', async () => {
  const { stdout } = await runOnObjects(['diff', '-o', 'text'], [job(FIVE)], { now, base: [job(THREE)] });
  expect(stdout).toContain('extra run slot Sat 2026-12-26 05:00 UTC starts by Sun 2026-12-27 03:00 UTC');
  expect(stdout).not.toMatch(/fires now|on merge/);
});

test('a KopiaMaintenance that runs twice a day instead of once passes the recommended guards', async () => {
  const argv = ['diff', '--fail-on', 'recommended'];
  const { code, json } = await runOnObjects(argv, [upkeep('0 4,16 * * *')], {
    now,
    base: [upkeep('0 4 * * *')],
  });
  expect([code, json.totals.firingsBefore, json.totals.firingsAfter]).toEqual([0, 7, 14]);
});
