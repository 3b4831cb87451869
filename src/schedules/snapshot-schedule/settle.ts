import { futureAnchorFix } from '#core/kind/anchor.ts';
import type { Decision, Finding, Settled, SettleInput } from '#core/kind/kind.ts';
import { nameTakenFinding } from '#core/kind/slot-outcome.ts';
import { unknownPhaseFindings } from '#core/kind/unknown-phase.ts';
import type { VerdictCode } from '#core/model/verdict.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatInstant } from '#core/time/instant.ts';
import { blockersOf, HOLDS } from './conditions.ts';
import { cancelledRuns, snapshotEvents } from './events.ts';
import { instantOf, type ResolvedSchedule, slotField } from './pin.ts';
import { statusOf } from './status.ts';
import type { EffectiveTiming } from './timing.ts';

/** Warns about conflicting repository defaults, which are ignored. */
function disagreement(
  field: string,
  noun: string,
  candidates: readonly string[] | undefined,
  why: string,
): Finding[] {
  if (candidates === undefined) return [];
  const what = `the repositories of the matched policies have different ${noun}: ${candidates.join(', ')}`;
  const path = ['spec', 'schedule', field];
  return [{ code: 'AmbiguousDefault', severity: 'warning', path, what, why, fix: `set ${path.join('.')}` }];
}

function degradedFindings({ degraded }: EffectiveTiming): Finding[] {
  if (degraded === undefined) return [];
  const why =
    'the schedule keeps its last recorded time zone and jitter, and backups that need the missing object cannot start';
  return [{ code: 'ReferentUnusable', severity: 'warning', path: ['spec'], what: degraded, why }];
}

/** Reports a due or held slot that is dropped because an edit invalidated its pin. */
function droppedSlotFinding(
  { decision, now }: SettleInput,
  { schedule, voidedBy, suspended }: ResolvedSchedule,
): Finding | undefined {
  const at = instantOf(slotField(schedule.status, 'nextSchedule'));
  if (voidedBy === undefined || suspended || at === undefined || at > now) return undefined;
  if (decision.state !== 'waiting') return undefined;
  return {
    code: 'SlotGivenUp',
    severity: 'warning',
    path: ['spec', 'schedule', voidedBy],
    what: `the slot ${formatInstant(at)} is dropped because ${voidedBy} changed`,
    why: 'slots computed from an earlier cron expression, time zone or jitter do not run',
  };
}

function overlooked({ decision }: SettleInput, { schedule }: ResolvedSchedule): Finding[] {
  if (decision.state !== 'waiting' || decision.overlooked === undefined || decision.next === undefined)
    return [];
  return [
    {
      code: 'AnchorInFuture',
      severity: 'warning',
      path: ['status', 'nextSchedule', 'at'],
      what: `status.nextSchedule.at is ${formatInstant(decision.next)}, later than the slot ${formatInstant(decision.overlooked)}`,
      why: 'no run starts before that time; the clock may have been set back',
      fix: futureAnchorFix(schedule, decision.next - decision.overlooked),
    },
  ];
}

function nothingToStart(severity: Finding['severity'], what: string): Finding {
  return { code: 'NothingToStart', severity, path: ['spec'], what };
}

/** Reports the targets that a slot skips. An unmatched selector is reported early, so that no backup is missed. */
function omissions({ decision }: SettleInput, { unmatched, suspended }: ResolvedSchedule): Finding[] {
  if (decision.state !== 'fire' && decision.state !== 'empty' && decision.state !== 'done') {
    return unmatched === undefined || suspended ? [] : [nothingToStart('warning', unmatched)];
  }
  return decision.plan.omitted.map(({ severity, what }) => nothingToStart(severity, what));
}

function takenNames({ decision, outcomes }: SettleInput): readonly string[] {
  if (decision.state === 'taken') return [decision.name];
  if (decision.state !== 'fire') return [];
  return [
    ...decision.unmet.flatMap((unmet) => (unmet.state === 'taken' ? [unmet.name] : [])),
    ...decision.creates.flatMap(({ key }, index) =>
      outcomes.creates[index]?.state === 'taken' ? [key.name] : [],
    ),
  ];
}

/** Reports a name conflict. No alternative name is tried. */
function nameTaken(name: string): Finding {
  return nameTakenFinding(
    `the name ${name} is taken by a Snapshot that does not belong to this schedule and slot`,
    'run names are fixed, and a schedule does not adopt other Snapshots',
    `delete or rename ${name}; the slot stays due until then`,
  );
}

function statusFindings(input: SettleInput, reading: ResolvedSchedule): readonly Finding[] {
  const { effective } = reading;
  return [
    // The phase of a terminating run is irrelevant.
    ...unknownPhaseFindings(input.runs.filter(({ terminating }) => !terminating)),
    ...disagreement('timezone', 'time zones', effective.zoneCandidates, 'UTC is used instead'),
    ...disagreement('jitter', 'jitter windows', effective.jitterCandidates, 'no jitter is applied'),
    ...degradedFindings(effective),
    ...overlooked(input, reading),
    ...omissions(input, reading),
    ...takenNames(input).map(nameTaken),
  ];
}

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
      return decision.reason === 'RunActive' ? undefined : HOLDS[decision.reason].reason;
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

/** Overrides the verdict if some of the slot's runs could not be created. */
function codeOf({ decision, outcomes }: SettleInput): VerdictCode | undefined {
  if (decision.state !== 'fire') return undefined;
  if (outcomes.creates.some(({ state }) => state === 'taken')) return 'conflict';
  return outcomes.creates.every(({ state }) => state === 'created' || state === 'found')
    ? undefined
    : 'failed';
}

export function computeSnapshotScheduleStatus(input: SettleInput, reading: ResolvedSchedule): Settled {
  const code = codeOf(input);
  const lost = droppedSlotFinding(input, reading);
  const reason = code === 'conflict' ? 'NameTaken' : reasonOf(input);
  return omitUndefined({
    status: statusOf(input, reading),
    events: snapshotEvents(reading.schedule, input, reading.deadlineSeconds),
    findings: [...statusFindings(input, reading), ...(lost === undefined ? [] : [lost])],
    detail: lost?.what,
    code,
    reason: code === 'failed' ? undefined : reason,
  });
}
