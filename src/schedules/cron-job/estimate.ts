import type { Decision, Finding } from '#core/kind/kind.ts';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import type { Timing } from '#core/slot/timing.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { DAY, HOUR } from '#core/time/units.ts';
import { transitionsBetween } from '#core/time/zone.ts';

/** The range in which the built-in controller searches for a slot. */
export interface SearchWindow {
  readonly anchor: Instant;
  readonly now: Instant;
  /** The deadline. If undefined, the range starts at the anchor. */
  readonly seconds: number | undefined;
}

/**
 * Reproduces the built-in controller's search. It starts at now minus the deadline and skips ahead by
 * multiples of the first interval, so it can miss the latest slot of an irregular schedule.
 */
function estimatedSlot(timing: Timing, window: SearchWindow): Instant | undefined {
  const { now } = window;
  const from = searchStart(window);
  // `@every` counts from the start of the search, so with a deadline its slots shift with the current time.
  const walk = timing.kind === 'every' ? { ...timing, anchor: from } : timing;
  const first = firstAfter(walk, from);
  if (first === undefined || first > now) return undefined;
  const second = firstAfter(walk, first);
  if (second === undefined || now < second) return first;
  const gap = second - first;
  const count = Math.floor((now - first) / gap) + 1;
  const probe = instant(first + (count - 2) * gap);
  return latestAtOrBefore(walk, now, probe);
}

/** Finds clock changes that the built-in controller's cron library handles incorrectly. */
function oddTransitions(timing: Timing, around: Instant): readonly Instant[] {
  return transitionsBetween(timing.zone, instant(around - DAY), instant(around + DAY))
    .filter(({ at, before, after }) => {
      const wholeHours = (after - before) % HOUR === 0;
      const local = (((at + before) % DAY) + DAY) % DAY;
      const skipsMidnight = after > before && (local === 0 || local + (after - before) > DAY);
      return !wholeHours || skipsMidnight || local % HOUR !== 0;
    })
    .map(({ at }) => at);
}

function finding(what: string, why: string): Finding {
  return { code: 'KubernetesMayDiffer', severity: 'note', path: ['spec', 'schedule'], what, why };
}

function slotText(slot: Instant | undefined): string {
  return slot === undefined ? 'no slot' : formatInstant(slot);
}

export function searchStart({ anchor, now, seconds }: SearchWindow): Instant {
  return seconds === undefined ? anchor : instant(Math.max(anchor, now - seconds));
}

function clockNotes(timing: Timing, instants: readonly (Instant | undefined)[]): Finding[] {
  if (timing.kind === 'every') return [];
  const changes = new Set(instants.flatMap((at) => (at === undefined ? [] : oddTransitions(timing, at))));
  return [...changes].map((at) =>
    finding(
      `the built-in controller mishandles the clock change in ${timing.zone.name} at ${formatInstant(at)}`,
      'it loses or moves slots around changes that are not whole hours or that skip midnight',
    ),
  );
}

/** Warns if the built-in controller may start a different slot than the forecast. */
export function forecastWarnings(decision: Decision, window: SearchWindow): readonly Finding[] {
  if (decision.state === 'waiting') return clockNotes(decision.timing, [window.now, decision.next]);
  if (!('owed' in decision) || decision.state === 'suspended' || decision.state === 'resumed') return [];
  const { state, timing, owed } = decision;
  const wanted = state === 'expired' ? undefined : owed.slot;
  const estimate = estimatedSlot(timing, window);
  const clocks = clockNotes(timing, [owed.slot, owed.next]);
  if (estimate === wanted) return clocks;
  return [
    finding(
      `the built-in controller is expected to find ${slotText(estimate)} although ${slotText(wanted)} is due`,
      'it estimates the latest slot from the first interval after the last slot, or after now minus the deadline',
    ),
    ...clocks,
  ];
}
