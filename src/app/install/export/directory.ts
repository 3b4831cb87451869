/** Reads the directory of `install --export`, and rejects one that has files which the export would replace or hide. */

import { invalidOptions, type MinutehandError } from '#app/session/result.ts';
import { isGenerated, VALUES_FILE } from '#source/files/export-header.ts';
import { type FlatDirectory, type FlatEntry, readFlatDirectory } from '#source/files/flat-directory.ts';
import { GENERATED_FILES } from './files.ts';

export const KUSTOMIZATION_FILE = 'kustomization.yaml';
const KUSTOMIZATION_NAMES: readonly string[] = [KUSTOMIZATION_FILE, 'kustomization.yml', 'Kustomization'];

export interface ExportDirectory {
  /** As the user has written it. */
  readonly name: string;
  readonly path: string;
  /** The texts of the generated files, the values and the kustomization, by file name, as far as they exist. */
  readonly texts: ReadonlyMap<string, string>;
}

export function nothingChangedError(problem: string): MinutehandError {
  return invalidOptions(`nothing was changed: ${problem}`);
}

export function kustomizationIn({ texts }: ExportDirectory): string | undefined {
  return KUSTOMIZATION_NAMES.map((file) => texts.get(file)).find((text) => text !== undefined);
}

/** The path of a file, for messages. */
export function shownPath(directory: string, file: string): string {
  return `${directory.replace(/\/$/, '')}/${file}`;
}

function listEntries(cwd: string, name: string): FlatDirectory {
  try {
    return readFlatDirectory(cwd, name);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw nothingChangedError(`${name} is not a readable directory (${code}); name another one`);
  }
}

function readEntry({ name, readText }: FlatEntry, directory: string): string {
  try {
    return readText();
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw nothingChangedError(
      `${shownPath(directory, name)} is not a readable file (${code}); repair or move it`,
    );
  }
}

function hasGeneratedFile({ texts }: ExportDirectory): boolean {
  return GENERATED_FILES.some((file) => isGenerated(texts.get(file) ?? ''));
}

/**
 * Rejects a file that has a generated file's name but not its header. An empty file is accepted if another file has the
 * header: the directory is then an export, and replacing the empty file loses nothing.
 */
function assertOwnsGeneratedFiles(directory: ExportDirectory, entries: readonly FlatEntry[]): void {
  for (const entry of entries.filter(({ name }) => GENERATED_FILES.includes(name))) {
    const text = directory.texts.get(entry.name) ?? '';
    const isEmptied = text.trim() === '' && hasGeneratedFile(directory);
    if (entry.isFile && (isGenerated(text) || isEmptied)) continue;
    const file = shownPath(directory.name, entry.name);
    throw nothingChangedError(`${file} was not written by an export; move it, or name another directory`);
  }
}

/**
 * Flux and Argo CD apply all manifests of a directory that has no kustomization. The export's kustomization lists only
 * its own files, so they would then delete the objects of the other manifests.
 */
function assertHasNoOtherManifests(directory: ExportDirectory, entries: readonly FlatEntry[]): void {
  const other = entries.find((entry) => {
    const { name } = entry;
    // Hidden entries such as .git are accepted, and so are values that the user has written before the first export.
    if (name.startsWith('.') || name === VALUES_FILE) return false;
    return entry.isDirectory || /\.(ya?ml|json)$/.test(name) || KUSTOMIZATION_NAMES.includes(name);
  });
  if (other === undefined) return;
  throw nothingChangedError(
    `${directory.name} has ${other.name}, and an export needs a directory without other manifests; name a new directory`,
  );
}

export function readExportDirectory(cwd: string, name: string): ExportDirectory {
  const { path, entries } = listEntries(cwd, name);
  const known = [...GENERATED_FILES, VALUES_FILE, ...KUSTOMIZATION_NAMES];
  const present = entries.filter((entry) => known.includes(entry.name));
  const texts = new Map(present.map((entry) => [entry.name, readEntry(entry, name)]));
  const directory = { name, path, texts };
  assertOwnsGeneratedFiles(directory, entries);

  const kustomization = kustomizationIn(directory) ?? '';
  // A kustomization that lists all generated files shows an export, even if those files were deleted.
  const isExport =
    hasGeneratedFile(directory) || GENERATED_FILES.every((file) => kustomization.includes(file));
  if (!isExport) assertHasNoOtherManifests(directory, entries);
  if (isExport && !texts.has(VALUES_FILE))
    throw nothingChangedError(
      `${name} has an export, but no ${VALUES_FILE}; restore that file, such as from Git`,
    );
  return directory;
}
