import { timingOf } from '#core/decide/entry-timing.ts';
import type { Decision, EventDraft, Outcomes, SettleInput } from '#core/kind/kind.ts';
import { slotEvent, specEvent } from '#core/kind/slot-outcome.ts';
import { isObject } from '#core/object/canonical.ts';
import { groupIdOf } from '#core/object/group.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import type { DeleteOutcome } from '#core/run/outcome.ts';
import { isFinished, type Run } from '#core/run/phase.ts';
import { countBetween } from '#core/slot/search.ts';
import type { TimingProblem } from '#core/slot/timing.ts';
import { formatInstant } from '#core/time/instant.ts';
import { type ActiveJobRef, activeJobRefs, isListedAsActive } from './active.ts';
import { type SearchWindow, searchStart } from './estimate.ts';

/** The built-in controller's threshold for TooManyMissedTimes. */
const MANY = 100;
const SHOWN_NAMES = 5;

type JobRef = { readonly name: string; readonly uid?: string | undefined };

function about(run: JobRef, type: EventDraft['type'], reason: string, note: string): EventDraft {
  return { type, reason, action: 'Observe', note, identity: `${run.name}/${run.uid ?? ''}` };
}

/** Emits nothing if the Job was already deleted or had changed. */
function deleteEvents(job: JobRef, outcome: DeleteOutcome | undefined): EventDraft[] {
  if (outcome?.state === 'deleted')
    return [{ ...about(job, 'Normal', 'SuccessfulDelete', `Deleted job ${job.name}`), action: 'Delete' }];
  if (outcome?.state !== 'failed') return [];
  return [{ ...about(job, 'Warning', 'FailedDelete', `Deleted job: ${outcome.message}`), action: 'Delete' }];
}

function removalOf(input: SettleInput, run: Run): DeleteOutcome | undefined {
  const index = input.removed.indexOf(run);
  return index < 0 ? undefined : (input.outcomes.removals?.[index] ?? { state: 'deleted' });
}

function jobEvents(input: SettleInput, tracked: readonly ActiveJobRef[]): EventDraft[] {
  const events: EventDraft[] = [];
  for (const run of input.runs) {
    if (removalOf(input, run)?.state === 'deleted') continue;
    const job = run.object.metadata;
    if (isFinished(run) && isListedAsActive(run, tracked)) {
      const note = `Saw completed job: ${job.name}, condition: ${run.phaseText}`;
      events.push(about(job, 'Normal', 'SawCompletedJob', note));
    } else if (!isFinished(run) && run.manual && !isListedAsActive(run, tracked)) {
      const note = `Saw a job that the controller did not create or forgot: ${job.name}`;
      events.push(about(job, 'Warning', 'UnexpectedJob', note));
    }
  }
  const listed = new Set(input.runs.map((run) => run.object.metadata.name));
  for (const job of tracked.filter(({ name }) => !listed.has(name)))
    events.push(about(job, 'Normal', 'MissingJob', `Active job went missing: ${job.name}`));
  return events;
}

/** Warns if more than `MANY` slots were missed within the deadline. */
function missedEvents(decision: Decision, window: SearchWindow): EventDraft[] {
  if (!('owed' in decision) || decision.state === 'suspended' || decision.state === 'resumed') return [];
  const { state, timing, owed } = decision;
  if (state === 'expired' || owed.count <= MANY) return [];
  if (countBetween(timing, searchStart(window), window.now, MANY + 1) <= MANY) return [];
  const note =
    'too many missed start times. Set or decrease .spec.startingDeadlineSeconds or check clock skew';
  return [slotEvent('Warning', 'TooManyMissedTimes', owed.slot, note)];
}

function fireEvents(decision: Decision & { readonly state: 'fire' }, outcomes: Outcomes): EventDraft[] {
  const events = decision.victims.flatMap(({ key, precondition }, index) =>
    deleteEvents({ name: key.name, uid: precondition.uid }, outcomes.victims[index]),
  );
  const { slot } = decision.owed;
  const name = decision.creates[0]?.key.name ?? '';
  const outcome = outcomes.creates[0];
  if (outcome?.state === 'created')
    events.push(slotEvent('Normal', 'SuccessfulCreate', slot, `Created job ${name}`));
  if (outcome?.state === 'refused' || outcome?.state === 'failed')
    events.push(slotEvent('Warning', 'FailedCreate', slot, `Error creating job ${name}: ${outcome.message}`));
  return events;
}

function prefixEvent(cronJob: KubeObject): EventDraft {
  return specEvent(cronJob, 'UnsupportedSchedule', 'CRON_TZ or TZ used in schedule; use timeZone instead');
}

/** The built-in controller emits UnknownTimeZone only for `timeZone`. An unknown zone in a prefix is a parse error. */
function badTimingEvents(cronJob: KubeObject, { code, text, what }: TimingProblem): EventDraft[] {
  const { schedule, timeZone, suspend } = isObject(cronJob.spec) ? cronJob.spec : {};
  const hasPrefix = typeof schedule === 'string' && schedule.includes('TZ');
  if (code === 'UnknownTimeZone' && (!hasPrefix || text === timeZone))
    return [specEvent(cronJob, code, what)];
  if (suspend === true) return [];
  return [...(hasPrefix ? [prefixEvent(cronJob)] : []), specEvent(cronJob, 'UnparseableSchedule', what)];
}

function slotEvents(cronJob: KubeObject, { decision, outcomes }: SettleInput): EventDraft[] {
  if (decision.state === 'badTiming') return badTimingEvents(cronJob, decision.problem);
  if (decision.state === 'never')
    return [
      specEvent(cronJob, 'InvalidSchedule', `no time matches the schedule ${decision.timing.expression}`),
    ];
  if (decision.state === 'fire') return fireEvents(decision, outcomes);
  if (decision.state !== 'held') return [];
  const names = decision.by.map((run) => run.object.metadata.name);
  const shown = names.slice(0, SHOWN_NAMES).join(', ') + (names.length > SHOWN_NAMES ? ', …' : '');
  const slot = formatInstant(decision.owed.slot);
  const policy = groupIdOf(cronJob) === undefined ? textMember(cronJob.spec, 'concurrencyPolicy') : 'Forbid';
  const note = decision.by.every(({ phase }) => phase === 'unknown')
    ? `Not starting job because the state of a prior execution is unknown (slot ${slot}, unknown: ${shown})`
    : `Not starting job because prior execution is running and concurrency policy is ${policy} (slot ${slot}, running: ${shown})`;
  return [slotEvent('Normal', 'JobAlreadyActive', decision.owed.slot, note)];
}

/** Returns the events in the same order as the built-in controller. */
export function cronJobEvents(cronJob: KubeObject, input: SettleInput, window: SearchWindow): EventDraft[] {
  const { decision, removed } = input;
  return [
    ...removed.flatMap((run) => deleteEvents(run.object.metadata, removalOf(input, run))),
    ...jobEvents(input, activeJobRefs(cronJob)),
    ...(timingOf(decision)?.storedPrefix && decision.state !== 'suspended' ? [prefixEvent(cronJob)] : []),
    ...missedEvents(decision, window),
    ...slotEvents(cronJob, input),
  ];
}
