import { draftSchedules, type ScheduleInput } from '#core/decide/draft.ts';
import { dueSlotsOf, timingOf } from '#core/decide/entry-timing.ts';
import { type Entry, plannedOutcomes } from '#core/decide/settle.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import { nameId, withPartialRead } from '#core/model/partial-listing.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isFire } from '#core/reconcile/budget.ts';
import type { Run } from '#core/run/phase.ts';
import type { Instant } from '#core/time/instant.ts';
import { HOUR } from '#core/time/units.ts';
import { FRESH_SECONDS, namespaceOf } from './reading.ts';

const SWEEP_SECONDS = HOUR;
/** A scan keeps at most this many runs beyond the history limits, but at least `MIN_SURPLUS` per schedule. */
const MAX_SURPLUS = 2000;
const MIN_SURPLUS = 20;

/** Decides these schedules from the runs read so far. The result only guides further reads. */
export function provisionalEntries(
  input: ScheduleInput,
  kind: ScheduleKind,
  schedules: readonly KubeObject[],
): readonly Entry[] {
  if (schedules.length === 0) return [];
  const own = new Set(schedules);
  const observed = withPartialRead(input.observed, kind.run, { schedules });
  const drafts = draftSchedules({ ...input, observed, kinds: [kind], isOwn: (one) => own.has(one) });
  return drafts.flatMap(({ entry }) => entry ?? []);
}

/** The names of the due slot's runs, and of the runs whose result the status still expects. */
export function expectedRunNames({ kind, schedule, decision }: Entry): readonly string[] {
  const timing = timingOf(decision);
  if (timing === undefined) return [];
  const namesAt = (slot: Instant): readonly string[] =>
    schedule.planRuns(slot, timing).runs.map(({ name }) => name);
  const owed = dueSlotsOf(decision);
  return [...(owed ? namesAt(owed.slot) : []), ...(kind.completed?.awaited(schedule, namesAt) ?? [])];
}

function limitsSuccesses({ schedule }: Entry): boolean {
  return schedule.history.some(({ phases }) => phases.includes('succeeded'));
}

/** Whether hourly sweeps would fall behind the history limits of one namespace's due schedules. */
export function outpacesSweep(entries: readonly Entry[], { maxDeletes = Infinity }: Settings): boolean {
  const intervals = entries
    .filter(limitsSuccesses)
    .filter(isFire)
    .map(({ decision: { owed } }) => (owed.next ?? Infinity) - owed.slot);
  return intervals.length > maxDeletes || intervals.some((seconds) => seconds < SWEEP_SECONDS);
}

/** Whether a failed run changes the status. All runs must then be read, because a later success resets the count. */
function countsNewFailure(entry: Entry, now: Instant): boolean {
  const { schedule, decision, runs, removed } = entry;
  const others = runs.filter(({ phase }) => phase !== 'failed');
  if (others.length === runs.length) return false;
  const input = { now, decision, removed, outcomes: plannedOutcomes(entry) };
  return !sameValue(
    schedule.settle({ ...input, runs }).status,
    schedule.settle({ ...input, runs: others }).status,
  );
}

/**
 * Whether a successful run other than `expectedRunNames` may affect the decision. An earlier tick may have started a late slot
 * and lost its status write, and an edit since then may have changed the slots or names.
 */
export function needsCompletedRunScan(entry: Entry, now: Instant): boolean {
  const { decision, schedule, proved } = entry;
  if (schedule.anchorFrom === 'now' || proved !== undefined || countsNewFailure(entry, now)) return true;
  if (decision.state === 'waiting' || decision.state === 'held') return false;
  const owed = dueSlotsOf(decision);
  return owed === undefined || owed.count > 1 || owed.lateSeconds >= FRESH_SECONDS;
}

function newest(runs: readonly Run[], field: 'slot' | 'finishedAt'): readonly Run[] {
  const successes = runs.filter(({ phase, stray }) => phase === 'succeeded' && !stray);
  const last = successes.reduce((at, run) => Math.max(at, run[field] ?? at), -Infinity);
  return successes.filter((run) => run[field] === last);
}

/** A manual success releases the followers of every slot before its creation. */
function newestManual(runs: readonly Run[]): readonly Run[] {
  const successes = runs.filter(({ manual, phase }) => manual && phase === 'succeeded');
  return successes.sort((a, b) => (createdAt(b.object) ?? 0) - (createdAt(a.object) ?? 0)).slice(0, 1);
}

/** Selects a schedule's completed runs that can prove a slot, change its results or be pruned. */
function relevantRuns(
  entry: Entry,
  objects: readonly KubeObject[],
  now: Instant,
  quota: number,
): readonly Run[] {
  const { readRun, anchor, anchorFrom, recordedSuccess = -Infinity, judged } = entry.schedule;
  const runs = objects.flatMap((object) => readRun(object) ?? []);
  // A slot with several runs succeeds only as a whole, so its newest successful run is not enough.
  const since = anchorFrom === 'status' ? anchor : Math.min(anchor, recordedSuccess);
  return [
    ...runs.filter(({ slot = -Infinity, removeAt = Infinity }) => slot >= since || removeAt <= now),
    ...newest(runs, 'slot'),
    ...newest(runs, 'finishedAt'),
    ...newestManual(runs),
    ...(limitsSuccesses(entry) && quota > 0 ? runs.filter(judged(runs, entry.decision)).slice(0, quota) : []),
  ];
}

/** Returns a filter for list pages that drops the completed runs which these schedules do not need. */
export function neededRunsFilter(
  kind: ScheduleKind,
  entries: readonly Entry[],
  now: Instant,
): (page: readonly KubeObject[]) => readonly KubeObject[] {
  const owners = new Map(entries.flatMap((entry) => entry.schedule.ownKeys.map((key) => [key, entry])));
  const names = new Set(
    entries.flatMap((entry) =>
      expectedRunNames(entry).map((name) => nameId({ namespace: namespaceOf(entry), name })),
    ),
  );
  // Keeping a subset is safe: a run that exceeds a history limit within the subset also exceeds it among all runs.
  const surplus = Math.max(MIN_SURPLUS, Math.ceil(MAX_SURPLUS / entries.length));
  const quotas = new Map<Entry, number>();
  return (page) => {
    const dropped = new Set(page.filter((run) => ['succeeded', 'inert'].includes(kind.phaseOf(run))));
    const keyed = [...dropped].flatMap((run) => kind.runKeys(run).map((key) => ({ key, run })));
    for (const [entry, group] of Map.groupBy(keyed, ({ key }) => owners.get(key))) {
      if (entry === undefined) continue;
      const objects = group.map(({ run }) => run);
      const quota =
        quotas.get(entry) ?? surplus + Math.max(...entry.schedule.history.map(({ limit }) => limit));
      const kept = new Set(relevantRuns(entry, objects, now, quota));
      quotas.set(entry, quota - kept.size);
      for (const { object } of kept) dropped.delete(object);
    }
    return page.filter((run) => !dropped.has(run) || names.has(nameId(run.metadata)));
  };
}
