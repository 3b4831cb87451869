import { escapeText } from '#render/text/escape-text.ts';

/** Escapes invisible characters and `<!--`, so that only Minutehand's marker is an HTML comment. */
export function escapeCommentLine(text: string): string {
  return escapeText(text).replaceAll('<!--', '<\\x21--');
}

/** Truncates to `most` code units with an ellipsis, without splitting a surrogate pair. */
export function truncateCodeUnits(text: string, most: number): string {
  if (text.length <= most) return text;
  const cut = text.slice(0, Math.max(0, most - 1));
  return `${cut.replace(/[\uD800-\uDBFF]$/, '')}…`;
}
