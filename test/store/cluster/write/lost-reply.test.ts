import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { SCHEDULE, SNAPSHOT } from '#schedules/snapshot-schedule/resources.ts';
import { type ProxiedServer, startProxiedServer } from '#test/store/cluster/fault-matrix/stage.ts';
import { openOn } from '#test/store/cluster/support.ts';
import { type FaultRule, faults, nthWrite } from '#test/support/fault-proxy.ts';

const NAMESPACE = 'orchard';
const API_VERSION = 'kopiur.home-operations.com/v1alpha1';

const NIGHTLY: KubeObject = {
  apiVersion: API_VERSION,
  kind: SCHEDULE.kind,
  metadata: { name: 'nightly', namespace: NAMESPACE, uid: 'uid-nightly' },
  spec: { policyRef: { name: 'tank' }, schedule: { cron: '0 3 * * *' } },
};

/** A run of one slot of `NIGHTLY`. */
function run(spec: JsonObject, annotations: Readonly<Record<string, string>> = {}): KubeObject {
  return {
    apiVersion: API_VERSION,
    kind: SNAPSHOT.kind,
    metadata: {
      name: 'nightly-20260610030000',
      namespace: NAMESPACE,
      annotations: {
        'minutehand.dev/slot': '2026-06-10T03:00:00Z',
        'minutehand.dev/owner-uid': 'uid-nightly',
        ...annotations,
      },
    },
    spec,
  };
}

const WANTED = run({ policyRef: { name: 'tank' } });

/** Objects that a driver creates for an order have no slot annotation. */
function withoutSlot(object: KubeObject): KubeObject {
  const { 'minutehand.dev/slot': _slot, ...annotations } = object.metadata.annotations ?? {};
  return { ...object, metadata: { ...object.metadata, annotations } };
}

let stage: ProxiedServer;

beforeAll(async () => {
  stage = await startProxiedServer();
});
beforeEach(() => stage.server.reset([NIGHTLY]));
afterAll(() => stage.close());

function stored(object: KubeObject): KubeObject {
  const found = stage.server.objects().find(({ metadata }) => metadata.name === object.metadata.name);
  if (found === undefined) throw new Error(`there is no ${object.metadata.name}`);
  return found;
}

function preconditionOf(object: KubeObject): { readonly uid: string; readonly resourceVersion: string } {
  const { uid = '', resourceVersion = '' } = stored(object).metadata;
  return { uid, resourceVersion };
}

/** Ways to lose the first response to a write that the server has applied. */
const LOST: readonly (readonly [string, FaultRule['fault']])[] = [
  ['was cut off', faults.cutAfter],
  ['was reset', faults.reset],
  ['was an HTML error page', faults.pageAfter(502)],
];

describe.each(LOST)('a write whose first response %s', (_what, fault) => {
  function open() {
    stage.proxy.set([{ when: nthWrite(1), fault }]);
    return openOn(stage.proxy.url, { sleep: async () => {} });
  }

  test('succeeds as a create without making a duplicate', async () => {
    const result = await open().create(SNAPSHOT, WANTED);
    expect(result).toEqual({ ok: true, object: stored(WANTED) });
    const codes = stage.server.requests().map(({ method, status }) => `${method} ${status}`);
    expect(codes).toEqual(['POST 201', 'POST 409', 'GET 200']);
  });

  test('succeeds as a create of an object with an owner UID but no slot', async () => {
    const wanted = withoutSlot(WANTED);
    expect(await open().create(SNAPSHOT, wanted)).toEqual({ ok: true, object: stored(wanted) });
  });

  test('fails as a create if the object has no owner-uid annotation', async () => {
    const annotations = { 'minutehand.dev/slot': '2026-06-10T03:00:00Z' };
    const result = await open().create(SNAPSHOT, {
      ...WANTED,
      metadata: { ...WANTED.metadata, annotations },
    });
    expect(result).toMatchObject({ ok: false, failure: { kind: 'exists' } });
  });

  test.each([
    ['is for another target', run({ policyRef: { name: 'barn' } })],
    [
      'is for another slot',
      run({ policyRef: { name: 'tank' } }, { 'minutehand.dev/slot': '2026-06-09T03:00:00Z' }),
    ],
    ['has no slot', withoutSlot(WANTED)],
    [
      'belongs to another schedule',
      run({ policyRef: { name: 'tank' } }, { 'minutehand.dev/owner-uid': 'uid-weekly' }),
    ],
  ])('fails as a create if the existing run %s', async (_difference, other) => {
    stage.server.put(other);
    const before = stored(other);
    const result = await open().create(SNAPSHOT, WANTED);
    expect(result).toMatchObject({ ok: false, failure: { kind: 'exists' } });
    expect(stored(other)).toEqual(before);
  });

  test('succeeds as a create if the stored object has extra defaulted fields', async () => {
    stage.server.put(run({ policyRef: { name: 'tank', namespace: 'orchard' }, deletionPolicy: 'Delete' }));
    const result = await open().create(SNAPSHOT, WANTED);
    expect(result).toEqual({ ok: true, object: stored(WANTED) });
  });

  test('succeeds as a status apply', async () => {
    const fields = { observedGeneration: 1 };
    const result = await open().applyStatus(SCHEDULE, keyOf(NIGHTLY), preconditionOf(NIGHTLY), fields);
    expect(result).toEqual({ ok: true, object: stored(NIGHTLY) });
    expect(stored(NIGHTLY).status).toEqual(fields);
  });

  test('succeeds as an annotation patch', async () => {
    const marks = { 'minutehand.dev/manual': 'true' };
    const result = await open().annotate(SCHEDULE, keyOf(NIGHTLY), preconditionOf(NIGHTLY), marks);
    expect(result).toEqual({ ok: true, object: stored(NIGHTLY) });
    expect(stored(NIGHTLY).metadata.annotations).toEqual(marks);
  });

  test('succeeds as a delete', async () => {
    stage.server.put(WANTED);
    const { ok } = await open().delete(SNAPSHOT, keyOf(WANTED), preconditionOf(WANTED));
    expect(ok).toBe(true);
    expect(stage.server.objects().map(({ kind }) => kind)).toEqual([SCHEDULE.kind]);
  });
});
