import type { TickObserver } from '#app/health/sinks/sink.ts';
import { runOrSkipTick } from '#app/reconcile/reconcile.ts';
import {
  LOG_FORMATS,
  REJECTED_WRITES,
  readDuration,
  readLeaseName,
  readText,
} from '#app/session/config/parsers.ts';
import { EXIT, type ExitCode } from '#app/session/exit-code.ts';
import { hasFilters, selectionOf } from '#app/session/load/select.ts';
import { invalidOptions } from '#app/session/result.ts';
import {
  budgetFlags,
  choiceFlag,
  dryRunFlag,
  failOnFlags,
  fullReadAndEventFlags,
  inputFlags,
  optionalFlag,
  outputFlags,
  shardFlags,
  switchFlag,
  tickFlags,
} from '#cli/args/flags.ts';
import { optionsOf, shardOf, storeOf, tickSecondsOf, withDefaultState } from '#cli/args/options.ts';
import { type TelemetryFlags, telemetryFlagProblem } from '#cli/args/telemetry-flags.ts';
import { defineCommand, type FlagValues } from '#cli/define-command.ts';
import { printResult } from '#cli/output/present.ts';
import { startProgress } from '#cli/output/progress.ts';
import { printNotice, printProblems, withErrorReporting } from '#cli/output/stderr.ts';
import { presentPlan, reconcileText } from '#cli/output/tick-view.ts';
import { withTelemetry } from '#cli/telemetry.ts';
import { reconcileExitCode } from '#cli/tick-exit-code.ts';
import type { TickLog } from '#cli/tick-log.ts';
import { withoutRepetitiveDiagnostics } from '#health/telemetry/advice.ts';

// URLs are validated later, because the parser would echo an invalid one and it may be secret.
const telemetryFlags = {
  'log-format': choiceFlag(
    LOG_FORMATS,
    'Log format (default: auto, which is json in a pod and text elsewhere)',
  ),
  pushgateway: optionalFlag(readText, 'URL', 'Pushgateway URL for tick metrics'),
  ping: optionalFlag(readText, 'URL', 'URL to request after a tick that exits with 0'),
  'ping-fail': optionalFlag(readText, 'URL', 'URL to request after a tick that exits with another code'),
} as const;

const FLAGS = {
  ...inputFlags,
  ...tickFlags,
  ...budgetFlags,
  ...failOnFlags,
  'rejected-writes': choiceFlag(
    REJECTED_WRITES,
    'Exit with 3 if a quota or admission rejects a write, or only report it (default: fail)',
  ),
  ...fullReadAndEventFlags,
  ...shardFlags,
  ...outputFlags,
  output: choiceFlag(['text', 'json', 'yaml'], 'Output format (default: text)'),
  'dry-run': {
    ...dryRunFlag,
    brief: 'Print the plan (client), or have the API server validate writes without storing them (server)',
  },
  plan: optionalFlag(
    readText,
    'FILE',
    'Apply a plan saved by plan -o json, unless it is stale (- for standard input)',
  ),
  'plan-max-age': optionalFlag(readDuration, 'DURATION', 'Maximum age of the saved plan (default: 10m)'),
  lease: optionalFlag(
    readLeaseName,
    'NAMESPACE/NAME',
    'Lease used to prevent concurrent ticks and detect missed ones',
  ),
  ...telemetryFlags,
  health: switchFlag('Also push the health of each schedule, and keep its run history'),
  extra: switchFlag('Only advance backups, restores, restore tests and managed Jobs, as an extra tick'),
  prune: switchFlag('Remove the state and runs of objects whose manifest is gone; not with -n or -l'),
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Run one tick: start due runs and update status',
  description: `Reads all schedules, decides which slots are due, and writes runs, status and events.

With -f, it reads manifests and writes to a state directory (default: ./.minutehand), which it locks.
Otherwise it uses the cluster of the kubeconfig or the pod. On a cluster, it reads only the runs that
can affect the tick, plus all runs of each namespace once every 60 ticks. --full reads all runs.

With --lease, a concurrent tick reports the holder and writes nothing. The Lease records the last
completed tick, so the next one can report missed minutes. With --shard, several processes share the
schedules, and each has its own Lease.

With --plan, the decision is recomputed for the time of the saved plan. It is applied only if the
objects, versions, verdicts and writes match. Pass the same flags as to plan, including --state. The
saved plan has masked secrets, so it is only compared and never written.

A command that waits, such as restore --wait, starts ticks with --extra. They start no slot, are not
recorded as completed, and send no alerts, metrics or pings. Other ticks wait for their Lease.

If the configuration has notification sinks, the tick then reads the health of all schedules and
reports changes. A sink that has failed for ten minutes makes the tick exit with 3.

Metrics and pings are sent after the tick, with a total timeout of two seconds. A failure to send them
does not change the exit code. A dry run sends nothing.`,
  examples: {
    'Run one tick on the current cluster': 'reconcile',
    'Run one tick on a state directory, without a cluster':
      'reconcile -f examples/etcd-defrag --state /tmp/state',
    'Validate all writes on the API server without storing them': 'reconcile --dry-run=server',
    'Apply a reviewed plan': 'reconcile --plan plan.json',
  },
  exitCodes: {
    0: 'success, with or without changes; invalid objects and changes deferred by a budget are only reported',
    1: 'nothing was applied: no schedule could be read, another process holds the state directory or Lease, or the self-check failed',
    3: 'partial success: some reads or writes failed, the process was interrupted, or --fail-on tripped',
    4: 'nothing was applied: the saved plan no longer matches, is too old, or has an unsupported format',
  },
  flags: FLAGS,
  checkFlags,
  run(given, io) {
    // An explicit -o text also selects the text log in a pod.
    const format = given['log-format'] ?? (given.output === 'text' ? 'text' : undefined);
    const flags = { ...given, output: given.output ?? 'text', ...(format && { 'log-format': format }) };
    return withTelemetry(flags, io, (log, observer) =>
      withErrorReporting(log.io, flags, () => reconcileAndPrint(withDefaultState(flags), log, observer)),
    );
  },
});

function flagConflict(flags: Flags, isCluster: boolean): string | undefined {
  if (!isCluster && flags.lease !== undefined)
    return '--lease cannot be used with -f: the state directory has its own lock';
  if (flags.plan === undefined && flags['plan-max-age'] !== undefined)
    return '--plan-max-age requires --plan';
  if (flags.plan === '-' && flags.filename?.includes('-'))
    return '--plan and -f cannot both read standard input';
  if (flags.extra && (flags.plan ?? flags['dry-run']) !== undefined)
    return '--extra cannot be used with --plan or --dry-run';
  if (!flags.prune) return undefined;
  if (isCluster) return '--prune requires -f: it only applies to a state directory';
  return hasFilters(selectionOf(optionsOf(flags), {}))
    ? '--prune cannot be used with -n or -l: it needs the whole state directory'
    : undefined;
}

function checkFlags(flags: Flags): void {
  const isCluster = storeOf(flags).kind === 'cluster';
  const conflict = telemetryFlagProblem(flags) ?? flagConflict(flags, isCluster);
  if (conflict !== undefined) throw invalidOptions(conflict);
}

async function reconcileAndPrint(
  flags: Flags & TelemetryFlags,
  { io, isJson }: TickLog,
  observer: TickObserver,
): Promise<ExitCode> {
  const tickSeconds = tickSecondsOf(io.env);
  const store = storeOf(flags);
  const shard = shardOf(flags, io.env);
  checkFlags(flags);
  const { full, prune, lease, plan: savedPlan, 'plan-max-age': planMaxAgeSeconds, 'dry-run': dryRun } = flags;
  const options = { ...optionsOf(flags), full, prune, lease, shard, savedPlan, planMaxAgeSeconds };
  if (dryRun === 'client') return presentPlan(io, flags, options);

  const progress = startProgress(io, (done, total) => `applied ${done} of ${total} schedules`);
  const { health, extra: isExtra, 'rejected-writes': rejectedWrites } = flags;
  const tickOptions = {
    ...options,
    dryRun,
    health,
    rejectedWrites,
    tickSeconds,
    isExtra,
    onProgress: progress.update,
  };
  const result = await runOrSkipTick({ ports: io, ref: store, options: tickOptions }, observer);
  progress.clear();
  if ('skipped' in result) {
    printNotice(io, result.skipped);
    return EXIT.done;
  }
  // The JSON log replaces the text output.
  if (flags.output !== 'text' || !isJson())
    await printResult(io, flags, result, (style) =>
      reconcileText(result, {
        ...style,
        shard,
        dryRun: dryRun === 'server',
        stateDirectory: store.kind === 'directory' ? store.state : undefined,
      }),
    );
  const problems =
    isJson() || io.env['KUBERNETES_SERVICE_HOST']
      ? { ...result, diagnostics: withoutRepetitiveDiagnostics(result.diagnostics, result.outcome) }
      : result;
  await printProblems(io, { ...flags, rewritten: flags.state?.replace(/(?<=.)\/+$/, '') }, problems);
  return reconcileExitCode(result.status, result.outcome.changeSet, result.outcome.report.works, flags);
}
