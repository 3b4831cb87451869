import { listItems } from '#backups/api/parameter-lists.ts';
import { matchesGlob } from '#core/text/name-glob.ts';

/**
 * Whether a name or pattern in a Plan's `excludeDatabases` matches the database, as in postgres/selection.sh.
 * `*` matches any text, and every other character matches itself.
 */
export function isExcludedDatabase(name: string, excludeDatabases: string | undefined): boolean {
  const globs = listItems(excludeDatabases).map((pattern) => pattern.replace(/[?[]/g, '[$&]'));
  return globs.some((glob) => matchesGlob(glob, name));
}
