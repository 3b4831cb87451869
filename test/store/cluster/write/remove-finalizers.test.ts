import { afterAll, beforeAll, beforeEach, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { WriteResult } from '#store/port.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { deniedByWebhook } from '#test/fakes/api-server/refusals.ts';
import { openOn } from '#test/store/cluster/support.ts';
import { accepted, JOB, job, listed, preconditionOf } from '#test/store/fixtures.ts';
import { type FaultProxy, type FaultRule, faultProxy, faults, nthWrite } from '#test/support/fault-proxy.ts';

const OURS = 'example.com/ours';
const THEIRS = 'example.com/theirs';

function held(finalizers: readonly string[], deletionTimestamp?: string): KubeObject {
  const body = job('harbor', 'run');
  const leaving = deletionTimestamp === undefined ? {} : { deletionTimestamp };
  return { ...body, metadata: { ...body.metadata, finalizers, ...leaving } };
}

const KEY = keyOf(held([]));
const NOW = '2026-01-01T00:00:00Z';

let server: FakeApiServer;
let proxy: FaultProxy;

beforeAll(async () => {
  server = await fakeApiServer({ kinds: [JOB] });
  proxy = await faultProxy({ upstream: server.url });
});
beforeEach(() => {
  server.configure({ admit: () => undefined, isForbidden: () => false });
  proxy.set([]);
});
afterAll(async () => {
  await proxy.close();
  await server.close();
});

function stored(): KubeObject {
  const [object] = server.objects();
  if (object === undefined) throw new Error('there is no object');
  return object;
}

function patches() {
  return server.requests().filter(({ method }) => method === 'PATCH');
}

async function remove(rules: readonly FaultRule[] = []): Promise<WriteResult> {
  proxy.set(rules);
  const store = openOn(proxy.url, { sleep: async () => {} });
  return store.removeFinalizers(JOB, KEY, preconditionOf(stored()), [OURS]);
}

test('removeFinalizers sends a JSON patch that tests the UID and resourceVersion', async () => {
  server.reset([held([OURS, THEIRS])]);
  const { uid, resourceVersion } = preconditionOf(stored());
  accepted(await remove());
  const [patch, ...others] = patches();
  expect(others).toEqual([]);
  expect([patch?.contentType, JSON.parse(patch?.body ?? '')]).toEqual([
    'application/json-patch+json',
    [
      { op: 'test', path: '/metadata/uid', value: uid },
      { op: 'test', path: '/metadata/resourceVersion', value: resourceVersion },
      { op: 'replace', path: '/metadata/finalizers', value: [THEIRS] },
    ],
  ]);
});

test('removeFinalizers sends no patch if the finalizer is absent', async () => {
  server.reset([held([THEIRS])]);
  expect(await remove()).toEqual({ ok: true, object: stored() });
  expect(patches()).toEqual([]);
});

test('removeFinalizers does not reread an object that was listed', async () => {
  server.reset([held([OURS])]);
  const store = openOn(server.url);
  const [object] = await listed(store, JOB);
  if (object === undefined) throw new Error('nothing is listed');
  accepted(await store.removeFinalizers(JOB, KEY, preconditionOf(object), [OURS]));
  expect(server.requests().map(({ method }) => method)).toEqual(['GET', 'PATCH']);
});

test('removeFinalizers sends dryRun=All and changes nothing in a dry run', async () => {
  server.reset([held([OURS], NOW)]);
  const before = stored();
  const store = openOn(server.url, { dryRun: true });
  accepted(await store.removeFinalizers(JOB, KEY, preconditionOf(before), [OURS]));
  expect(patches().map(({ query }) => query['dryRun'])).toEqual(['All']);
  expect(stored()).toEqual(before);
});

test.each([
  ['cut off', faults.cutAfter],
  ['reset', faults.reset],
  ['an HTML error page', faults.pageAfter(502)],
])('removeFinalizers succeeds if its first response was %s', async (_what, fault) => {
  server.reset([held([OURS, THEIRS])]);
  expect(await remove([{ when: nthWrite(1), fault }])).toEqual({ ok: true, object: stored() });
  expect(stored().metadata.finalizers).toEqual([THEIRS]);

  server.reset([held([OURS], NOW)]);
  const leaving = stored();
  expect(await remove([{ when: nthWrite(1), fault }])).toEqual({ ok: true, object: leaving });
  expect(server.objects()).toEqual([]);
});

test('a retried removeFinalizers is a conflict if another client changed the object', async () => {
  server.reset([held([OURS])]);
  const before = preconditionOf(stored());
  server.edit(KEY, (object) => ({ ...object, spec: { ...(object.spec as object), suspend: true } }));
  proxy.set([{ when: nthWrite(1), fault: faults.cutBefore }]);
  const store = openOn(proxy.url, { sleep: async () => {} });
  const result = await store.removeFinalizers(JOB, KEY, before, [OURS]);
  expect(result).toMatchObject({ ok: false, failure: { kind: 'conflict' } });
});

test('removeFinalizers reports a persistent 503 as transient', async () => {
  server.reset([held([OURS])]);
  const rule: FaultRule = { when: nthWrite(1), fault: faults.serverError(503), repeat: 'same' };
  expect(await remove([rule])).toMatchObject({ ok: false, failure: { kind: 'transient' } });
  expect(stored().metadata.finalizers).toEqual([OURS]);
});

test("removeFinalizers returns the server's message for a 403 or a webhook rejection", async () => {
  server.reset([held([OURS])]);
  server.configure({ isForbidden: ({ verb }) => verb === 'patch' });
  const message = expect.stringContaining('cannot patch resource "jobs"');
  expect(await remove()).toMatchObject({ ok: false, failure: { kind: 'forbidden', message } });
  server.configure({
    isForbidden: () => false,
    admit: ({ type, object }) =>
      deniedByWebhook('holds.example', `keep ${type.kind} ${object.metadata.name}`),
  });
  const rejected = expect.stringContaining('keep Job run');
  expect(await remove()).toMatchObject({ ok: false, failure: { message: rejected } });
});
