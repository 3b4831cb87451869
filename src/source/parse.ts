import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Place } from '#core/object/object.ts';
import { defaultLimits, type Limits } from './limits.ts';
import type { ReadObjects } from './objects/duplicates.ts';
import { encryptedFileProblem } from './objects/encrypted.ts';
import { kindsMentionedIn, type Relevance, skipReason } from './objects/unrelated.ts';
import type { ParseCache } from './parse-cache.ts';
import { newFileContext, readDocument } from './read-document.ts';
import type { Fault } from './text/problem.ts';
import { splitDocuments } from './text/split-documents.ts';

export interface ParseOptions {
  readonly limits?: Partial<Limits>;
  /** The file was found in a directory, so a non-Kubernetes document is only a warning. */
  readonly scanned?: boolean;
  /** If set, unrelated documents that cannot be read are skipped with a `FileSkipped` note. */
  readonly relevance?: Relevance | undefined;
  readonly cache?: ParseCache | undefined;
}

export interface ParsedManifest extends ReadObjects {
  /** Every document was read: an object that is not here does not exist in this source. */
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

const LFS_POINTER_START = 'version https://git-lfs.github.com/spec/';
const LFS_POINTER: Fault = {
  code: 'FileUnreadable',
  what: 'the file is a Git LFS pointer',
  why: 'its content is stored outside the repository',
  fix: 'run `git lfs pull` and read the files from disk, or keep manifests out of Git LFS',
};

function limitExceeded(limit: string): Fault {
  const why = 'the limit prevents one file from stalling a tick';
  return { code: 'LimitExceeded', what: `the file contains more than ${limit}`, why, fix: 'split the file' };
}

/** Parses a text as kubectl would. Errors affect only their own document. Duplicates are detected across files. */
export function parseFile(file: string, content: string, options: ParseOptions = {}): ParsedManifest {
  const limits = { ...defaultLimits, ...options.limits };
  if (content.length > limits.fileBytes)
    return rejectedFile(file, limitExceeded(`${limits.fileBytes} bytes`));
  const hidden = content.startsWith(LFS_POINTER_START) ? LFS_POINTER : encryptedFileProblem(content);
  if (hidden !== undefined) return rejectedFile(file, hidden);
  const text = normalized(content);
  const documents = splitDocuments(text, limits.documents);
  if (documents.length > limits.documents)
    return rejectedFile(file, limitExceeded(`${limits.documents} documents`));
  const { relevance, scanned, cache } = options;
  const context = newFileContext(file, text, { limits, scalars: 'kubectl', scanned, cache });
  let mayHideObjects = false;
  const read = documents.flatMap((source) =>
    readDocument(source, context).map((document) => {
      if (relevance === undefined || document.objects.length > 0) return document;
      const reason = skipReason(source.text, document.diagnostics, context.scanned, relevance);
      if (reason === undefined) return document;
      // Garbled text may be the remains of a manifest, whose recorded state must not be pruned.
      mayHideObjects ||=
        !allDocumentsWereRead(document.diagnostics) && kindsMentionedIn(source.text).length === 0;
      const note = skippedFileNote(context.placeAt(source.start), reason);
      return { objects: [], unusable: [], diagnostics: [note] };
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
