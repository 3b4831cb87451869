import { codeSpan } from './code.ts';
import { escapeMarkdown } from './escape-markdown.ts';

/** Renders a message. Values that it quotes in backticks become inline code, and the rest stays text. */
export function messageMarkdown(message: string): string {
  return message
    .split(/(?<=^|[ (])`([^`]+)`(?=$|[ ,.;:)])/)
    .map((part, index) =>
      index % 2 === 1
        ? codeSpan(part)
        : part.replace(/\S(?:.*\S)?/s, escapeMarkdown).replace(/^\s+|\s+$/g, ' '),
    )
    .join('')
    .trim();
}
