import type { Json } from '#core/object/object.ts';
import { nodeWeight } from '#source/limits.ts';
import type { MapMarks, Marks } from './marks.ts';

/** A parsed value with its source positions and expanded size. */
export interface Built {
  readonly value: Json;
  readonly marks: Marks;
  readonly size: number;
  /** The nesting depth, 0 for a scalar. */
  readonly height: number;
  /** The entries, kept for merge keys. */
  readonly entries?: Entries;
  readonly items?: readonly Built[];
}

/** One key of a mapping that is being read. */
export interface Entry {
  readonly keyAt: number;
  readonly built: Built;
  /** False for a merged entry, which an explicit key overrides. */
  readonly own: boolean;
}

export type Entries = Map<string, Entry>;

export function builtScalar(value: null | boolean | number | string, at: number): Built {
  return { value, marks: at, size: nodeWeight + (typeof value === 'string' ? value.length : 0), height: 0 };
}

export function builtList(items: readonly Built[], at: number): Built {
  let size = nodeWeight;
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

export function builtMap(entries: Entries, at: number): Built {
  const value: Record<string, Json> = {};
  const keyAts: number[] = [];
  const values: Marks[] = [];
  let size = nodeWeight;
  let height = 0;
  for (const [key, entry] of entries) {
    setOwn(value, key, entry.built.value);
    keyAts.push(entry.keyAt);
    values.push(entry.built.marks);
    size += key.length + entry.built.size;
    height = Math.max(height, entry.built.height);
  }
  const marks: MapMarks = { at, keys: [...entries.keys()], keyAts, values };
  return { value, marks, size, height: height + 1, entries };
}
