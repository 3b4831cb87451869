import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Place, SourcedObject } from '#core/object/object.ts';
import type { UnusableObject } from '#core/object/unusable-object.ts';
import { defaultLimits, type Limits } from './limits.ts';
import { rejectDuplicates } from './objects/duplicates.ts';
import { encryptedFileProblem, isWholeFileEncrypted, SOPS_VALUE_PREFIX } from './objects/encrypted.ts';
import { kindsMentionedIn, type Relevance, skipReason } from './objects/unrelated.ts';
import { type FileContext, readDocument } from './read-document.ts';
import { createLineIndex } from './text/line-index.ts';
import type { Fault } from './text/problem.ts';
import { splitDocuments } from './text/split-documents.ts';

export interface ParseOptions {
  readonly limits?: Partial<Limits>;
  /** The file was found in a directory, so a non-Kubernetes document is only a warning. */
  readonly scanned?: boolean;
  /** If set, unrelated documents that cannot be read are skipped with a `FileSkipped` note. */
  readonly relevance?: Relevance | undefined;
}

export interface ParsedManifest {
  readonly objects: readonly SourcedObject[];
  readonly diagnostics: readonly Diagnostic[];
  /** Objects that are declared but invalid. They must not be treated as removed. */
  readonly unusable: readonly UnusableObject[];
  /** Every document was read, and every object in them can be used. */
  readonly complete: boolean;
}

/** Any error or encrypted document can hide an object. */
export function allDocumentsWereRead(diagnostics: readonly Diagnostic[]): boolean {
  return diagnostics.every(({ severity, code }) => severity !== 'error' && code !== 'EncryptedFile');
}

/** Normalizes go-yaml's extra line breaks and removes the byte order marks of concatenated files. */
function normalized(text: string): string {
  const joined = text.includes('\uFEFF') ? text.replace(/(?<![^\n])\uFEFF/g, '') : text;
  return joined.includes('\r') ? joined.replace(/\r(?!\n)/g, '\n') : joined;
}

function rejectedFile(file: string, fault: Fault): ParsedManifest {
  const diagnostic: Diagnostic = { ...fault, severity: 'error', place: { file, line: 1, column: 1 } };
  return { objects: [], diagnostics: [diagnostic], unusable: [], complete: false };
}

export function skippedFileNote(place: Place, reason: string): Diagnostic {
  return { code: 'FileSkipped', severity: 'note', place, what: reason };
}

const LIMIT_REASON = 'the limit prevents one file from stalling a tick';

function limitExceeded(limit: string): Fault {
  return {
    code: 'LimitExceeded',
    what: `the file contains more than ${limit}`,
    why: LIMIT_REASON,
    fix: 'split the file',
  };
}

/** Returns a file's objects. Duplicates are detected later, across files. */
export function parseFile(file: string, content: string, options: ParseOptions = {}): ParsedManifest {
  const limits = { ...defaultLimits, ...options.limits };
  if (content.length > limits.fileBytes)
    return rejectedFile(file, limitExceeded(`${limits.fileBytes} bytes`));
  if (isWholeFileEncrypted(content)) return rejectedFile(file, encryptedFileProblem);
  const text = normalized(content);
  const documents = splitDocuments(text, limits.documents);
  if (documents.length > limits.documents)
    return rejectedFile(file, limitExceeded(`${limits.documents} documents`));
  const context: FileContext = {
    file,
    limits,
    scalars: 'kubectl',
    scanned: options.scanned === true,
    hasCiphertext: text.includes(SOPS_VALUE_PREFIX),
    placeAt: createLineIndex(file, text),
    expansion: 0,
    documents: 0,
  };
  const { relevance } = options;
  let mayHideObjects = false;
  const read = documents.flatMap((source) =>
    readDocument(source, context).map((document) => {
      if (relevance === undefined || document.objects.length > 0) return document;
      const reason = skipReason(source.text, document.diagnostics, context.scanned, relevance);
      if (reason === undefined) return document;
      // Garbled text may be the remains of a manifest, whose recorded state must not be pruned.
      mayHideObjects ||=
        !allDocumentsWereRead(document.diagnostics) && kindsMentionedIn(source.text).length === 0;
      return {
        objects: [],
        unusable: [],
        diagnostics: [skippedFileNote(context.placeAt(source.start), reason)],
      };
    }),
  );
  const diagnostics = read.flatMap((document) => document.diagnostics);
  return {
    objects: read.flatMap((document) => document.objects),
    diagnostics,
    unusable: read.flatMap((document) => document.unusable),
    complete: allDocumentsWereRead(diagnostics) && !mayHideObjects,
  };
}

/**
 * Parses a text as kubectl would. Errors become diagnostics and affect only their own document.
 * @param file the name shown in positions
 */
export function parseManifest(file: string, text: string, options: ParseOptions = {}): ParsedManifest {
  const parsed = parseFile(file, text, options);
  const unique = rejectDuplicates(parsed.objects);
  const diagnostics = [...parsed.diagnostics, ...unique.diagnostics];
  const unusable = [...parsed.unusable, ...unique.unusable];
  return { objects: unique.objects, diagnostics, unusable, complete: allDocumentsWereRead(diagnostics) };
}
