import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { FieldPath, Json, Place } from '#core/object/object.ts';
import { defaultLimits } from './limits.ts';
import type { ParseCache } from './parse-cache.ts';
import { type FileContext, newFileContext, parseDocumentText } from './read-document.ts';
import { offsetOfPath } from './text/parsed-value.ts';
import { splitDocuments } from './text/split-documents.ts';

/** A document that is not a Kubernetes object, such as the configuration. An empty text gives null. */
export interface ParsedData {
  readonly value: Json;
  readonly placeOf: (path: FieldPath) => Place;
  /** The value must not be used if any of these is an error. */
  readonly diagnostics: readonly Diagnostic[];
}

export interface DataDocument {
  readonly text: string;
  readonly lines: readonly [first: number, last: number];
  /** Undefined if the document does not parse. */
  readonly value: Json | undefined;
  readonly placeOf: (path: FieldPath) => Place;
}

/** Reads every document of a text as plain data, whether or not it is a Kubernetes object. */
export function parseDocuments(
  file: string,
  text: string,
  scalars: FileContext['scalars'] = 'core',
  cache?: ParseCache,
): readonly DataDocument[] {
  const context = newFileContext(file, text, { scalars, cache });
  const { placeAt } = context;
  return splitDocuments(text, defaultLimits.documents).flatMap((document) =>
    parseDocumentText(document, context).map(
      ({ built, findings }): DataDocument => ({
        text: document.text,
        lines: [placeAt(document.start).line, placeAt(document.start + document.text.length - 1).line],
        value: findings.failed() ? undefined : built.value,
        placeOf: (path) => placeAt(offsetOfPath(built.marks, path)),
      }),
    ),
  );
}

/** Parses YAML 1.2 or JSON with the same limits as manifests. `off`, `no` and `y` are strings. Never throws. */
export function parseData(file: string, text: string): ParsedData {
  const context = newFileContext(file, text, { scalars: 'core' });
  const { placeAt } = context;
  const [first, second] = splitDocuments(text, 2);
  if (first === undefined) return { value: null, placeOf: () => placeAt(0), diagnostics: [] };
  const readings = parseDocumentText(first, context);
  const diagnostics = readings.flatMap(({ findings }) =>
    findings.problems().map(({ at, ...finding }): Diagnostic => ({ ...finding, place: placeAt(at) })),
  );
  if (second !== undefined || readings.length > 1) {
    const what = 'the file contains more than one document, but only one is allowed';
    const place = placeAt(second?.start ?? first.start);
    diagnostics.push({ code: 'InvalidYaml', severity: 'error', place, what });
  }
  const built = readings[0]?.built ?? { value: null, marks: 0 };
  return { value: built.value, placeOf: (path) => placeAt(offsetOfPath(built.marks, path)), diagnostics };
}
