/**
 * Cuts the sections of the weekly summary to the size of a chat message. A section lists items of one kind, such as
 * the schedules with problems.
 */

import { grouped } from '#core/text/plural.ts';
import { sizeOf } from '#health/render/notify/chat.ts';

/** The parts of a line: its head, its main cause, and further details. Only the head is required. */
export type Line = readonly [string, ...string[]];

export interface Section {
  /** The footer's label for the items that did not fit. */
  readonly label: string;
  /** Sections get their space in this order. The urgent ones leave up to half of it to those about backups. */
  readonly rank: 'urgent' | 'backups' | 'rest';
  /** The number of items. */
  readonly count: number;
  /** The most items that one line may have. */
  readonly perLine: number;
  /** Renders the items from the index `start` up to, but not including, `end`. */
  readonly line: (start: number, end: number) => Line;
}

interface Fitted {
  readonly lines: readonly string[];
  /** The number of items in the lines. */
  readonly shown: number;
  readonly bytes: number;
}

/** Joins as many parts of a line as fit. Returns undefined if the required ones do not. */
function fitLine([head, cause = '', ...details]: Line, bytes: number, isFirst: boolean): string | undefined {
  // A line with its main cause is worth more than two without, so only a section's first line may drop it.
  const dropsCause = isFirst && sizeOf(head + cause) > bytes;
  let text = dropsCause ? head : head + cause;
  if (sizeOf(text) > bytes) return undefined;
  for (const detail of details) if (sizeOf(text + detail) <= bytes) text += detail;
  return text;
}

/** Adds lines while they fit. A line that is too long is tried with fewer items, and is then the last one. */
function fitSection({ count, perLine, line }: Section, bytes: number): Fitted {
  const lines: string[] = [];
  let left = bytes;
  let shown = 0;
  let itemsInLine = perLine;
  while (itemsInLine > 0 && shown < count) {
    const end = Math.min(count, shown + itemsInLine);
    const text = fitLine(line(shown, end), left, shown === 0);
    if (text === undefined) {
      itemsInLine -= 1;
      continue;
    }
    lines.push(text);
    left -= sizeOf(text);
    shown = end;
    if (itemsInLine < perLine) break;
  }
  return { lines, shown, bytes: bytes - left };
}

/** Returns the lines in the order of the sections. A footer, which is not within `bytes`, counts what was cut. */
export function fitSections(sections: readonly Section[], bytes: number): readonly string[] {
  const fitted = new Map<Section, Fitted>();
  // Fits the sections of one rank into `space` bytes, stores each in `fitted`, and returns the bytes used.
  const fitRank = (wanted: Section['rank'], space: number): number => {
    let used = 0;
    for (const section of sections.filter(({ rank }) => rank === wanted)) {
      const result = fitSection(section, space - used);
      fitted.set(section, result);
      used += result.bytes;
    }
    return used;
  };
  // The first pass only measures what the backups need of their half. They are fitted again into what is really left.
  const reservedBytes = fitRank('backups', bytes / 2);
  const urgentBytes = fitRank('urgent', bytes - reservedBytes);
  const backupBytes = fitRank('backups', bytes - urgentBytes);
  fitRank('rest', bytes - urgentBytes - backupBytes);
  const lines = sections.flatMap((section) => fitted.get(section)?.lines ?? []);
  const omitted = sections.flatMap((section) => {
    const count = section.count - (fitted.get(section)?.shown ?? 0);
    return count > 0 ? `${grouped(count)} ${section.label}` : [];
  });
  return omitted.length === 0 ? lines : [...lines, `Not shown: ${omitted.join(', ')}.`];
}

/** A section with one line for each item. */
export function linePerItem<T extends object>(
  label: string,
  rank: Section['rank'],
  items: readonly T[],
  lineOf: (item: T) => Line,
): Section {
  const line = (index: number): Line => {
    const item = items[index];
    return item === undefined ? [''] : lineOf(item);
  };
  return { label, rank, count: items.length, perLine: 1, line };
}
