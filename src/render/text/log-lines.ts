import type { LogTail } from '#core/model/container-log.ts';
import { maskedText } from './masked-text.ts';
import { wrap } from './wrap.ts';

/** Safe for a terminal. The lines are masked again, because anyone who can write the run history can supply them. */
export function escapedLogLines(tail: LogTail | undefined): readonly string[] {
  return tail?.lines.map(maskedText) ?? [];
}

/** Quotes the lines with a bar, so that they cannot be mistaken for Minutehand's own. */
export function quotedLogLines(tail: LogTail | undefined, indent: number, width: number): readonly string[] {
  const prefix = `${' '.repeat(indent)}| `;
  const available = Math.max(20, width - prefix.length);
  return escapedLogLines(tail).flatMap((line) => wrap(line, available).map((part) => prefix + part));
}
