import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { OWNER_UID_ANNOTATION, SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { openClusterStore } from '#store/cluster/open-cluster-store.ts';
import { clusterLeaseFixture, TEST_LEASE } from '#test/store/cluster-watermark.ts';
import { describeLeaseContract } from '#test/store/watermark-contract.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import type { CliResult } from '#test/support/run-cli.ts';
import { request } from './support/request.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, MERGE, mustRequest } from './world/api.ts';
import { runInProcess, runProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { defragPolicy } from './world/objects.ts';

const NAMESPACE = TEST_LEASE.namespace;
const LEASES = `/apis/coordination.k8s.io/v1/namespaces/${NAMESPACE}/leases`;
const PATH = `${LEASES}/${TEST_LEASE.name}`;
const LEASED = ['--lease', `${NAMESPACE}/${TEST_LEASE.name}`];
const MINUTE = 60;
const SCHEDULES = 24;
/** A timeout in milliseconds that allows for a busy machine. */
const PATIENCE = 120_000;

/** A minute in the future: every schedule exists by then. */
let minute: Instant;

async function forget(): Promise<void> {
  const server = await sharedServer();
  await request(server, 'DELETE', PATH, {});
}

async function edit(body: object): Promise<void> {
  await mustRequest(await sharedServer(), 'PATCH', PATH, body, MERGE);
}

async function holder(): Promise<string | undefined> {
  const answer = await request(await sharedServer(), 'GET', PATH, {});
  const spec: unknown = answer.body?.spec;
  return Object(spec).holderIdentity;
}

/** Advances to the next minute, in which every schedule is due again. */
function nextMinute(): Instant {
  minute = instant(minute + MINUTE);
  return minute;
}

async function argvAt(now: Instant, ...more: readonly string[]): Promise<readonly string[]> {
  const { kubeconfig } = await sharedServer();
  return tickAt(kubeconfig, now, '-o', 'json', ...more);
}

/** `schedule slot` of every run. */
async function runs(): Promise<readonly string[]> {
  const all = await listAll(await sharedServer(), DEFRAG, NAMESPACE);
  return all.map(({ metadata: { annotations = {} } = {} }) =>
    [OWNER_UID_ANNOTATION, SLOT_ANNOTATION].map((name) => annotations[name]).join(' '),
  );
}

function shards(now: Instant, count: number): Promise<readonly CliResult[]> {
  const all = Array.from({ length: count }, async (_, index) =>
    runProcess(await argvAt(now, ...LEASED, '--shard', `${index}/${count}`)),
  );
  return Promise.all(all);
}

describeOnServer('several processes on one cluster', () => {
  beforeAll(async () => {
    const server = await sharedServer();
    await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
    await createNamespace(server, NAMESPACE);
    const spec = { historyLimit: 100, concurrencyPolicy: 'Allow' };
    for (let index = 0; index < SCHEDULES; index += 1)
      await create(server, POLICY, defragPolicy(`${NAMESPACE}/p${index}`, { spec }));
    minute = instant((Math.floor(Date.now() / 1000 / MINUTE) + 2) * MINUTE);
  }, PATIENCE);

  describeLeaseContract('a Lease of the API', async () => {
    await forget();
    const server = await sharedServer();
    return clusterLeaseFixture(
      (options) =>
        openClusterStore({
          connection: {
            description: server.url,
            server: server.url,
            tls: { ca: server.ca },
            credentials: async () => ({ Authorization: `Bearer ${server.adminToken}` }),
          },
          ...options,
        }),
      () => sleep(100),
      (text) => edit({ metadata: { annotations: { 'minutehand.dev/last-completed': text } } }),
    );
  });

  describe('with a shared Lease', () => {
    beforeEach(forget);

    test(
      'a second process exits with 1 and names the holder while a tick is running',
      async () => {
        const now = nextMinute();
        const hand: CliResult[] = [];
        const tick = await runInProcess(await argvAt(now, ...LEASED), async ({ verb }) => {
          if (verb !== 'create' || hand.length > 0) return;
          hand.push({ code: -1, stdout: '', stderr: '' });
          hand[0] = await runProcess(await argvAt(now, ...LEASED));
        });
        expect(tick.code).toBe(0);
        expect(hand[0]).toMatchObject({ code: 1, stdout: '' });
        expect(hand[0]?.stderr).toMatch(
          new RegExp(
            `^error: Lease ${NAMESPACE}/tick is held by process ${process.pid} on host \\S+ since .*: nothing was written`,
          ),
        );
        expect(await runs()).toHaveLength(SCHEDULES);
        const again = await runProcess(await argvAt(now, ...LEASED));
        expect([again.code, JSON.parse(again.stdout).applied.schedules]).toEqual([0, []]);
      },
      PATIENCE,
    );

    test(
      'three processes that start at once take turns or exit, and no slot starts twice',
      async () => {
        const before = (await runs()).length;
        const now = nextMinute();
        const argv = await argvAt(now, ...LEASED);
        const ended = await Promise.all([1, 2, 3].map(() => runProcess(argv)));
        const codes = ended.map(({ code }) => code);
        expect(codes).toContain(0);
        for (const { code, stderr } of ended)
          if (code !== 0)
            expect({ code, stderr }).toMatchObject({
              code: 1,
              stderr: expect.stringContaining(' is held by '),
            });
        const all = await runs();
        expect(all).toHaveLength(before + SCHEDULES);
        expect(new Set(all).size).toBe(all.length);
        expect(await holder()).toBeUndefined();
      },
      PATIENCE,
    );

    test(
      "after a killed tick's Lease expires, the next tick starts the remaining runs and reports the lag",
      async () => {
        expect((await runProcess(await argvAt(nextMinute(), ...LEASED))).code).toBe(0);
        nextMinute();
        const now = nextMinute();
        const before = (await runs()).length;
        const child = spawn(process.execPath, [sharedBundle(), ...(await argvAt(now, ...LEASED))], {
          stdio: 'ignore',
        });
        while ((await runs()).length === before) await sleep(5);
        const ended = once(child, 'exit');
        child.kill('SIGKILL');
        await ended;
        expect(await holder()).toContain(` ${child.pid} `);
        const held = await runProcess(await argvAt(now, ...LEASED));
        expect(held).toMatchObject({
          code: 1,
          stderr: expect.stringContaining(`process ${child.pid} on host`),
        });
        // Backdate the Lease so that it has expired.
        await edit({ spec: { renewTime: new Date(Date.now() - 16_000).toISOString().replace('Z', '000Z') } });
        const next = await runProcess(await argvAt(now, ...LEASED));
        expect(next.code).toBe(0);
        expect(JSON.parse(next.stdout).lag).toMatchObject({ missedMinutes: 1 });
        expect(await runs()).toHaveLength(before + SCHEDULES);
      },
      PATIENCE,
    );
  });

  test(
    'concurrent shards start every slot once, even if the shard count changes each minute',
    async () => {
      const before = (await runs()).length;
      for (const [round, count] of [3, 2, 4].entries()) {
        const ended = await shards(nextMinute(), count);
        expect(ended.map(({ code }) => code)).toEqual(Array.from({ length: count }, () => 0));
        const looked = ended.map(({ stdout }) => JSON.parse(stdout).changeSet.schedules.length);
        expect(looked.reduce((sum, one) => sum + one, 0)).toBe(SCHEDULES);
        const all = await runs();
        expect(all).toHaveLength(before + (round + 1) * SCHEDULES);
        expect(new Set(all).size).toBe(all.length);
      }
      const leases = await mustRequest(await sharedServer(), 'GET', LEASES);
      const names = (leases.items ?? []).map(({ metadata }) => metadata?.name);
      expect(names).toEqual(expect.arrayContaining(['tick-0', 'tick-1', 'tick-2', 'tick-3']));
    },
    PATIENCE,
  );
});
