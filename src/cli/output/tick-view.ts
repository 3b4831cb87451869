import type { ExitCode } from '#app/session/exit-code.ts';
import { type PlanOptions, plan } from '#app/tick/plan.ts';
import type { TickResult } from '#app/tick/tick-result.ts';
import type { CommonFlags, failOnFlags, outputFlags } from '#cli/args/flags.ts';
import { callOf } from '#cli/args/options.ts';
import type { FlagValues } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { planExitCode } from '#cli/tick-exit-code.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import { countApplied } from '#core/change/applied-document.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import { type Shard, shardText } from '#core/reconcile/shard.ts';
import { plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { present, printResult } from './present.ts';
import { type ApplyTextOptions, applyReportText, SERVER_DRY_RUN_FOOTER } from './tick/apply-text.ts';
import { lagText } from './tick/lag-text.ts';
import { type PlanTextOptions, type PlanView, planText } from './tick/plan-text.ts';
import { quietText } from './tick/quiet-text.ts';

type TickTextOptions = PlanTextOptions &
  ApplyTextOptions & {
    readonly shard?: Shard | undefined;
    readonly stateDirectory?: string | undefined;
  };

function tickText(plan: PlanView, report: ApplyReport, options: TickTextOptions): string {
  const idle = report.schedules.length + report.works.length === 0 && options.failedReads !== true;
  const quiet = idle ? quietText(plan) : undefined;
  if (quiet !== undefined) return quiet;
  const decided = planText(plan, options);
  // If nothing could be read, "nothing to do" would look like success.
  const nothing = options.failedReads === true && plan.changeSet.schedules.length === 0;
  return nothing ? decided : `${decided}\n${applyReportText(report, options)}`;
}

function shardLine(shard: Shard | undefined): string {
  return shard === undefined ? '' : `Shard ${shardText(shard)}: objects in other shards are not included.\n`;
}

/** A user of kubectl expects -f to apply the manifests to the cluster. */
function directoryLine(report: ApplyReport, { stateDirectory }: TickTextOptions): string {
  if (stateDirectory === undefined || countApplied(report).done === 0) return '';
  return `This tick wrote to the directory ${escapeText(stateDirectory)}, and not to a cluster.\n`;
}

/** Summarizes pruning. The diagnostics list the objects. */
function prunedText({ diagnostics }: ChangeSet): string {
  const count = (wanted: 'Pruned' | 'Prunable'): number =>
    diagnostics.filter(({ code }) => code === wanted).length;
  const [done, reported] = [count('Pruned'), count('Prunable')];
  if (done > 0)
    return `Pruned the state of ${plural(done, 'object')}, and the objects ${done === 1 ? 'it' : 'they'} controlled.\n`;
  if (reported === 0) return '';
  return `To prune: the state of ${plural(reported, 'object')}, and the objects ${reported === 1 ? 'it controls' : 'they control'}.\n`;
}

export function reconcileText(
  { reconciliation, outcome, lag }: TickResult,
  options: TickTextOptions,
): string {
  return [
    lag === undefined ? '' : lagText(lag),
    shardLine(options.shard),
    tickText(reconciliation, outcome.report, options),
    directoryLine(outcome.report, options),
    prunedText(outcome.changeSet),
    options.dryRun ? SERVER_DRY_RUN_FOOTER : '',
  ].join('');
}

/** Runs and prints `plan`, which is also the client dry run of `reconcile`. */
export function presentPlan(
  io: Io,
  flags: CommonFlags & FlagValues<typeof outputFlags & typeof failOnFlags>,
  options: PlanOptions,
): Promise<ExitCode> {
  const footer =
    options.savedPlan === undefined
      ? 'This is a plan: nothing was written.'
      : 'The plan is still valid. This was a dry run: nothing was written.';
  return present(io, flags, plan(callOf(io, flags, options)), async (result) => {
    const { reconciliation, status } = result;
    const { changeSet } = reconciliation;
    const text = (style: PlanTextOptions): string =>
      `${shardLine(options.shard)}${planText(reconciliation, style)}${prunedText(changeSet)}\n${footer}\n`;
    await printResult(io, flags, result, text);
    return planExitCode(status, changeSet, flags);
  });
}
