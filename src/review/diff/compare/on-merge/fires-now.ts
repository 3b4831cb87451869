import type { EditTimer } from '#core/kind/kind-rules.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';

/** Why merging makes a slot due. `added`: a new schedule has runOnCreate or a slot that is already due. */
export const FIRES_NOW_CAUSES = [
  'added',
  'unsuspended',
  'deadline',
  'released',
  'zone',
  'expression',
  'other',
] as const;
export type FiresNowCause = (typeof FIRES_NOW_CAUSES)[number];

/** A slot that is due because of the change. Its run starts at once, unless `startsBy` or `lapsesAt` is set. */
export interface FiresNow {
  readonly slot: Instant;
  readonly lateSeconds: number;
  readonly cause: FiresNowCause;
  readonly runs: readonly ObjectKey[];
  /** An existing schedule certainly gets this run outside its cadence. */
  readonly extra: boolean;
  /** The latest start, if the controller does not react to the edit. */
  readonly startsBy?: Instant;
  /** The slot runs only if something wakes the controller before this time. */
  readonly lapsesAt?: Instant;
  /** A setting that avoids the extra run. */
  readonly prevention?: string;
}

interface Circumstances {
  /** The schedule had slots before, and would not have made this run without the change. */
  readonly isAdditional: boolean;
  /** Set if the edit only sets a timer in the controller. */
  readonly timer: EditTimer | undefined;
  readonly oldNext: Instant | undefined;
  readonly newNext: Instant | undefined;
  readonly deadlineSeconds?: number | undefined;
  readonly prevention: string | undefined;
}

type DueRun = Pick<FiresNow, 'slot' | 'lateSeconds' | 'cause' | 'runs'>;

/** A run that starts this soon after its slot is on its cadence. */
const ON_TIME_SECONDS = 300;

/** The timer of the old expression, or a resync, must wake the controller before the slot is superseded or expires. */
function delayedStart(
  { slot, lateSeconds }: DueRun,
  { resyncSeconds }: EditTimer,
  { oldNext, newNext, deadlineSeconds = Number.POSITIVE_INFINITY }: Circumstances,
): Pick<FiresNow, 'startsBy' | 'lapsesAt'> {
  const end = Math.min(newNext ?? Number.POSITIVE_INFINITY, slot + deadlineSeconds);
  const wakes = Math.min(oldNext ?? Number.POSITIVE_INFINITY, slot + lateSeconds + resyncSeconds);
  return wakes < end ? { startsBy: instant(wakes) } : { lapsesAt: instant(end) };
}

/** Works out when the run of a due slot starts, and whether it is an extra run. */
export function firesNowOf(due: DueRun, circumstances: Circumstances): FiresNow {
  const { isAdditional, timer, prevention } = circumstances;
  const start = timer === undefined ? {} : delayedStart(due, timer, circumstances);
  const delay = start.startsBy === undefined ? due.lateSeconds : start.startsBy - due.slot;
  const extra = isAdditional && start.lapsesAt === undefined && delay > ON_TIME_SECONDS;
  return { ...due, ...start, extra, ...(extra && prevention !== undefined && { prevention }) };
}

export function startsAtOnce({ startsBy, lapsesAt }: FiresNow): boolean {
  return startsBy === undefined && lapsesAt === undefined;
}
