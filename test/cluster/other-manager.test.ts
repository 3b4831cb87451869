import { beforeAll, describe, expect, test } from 'vitest';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { openCluster } from '#store/cluster/open-cluster.ts';
import type { CliResult } from '#test/support/run-cli.ts';
import type { ApiBody } from './support/request.ts';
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
import { type BeforeWrite, runInProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { defragPolicy } from './world/objects.ts';
import { isWrite, lineOf, requestsSentTo, type SentRequests } from './world/sent.ts';
import { DAILY, daysAfter, NOW, SLOT } from './world/times.ts';

const OTHER = 'etcd-operator';
const SETTLED = '2026-06-09T03:00:00Z';

let sent: SentRequests;

function theirs(namespace: string): ObjectLocation {
  return { type: POLICY, namespace, name: 'theirs' };
}

/** Creates two schedules, and returns the one that another manager will own. */
async function plant(namespace: string): Promise<ObjectLocation> {
  const server = await sharedServer();
  await createNamespace(server, namespace);
  for (const name of ['ours', 'theirs']) {
    await create(server, POLICY, defragPolicy(`${namespace}/${name}`, { spec: { schedule: DAILY } }));
  }
  return theirs(namespace);
}

async function tick(namespace: string, now: Instant, before?: BeforeWrite): Promise<CliResult> {
  const { kubeconfig } = await sharedServer();
  return runInProcess(tickAt(kubeconfig, now, '-n', namespace), before);
}

/** Clears managedFields, as a restore or an unaware tool would. */
async function forgetManagers(where: ObjectLocation): Promise<void> {
  const server = await sharedServer();
  const body = await mustRequest(
    server,
    'PATCH',
    pathOf(where),
    { metadata: { managedFields: [{}] } },
    MERGE,
  );
  expect(body.metadata?.managedFields ?? []).toEqual([]);
}

/** Simulates `kubectl apply --server-side`, after which the server tracks managed fields again. */
async function applyAsKubectl(
  where: ObjectLocation,
  fields: object,
  subresource?: 'status',
): Promise<ApiBody> {
  const { type, name } = where;
  const body = {
    apiVersion: `${type.group}/${type.version}`,
    kind: type.kind,
    metadata: { name },
    ...fields,
  };
  const path = `${pathOf(where, subresource)}?fieldManager=kubectl`;
  return mustRequest(await sharedServer(), 'PATCH', path, body, APPLY);
}

/** Checks that plan, explain and reconcile name the other manager and never write the object. */
async function expectObserved(where: ObjectLocation, actor: string): Promise<void> {
  const server = await sharedServer();
  const { namespace, name } = where;
  const before = await read(server, where);
  const flags = ['--kubeconfig', server.kubeconfig, '--now', formatInstant(NOW), '-n', namespace];
  await sent.next();

  const plan = await runInProcess(['plan', ...flags]);
  const explained = await runInProcess(['explain', `etcddefragpolicy/${name}`, ...flags]);
  expect((await sent.next()).filter(isWrite)).toEqual([]);
  const ticked = await tick(namespace, NOW);
  for (const { code, stdout, stderr } of [plan, explained, ticked]) {
    expect(code).toBe(0);
    expect(stderr).toContain(`note Observed: its status is written by ${actor}`);
    expect(stderr.replace(/\s+/g, ' ')).toContain(
      `minutehand adopt etcddefragpolicy/${name} -n ${namespace};`,
    );
    expect(stderr).toMatch(/\n1 note\.\n/);
    expect(stdout).toContain(actor);
  }
  expect((await sent.next()).filter(isWrite).map(lineOf)).toEqual([
    `create etcddefrags ${namespace}/ours-${SLOT}`,
    `patch etcddefragpolicies/status ${namespace}/ours`,
    expect.stringContaining(`create events ${namespace}/ours.`),
  ]);
  expect(await read(server, where)).toEqual(before);
  expect(namesOf(await listAll(server, DEFRAG, namespace))).toEqual([`ours-${SLOT}`]);
}

describeOnServer('a status that another field manager owns', () => {
  beforeAll(async () => {
    const server = await sharedServer();
    sent = requestsSentTo(server);
    await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  });

  describe('makes a tick only observe the schedule', () => {
    test('if managedFields names that manager', async () => {
      const where = await plant('recorded');
      await patchStatus(await sharedServer(), where, { lastScheduleTime: SETTLED }, OTHER);
      await expectObserved(where, OTHER);
    });

    test('if managedFields attributes it to before-first-apply', async () => {
      const where = await plant('ancient');
      await patchStatus(await sharedServer(), where, { lastScheduleTime: SETTLED }, OTHER);
      await forgetManagers(where);
      const applied = await applyAsKubectl(where, { status: {} }, 'status');
      const managers = applied.metadata?.managedFields?.map(({ manager }) => manager);
      expect(managers).toContain('before-first-apply');
      await expectObserved(where, 'before-first-apply');
    });

    test('if managedFields has no entry for the status', async () => {
      const where = await plant('partly');
      await patchStatus(await sharedServer(), where, { lastScheduleTime: SETTLED }, OTHER);
      await forgetManagers(where);
      await applyAsKubectl(where, { metadata: { name: where.name, labels: { team: 'db' } } });
      await expectObserved(where, 'an unrecorded manager');
    });

    test('if managedFields is empty', async () => {
      const where = await plant('forgotten');
      await patchStatus(await sharedServer(), where, { lastScheduleTime: SETTLED }, OTHER);
      await forgetManagers(where);
      await expectObserved(where, 'an unrecorded manager');
    });
  });

  describe('when that manager writes during a tick', () => {
    async function expectOneFailure(where: ObjectLocation, before: BeforeWrite): Promise<void> {
      const { namespace } = where;
      await sent.next();
      const { code, stderr } = await tick(namespace, NOW, before);
      expect(code).toBe(3);
      expect(stderr).toContain(
        `error WriteFailed: apply of EtcdDefragPolicy theirs: .status.lastScheduleTime: conflict with "${OTHER}"`,
      );
      expect(stderr).toMatch(/\n1 error\.\n$/);
      const requests = await sent.next();
      expect(requests.filter(({ requestURI }) => /[?&]force=(true|1)/.test(requestURI))).toEqual([]);
      const lines = requests.filter(isWrite).map(lineOf);
      expect(lines).toContain(`patch etcddefragpolicies/status ${namespace}/ours`);
      expect(lines).toContain(`patch etcddefragpolicies/status ${namespace}/theirs 409`);
      const { status } = await read(await sharedServer(), where);
      expect(status).toEqual({ lastScheduleTime: SETTLED });

      const next = await tick(namespace, daysAfter(NOW, 1));
      expect(next.code).toBe(0);
      expect(next.stderr).toContain('note Observed');
      expect(next.stdout).toContain(`managed by      ${OTHER}; Minutehand only observes it`);
    }

    test('fails one status write, which the tick does not force', async () => {
      const server = await sharedServer();
      const where = await plant('taken');
      await expectOneFailure(where, async ({ verb, key }) => {
        if (verb === 'apply' && key.name === where.name) {
          await patchStatus(server, where, { lastScheduleTime: SETTLED }, OTHER);
        }
      });
    });

    test('fails the same way on the retry after an unrelated edit', async () => {
      const server = await sharedServer();
      const where = await plant('taken-later');
      let applies = 0;
      await expectOneFailure(where, async ({ verb, key }) => {
        if (verb !== 'apply' || key.name !== where.name) return;
        applies += 1;
        if (applies === 1) await patchMetadata(server, where, { labels: { team: 'db' } });
        else await patchStatus(server, where, { lastScheduleTime: SETTLED }, OTHER);
      });
      expect(applies).toBe(2);
    });
  });

  describe('with minutehand adopt', () => {
    async function adopt(
      { namespace, name }: ObjectLocation,
      ...more: readonly string[]
    ): Promise<CliResult> {
      const { kubeconfig } = await sharedServer();
      const flags = ['-n', namespace, '--kubeconfig', kubeconfig, ...more];
      return runInProcess(['adopt', `etcddefragpolicy/${name}`, ...flags]);
    }

    /** Checks that a tick manages the schedule and continues from the other manager's last slot. */
    async function expectOurs(where: ObjectLocation): Promise<void> {
      const server = await sharedServer();
      const { namespace } = where;
      expect((await tick(namespace, NOW)).code).toBe(0);
      expect(namesOf(await listAll(server, DEFRAG, namespace))).toEqual([`ours-${SLOT}`, `theirs-${SLOT}`]);
      await sent.next();
      expect((await tick(namespace, NOW)).code).toBe(0);
      expect((await sent.next()).filter(isWrite).map(lineOf)).toEqual([]);
    }

    test('changes owner, while spec, status and labels stay the same', async () => {
      const server = await sharedServer();
      const where = await plant('adopted');
      await patchMetadata(server, where, { labels: { team: 'db' } });
      await patchStatus(server, where, { lastScheduleTime: SETTLED }, OTHER);
      const before = await read(server, where);
      const shown = await adopt(where);
      expect([shown.code, shown.stderr]).toEqual([0, expect.stringContaining('minutehand.dev/scheduler')]);
      expect(shown.stdout).toContain(`\nlastScheduleTime  ${OTHER}\n\nAdopted: `);
      const after = await read(server, where);
      expect([after['spec'], after['status'], after.metadata?.labels]).toEqual([
        before['spec'],
        before['status'],
        { team: 'db' },
      ]);
      expect(after.metadata?.managedFields?.map(({ manager }) => manager).sort()).toEqual([
        'minutehand',
        'somebody',
      ]);
      expect((await adopt(where)).stdout).toContain('Nothing to adopt');
      await expectOurs(where);
    });

    test('is adopted for schedules selected by name, by label or with --all', async () => {
      const server = await sharedServer();
      const where = await plant('many');
      for (const name of ['a', 'b', 'c', 'd']) {
        await create(server, where.type, defragPolicy(`many/${name}`, { metadata: { labels: { name } } }));
        await patchStatus(server, { ...where, name }, { lastScheduleTime: SETTLED }, OTHER);
      }
      const steps = [
        ['etcddefragpolicy a missing', 1, ''],
        ['etcddefragpolicy/a --all', 64, ''],
        ['snapshotschedule --all', 0, ''],
        ['--all --dry-run=server', 0, 'a:server b:server c:server d:server'],
        ['etcddefragpolicy a b a', 0, 'a:taken b:taken'],
        ['etcddefragpolicy/a etcddefragpolicy/b', 0, 'a:ours b:ours'],
        ['-l name=c', 0, 'c:taken'],
        ['--all', 0, 'd:taken'],
      ] as const;
      for (const [line, exitCode, outcomes] of steps) {
        const flags = ['-n', 'many', '--kubeconfig', server.kubeconfig, '-o', 'json'];
        const { code, stdout } = await runInProcess(['adopt', ...line.split(' '), ...flags]);
        const schedules: { name: string; outcome: string }[] =
          stdout === '' ? [] : JSON.parse(stdout).schedules;
        const results = schedules.map(({ name, outcome }) => `${name}:${outcome}`).join(' ');
        expect([code, results], line).toEqual([exitCode, outcomes]);
      }
    });

    test('is adopted even if managedFields is empty', async () => {
      const where = await plant('unrecorded');
      await patchStatus(await sharedServer(), where, { lastScheduleTime: SETTLED }, OTHER);
      await forgetManagers(where);
      const shown = await adopt(where);
      expect(shown.stdout).toContain('\nlastScheduleTime  unknown\n\nAdopted: ');
      await expectOurs(where);
    });

    test.each(['client', 'server'])('is unchanged with --dry-run=%s', async (side) => {
      const server = await sharedServer();
      const where = await plant(`dry-${side}`);
      await patchStatus(server, where, { lastScheduleTime: SETTLED }, OTHER);
      const before = await read(server, where);
      const shown = await adopt(where, `--dry-run=${side}`);
      expect([shown.code, shown.stderr]).toEqual([0, expect.stringContaining('minutehand.dev/scheduler')]);
      expect(shown.stdout).toContain('This was a dry run: ');
      expect(await read(server, where)).toEqual(before);
    });

    test('is not adopted if the object changed after it was read', async () => {
      const server = await sharedServer();
      const where = await plant('edited');
      await patchStatus(server, where, { lastScheduleTime: SETTLED }, OTHER);
      const opened = await openCluster(
        { kubeconfig: server.kubeconfig, namespaces: [], fallback: [], dryRun: false },
        { env: {}, clock: Date.now },
      );
      if (!opened.ok) throw new Error(opened.message);
      const { metadata } = await read(server, where);
      await patchMetadata(server, where, { labels: { team: 'db' } });
      const before = await read(server, where);
      const { uid = '', resourceVersion = '' } = metadata ?? {};
      const { type, namespace, name } = where;
      const key = { group: type.group, kind: type.kind, namespace, name };
      const fields = ['lastScheduleTime'];
      const taken = await opened.store.takeStatus(type, key, { uid, resourceVersion }, fields);
      expect(taken).toMatchObject({ ok: false, failure: { kind: 'conflict' } });
      expect(await read(server, where)).toEqual(before);
      await opened.store.close();
    });
  });
});
