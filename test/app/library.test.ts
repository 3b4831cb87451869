import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { broken, healthy, notificationFixture } from '#test/cli/notify/world.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import {
  captureStore,
  clusterStore,
  createMinutehand,
  directoryStore,
  files,
  otlpSink,
  pingSink,
  pushgatewaySink,
  // biome-ignore lint/style/noRestrictedImports: the package entry has no subpath import
} from '../../src/index.ts';

const NOW = '2026-11-29T03:00:20Z';
const MANIFESTS = files(resolve('examples/etcd-defrag'));
const STORE = directoryStore(MANIFESTS, 'state');
const NIGHTLY = 'etcddefragpolicy/nightly';

async function setUp() {
  const cwd = await temporaryFolder();
  return { cwd, app: createMinutehand({ cwd, env: {}, clock: () => Date.parse(NOW) }) };
}

test('plan writes nothing, and reconcile applies the plan once', async () => {
  const { app, cwd } = await setUp();
  const { data: savedPlan } = await app.plan(STORE);
  expect(savedPlan.counts).toMatchObject({ creates: 1, deletes: 1 });
  expect(existsSync(join(cwd, 'state'))).toBe(false);
  expect((await app.reconcile(STORE, { savedPlan })).status).toBe('complete');
  expect((await app.plan(STORE)).data.counts).toMatchObject({ creates: 0, deletes: 0 });
  await expect(app.reconcile(STORE, { savedPlan })).rejects.toMatchObject({ code: 'StalePlan' });
});

test('reconcile sends pings and metrics only to the given sinks', async () => {
  const { url, received } = await startReceiver();
  const app = createMinutehand({ cwd: await temporaryFolder(), env: { OTEL_EXPORTER_OTLP_ENDPOINT: url } });
  const config = { telemetry: { ping: `${url}/configured`, health: true } };
  await app.reconcile(STORE, { config });
  const sinks = [pingSink(`${url}/ok`, `${url}/fail`), pushgatewaySink(url), otlpSink()];
  expect(await app.reconcile(STORE, { config, sinks })).toMatchObject({ status: 'complete', notices: [] });
  expect(received.map(({ method, path }) => `${method} ${path}`).sort()).toEqual([
    'GET /ok',
    'POST /v1/metrics',
    'PUT /metrics/job/minutehand',
  ]);
  expect(String(received.find(({ method }) => method === 'PUT')?.body)).toContain('"nightly"');
});

test('a failed tick reaches the sinks, unless it is a dry run', async () => {
  const { app } = await setUp();
  const { url, received } = await startReceiver({ status: 500 });
  const options = { config: 'missing.yaml', sinks: [pingSink(`${url}/ok`, `${url}/fail`)] };
  await expect(app.reconcile(STORE, { ...options, dryRun: 'server' })).rejects.toMatchObject({ notices: [] });
  await expect(app.reconcile(STORE, options)).rejects.toMatchObject({
    code: 'InvalidConfig',
    notices: [{ message: expect.stringContaining('was 500') }],
  });
  expect(received.map(({ path }) => path)).toEqual(['/fail']);
});

test('a sink that throws fails neither the tick nor another sink', async () => {
  const { app } = await setUp();
  const broken = () => {
    throw new Error('down');
  };
  const result = await app.reconcile(STORE, {
    sinks: [broken, async ({ exitCode }) => [`exit ${exitCode}`]],
  });
  expect(result).toMatchObject({
    status: 'complete',
    notices: [{ message: 'a sink failed: Error: down' }, { message: 'exit 0' }],
  });
});

test.each([pingSink, pushgatewaySink])('%o rejects an invalid URL without quoting it', (sink) => {
  expect(() => sink('ftp://127.0.0.1/secret')).toThrow(/^the \w+ address must be an http or https URL$/);
});

test('diff trips a guard for a removed schedule only', async () => {
  const { app } = await setUp();
  const options = { guards: [{ name: 'stops' }] } as const;
  expect(await app.diff(MANIFESTS, MANIFESTS, options)).toMatchObject({
    status: 'complete',
    data: { schedules: [] },
  });
  expect(await app.diff(files(resolve('examples/cron-job-dump')), MANIFESTS, options)).toMatchObject({
    status: 'partial',
    data: { tripped: [{ guard: 'stops' }] },
  });
});

test('a capture replays with its inline configuration', async () => {
  const { app, cwd } = await setUp();
  const { data } = await app.capture(STORE, { config: { budgets: { maxCreates: 0 } } });
  writeFileSync(join(cwd, 'capture.json'), JSON.stringify(data));
  const store = captureStore('capture.json');
  expect((await app.plan(store)).data.counts.verdicts.deferred).toBe(1);
  await expect(app.reconcile(store)).rejects.toMatchObject({ code: 'Unavailable' });
});

test('queries and manual operations return their documents', async () => {
  const { app } = await setUp();
  const backups = directoryStore(files(resolve('examples/restore')), 'restore-state');
  expect((await app.validate(MANIFESTS)).data.schedules).toBe(3);
  expect((await app.timeline(STORE)).status).toBe('complete');
  expect((await app.next(STORE, { schedule: NIGHTLY })).data.schedules).toHaveLength(1);
  expect((await app.simulate(STORE, { windowSeconds: 600 })).data.schedules).toHaveLength(3);
  expect((await app.explain(STORE, NIGHTLY)).data).toMatchObject({ verdict: { code: 'fired' } });
  expect((await app.getBackups(backups)).data.backups).not.toEqual([]);
  expect((await app.resume(STORE, NIGHTLY)).data.outcome).toBe('unchanged');
  await expect(app.suspend(STORE, NIGHTLY)).rejects.toMatchObject({ code: 'Rejected' });
  await expect(app.restore(backups, 'missing')).rejects.toMatchObject({ code: 'NotFound' });
  expect((await app.run(STORE, NIGHTLY)).data).toMatchObject({ kind: 'EtcdDefrag' });
  await expect(app.backfill(STORE, NIGHTLY, { from: new Date('2026-11-20') })).rejects.toMatchObject({
    code: 'Blocked',
  });
});

test.each<[object, string]>([
  [{ dryRun: 'server' }, 'InvalidOptions'],
  [{ dryRun: 'client' }, 'InvalidOptions'],
  [{ maxDeletes: Number.NaN }, 'InvalidOptions'],
  [{ now: new Date('never') }, 'InvalidOptions'],
  [{ shard: { index: 3, count: 3 } }, 'InvalidOptions'],
  [{ selector: 'a in (' }, 'InvalidOptions'],
  [{ prune: true, namespace: 'vault-a' }, 'InvalidOptions'],
  [{ config: { cronJobs: 'off' } }, 'InvalidConfig'],
  [{ signal: AbortSignal.abort() }, 'Stopped'],
])('reconcile rejects %j with %s and writes nothing', async (options, code) => {
  const { app, cwd } = await setUp();
  await expect(app.reconcile(STORE, options)).rejects.toMatchObject({ name: 'MinutehandError', code });
  expect(existsSync(join(cwd, 'state'))).toBe(false);
});

test('an abort stops a running tick', async () => {
  const { app } = await setUp();
  const controller = new AbortController();
  const { data } = await app.reconcile(STORE, {
    signal: controller.signal,
    onProgress: () => controller.abort(),
  });
  // The first schedule finishes in the last round of writes, so only the other schedule's event remains.
  expect(JSON.stringify(data).match(/stopped before this change/g)).toHaveLength(1);
});

test('a cluster store needs a readable kubeconfig', async () => {
  const { app, cwd } = await setUp();
  await expect(app.plan(clusterStore({ kubeconfig: join(cwd, 'missing') }))).rejects.toMatchObject({
    code: 'InvalidConfig',
  });
});

test('the documented example prints the documented output', async () => {
  const [, script = '', output] =
    /```js\n(.*?)```\s*```text\n(.*?)```/s.exec(readFileSync('docs/reference/library.md', 'utf8')) ?? [];
  const cwd = await temporaryFolder({
    'example.mjs': script.replace("'minutehand'", JSON.stringify(resolve('src/index.ts'))),
  });
  cpSync('examples', join(cwd, 'examples'), { recursive: true });
  expect(execFileSync(process.execPath, ['example.mjs'], { cwd, encoding: 'utf8' })).toBe(output);
});

test('status reports a slot that no tick started as overdue', async () => {
  const { app } = await setUp();
  const { data } = await app.status(STORE, { schedule: NIGHTLY, now: new Date('2026-11-29T03:20:00Z') });
  expect(data.schedules).toMatchObject([{ health: 'overdue', since: '2026-11-29T03:00:00Z' }]);
});

test('the library notifies and sends a test message, and a capture has no sinks', async () => {
  const { cwd, env, tick, received } = await notificationFixture();
  await tick(0, [healthy('a')]);
  await tick(1, [broken('a')], ['--dry-run=client']);
  const minutehand = createMinutehand({ cwd, env });
  const store = directoryStore(files('in'), 'state');
  const options = { config: 'config.yaml', now: new Date('2026-06-10T04:02:00Z') };
  await minutehand.reconcile(store, options);
  const { data } = await minutehand.testNotifications({ config: 'config.yaml' });
  expect(data.sinks).toEqual([{ name: 'ops', type: 'webhook', error: null }]);
  expect(received.map(({ body }) => JSON.parse(String(body)))).toMatchObject([
    { events: [{ name: 'a' }] },
    { test: true },
  ]);
  expect(JSON.stringify((await minutehand.capture(store, options)).data)).not.toContain('HOOK');
});
