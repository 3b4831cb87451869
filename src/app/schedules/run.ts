/** The use case of `run`: starts a schedule now. */

import type { LogOptions } from '#app/health/logs/log-printer.ts';
import { showRunLog } from '#app/health/logs/run-log.ts';
import { readNextRuns } from '#app/health/next-run/read-next-runs.ts';
import {
  announceNotices,
  assertCanWait,
  awaitObjects,
  hurry,
  reportFailure,
  type WaitOptions,
} from '#app/health/status/wait.ts';
import { type Call, prepareStore, type Session } from '#app/session/load/session.ts';
import type { Optional, WriteOptions } from '#app/session/options.ts';
import {
  invalidOptions,
  MinutehandError,
  notice,
  rejected,
  type UseCaseResult,
} from '#app/session/result.ts';
import { findStoredSchedule } from '#app/tick/select/find-schedule.ts';
import { type ObjectRef, parseScheduleRef } from '#app/tick/select/object-ref.ts';
import { type Evaluation, evaluate } from '#app/tick/tick.ts';
import { withEvaluation } from '#app/tick/with-evaluation.ts';
import { awaitsPredecessor } from '#core/after/hold.ts';
import { toMaskedJson } from '#core/change/change-document.ts';
import type { ScheduleChanges } from '#core/change/change-set.ts';
import { dueSlotsOf } from '#core/decide/entry-timing.ts';
import type { Entry } from '#core/decide/settle.ts';
import { decidedEntry } from '#core/forecast/entries.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { decideManualRun, type ManualRunDecision } from '#core/manual/manual-run.ts';
import { newMask } from '#core/mask/mask.ts';
import { diagnosticsAbout } from '#core/model/diagnostic.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { changesRun, type RunChange } from '#core/run/changed-run.ts';
import type { Run } from '#core/run/phase.ts';
import { startProblemText } from '#core/run/start-problem.ts';
import { listed } from '#core/text/plural.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { rehearsingDriver } from '#health/next-run/next-run.ts';
import { exclusionText, isCovered } from './covered.ts';
import { assertGroupIsFree, busyGroupError } from './group-conflicts.ts';
import { assertNoConflictingOrder } from './order-conflicts.ts';

/** `despiteRunning` starts a run even while a conflicting one is unfinished. */
export type RunOptions = WriteOptions & Optional<{ despiteRunning: boolean }>;

/** The options for a run of one schedule. `container` also selects the log to follow. */
export type SingleRunOptions = RunOptions & WaitOptions & RunChange & Pick<LogOptions, 'follow' | 'onLines'>;

/** The document is the created object, or a List of them. */
export interface RunResult extends UseCaseResult<Json> {
  readonly created: readonly KubeObject[];
  readonly entry: Entry;
}

/** Throws if the schedule is invalid, unreadable or being deleted. */
export function startableEntry({ tick, diagnostics }: Evaluation, { key, verdict }: ScheduleChanges): Entry {
  const entry = decidedEntry(tick.reconciliation, key);
  if (entry !== undefined && verdict.code !== 'deleting') return entry;
  const state = entry === undefined ? verdict.code : 'being deleted';
  throw rejected(`${keyText(key)} is ${state}: no run was started`, diagnosticsAbout(diagnostics, key));
}

export function blockedByRunsError(entry: Entry, runs: readonly Run[]): MinutehandError {
  const { schedule, kind } = entry;
  const names = runs.map(
    ({ object, phaseText }) => `${object.kind} ${object.metadata.name} (${phaseText || 'no phase yet'})`,
  );
  const [is, them] = runs.length === 1 ? ['is', 'it'] : ['are', 'them'];
  const message = `${listed(names)} ${is} unfinished, and the concurrencyPolicy of this ${kind.resource.kind} is ${schedule.concurrency}: wait for ${them}, or use \`despiteRunning\``;
  return busyGroupError(entry) ?? new MinutehandError('Blocked', message);
}

/** Locks the state directory and evaluates again under the lock. A cluster needs neither step. */
export async function lockForWriting(evaluation: Evaluation): Promise<Evaluation> {
  if (evaluation.ref.kind === 'cluster' || evaluation.options.dryRun === 'client') return evaluation;
  await prepareStore(evaluation);
  return evaluate(evaluation);
}

/** Throws if a driver could not execute the run. Other runs need no tick, and their controller may wait. */
async function assertCanStart(evaluation: Evaluation, entry: Entry): Promise<void> {
  const { tick, ports, notices, ref } = evaluation;
  if (ref.kind !== 'cluster') return;
  const key = keyOf(entry.schedule.object);
  const problems = (await readNextRuns(evaluation, tick, [entry])).problems.get(keyId(key)) ?? [];
  const fatal = problems.filter(({ effect }) => effect === 'fails');
  const isDriven = rehearsingDriver(entry.kind, ports.drivers) !== undefined;
  if (isDriven && fatal.length > 0)
    throw rejected(`no run of ${keyText(key)} was started: ${startProblemText(fatal)}`);
  for (const one of isDriven ? problems : fatal) notices.push(notice(startProblemText([one]), 'warning'));
}

export function findStartable(evaluation: Evaluation, ref: ObjectRef): Entry {
  return startableEntry(evaluation, findStoredSchedule(evaluation, ref).changes);
}

function assertKindSupports({ ports, options }: Call<SingleRunOptions>, { types }: ObjectRef): void {
  const kinds = ports.kinds.filter(({ resource }) => types.includes(resource));
  const isChanged = changesRun(options);
  if (isChanged && !kinds.every(({ changeRun }) => changeRun))
    throw invalidOptions('`env` and `args` can only be used with a CronJob');
  if (options.follow && !kinds.every(({ hasLogs }) => hasLogs))
    throw invalidOptions('`follow` can only be used with a CronJob or a Plan');
  if (options.container !== undefined && !isChanged && !options.follow)
    throw invalidOptions('`container` requires `env`, `args` or `follow`');
  if (Object.keys(options.env ?? {}).some((key) => !/^[^=\s]+$/.test(key)))
    throw invalidOptions('a name in `env` is empty, or has a blank or an equals sign');
}

/** Throws if the change is not possible. */
function withChange({ kind, schedule }: Entry, run: KubeObject, change: RunChange): KubeObject {
  const changed = changesRun(change) ? kind.changeRun?.(run, change) : undefined;
  if (changed?.ok === false)
    throw invalidOptions(`${keyText(keyOf(schedule.object))} was not run, because ${changed.problem}`);
  return changed?.run ?? run;
}

/** Creates a schedule's runs once, outside any slot. */
export async function runSchedule(call: Call<SingleRunOptions>, name: string): Promise<RunResult> {
  assertCanWait(call, call.options.follow);
  const ref = parseScheduleRef(call.ports, name);
  assertKindSupports(call, ref);
  return withEvaluation({ ...call, names: [name], startsRuns: true }, async (unlocked) => {
    // Fail before a state directory is created.
    findStartable(unlocked, ref);
    const evaluation = await lockForWriting(unlocked);
    return runEntry(evaluation, findStartable(evaluation, ref), call.options);
  });
}

/**
 * A manual run does not use up a slot. A user who repairs the predecessor and runs the follower, in either order, gets a
 * second run from a tick.
 */
function describeWait({ schedule, decision, predecessor }: Entry, now: Instant): string | undefined {
  if (predecessor === undefined) return undefined;
  const follower = keyText(keyOf(schedule.object));
  const due = dueSlotsOf(decision);
  if (due !== undefined && decision.state === 'fire')
    return `${follower}: its slot ${formatInstant(due.slot)} is due and ${predecessor.label} has succeeded, so a tick starts that slot as well`;

  const hold = predecessor.holdOf(now);
  if (hold === undefined) return undefined;
  const text = `${follower}: ${hold.what}; running it once anyway`;
  if (due === undefined || !awaitsPredecessor(decision)) return text;
  if (predecessor.holdOf(due.slot, due.next)?.takenOverAt !== undefined) return text;
  return `${text}. Its slot ${formatInstant(due.slot)} stays due, and still starts once ${predecessor.label} has succeeded`;
}

export async function runEntry(
  evaluation: Evaluation,
  entry: Entry,
  options: SingleRunOptions,
): Promise<RunResult> {
  const { despiteRunning = false } = options;
  const { tick, now, store, notices } = evaluation;
  const decision = decideManualRun(entry, tick.observed, { now, despiteRunning });
  if (decision.state === 'held') throw blockedByRunsError(entry, decision.by);
  if (!despiteRunning) assertGroupIsFree(entry);
  const objects = decision.runs.map((run) => withChange(entry, run.build(), options));
  if (!despiteRunning) for (const object of objects) await assertNoConflictingOrder(store, object);
  if (objects.length > 0) await assertCanStart(evaluation, entry);
  if (!isCovered(evaluation, entry.schedule.object))
    notices.push(notice(`${exclusionText([entry.schedule.object])}; running it once anyway`, 'warning'));
  if (entry.schedule.suspended)
    notices.push(notice(`${keyText(keyOf(entry.schedule.object))} is suspended; running it once anyway`));
  const wait = describeWait(entry, now);
  if (wait !== undefined) notices.push(notice(wait, 'warning'));
  return createRuns(evaluation, entry, objects, decision, options);
}

/** Returns the created objects. One failed create does not stop the others. */
async function createEach(
  { store, options, notices }: Session,
  entry: Entry,
  objects: readonly KubeObject[],
): Promise<readonly KubeObject[]> {
  const created: KubeObject[] = [];
  for (const object of objects) {
    const written = options.dryRun === 'client' ? undefined : await store.create(entry.kind.run, object);
    if (written === undefined || written.ok) created.push(object);
    else {
      const { kind, message } = written.failure;
      const fix = kind === 'exists' ? '; run names include the current second, so try again' : '';
      notices.push(
        notice(`${keyText(keyOf(object))} was not created: ${message.replace(/\.$/, '')}${fix}`, 'error'),
      );
    }
  }
  return created;
}

/** Returns the runs as they are when they have ended, or when the time is up. */
async function awaitRuns(
  session: Session,
  kind: ScheduleKind,
  created: readonly KubeObject[],
  options: SingleRunOptions,
): Promise<readonly KubeObject[]> {
  const { follow, waitSeconds = follow ? Infinity : 0 } = options;
  const isOpen = (object: KubeObject): boolean => !['succeeded', 'failed'].includes(kind.phaseOf(object));
  const [first] = created;
  if (!follow || first === undefined) return awaitObjects(session, kind.run, created, waitSeconds, isOpen);
  const started = performance.now();
  session.notices.push(notice(`${keyText(keyOf(first))} was created`));
  announceNotices(session);
  const onPoll = (latest: KubeObject): Promise<void> => hurry(session, [latest]);
  const { run } = await showRunLog(session, kind, first, { ...options, onPoll }, waitSeconds);
  // A Plan's run is still open when its log ends, until a tick records the result.
  const left = waitSeconds - (performance.now() - started) / 1000;
  const waiting = { ...session, options: { ...session.options, waitSeconds } };
  return awaitObjects(waiting, kind.run, [run], left, isOpen);
}

async function createRuns(
  session: Session,
  entry: Entry,
  objects: readonly KubeObject[],
  { runs, blocked, omitted }: Extract<ManualRunDecision, { readonly state: 'start' }>,
  options: SingleRunOptions,
): Promise<RunResult> {
  const reasons = [...blocked, ...omitted].map(({ what }) => what);
  if (runs.length === 0) throw rejected(`there is nothing to start: ${reasons.join('; ')}`);
  session.notices.push(...reasons.map((reason) => notice(reason, 'warning')));
  const created = await createEach(session, entry, objects);
  const { phaseOf } = entry.kind;
  const { follow = false, waitSeconds } = options;
  const latest = await awaitRuns(session, entry.kind, created, options);
  const waits = follow || waitSeconds !== undefined;
  const isGood = !waits || latest.every((object) => phaseOf(object) === 'succeeded');
  for (const object of latest) if (phaseOf(object) === 'failed') await reportFailure(session, object, follow);
  const mask = newMask();
  const items = latest.map((object) => toMaskedJson(object, mask));
  const [first] = items;
  if (first === undefined) throw new MinutehandError('Rejected');
  return {
    status: isGood && created.length === runs.length && blocked.length === 0 ? 'complete' : 'partial',
    diagnostics: [],
    created: latest,
    entry,
    document: () => (items.length === 1 ? first : { apiVersion: 'v1', kind: 'List', items }),
  };
}
