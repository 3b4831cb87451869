import type { Finding, SettleInput } from '#core/kind/kind.ts';
import { unknownPhaseFindings } from '#core/kind/unknown-phase.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { EffectiveTiming } from './defaults.ts';
import { instantOf, slotField } from './pin.ts';
import type { ResolvedSchedule } from './status.ts';

const ZONE_PATH = ['spec', 'schedule', 'timezone'];
const JITTER_PATH = ['spec', 'schedule', 'jitter'];

/** Warns about conflicting repository defaults, which are ignored. */
function disagreements({ zoneCandidates, jitterCandidates }: EffectiveTiming): Finding[] {
  const findings: Finding[] = [];
  if (zoneCandidates !== undefined) {
    findings.push({
      code: 'AmbiguousDefault',
      severity: 'warning',
      path: ZONE_PATH,
      what: `the repositories of the matched policies have different time zones: ${zoneCandidates.join(', ')}`,
      why: 'UTC is used instead',
      fix: 'set spec.schedule.timezone',
    });
  }
  if (jitterCandidates !== undefined) {
    findings.push({
      code: 'AmbiguousDefault',
      severity: 'warning',
      path: JITTER_PATH,
      what: `the repositories of the matched policies have different jitter windows: ${jitterCandidates.join(', ')}`,
      why: 'no jitter is applied',
      fix: 'set spec.schedule.jitter',
    });
  }
  return findings;
}

function degradedFindings({ degraded }: EffectiveTiming): Finding[] {
  if (degraded === undefined) return [];
  return [
    {
      code: 'ReferentUnusable',
      severity: 'warning',
      path: ['spec'],
      what: degraded,
      why: 'the schedule keeps its last recorded time zone and jitter, and backups that need the missing object cannot start',
    },
  ];
}

/** Reports a due or held slot that is dropped because an edit invalidated its pin. */
export function droppedSlotFinding(
  { decision, now }: SettleInput,
  { schedule, voidedBy, suspended }: Pick<ResolvedSchedule, 'schedule' | 'voidedBy' | 'suspended'>,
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

function overlooked({ decision }: SettleInput): Finding[] {
  if (decision.state !== 'waiting' || decision.overlooked === undefined || decision.next === undefined)
    return [];
  return [
    {
      code: 'AnchorInFuture',
      severity: 'warning',
      path: ['status', 'nextSchedule', 'at'],
      what: `status.nextSchedule.at is ${formatInstant(decision.next)}, later than the slot ${formatInstant(decision.overlooked)}`,
      why: 'no run starts before that time; the clock may have been set back',
      fix: 'check the clock; if the times are wrong, remove status.nextSchedule and any status.lastSchedule in the future',
    },
  ];
}

function nothingToStart(severity: Finding['severity'], what: string): Finding {
  return { code: 'NothingToStart', severity, path: ['spec'], what };
}

type Outlook = Pick<ResolvedSchedule, 'effective' | 'unmatched' | 'suspended'>;

/** Reports the targets that a slot skips. An unmatched selector is reported early, so that no backup is missed. */
function omissions({ decision }: SettleInput, { unmatched, suspended }: Outlook): Finding[] {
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

/** Reports name conflicts. No alternative name is tried. */
function taken(input: SettleInput): Finding[] {
  return takenNames(input).map((name) => ({
    code: 'NameTaken',
    severity: 'error',
    path: ['metadata', 'name'],
    what: `the name ${name} is taken by a Snapshot that does not belong to this schedule and slot`,
    why: 'run names are fixed, and a schedule does not adopt other Snapshots',
    fix: `delete or rename ${name}; the slot stays due until then`,
  }));
}

export function statusFindings(input: SettleInput, reading: Outlook): readonly Finding[] {
  const { effective } = reading;
  return [
    // The phase of a terminating run is irrelevant.
    ...unknownPhaseFindings(input.runs.filter(({ terminating }) => !terminating)),
    ...disagreements(effective),
    ...degradedFindings(effective),
    ...overlooked(input),
    ...omissions(input, reading),
    ...taken(input),
  ];
}
