import { isObject } from '#core/object/canonical.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { joinPath, type Tree, type TreeEntry } from './tree.ts';

/** Every state directory has this file. */
export const STATE_META_FILE = 'meta.json';
const META_FIELDS = ['formatVersion', 'resourceVersion'];
export const MAX_META_BYTES = 4096;

/**
 * Recognizes a state directory by the exact two fields of its `meta.json`.
 * @param entries the directory's entries, to avoid needless reads
 */
export function isStateDirectory(tree: Tree, path: string, entries: readonly TreeEntry[]): boolean {
  if (!entries.some(({ name }) => name === STATE_META_FILE)) return false;
  try {
    const bytes = tree.readSmall(joinPath(tree, path, STATE_META_FILE), MAX_META_BYTES);
    if (bytes === undefined) return false;
    const value: unknown = JSON.parse(decodeText(bytes));
    return isObject(value) && Object.keys(value).sort().join() === META_FIELDS.join();
  } catch {
    return false;
  }
}
