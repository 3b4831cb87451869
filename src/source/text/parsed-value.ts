import type { FieldPath, Json } from '#core/object/object.ts';
import { minNodeSize } from '#source/limits.ts';
import type { ProblemCollector } from './problem.ts';

/** A tree of source offsets with the same shape as the value. */
export type OffsetTree = number | ListOffsets | MapOffsets;

interface ListOffsets {
  readonly at: number;
  readonly items: readonly OffsetTree[];
}

/** Parallel arrays with one element per entry. */
interface MapOffsets {
  readonly at: number;
  readonly keys: readonly string[];
  readonly keyAts: readonly number[];
  readonly values: readonly OffsetTree[];
}

export function startOffset(marks: OffsetTree): number {
  return typeof marks === 'number' ? marks : marks.at;
}

/** An alias has its own position, but its contents keep the anchor's positions. */
export function withStartOffset(marks: OffsetTree, at: number): OffsetTree {
  return typeof marks === 'number' ? at : { ...marks, at };
}

export function childOffsets(marks: OffsetTree, step: string | number): OffsetTree | undefined {
  if (typeof marks === 'number') return undefined;
  if ('items' in marks) return typeof step === 'number' ? marks.items[step] : undefined;
  const index = marks.keys.indexOf(String(step));
  return index < 0 ? undefined : marks.values[index];
}

/** Returns the offset of the value at `path`, or of its nearest existing parent if it is missing. */
export function offsetOfPath(marks: OffsetTree, path: FieldPath): number {
  let here = marks;
  let parent = startOffset(marks);
  for (const step of path) {
    const next = childOffsets(here, step);
    if (next === undefined) return parent;
    parent = keyAt(here, step) ?? startOffset(next);
    here = next;
  }
  return startOffset(here);
}

function keyAt(marks: OffsetTree, step: string | number): number | undefined {
  if (typeof marks === 'number' || 'items' in marks) return undefined;
  return marks.keyAts[marks.keys.indexOf(String(step))];
}

/** A parsed value with its source positions and expanded size. */
export interface ParsedValue {
  readonly value: Json;
  readonly marks: OffsetTree;
  readonly size: number;
  /** The nesting depth, 0 for a scalar. */
  readonly height: number;
  /** The entries, kept for merge keys. */
  readonly entries?: MappingEntries;
  readonly items?: readonly ParsedValue[];
}

/** A parsed document and its findings. */
export interface ParsedDocument {
  readonly built: ParsedValue;
  readonly findings: ProblemCollector;
  /** The offset of the syntax error, if any. Later content may be missing. */
  readonly brokenAt?: number;
}

/** One key of a mapping that is being read. */
export interface MappingEntry {
  readonly keyAt: number;
  readonly built: ParsedValue;
  /** False for a merged entry, which an explicit key overrides. */
  readonly own: boolean;
}

export type MappingEntries = Map<string, MappingEntry>;

export function parsedScalar(value: null | boolean | number | string, at: number): ParsedValue {
  return { value, marks: at, size: minNodeSize + (typeof value === 'string' ? value.length : 0), height: 0 };
}

export function parsedList(items: readonly ParsedValue[], at: number): ParsedValue {
  let size = minNodeSize;
  let height = 0;
  for (const item of items) {
    size += item.size;
    height = Math.max(height, item.height);
  }
  const marks = { at, items: items.map((item) => item.marks) };
  return { value: items.map((item) => item.value), marks, size, height: height + 1, items };
}

/** Stores `__proto__` as an own property, as JSON.parse does, to prevent prototype pollution. */
function setOwn(target: Record<string, Json>, key: string, value: Json): void {
  if (key !== '__proto__') target[key] = value;
  else Object.defineProperty(target, key, { value, enumerable: true, configurable: true, writable: true });
}

export function parsedMap(entries: MappingEntries, at: number): ParsedValue {
  const value: Record<string, Json> = {};
  const keyAts: number[] = [];
  const values: OffsetTree[] = [];
  let size = minNodeSize;
  let height = 0;
  for (const [key, entry] of entries) {
    setOwn(value, key, entry.built.value);
    keyAts.push(entry.keyAt);
    values.push(entry.built.marks);
    size += key.length + entry.built.size;
    height = Math.max(height, entry.built.height);
  }
  const marks: MapOffsets = { at, keys: [...entries.keys()], keyAts, values };
  return { value, marks, size, height: height + 1, entries };
}
