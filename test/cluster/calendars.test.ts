import { beforeAll, expect, test } from 'vitest';
import { BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import { NEXT_SLOT_ANNOTATION, SLOT_ANNOTATION, UNRECORDED_ANNOTATION } from '#core/object/annotations.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { type CalendarParts, calendarSchedule } from '#test/support/calendars.ts';
import { type Account, makeAccount } from './roles/accounts.ts';
import type { ApiServer } from './support/api-server.ts';
import { installPolicies } from './support/install-policies.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import {
  APPLY,
  create,
  createNamespace,
  listAll,
  MERGE,
  mustRequest,
  namesOf,
  patchStatus,
  pathOf,
  read,
  remove,
} from './world/api.ts';
import { runInProcess, tickAt } from './world/command-line.ts';

const DAY = 86_400;
const MIDNIGHT = (Math.floor(Date.now() / 1000 / DAY) + 2) * DAY;

let server: ApiServer;
let account: Account;

const timeOf = (hours: number) => formatInstant(instant(MIDNIGHT + hours * 3600));

/** One schedule in its own namespace. Times are hours after a midnight in the future. */
async function scheduleIn(namespace: string, kind: string) {
  await createNamespace(server, namespace);
  const where = { type: kind === 'Plan' ? PLAN : CRON_JOB, namespace, name: 'report' };
  const runs = () => listAll(server, kind === 'Plan' ? BACKUP_JOB : JOB, namespace);
  return {
    runs,
    live: () => read(server, where),
    record: async () => (await read(server, where)).metadata?.annotations?.[NEXT_SLOT_ANNOTATION],
    slots: async () => (await runs()).map(({ metadata }) => metadata?.annotations?.[SLOT_ANNOTATION]),
    apply: (keys: NonNullable<CalendarParts['keys']>) => {
      const path = `${pathOf(where)}?fieldManager=kustomize-controller&force=true`;
      return mustRequest(server, 'PATCH', path, calendarSchedule({ kind, namespace, keys }), APPLY);
    },
    tick: (hours: number, ...flags: string[]) =>
      runInProcess(
        tickAt(account.kubeconfig, instant(MIDNIGHT + hours * 3600 + 5), '-n', namespace, ...flags),
      ),
  };
}

async function keepsRecord(kind: string): Promise<void> {
  const { apply, tick, record, slots } = await scheduleIn(kind.toLowerCase(), kind);
  await apply({ cron: '0 1 * * *' });
  await tick(1, '--dry-run=server');
  expect(await record()).toBeUndefined();
  await tick(1);
  expect(await record()).toBe(timeOf(25));

  await apply({ cron: '0 2 * * *' });
  expect(await record()).toBe(timeOf(25));
  await tick(12);
  expect(await record()).toBe(timeOf(26));

  await apply({});
  await tick(13);
  expect(await record()).toBe(kind === 'Plan' ? undefined : timeOf(27));
  await tick(27);
  expect(await record()).toBe(kind === 'Plan' ? undefined : timeOf(51));
  expect(await slots()).toEqual((kind === 'Plan' ? [1, 2, 3, 27] : [1, 27]).map(timeOf));
}

async function survivesController(): Promise<void> {
  const { apply, tick, record, runs, live } = await scheduleIn('controller', 'CronJob');
  await apply({ cron: '0 1 * * *' });
  expect(await tick(1)).toMatchObject({ code: 0 });
  const [job] = await runs();
  await remove(server, { type: JOB, namespace: 'controller', name: job?.metadata?.name ?? '' });
  await until('the controller has cleared the active Job', async () =>
    JSON.stringify((await live()).status).includes('active') ? undefined : true,
  );
  expect(await record()).toBe(timeOf(25));
}

async function removesDeclaredRecord(): Promise<void> {
  const { apply, tick, record } = await scheduleIn('restored', 'Plan');
  await apply({ 'next-slot': timeOf(3) });
  expect(await tick(3)).toMatchObject({ code: 0 });
  expect(await record()).toBeUndefined();
}

async function refusesResume(): Promise<void> {
  const namespace = 'frozen';
  const { runs } = await scheduleIn(namespace, 'CronJob');
  const where = { type: CRON_JOB, namespace, name: 'report' };
  const today = (days: number) => timeOf(24 * (days - 2)).slice(0, 10);
  const keys = { except: `${today(-1)}..${today(1)}` };
  await create(server, CRON_JOB, calendarSchedule({ namespace, schedule: '* * * * *', keys }));
  await patchStatus(server, where, { lastScheduleTime: timeOf(-49) });
  const resume = { spec: { suspend: false } };
  await expect(mustRequest(server, 'PATCH', pathOf(where), resume, MERGE)).rejects.toThrow(
    'use minutehand resume',
  );
  expect(await runs()).toEqual([]);

  const printed = await runInProcess([
    'get',
    'handovers',
    '-n',
    namespace,
    '--kubeconfig',
    server.kubeconfig,
  ]);
  const names = printed.stdout.match(/minutehand\.dev\/\w+/g) ?? [];
  const annotations = Object.fromEntries(names.map((name) => [name, null]));
  await mustRequest(server, 'PATCH', pathOf(where), { ...resume, metadata: { annotations } }, MERGE);
  await until('the controller has started the slot', async () => (await runs())[0]);
  await remove(server, where);
}

async function seesBackfill(): Promise<void> {
  const namespace = 'backfilled';
  const { tick, runs } = await scheduleIn(namespace, 'CronJob');
  const where = { type: CRON_JOB, namespace, name: 'report' };
  const follower = { namespace, name: 'load', schedule: '0 4 * * *', keys: { after: 'report' } };
  for (const parts of [{ namespace, spec: { successfulJobsHistoryLimit: 0 } }, follower])
    await create(server, CRON_JOB, calendarSchedule(parts));
  const nameOf = (hours: number) => `report-${MIDNIGHT / 60 + hours * 60}`;
  function finish(slot: number, types: readonly string[], hours: number, status: object) {
    const conditions = types.map((type) => ({ type, status: 'True', lastTransitionTime: timeOf(hours) }));
    const job = { type: JOB, namespace, name: nameOf(slot) };
    return patchStatus(server, job, { startTime: timeOf(3), conditions, ...status });
  }
  await patchStatus(server, { ...where, name: 'load' }, { lastScheduleTime: timeOf(-20) });
  await tick(3);
  await finish(3, ['FailureTarget', 'Failed'], 3.5, { failed: 1 });
  await tick(4);
  const range = ['--from', timeOf(-21), '--to', timeOf(-21), '--now', timeOf(5), '--repeat'];
  const access = ['-n', namespace, '--kubeconfig', server.kubeconfig];
  expect(await runInProcess(['backfill', 'cronjob/report', ...range, ...access])).toMatchObject({ code: 0 });
  await finish(-21, ['SuccessCriteriaMet', 'Complete'], 5.5, { succeeded: 1, completionTime: timeOf(5.5) });
  const backfill = await read(server, { type: JOB, namespace, name: nameOf(-21) });
  expect(backfill.metadata?.annotations).toHaveProperty([UNRECORDED_ANNOTATION]);
  await tick(6);
  await tick(7);
  await until('the backfill is deleted', async () => (await runs()).length === 1 || undefined);
  await tick(8);
  expect((await read(server, where)).status).toMatchObject({ lastSuccessfulTime: timeOf(5.5) });
  expect(namesOf(await runs())).toEqual([nameOf(3)]);
}

describeOnServer('calendars and handovers, with the shipped roles and policies', () => {
  beforeAll(async () => {
    server = await sharedServer();
    await installPolicies(server);
    await server.controllerManager(['cronjob-controller']);
    const roles = ['minutehand-reconcile', 'minutehand-handover'] as const;
    account = await makeAccount(server, { namespace: 'minutehand', name: 'minutehand-reconcile', roles });
  });

  test.each(['CronJob', 'Plan'])(
    'the record of a %s survives applies, and decides what an edit starts',
    keepsRecord,
  );
  test('the record survives a status write of the CronJob controller', survivesController);
  test('the record is removed although another manager has written it', removesDeclaredRecord);
  test('Resume starts nothing in a freeze, and the printed hand-back works', refusesResume);
  test('a backfill that succeeds between two ticks releases no follower', seesBackfill);
});
