import type { Severity } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject, Place, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { PIPE_HINT } from '#core/object/placeholder.ts';
import { groupOf } from '#core/object/resource.ts';
import {
  childOffsets,
  type OffsetTree,
  offsetOfPath,
  type ParsedValue,
  startOffset,
} from '#source/text/parsed-value.ts';
import type { Fault, ReportProblem } from '#source/text/problem.ts';
import { encrypted, encryptedValueProblem, findEncryptedField, hasSopsMetadata } from './encrypted.ts';
import { listItems } from './list-items.ts';
import { asNonEmptyString, declaredKey } from './object-key.ts';
import { readObject } from './read-object.ts';

/** kustomize allows a kustomization to omit apiVersion and kind. */
export function isKustomization(value: JsonObject, file: string): boolean {
  const apiVersion = asNonEmptyString(value['apiVersion']);
  if (apiVersion !== undefined) return groupOf(apiVersion) === 'kustomize.config.k8s.io';
  return value['kind'] === undefined && /(?:^|\/)kustomization\.ya?ml$|(?:^|\/)Kustomization$/.test(file);
}

const skippedKustomizationProblem: Fault = {
  code: 'NotAnObject',
  what: 'a kustomization file, skipped',
  why: 'it configures kustomize and is not a Kubernetes object',
  fix: `to read what it builds, build it first: \`kustomize build DIR ${PIPE_HINT}\``,
};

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
  if (!isObject(value)) return foreign(marks, context, `the document is ${shownValue(value)}, not an object`);
  if (hasSopsMetadata(value)) return rejectEncrypted(encrypted, value, marks, context);
  if (isKustomization(value, context.file))
    return reported(skippedKustomizationProblem, 'note', marks, context);
  if (isNonKubernetesDocument(value)) return foreign(marks, context, untyped(value));
  return objectsIn(value, marks, context);
}

function reported(fault: Fault, severity: Severity, marks: OffsetTree, context: DocumentContext): undefined {
  context.report({ ...fault, severity, at: startOffset(marks) });
}

/** Points at the object, so that the encrypted line is not shown. */
function rejectEncrypted(
  fault: Fault,
  value: JsonObject,
  marks: OffsetTree,
  context: DocumentContext,
): undefined {
  const severity = context.scanned && value['kind'] === 'Secret' ? 'warning' : 'error';
  reported({ ...fault, ...omitUndefined({ object: declaredKey(value) }) }, severity, marks, context);
}

/** Handles values files, CI files and similar. kubectl rejects them, but they are normal in a scanned directory. */
function foreign(marks: OffsetTree, context: DocumentContext, what: string): undefined {
  const why = 'a Kubernetes object needs apiVersion, kind and metadata';
  const fix = context.scanned
    ? 'use --exclude or move the file to silence this warning'
    : 'specify only manifest files';
  const fault: Fault = { code: 'NotAnObject', what, why, fix };
  return reported(fault, context.scanned ? 'warning' : 'error', marks, context);
}

function shownValue(value: Json): string {
  if (value === null) return 'null';
  if (Array.isArray(value)) return 'a list';
  return isObject(value) ? 'a mapping' : `the ${typeof value} ${JSON.stringify(value).slice(0, 60)}`;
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
  const itemMarks = childOffsets(marks, 'items') ?? marks;
  if (items === undefined) {
    const mismatch = itemsFault(value);
    if (mismatch === undefined) return sourced(value, marks, context);
    return reported(mismatch, 'error', itemMarks, context) ?? [];
  }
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
  const about = omitUndefined({ object: declaredKey(value) });
  for (const fault of reading.faults)
    report({ ...fault, ...about, severity: 'error', at: offsetOfPath(marks, fault.path) });
  return [];
}
