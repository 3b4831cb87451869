import type { Decision, EventDraft, Outcomes, SettleInput } from '#core/kind/kind.ts';
import { slotEvent, specEvent } from '#core/kind/slot-outcome.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatDuration } from '#core/time/duration.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { blockersOf, HOLDS, hadCondition, runText } from './conditions.ts';
import { SNAPSHOT } from './resources.ts';

/** Bytes available for names in an event note, which is limited to 1024. */
const MAX_NAMES_BYTES = 850;

type Fire = Extract<Decision, { readonly state: 'fire' }>;

/** Lists as many names as fit in a note. */
function listed(names: readonly string[]): string {
  let shown = names.length;
  let length = names.join(', ').length;
  while (shown > 1 && length > MAX_NAMES_BYTES) {
    shown -= 1;
    length -= (names[shown]?.length ?? 0) + 2;
  }
  const more = names.length - shown;
  return `${names.slice(0, shown).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/** Emits one event for all slots that expired in this tick. */
function expiredEvents(decision: Decision, deadline: number | undefined): EventDraft[] {
  const owed = 'owed' in decision ? decision.owed : undefined;
  // Slots that pass while suspended are not reported.
  if (owed?.expired === undefined || decision.state === 'suspended' || decision.state === 'resumed')
    return [];
  // A slot whose runs exist was not skipped, even if its deadline has passed.
  if (decision.state === 'done' && owed.expired.latest === owed.slot) return [];
  const { count, latest, next } = owed.expired;
  const older = count > 1 ? ` and ${count - 1} before it` : '';
  const then = next === undefined ? 'there are no more slots' : `the next slot is ${formatInstant(next)}`;
  const note = `Slot ${formatInstant(latest)}${older} exceeded startingDeadlineSeconds (${deadline ?? 0}) and will not run; ${then}`;
  return [{ ...slotEvent('Normal', 'SkipExpiredSlot', latest, note), action: 'SkipExpiredSlot' }];
}

const HOLD_EVENTS = {
  UnknownPhase: { type: 'Warning', action: 'FinishOperatorUpgrade', awaited: 'a run with an unknown phase' },
  OtherRun: { type: 'Normal', action: 'AwaitOtherRun', awaited: 'a run that this schedule did not start' },
  Parked: { type: 'Normal', action: 'AwaitRepositorySlot', awaited: 'repository capacity' },
} as const;

function holdEvents(schedule: KubeObject, decision: Decision): EventDraft[] {
  if (decision.state !== 'held' || decision.reason === 'RunActive') return [];
  const { type: condition, status, reason } = HOLDS[decision.reason];
  if (hadCondition(schedule, condition, status, reason)) return [];
  const { type, action, awaited } = HOLD_EVENTS[decision.reason];
  const { slot, lateSeconds } = decision.owed;
  const unknown = decision.by
    .filter(({ phase }) => phase === 'unknown')
    .map(({ object, phaseText }) => `${object.metadata.name} (${phaseText})`);
  const runs = listed(decision.reason === 'UnknownPhase' ? unknown : decision.by.map(runText));
  const note = `Waiting for ${awaited}: ${runs}; slot ${formatInstant(slot)}, ${formatDuration(lateSeconds)} late`;
  return [{ ...slotEvent(type, reason, slot, note), action }];
}

function blockedEvents(schedule: KubeObject, decision: Decision): EventDraft[] {
  const blockers = blockersOf(decision);
  if (blockers.length === 0 || !('owed' in decision) || decision.owed === undefined) return [];
  if (hadCondition(schedule, 'Ready', 'False', 'MissingDependency')) return [];
  const note = blockers.map(({ what }) => what).join('; ');
  const event = slotEvent('Warning', 'MissingDependency', decision.owed.slot, note);
  return [{ ...event, action: 'RestoreDependency' }];
}

/** The event is emitted once each time the schedule becomes invalid. */
function invalidEvents(schedule: KubeObject, decision: Decision): EventDraft[] {
  if (decision.state !== 'badTiming' && decision.state !== 'never') return [];
  if (hadCondition(schedule, 'Ready', 'False', 'InvalidSchedule')) return [];
  const note =
    decision.state === 'badTiming'
      ? decision.problem.what
      : `The schedule ${JSON.stringify(decision.timing.expression)} never fires`;
  return [{ ...specEvent(schedule, 'InvalidSchedule', note), action: 'CorrectSchedule' }];
}

function takenEvent(slot: Instant, name: string): EventDraft {
  const note = `The name ${name} is taken by a Snapshot that this schedule did not start for slot ${formatInstant(slot)}`;
  const identity = `${slot}/${name}`;
  return { type: 'Warning', reason: 'NameTaken', action: 'RenameSnapshot', note, slot, identity };
}

/** Returns the names of the runs that Replace actually deleted. */
export function cancelledRuns({ decision, outcomes }: SettleInput): readonly string[] {
  if (decision.state !== 'fire') return [];
  return decision.victims.flatMap(({ type, key }, index) =>
    type.kind === SNAPSHOT.kind && outcomes.victims[index]?.state === 'deleted' ? [key.name] : [],
  );
}

function refused(action: string, slot: Instant, name: string, note: string): EventDraft {
  const identity = `${slot}/${action}/${name}`;
  return { type: 'Warning', reason: 'KubeApiError', action, note, slot, identity };
}

/** Reports permanently rejected deletes. Transient failures are retried without an event. */
function rejectedDeleteEvents({ victims, owed }: Fire, outcomes: Outcomes): EventDraft[] {
  return victims.flatMap(({ key }, index) => {
    const outcome = outcomes.victims[index];
    if (outcome?.state !== 'failed' || outcome.refused !== true) return [];
    const note = `Deleting ${key.kind} ${key.name} was rejected: ${outcome.message}`;
    return refused('ReplaceInFlightRun', owed.slot, `${key.kind} ${key.name}`, note);
  });
}

/** Emits one event for all failed creates, because a quota can reject dozens. */
function createEvents({ creates, owed: { slot } }: Fire, outcomes: Outcomes): EventDraft[] {
  const events: EventDraft[] = [];
  const names: string[] = [];
  let why = '';
  for (const [index, { key }] of creates.entries()) {
    const outcome = outcomes.creates[index];
    if (outcome?.state === 'taken') events.push(takenEvent(slot, key.name));
    if (outcome?.state !== 'refused' && outcome?.state !== 'failed') continue;
    names.push(key.name);
    why ||= outcome.message;
  }
  if (names.length === 0) return events;
  const note = `Creating ${listed(names)} failed: ${why}`;
  return [...events, refused('CreateSnapshot', slot, names[0] ?? '', note)];
}

function fireEvents(input: SettleInput): EventDraft[] {
  const { decision, outcomes } = input;
  if (decision.state !== 'fire') return [];
  const { slot } = decision.owed;
  const events = decision.unmet.flatMap((one) => (one.state === 'taken' ? takenEvent(slot, one.name) : []));
  const cancelled = cancelledRuns(input);
  if (cancelled.length > 0) {
    const note = `Cancelled for slot ${formatInstant(slot)}: ${listed(cancelled)}`;
    // Runs cancelled during a retry of the slot get their own event.
    const identity = `${slot}/${cancelled.join('/')}`;
    events.push({
      type: 'Normal',
      reason: 'ReplacedActiveRun',
      action: 'ReplaceInFlightRun',
      note,
      slot,
      identity,
    });
  }
  return [...events, ...rejectedDeleteEvents(decision, outcomes), ...createEvents(decision, outcomes)];
}

/** Emits events only on state changes. Event names derive from the schedule, reason and slot. */
export function snapshotEvents(
  schedule: KubeObject,
  input: SettleInput,
  deadline: number | undefined,
): readonly EventDraft[] {
  const { decision } = input;
  return [
    ...invalidEvents(schedule, decision),
    ...expiredEvents(decision, deadline),
    ...holdEvents(schedule, decision),
    ...blockedEvents(schedule, decision),
    ...(decision.state === 'taken' ? [takenEvent(decision.owed.slot, decision.name)] : []),
    ...fireEvents(input),
  ];
}
