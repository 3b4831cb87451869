import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import type { LiveReference } from '#core/kind/driver.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import type { ClusterOptions, ClusterStore } from '#store/cluster/open-cluster-store.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { openOn } from '#test/store/cluster/support.ts';
import { type FaultProxy, type FaultRule, faultProxy, faults } from '#test/support/fault-proxy.ts';

const GROUP = 'apps.example.dev';

function typeOf(kind: string, plural: string, more: Partial<ResourceType> = {}): ResourceType {
  const singular = kind.toLowerCase();
  return { group: GROUP, version: 'v1', kind, plural, singular, shortNames: [], namespaced: true, ...more };
}

/** Irregular plurals such as `indices` can only come from discovery. */
const INDEX = typeOf('Index', 'indices');
const KAFKA = typeOf('Kafka', 'kafkas');
const OLD = typeOf('Relic', 'relics', { version: 'v1beta1' });
const REGION = typeOf('Region', 'regions', { namespaced: false });

const SEARCH: KubeObject = {
  apiVersion: `${GROUP}/v1`,
  kind: 'Index',
  metadata: { name: 'search', namespace: 'harbor' },
  spec: { replicas: 2 },
};
const RELIC: KubeObject = {
  apiVersion: `${GROUP}/v1beta1`,
  kind: 'Relic',
  metadata: { name: 'search', namespace: 'harbor' },
};
const WANTED: LiveReference = { group: GROUP, kind: 'Index', namespace: 'harbor', name: 'search' };

const GROUP_PATH = `/apis/${GROUP}`;
const VERSION_PATH = `${GROUP_PATH}/v1`;
const OBJECT_PATH = `${VERSION_PATH}/namespaces/harbor/indices/search`;

let server: FakeApiServer;
let proxy: FaultProxy;

beforeAll(async () => {
  server = await fakeApiServer({ kinds: [INDEX, KAFKA, REGION, OLD] });
  proxy = await faultProxy({ upstream: server.url });
});
beforeEach(() => {
  server.configure({ isForbidden: () => false });
  server.reset([SEARCH, RELIC]);
  proxy.set([]);
});
afterAll(async () => {
  await proxy.close();
  await server.close();
});

/** Opens a store through the proxy with a simulated clock, so that retries take no real time. */
function open(rules: readonly FaultRule[] = [], options: Partial<ClusterOptions> = {}): ClusterStore {
  proxy.set(rules);
  let passed = 0;
  return openOn(proxy.url, {
    clock: () => passed,
    sleep: async (ms) => {
      passed += ms;
    },
    ...options,
  });
}

function asked(): readonly string[] {
  return server.requests().map(({ path }) => path);
}

function at(wanted: string): FaultRule['when'] {
  return ({ path }) => path === wanted;
}

/** A fault that returns a 200 response with this body. */
function says(body: object): FaultRule['fault'] {
  const answer = { code: 200, contentType: 'application/json', body: JSON.stringify(body) };
  return { fault: 'answer', answer, forwarded: false };
}

function resourceList(...resources: readonly object[]): FaultRule['fault'] {
  return says({ kind: 'APIResourceList', apiVersion: 'v1', groupVersion: `${GROUP}/v1`, resources });
}

describe('find on a cluster', () => {
  test('requests the group, its preferred version and then the object', async () => {
    expect(await open().find(WANTED)).toMatchObject({ state: 'found', object: { spec: { replicas: 2 } } });
    expect(asked()).toEqual([GROUP_PATH, VERSION_PATH, OBJECT_PATH]);
  });

  test('requests each discovery document once, even for concurrent lookups', async () => {
    const store = open();
    const references = [WANTED, { ...WANTED, kind: 'Kafka' }, { ...WANTED, kind: 'Nothing' }];
    const found = await Promise.all(references.map((reference) => store.find(reference)));
    expect(found.map(({ state }) => state)).toEqual(['found', 'missing', 'unserved']);
    await store.find({ ...WANTED, name: 'other' });
    const documents = asked().filter((path) => !path.includes('/namespaces/'));
    expect(documents).toEqual([GROUP_PATH, VERSION_PATH, `${GROUP_PATH}/v1beta1`]);
  });

  test('tries other versions if the preferred one lacks the kind', async () => {
    expect(await open().find({ ...WANTED, kind: 'Relic' })).toMatchObject({
      state: 'found',
      object: { apiVersion: `${GROUP}/v1beta1`, kind: 'Relic' },
    });
    expect(asked().at(-1)).toBe(`${GROUP_PATH}/v1beta1/namespaces/harbor/relics/search`);
  });

  test('stops after the group request if the group is not served', async () => {
    expect(await open().find({ ...WANTED, group: 'absent.dev' })).toEqual({ state: 'unserved' });
    expect(asked()).toEqual(['/apis/absent.dev']);
  });

  test.each(['', '.', '..', '../../../regions/eu', 'search/status', 'search%2Fstatus'])(
    'does not request an object with the path-altering name %j',
    async (name) => {
      expect(await open().find({ ...WANTED, name })).toEqual({ state: 'missing' });
      expect(asked()).toEqual([GROUP_PATH, VERSION_PATH]);
    },
  );

  test.each(['.', '..', '../api', `${GROUP}/v1`])(
    'sends no request for the invalid group %j',
    async (group) => {
      expect(await open().find({ ...WANTED, group })).toEqual({ state: 'unserved' });
      expect(asked()).toEqual([]);
    },
  );
});

describe('find reports a kind as unserved', () => {
  test('if it is cluster-scoped', async () => {
    expect(await open().find({ ...WANTED, kind: 'Region' })).toEqual({ state: 'unserved' });
  });

  test.each([
    ['if only a subresource has that kind', { name: 'indices/scale', verbs: ['get'] }],
    ['if it does not support get', { name: 'indices', verbs: ['create'] }],
  ])('%s', async (_where, resource) => {
    const list = resourceList({ kind: 'Index', namespaced: true, ...resource });
    const found = await open([{ when: at(VERSION_PATH), fault: list }]).find(WANTED);
    expect(found).toEqual({ state: 'unserved' });
  });
});

const DOWN: readonly (readonly [string, FaultRule['fault']])[] = [
  ['gets a 503', faults.serverError(503)],
  ['fails', faults.serverError(500)],
  ['gets an HTML 404 page', faults.page(404)],
  ['loses its connection', faults.cutBefore],
  ['throttles', faults.tooMany('1')],
];

describe.each([
  ["the group's discovery document", GROUP_PATH],
  ["the version's discovery document", VERSION_PATH],
  ['the object', OBJECT_PATH],
])('when the request for %s', (_what, path) => {
  test.each(DOWN)('%s every time, find fails after retries', async (_how, fault) => {
    const store = open([{ when: at(path), fault, repeat: 'each' }]);
    expect(await store.find(WANTED)).toEqual({ state: 'failed', reason: expect.stringMatching(/.../) });
    expect(proxy.met()).toBeGreaterThan(1);
  });

  test.each(DOWN)('%s once, find retries and succeeds', async (_how, fault) => {
    expect(await open([{ when: at(path), fault }]).find(WANTED)).toMatchObject({ state: 'found' });
    expect(proxy.met()).toBe(1);
  });
});

test('find retries an unavailable API version only once for all kinds in its group', async () => {
  const store = open([{ when: at(VERSION_PATH), fault: faults.serverError(503), repeat: 'each' }]);
  const first = await store.find(WANTED);
  const tries = proxy.met();
  expect(first).toMatchObject({ reason: expect.stringContaining(VERSION_PATH) });
  // The kind might be served by the unavailable version.
  for (const kind of ['Kafka', 'Relic']) expect(await store.find({ ...WANTED, kind })).toEqual(first);
  expect(proxy.met()).toBe(tries);
});

test('find names the missing RBAC verb and resource after a 403', async () => {
  server.configure({ isForbidden: ({ verb, resource }) => verb === 'get' && resource === 'indices' });
  const found = await open().find(WANTED);
  const right = `lacks permission to get indices.${GROUP} in the namespace harbor`;
  expect(found).toEqual({ state: 'failed', reason: expect.stringContaining(right) });
});

test('find fails if the response is not a Kubernetes object', async () => {
  const found = await open([{ when: at(OBJECT_PATH), fault: says({}) }]).find(WANTED);
  expect(found).toEqual({ state: 'failed', reason: 'the response is not a Kubernetes object' });
});
