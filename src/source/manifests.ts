import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { type ExportState, findExports, valuesBeside } from './files/export-state.ts';
import { unreadable } from './files/file-diagnostics.ts';
import type { ManifestFile } from './files/list-directory.ts';
import { type FileListing, type ListRequest, listFiles, standardInput } from './files/list-files.ts';
import { type FileBytes, fileTooLarge, readBytes } from './files/read-bytes.ts';
import { defaultLimits } from './limits.ts';
import { rejectDuplicates } from './objects/duplicates.ts';
import { chartPathResolver, mayBeRelevant, type Relevance } from './objects/unrelated.ts';
import { allDocumentsWereRead, type ParsedManifest, parseFile, skippedFileNote } from './parse.ts';
import type { ParseCache } from './parse-cache.ts';
import type { RenderedTarget } from './rendered-target.ts';

export interface ReadOptions {
  /** Globs of files and directories to leave out. */
  readonly exclude?: readonly string[] | undefined;
  /** Without it, every document that cannot be read is reported. */
  readonly relevance?: Relevance | undefined;
  /** Return the texts too, so that a comparison can find changes that were not evaluated. */
  readonly keepsTexts?: boolean | undefined;
  /** Shares the parsing with another read. */
  readonly cache?: ParseCache | undefined;
}

export interface SourceText {
  readonly file: string;
  /** The path below the directory that the user named; empty for a named file. */
  readonly name: string;
  readonly text: string;
  /** Has the text's documents, if it was parsed. */
  readonly cache?: ParseCache | undefined;
}

export interface ManifestRequest extends ReadOptions, ListRequest {
  /** Reads standard input. Called at most once, and only if a path is `-`. */
  readonly stdin?: () => Promise<Uint8Array>;
}

export interface Manifests extends ParsedManifest {
  /** Requested paths that do not exist and were not reported as errors. */
  readonly absent: readonly string[];
  /** A kustomization or Helm chart is among the files. */
  readonly hasRendererInputs?: boolean;
  readonly texts?: readonly SourceText[];
  /** The directories of `install --export` among the files. */
  readonly exports?: readonly ExportState[];
  /** The cluster or overlay that they were rendered from. It has the objects of all other kinds. */
  readonly target?: RenderedTarget;
}

/** Reads manifests as kubectl would, recording field positions. Problems become diagnostics and are never thrown. */
export function readManifests(request: ManifestRequest): Promise<Manifests> {
  const readFile: ReadFile = ({ path }) =>
    path === standardInput ? readInput(request) : readBytes(path, defaultLimits.fileBytes);
  return collectManifests(listFiles(request), readFile, request);
}

const NOTHING: Manifests = { objects: [], diagnostics: [], unusable: [], complete: true, absent: [] };

/** An empty result with one diagnostic. An error marks it as incomplete. */
export function emptyManifestsWith(diagnostic: Diagnostic): Manifests {
  return { ...NOTHING, diagnostics: [diagnostic], complete: allDocumentsWereRead([diagnostic]) };
}

/** The result for a directory that is allowed to be missing. */
export function missingDirectoryManifests(given: string): Manifests {
  return { ...NOTHING, absent: [given] };
}

/** May throw a file system error. The caller prefixes a returned message with the file name. */
export type ReadFile = (file: ManifestFile) => FileBytes | Promise<FileBytes>;

/** Reads the files, from disk or Git, and combines their objects. */
export async function collectManifests(
  listing: FileListing,
  readFile: ReadFile,
  { relevance, keepsTexts = false, cache }: ReadOptions = {},
): Promise<Manifests> {
  const parts: ParsedManifest[] = listing.diagnostics.map(emptyManifestsWith);
  const texts: SourceText[] = [];
  const names = listing.files.map(({ shown }) => shown);
  const pathInChart = chartPathResolver(names);
  const exportFiles = new Set(
    names.flatMap((name) => (valuesBeside(name) ? [name, valuesBeside(name)] : [])),
  );
  const exportTexts = new Map<string, string>();
  for (const file of listing.files.filter(({ isRendererInput }) => keepsTexts || !isRendererInput)) {
    const { shown, name = '' } = file;
    const text = await textOf(file, readFile);
    if (!file.isRendererInput) parts.push(parseText(file, text, { relevance, cache }, pathInChart(shown)));
    if (typeof text !== 'string') continue;
    if (keepsTexts) texts.push({ file: shown, name, text, cache });
    if (exportFiles.has(shown)) exportTexts.set(shown, text);
  }
  const hasOverlays = names.some((name) => /\bkustomization\.ya?ml$/.test(name));
  const unique = uniqueObjects(
    parts.flatMap(({ objects }) => objects),
    relevance?.checksOtherKinds && !hasOverlays ? undefined : relevance,
  );
  const all = [...parts, unique];
  const exports = findExports(names, (name) => exportTexts.get(name));
  return {
    objects: unique.objects,
    diagnostics: all.flatMap(({ diagnostics }) => diagnostics),
    unusable: all.flatMap(({ unusable }) => unusable),
    complete: all.every(({ complete }) => complete),
    absent: listing.absent,
    ...((hasOverlays || names.some(pathInChart)) && { hasRendererInputs: true }),
    ...(keepsTexts ? { texts } : {}),
    ...(exports.length > 0 && { exports }),
  };
}

/** Duplicates of unrelated kinds are skipped: overlays patch them, or move them into different namespaces. */
function uniqueObjects(objects: readonly SourcedObject[], relevance: Relevance | undefined): ParsedManifest {
  const unique = rejectDuplicates(objects);
  const diagnostics = unique.diagnostics.map((one) =>
    one.place && relevance?.kinds.includes(one.object?.kind ?? '') === false
      ? skippedFileNote(one.place, one.what)
      : one,
  );
  return { ...unique, diagnostics, complete: allDocumentsWereRead(diagnostics) };
}

function parseText(
  { shown, scanned }: ManifestFile,
  text: string | Diagnostic,
  { relevance, cache }: ReadOptions,
  pathInChart: string | undefined,
): ParsedManifest {
  if (typeof text !== 'string') return emptyManifestsWith(text);
  const isChartSource = pathInChart?.startsWith('templates/')
    ? text.includes('{{')
    : /^values[^/]*$/.test(pathInChart ?? '');
  if (relevance && scanned && isChartSource) {
    const note = skippedFileNote({ file: shown, line: 1, column: 1 }, 'part of a Helm chart');
    return { ...emptyManifestsWith(note), complete: !mayBeRelevant(text, relevance) };
  }
  return parseFile(shown, text, { scanned, relevance, cache });
}

/** The text of a file, or the reason why it cannot be read. */
async function textOf(file: ManifestFile, readFile: ReadFile): Promise<string | Diagnostic> {
  const { shown } = file;
  try {
    const read = await readFile(file);
    if ('bytes' in read) return decodeText(read.bytes);
    return { ...read.fault, severity: 'error', what: `${shown} ${read.fault.what}` };
  } catch (error) {
    return unreadable(shown, error);
  }
}

async function readInput({ stdin }: ManifestRequest): Promise<FileBytes> {
  if (stdin === undefined)
    return { fault: { code: 'FileUnreadable', what: 'means standard input, which is not available' } };
  const bytes = await stdin();
  return bytes.length > defaultLimits.fileBytes ? fileTooLarge(defaultLimits.fileBytes) : { bytes };
}
