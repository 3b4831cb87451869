import { readdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { KubeConfig } from '@kubernetes/client-node/dist/config.js';
import { describe, expect, test } from 'vitest';
import * as library from '#index.ts';
import { kubeconfigOf, pluginPrinting } from '#test/store/cluster/auth/kubeconfig-case.ts';
import { INTERMEDIATE, startTlsServer } from '#test/store/cluster/auth/tls-server.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const { clusterStore, createMinutehand, directoryStore, files } = library;
const MANIFESTS = files(resolve('examples/etcd-defrag'));
const STORE = directoryStore(MANIFESTS, 'state');
const NIGHTLY = 'etcddefragpolicy/nightly';
const invalid = (text: string) => ({ code: 'InvalidOptions', message: expect.stringContaining(text) });

async function setUp() {
  const cwd = await temporaryFolder();
  return { cwd, app: createMinutehand({ cwd, env: {}, clock: () => Date.parse('2026-11-29T03:00:20Z') }) };
}

test.each<[keyof library.Minutehand, string, unknown[]]>([
  ['run', '`dryrun`; did you mean dryRun?', [STORE, NIGHTLY, { dryrun: 'client' }]],
  ['run', '`options.dryRun` must be "client" or "server"', [STORE, NIGHTLY, { dryRun: true }]],
  ['run', '`name`', [STORE, { dryRun: 'client' }]],
  ['run', 'await it', [STORE, NIGHTLY, Promise.resolve({ dryRun: 'client' })]],
  ['reconcile', 'would not limit', [STORE, { plan: 'plan.json' }]],
  ['reconcile', 'would not limit', [STORE, { schedule: NIGHTLY }]],
  ['reconcile', 'use plan', [STORE, { dryRun: 'client' }]],
  ['reconcile', 'one options object', [STORE, undefined, { dryRun: 'server' }]],
  ['reconcile', '`store` has no member `dryRun`', [{ ...STORE, dryRun: 'server' }]],
  ['reconcile', '`options`', [STORE, null]],
  ['reconcile', '`options.maxCreates`', [STORE, { maxCreates: '0' }]],
  ['reconcile', '`options.now`', [STORE, { now: '2026-11-29' }]],
  ['reconcile', '`options.signal`', [STORE, { signal: new AbortController() }]],
  ['next', '`store` must be a store', [MANIFESTS]],
  ['status', '`store` must be a store', [MANIFESTS]],
  ['plan', '`store` must be a store', []],
  ['validate', '`manifests` must be manifests', [STORE]],
  ['diff', '`options.guards[0]`', [MANIFESTS, MANIFESTS, { guards: ['stops'] }]],
  ['diff', '`above`', [MANIFESTS, MANIFESTS, { guards: [{ name: 'peak' }] }]],
  ['simulate', '`options.pods[0].ends', [STORE, { pods: [{ ends: [] }] }]],
  ['backfill', '`options.from`', [STORE, NIGHTLY]],
  ['adoptMany', '`names`', [STORE, { all: false }]],
  ['adoptMany', '`names`', [STORE, { all: true, dryRun: 'client' }]],
])('%s rejects with "%s" and writes nothing', async (method, text, args) => {
  const { app, cwd } = await setUp();
  await expect(Reflect.apply(app[method], app, args)).rejects.toMatchObject(invalid(text));
  expect(readdirSync(cwd)).toEqual([]);
});

test.each<[keyof typeof library, string, unknown[]]>([
  ['createMinutehand', '`dryRun`', [{ dryRun: 'client' }]],
  ['createMinutehand', '`options.clock`', [{ clock: 0 }]],
  ['files', '`paths[0]`', []],
  ['files', 'recursive?', ['a', { recursiv: true }]],
  ['repository', '`options.entries`', ['.', { entries: 'a' }]],
  ['directoryStore', '`manifests`', ['deploy']],
  ['directoryStore', 'no options', [MANIFESTS, 'state', { dryRun: 'client' }]],
  ['captureStore', '`file`', []],
  ['clusterStore', 'kubeconfig?', [{ kubeConfig: 'a' }]],
  ['clusterStore', '`options`', [new KubeConfig()]],
  ['clusterStore', 'setCurrentContext', [{ kubeconfig: new KubeConfig(), context: 'a' }]],
])('%s throws "%s"', (name, text, args) => {
  expect(() => Reflect.apply(Reflect.get(library, name), undefined, args)).toThrow(
    expect.objectContaining(invalid(text)),
  );
});

test('methods share one options object, and note the options that they do not use', async () => {
  const { app, cwd } = await setUp();
  const options = { dryRun: 'client', count: 1, namespace: undefined, plan: undefined } as const;
  expect((await app.next(STORE, options)).notices).toMatchObject([
    { message: expect.stringContaining('`dryRun`') },
  ]);
  expect((await app.run(STORE, NIGHTLY, options)).status).toBe('complete');
  expect(readdirSync(cwd)).toEqual([]);
});

test('an undefined option of createMinutehand keeps its default', async () => {
  const app = createMinutehand({ clock: undefined, kinds: undefined, env: process.env } as object);
  expect((await app.validate(MANIFESTS)).data.schedules).toBe(3);
});

describe('a KubeConfig object', () => {
  async function load(user: object) {
    const { server, received } = await startTlsServer();
    const kubeconfig = new KubeConfig();
    kubeconfig.loadFromString(
      kubeconfigOf(user, { server, 'certificate-authority-data': btoa(INTERMEDIATE.cert) }),
    );
    return { ...(await setUp()), kubeconfig, received };
  }

  test('connects with its own authenticator', async () => {
    const { app, kubeconfig, received } = await load({ as: 'ann' });
    kubeconfig.addAuthenticator({
      isAuthProvider: () => true,
      async applyAuthentication(_user, options) {
        options.headers = { Authorization: 'Bearer custom' };
      },
    });
    expect((await app.plan(clusterStore({ kubeconfig, as: 'bea' }))).status).toBe('complete');
    expect(received[0]).toMatchObject({ authorization: 'Bearer custom', 'impersonate-user': 'bea' });
  });

  test("keeps a plugin's output out of the error", async () => {
    const { app, kubeconfig } = await load(pluginPrinting('hunter2'));
    await expect(app.plan(clusterStore({ kubeconfig }))).rejects.toMatchObject({
      code: 'InvalidConfig',
      message: expect.not.stringContaining('hunter'),
    });
  });

  test('is rejected if it was never loaded', async () => {
    const { app } = await setUp();
    await expect(app.plan(clusterStore({ kubeconfig: new KubeConfig() }))).rejects.toMatchObject({
      code: 'InvalidConfig',
    });
  });
});
