import { asDecidedEntry } from '#core/forecast/entries.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { CRON_ANNOTATION } from '#core/object/annotations.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import { splitWords } from '#core/slot/blanks.ts';
import type { DiffedSchedule } from '#review/diff/compare/on-merge/merge-effects.ts';

/** A zone prefix applies to the calendar too. */
function withoutZone(expression: string): string {
  return splitWords(expression)
    .filter((word) => !word.includes('TZ='))
    .join(' ');
}

/** Warns about an edit of the spec's expression that leaves the overriding annotation as it was. */
export function overriddenSpecWarnings(
  base: DiffedSchedule | undefined,
  head: DiffedSchedule | undefined,
  source: SourcedObject | undefined,
): readonly Diagnostic[] {
  if (head?.entry?.decision?.state === 'badTiming') return [];
  const old = asDecidedEntry(base?.entry)?.schedule.timing.calendar;
  const fresh = asDecidedEntry(head?.entry)?.schedule.timing.calendar;
  if (source === undefined || old?.cron === undefined || fresh?.cron !== old.cron) return [];
  if (withoutZone(old.specExpression) === withoutZone(fresh.specExpression)) return [];
  const warning = diagnosticOf(source, {
    code: 'UnusedValue',
    severity: 'warning',
    path: fresh.specPath,
    what: `the new expression in ${fresh.specPath.join('.')} has no effect, because the annotation ${CRON_ANNOTATION} replaces it`,
    fix: 'edit the annotation, or remove it',
  });
  return [warning];
}
