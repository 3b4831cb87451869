/** Runs the missing slots of a range one after another. */

import { announceNotices, awaitObjects, hurry } from '#app/health/status/wait.ts';
import { resolveNow } from '#app/session/load/session.ts';
import { MinutehandError, notice, rejected } from '#app/session/result.ts';
import { findStoredSchedule } from '#app/tick/select/find-schedule.ts';
import type { ObjectRef } from '#app/tick/select/object-ref.ts';
import { type Evaluation, evaluate } from '#app/tick/tick.ts';
import type { ApplyReport } from '#core/change/applied.ts';
import { countChanges } from '#core/change/change-set.ts';
import type { Entry } from '#core/decide/settle.ts';
import { decidedEntries } from '#core/forecast/entries.ts';
import type { Backfill } from '#core/manual/backfill.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isFinished } from '#core/run/phase.ts';
import { listed } from '#core/text/plural.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import {
  applyBackfill,
  type BackfillOutcome,
  decideBackfill,
  type Range,
  uncreatedSlots,
} from './backfill-step.ts';
import { findStartable } from './run.ts';

/** Each attempt lists the runs again, so the pause between attempts grows up to this length. */
const MAX_PAUSE_SECONDS = 10;

interface Sequence {
  readonly session: Evaluation;
  readonly ref: ObjectRef;
  readonly entry: Entry;
  readonly range: Range;
  /** The plan at the start. Listing again would count the runs that were pruned since then as missing. */
  readonly listing: Backfill;
  readonly secondsLeft: () => number;
  readonly steps: Map<Instant, BackfillOutcome>;
}

interface Stop {
  readonly why: string;
  readonly failedSlot?: Instant;
}

function namesOf(runs: readonly KubeObject[]): string {
  return listed(runs.map((run) => keyText(keyOf(run))));
}

function plannedRuns({ planned }: BackfillOutcome): readonly KubeObject[] {
  const changes = planned.reconciliation.changeSet.schedules.flatMap((schedule) => schedule.changes);
  return changes.flatMap((change) => (change.verb === 'create' ? [change.object] : []));
}

function remainingCreates({ range, steps }: Sequence): number {
  return range.maxCreates - [...steps.values()].flatMap(plannedRuns).length;
}

/** Keeps the order under `Allow` too, when a backfill continues one that ended during a run. */
function assertEarlierRunsFinished({ runs }: Entry, slot: Instant): void {
  const earlier = runs.find((run) => !isFinished(run) && run.slot !== undefined && run.slot < slot);
  if (earlier !== undefined)
    throw new MinutehandError('Blocked', `${namesOf([earlier.object])} of an earlier slot is unfinished`);
}

async function createRuns(
  sequence: Sequence,
  evaluation: Evaluation,
  slot: Instant,
): Promise<BackfillOutcome> {
  const { ref } = sequence;
  const entry = findStartable(evaluation, ref);
  if (entry.schedule.object.metadata.uid !== sequence.entry.schedule.object.metadata.uid)
    throw rejected('the schedule was deleted or replaced');
  const range = { ...sequence.range, from: slot, to: slot, maxCreates: remainingCreates(sequence) };
  if (!range.despiteRunning) assertEarlierRunsFinished(entry, slot);
  const planned = decideBackfill(evaluation, ref, range);
  if (planned.slots === 0)
    throw rejected(`the schedule was edited, and ${formatInstant(slot)} is no longer a slot`);
  if (planned.unmet.length > 0) throw rejected(planned.unmet.join('; '));
  return { planned, report: await applyBackfill(evaluation, planned, range) };
}

async function pause({ secondsLeft }: Sequence, seconds: number): Promise<void> {
  for (let waited = 0; waited < seconds && secondsLeft() > 0; waited += 1)
    await new Promise((resolve) => setTimeout(resolve, 1000));
}

/** The unfinished runs that can hold a slot back: those of the schedule, its group and its predecessor. */
function blockingRuns(evaluation: Evaluation, ref: ObjectRef): readonly KubeObject[] {
  const entry = findStartable(evaluation, ref);
  const related = decidedEntries(evaluation.tick.reconciliation).filter(
    (one) => one === entry || (one.group !== undefined && one.group === entry.group),
  );
  const runs = [...related.flatMap((one) => one.runs), ...(entry.predecessor?.read()?.runs() ?? [])];
  return runs.filter((run) => !isFinished(run)).map(({ object }) => object);
}

/** Returns undefined if the wait ends before the slot gets its turn. */
async function createWhenFree(sequence: Sequence, slot: Instant): Promise<BackfillOutcome | undefined> {
  const { session, ref } = sequence;
  let announced: string | undefined;
  for (let attempt = 1; sequence.secondsLeft() > 0; attempt += 1) {
    const evaluation = await evaluate({ ...session, now: resolveNow(session.ports, session.options) });
    try {
      return await createRuns(sequence, evaluation, slot);
    } catch (error) {
      if (!(error instanceof MinutehandError) || error.code !== 'Blocked') throw error;
      if (error.message !== announced)
        session.ports.announce?.(notice(`slot ${formatInstant(slot)} is waiting: ${error.message}`));
      announced = error.message;
    }
    await hurry(session, blockingRuns(evaluation, ref));
    await pause(sequence, Math.min(attempt, MAX_PAUSE_SECONDS));
  }
  return undefined;
}

async function awaitRuns(
  sequence: Sequence,
  slot: Instant,
  runs: readonly KubeObject[],
): Promise<Stop | undefined> {
  const { run, phaseOf } = sequence.entry.kind;
  const isOpen = (object: KubeObject): boolean => !['succeeded', 'failed'].includes(phaseOf(object));
  const latest = await awaitObjects(sequence.session, run, runs, sequence.secondsLeft(), isOpen);
  const failed = latest.filter((object) => phaseOf(object) === 'failed');
  if (failed.length > 0) return { why: `${namesOf(failed)} failed`, failedSlot: slot };
  const open = latest.filter(isOpen);
  return open.length > 0 ? { why: `the wait ended, and ${namesOf(open)} will continue` } : undefined;
}

async function runSlot(sequence: Sequence, slot: Instant): Promise<Stop | undefined> {
  const { listing, range, steps } = sequence;
  if (!listing.leftSlots.includes(slot)) {
    const running = listing.existing.filter((run) => run.slot === slot).map(({ object }) => object);
    return awaitRuns(sequence, slot, running);
  }
  if (remainingCreates(sequence) <= 0)
    return { why: `the limit of ${range.maxCreates} on new runs is reached` };
  const step = await createWhenFree(sequence, slot);
  if (step === undefined) return { why: `the wait ended before slot ${formatInstant(slot)} could start` };
  steps.set(slot, step);
  if (step.planned.left > 0 || uncreatedSlots(step.report).length > 0)
    return { why: `a run of slot ${formatInstant(slot)} was not created` };
  const existing = step.planned.existing.map(({ object }) => object);
  return awaitRuns(sequence, slot, [...existing, ...plannedRuns(step)]);
}

/** An error becomes a stop, so that the caller still learns where to continue. */
async function trySlot(sequence: Sequence, slot: Instant): Promise<Stop | undefined> {
  try {
    return await runSlot(sequence, slot);
  } catch (error) {
    if (!(error instanceof MinutehandError)) throw error;
    return { why: error.message, ...(sequence.steps.has(slot) && { failedSlot: slot }) };
  }
}

/** A tick may start a slot after the anchor at any time, unless that slot has expired. */
function lastSlotToCreate({ session, ref, entry }: Sequence): Instant {
  const { verdict } = findStoredSchedule(session, ref).changes;
  return verdict.code === 'expired' ? session.now : entry.schedule.anchor;
}

/** The slots with a missing or unfinished run, oldest first. */
function pendingSlots({ leftSlots, existing }: Backfill): readonly Instant[] {
  const running = existing.filter((run) => !isFinished(run)).flatMap(({ slot }) => slot ?? []);
  return [...new Set([...leftSlots, ...running])].sort((a, b) => a - b);
}

function joinReports(reports: readonly ApplyReport[]): ApplyReport | undefined {
  const [first] = reports;
  if (first === undefined) return undefined;
  return {
    ...first,
    schedules: reports.flatMap(({ schedules }) => schedules),
    diagnostics: reports.flatMap(({ diagnostics }) => diagnostics),
    partial: reports.some(({ partial }) => partial),
  };
}

/** The joined change set has one item for each slot that was started. */
function joinSteps({ listing, steps }: Sequence): BackfillOutcome {
  const done = [...steps.values()];
  const schedules = done.flatMap(({ planned }) => planned.reconciliation.changeSet.schedules);
  const changeSet = { ...listing.reconciliation.changeSet, schedules, counts: countChanges(schedules, []) };
  const reconciliation = { ...listing.reconciliation, changeSet };
  const leftSlots = [
    ...done.flatMap(({ planned }) => planned.leftSlots),
    ...listing.leftSlots.filter((slot) => !steps.has(slot)),
  ];
  return {
    planned: { ...listing, reconciliation, leftSlots, left: leftSlots.length, leftBy: undefined },
    report: joinReports(done.flatMap(({ report }) => report ?? [])),
  };
}

function warnAboutFailedRuns({ session, listing }: Sequence): void {
  const failed = listing.existing.filter(({ phase }) => phase === 'failed').map(({ object }) => object);
  if (failed.length > 0)
    session.notices.push(
      notice(`${namesOf(failed)} failed earlier; to repeat a slot, delete its run first`, 'warning'),
    );
}

function leftToTicks(slot: Instant): Stop {
  return {
    why: `no tick has handled the slots from ${formatInstant(slot)} yet; continue after a tick has started the latest one`,
  };
}

/**
 * Creates and awaits each slot's runs, and stops at the first slot that does not succeed.
 * @param listing the plan of the whole range, without any create
 */
export async function backfillInOrder(
  session: Evaluation,
  ref: ObjectRef,
  range: Range,
  listing: Backfill,
  waitSeconds: number,
): Promise<BackfillOutcome> {
  const end = performance.now() + waitSeconds * 1000;
  const secondsLeft = (): number => (session.ports.isStopped() ? 0 : (end - performance.now()) / 1000);
  const entry = findStartable(session, ref);
  const sequence: Sequence = { session, ref, entry, range, listing, secondsLeft, steps: new Map() };
  warnAboutFailedRuns(sequence);
  announceNotices(session);

  const last = lastSlotToCreate(sequence);
  const succeeded: Instant[] = [];
  let stop: Stop | undefined;
  for (const slot of pendingSlots(listing)) {
    const isForTicks = slot > last && listing.leftSlots.includes(slot);
    stop = isForTicks ? leftToTicks(slot) : await trySlot(sequence, slot);
    if (stop !== undefined) break;
    succeeded.push(slot);
    session.ports.announce?.(notice(`slot ${formatInstant(slot)} succeeded`));
  }
  return { ...joinSteps(sequence), awaited: { succeeded, stopped: stop?.why, failedSlot: stop?.failedSlot } };
}
