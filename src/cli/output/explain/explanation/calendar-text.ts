import type { Fact } from '#cli/output/tick/verdict-text.ts';
import { CRON_ANNOTATION } from '#core/object/annotations.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { CalendarExplanation } from '#explain/explanation/calendar-explanation.ts';
import { escapeText } from '#render/text/escape-text.ts';

export function calendarFacts({
  lines,
  seed,
  replaced,
  exclusions,
  current,
}: CalendarExplanation): readonly Fact[] {
  const expressions = lines.map(({ written, resolved }) =>
    resolved === undefined ? written : `${written}, which is ${resolved} for ${seed}`,
  );
  const facts = [{ label: 'schedule', text: expressions.join('; ') }];
  if (replaced !== undefined)
    facts.push({ label: 'spec', text: `${replaced}, replaced by ${CRON_ANNOTATION}` });
  if (exclusions.length > 0) facts.push({ label: 'except', text: exclusions.join('; ') });
  if (current !== undefined) {
    const end = current.until === undefined ? 'without an end' : `until ${formatInstant(current.until)}`;
    facts.push({ label: 'excluded', text: `now, by ${current.text}, ${end}` });
  }
  return facts.map(({ label, text }) => ({ label, text: escapeText(text) }));
}
