/** A program that uses the released library for backups, sinks and options. It is only type-checked. */
import {
  type Abortable,
  type Acknowledgement,
  type BackfillOptions,
  type BackupsOptions,
  type ChangeSetDocument,
  type ClusterOptions,
  type CommonOptions,
  type CoverageOptions,
  clusterStore,
  createMinutehand,
  type DiffOptions,
  type Driver,
  files,
  type Guard,
  type GuardName,
  type ImportOptions,
  type JsonObject,
  type KubeConfigLike,
  type LeaseName,
  type MuteOptions,
  type NextOptions,
  otlpSink,
  type PartRule,
  type PlanOptions,
  pingSink,
  pushgatewaySink,
  type ReconcileOptions,
  type RepositoryOptions,
  type RestoreOptions,
  type ResultStatus,
  type RunOptions,
  repository,
  type ScheduleKind,
  type Shard,
  type SideSource,
  type SimulateOptions,
  type Sink,
  type StatusOptions,
  type StatusSource,
  type TestNotificationOptions,
  type TimelineOptions,
  type ValidateOptions,
  type VerifyOptions,
  type WriteOptions,
} from 'minutehand';

declare const kubeconfig: KubeConfigLike;
declare const kinds: ScheduleKind[];
declare const drivers: Driver[];
const app = createMinutehand({ kinds, drivers });
const store = clusterStore({ kubeconfig } satisfies ClusterOptions);
const head = repository('.', { checkouts: { 'https://git.invalid/a': 'a' } } satisfies RepositoryOptions);
const config: JsonObject = { cronJob: 'manage' };
const common: CommonOptions = { config, namespace: 'a' };
const write: WriteOptions = { ...common, dryRun: 'client' };

const own: Sink = async ({ exitCode, durations: { read, decide, apply, total } }) => [
  `${exitCode + read + decide + apply + total}`,
];
const savedPlan: ChangeSetDocument = (await app.plan(store, { full: true } satisfies PlanOptions)).data;
const tick: Abortable<ReconcileOptions> = {
  savedPlan,
  signal: AbortSignal.abort(),
  shard: { index: 0, count: 2 } satisfies Shard,
  lease: { namespace: 'a', name: 'b' } satisfies LeaseName,
  rejectedWrites: 'report',
  sinks: [own, otlpSink(), pingSink('a'), pingSink(undefined, 'b'), pushgatewaySink('a')],
};
const guards: GuardName[] = ['unresolved-schedule', 'unprotected'];
const diff: DiffOptions = {
  guards: [{ name: 'unprotected' } satisfies Guard],
  acknowledge: guards.map((name): Acknowledgement => ({ name })),
  statuses: store satisfies StatusSource,
};
const pod: PartRule = { ends: [{ seconds: 30, end: { exitCode: 1 } }] };

const coverage = await app.coverage(store, { ...common, suggest: true } satisfies CoverageOptions);
const handovers = await app.getHandovers(store, common);
const verified = await app.verify(store, 'a', { ...write, waitSeconds: 1 } satisfies VerifyOptions);
const imported = await app.importBackups(store, { ...write, own: true, source: 'a' } satisfies ImportOptions);
const notified = await app.testNotifications({ config, sink: 'a' } satisfies TestNotificationOptions);
export const statuses: ResultStatus[] = [
  coverage,
  handovers,
  verified,
  imported,
  notified,
  await app.reconcile(store, tick),
  await app.diff(store satisfies SideSource, head, diff),
  await app.validate(files('a'), { validate: 'warn' } satisfies ValidateOptions),
  await app.status(store, { history: true } satisfies StatusOptions),
  await app.next(store, { count: 1 } satisfies NextOptions),
  await app.timeline(store, { timeZone: 'UTC' } satisfies TimelineOptions),
  await app.simulate(store, { pods: [pod] } satisfies SimulateOptions),
  await app.getBackups(store, { plan: 'a' } satisfies BackupsOptions),
  await app.run(store, 'cj/a', { despiteRunning: true } satisfies RunOptions),
  await app.mute(store, ['cj/a'], { until: new Date() } satisfies MuteOptions),
  await app.restore(store, 'a', { target: 'Redis/a' } satisfies RestoreOptions),
  await app.backfill(store, 'cj/a', { from: new Date() } satisfies BackfillOptions),
].map(({ status }) => status);
export const strings: string[] = imported.data.artifacts.flatMap(({ uri, state }) => [uri, state]);
// @ts-expect-error: fails to compile if the result is untyped
coverage.data.noSuchField;
