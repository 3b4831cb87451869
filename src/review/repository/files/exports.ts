import { posix } from 'node:path';
import type { WalkContext } from '#review/repository/walk/walk.ts';
import { MAIN_FILE } from '#source/files/export-header.ts';
import { type ExportState, findExports } from '#source/files/export-state.ts';
import { isTestData } from './checkout.ts';

/**
 * The exports of Minutehand in the repository. One that no build reads counts too, because kubectl may apply it.
 * @param used the files that the builds have read
 * @param isScoped the user named the entry points, so the rest of the repository does not count
 */
export function exportsIn(
  { checkout, isExcluded }: WalkContext,
  used: (file: string) => boolean,
  isScoped: boolean,
): readonly ExportState[] {
  const files = checkout.files.filter(
    (file) =>
      posix.basename(file) === MAIN_FILE &&
      !isExcluded(file) &&
      (used(file) || !(isScoped || isTestData(file))),
  );
  return findExports(files, (file) => (checkout.has(file) ? checkout.text(file) : undefined));
}
