/** A program that uses the released library. It is only type-checked. */
import {
  captureStore,
  clusterStore,
  createMinutehand,
  type Diagnostic,
  directoryStore,
  type ErrorCode,
  files,
  type ManifestSource,
  type Minutehand,
  MinutehandError,
  type MinutehandOptions,
  type Notice,
  type Result,
  repository,
  type StoreRef,
} from 'minutehand';

const options: MinutehandOptions = {
  clock: Date.now,
  cwd: '.',
  env: { A: undefined },
  kinds: [],
  drivers: [],
};
const app: Minutehand = createMinutehand(options);
const now = new Date();
const head = files('deploy');
const store = clusterStore();
export const sources: ManifestSource[] = [
  files(['a', 'b'], { recursive: true }),
  repository('.'),
  repository('.', {
    revision: 'main',
    entries: ['a'],
    target: 'a',
    renderer: 'make',
    fetch: true,
    cacheDir: 'a',
  }),
  { kind: 'kustomization', dir: '.' },
  { kind: 'revision', revision: 'main', paths: ['a'] },
];
export const stores: StoreRef[] = [
  directoryStore(head),
  directoryStore(head, 'state'),
  captureStore('capture.yaml'),
  clusterStore({ kubeconfig: 'a', context: 'a', cluster: 'a', user: 'a', as: 'a' }),
];

const plan = await app.plan(store, {
  config: 'config.yaml',
  now,
  namespace: 'a',
  allNamespaces: true,
  selector: 'a=b',
  exclude: ['a'],
  verbose: true,
  graceSeconds: 1,
  dst: 'safe',
  events: 'off',
  maxCreates: 1,
  maxCreatesPerLane: 1,
  maxDeletes: 1,
  signal: AbortSignal.abort(),
  full: true,
  shard: { index: 0, count: 2 },
  prune: true,
  savedPlan: 'plan.json',
  planMaxAgeSeconds: 1,
});
const onProgress = (done: number, total: number) => console.log(done / total);
const tick = await app.reconcile(store, {
  savedPlan: plan.data,
  dryRun: 'server',
  lease: { namespace: 'a', name: 'b' },
  onProgress,
});
const diff = await app.diff(store, head, {
  statuses: { kind: 'state', state: 'a' },
  windowSeconds: 1,
  prune: true,
  guards: [{ name: 'fires-now' }, { name: 'peak', above: 1 }],
  acknowledge: [{ name: 'stops', namespace: 'a', object: 'b' }],
  policies: ['a'],
  validate: 'warn',
});
const validation = await app.validate(head, { policies: ['a'], validate: 'strict' });
const status = await app.status(store, { schedule: 'cj/a', config: { cronJob: 'manage' } });
const next = await app.next(store, { schedule: 'cj/a', count: 1, windowSeconds: 1 });
const backups = await app.getBackups(store, { application: 'Redis/a', plan: 'a' });
export const results: Result<unknown>[] = [
  await createMinutehand().plan(store),
  await app.reconcile(store),
  await app.diff(head, head),
  await app.timeline(store, { schedule: 'cj/a', start: now, windowSeconds: 1, timeZone: 'UTC' }),
  await app.simulate(store, {
    object: 'job/a',
    windowSeconds: 1,
    durations: [{ kind: 'CronJob', seconds: 1 }],
    pods: [],
    outcome: 'failed',
    tickOffsetSeconds: 1,
    onProgress,
  }),
  await app.explain(store, 'cj/a', { now }),
  await app.capture(store, { now }),
  await app.run(store, 'cj/a', { dryRun: 'client', despiteRunning: true }),
  await app.restore(store, 'a', { target: 'Redis/a', name: 'a', dryRun: 'server', despiteRunning: true }),
  await app.backfill(store, 'cj/a', { from: now, to: now, dryRun: 'client', despiteRunning: true }),
  await app.suspend(store, 'cj/a', { dryRun: 'client' }),
  await app.resume(store, 'cj/a', { dryRun: 'client' }),
  await app.adopt(store, 'cj/a', { dryRun: 'client' }),
  await app.adoptMany(store, ['cj/a'], { dryRun: 'client' }),
  await app.adoptMany(store, { all: true, kind: 'cj' }),
];

export const outcome: 'complete' | 'partial' | 'failed' = plan.status;
export const numbers: number[] = [
  plan.data.counts.creates,
  tick.data.changeSet.counts.deletes,
  diff.data.totals.added,
  validation.data.counts.errors,
  backups.data.backups.length,
];
export const strings: string[] = [
  ...plan.data.schedules.flatMap(({ name, verdict, changes }) => [
    name,
    verdict.code,
    ...changes.map(({ verb }) => verb),
  ]),
  ...plan.diagnostics.flatMap(({ code, severity, what }: Diagnostic) => [code, severity, what]),
  ...plan.notices.flatMap(({ severity, message }: Notice) => [severity, message]),
  ...[...status.data.schedules, ...next.data.schedules].map(({ name }) => name),
];
// @ts-expect-error: fails to compile if the result is untyped
plan.data.noSuchField;

const CODES: ErrorCode[] = [
  'InvalidOptions',
  'InvalidConfig',
  'InvalidInput',
  'Unavailable',
  'NotFound',
  'Rejected',
  'Blocked',
  'StalePlan',
  'SelfCheckFailed',
  'Stopped',
];
export function details(error: unknown): (Diagnostic | Notice)[] {
  return error instanceof MinutehandError && CODES.includes(error.code)
    ? [...error.diagnostics, ...error.notices]
    : [];
}
