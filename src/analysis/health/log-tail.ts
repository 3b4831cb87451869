/** Reduces the end of a container's log to a few lines that are safe to store and to send. */

import { maskLog } from './mask-log.ts';

const MAX_LINES = 5;
const MAX_LINE_LENGTH = 240;
const MAX_LENGTH = 500;

/** Colours and cursor movements (CSI), and titles and links (OSC). */
// biome-ignore lint/suspicious/noControlCharactersInRegex: terminal sequences consist of control characters
const TERMINAL_SEQUENCE = /\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\x07\x1b\n]*(?:\x07|\x1b\\)?|[ -/]*[0-~])/g;
/** A stack frame of Java, JavaScript, .NET, Ruby, PHP or Go. These languages print the error before the frames. */
const FRAME = /^\s+(?:at \S|from \S+:\d+|\.\.\. \d+ )|^#\d+ (?:\/|\{main\}|\[internal)|^goroutine \d+ \[/;
/** The second line of a Go frame. The first is the call. */
const GO_POSITION = /^\t\S+\.go:\d+/;

/** A progress bar redraws its line after each carriage return, so a terminal shows only the last part. */
function visibleLine(line: string): string {
  const shown = line.split('\r').findLast((part) => part.trim() !== '') ?? '';
  return shown.replace(/(?!\t)\p{Cc}/gu, ' ').replace(/\p{Cf}/gu, '');
}

/** The last line always stays. */
function withoutFrames(lines: readonly string[]): readonly string[] {
  return lines.filter((line, index) => {
    const next = lines[index + 1];
    return next === undefined || !(FRAME.test(line) || GO_POSITION.test(line) || GO_POSITION.test(next));
  });
}

/** Cuts out the middle, because a long line may have its error at either end. */
function shortened(line: string): string {
  const text = line.replace(/\s+/g, ' ').trim();
  if (text.length <= MAX_LINE_LENGTH) return text;
  const half = MAX_LINE_LENGTH / 2;
  return `${text.slice(0, half - 1)}…${text.slice(-half)}`.toWellFormed();
}

/** Returns the last lines, oldest first. It masks before it cuts, because a cut can hide what marks a secret. */
export function lastLines(log: string): readonly string[] {
  const visible = log.replace(TERMINAL_SEQUENCE, '').split('\n').map(visibleLine).join('\n');
  const lines = maskLog(visible)
    .split('\n')
    .filter((line) => line.trim() !== '');
  const kept = withoutFrames(lines).slice(-MAX_LINES).map(shortened);
  while (kept.join('').length > MAX_LENGTH) kept.shift();
  return kept;
}

/** Whether the termination message already ends as the log does. */
export function repeatsMessage(lines: readonly string[], message: string): boolean {
  const last = lines.at(-1);
  return last !== undefined && lastLines(message).at(-1) === last;
}
