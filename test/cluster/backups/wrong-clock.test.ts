import { afterAll, beforeAll, expect, test } from 'vitest';
import { BACKUP, BACKUP_JOB } from '#backups/api/resources.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { mustKubectl } from '#test/cluster/support/install-policies.ts';
import { until } from '#test/cluster/support/until.ts';
import { describeOnServer, sharedServer } from '#test/cluster/support/with-server.ts';
import { createNamespace, listAll, patchStatus } from '#test/cluster/world/api.ts';
import { runInProcess } from '#test/cluster/world/command-line.ts';
import {
  BUNDLED_CRD_DIRECTORY,
  readDefinitions,
  replaceDefinition,
  withoutStatusFields,
} from '#test/cluster/world/definitions.ts';
import { cronJob, defragPolicy, snapshotPolicy, snapshotSchedule } from '#test/cluster/world/objects.ts';
import { DAILY, NOW } from '#test/cluster/world/times.ts';
import { backupPlan } from '#test/support/manifests.ts';
import { describeWith } from '#test/system/strategies/pods.ts';
import { MISSING, startServices } from './services.ts';
import { installSite, SERVER_OPTIONS, type Site } from './site.ts';

const YEAR = 365 * 86_400;
const realTime = () => Math.floor(Date.now() / 1000);
const time = (seconds: number) => formatInstant(instant(seconds));
const printedCommand = (text: string) => /minutehand (adopt .*)/.exec(text)[1];

let services: Awaited<ReturnType<typeof startServices>>;
let site: Site;

/** Puts the schedule in a namespace of its own, and runs a tick there that is a year ahead. */
async function afterWrongTick(schedule, namespace: string) {
  const { server } = site;
  const kind = KINDS.find(({ resource }) => resource.kind === schedule.kind);
  const run = (line: string) => runInProcess([...line.split(' '), '--kubeconfig', server.kubeconfig]);
  await createNamespace(server, namespace);
  for (const one of [snapshotPolicy('/pg'), schedule])
    await site.kubectl(`create -n ${namespace} -f -`, {
      ...one,
      metadata: { ...one.metadata, namespace, uid: undefined },
    });
  const tick = (at: number) => run(`reconcile -n ${namespace} --now ${time(at)}`);
  await tick(realTime());
  await tick(NOW + YEAR);
  const status = async () => (await run(`status -n ${namespace}`)).stdout;
  const patch = (fields: object) =>
    patchStatus(server, { type: kind.resource, namespace, name: 'db' }, fields);
  return { run, tick, status, patch, runs: () => listAll(server, kind.run, namespace) };
}

const HANDED_OVER = cronJob('/db', {
  spec: { schedule: DAILY, suspend: true },
  metadata: { annotations: { 'minutehand.dev/scheduler': 'minutehand' } },
});
const DAILY_PLAN = backupPlan('db', { cron: DAILY });

function define() {
  beforeAll(async () => {
    const server = await sharedServer();
    services = await startServices(server.start);
    site = await installSite(server, { secrets: services.secrets });
    await site.kubectl('delete plan sessions');
    const patch = JSON.stringify({ spec: { schedule: { cron: DAILY } } });
    await mustKubectl(server, ['patch', 'plan', 'orders', '-n', 'shop', '--type=merge', '-p', patch]);
  });
  afterAll(() => services?.stop());

  test('after a backup a year ahead, the printed command keeps its data, and the next slot and the same slot run', async () => {
    await services.sql("CREATE TABLE orders AS SELECT 'early' AS text");
    site.now = NOW + YEAR;
    expect([...(await site.work()), ...(await site.work())]).toEqual([]);
    const [early] = await site.points();
    site.now = realTime();
    expect(await site.health()).toMatchObject({ health: 'stuck', reason: 'AnchorInFuture' });

    const command = printedCommand(await site.minutehand('status')).replace(' -n shop', '');
    await site.minutehand(`${command} --dry-run=server`);
    expect(await site.points()).toEqual([early]);
    await site.minutehand(command);
    const [kept] = await site.points();
    expect(kept).toMatchObject({ phase: 'Ready', uri: early.uri, verification: undefined });
    expect(kept.takenAt).toBeLessThanOrEqual(realTime());
    // The server has no garbage collector.
    await site.kubectl('delete jobs --all');
    await services.sql('DELETE FROM orders');
    await site.minutehand(`restore backup/${kept.key.name} --yes --without-undo`);
    expect(await site.work()).toEqual([]);
    expect(await services.sql('TABLE orders')).toBe('early');

    site.now = NOW;
    expect([...(await site.work()), ...(await site.work())]).toEqual([]);
    expect(await site.phases(BACKUP_JOB)).toEqual(['Succeeded']);
    expect(await site.health()).toMatchObject({ health: 'healthy' });
    site.now = NOW + YEAR;
    expect(await site.work()).toEqual([]);
    expect(await site.phases(BACKUP_JOB)).toEqual(['Succeeded', 'Succeeded']);
  });

  test.each([
    ['defrag', defragPolicy('/db', { spec: { schedule: DAILY } }), undefined],
    ['snapshots', snapshotSchedule('/db', { cron: DAILY }), undefined],
    ['shared-success', HANDED_OVER, { lastSuccessfulTime: time(NOW + YEAR) }],
    ['patched-anchor', DAILY_PLAN, { lastScheduleTime: time(realTime()) }],
  ])('%s: after the printed command, the next slot runs once', async (namespace, schedule, fields) => {
    const { run, tick, status, patch, runs } = await afterWrongTick(schedule, namespace);
    if (fields) await patch(fields);
    expect(await run(printedCommand(await status()))).toMatchObject({ code: 0, stderr: '' });
    expect(await status()).not.toContain('--reset-anchor');
    for (const at of [realTime(), NOW, NOW + 60]) await tick(at);
    const slots = (await runs()).map(({ metadata }) => metadata.annotations['minutehand.dev/slot']);
    expect(slots).toEqual([time(NOW - 10)]);
  });

  test('a future success with a right anchor also gets the command', async () => {
    const { run, status, patch } = await afterWrongTick(HANDED_OVER, 'success');
    await run(printedCommand(await status()));
    await patch({ lastSuccessfulTime: time(NOW + YEAR) });
    expect((await run(printedCommand(await status()))).stdout).toContain('remove status.lastSuccessfulTime');
  });

  test("another driver's Backup is detached from the future BackupJob, and a denied repair leaves the Plan stuck", async () => {
    const { run, status, runs } = await afterWrongTick(DAILY_PLAN, 'driver');
    const [
      {
        metadata: { name, uid },
        spec,
      },
    ] = await runs();
    const { apiVersion } = DAILY_PLAN;
    await site.kubectl('create -n driver -f -', {
      apiVersion,
      kind: 'Backup',
      metadata: { name, ownerReferences: [{ apiVersion, kind: 'BackupJob', name, uid }] },
      spec: {
        applicationRef: spec.applicationRef,
        strategyRef: { kind: 'Velero', name: 'any' },
        takenAt: time(realTime()),
      },
    });
    // The admission policy does not let this account delete an unfinished BackupJob.
    const denied = await run(
      `${printedCommand(await status())} --as system:serviceaccount:shop:minutehand-reconcile`,
    );
    expect(denied).toMatchObject({ code: 3, stderr: expect.stringContaining('run the command again') });
    expect(await run(printedCommand(await status()))).toMatchObject({ code: 0, stderr: '' });
    const [backup] = await listAll(site.server, BACKUP, 'driver');
    expect(backup.metadata.ownerReferences).toBeUndefined();
  });

  test('with a CRD that lacks the anchor, the command corrects its annotation', async () => {
    const definitions = await readDefinitions(BUNDLED_CRD_DIRECTORY);
    const plans = definitions.find(({ metadata }) => metadata.name.startsWith('plans.'));
    await replaceDefinition(site.server, withoutStatusFields(plans, ['lastScheduleTime']));
    await until(
      'the field is dropped',
      async () =>
        !(await site.kubectl('get plan orders -o jsonpath={.status.lastScheduleTime}')) || undefined,
    );
    const { run, tick, status, runs } = await afterWrongTick(DAILY_PLAN, 'annotation');
    expect(await site.kubectl('get plan db -n annotation -o yaml')).toContain('minutehand.dev/last-schedule');
    expect(await run(printedCommand(await status()))).toMatchObject({ code: 0 });
    expect(await runs()).toEqual([]);
    await tick(NOW);
    expect(await runs()).toHaveLength(1);
  });
}

describeOnServer(
  'a wrong clock',
  () => describeWith(MISSING, 'with the shipped roles', define),
  SERVER_OPTIONS,
);
