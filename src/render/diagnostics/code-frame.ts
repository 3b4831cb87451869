import type { Place } from '#core/object/object.ts';
import { escapeText } from '#render/text/escape-text.ts';

/** Shows the numbered source line with a caret under the column. Long lines are truncated around the caret. */
export function codeFrame(line: string, { line: number, column }: Place, width: number): readonly string[] {
  const gutter = `${number} | `;
  const available = Math.max(20, width - gutter.length - 4);
  const start = column > available ? column - 1 - Math.floor(available / 2) : 0;
  const shown = line.replace(/\r$/, '').slice(start, start + available);
  // Escape the prefix separately, because escapes shift the caret.
  const before = escapeText(shown.slice(0, column - 1 - start));
  const ellipsis = start > 0 ? '…' : '';
  return [
    `${gutter}${ellipsis}${before}${escapeText(shown.slice(column - 1 - start))}`,
    `${' '.repeat(gutter.length - 2)}| ${' '.repeat(ellipsis.length + [...before].length)}^`,
  ];
}
