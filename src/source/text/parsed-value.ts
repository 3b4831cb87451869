import type { Json } from '#core/object/object.ts';
import { minNodeSize } from '#source/limits.ts';
import type { MapOffsets, OffsetTree } from './offset-tree.ts';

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
