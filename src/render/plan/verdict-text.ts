import type { Verdict } from '#core/model/verdict.ts';
import { listed, plural } from '#core/text/plural.ts';
import { distanceText, spanText } from '#core/text/span-text.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Zone } from '#core/time/zone.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { momentText } from '#render/text/moment-text.ts';
import { VERDICT_STYLES } from './verdict-style.ts';

/** Context for formatting a verdict's times. */
export interface VerdictView {
  readonly now: Instant;
  /** The schedule's zone. If undefined, only UTC is shown. */
  readonly zone: Zone | undefined;
}

/** A labelled line of escaped text. */
export interface Fact {
  readonly label: string;
  readonly text: string;
}

/** Formats the next slot and the time until it, or states that there is none. */
export function nextText(verdict: Verdict, view: VerdictView): string {
  const next = nextSlotOf(verdict);
  if (next === undefined) return 'none';
  const until = verdict.nextUntil ?? verdict.foreseen?.nextUntil;
  if (until !== undefined) {
    const range = `between ${momentText(next, view.zone)} and ${momentText(until, view.zone)}`;
    return `${range}, determined once the object has a uid`;
  }
  return `${momentText(next, view.zone)}, ${distanceText(next - view.now)}`;
}

function slotFact({ slot, lateSeconds = 0, code, superseded }: Verdict, view: VerdictView): Fact[] {
  if (slot === undefined) return [];
  const lateness = lateSeconds === 0 ? 'on time' : `${spanText(lateSeconds)} late`;
  const late =
    code === 'held' ? `held for ${spanText(lateSeconds + slot - (superseded?.oldest ?? slot))}` : lateness;
  const beyond = code === 'expired' ? ', beyond its deadline' : '';
  return [{ label: 'slot', text: `${momentText(slot, view.zone)}, ${late}${beyond}` }];
}

function supersededFact({ superseded }: Verdict, view: VerdictView): Fact[] {
  if (superseded === undefined) return [];
  const oldest = superseded.count === 1 ? 'due' : 'the oldest due';
  const text = `${plural(superseded.count, 'older slot')}, ${oldest} ${momentText(superseded.oldest, view.zone)}`;
  return [{ label: 'supersedes', text }];
}

function expiredFact({ expired }: Verdict, view: VerdictView): Fact[] {
  if (expired === undefined) return [];
  const oldest = expired.count === 1 ? 'due' : 'the oldest due';
  const text = `${plural(expired.count, 'older slot')} beyond the deadline, ${oldest} ${momentText(expired.oldest, view.zone)}`;
  return [{ label: 'expired', text }];
}

function runsFact({ code, runs = [] }: Verdict): Fact[] {
  return runs.length === 0
    ? []
    : [{ label: VERDICT_STYLES[code].runsLabel, text: listed(runs.map(escapeText)) }];
}

function forecastFacts({ actor, foreseen }: Verdict, view: VerdictView): Fact[] {
  if (foreseen === undefined) return [];
  const who = `${escapeText(actor ?? 'another controller')}; Minutehand only observes it`;
  return [
    { label: 'managed by', text: who },
    { label: 'forecast', text: foreseen.code },
    ...verdictFacts(foreseen, view),
  ];
}

/** Describes the verdict's current slot. */
export function verdictFacts(verdict: Verdict, view: VerdictView): readonly Fact[] {
  const { detail } = verdict;
  return [
    ...slotFact(verdict, view),
    ...supersededFact(verdict, view),
    ...expiredFact(verdict, view),
    ...runsFact(verdict),
    ...(detail === undefined ? [] : [{ label: 'because', text: maskedText(detail) }]),
    ...forecastFacts(verdict, view),
  ];
}

export function nextSlotOf(verdict: Verdict): Instant | undefined {
  return verdict.next ?? verdict.foreseen?.next;
}
