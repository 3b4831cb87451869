import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { LEASE } from '#core/object/resource.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { memoryLease } from '#test/fakes/memory-watermark.ts';
import { openOn } from '#test/store/cluster/support.ts';
import { clusterLeaseFixture, TEST_LEASE } from '#test/store/cluster-watermark.ts';
import { describeLeaseContract } from '#test/store/watermark-contract.ts';

let server: FakeApiServer;

beforeAll(async () => {
  server = await fakeApiServer({ kinds: [LEASE] });
});
afterAll(() => server.close());

describeLeaseContract('in-memory Lease', async () => memoryLease());

const KEY = { group: LEASE.group, kind: LEASE.kind, ...TEST_LEASE };

/** Waits until no more requests arrive. */
async function settle(): Promise<void> {
  let before = -1;
  while (before !== server.requests().length) {
    before = server.requests().length;
    await sleep(15);
  }
}

function withRecord(text: string): (lease: KubeObject) => KubeObject {
  return (lease) => ({
    ...lease,
    metadata: { ...lease.metadata, annotations: { 'minutehand.dev/last-completed': text } },
  });
}

describeLeaseContract('cluster Lease (fake API server)', async () => {
  server.reset([]);
  server.configure({ isForbidden: () => false });
  return clusterLeaseFixture(
    (options) => openOn(server.url, options),
    settle,
    async (text) => server.edit(KEY, withRecord(text)),
  );
});

const HELD: KubeObject = {
  apiVersion: 'coordination.k8s.io/v1',
  kind: 'Lease',
  metadata: {
    ...TEST_LEASE,
    uid: 'uid-tick',
    labels: { 'app.kubernetes.io/managed-by': 'minutehand' },
  },
};

function take(holder = 'vm/1/2 3 4') {
  const store = openOn(server.url);
  return store.openLease({ ...TEST_LEASE, holder }).take();
}

describe('a Lease', () => {
  test('has microsecond timestamps, and records the last completed tick in an annotation', async () => {
    server.reset([]);
    const taken = await take();
    const [lease] = server.objects();
    expect(lease?.spec).toMatchObject({
      holderIdentity: 'vm/1/2 3 4',
      leaseDurationSeconds: 15,
      acquireTime: expect.stringMatching(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d\.\d{6}Z$/),
      renewTime: expect.stringMatching(/\.\d{6}Z$/),
      leaseTransitions: 1,
    });
    if (taken.state === 'taken') await taken.lease.release(1_781_060_410 as never);
    const [left] = server.objects();
    expect(left?.metadata.annotations).toEqual({ 'minutehand.dev/last-completed': '2026-06-10T03:00:10Z' });
    expect(left?.spec).not.toHaveProperty('holderIdentity');
  });

  const REJECTED: readonly (readonly [what: string, lease: KubeObject, message: string])[] = [
    [
      'of another application',
      { ...HELD, metadata: { ...HELD.metadata, labels: {} }, spec: {} },
      'it belongs to another application',
    ],
    [
      'with an invalid renewTime',
      { ...HELD, spec: { holderIdentity: 'x', leaseDurationSeconds: 15, renewTime: 'soon' } },
      'it has a holder but no expiry time',
    ],
    [
      'with a holder but no duration',
      { ...HELD, spec: { holderIdentity: 'x', renewTime: '2026-06-10T03:00:10.000000Z' } },
      'it has a holder but no expiry time',
    ],
  ];

  test.each(REJECTED)('%s is not acquired or modified', async (_, lease, message) => {
    server.reset([lease]);
    const before = server.objects();
    expect(await take()).toMatchObject({ state: 'failed', message, fix: expect.any(String) });
    expect(server.objects()).toEqual(before);
  });

  test('with an empty holderIdentity is acquired', async () => {
    server.reset([{ ...HELD, spec: { holderIdentity: '' } }]);
    expect((await take()).state).toBe('taken');
  });

  test('that is forbidden gives an error that names the missing Role', async () => {
    server.reset([]);
    server.configure({ isForbidden: ({ resource }) => resource === 'leases' });
    const taken = await take();
    server.configure({ isForbidden: () => false });
    expect(taken).toMatchObject({ state: 'failed', fix: expect.stringContaining('examples/cluster/lease') });
  });
});
