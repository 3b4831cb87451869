/**
 * Formatting helpers for the lines of the weekly summary. Times are in UTC. Names and causes come from the cluster, so
 * they pass through `inert`, which shortens them and breaks mentions such as `@channel`. `quote` then formats them for
 * the chat.
 */

import { plural } from '#core/text/plural.ts';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import type { Quote } from '#health/render/notify/entry-text.ts';
import { inert } from '#health/render/notify/inert.ts';
import type { Harm } from '#health/week/incidents.ts';
import type { ScheduleWeek } from '#health/week/schedule-week.ts';
import { type Cause, causeText, withoutUsualReason } from '#kubernetes/pods/cause.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';

export function dayOf(time: Instant): string {
  return formatInstant(time).slice(0, 10);
}

export function clockOf(time: Instant): string {
  return formatInstant(time).slice(11, 16);
}

export function dayAndClockOf(time: Instant): string {
  return `${dayOf(time)} ${clockOf(time)}`;
}

/** Such as `CronJob shop/report`. It is not masked, because masking would mistake generated names for secrets. */
export function nameOf(
  { key: { kind, namespace, name }, isMuted }: Pick<ScheduleWeek, 'key' | 'isMuted'>,
  quote: Quote,
): string {
  const text = quote(inert(escapeText(`${kind} ${namespace === '' ? '' : `${namespace}/`}${name}`)));
  return isMuted ? `${text} (muted)` : text;
}

/** An indented line such as `Cause: ...` for each text that is set. Each begins with a line break. */
export function detailLines(
  label: string,
  texts: readonly (string | undefined)[],
  quote: Quote,
): readonly string[] {
  return texts.flatMap((text) => (text ? `\n    ${label}: ${quote(inert(maskedText(text)))}` : []));
}

/** Drops the prefix `BackoffLimitExceeded`, which nearly every failure has. */
export function briefCause(cause: Cause | undefined): string | undefined {
  return causeText(withoutUsualReason(cause));
}

/** Such as `['2 runs failed']`, or an empty list for a count of 0. */
export function counted(count: number, one: string, many: string): readonly string[] {
  return count === 0 ? [] : [plural(count, one, many)];
}

export function harmFacts({ failed, lost, stuck }: Harm): readonly string[] {
  return [
    ...counted(failed, 'run failed', 'runs failed'),
    ...counted(lost, 'slot lost', 'slots lost'),
    ...counted(stuck, 'run stuck', 'runs stuck'),
  ];
}

/** Lists up to `limit` items, and counts the others, as in `a, b and 3 more`. */
export function firstFew<T>(items: readonly T[], limit: number, textOf: (item: T) => string): string {
  const shown = items.slice(0, limit).map(textOf).join(', ');
  return items.length > limit ? `${shown} and ${plural(items.length - limit, 'more', 'more')}` : shown;
}
