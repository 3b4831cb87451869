import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { typesOf } from '#core/kind/types-of.ts';
import type { JsonObject } from '#core/object/object.ts';
import { EVENT, LEASE } from '#core/object/resource.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import { openCluster } from '#store/cluster/open-cluster.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { policy } from '#test/support/given-tick.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { type CliOverrides, type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const OTHER = 'vm-hand/1a2b/40 99 0f1e';
const LEASED = ['--lease', 'ops/tick'];

let server: FakeApiServer;

beforeAll(async () => {
  server = await fakeApiServer({ kinds: [...typesOf(KINDS, DRIVERS), EVENT, LEASE] });
});
afterAll(() => server.close());
beforeEach(() => {
  server.reset([policy('p', { status: { lastScheduleTime: '2026-06-10T02:00:00Z' } })]);
  server.configure({ isForbidden: () => false });
});

async function run(
  argv: readonly string[],
  clock: string,
  more: CliOverrides & { config?: string } = {},
): Promise<CliResult> {
  const { config = '', ...world } = more;
  const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url), 'c.yaml': config });
  const flags = ['--kubeconfig', `${cwd}/kubeconfig`, '--config', 'c.yaml'];
  const now = (): number => Date.parse(`2026-06-10T${clock}Z`);
  return runMinutehand([...argv, ...flags], {
    cwd,
    clock: now,
    openCluster: (request) => openCluster(request, { env: {}, clock: now }),
    ...world,
  });
}

function reconcile(
  clock: string,
  more: readonly string[] = LEASED,
  world: CliOverrides & { config?: string } = {},
) {
  return run(['reconcile', ...more], clock, world);
}

function lease(name = 'tick') {
  return server.objects().find(({ kind, metadata }) => kind === 'Lease' && metadata.name === name);
}

function completed(name = 'tick'): string | undefined {
  return lease(name)?.metadata.annotations?.['minutehand.dev/last-completed'];
}

function writes(): readonly string[] {
  return server
    .requests()
    .filter(({ method }) => method !== 'GET')
    .map(({ method, path }) => `${method} ${path.split('/').slice(-2).join('/')}`);
}

/** Makes another process the holder of the Lease, last renewed at the given time. */
function holdIt(renewed: string, more: JsonObject = {}): void {
  const found = lease();
  if (found === undefined) throw new Error('no Lease yet');
  server.put({
    ...found,
    spec: {
      holderIdentity: OTHER,
      leaseDurationSeconds: 15,
      acquireTime: '2026-06-10T02:59:00.000000Z',
      renewTime: `2026-06-10T${renewed}.000000Z`,
      ...more,
    },
  });
}

describe('a tick with a Lease', () => {
  test('reports no lag when on time, and lists the missed minutes when late', async () => {
    expect((await reconcile('03:00:10')).stdout).not.toContain('lag');
    expect(completed()).toBe('2026-06-10T03:00:10Z');
    expect((await reconcile('03:01:05')).stdout).not.toContain('lag');
    const late = await reconcile('03:09:05');
    expect(late.stdout).toMatch(/^lag: 7 minutes without a completed tick: 03:02 … 03:08 UTC\n/);
    const one = await reconcile('03:11:05');
    expect(one.stdout).toMatch(/^lag: 1 minute without a completed tick: 03:10 UTC\n/);
  });

  test('includes the lag in the JSON output', async () => {
    await reconcile('03:00:10');
    const { stdout } = await reconcile('03:03:10', [...LEASED, '-o', 'json']);
    expect(JSON.parse(stdout).lag).toEqual({
      lastCompleted: '2026-06-10T03:00:10Z',
      missedMinutes: 2,
      missed: { first: '2026-06-10T03:01:00Z', last: '2026-06-10T03:02:00Z' },
      secondsBack: 0,
    });
    expect(JSON.parse((await reconcile('03:03:10', ['-o', 'json'])).stdout)).not.toHaveProperty('lag');
  });

  test('reports once that the clock went backwards', async () => {
    await reconcile('03:10:10');
    const back = await reconcile('03:03:05');
    expect(back.stdout).toMatch(
      /^lag: the clock is 7 min 5 s behind the last completed tick, which was at Wed 2026-06-10 03:10:10 UTC\n/,
    );
    expect((await reconcile('03:04:05')).stdout).not.toContain('lag');
  });

  test('writes only the Lease if there is nothing to do', async () => {
    await reconcile('03:00:10');
    const before = writes().length;
    await reconcile('03:01:10');
    expect(writes().slice(before)).toEqual(['PATCH leases/tick', 'PATCH leases/tick']);
    expect(completed()).toBe('2026-06-10T03:01:10Z');
  });

  test('exits 1 and names the holder while another process holds the Lease', async () => {
    await reconcile('02:58:10');
    holdIt('03:00:05');
    const before = writes().length;
    const { code, stdout, stderr } = await reconcile('03:00:10');
    expect({ code, stdout, stderr }).toEqual({
      code: 1,
      stdout: '',
      stderr:
        'error: Lease ops/tick is held by process 99 on host vm-hand since 2026-06-10T02:59:00Z: nothing was written; ' +
        'unless renewed, it expires at 2026-06-10T03:00:20Z\n',
    });
    expect(writes().length).toBe(before);
    const next = await reconcile('03:00:21');
    expect(next.code).toBe(0);
    expect(lease()?.spec).not.toHaveProperty('holderIdentity');
  });

  test.each([
    ['for 10 s', '02:59:10', {}, 0, []],
    ['for 51 s', '02:59:51', {}, 1, ['/failure']],
    ['with a duration of an hour', '02:59:10', { leaseDurationSeconds: 3600 }, 1, ['/failure']],
  ])(
    'that is held %s at %s (%j) exits with %i in the chart, and pings %j',
    async (_name, at, spec, code, pings) => {
      await reconcile('02:58:10');
      holdIt(at, spec);
      const { url, received } = await startReceiver();
      const flags = [...LEASED, '--ping', `${url}/success`, '--ping-fail', `${url}/failure`];
      const result = await reconcile(at, flags, { env: { MINUTEHAND_TICK_SECONDS: '50' } });
      expect(result).toMatchObject({ code, stderr: expect.stringContaining('is held by') });
      expect(received.map(({ path }) => path)).toEqual(pings);
      expect(completed()).toBe('2026-06-10T02:58:10Z');
    },
  );

  test('waits while an extra tick holds the Lease, and then completes', async () => {
    await reconcile('02:58:10');
    holdIt('03:00:05', { holderIdentity: `${OTHER}/extra` });
    const reads = () => server.requests().filter(({ path }) => path.endsWith('/leases/tick')).length;
    const before = reads();
    const tick = reconcile('03:00:10');
    await expect.poll(reads, { timeout: 20_000 }).toBeGreaterThan(before + 1);
    holdIt('03:00:05', { holderIdentity: '' });
    expect([(await tick).code, completed()]).toEqual([0, '2026-06-10T03:00:10Z']);
  });

  test('gives up that wait within its time', async () => {
    await reconcile('02:58:10');
    holdIt('03:00:05', { holderIdentity: `${OTHER}/extra` });
    const { code, stderr } = await reconcile('03:00:10', LEASED, { env: { MINUTEHAND_TICK_SECONDS: '1' } });
    expect([code, stderr]).toEqual([1, expect.stringContaining('is held by process 99')]);
  });

  test('with --extra starts no slot, records no completed tick or gap, and pings nothing', async () => {
    await reconcile('01:00:10');
    const [{ url, received }, before] = [await startReceiver(), writes().length];
    const flags = [...LEASED, '--extra', '--ping', url, '--ping-fail', url, '--pushgateway', url];
    expect((await reconcile('03:00:10', flags)).code).toBe(0);
    expect(writes().slice(before)).toEqual(['PATCH leases/tick', 'PATCH leases/tick']);
    expect(lease()?.metadata.annotations).toEqual({
      'minutehand.dev/last-completed': '2026-06-10T01:00:10Z',
    });
    holdIt('02:59:10');
    expect([(await reconcile('02:59:10', flags)).code, received]).toEqual([0, []]);
  });

  const DELETE = 'if no tick is running, release it with kubectl delete lease tick -n ops\n';
  const STUCK: readonly (readonly [what: string, renewed: string, more: JsonObject, reported: string])[] = [
    [
      'was renewed by a clock two hours ahead',
      '05:03:10',
      {},
      'the clock of its holder is 2h3m ahead of the local clock: unless renewed, it expires at 2026-06-10T05:03:25Z; ',
    ],
    [
      'has a renewTime in the year 9999',
      '03:00:00',
      { renewTime: '9999-12-31T23:59:59.999999Z' },
      's ahead of the local clock: unless renewed, it expires at 9999-12-31T23:59:59Z; ',
    ],
    [
      'has a duration of 68 years',
      '03:00:12',
      { leaseDurationSeconds: 2_147_483_647 },
      'its duration is longer than any tick requests: unless renewed, it expires at 2094-06-28T06:14:19Z; ',
    ],
  ];
  test.each(STUCK)('explains how to release a Lease that %s', async (_what, renewed, more, reported) => {
    await reconcile('02:58:10');
    holdIt(renewed, more);
    const before = lease();
    const { code, stderr } = await reconcile('03:00:10');
    expect(code).toBe(1);
    expect(stderr).toContain(reported + DELETE);
    expect(lease()).toEqual(before);
    server.remove({ group: LEASE.group, kind: LEASE.kind, namespace: 'ops', name: 'tick' });
    expect((await reconcile('03:00:10')).code).toBe(0);
  });

  test("names the shard's Lease in the release hint", async () => {
    await reconcile('02:58:10', [...LEASED, '--shard', '1/2']);
    const found = lease('tick-1');
    if (found === undefined) throw new Error('no Lease yet');
    server.put({
      ...found,
      spec: { holderIdentity: OTHER, leaseDurationSeconds: 15, renewTime: '2026-06-10T03:00:26.000000Z' },
    });
    const { stderr } = await reconcile('03:00:10', [...LEASED, '--shard', '1/2']);
    expect(stderr).toContain('is 16s ahead of the local clock');
    expect(stderr).toContain('kubectl delete lease tick-1 -n ops\n');
  });

  test('gives no clock warning if the holder is ahead by only one Lease duration', async () => {
    await reconcile('02:58:10');
    holdIt('03:00:25');
    const { stderr } = await reconcile('03:00:10');
    expect(stderr).toContain('nothing was written; unless renewed, it expires at 2026-06-10T03:00:40Z\n');
  });

  test.each([
    [41, 42],
    [2_147_483_646, 2_147_483_647],
    [2_147_483_647, 2_147_483_647],
  ])('updates leaseTransitions from %i to %i on takeover', async (before, after) => {
    await reconcile('02:58:10');
    holdIt('02:58:20', { leaseTransitions: before });
    expect((await reconcile('03:00:10')).code).toBe(0);
    expect(lease()?.spec).toMatchObject({ leaseTransitions: after });
  });

  test('with -n or -l reports no lag and does not record a completed tick', async () => {
    await reconcile('03:00:10');
    for (const narrow of [
      ['-n', 'vault-a'],
      ['-l', 'a=b'],
    ]) {
      const { stdout, code } = await reconcile('03:05:10', [...LEASED, ...narrow]);
      expect([code, stdout.includes('lag')]).toEqual([0, false]);
    }
    expect(completed()).toBe('2026-06-10T03:00:10Z');
    expect(lease()?.spec).not.toHaveProperty('holderIdentity');
  });

  test('creates no Lease in a dry run', async () => {
    await reconcile('03:00:10', [...LEASED, '--dry-run=server']);
    await reconcile('03:00:10', [...LEASED, '--dry-run=client']);
    expect(lease()).toBeUndefined();
  });

  test('releases the Lease without recording a completed tick if it is stopped early', async () => {
    await reconcile('02:59:10');
    let asked = 0;
    const isStopped = (): boolean => {
      asked += 1;
      return asked > 1;
    };
    expect((await reconcile('03:00:10', LEASED, { isStopped })).code).toBe(3);
    expect(completed()).toBe('2026-06-10T02:59:10Z');
    expect(lease()?.spec).not.toHaveProperty('holderIdentity');
  });

  test('exits 3 without recording completion if another process takes over the Lease', async () => {
    server.configure({
      admit: ({ object }) => {
        if (object.kind === 'EtcdDefrag') holdIt('03:00:30');
        return undefined;
      },
    });
    const { code, stderr } = await reconcile('03:00:10');
    server.configure({ admit: () => undefined });
    expect(code).toBe(3);
    expect(stderr).toContain(
      'Lease ops/tick could not be released: it was taken over by process 99 on host vm-hand',
    );
    expect(stderr).toContain('the tick at 2026-06-10T03:00:10Z was not recorded as completed');
    expect(completed()).toBeUndefined();
    expect(lease()?.spec).toMatchObject({ holderIdentity: OTHER });
  });

  test('uses a separate Lease for each shard', async () => {
    const shards = await Promise.all(
      ['0/2', '1/2'].map((shard) => reconcile('03:00:10', [...LEASED, '--shard', shard])),
    );
    expect(shards.map(({ code }) => code)).toEqual([0, 0]);
    expect([completed('tick-0'), completed('tick-1')]).toEqual([
      '2026-06-10T03:00:10Z',
      '2026-06-10T03:00:10Z',
    ]);
    expect(lease()).toBeUndefined();
  });

  test('continues with an unknown lag if the last-completed annotation is invalid', async () => {
    await reconcile('03:00:10');
    const found = lease();
    if (found === undefined) throw new Error('no Lease');
    const annotations = { 'minutehand.dev/last-completed': 'yesterday\u001b' };
    server.put({ ...found, metadata: { ...found.metadata, annotations } });
    const { code, stdout, stderr } = await reconcile('03:05:10');
    expect([code, stdout.includes('lag')]).toEqual([0, false]);
    expect(stderr).toContain('tick as yesterday\\x1b, which is not a valid time: the lag is unknown');
    expect(completed()).toBe('2026-06-10T03:05:10Z');
  });

  test('exits 1 and names the Role to bind if Leases are forbidden', async () => {
    server.configure({ isForbidden: ({ resource }) => resource === 'leases' });
    const { code, stdout, stderr } = await reconcile('03:00:10');
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toMatch(
      /^error: Lease ops\/tick could not be acquired: .*: nothing was written; bind the Role in examples\/cluster\/lease/,
    );
    expect(writes().filter((write) => !write.startsWith('POST'))).toEqual([]);
  });

  test('takes the Lease name from the configuration, and --lease overrides it', async () => {
    await reconcile('03:00:10', [], { config: 'lease: ops/other\n' });
    expect(completed('other')).toBe('2026-06-10T03:00:10Z');
    await reconcile('03:00:10', LEASED, { config: 'lease: ops/other\n' });
    expect(completed()).toBe('2026-06-10T03:00:10Z');
  });
});

describe('--lease', () => {
  test.each(['tick', 'a/b/c', 'A/tick', 'ops/', '/tick', `ops/${'x'.repeat(61)}`])(
    'rejects the invalid name %s',
    async (name) => {
      const { code, stderr } = await reconcile('03:00:10', ['--lease', name]);
      expect(code).toBe(64);
      expect(stderr).toContain('is not a Lease name such as minutehand/minutehand');
    },
  );

  test('cannot be used with -f', async () => {
    const { code, stderr } = await runMinutehand(['reconcile', '-f', 'x.yaml', ...LEASED]);
    expect([code, stderr]).toEqual([
      64,
      'error: --lease cannot be used with -f: the state directory has its own lock\n',
    ]);
  });
});
