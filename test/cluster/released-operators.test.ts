import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { BACKUP_CLASS, BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { formatInstant, type Instant, instant, parseInstant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { SCHEDULE, SNAPSHOT, POLICY as SNAPSHOT_POLICY } from '#schedules/snapshot-schedule/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { type ApiServer, startApiServer } from './support/api-server.ts';
import { request } from './support/request.ts';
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
  type ObjectLocation,
  patchMetadata,
  patchStatus,
  pathOf,
  read,
} from './world/api.ts';
import { runInProcess } from './world/command-line.ts';
import {
  BUNDLED_CRD_DIRECTORY,
  install,
  readDefinitions,
  replaceDefinition,
  withSpecField,
} from './world/definitions.ts';
import { defragPolicy, snapshotPolicy, snapshotSchedule } from './world/objects.ts';
import { releasedDefinitions } from './world/released-definitions.ts';
import { DAILY, daysAfter, NOW, SLOT } from './world/times.ts';

/** `SLOT` in a zone that is always 5:30 ahead of UTC. */
const ZONED = { cron: `30 ${((SLOT % 86_400) / 3600 + 5) % 24} * * *`, timezone: 'Asia/Kolkata' };

/** One namespace on a server. */
async function openSite(server: ApiServer, namespace: string) {
  await createNamespace(server, namespace);
  const run = async (line: string, now?: Instant): Promise<string> => {
    const time = now === undefined ? [] : ['--now', formatInstant(now)];
    const flags = ['--kubeconfig', server.kubeconfig, '-n', namespace, ...time];
    const { code, stdout, stderr } = await runInProcess([...line.split(' '), ...flags]);
    expect(code, stdout + stderr).toBe(0);
    return stdout;
  };
  const at = (type: ObjectLocation['type'], name: string): ObjectLocation => ({ type, namespace, name });
  return {
    at,
    run,
    tick: (now: Instant) => run('reconcile', now),
    names: async (type: ObjectLocation['type']) => namesOf(await listAll(server, type, namespace)),
    edit: (where: ObjectLocation, spec: JsonObject) =>
      mustRequest(server, 'PATCH', pathOf(where), { spec }, MERGE),
  };
}

async function isAccepted(server: ApiServer, schedule: Json): Promise<boolean> {
  const body = defragPolicy('default/probe', { spec: { schedule } });
  const path = `${resourcePath(POLICY, { namespace: 'default' })}?dryRun=All`;
  return (await request(server, 'POST', path, { body })).status === 201;
}

function testDefragPolicy(serverOf: () => ApiServer): void {
  async function openPolicy(namespace: string, spec: JsonObject = {}) {
    const server = serverOf();
    const site = await openSite(server, namespace);
    await create(server, POLICY, defragPolicy(`${namespace}/tidy`, { spec: { schedule: ZONED, ...spec } }));
    const where = site.at(POLICY, 'tidy');
    const anchor = async () => (await read(server, where)).status?.['lastScheduleTime'];
    return { ...site, server, where, anchor };
  }

  test('a policy with a zone fires at its local time, and the default Forbid skips and records the next slot', async () => {
    const { server, at, where, tick, names, anchor } = await openPolicy('slots');
    expect((await read(server, where)).spec).toEqual({
      clusterRef: { name: 'kv' },
      schedule: ZONED,
      concurrencyPolicy: 'Forbid',
    });
    await tick(instant(SLOT - 1));
    expect(await names(DEFRAG)).toEqual([]);
    await tick(NOW);
    await tick(daysAfter(NOW, 1));
    expect(await names(DEFRAG)).toEqual([`tidy-${SLOT}`]);
    expect(await anchor()).toBe(formatInstant(daysAfter(SLOT, 1)));

    const completedAt = formatInstant(daysAfter(NOW, 1));
    await patchStatus(server, at(DEFRAG, `tidy-${SLOT}`), { phase: 'Complete', completedAt });
    await tick(daysAfter(NOW, 2));
    expect(await names(DEFRAG)).toEqual([`tidy-${SLOT}`, `tidy-${daysAfter(SLOT, 2)}`]);
    const settled = await read(server, where);
    expect(settled.status).toMatchObject({ lastSuccessfulTime: completedAt });
    await tick(daysAfter(NOW, 2));
    expect(await read(server, where)).toEqual(settled);
  });

  test('a policy that is suspended for two slots runs only the latest one on resume', async () => {
    const { run, tick, names, anchor } = await openPolicy('paused');
    expect(await run('suspend etcddefragpolicy/tidy', instant(SLOT - 60))).toContain(
      'latest missed slot runs',
    );
    await tick(daysAfter(NOW, 1));
    expect([await names(DEFRAG), await anchor()]).toEqual([[], undefined]);
    const later = instant(daysAfter(NOW, 1) + 3600);
    await run('resume etcddefragpolicy/tidy', later);
    await tick(later);
    expect(await names(DEFRAG)).toEqual([`tidy-${daysAfter(SLOT, 1)}`]);
  });

  test('a slot past its deadline is not recorded, and the next one runs', async () => {
    const { tick, names, anchor } = await openPolicy('late', { startingDeadlineSeconds: 600 });
    await tick(instant(SLOT + 700));
    expect([await names(DEFRAG), await anchor()]).toEqual([[], undefined]);
    await tick(daysAfter(NOW, 1));
    expect(await names(DEFRAG)).toEqual([`tidy-${daysAfter(SLOT, 1)}`]);
  });

  test.each(['adopt', 'handover'])(
    "a policy with the operator's status is observed, and fires after %s",
    async (way) => {
      const { server, where, run, tick, names, edit } = await openPolicy(way);
      await patchStatus(
        server,
        where,
        { lastScheduleTime: formatInstant(daysAfter(SLOT, -1)) },
        'etcd-operator',
      );
      await tick(NOW);
      expect(await names(DEFRAG)).toEqual([]);
      if (way === 'adopt') await run('adopt etcddefragpolicy/tidy');
      else {
        await edit(where, { suspend: true });
        await patchMetadata(server, where, { annotations: { 'minutehand.dev/scheduler': 'minutehand' } });
      }
      await tick(NOW);
      expect(await names(DEFRAG)).toEqual([`tidy-${SLOT}`]);
    },
  );

  test.each([
    [{ cron: 'CRON_TZ=UTC 0 3 * * *' }],
    [{ cron: '' }],
    [{ timezone: 'UTC' }],
    [{}],
    [''],
    [3],
    [true],
    [['0 3 * * *']],
  ])('the server rejects the schedule %j', async (schedule) => {
    expect(await isAccepted(serverOf(), schedule)).toBe(false);
  });
}

function testSnapshotSchedule(serverOf: () => ApiServer): void {
  test('adding the jitter 1.5h moves the pin once, and the Snapshot starts at the new time', async () => {
    const server = serverOf();
    const { at, tick, names, edit } = await openSite(server, 'media');
    await create(server, SNAPSHOT_POLICY, snapshotPolicy('media/pg'));
    await create(server, SCHEDULE, snapshotSchedule('media/nightly', { cron: DAILY, jitter: null }));
    const where = at(SCHEDULE, 'nightly');
    const pin = async () => (await read(server, where)).status?.['nextSchedule'] as Record<string, string>;
    await tick(instant(SLOT - 600));
    expect(await pin()).toMatchObject({ at: formatInstant(SLOT) });

    await edit(where, { schedule: { jitter: '1.5h' } });
    await tick(instant(SLOT - 540));
    const moved = await pin();
    const slot = parseInstant(moved['at'] ?? '') ?? expect.unreachable();
    expect(slot - SLOT).toBeLessThan(5400);
    // The uid is random, so one offset in 5400 is zero, and that pin needs no change.
    if (slot !== SLOT) expect(moved['jitter']).toBe('1.5h');
    await tick(instant(slot - 1));
    expect([await pin(), await names(SNAPSHOT)]).toEqual([moved, []]);
    await tick(slot);
    expect(await names(SNAPSHOT)).toHaveLength(1);
  });
}

function testPlan(serverOf: () => ApiServer): void {
  test('a Plan fires once, and starts nothing when Cozystack then records a held slot', async () => {
    const server = serverOf();
    const { at, tick, names } = await openSite(server, 'shop');
    const apiVersion = apiVersionOf(PLAN);
    const strategyRef = { apiGroup: 'strategy.backups.cozystack.io', kind: 'CNPG', name: 'base' };
    await create(server, BACKUP_CLASS, {
      apiVersion,
      kind: BACKUP_CLASS.kind,
      metadata: { name: 'standard' },
      spec: { strategies: [{ application: { kind: 'Postgres' }, strategyRef }] },
    });
    const applicationRef = { kind: 'Postgres', name: 'db' };
    await create(server, PLAN, {
      apiVersion,
      kind: PLAN.kind,
      metadata: { name: 'db', namespace: 'shop' },
      spec: { applicationRef, backupClassName: 'standard', schedule: { cron: '0 * * * *' } },
    });
    await tick(NOW);
    await tick(NOW);
    const first = `db-${SLOT / 60}`;
    expect(await names(BACKUP_JOB)).toEqual([first]);

    const held = formatInstant(instant(SLOT + 3600));
    await patchStatus(server, at(BACKUP_JOB, first), { phase: 'Running', startedAt: formatInstant(NOW) });
    const condition = {
      type: 'RunHeld',
      status: 'True',
      reason: 'RunSkipped',
      message: held,
      lastTransitionTime: held,
    };
    const status = { conditions: [condition], lastScheduleTime: held };
    await patchStatus(server, at(PLAN, 'db'), status, 'backup-controller');
    const later = instant(SLOT + 4200);
    await tick(later);
    expect(await names(BACKUP_JOB)).toEqual([first]);
  });
}

function testKinds(serverOf: () => ApiServer): void {
  testDefragPolicy(serverOf);
  testSnapshotSchedule(serverOf);
  testPlan(serverOf);
}

describeOnServer('the kinds as their operators release them', () => {
  describe("with the operators' CRDs", () => {
    let server: ApiServer;
    beforeAll(async () => {
      server = await startApiServer();
      await install(server, await releasedDefinitions());
    });
    afterAll(() => server.stop());

    testKinds(() => server);

    test('the server rejects a string as the schedule', async () => {
      expect(await isAccepted(server, DAILY)).toBe(false);
    });
  });

  describe('with the bundled CRDs, upgraded from those whose schedule is a string', () => {
    let server: ApiServer;
    const where = { type: POLICY, namespace: 'upgraded', name: 'old' };
    const apply = (schedule: Json) =>
      mustRequest(
        server,
        'PATCH',
        `${pathOf(where)}?fieldManager=flux`,
        defragPolicy('upgraded/old', { spec: { schedule } }),
        APPLY,
      );
    let site: Awaited<ReturnType<typeof openSite>>;

    beforeAll(async () => {
      server = await sharedServer();
      const bundled = await readDefinitions(BUNDLED_CRD_DIRECTORY);
      const policy = bundled.find(({ spec }) => spec.names.plural === POLICY.plural) ?? expect.unreachable();
      const earlier = withSpecField(policy, 'schedule', { type: 'string' });
      await install(
        server,
        bundled.map((one) => (one === policy ? earlier : one)),
      );
      site = await openSite(server, where.namespace);
      await apply(DAILY);
      await site.tick(NOW);
      await replaceDefinition(server, policy);
      await until('the new schema is used', async () => (await isAccepted(server, ZONED)) || undefined);
    });

    testKinds(() => server);

    test('a stored string stays whole, and a server-side apply changes it to an object and back', async () => {
      expect((await read(server, where)).spec).toMatchObject({ schedule: DAILY });
      await site.edit(where, { concurrencyPolicy: 'Allow' });
      for (const [index, schedule] of [ZONED, DAILY].entries()) {
        expect((await apply(schedule)).spec?.['schedule']).toEqual(schedule);
        await site.tick(daysAfter(NOW, index + 1));
      }
      expect(await site.names(DEFRAG)).toEqual([0, 1, 2].map((day) => `old-${daysAfter(SLOT, day)}`));
    });
  });
});
