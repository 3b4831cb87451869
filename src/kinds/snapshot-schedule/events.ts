import type { Decision, EventDraft, SettleInput } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatDuration } from '#core/time/duration.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { blockersOf } from './blockers.ts';
import { hadCondition } from './conditions.ts';
import { SNAPSHOT } from './resources.ts';

/** Bytes available for names in an event note, which is limited to 1024. */
const MAX_NAMES_BYTES = 850;

function onSlot(
  type: EventDraft['type'],
  { reason, action }: { readonly reason: string; readonly action: string },
  slot: Instant,
  note: string,
): EventDraft {
  return { type, reason, action, note, slot, identity: String(slot) };
}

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
  const words = { reason: 'SkipExpiredSlot', action: 'SkipExpiredSlot' };
  return [onSlot('Normal', words, latest, note)];
}

function holdEvents(schedule: KubeObject, decision: Decision): EventDraft[] {
  if (decision.state !== 'held') return [];
  const { slot } = decision.owed;
  const by = decision.by.map(
    ({ object, phaseText }) => `${object.metadata.name} (${phaseText || 'no phase'})`,
  );
  const late = `slot ${formatInstant(slot)}, ${formatDuration(decision.owed.lateSeconds)} late`;
  switch (decision.reason) {
    case 'UnknownPhase': {
      if (hadCondition(schedule, 'ScheduleRunnable', 'False', 'BlockedOnUnreadableRun')) return [];
      const unknown = decision.by.filter(({ phase }) => phase === 'unknown');
      const shown = unknown.map(({ object, phaseText }) => `${object.metadata.name} (${phaseText})`);
      const words = { reason: 'BlockedOnUnreadableRun', action: 'FinishOperatorUpgrade' };
      return [
        onSlot('Warning', words, slot, `Waiting for a run with an unknown phase: ${listed(shown)}; ${late}`),
      ];
    }
    case 'OtherRun': {
      if (hadCondition(schedule, 'HeldByOtherRun', 'True', 'OtherRunActive')) return [];
      const words = { reason: 'OtherRunActive', action: 'AwaitOtherRun' };
      return [
        onSlot(
          'Normal',
          words,
          slot,
          `Waiting for a run that this schedule did not start: ${listed(by)}; ${late}`,
        ),
      ];
    }
    case 'Parked': {
      if (hadCondition(schedule, 'ReplacementHeld', 'True', 'WaitingForRepositorySlot')) return [];
      const words = { reason: 'WaitingForRepositorySlot', action: 'AwaitRepositorySlot' };
      return [onSlot('Normal', words, slot, `Waiting for repository capacity: ${listed(by)}; ${late}`)];
    }
    case 'RunActive':
      // An ordinary hold appears only in the verdict.
      return [];
  }
}

function blockedEvents(schedule: KubeObject, decision: Decision): EventDraft[] {
  const blockers = blockersOf(decision);
  if (blockers.length === 0 || !('owed' in decision) || decision.owed === undefined) return [];
  if (hadCondition(schedule, 'Ready', 'False', 'MissingDependency')) return [];
  const note = blockers.map(({ what }) => what).join('; ');
  const words = { reason: 'MissingDependency', action: 'RestoreDependency' };
  return [onSlot('Warning', words, decision.owed.slot, note)];
}

/** The event is emitted once each time the schedule becomes invalid. */
function invalidEvents(schedule: KubeObject, decision: Decision): EventDraft[] {
  if (decision.state !== 'badTiming' && decision.state !== 'never') return [];
  if (hadCondition(schedule, 'Ready', 'False', 'InvalidSchedule')) return [];
  const note =
    decision.state === 'badTiming'
      ? decision.problem.what
      : `The schedule ${JSON.stringify(decision.timing.expression)} never fires`;
  return [
    {
      type: 'Warning',
      reason: 'InvalidSchedule',
      action: 'CorrectSchedule',
      note,
      identity: `generation ${schedule.metadata.generation ?? 0}`,
    },
  ];
}

function takenEvent(slot: Instant, name: string): EventDraft {
  const note = `The name ${name} is taken by a Snapshot that this schedule did not start for slot ${formatInstant(slot)}`;
  return {
    type: 'Warning',
    reason: 'NameTaken',
    action: 'RenameSnapshot',
    note,
    slot,
    identity: `${slot}/${name}`,
  };
}

function takenEvents(decision: Decision): EventDraft[] {
  if (decision.state === 'taken') return [takenEvent(decision.owed.slot, decision.name)];
  if (decision.state !== 'fire') return [];
  const { slot } = decision.owed;
  return decision.unmet.flatMap((unmet) => (unmet.state === 'taken' ? [takenEvent(slot, unmet.name)] : []));
}

/** Returns the names of the runs that Replace actually deleted. */
export function cancelledRuns({ decision, outcomes }: SettleInput): readonly string[] {
  if (decision.state !== 'fire') return [];
  return decision.victims.flatMap(({ type, key }, index) =>
    type.kind === SNAPSHOT.kind && outcomes.victims[index]?.state === 'deleted' ? [key.name] : [],
  );
}

function refused(action: string, slot: Instant, name: string, note: string): EventDraft {
  return {
    type: 'Warning',
    reason: 'KubeApiError',
    action,
    note,
    slot,
    identity: `${slot}/${action}/${name}`,
  };
}

/** Reports permanently rejected deletes. Transient failures are retried without an event. */
function rejectedDeleteEvents(
  decision: Decision & { readonly state: 'fire' },
  { outcomes }: SettleInput,
): EventDraft[] {
  return decision.victims.flatMap(({ key }, index): EventDraft[] => {
    const outcome = outcomes.victims[index];
    if (outcome?.state !== 'failed' || outcome.refused !== true) return [];
    const note = `Deleting ${key.kind} ${key.name} was rejected: ${outcome.message}`;
    return [refused('ReplaceInFlightRun', decision.owed.slot, `${key.kind} ${key.name}`, note)];
  });
}

/** Emits one event for all rejected creates, because a quota can reject dozens. */
function createEvents(
  decision: Decision & { readonly state: 'fire' },
  { outcomes }: SettleInput,
): EventDraft[] {
  const { slot } = decision.owed;
  const events: EventDraft[] = [];
  const names: string[] = [];
  let why = '';
  for (const [index, { key }] of decision.creates.entries()) {
    const outcome = outcomes.creates[index];
    if (outcome?.state === 'taken') events.push(takenEvent(slot, key.name));
    if (outcome?.state !== 'refused') continue;
    names.push(key.name);
    why ||= outcome.message;
  }
  if (names.length === 0) return events;
  const note = `Creating ${listed(names)} was rejected: ${why}`;
  return [...events, refused('CreateSnapshot', slot, names[0] ?? '', note)];
}

function fireEvents(input: SettleInput): EventDraft[] {
  const { decision } = input;
  if (decision.state !== 'fire') return [];
  const { slot } = decision.owed;
  const cancelled = cancelledRuns(input);
  const words = { reason: 'ReplacedActiveRun', action: 'ReplaceInFlightRun' };
  const note = `Cancelled for slot ${formatInstant(slot)}: ${listed(cancelled)}`;
  return [
    // Runs cancelled during a retry of the slot get their own event.
    ...(cancelled.length > 0
      ? [{ ...onSlot('Normal', words, slot, note), identity: `${slot}/${cancelled.join('/')}` }]
      : []),
    ...rejectedDeleteEvents(decision, input),
    ...createEvents(decision, input),
  ];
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
    ...takenEvents(decision),
    ...fireEvents(input),
  ];
}
