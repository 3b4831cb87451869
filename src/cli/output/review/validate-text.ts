/** The last line of `validate`. */

import type { ValidateDocument } from '#app/review/validate/validate.ts';
import { plural } from '#core/text/plural.ts';
import { escapeText } from '#render/text/escape-text.ts';

export function closingText({ objects, schedules, others }: ValidateDocument, isRepository: boolean): string {
  // A repository's builds and its other objects are checked even if it has no schedule.
  if (objects === 0 && isRepository)
    return 'No schedule was checked: none was rendered from the repository.\n';
  if (objects === 0) return 'Nothing was checked: the input has no readable objects.\n';
  const counts = others.map(
    ({ apiVersion, kind, count }) => `${escapeText(`${kind} (${apiVersion})`)} ${count}`,
  );
  const unknown = others.reduce((sum, { count }) => sum + count, 0);
  const note =
    unknown === 0
      ? ''
      : `; ${plural(unknown, 'object')} of other kinds (metadata only): ${counts.join(', ')}`;
  return `Checked ${plural(schedules, 'schedule')} in ${plural(objects, 'object')}${note}.\n`;
}
