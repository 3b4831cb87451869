/** Reduces a container's log to the few lines that state its error. */

import { plainLine } from './json-line.ts';
import { visibleOutput, withoutArguments } from './log-text.ts';

const MAX_ERRORS = 3;
const MAX_LINE_LENGTH = 240;
const MAX_LENGTH = 500;
/** This bounds the time for a line. Its middle is never shown. */
const MAX_READ_LENGTH = 4000;

const ERROR_WORD =
  /error|exception|fatal|panic|fail|denied|refused|forbidden|unauthori[sz]ed|invalid|unable|unreachable|unexpected|cannot|can't|could ?n[o']t|not found|no such|no space|timed? ?out|exceeded|killed|abort|caused by|critical|\berr\b|\bdied?\b/i;
/** A line with a log level below a warning, such as `INFO errors=0`. */
const NO_ERROR =
  /^\W*(?:[\d:.,TZ/+ -]{8,}\W*)?(?:INFO|DEBUG|TRACE)\b|\blevel"?[=:] ?"?(?:info|debug|trace)\b/i;
const WARNING = /^\W*(?:[\d:.,TZ/+ -]{8,}\W*)?WARN(?:ING)?\b|\blevel=warn/i;
/** A stack frame or quoted source code is indented. The cause of an error can be indented too. */
const DETAIL = /^\s+(?!\s|\[?caused?\b)/i;
/** The parts of a stack trace that PHP, Go, Rust and Python do not indent. */
const FRAME =
  /^#\d+ |^goroutine \d+ \[|^[\w./*()-]+\.[\w.[\]]+\(.*\)$|^note: .*BACKTRACE|^Traceback |^The above exception |^During handling |^Stack trace:/;

/** Before an uncaught error, Node prints its place, its line of source code, and a caret. */
const NODE_SOURCE = /^\S.*:\d+\n.*\n[ \t]*\^+[ \t]*$/gm;

/** An error that ends with a colon continues on the next line. */
function joinContinuations(lines: readonly string[]): readonly string[] {
  const continuesAfter = (index: number): boolean => {
    const [line = '', next = ''] = [lines[index], lines[index + 1]];
    const isFrame = FRAME.test(line) || FRAME.test(next) || /^\s+at /.test(next);
    return next !== '' && line.trimEnd().endsWith(':') && ERROR_WORD.test(line) && !isFrame;
  };
  return lines.flatMap((line, index) => {
    if (continuesAfter(index)) return `${line} ${lines[index + 1]}`;
    return continuesAfter(index - 1) ? [] : line;
  });
}

/** Cuts out the middle, because a long line may have its error at either end. */
function shortened(line: string, length: number): string {
  if (line.length <= length) return line;
  const end = Math.floor(length / 3);
  return `${line.slice(0, length - end - 1)}…${line.slice(-end)}`.toWellFormed();
}

function shownLine(line: string): string {
  const text = shortened(line.replace(/\s+/g, ' ').trim(), MAX_READ_LENGTH);
  return shortened(withoutArguments(text), MAX_LINE_LENGTH);
}

/** Keeps the last of the lines that differ only in numbers, such as those of retries. */
function withoutRepeats(lines: readonly string[]): readonly string[] {
  const byForm = new Map(lines.map((line, index) => [line.replace(/\d+/g, '0'), index]));
  const kept = new Set(byForm.values());
  return lines.filter((_, index) => kept.has(index));
}

function isError(line: string): boolean {
  return ERROR_WORD.test(line) && !NO_ERROR.test(line);
}

function lengthOf(lines: readonly string[]): number {
  return lines.join('').length;
}

/**
 * Returns the last lines with an error, then such warnings, and the last line of all if it fits. Without an error, it
 * returns the last lines.
 * It masks before it cuts, because a cut can hide what marks a secret.
 */
export function errorLines(log: string): readonly string[] {
  const visible = visibleOutput(log.split('\n').map(plainLine).join('\n'))
    .replace(NODE_SOURCE, '')
    .split('\n');
  const all = joinContinuations(visible.filter((line) => /[\p{L}\d]/u.test(line)));
  const statements = all.filter((line) => !DETAIL.test(line) && !FRAME.test(line));
  const lines = statements.length > 0 ? statements : all;
  const errors = withoutRepeats(statements.filter(isError));
  const candidates = errors.length > 0 ? errors : lines;
  const warnings = errors.filter((line) => WARNING.test(line));
  // Warnings and earlier lines give way first.
  const kept = [...warnings, ...candidates.filter((line) => !warnings.includes(line))].slice(-MAX_ERRORS);
  while (lengthOf(kept.map(shownLine)) > MAX_LENGTH) kept.shift();
  const isWarning = (line: string): number => Number(warnings.includes(line));
  const chosen = kept.sort((a, b) => isWarning(a) - isWarning(b)).map(shownLine);
  const withLast = [...new Set([...chosen, ...lines.slice(-1).map(shownLine)])];
  return lengthOf(withLast) > MAX_LENGTH ? chosen : withLast;
}

/** Whether the lines of a log say more than its container's termination message. */
export function addsToMessage(lines: readonly string[], message: string): boolean {
  const known = errorLines(message);
  return lines.some((line) => !known.includes(line) && (isError(line) || line === lines.at(-1)));
}
