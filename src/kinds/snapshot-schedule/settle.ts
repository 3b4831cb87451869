import type { Decision, Settled, SettleInput } from '#core/kind/kind.ts';
import type { VerdictCode } from '#core/model/verdict.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { HoldReason } from '#core/run/concurrency.ts';
import { blockersOf } from './blockers.ts';
import { cancelledRuns, snapshotEvents } from './events.ts';
import { droppedSlotFinding, statusFindings } from './findings.ts';
import { type ResolvedSchedule, statusOf } from './status.ts';

const HOLDS: Readonly<Record<HoldReason, string | undefined>> = {
  UnknownPhase: 'BlockedOnUnreadableRun',
  OtherRun: 'OtherRunActive',
  Parked: 'WaitingForRepositorySlot',
  // An ordinary hold has no reason code.
  RunActive: undefined,
};

function reasonOf(input: SettleInput): string | undefined {
  const { decision } = input;
  switch (decision.state) {
    case 'badTiming':
    case 'never':
      return 'InvalidSchedule';
    case 'suspended':
    case 'resumed':
      return 'Suspended';
    case 'expired':
      return 'SkipExpiredSlot';
    case 'held':
      return HOLDS[decision.reason];
    case 'blocked':
      return 'MissingDependency';
    case 'empty':
      return decision.plan.omitted[0]?.reason;
    case 'taken':
      return 'NameTaken';
    case 'fire':
      return firedReason(decision, input);
    case 'deleting':
    case 'waiting':
    case 'done':
    case 'leaving':
    case 'deferred':
      return undefined;
  }
}

function firedReason(
  decision: Decision & { readonly state: 'fire' },
  input: SettleInput,
): string | undefined {
  if (decision.unmet.some(({ state }) => state === 'taken')) return 'NameTaken';
  if (blockersOf(decision).length > 0) return 'MissingDependency';
  return decision.unmet.length === 0 && cancelledRuns(input).length > 0 ? 'ReplacedActiveRun' : undefined;
}

const CODES: Readonly<Partial<Record<VerdictCode, string>>> = { conflict: 'NameTaken' };

/** Overrides the verdict if some of the slot's runs could not be created. */
function codeOf({ decision, outcomes }: SettleInput): VerdictCode | undefined {
  if (decision.state !== 'fire') return undefined;
  if (outcomes.creates.some(({ state }) => state === 'taken')) return 'conflict';
  const wanted = ({ state }: { readonly state: string }): boolean => state === 'created' || state === 'found';
  return outcomes.creates.every(wanted) ? undefined : 'failed';
}

export function computeSnapshotScheduleStatus(input: SettleInput, reading: ResolvedSchedule): Settled {
  const code = codeOf(input);
  const lost = droppedSlotFinding(input, reading);
  const reason = code === undefined ? reasonOf(input) : CODES[code];
  return omitUndefined({
    status: statusOf(input, reading),
    events: snapshotEvents(reading.schedule, input, reading.deadlineSeconds),
    findings: [...statusFindings(input, reading), ...(lost === undefined ? [] : [lost])],
    detail: lost?.what,
    code,
    reason,
  });
}
