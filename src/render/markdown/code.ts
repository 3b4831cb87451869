import { escapeCommentLine } from './inert.ts';

function longestRun(text: string): number {
  return Math.max(0, ...(text.match(/`+/g) ?? []).map((run) => run.length));
}

/** Renders any text as inline code. `table` escapes pipes separately. */
export function codeSpan(text: string): string {
  const shown = escapeCommentLine(text);
  // Markdown has no empty code span.
  if (shown.trim() === '') return '`""`';
  const fence = '`'.repeat(longestRun(shown) + 1);
  const pad = /^[ `]|[ `]$/.test(shown) ? ' ' : '';
  return `${fence}${pad}${shown}${pad}${fence}`;
}

/** Inline code for use inside HTML, such as a `details` summary, where backticks have no effect. */
export function htmlCode(text: string): string {
  const shown = escapeCommentLine(text).replace(/[!-,.:-@[-`{-~]/g, (mark) => `&#${mark.codePointAt(0)};`);
  return `<code>${shown}</code>`;
}

export function diffBlock(text: string): string {
  return codeBlock(text, 'diff');
}

/** The fence is longer than any backtick run in the text, so the text cannot close it. */
export function codeBlock(text: string, language: 'diff' | 'text'): string {
  const lines = text.replace(/(?:\r\n|\n|\r)$/, '').split(/\r\n|\n|\r/);
  const shown = lines.map(escapeCommentLine).join('\n');
  const fence = '`'.repeat(Math.max(3, longestRun(shown) + 1));
  return `${fence}${language}\n${shown}\n${fence}\n`;
}
