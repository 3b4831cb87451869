import type { Schedule } from '#core/kind/kind.ts';
import { readTimeValue } from '#core/object/time-field.ts';
import type { Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import { eventOfSlot } from './event-summary.ts';
import type { DueExplanation, EventSummary, Explanation, MissingRunReason, PastSlot } from './explanation.ts';

interface AbsenceInput {
  readonly schedule: Schedule;
  readonly runs: readonly Run[];
  readonly owed: DueExplanation | undefined;
}

function createdAt({ object }: Schedule): Instant | undefined {
  const created = readTimeValue(object.metadata.creationTimestamp);
  return created.state === 'read' ? created.at : undefined;
}

/** Whether an older run exists. Pruning deletes the oldest runs first, so this suggests that the slot never ran. */
function hasOlder(runs: readonly Run[], slot: Instant): boolean {
  return runs.some((run) => !run.manual && run.slot !== undefined && run.slot < slot);
}

function absenceOf(slot: Instant, { schedule, runs, owed }: AbsenceInput): MissingRunReason {
  const fate = owed?.fates.find((one) => one.slot === slot);
  if (fate !== undefined)
    return { code: 'owed', fate: fate.code, ...(fate.by === undefined ? {} : { by: fate.by }) };
  const created = createdAt(schedule);
  if (created !== undefined && slot <= created) return { code: 'beforeCreation' };
  return { code: hasOlder(runs, slot) ? 'gap' : 'unknown' };
}

/** Explains each slot without a run from the runs and the decision. */
export function withAbsences(previous: readonly PastSlot[], input: AbsenceInput): readonly PastSlot[] {
  return previous.map((past) =>
    past.runs.length > 0 ? past : { ...past, absence: absenceOf(past.slot, input) },
  );
}

/** Adds the explanations found in events. */
export function withEventReasons(
  { previous }: Explanation,
  events: readonly EventSummary[],
): Explanation['previous'] {
  return previous.map((past) => {
    const { absence } = past;
    if (absence === undefined || absence.code === 'owed') return past;
    const event = eventOfSlot(events, past.slot);
    if (event === undefined) return past;
    return { ...past, absence: { code: 'told', reason: event.reason, note: event.note } };
  });
}
