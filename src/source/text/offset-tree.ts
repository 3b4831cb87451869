import type { FieldPath } from '#core/object/object.ts';

/** A tree of source offsets with the same shape as the value. */
export type OffsetTree = number | ListOffsets | MapOffsets;

export interface ListOffsets {
  readonly at: number;
  readonly items: readonly OffsetTree[];
}

/** Parallel arrays with one element per entry. */
export interface MapOffsets {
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
