import { beforeAll, expect, test } from 'vitest';
import { BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import { NEXT_SLOT_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { type CalendarParts, calendarSchedule } from '#test/support/calendars.ts';
import { type Account, makeAccount } from './roles/accounts.ts';
import type { ApiServer } from './support/api-server.ts';
import { installPolicies } from './support/install-policies.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { APPLY, createNamespace, listAll, mustRequest, pathOf, read, remove } from './world/api.ts';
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
  expect(await record()).toBe(timeOf(27));
  await tick(27);
  expect(await record()).toBeUndefined();
  expect(await slots()).toEqual([timeOf(1), timeOf(27)]);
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
  const { apply, tick, record } = await scheduleIn('restored', 'CronJob');
  await apply({ 'next-slot': timeOf(3) });
  expect(await tick(3)).toMatchObject({ code: 0 });
  expect(await record()).toBeUndefined();
}

describeOnServer('the next-slot record, with the shipped roles and policies', () => {
  beforeAll(async () => {
    server = await sharedServer();
    await installPolicies(server);
    await server.controllerManager(['cronjob-controller']);
    const roles = ['minutehand-reconcile', 'minutehand-handover'] as const;
    account = await makeAccount(server, { namespace: 'minutehand', name: 'minutehand-reconcile', roles });
  });

  test.each(['CronJob', 'Plan'])('of a %s survives applies, and is removed after the calendar', keepsRecord);
  test('survives a status write of the CronJob controller', survivesController);
  test('is removed although another manager has written it', removesDeclaredRecord);
});
