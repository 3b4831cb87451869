import { WRONG_CLOCK_SECONDS } from '#core/kind/anchor.ts';
import type { KubeObject } from '#core/object/object.ts';
import { member, secondsOf } from '#test/system/properties/support/expected.ts';
import {
  type Defaults,
  OWNER_MARK,
  type PolicySettings,
  SCHEDULE_LABEL,
  type ScheduleSettings,
  SLOT_MARK,
} from './objects.ts';

/** The settings at one instant. The models read these, never the objects built from them. */
export interface ClusterSettings {
  /** By the uid of the schedule. */
  readonly timetables: ReadonlyMap<string, ScheduleSettings>;
  readonly recipes: ReadonlyMap<string, PolicySettings>;
  /** Policies under deletion. */
  readonly leaving: ReadonlySet<string>;
  readonly defaults: ReadonlyMap<string, Defaults>;
  readonly claims: ReadonlyMap<string, string>;
  /** A kind that cannot be read in this tick. */
  readonly unread?: string | undefined;
}

/** One schedule as a tick finds it. */
export interface ScheduleState {
  readonly uid: string;
  readonly timetable: ScheduleSettings;
  readonly authors: ClusterSettings;
  readonly schedule: KubeObject;
  /** Every Snapshot. */
  readonly runs: readonly KubeObject[];
  /** Names that schedules before this one create in the same tick. */
  readonly claimed: ReadonlySet<string>;
  readonly now: number;
}

export type Phase = 'waiting' | 'running' | 'ok' | 'failed' | 'aside' | 'odd';

export function phaseOf(run: KubeObject): Phase {
  const phase = member(run.status, 'phase');
  switch (phase) {
    case undefined:
    case 'Pending':
      return 'waiting';
    case 'Running':
      return 'running';
    case 'Succeeded':
    case 'Unchanged':
      return 'ok';
    case 'Failed':
      return 'failed';
    case 'Discovered':
    case 'Deleting':
      return 'aside';
    default:
      return 'odd';
  }
}

export function isTerminating(run: KubeObject): boolean {
  return run.metadata.deletionTimestamp !== undefined;
}

export function isUnfinished(run: KubeObject): boolean {
  return ['waiting', 'running', 'odd'].includes(phaseOf(run));
}

export function isQueued(run: KubeObject): boolean {
  return phaseOf(run) === 'waiting' && JSON.stringify(run.status ?? {}).includes('"WaitingForSlot"');
}

/** The owner's uid from our annotation, or from the controller reference of a run that the operator created. */
export function ownerOf(run: KubeObject): string | undefined {
  const { annotations, ownerReferences } = run.metadata;
  return annotations?.[OWNER_MARK] ?? ownerReferences?.find(({ controller }) => controller === true)?.uid;
}

export function isMarked(run: KubeObject): boolean {
  return run.metadata.annotations?.[SLOT_MARK] !== undefined;
}

const STAMP = /-(\d{4})(\d\d)(\d\d)(\d\d)(\d\d)(\d\d)(?=-|$)/;

/** Runs that the operator created have their slot only in their name. */
export function slotOf(run: KubeObject): number | undefined {
  const marked = secondsOf(run.metadata.annotations?.[SLOT_MARK]);
  if (marked !== undefined || ownerOf(run) === undefined) return marked;
  const [, year, month, day, hour, minute, second] = STAMP.exec(run.metadata.name) ?? [];
  return year === undefined ? undefined : secondsOf(`${year}-${month}-${day}T${hour}:${minute}:${second}Z`);
}

/** Both the schedule label and the owner uid must match. */
export function isOwn(run: KubeObject, uid: string, timetable: ScheduleSettings): boolean {
  return run.metadata.labels?.[SCHEDULE_LABEL] === timetable.name && ownerOf(run) === uid;
}

/** A reset of the anchor deletes the runs of a wrong clock. While they terminate, their times must not return. */
function isDiscarded(run: KubeObject, now: number): boolean {
  const ended = secondsOf(member(member(run.status, 'timing'), 'endTime'));
  const latest = Math.max(slotOf(run) ?? 0, ended ?? 0);
  return isTerminating(run) && latest > now + WRONG_CLOCK_SECONDS;
}

export function ownRuns({ runs, uid, timetable, now }: ScheduleState): readonly KubeObject[] {
  return runs.filter((run) => isOwn(run, uid, timetable) && !isDiscarded(run, now));
}

export function policyOf(run: KubeObject): string | undefined {
  const name = member(member(run.spec, 'policyRef'), 'name');
  return typeof name === 'string' ? name : undefined;
}

/** Identifies what a run backs up, independently of its name. */
export function targetOf(run: KubeObject): string {
  const claim = member(member(member(run.spec, 'source'), 'target'), 'pvc');
  const repository = member(run.spec, 'repository');
  return [policyOf(run), member(claim, 'name') ?? '', member(repository, 'name') ?? ''].join('/');
}

export function endOf(run: KubeObject): number | undefined {
  return (
    secondsOf(member(member(run.status, 'timing'), 'endTime')) ?? secondsOf(run.metadata.creationTimestamp)
  );
}

/** Reads a slot from the status. */
export function recordedAt(schedule: KubeObject | undefined, field: string): number | undefined {
  return secondsOf(member(member(schedule?.status, field), 'at'));
}

/** The policies that a schedule selects, or the one that it names even if that is missing. */
export function targetsOf({ aim }: ScheduleSettings, { recipes }: ClusterSettings): readonly string[] {
  if ('policy' in aim) return [aim.policy];
  return [...recipes].flatMap(([name, { tier }]) => (tier === aim.tier ? [name] : [])).sort();
}

/** The policy, if it exists and is not terminating. */
export function usablePolicy(
  name: string,
  { recipes, leaving }: ClusterSettings,
): PolicySettings | undefined {
  return leaving.has(name) ? undefined : recipes.get(name);
}
