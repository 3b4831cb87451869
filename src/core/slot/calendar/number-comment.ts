import { splitWords } from '#core/slot/blanks.ts';
import type { TimingProblem } from '#core/slot/problem.ts';

/** A further entry or comment may follow the number. */
const ONLY_NUMBER = /^\s*(-?\d+)(?:,\S|\s*$|\s*[;#])/;
/** The end of a field, if that is a weekday without `L` or `#n`. */
const LAST_WEEKDAY = /(?:^|[,-])([a-z]{3}|[0-7])$/i;

/**
 * Rejects `FRI #2`. It would mean every Friday, but only a space separates it from the second Friday.
 * @param comment the text after the `#` that follows the entry
 */
export function numberCommentProblem(
  entry: string,
  comment: string,
): Pick<TimingProblem, 'what' | 'why' | 'fix'> | undefined {
  const number = ONLY_NUMBER.exec(comment)?.[1];
  const weekday = number && LAST_WEEKDAY.exec(splitWords(entry)[4] ?? '')?.[1];
  if (!weekday) return undefined;
  return {
    what: `\`${weekday} #${number}\` can mean \`${weekday}#${number}\`, which is once a month, or every week with the comment "${number}"`,
    why: 'a `#` after a space starts a comment',
    fix: 'remove the space for once a month; for every week, remove the comment, or begin it with a word',
  };
}
