/**
 * Splits the answers to repeated requests for one container's log into lines, and passes on each line once.
 * log-reader.ts repeats a request after a broken connection. A pass reads one answer, which arrives in pieces.
 *
 * A request can start only at a whole second, so answers overlap. If the last line was at 03:00:07.5, the next request
 * starts at 03:00:06. The cursor remembers that line, and the next pass skips everything up to and including it.
 */

import { type Instant, instant, parseInstant } from '#core/time/instant.ts';

/** A longer line is split, so that a log without line ends does not fill the memory. */
const MAX_LINE_LENGTH = 256 * 1024;
/**
 * The most entries in `Position.counts`. If a server sends no timestamps, all lines have the same time, and the map
 * would grow without end. After it has been cleared, a line may be passed on twice.
 */
const MAX_COUNTED_LINES = 10_000;
/** With `timestamps=true`, the kubelet puts this before each line of the container, but not before its own errors. */
const TIMESTAMP = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d) /;
const NANOSECONDS = 1_000_000_000n;

interface StampedLine {
  /** In nanoseconds. */
  readonly time: bigint | undefined;
  readonly text: string;
}

/** The text after the last line end of an answer. */
export interface LogRest {
  readonly text: string;
  /** `unknown`: the server has sent no timestamp at all. */
  readonly source: 'container' | 'kubelet' | 'unknown';
}

/** Reads the answer to one request. */
export interface LogPass {
  /** Returns the new lines that this piece completes, unmasked. */
  readonly push: (piece: string) => readonly string[];
  /** Returns the unfinished last line. It does not move the cursor, because a later answer may have the whole line. */
  readonly rest: () => LogRest | undefined;
}

export interface LogCursor {
  readonly startPass: () => LogPass;
  readonly hasLines: () => boolean;
  /** A request from this time includes the last line. Undefined without a timestamp. */
  readonly resumeAt: () => Instant | undefined;
}

/** How far the log has been passed on. */
interface Position {
  /** The last line, with its timestamp. */
  lastLine?: string;
  /** The time of the last line. */
  lastTime?: bigint | undefined;
  /** The highest time so far. It can be after `lastTime`, because stdout and stderr can be slightly out of order. */
  highestTime?: bigint;
  /** How often each line with the time `lastTime` has appeared. A runtime may give one time to several lines. */
  readonly counts: Map<string, number>;
}

function parseLine(raw: string): StampedLine {
  const [prefix = '', seconds, fraction = '', zone] = TIMESTAMP.exec(raw) ?? [];
  const whole = parseInstant(`${seconds}${zone}`);
  if (whole === undefined) return { time: undefined, text: raw };
  const time = BigInt(whole) * NANOSECONDS + BigInt(fraction.padEnd(9, '0'));
  return { time, text: raw.slice(prefix.length) };
}

/** Whether a line with this time is certainly new, because it is later than every line so far. */
function isLater(time: bigint | undefined, { highestTime }: Position): time is bigint {
  return time !== undefined && (highestTime === undefined || time > highestTime);
}

/** Records a line as the last one that was passed on. */
function advance(position: Position, raw: string, time: bigint | undefined): void {
  const { counts } = position;
  if (time !== position.lastTime || counts.size >= MAX_COUNTED_LINES) counts.clear();
  counts.set(raw, (counts.get(raw) ?? 0) + 1);
  position.lastLine = raw;
  position.lastTime = time;
  if (isLater(time, position)) position.highestTime = time;
}

function startPass(position: Position): LogPass {
  // If the last known line has appeared three times, this answer is new only after its third copy.
  let copiesToSkip = position.counts.get(position.lastLine ?? '') ?? 0;
  /** The text since the last line end. */
  let pending = '';
  /** Set within an overlong line. Only its start has a timestamp, so its later parts get this time. */
  let splitLine: Pick<StampedLine, 'time'> | undefined;

  function parse(raw: string): StampedLine {
    return splitLine === undefined ? parseLine(raw) : { time: splitLine.time, text: raw };
  }

  /**
   * Returns the line's text, or nothing while the pass is still skipping up to the last known line. If the log was
   * rotated, that line never comes, so a later time also ends the skipping.
   * @param endsLine false for a part of an overlong line, other than its last
   */
  function take(raw: string, endsLine: boolean): readonly string[] {
    const { time, text } = parse(raw);
    splitLine = endsLine ? undefined : { time };
    if (isLater(time, position)) copiesToSkip = 0;
    if (copiesToSkip > 0) {
      if (raw === position.lastLine) copiesToSkip--;
      return [];
    }
    advance(position, raw, time);
    return [text];
  }

  /** Adds text to the pending line. An overlong one is split at fixed lengths, so each answer has the same lines. */
  function extend(text: string): readonly string[] {
    const lines: string[] = [];
    pending += text;
    while (pending.length > MAX_LINE_LENGTH) {
      lines.push(...take(pending.slice(0, MAX_LINE_LENGTH), false));
      pending = pending.slice(MAX_LINE_LENGTH);
    }
    return lines;
  }

  function endLine(text: string): readonly string[] {
    const earlierParts = extend(text);
    const raw = pending;
    pending = '';
    return [...earlierParts, ...take(raw, true)];
  }

  function push(piece: string): readonly string[] {
    const parts = piece.split('\n');
    const afterLastLineEnd = parts.pop() ?? '';
    return [...parts.flatMap(endLine), ...extend(afterLastLineEnd)];
  }

  function rest(): LogRest | undefined {
    if (pending === '') return undefined;
    const { time, text } = parse(pending);
    // The container's lines have timestamps in this log, so text without one is the kubelet's.
    if (time === undefined && position.highestTime !== undefined) return { text, source: 'kubelet' };
    // The answer has ended while the pass was still skipping, so this is the start of a known line.
    const wasPassedOn = copiesToSkip > 0 && !isLater(time, position);
    if (wasPassedOn) return undefined;
    return { text, source: time === undefined ? 'unknown' : 'container' };
  }

  return { push, rest };
}

export function logCursor(): LogCursor {
  const position: Position = { counts: new Map() };
  return {
    startPass: () => startPass(position),
    hasLines: () => position.lastLine !== undefined,
    // The extra second covers the lines that are out of order.
    resumeAt: () =>
      position.lastTime === undefined ? undefined : instant(Number(position.lastTime / NANOSECONDS) - 1),
  };
}
