import type { RunPhase } from '#core/run/phase.ts';
import type { SlotCode, TimelineSlot } from '#explain/timeline/slots.ts';
import type { SlotOutcome } from '#health/history/records.ts';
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

/** In legend order. */
const STYLES = {
  upcoming: { id: 'upcoming', letter: 'o', symbol: '', label: 'upcoming', tone: 'accent', weight: 1 },
  observed: {
    id: 'observed',
    letter: 'b',
    symbol: '',
    label: 'upcoming, run by its own controller',
    tone: 'accent',
    weight: 1,
  },
  suspended: { id: 'suspended', letter: 'P', symbol: 'II', label: 'suspended', tone: 'faint', weight: 2 },
  ran: { id: 'ran', letter: 'R', symbol: '✓', label: 'ran', tone: 'good', weight: 3 },
  running: { id: 'running', letter: 'W', symbol: '⋯', label: 'running', tone: 'accent', weight: 4 },
  failed: { id: 'failed', letter: 'X', symbol: '✕', label: 'its run failed', tone: 'bad', weight: 9 },
  missed: { id: 'missed', letter: 'M', symbol: '!', label: 'missed', tone: 'bad', weight: 8 },
  skipped: { id: 'skipped', letter: 'K', symbol: '»', label: 'skipped', tone: 'faint', weight: 2 },
  fired: { id: 'fired', letter: 'F', symbol: '►', label: 'fires now', tone: 'accent', weight: 5 },
  held: { id: 'held', letter: 'H', symbol: '⋯', label: 'held', tone: 'warning', weight: 6 },
  expired: { id: 'expired', letter: 'E', symbol: '!', label: 'expired', tone: 'warning', weight: 7 },
  superseded: { id: 'superseded', letter: 'S', symbol: '»', label: 'superseded', tone: 'warning', weight: 5 },
  deferred: { id: 'deferred', letter: 'D', symbol: '→', label: 'deferred', tone: 'warning', weight: 6 },
  empty: { id: 'empty', letter: 'N', symbol: '∅', label: 'nothing to start', tone: 'warning', weight: 5 },
  conflict: { id: 'conflict', letter: 'C', symbol: '!', label: 'its name is taken', tone: 'bad', weight: 8 },
  blocked: { id: 'blocked', letter: 'U', symbol: '!', label: 'cannot be started', tone: 'bad', weight: 8 },
  settled: { id: 'settled', letter: '-', symbol: '–', label: 'past, no run found', tone: 'faint', weight: 0 },
} satisfies Record<string, SlotStyle>;

export const SLOT_STYLES: readonly SlotStyle[] = Object.values(STYLES);

const BY_PHASE: Readonly<Record<RunPhase, SlotStyle>> = {
  failed: STYLES.failed,
  pending: STYLES.running,
  running: STYLES.running,
  unknown: STYLES.running,
  succeeded: STYLES.ran,
  inert: STYLES.settled,
};

const BY_OUTCOME: Readonly<Record<SlotOutcome, SlotStyle | undefined>> = {
  succeeded: STYLES.ran,
  failed: STYLES.failed,
  running: STYLES.running,
  missed: STYLES.missed,
  skipped: STYLES.skipped,
  unknown: undefined,
};

const BY_CODE: Readonly<Record<SlotCode, SlotStyle>> = {
  // The code of an upcoming slot in the released JSON output.
  foretold: STYLES.upcoming,
  observed: STYLES.observed,
  suspended: STYLES.suspended,
  settled: STYLES.settled,
  waiting: STYLES.settled,
  ran: STYLES.settled,
  fired: STYLES.fired,
  empty: STYLES.empty,
  held: STYLES.held,
  expired: STYLES.expired,
  superseded: STYLES.superseded,
  deferred: STYLES.deferred,
  failed: STYLES.deferred,
  conflict: STYLES.conflict,
  invalid: STYLES.blocked,
  unreadable: STYLES.blocked,
  deleting: STYLES.blocked,
};

/** The recorded outcome comes first, because it includes the runs that were deleted. */
export function slotStyleOf(slot: Pick<TimelineSlot, 'code' | 'phase' | 'outcome'>): SlotStyle {
  const { code, phase, outcome } = slot;
  return (outcome && BY_OUTCOME[outcome]) ?? (phase ? BY_PHASE[phase] : BY_CODE[code]);
}

export function isUpcoming(style: SlotStyle): boolean {
  return style === STYLES.upcoming;
}

export function isSuspended(style: SlotStyle): boolean {
  return style === STYLES.suspended;
}

/** Whether the mark is drawn as an outline, because the slot has no run to show. */
export function isHollow(style: SlotStyle): boolean {
  const { upcoming, observed, suspended, settled } = STYLES;
  return style === upcoming || style === observed || style === suspended || style === settled;
}

export function mostImportantStyle(looks: readonly SlotStyle[]): SlotStyle {
  return looks.reduce((best, one) => (one.weight > best.weight ? one : best), looks[0] ?? STYLES.settled);
}
