import { type PlanOptions, plan } from '#app/tick/plan.ts';
import type { TickResult } from '#app/tick/tick-result.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { type DeleteOptions, deleteBackups } from './app/backups/files/delete.ts';
import type { DeleteSubjects } from './app/backups/files/delete-selection.ts';
import { type DownloadOptions, downloadBackup } from './app/backups/files/download.ts';
import { importBackups } from './app/backups/import/import-backups.ts';
import type { ImportOptions } from './app/backups/import/import-options.ts';
import { type BackupsOptions, listBackups } from './app/backups/list-backups.ts';
import type { RestoreOptions } from './app/backups/restore/request.ts';
import { restore } from './app/backups/restore/restore.ts';
import { type RestoreManyOptions, restoreMany } from './app/backups/restore/restore-many.ts';
import type { RestoreSubjects } from './app/backups/restore/select.ts';
import { type VerifyOptions, verifyBackup } from './app/backups/verify.ts';
import { explainObject } from './app/explain/explain.ts';
import { type NextOptions, next } from './app/explain/next.ts';
import { type SimulateOptions, simulateStore } from './app/explain/simulate.ts';
import { type TimelineOptions, timeline } from './app/explain/timeline.ts';
import type { LogLine } from './app/health/logs/log-printer.ts';
import { type LogsOptions, showLogs } from './app/health/logs/logs.ts';
import { type SummaryOptions, sendSummary } from './app/health/notify/send-summary.ts';
import { type TestNotificationOptions, testNotifications } from './app/health/notify/send-test.ts';
import { recordTick, type Sink, type SinkPorts, sendToSinks } from './app/health/sinks/sink.ts';
import { listHandovers } from './app/health/status/handovers.ts';
import { type StatusOptions, status } from './app/health/status/status.ts';
import { capture } from './app/reconcile/capture/capture.ts';
import { reconcileStore, type ReconcileOptions as TickOptions } from './app/reconcile/reconcile.ts';
import { type CoverageOptions, coverage } from './app/review/coverage/coverage.ts';
import { diff } from './app/review/diff/diff.ts';
import type { DiffOptions } from './app/review/diff/request.ts';
import type { SideSource } from './app/review/diff/side.ts';
import { type ValidateOptions, validate } from './app/review/validate/validate.ts';
import { type AdoptOptions, adopt, adoptMany } from './app/schedules/adopt.ts';
import { type BackfillOptions, backfill } from './app/schedules/backfill.ts';
import { type MuteOptions, mute } from './app/schedules/mute.ts';
import { type RunOptions, runSchedule, type SingleRunOptions } from './app/schedules/run.ts';
import type {
  ManyOptions as SuspendManyOptions,
  Subjects as SuspendSubjects,
} from './app/schedules/select-schedules.ts';
import { setSuspended } from './app/schedules/set-suspended.ts';
import { setSuspendedMany } from './app/schedules/set-suspended-many.ts';
import { check, checkMethods } from './app/session/arguments/check.ts';
import * as schemas from './app/session/arguments/schemas.ts';
import { EXIT, EXIT_BY_ERROR, EXIT_BY_STATUS } from './app/session/exit-code.ts';
import type { ManifestSource, RepositorySource } from './app/session/load/manifest-source.ts';
import type { Call, ClusterStoreRef, DirectoryStoreRef, StoreRef } from './app/session/load/session.ts';
import type { CommonOptions, WriteOptions } from './app/session/options.ts';
import type { ClusterOptions, Ports } from './app/session/ports.ts';
import {
  invalidOptions,
  MinutehandError,
  type Notice,
  notice,
  type ResultStatus,
  type UseCaseResult,
} from './app/session/result.ts';
import { nodePorts } from './node-ports.ts';
import { nodeProblem } from './node-version.ts';

export type { ChangeSetDocument } from '#core/change/change-set-schema.ts';
export type { Driver } from '#core/kind/driver.ts';
export type { ScheduleKind } from '#core/kind/kind.ts';
export type { JsonObject } from '#core/object/object.ts';
export type { Shard } from '#core/reconcile/shard.ts';
export type { PartRule } from '#explain/simulation/orders/pod-results.ts';
export type { Guard, GuardName, GuardPreset } from '#review/diff/diff.ts';
export type { Acknowledgement } from '#review/diff/guards/acknowledgement.ts';
export type { KubeConfigLike } from '#store/port.ts';
export { otlpSink, pingSink, pushgatewaySink } from './app/health/sinks/http-sinks.ts';
export type { Sink } from './app/health/sinks/sink.ts';
export type { StatusSource } from './app/review/diff/request.ts';
export type { LeaseName } from './app/session/config/parsers.ts';
export { type ErrorCode, MinutehandError, type Notice, type ResultStatus } from './app/session/result.ts';
export type {
  BackfillOptions,
  BackupsOptions,
  ClusterOptions,
  CommonOptions,
  CoverageOptions,
  DeleteOptions,
  DeleteSubjects,
  Diagnostic,
  DiffOptions,
  DownloadOptions,
  ImportOptions,
  LogLine,
  LogsOptions,
  ManifestSource,
  MuteOptions,
  NextOptions,
  PlanOptions,
  RestoreManyOptions,
  RestoreOptions,
  RestoreSubjects,
  RunOptions,
  SideSource,
  SimulateOptions,
  SingleRunOptions,
  StatusOptions,
  StoreRef,
  SummaryOptions,
  SuspendManyOptions,
  SuspendSubjects,
  TestNotificationOptions,
  TimelineOptions,
  ValidateOptions,
  VerifyOptions,
  WriteOptions,
};
export type RepositoryOptions = Omit<RepositorySource, 'kind' | 'dir'>;

/** The defaults are the built-in kinds and drivers, and the clock, directory and environment of the process. */
export interface MinutehandOptions extends Partial<Pick<Ports, 'kinds' | 'drivers' | 'clock' | 'cwd'>> {
  readonly env?: Readonly<Record<string, string | undefined>>;
}

export interface Result<Data> {
  /** The document that the matching command prints with `-o json`. */
  readonly data: Data;
  readonly status: ResultStatus;
  readonly diagnostics: readonly Diagnostic[];
  readonly notices: readonly Notice[];
}

/** An aborted signal rejects a new call, and stops a running tick before its next write. */
export type Abortable<Options = unknown> = Options & { readonly signal?: AbortSignal };

/** Manifest files and directories. */
export function files(
  paths: string | readonly string[],
  options: { recursive?: boolean | undefined } = {},
): ManifestSource {
  const { recursive = false } = check('options', schemas.filesOptions, options);
  return { kind: 'paths', paths: check('paths', schemas.strings, [paths].flat()), recursive };
}

/** A GitOps repository, rendered as Flux and Argo CD would deploy it. */
export function repository(dir: string, options: RepositoryOptions = {}): ManifestSource {
  check('dir', schemas.string, dir);
  return { ...check('options', schemas.repositoryOptions, options), kind: 'repository', dir };
}

/** Manifests, with their status and runs in the directory `state`. Without `state`, the store is read-only. */
export function directoryStore(
  manifests: ManifestSource,
  state?: string,
  ...extra: never[]
): DirectoryStoreRef {
  if (extra.length > 0) throw invalidOptions('directoryStore takes no options; pass them to the method');
  return check('', schemas.store, { kind: 'directory', manifests, state });
}

/** A cluster, found as kubectl finds it. */
export function clusterStore(options: ClusterOptions = {}): ClusterStoreRef {
  return { ...check('options', schemas.clusterOptions, options), kind: 'cluster' };
}

/** A read-only store that replays a capture file. */
export function captureStore(file: string): Extract<StoreRef, { kind: 'capture' }> {
  return check('', schemas.store, { kind: 'capture', file });
}

export type ReconcileOptions = TickOptions & { readonly sinks?: readonly Sink[] | undefined };

/** Runs a tick, and reports it to the sinks with the exit code that the command would have. */
async function reconcileWithSinks(call: Call<ReconcileOptions, Ports & SinkPorts>): Promise<TickResult> {
  const { ports } = call;
  const { sinks = [], dryRun } = call.options;
  if (sinks.length === 0 || dryRun !== undefined) return reconcileStore(call);
  const { observer, finish } = recordTick(ports.clock);
  const report = async (code: number = EXIT.failed) =>
    (await sendToSinks(sinks, finish(code), ports)).map((note) => notice(note));
  const result = await reconcileStore(call, observer).catch(async (error: unknown) => {
    if (error instanceof MinutehandError) error.notices.push(...(await report(EXIT_BY_ERROR[error.code])));
    else await report();
    throw error;
  });
  const notes = await report(EXIT_BY_STATUS[result.status]);
  return { ...result, notices: [...(result.notices ?? []), ...notes] };
}

export type Minutehand = ReturnType<typeof createMinutehand>;

/** Returns one method per command. A call that cannot produce a result rejects with a `MinutehandError`. */
export function createMinutehand(options: MinutehandOptions = {}) {
  const problem = nodeProblem(process.versions.node);
  if (problem !== undefined) throw new Error(problem);
  const { cwd = process.cwd(), env = process.env, ...rest } = check('options', schemas.hostOptions, options);
  const overrides = Object.fromEntries(Object.entries(rest).filter(([, value]) => value !== undefined));

  async function withPorts<Data>(
    { signal: stop = new AbortController().signal }: Abortable,
    useCase: (ports: Ports & SinkPorts) => Promise<UseCaseResult<Data>>,
  ): Promise<Result<Data>> {
    if (stop.aborted) throw new MinutehandError('Stopped');
    const readStdin = () => Promise.reject(invalidOptions('the library does not read standard input'));
    const ports = { ...nodePorts({ cwd, env, stop }), ...overrides, readStdin };
    const { document, status, diagnostics, notices = [] } = await useCase(ports);
    return { data: document(), status, diagnostics, notices };
  }

  const onStore = <Options extends Abortable, Data>(
    ref: StoreRef,
    options: Options,
    useCase: (call: Call<Options, Ports & SinkPorts>) => Promise<UseCaseResult<Data>>,
  ) => withPorts(options, (ports) => useCase({ ports, ref, options }));

  const methods = {
    /** Decides one tick without writing. */
    plan: (store: StoreRef, options: Abortable<PlanOptions> = {}) => onStore(store, options, plan),
    /** Decides and applies one tick. */
    reconcile: (store: StoreRef, options: Abortable<ReconcileOptions> = {}) =>
      onStore(store, options, reconcileWithSinks),
    /** Shows how a change affects schedules. */
    diff: (base: SideSource, head: ManifestSource, options: Abortable<DiffOptions> = {}) =>
      withPorts(options, (ports) => diff(ports, base, head, options)),
    /** Checks manifests offline. */
    validate: (manifests: ManifestSource, options: Abortable<ValidateOptions> = {}) =>
      withPorts(options, (ports) => validate(ports, manifests, options)),
    /** Reports the health of every schedule, worst first. */
    status: (store: StoreRef, options: Abortable<StatusOptions> = {}) => onStore(store, options, status),
    /** Lists claims and databases with their backups, worst first. `suggest` adds the missing Plans. */
    coverage: (store: StoreRef, options: Abortable<CoverageOptions> = {}) =>
      withPorts(options, (ports) => coverage(ports, store, options)),
    /** Forecasts upcoming slots. */
    next: (store: StoreRef, options: Abortable<NextOptions> = {}) => onStore(store, options, next),
    /** Lays out past and future slots on a calendar. */
    timeline: (store: StoreRef, options: Abortable<TimelineOptions> = {}) =>
      onStore(store, options, timeline),
    /** Simulates ticks in memory. */
    simulate: (store: StoreRef, options: Abortable<SimulateOptions> = {}) =>
      onStore(store, options, simulateStore),
    /** Explains a schedule, BackupJob, RestoreJob or managed Job. Here and below, `name` is `KIND/NAME`. */
    explain: (store: StoreRef, name: string, options: Abortable<CommonOptions> = {}) =>
      onStore(store, options, (call) => explainObject(call, name)),
    /** Reads the log of the latest run of a CronJob or Plan. */
    logs: (store: StoreRef, name: string, options: Abortable<LogsOptions> = {}) =>
      onStore(store, options, (call) => showLogs(call, name)),
    /** Lists Backups, newest first. */
    getBackups: (store: StoreRef, options: Abortable<BackupsOptions> = {}) =>
      onStore(store, options, listBackups),
    /** Lists the handed-over schedules. */
    getHandovers: (store: StoreRef, options: Abortable<CommonOptions> = {}) =>
      onStore(store, options, listHandovers),
    /** Records a tick's input, for `captureStore`. */
    capture: (store: StoreRef, options: Abortable<CommonOptions> = {}) => onStore(store, options, capture),
    /** Runs a schedule once, now. */
    run: (store: StoreRef, name: string, options: Abortable<SingleRunOptions> = {}) =>
      onStore(store, options, (call) => runSchedule(call, name)),
    /** Creates a RestoreJob for the named Backup. On a cluster, it first waits for an undo Backup of the target. */
    restore: (store: StoreRef, backup: string, options: Abortable<RestoreOptions> = {}) =>
      onStore(store, options, (call) => restore(call, backup)),
    /** Chooses a Backup for each Plan, and restores it as `restore` does, without asking. `dryRun` shows the choice. */
    restoreMany: (store: StoreRef, which: RestoreSubjects, options: Abortable<RestoreManyOptions> = {}) =>
      onStore(store, options, (call) => restoreMany(call, which)),
    /** Requests a restore test of the named Backup. */
    verify: (store: StoreRef, backup: string, options: Abortable<VerifyOptions> = {}) =>
      onStore(store, options, (call) => verifyBackup(call, backup)),
    /** Rebuilds Backups from the storage of the cluster's Plans. */
    importBackups: (store: StoreRef, options: Abortable<ImportOptions> = {}) =>
      onStore(store, options, importBackups),
    /** Writes the verified and decrypted dump of `backup/NAME` or `plan/NAME` to a new file. */
    download: (store: StoreRef, name: string, options: Abortable<DownloadOptions> = {}) =>
      onStore(store, options, (call) => downloadBackup(call, name)),
    /** Deletes Backups and their files, without asking. `dryRun` shows the preview. */
    deleteBackups: (store: StoreRef, which: DeleteSubjects, options: Abortable<DeleteOptions> = {}) =>
      onStore(store, options, (call) => deleteBackups(call, which)),
    /** Creates runs for missed slots. */
    backfill: (store: StoreRef, name: string, options: Abortable<BackfillOptions>) =>
      onStore(store, options, (call) => backfill(call, name)),
    suspend: (store: StoreRef, name: string, options: Abortable<WriteOptions> = {}) =>
      onStore(store, options, (call) => setSuspended(call, name, true)),
    resume: (store: StoreRef, name: string, options: Abortable<WriteOptions> = {}) =>
      onStore(store, options, (call) => setSuspended(call, name, false)),
    suspendMany: (store: StoreRef, which: SuspendSubjects, options: Abortable<SuspendManyOptions> = {}) =>
      onStore(store, options, (call) => setSuspendedMany(call, which, true)),
    resumeMany: (store: StoreRef, which: SuspendSubjects, options: Abortable<WriteOptions> = {}) =>
      onStore(store, options, (call) => setSuspendedMany(call, which, false)),
    /** Silences the schedules' alerts for `forSeconds`, or `until` a time. 0 seconds end a mute. */
    mute: (store: StoreRef, which: SuspendSubjects, options: Abortable<MuteOptions>) =>
      onStore(store, options, (call) => mute(call, which)),
    /** Takes over a schedule from another controller. */
    adopt: (store: StoreRef, name: string, options: Abortable<AdoptOptions> = {}) =>
      onStore(store, options, (call) => adopt(call, name)),
    adoptMany: (
      store: StoreRef,
      which: Parameters<typeof adoptMany>[1],
      options: Abortable<AdoptOptions> = {},
    ) => onStore(store, options, (call) => adoptMany(call, which)),
    /** Sends a test message to the notification sinks of `config`. */
    testNotifications: (options: Abortable<TestNotificationOptions> = {}) =>
      withPorts(options, (ports) => testNotifications(ports, options)),
    /** Sends each chat sink a summary of the last seven whole UTC days. */
    sendSummary: (store: StoreRef, options: Abortable<SummaryOptions> = {}) =>
      onStore(store, options, sendSummary),
  };
  return checkMethods(methods, schemas.SIGNATURES);
}
