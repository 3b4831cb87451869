import { type JsonLeaf, leavesOf } from '#core/model/unresolved.ts';
import type { Json } from '#core/object/object.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';

/** A value that differs between the two sides. */
export type LeafEdit = readonly [before: JsonLeaf | undefined, after: JsonLeaf | undefined];

function isText(leaf: JsonLeaf | undefined): boolean {
  return typeof leaf?.value === 'string' && leaf.value.includes('\n');
}

/** Comment lines do not count, unless they hold a template action. */
function codeLines(leaf: JsonLeaf | undefined): readonly string[] {
  return String(leaf?.value ?? '')
    .split('\n')
    .map((line) => line.trimEnd())
    .filter((line) => line !== '' && !/^\s*(?:#|\/\/)(?!.*(?:\{\{|<<))/.test(line));
}

function lineLeaf({ path, label }: JsonLeaf, line: string): JsonLeaf {
  const [, key, value = line] = /^[\s-]*([\w./-]+): +["']?(.*?)["']?$/.exec(line) ?? [];
  return { path, label: key === undefined ? label : `${label}.${key}`, value: value.trim() };
}

/** Finds the cron expressions inside a longer text, such as a function call, a flag or a crontab line. */
function embeddedCrons(leaf: JsonLeaf | undefined): readonly JsonLeaf[] {
  if (typeof leaf?.value !== 'string' || !/[*@]/.test(leaf.value)) return [];
  return codeLines(leaf)
    .filter((line) => !looksLikeCron(lineLeaf(leaf, line).value))
    .flatMap((line) => line.split(/["'`=]/))
    .flatMap((piece) => [piece.trim(), piece.trim().split(/\s+/, 5).join(' ')].find(looksLikeCron) ?? [])
    .map((value) => ({ ...leaf, value }));
}

/** Pairs the embedded expressions that differ, in their order. */
function cronEdits([before, after]: LeafEdit): readonly LeafEdit[] {
  const [old, fresh] = [embeddedCrons(before), embeddedCrons(after)];
  const without = (own: readonly JsonLeaf[], other: readonly JsonLeaf[]): readonly JsonLeaf[] => {
    if (own.length === other.length) return own.filter(({ value }, index) => value !== other[index]?.value);
    const unmatched = Map.groupBy(other, ({ value }) => value);
    return own.filter(({ value }) => unmatched.get(value)?.pop() === undefined);
  };
  return zip(without(old, fresh), without(fresh, old));
}

function zip(removed: readonly JsonLeaf[] = [], added: readonly JsonLeaf[] = []): readonly LeafEdit[] {
  return (removed.length > added.length ? removed : added).map((_, index) => [removed[index], added[index]]);
}

/** Splits a multi-line value, such as a template or script, into one leaf per line. Other leaves are unchanged. */
export function withLines(leaf: JsonLeaf): readonly JsonLeaf[] {
  return isText(leaf) ? codeLines(leaf).map((line) => lineLeaf(leaf, line)) : [leaf];
}

/** Pairs the changed lines of a text by their keys. */
function lineEdits([before, after]: LeafEdit): readonly LeafEdit[] {
  const [old, fresh] = [codeLines(before), codeLines(after)];
  if (old.join('\n') === fresh.join('\n')) return [];
  const onlyIn = (
    leaf: JsonLeaf | undefined,
    lines: readonly string[],
    other: readonly string[],
  ): Map<string, JsonLeaf[]> => {
    const unmatched = Map.groupBy(other, (line) => line);
    const own = lines.filter((line) => unmatched.get(line)?.pop() === undefined);
    return Map.groupBy(
      leaf === undefined ? [] : own.map((line) => lineLeaf(leaf, line)),
      ({ label }) => label,
    );
  };
  const [removed, added] = [onlyIn(before, old, fresh), onlyIn(after, fresh, old)];
  const edits = [...new Set([...added.keys(), ...removed.keys()])].flatMap((label) =>
    zip(removed.get(label), added.get(label)),
  );
  // The lines may only have been reordered.
  return edits.length > 0 ? edits : [[before, after]];
}

/** Returns the values that differ. Multi-line strings are compared line by line. */
export function contentEdits(before: Json | undefined, after: Json | undefined): readonly LeafEdit[] {
  const byLabel = (content: Json | undefined): Map<string, JsonLeaf> =>
    new Map(content === undefined ? [] : leavesOf(content).map((leaf) => [leaf.label, leaf]));
  const [old, fresh] = [byLabel(before), byLabel(after)];
  return [...new Set([...fresh.keys(), ...old.keys()])]
    .map((label): LeafEdit => [old.get(label), fresh.get(label)])
    .filter(([a, b]) => a?.value !== b?.value)
    .flatMap((edit) => [...(edit.some(isText) ? lineEdits(edit) : [edit]), ...cronEdits(edit)]);
}
