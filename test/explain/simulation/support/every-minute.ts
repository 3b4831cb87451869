import { applyChangeSet } from '#app/tick/apply/apply.ts';
import type { Settings } from '#core/kind/kind.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { type Listing, typeId } from '#core/model/observed.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import { type Reconciliation, reconcile } from '#core/reconcile/reconcile.ts';
import { enumerateSlots } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { formatInstant, type Instant, instant, later } from '#core/time/instant.ts';
import type { MissedSlots, OutcomeCode } from '#explain/simulation/tally.ts';
import { KINDS } from '#kinds.ts';
import { type MemoryStore, memoryStore } from '#test/fakes/memory-store.ts';
import { missedText, type ScheduleSummary, startText } from './shown.ts';

/** The reference for the simulation: a real tick, with all its reads and writes, every minute. */

export interface History {
  readonly objects: readonly KubeObject[];
  readonly settings: Settings;
  readonly from: Instant;
  readonly until: Instant;
  readonly offset: number;
  /** The run duration in seconds, by schedule kind. */
  readonly durations: Readonly<Record<string, number>>;
  readonly end: 'succeeded' | 'failed';
}

const RUNS: Readonly<Record<string, string>> = {
  Job: 'CronJob',
  EtcdDefrag: 'EtcdDefragPolicy',
  Snapshot: 'SnapshotSchedule',
  BackupJob: 'Plan',
};

const TYPES = [...typesOf(KINDS, []).filter(({ kind }) => kind !== EVENT.kind)];

function endStatus({ kind }: KubeObject, end: History['end'], at: string): Json {
  const good = end === 'succeeded';
  switch (kind) {
    case 'Job': {
      const type = good ? 'Complete' : 'Failed';
      const conditions = [{ type, status: 'True', lastTransitionTime: at }];
      return { startTime: at, ...(good ? { completionTime: at } : {}), conditions };
    }
    case 'EtcdDefrag':
      return { phase: good ? 'Complete' : 'Failed', completedAt: at };
    case 'Snapshot':
      return { phase: good ? 'Succeeded' : 'Failed', timing: { endTime: at } };
    default:
      return { phase: good ? 'Succeeded' : 'Failed', completedAt: at };
  }
}

function isOver({ status }: KubeObject): boolean {
  return /"(Complete|Failed|Succeeded)"/.test(JSON.stringify(status ?? {}));
}

function isOdd({ status }: KubeObject): boolean {
  return JSON.stringify(status ?? {}).includes('Verifying');
}

/** The recorded history of one schedule. */
interface ScheduleLog {
  readonly starts: string[];
  readonly missed: MissedSlots[];
  lastSeen: Instant | undefined;
  /** The latest slot, while it has no final outcome. */
  open: { readonly slot: Instant; code: Verdict['code'] } | undefined;
  startedSlot: Instant | undefined;
  runs: number;
  replaced: number;
  readonly heldTicks: Instant[];
  ends: number;
}

function newLog(): ScheduleLog {
  return {
    starts: [],
    missed: [],
    lastSeen: undefined,
    open: undefined,
    startedSlot: undefined,
    runs: 0,
    replaced: 0,
    heldTicks: [],
    ends: 0,
  };
}

const OPEN: readonly string[] = ['held', 'conflict', 'failed', 'deferred', 'unreadable'];

/** Returns the outcome of a slot that is older than the slot of the verdict. */
function olderOutcome(slot: Instant, verdict: Verdict): OutcomeCode {
  if (verdict.code === 'suspended') return 'suspended';
  const firstWanted = verdict.superseded?.oldest ?? verdict.slot ?? slot;
  return verdict.expired !== undefined && slot < firstWanted ? 'expired' : 'superseded';
}

function oldestOf({ superseded, expired, slot }: Verdict): Instant {
  return instant(Math.min(superseded?.oldest ?? Infinity, expired?.oldest ?? Infinity, slot ?? Infinity));
}

/** Groups consecutive slots with the same outcome. */
function grouped(slots: readonly Instant[], verdict: Verdict, at: Instant): MissedSlots[] {
  const groups: MissedSlots[] = [];
  for (const slot of slots) {
    const fate = olderOutcome(slot, verdict);
    const last = groups.at(-1);
    const by = fate === 'superseded' && verdict.slot !== undefined ? { by: verdict.slot } : {};
    if (last?.fate === fate) groups[groups.length - 1] = { ...last, last: slot, count: last.count + 1 };
    else groups.push({ fate, first: slot, last: slot, count: 1, settledAt: at, ...by });
  }
  return groups;
}

function noteVerdict(
  log: ScheduleLog,
  verdict: Verdict,
  timing: Timing | undefined,
  at: Instant,
  skips: boolean,
): void {
  const { slot } = verdict;
  if (slot === undefined) {
    if (log.open !== undefined) {
      const { slot: gone, code } = log.open;
      log.missed.push({ fate: code, first: gone, last: gone, count: 1, settledAt: at });
    }
    log.open = undefined;
    return;
  }
  if (log.open !== undefined && log.open.slot < slot) {
    log.missed.push(...grouped([log.open.slot], verdict, at));
    log.open = undefined;
  }
  if (log.lastSeen === undefined || log.lastSeen < slot) {
    const seen = later(instant(oldestOf(verdict) - 1), log.lastSeen);
    const between = timing === undefined ? [] : enumerateSlots(timing, seen, instant(slot - 1), 1_000_000);
    log.missed.push(...grouped(between, verdict, at));
    log.open = { slot, code: verdict.code };
    log.lastSeen = slot;
  }
  if (log.open === undefined) return;
  log.open.code = verdict.code;
  if (verdict.code === 'held' && !skips) log.heldTicks.push(at);
  if (OPEN.includes(verdict.code) && !skips) return;
  if (verdict.code !== 'fired')
    log.missed.push({ fate: verdict.code, first: slot, last: slot, count: 1, settledAt: at });
  log.open = undefined;
}

/** Returns the uid of the schedule that owns the run. */
function ownerOf({ metadata }: KubeObject): string {
  return metadata.annotations?.['minutehand.dev/owner-uid'] ?? metadata.ownerReferences?.[0]?.uid ?? '';
}

async function observe(store: MemoryStore): Promise<ReadonlyMap<string, Listing>> {
  const lists = await Promise.all(
    TYPES.map(async (type): Promise<[string, Listing]> => [typeId(type), await store.list(type)]),
  );
  return new Map(lists);
}

/** Sets the creationTimestamp of new runs to the simulated time. */
function date(store: MemoryStore, reconciliation: Reconciliation, now: Instant): void {
  const creationTimestamp = formatInstant(now);
  for (const { changes } of reconciliation.changeSet.schedules) {
    for (const change of changes) {
      if (change.verb !== 'create') continue;
      const status = change.key.kind === 'Snapshot' ? { status: { phase: 'Running' } } : {};
      store.edit(change.key, (run) => ({
        ...run,
        ...status,
        metadata: { ...run.metadata, creationTimestamp },
      }));
    }
  }
}

/** Runs a real tick every minute against one in-memory store. */
export async function tickEveryMinute(history: History): Promise<Readonly<Record<string, ScheduleSummary>>> {
  const { settings, from, until, offset, durations, end } = history;
  const store = memoryStore({ objects: history.objects, now: from });
  const logs = new Map<string, ScheduleLog>();
  const byUid = new Map<string, ScheduleLog>();
  for (const object of history.objects) {
    if (!KINDS.some(({ resource }) => resource.kind === object.kind)) continue;
    const log = newLog();
    logs.set(keyText(keyOf(object)), log);
    byUid.set(object.metadata.uid ?? '', log);
  }
  const first = Math.ceil((from - offset) / 60) * 60 + offset;
  for (let tick = first; tick < until; tick += 60) {
    const now = instant(tick);
    for (const run of store.objects()) {
      if (RUNS[run.kind] === undefined || isOver(run) || isOdd(run)) continue;
      const seconds = durations[RUNS[run.kind] ?? ''] ?? 0;
      const created = Date.parse(run.metadata.creationTimestamp ?? '') / 1000;
      const planned = created + Math.max(1, seconds);
      const over = planned <= from ? from + Math.max(1, seconds) : planned;
      if (over > tick) continue;
      if (run.metadata.deletionTimestamp !== undefined) store.remove(keyOf(run));
      else {
        store.edit(keyOf(run), (old) => ({
          ...old,
          status: endStatus(old, end, formatInstant(instant(over))),
        }));
        const owner = byUid.get(ownerOf(run));
        if (owner !== undefined) owner.ends += 1;
      }
    }
    const observed = await observe(store);
    const reconciliation = reconcile({ observed, kinds: KINDS, settings, now });
    await applyChangeSet(store, reconciliation);
    date(store, reconciliation, now);
    for (const { key, verdict, changes } of reconciliation.changeSet.schedules) {
      const log = logs.get(keyText(key));
      const entry = reconciliation.entries.get(keyId(key));
      if (entry === undefined || log === undefined) continue;
      const { decision, kind } = entry;
      const skips = decision.state === 'held' && kind.rules.heldSlots === 'consumed';
      noteVerdict(log, verdict, 'timing' in decision ? decision.timing : undefined, now, skips);
      const creates = changes.filter(({ verb }) => verb === 'create');
      if (creates.length > 0 && verdict.slot !== undefined && log.startedSlot !== verdict.slot) {
        log.starts.push(startText(verdict.slot, now));
        log.startedSlot = verdict.slot;
      }
      log.runs += creates.length;
      log.replaced += changes.filter(
        (change) =>
          change.verb === 'delete' && change.reason === 'Replaced' && change.key.kind === kind.run.kind,
      ).length;
    }
  }
  return Object.fromEntries(
    [...logs].map(([name, log]) => {
      const { starts, missed, open, runs, replaced, heldTicks, ends: ended } = log;
      const pending =
        open === undefined
          ? ''
          : missedText({ fate: open.code, first: open.slot, last: open.slot, count: 1 });
      const shown: ScheduleSummary = {
        starts,
        missed: missed.map(missedText),
        pending,
        runs,
        replaced,
        heldSeconds: heldTicks.reduce((sum, tick) => sum + Math.min(60, until - tick), 0),
        ends: ended,
      };
      return [name, shown];
    }),
  );
}
