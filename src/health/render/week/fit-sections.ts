/** Cuts the sections of the weekly summary to the size of a chat message. */

import { grouped } from '#core/text/plural.ts';
import { sizeOf } from '#health/render/notify/chat.ts';

/** The first part of a line is needed. Each further one is added if it fits. */
export type Line = readonly [string, ...string[]];

export interface Section {
  /** The footer's label for the items that did not fit. */
  readonly label: string;
  /** Sections get their space in this order. The urgent ones leave up to half of it to those about backups. */
  readonly rank: 'urgent' | 'backups' | 'rest';
  readonly count: number;
  /** The items in each line. */
  readonly perLine: number;
  readonly line: (start: number, end: number) => Line;
}

interface Fitted {
  readonly lines: readonly string[];
  readonly shown: number;
  readonly bytes: number;
}

function fitSection({ count, perLine, line }: Section, bytes: number): Fitted {
  const lines: string[] = [];
  let left = bytes;
  let shown = 0;
  let width = perLine;
  while (width > 0 && shown < count) {
    const end = Math.min(count, shown + width);
    // A line with its main cause is worth more than two without.
    const [head, cause = '', ...further] = line(shown, end);
    const start = shown === 0 && sizeOf(head + cause) > left ? head : head + cause;
    if (sizeOf(start) > left) {
      width -= 1;
      continue;
    }
    const text = further.reduce((all, part) => (sizeOf(all + part) <= left ? all + part : all), start);
    lines.push(text);
    left -= sizeOf(text);
    shown = end;
    if (width < perLine) break;
  }
  return { lines, shown, bytes: bytes - left };
}

/** Returns the lines in the order of the sections. A footer, which is not within `bytes`, counts what was cut. */
export function fitSections(sections: readonly Section[], bytes: number): readonly string[] {
  const fitted = new Map<Section, Fitted>();
  const fitRank = (wanted: Section['rank'], space: number): number => {
    let used = 0;
    for (const section of sections.filter(({ rank }) => rank === wanted)) {
      const result = fitSection(section, space - used);
      fitted.set(section, result);
      used += result.bytes;
    }
    return used;
  };
  const reserved = fitRank('backups', bytes / 2);
  const urgent = fitRank('urgent', bytes - reserved);
  const backups = fitRank('backups', bytes - urgent);
  fitRank('rest', bytes - urgent - backups);
  const lines = sections.flatMap((section) => fitted.get(section)?.lines ?? []);
  const omitted = sections.flatMap((section) => {
    const count = section.count - (fitted.get(section)?.shown ?? 0);
    return count > 0 ? `${grouped(count)} ${section.label}` : [];
  });
  return omitted.length === 0 ? lines : [...lines, `Not shown: ${omitted.join(', ')}.`];
}

/** A section with one line for each item. */
export function linesOf<T extends object>(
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
