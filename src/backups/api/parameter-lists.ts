/** The one rule by which the parameters that are lists are read. */

import type { Parameters } from '#backups/storage/formats.ts';

const LISTS = new Set([
  'databases',
  'excludeDatabases',
  'excludeTables',
  'excludeRows',
  'passwordKey',
  'preloadLibraries',
]);

/** Splits at commas and line ends, and trims. Empty and repeated items are dropped. */
export function listItems(text = ''): readonly string[] {
  return [...new Set(text.split(/[,\r\n]/).map((item) => item.trim()))].filter((item) => item !== '');
}

/** Joins each list's items with bare commas, so that a script only has to split at those. */
export function withPlainLists(parameters: Parameters): Parameters {
  return Object.fromEntries(
    Object.entries(parameters).map(([name, text]) => [name, LISTS.has(name) ? listItems(text).join() : text]),
  );
}
