/** Finds the path that a file of the head had in the base, so that its old errors do not count as new. */

import { posix } from 'node:path';
import { sameValue } from '#core/object/canonical.ts';
import { digest, type Workspace } from '#review/repository/workspace.ts';
import { parseIfYaml } from '#source/comparable.ts';
import type { Checkout } from './checkout.ts';

/** Counts the equal names at the end of two paths: 2 for `a/shop/job.yaml` and `b/shop/job.yaml`. */
function sharedEnding(a: string, b: string): number {
  const names = a.split('/').reverse();
  const others = b.split('/').reverse();
  const firstDifference = names.findIndex((name, index) => name !== others[index]);
  return firstDifference === -1 ? names.length : firstDifference;
}

interface RemovedFiles {
  readonly byText: ReadonlyMap<string, readonly string[]>;
  readonly byName: ReadonlyMap<string, readonly string[]>;
}

function removedFiles(base: Checkout, head: Checkout): RemovedFiles {
  const files = base.files.filter((file) => !head.has(file) && !base.isLink(file));
  return {
    byText: Map.groupBy(files, (file) => digest(base.text(file))),
    byName: Map.groupBy(files, (file) => posix.basename(file)),
  };
}

/**
 * A new file comes from a removed one that has the same text, or else the same name. The most similar path wins.
 * Returns the file itself if it has not moved.
 */
export function formerPath(file: string, { sides: [base, head], once }: Workspace): string {
  if (base === undefined || head === undefined || base.has(file)) return file;
  const { byText, byName } = once('removed files', () => removedFiles(base, head));
  const candidates = byText.get(digest(head.text(file))) ?? byName.get(posix.basename(file)) ?? [];
  const [closest = file] = candidates.toSorted((a, b) => sharedEnding(b, file) - sharedEnding(a, file));
  return closest;
}

/** Whether the file has moved, and at most its comments and layout have changed. */
export function isOnlyMoved(file: string, workspace: Workspace): boolean {
  const [base, head] = workspace.sides;
  const former = formerPath(file, workspace);
  if (base === undefined || head === undefined || former === file) return false;
  return sameValue(parseIfYaml(base.text(former)), parseIfYaml(head.text(file)));
}
