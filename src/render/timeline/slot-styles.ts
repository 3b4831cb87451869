import type { SlotOutcome } from '#analysis/history/records.ts';
import type { SlotCode, TimelineSlot } from '#analysis/timeline/slots.ts';
import type { RunPhase } from '#core/run/phase.ts';
import type { ColorRole } from '#render/text/palette.ts';

/** The appearance of a slot outcome. A letter and a label make it readable without colour. */
export interface SlotStyle {
  /** The CSS class suffix. */
  readonly id: string;
  readonly letter: string;
  /** Replaces the letter in HTML and SVG. */
  readonly symbol: string;
  readonly label: string;
  readonly tone: ColorRole;
  /** The highest weight wins if slots overlap. */
  readonly weight: number;
}

const SYMBOLS: Readonly<Record<string, string>> = {
  foretold: '',
  observed: '',
  suspended: 'II',
  settled: '–',
  ran: '✓',
  works: '⋯',
  'ended-badly': '✕',
  fired: '►',
  empty: '∅',
  held: '⋯',
  superseded: '»',
  deferred: '→',
  skipped: '»',
};

function look(id: string, letter: string, label: string, tone: ColorRole, weight: number): SlotStyle {
  return { id, letter, symbol: SYMBOLS[id] ?? '!', label, tone, weight };
}

const UPCOMING = look('foretold', 'o', 'upcoming', 'accent', 1);
const OBSERVED = look('observed', 'b', 'upcoming, managed by another controller', 'accent', 1);
const SUSPENDED = look('suspended', 'P', 'suspended', 'faint', 2);
const SETTLED = look('settled', '-', 'past, no run found', 'faint', 0);
const RAN = look('ran', 'R', 'ran', 'good', 3);
const RUNNING = look('works', 'W', 'running', 'accent', 4);
const ENDED = look('ended-badly', 'X', 'its run failed', 'bad', 9);
const FIRED = look('fired', 'F', 'fires now', 'accent', 5);
const EMPTY = look('empty', 'N', 'nothing to start', 'warning', 5);
const HELD = look('held', 'H', 'held', 'warning', 6);
const EXPIRED = look('expired', 'E', 'expired', 'warning', 7);
const SUPERSEDED = look('superseded', 'S', 'superseded', 'warning', 5);
const MISSED = look('missed', 'M', 'missed', 'bad', 8);
const SKIPPED = look('skipped', 'K', 'skipped', 'faint', 2);
const DEFERRED = look('deferred', 'D', 'deferred', 'warning', 6);
const CONFLICT = look('conflict', 'C', 'its name is taken', 'bad', 8);
const BLOCKED = look('blocked', 'U', 'cannot be started', 'bad', 8);

/** In legend order. */
export const SLOT_STYLES: readonly SlotStyle[] = [
  UPCOMING,
  OBSERVED,
  SUSPENDED,
  RAN,
  RUNNING,
  ENDED,
  MISSED,
  SKIPPED,
  FIRED,
  HELD,
  EXPIRED,
  SUPERSEDED,
  DEFERRED,
  EMPTY,
  CONFLICT,
  BLOCKED,
  SETTLED,
];

const BY_PHASE: Readonly<Record<RunPhase, SlotStyle>> = {
  failed: ENDED,
  pending: RUNNING,
  running: RUNNING,
  unknown: RUNNING,
  succeeded: RAN,
  inert: SETTLED,
};

const BY_OUTCOME: Readonly<Record<SlotOutcome, SlotStyle | undefined>> = {
  succeeded: RAN,
  failed: ENDED,
  running: RUNNING,
  missed: MISSED,
  skipped: SKIPPED,
  unknown: undefined,
};

const BY_CODE: Readonly<Record<SlotCode, SlotStyle>> = {
  foretold: UPCOMING,
  observed: OBSERVED,
  suspended: SUSPENDED,
  settled: SETTLED,
  waiting: SETTLED,
  ran: SETTLED,
  fired: FIRED,
  empty: EMPTY,
  held: HELD,
  expired: EXPIRED,
  superseded: SUPERSEDED,
  deferred: DEFERRED,
  failed: DEFERRED,
  conflict: CONFLICT,
  invalid: BLOCKED,
  unreadable: BLOCKED,
  deleting: BLOCKED,
};

/** The recorded outcome comes first, because it includes the runs that were deleted. */
export function slotStyleOf({
  code,
  phase,
  outcome,
}: Pick<TimelineSlot, 'code' | 'phase' | 'outcome'>): SlotStyle {
  return (outcome && BY_OUTCOME[outcome]) ?? (phase ? BY_PHASE[phase] : BY_CODE[code]);
}

export function mostImportantStyle(looks: readonly SlotStyle[]): SlotStyle {
  return looks.reduce((best, one) => (one.weight > best.weight ? one : best), looks[0] ?? SETTLED);
}
