import type { KubeObject } from '#core/object/object.ts';
import { secondsOf } from '#test/system/properties/support/expected.ts';
import { baseAt, type DueWindow, dueSlotsAfter, dueSlotsFrom, nextSlot, type When } from './owing.ts';
import { type Plan, planOf } from './plan.ts';
import { isStale, whenOf } from './resolve.ts';
import {
  isMarked,
  isOwn,
  isQueued,
  isTerminating,
  isUnfinished,
  ownerOf,
  ownRuns,
  phaseOf,
  policyOf,
  recordedAt,
  type ScheduleState,
  slotOf,
  targetOf,
} from './scene.ts';

/** The grace period in seconds. */
const GRACE = 90;

export type Hold = 'BlockedOnUnreadableRun' | 'OtherRunActive' | 'WaitingForRepositorySlot' | 'RunActive';

/** The expected result of a fault-free tick for one schedule, computed independently of the code under test. */
export interface Expected {
  readonly verdict: string;
  readonly slot: number | undefined;
  /** Names of the Snapshots to be created. */
  readonly creates: readonly string[];
  readonly victims: readonly string[];
  /** `status.nextSchedule.at` and `status.lastSchedule.at` afterwards. */
  readonly pin: number | undefined;
  readonly last: number | undefined;
  readonly hold: Hold | undefined;
  /** The slot that stays due because some of its runs are still missing. */
  readonly open: number | undefined;
}

/** A schedule's due slots and timing. */
export interface Due extends DueWindow {
  readonly when: When;
  /** Whether this is the runOnCreate run. */
  readonly first: boolean;
  /** Whether the pin is recomputed without firing. */
  readonly repins: boolean;
  /** The newest slot after the pin that has one of our runs, but whose status write was lost. */
  readonly proved: number | undefined;
}

function createdAt(scene: ScheduleState): number {
  return secondsOf(scene.schedule.metadata.creationTimestamp) ?? Number.NaN;
}

/** The newest slot with a run of ours. A run that is deleted before it finishes does not count. */
function provedFrom(scene: ScheduleState, anchor: number, except?: number): number | undefined {
  const slots = ownRuns(scene)
    .filter((run) => isMarked(run) && !(isTerminating(run) && isUnfinished(run)))
    .flatMap((run) => slotOf(run) ?? [])
    .filter((slot) => slot > anchor && slot !== except);
  return slots.length === 0 ? undefined : Math.max(...slots);
}

function isFirst({ timetable, schedule }: ScheduleState): boolean {
  const untouched =
    recordedAt(schedule, 'nextSchedule') === undefined && recordedAt(schedule, 'lastSchedule') === undefined;
  return timetable.runOnCreate && !timetable.suspend && untouched;
}

const NEVER = Number.NEGATIVE_INFINITY;

/** A slot of an earlier timing stands for all base slots up to it. */
function beyond(when: When, slot: number): When {
  return baseAt(when, slot) === undefined ? { ...when, cutoff: Math.max(when.cutoff ?? 0, slot) } : when;
}

/** Due slots start at the pin, after the last firing, or at the newest slot that ran without being recorded. */
function dueSlotsOf(when: When, pin: number, scene: ScheduleState): DueWindow & Pick<Due, 'proved'> {
  const { now } = scene;
  const last = recordedAt(scene.schedule, 'lastSchedule') ?? NEVER;
  const proved = provedFrom(scene, Math.max(pin - 1, last));
  const rest = last >= pin ? beyond(beyond(when, pin), last) : beyond(when, pin);
  if (proved !== undefined) return { ...dueSlotsFrom(rest, proved, false, now), proved };
  // A clock that was set back makes no slot due a second time.
  return { ...(last >= pin ? dueSlotsAfter(rest, last, now) : dueSlotsFrom(when, pin, false, now)), proved };
}

const known = new WeakMap<ScheduleState, Due>();

export function dueOf(scene: ScheduleState): Due {
  const due = known.get(scene) ?? findDue(scene);
  known.set(scene, due);
  return due;
}

function findDue(scene: ScheduleState): Due {
  const { now } = scene;
  const when = whenOf(scene);
  const created = createdAt(scene);
  if (isFirst(scene)) {
    const owing = dueSlotsFrom(when, created, true, now);
    const proved = provedFrom(scene, created - 1);
    const next = created > now ? created : nextSlot(when, now, now)?.at;
    return { ...owing, next, when, first: true, repins: false, proved };
  }
  const pin = recordedAt(scene.schedule, 'nextSchedule');
  if (pin === undefined || isStale(scene, when)) {
    const proved = provedFrom(scene, now);
    const settled = Math.max(now, recordedAt(scene.schedule, 'lastSchedule') ?? NEVER);
    const next = nextSlot(when, Math.max(settled, (proved ?? now) - 1), settled)?.at;
    return { owed: [], next, when, first: false, repins: true, proved };
  }
  if (pin > now)
    return { owed: [], next: pin, when, first: false, repins: false, proved: provedFrom(scene, pin - 1) };
  return { ...dueSlotsOf(when, pin, scene), when, first: false, repins: false };
}

function isLate({ timetable, now }: ScheduleState, slot: number): boolean {
  const { deadline } = timetable;
  if (deadline === undefined) return false;
  return deadline < 0 || now - slot > Math.max(deadline, GRACE);
}

/** Which of a slot's expected runs exist. */
export interface SlotRuns {
  readonly plan: Plan;
  readonly missing: readonly string[];
  readonly existing: readonly string[];
  /** Terminating runs, whose names are not free yet. */
  readonly leaving: readonly string[];
  readonly taken: readonly string[];
}

function censusOf(scene: ScheduleState, slot: number): SlotRuns {
  const plan = planOf(scene, slot);
  const byName = new Map(scene.runs.map((run) => [run.metadata.name, run]));
  const ours = ownRuns(scene).filter((run) => slotOf(run) === slot);
  const isOurs = (run: KubeObject): boolean => ownerOf(run) === scene.uid;
  const isLeaving = (run: KubeObject): boolean => isTerminating(run) && isUnfinished(run);
  // Match runs by target, because their names change when a schedule switches between policyRef and
  // policySelector.
  const found = plan.runs.map((wanted) => {
    const target = [wanted.policy, wanted.claim ?? '', wanted.repository ?? ''].join('/');
    const run = ours.find((one) => targetOf(one) === target) ?? byName.get(wanted.name);
    return { name: wanted.name, run };
  });
  const pick = (test: (run: KubeObject) => boolean): readonly string[] =>
    found.flatMap(({ name, run }) => (run !== undefined && test(run) ? [name] : []));
  return {
    plan,
    missing: found.flatMap(({ name, run }) => (run === undefined ? [name] : [])),
    existing: pick((run) => isOurs(run) && !isLeaving(run)),
    leaving: pick((run) => isOurs(run) && isLeaving(run)),
    taken: pick((run) => !isOurs(run)),
  };
}

interface Gate {
  readonly hold: Hold | undefined;
  readonly victims: readonly string[];
}

const OPEN: Gate = { hold: undefined, victims: [] };

function isEarlier(run: KubeObject, slot: number): boolean {
  const at = slotOf(run) ?? secondsOf(run.metadata.creationTimestamp);
  return at !== undefined && at < slot;
}

/** The concurrency policies, including the precedence of hold reasons. */
export function gateOf(scene: ScheduleState, slot: number, first: boolean): Gate {
  const { timetable, runs, uid } = scene;
  const policy = timetable.concurrency ?? 'Forbid';
  if (policy === 'Allow') return OPEN;
  const targets = new Set(planTargets(scene));
  const others = runs.filter(
    (run) =>
      phaseOf(run) === 'running' &&
      !isTerminating(run) &&
      !isOwn(run, uid, timetable) &&
      targets.has(policyOf(run) ?? ''),
  );
  const own = first ? [] : ownRuns(scene).filter((run) => isUnfinished(run) && !isTerminating(run));
  const active = own.filter((run) => slotOf(run) !== slot && (policy === 'Forbid' || isEarlier(run, slot)));
  if (active.some((run) => phaseOf(run) === 'odd')) return { hold: 'BlockedOnUnreadableRun', victims: [] };
  if (others.length > 0) return { hold: 'OtherRunActive', victims: [] };
  if (policy === 'Forbid') return active.length > 0 ? { hold: 'RunActive', victims: [] } : OPEN;
  if (active.some(isQueued)) return { hold: 'WaitingForRepositorySlot', victims: [] };
  return { hold: undefined, victims: active.map(({ metadata }) => metadata.name).sort() };
}

/** Suspended policies are left out. */
function planTargets({ timetable, authors }: ScheduleState): readonly string[] {
  const { aim } = timetable;
  const names = 'policy' in aim ? [aim.policy] : [...authors.recipes.keys()];
  return names.filter((name) => {
    const recipe = authors.recipes.get(name);
    if ('tier' in aim && recipe?.tier !== aim.tier) return false;
    return authors.leaving.has(name) || recipe?.suspend !== true;
  });
}

function recordedSuspended({ schedule }: ScheduleState): boolean {
  return JSON.stringify(schedule.status ?? {}).includes('"reason":"Suspended"');
}

type SlotOutcome = Pick<Expected, 'verdict'> & Partial<Expected>;

/** The outcome of the latest due slot. The first matching rule wins. */
function slotOutcome(scene: ScheduleState, due: Due, slot: number, kept: number | undefined): SlotOutcome {
  const census = censusOf(scene, slot);
  const { missing, existing, leaving, taken, plan } = census;
  const { next, first } = due;
  const unmet = taken.length + leaving.length + plan.blocked.length;
  const settled = { pin: next, last: slot };
  if (missing.length + unmet === 0 && existing.length > 0) return { verdict: 'fired', ...settled };
  if (!first && recordedSuspended(scene)) return { verdict: 'suspended', pin: next };
  if (!first && isLate(scene, slot)) return { verdict: 'expired', pin: next };
  const waits = { pin: kept, open: slot };
  if (missing.length === 0 && leaving.length > 0) return { verdict: 'held', ...waits };
  if (missing.length === 0 && taken.length > 0) return { verdict: 'conflict', ...waits };
  const { hold, victims } = gateOf(scene, slot, first);
  if (hold !== undefined) return { verdict: 'held', hold, ...waits };
  if (missing.length === 0)
    return unmet > 0 ? { verdict: 'held', ...waits } : { verdict: 'empty', ...settled };
  return collided(scene, { ...census, victims }, unmet > 0 ? waits : settled, waits);
}

/** A partly started slot is not complete, so its missing runs determine the verdict. */
function collided(
  { claimed }: ScheduleState,
  { missing, taken, leaving, plan, victims }: SlotRuns & Pick<Gate, 'victims'>,
  settled: Partial<Expected>,
  waits: Partial<Expected>,
): SlotOutcome {
  // If two schedules need the same run name, the first in name order gets it.
  const creates = missing.filter((name) => !claimed.has(name));
  if (creates.length === 0) return { verdict: 'conflict', ...waits };
  const isTaken = taken.length + missing.length - creates.length > 0;
  const isHeld = plan.blocked.length + leaving.length > 0;
  const verdict = isTaken ? 'conflict' : isHeld ? 'held' : 'fired';
  return { verdict, creates, victims, ...(isTaken ? waits : settled) };
}

/** A pin stays while its slot waits, unless it expires. */
function keptPin(scene: ScheduleState, { owed, first, next }: Due): number | undefined {
  const pin = recordedAt(scene.schedule, 'nextSchedule');
  if (first || owed[0] === undefined || !isLate(scene, owed[0])) return pin;
  return owed.find((at) => !isLate(scene, at)) ?? next;
}

export function expect(scene: ScheduleState): Expected {
  const due = dueOf(scene);
  const { schedule, timetable } = scene;
  const pin = recordedAt(schedule, 'nextSchedule');
  const recorded = recordedAt(schedule, 'lastSchedule');
  const slot = due.owed.at(-1);
  const fate = ((): SlotOutcome => {
    if (timetable.suspend) return { verdict: 'suspended', pin: due.repins ? due.next : pin };
    if (slot === undefined) return { verdict: 'waiting', pin: due.repins ? due.next : pin };
    return slotOutcome(scene, due, slot, keptPin(scene, due));
  })();
  const isOpen = due.proved !== undefined && due.proved === fate.open;
  const anchor = (due.first ? createdAt(scene) : (pin ?? scene.now)) - 1;
  const proved = isOpen ? provedFrom(scene, anchor, fate.open) : due.proved;
  const last = Math.max(...[recorded, proved, fate.last].filter((at) => at !== undefined));
  return {
    slot,
    creates: [],
    victims: [],
    hold: undefined,
    open: undefined,
    pin: undefined,
    ...fate,
    last: Number.isFinite(last) ? last : undefined,
  };
}
