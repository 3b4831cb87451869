/**
 * Finds the volumes that an edit removes from the values of a chart that `diff` could not render. Their data may be
 * deleted with them. Without the chart's templates, this goes by the key names that most charts use.
 *
 * A leaf is one scalar value, and its label is its dotted path, such as `primary.persistence.size`. A block is the map
 * that describes one volume, such as `primary.persistence`.
 */

import { type JsonLeaf, leavesOf } from '#core/model/unresolved.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import { storageBlocks } from '#review/coverage/unrendered.ts';

const EXISTING_CLAIM = /\.(?:existingClaim|persistentVolumeClaim\.claimName)$/;
const CLAIM_TYPE = /^(?:pvc|persistentVolumeClaim)$/;
const EMPTY_DIR = /\.emptyDir(?:\.(?:enabled|medium|sizeLimit))?$/;
/**
 * The end of a label, from its first key about storage: `persistence` in `app.persistence`. It stays the same if the
 * values move to a file or below another key. It has no `/`, so that a directory in a file's name cannot begin it.
 */
const STORAGE_SUFFIX = /\w*(?:persist|storage|volume|pvc)[^/]*$/i;

/** `emptyDir: {}` would have no leaf, so it becomes `emptyDir: true`. */
function withEmptyDirLeaves(value: Json): Json {
  if (Array.isArray(value)) return value.map(withEmptyDirLeaves);
  if (!isObject(value)) return value;
  const entries = Object.entries(value).map(([key, inner]) => {
    const isBare = key === 'emptyDir' && isObject(inner) && Object.keys(inner).length === 0;
    return [key, isBare ? true : withEmptyDirLeaves(inner)];
  });
  return Object.fromEntries(entries);
}

/** The labels of the blocks in which a key with this ending is set. */
function blocksWith(leaves: readonly JsonLeaf[], ending: RegExp): readonly string[] {
  const found = leaves.filter(({ label, value }) => value && ending.test(label));
  return found.map(({ label }) => label.replace(ending, ''));
}

/** The labels of the blocks whose key `type` has such a value, as in `persistence.data.type: pvc`. */
function blocksOfType(leaves: readonly JsonLeaf[], type: RegExp): readonly string[] {
  const typed = leaves.filter(({ value }) => type.test(String(value)));
  return blocksWith(typed, /\.type$/);
}

/** The volumes in a chart's values, by the labels of their blocks. */
interface Volumes {
  readonly leaves: readonly JsonLeaf[];
  /** The chart creates their claims. */
  readonly created: readonly string[];
  /** They mount a claim that the chart does not create. */
  readonly mounted: readonly string[];
  readonly emptyDirs: readonly string[];
}

function volumesIn(content: Json): Volumes {
  const leaves = leavesOf(withEmptyDirLeaves(content));
  const emptyDirs = [...blocksWith(leaves, EMPTY_DIR), ...blocksOfType(leaves, /^emptyDir$/)];
  // `primary.enabled: false` gives the prefix `primary.`, which turns off every block below it.
  const switchedOff = leaves
    .filter(({ label, value }) => value === false && label.endsWith('.enabled'))
    .map(({ label }) => label.replace(/enabled$/, ''));
  const isPersistent = (block: string): boolean =>
    !emptyDirs.includes(block) && !switchedOff.some((prefix) => `${block}.`.startsWith(prefix));
  const mounted = blocksWith(leaves, EXISTING_CLAIM).filter(isPersistent);
  // `storageBlocks` finds the blocks that request a volume with a key such as `size`.
  const requested = new Set([...storageBlocks(leaves), ...blocksOfType(leaves, CLAIM_TYPE)]);
  const created = [...requested].filter((block) => isPersistent(block) && !mounted.includes(block));
  return { leaves, created, mounted, emptyDirs };
}

/**
 * Whether the block has become an `emptyDir`, has had its own claim replaced, or is gone. A block that only loses its
 * `size` keeps its claim, with the chart's default size.
 */
function isLost(block: string, before: Volumes, after: Volumes): boolean {
  if (after.emptyDirs.includes(block)) return true;
  // Helm deletes the chart's own claim when `existingClaim` replaces it.
  if (after.mounted.includes(block)) return before.created.includes(block);
  return !after.leaves.some(({ label }) => label.startsWith(`${block}.`));
}

/** The labels of the storage blocks that are removed, or get an `emptyDir` or an existing claim instead. */
export function lostStorage(old: Json, fresh: Json): readonly string[] {
  const before = volumesIn(old);
  const oldBlocks = [...before.created, ...before.mounted];
  if (oldBlocks.length === 0) return [];
  const after = volumesIn(fresh);
  const suffixOf = (block: string): string => STORAGE_SUFFIX.exec(block)?.[0] ?? block;
  const added = [...after.created, ...after.mounted].filter((block) => !oldBlocks.includes(block));
  const addedBySuffix = Map.groupBy(added, suffixOf);
  const lost: string[] = [];
  for (const block of oldBlocks.filter((one) => isLost(one, before, after))) {
    // `persistence` may only have moved to `app.persistence`. Each added block accounts for one that is gone.
    const movedTo = addedBySuffix.get(suffixOf(block))?.pop();
    if (movedTo === undefined) lost.push(block);
  }
  return lost;
}
