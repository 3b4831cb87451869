/**
 * Finds an entry of a calendar that a comment hides by mistake, so that `validate` can warn of it. An entry is a date,
 * a range or a cron expression. There are two such mistakes:
 * - YAML's `>` joins lines. Two lines become `2027-12-24 # Christmas Eve 2027-12-31 # New Year's Eve`, in which the
 *   second date is part of the first comment.
 * - A `;` is meant to end a comment, as in `2027-12-24 # Christmas Eve; 2027-12-31`.
 */

import { splitWords } from '#core/slot/blanks.ts';
import { type CalendarEntry, commentOf } from './entries.ts';

type IsEntry = (text: string) => boolean;

/** After these words, a date or an expression belongs to the sentence, as in "agreed on 2027-10-05". */
const IN_SENTENCE =
  /^(?:added|after|and|as|at|before|by|changed|e\.g\.|for|formerly|from|in|is|like|not|of|on|or|previously|replaces|see|since|than|through|to|until|updated|was|with)$|:$/i;

/**
 * The entry that these words end with: one word for dates and macros, or five for an expression. `at` is the index of
 * its first word.
 */
function lastEntry(words: readonly string[], isEntry: IsEntry): { text: string; at: number } | undefined {
  const starts = [words.length - 5, words.length - 1].filter((at) => at >= 0);
  return starts.map((at) => ({ text: words.slice(at).join(' '), at })).find(({ text }) => isEntry(text));
}

function beforeNextComment(text: string): string {
  return text.split(/\s#/)[0]?.trim() ?? '';
}

/** Finds the date in a comment such as `# Christmas Eve; 2027-12-31`, where `;` was meant to end the comment. */
function entryAfterSemicolon(comment: string, isEntry: IsEntry): string | undefined {
  const [first = '', ...afterSemicolons] = comment.split(';').map(beforeNextComment);
  // An entry directly after the `#` is turned off on purpose.
  return isEntry(first) ? undefined : afterSemicolons.find(isEntry);
}

/**
 * Finds an entry at the end of a comment, or before a further `#`.
 * @param isSingleLine the whole annotation is one line, so YAML may have joined several
 */
function entryOfJoinedLine(comment: string, isSingleLine: boolean, isEntry: IsEntry): string | undefined {
  // The words between one `#` and the next.
  const pieces = comment.split(/\s#/).map(splitWords);
  // If the annotation has several lines, joining is less likely. An entry then counts only if another `#` follows it,
  // which is true of all pieces but the last.
  const candidates = isSingleLine ? pieces : pieces.slice(0, -1);
  for (const words of candidates) {
    const entry = lastEntry(words, isEntry);
    const wordBefore = entry && words[entry.at - 1];
    // There is no entry, or it follows the `#` directly, and so is turned off on purpose.
    if (wordBefore === undefined) continue;
    // `entryAfterSemicolon` has already judged an entry after a `;`.
    if (IN_SENTENCE.test(wordBefore) || wordBefore.endsWith(';')) continue;
    return entry?.text;
  }
  return undefined;
}

/** Returns the first hidden entry of each line. */
export function hiddenEntries(value: string, isEntry: IsEntry): readonly CalendarEntry[] {
  const isSingleLine = !value.trim().includes('\n');
  return value.split('\n').flatMap((written, index) => {
    const comment = commentOf(written);
    if (comment === undefined) return [];
    const text = entryAfterSemicolon(comment, isEntry) ?? entryOfJoinedLine(comment, isSingleLine, isEntry);
    return text === undefined ? [] : { text, line: index + 1 };
  });
}
