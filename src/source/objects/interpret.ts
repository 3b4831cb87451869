import type { Severity } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, Place, SourcedObject } from '#core/object/object.ts';
import { childOffsets, type OffsetTree, offsetOfPath, startOffset } from '#source/text/offset-tree.ts';
import type { ParsedValue } from '#source/text/parsed-value.ts';
import type { Fault, Problem, ReportProblem } from '#source/text/problem.ts';
import { encrypted, encryptedValueProblem, findEncryptedField, hasSopsMetadata } from './encrypted.ts';
import { isKustomization, skippedKustomizationProblem } from './kustomization-file.ts';
import { listItems } from './list-items.ts';
import { declaredKey } from './object-key.ts';
import { readObject } from './read-object.ts';

export interface DocumentContext {
  readonly file: string;
  /** Found in a directory, not named by the user. */
  readonly scanned: boolean;
  /** The file contains a SOPS-encrypted value. */
  readonly hasCiphertext: boolean;
  readonly place: (at: number) => Place;
  readonly report: ReportProblem;
}

/** Returns a document's objects, or undefined if it is not a Kubernetes manifest. */
export function objectsInDocument(
  built: ParsedValue,
  context: DocumentContext,
): readonly SourcedObject[] | undefined {
  const { value, marks } = built;
  if (value === null) return [];
  if (!isObject(value)) return foreign(marks, context, notAMapping(value));
  if (hasSopsMetadata(value)) return rejectEncrypted(encrypted, value, marks, context);
  if (isKustomization(value, context.file))
    return reported(skippedKustomizationProblem, 'note', marks, context);
  if (isNonKubernetesDocument(value)) return foreign(marks, context, untyped(value));
  return objectsIn(value, marks, context);
}

/** Points at the object, so that the encrypted line is not shown. */
function rejectEncrypted(
  fault: Fault,
  value: JsonObject,
  marks: OffsetTree,
  context: DocumentContext,
): undefined {
  const severity = context.scanned && value['kind'] === 'Secret' ? 'warning' : 'error';
  const object = declaredKey(value);
  context.report({ ...fault, severity, at: startOffset(marks), ...(object === undefined ? {} : { object }) });
  return undefined;
}

function reported(fault: Fault, severity: Severity, marks: OffsetTree, context: DocumentContext): undefined {
  context.report({ ...fault, severity, at: startOffset(marks) });
  return undefined;
}

/** Handles values files, CI files and similar. kubectl rejects them, but they are normal in a scanned directory. */
function foreign(marks: OffsetTree, context: DocumentContext, what: string): undefined {
  const fault: Fault = {
    code: 'NotAnObject',
    what,
    why: 'a Kubernetes object needs apiVersion, kind and metadata',
    fix: context.scanned
      ? 'use --exclude or move the file to silence this warning'
      : 'specify only manifest files',
  };
  return reported(fault, context.scanned ? 'warning' : 'error', marks, context);
}

function shownValue(value: Json): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'a list';
  return isObject(value) ? 'a mapping' : `the ${typeof value} ${JSON.stringify(value).slice(0, 60)}`;
}

function notAMapping(value: Json): string {
  return `the document is ${shownValue(value)}, not an object`;
}

/** Reports a List with invalid `items`. A named object whose kind ends in List is an ordinary resource. */
function itemsFault(value: JsonObject): Fault | undefined {
  const { kind, items, metadata } = value;
  if (typeof kind !== 'string' || !kind.endsWith('List')) return undefined;
  if (items === undefined || items === null || Array.isArray(items)) return undefined;
  if (kind !== 'List' && isObject(metadata) && metadata['name'] !== undefined) return undefined;
  return {
    code: 'NotAnObject',
    what: `items is ${shownValue(items)}, not a list`,
    why: `a ${kind} holds its objects in items`,
    fix: 'make items a list of objects',
  };
}

function itemFault(item: Json, index: number): Fault {
  return {
    code: 'NotAnObject',
    what: `item ${index} of the list is ${shownValue(item)}, not an object`,
    why: 'each item of a list is an object with apiVersion, kind and metadata',
    fix: 'use an object, or remove the item',
  };
}

function untyped(value: JsonObject): string {
  const missing = ['apiVersion', 'kind'].filter((field) => value[field] === undefined).join(' and no ');
  return `the document has no ${missing}`;
}

/** A document with metadata is meant as an object, so its problems are always errors. */
export function isNonKubernetesDocument(value: Json): boolean {
  if (!isObject(value)) return value !== null;
  return (
    (value['apiVersion'] === undefined || value['kind'] === undefined) && value['metadata'] === undefined
  );
}

function objectsIn(value: JsonObject, marks: OffsetTree, context: DocumentContext): readonly SourcedObject[] {
  const items = listItems(value);
  if (items === undefined) {
    const mismatch = itemsFault(value);
    return mismatch === undefined
      ? sourced(value, marks, context)
      : (reported(mismatch, 'error', childOffsets(marks, 'items') ?? marks, context) ?? []);
  }
  const itemMarks = childOffsets(marks, 'items') ?? marks;
  return items.flatMap((item, index) => {
    const mark = childOffsets(itemMarks, index) ?? itemMarks;
    if (isObject(item)) return objectsIn(item, mark, context);
    reported(itemFault(item, index), 'error', mark, context);
    return [];
  });
}

function sourced(value: JsonObject, marks: OffsetTree, context: DocumentContext): readonly SourcedObject[] {
  const { place, report, hasCiphertext } = context;
  const hidden = hasCiphertext ? findEncryptedField(value) : undefined;
  if (hidden !== undefined)
    return rejectEncrypted(encryptedValueProblem(hidden), value, marks, context) ?? [];
  const reading = readObject(value);
  if ('object' in reading) {
    return [{ object: reading.object, placeOf: (path: FieldPath) => place(offsetOfPath(marks, path)) }];
  }
  const key = declaredKey(value);
  const about: Partial<Problem> = key === undefined ? {} : { object: key };
  for (const fault of reading.faults)
    report({ ...fault, ...about, severity: 'error', at: offsetOfPath(marks, fault.path) });
  return [];
}
