import { isObject } from '#core/object/canonical.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type {
  FieldPath,
  Json,
  JsonObject,
  Place,
  SourcedObject,
  UnusableObject,
} from '#core/object/object.ts';
import { groupOf } from '#core/object/resource.ts';
import { childOffsets, type OffsetTree, type ParsedValue, startOffset } from '#source/text/parsed-value.ts';
import type { Problem } from '#source/text/problem.ts';
import { isNonKubernetesDocument } from './interpret.ts';
import { listItems } from './list-items.ts';
import { asNonEmptyString, declaredKey, isLiteralName } from './object-key.ts';

/** A document in which some objects could not be read. */
interface PartlyReadDocument {
  readonly built: ParsedValue;
  readonly objects: readonly SourcedObject[];
  /** Errors, with paths that start at the object. */
  readonly errors: readonly Problem[];
  /** The offset of the syntax error, if any. Later content may be missing. */
  readonly brokenAt: number | undefined;
  readonly place: (at: number) => Place;
}

interface Item {
  readonly value: JsonObject;
  readonly marks: OffsetTree;
}

function itemsOf(value: Json | undefined, marks: OffsetTree): readonly Item[] {
  if (!isObject(value)) return [];
  const items = listItems(value);
  if (items === undefined) return [{ value, marks }];
  const list = childOffsets(marks, 'items') ?? marks;
  return items.flatMap((item, index) => itemsOf(item, childOffsets(list, index) ?? list));
}

/** In a truncated document, the metadata is complete only if another key follows it. */
function isMetadataWhole({ marks }: Item, brokenAt: number | undefined): boolean {
  if (brokenAt === undefined) return true;
  if (typeof marks === 'number' || 'items' in marks) return false;
  const at = marks.keyAts[marks.keys.indexOf('metadata')];
  return at !== undefined && marks.keyAts.some((other) => other > at && other < brokenAt);
}

function isNamespaceInDoubt(errors: readonly Problem[]): boolean {
  return errors.some(
    ({ code, path = [] }) => code === 'DuplicateKey' && /^metadata(?:\/namespace)?$/.test(path.join('/')),
  );
}

function readable(value: Json | undefined): string | undefined {
  const text = asNonEmptyString(value);
  return text === undefined || !isLiteralName(text) ? undefined : text;
}

function unusableObject(candidate: Item, document: PartlyReadDocument): UnusableObject | undefined {
  const { value, marks } = candidate;
  const kind = readable(value['kind']);
  if (kind === undefined || isNonKubernetesDocument(value)) return undefined;
  const metadata = isObject(value['metadata']) ? value['metadata'] : {};
  const stated = metadata['namespace'] ?? '';
  const namespace = readable(stated);
  // An unrendered template without a namespace cannot be identified with any object.
  if (namespace === undefined && document.errors.some(({ code }) => code === 'TemplateSyntax'))
    return undefined;
  const isAbsent =
    stated === '' && isObject(value['metadata']) && isMetadataWhole(candidate, document.brokenAt);
  const group = groupOf(asNonEmptyString(value['apiVersion']) ?? '');
  return {
    key: { group, kind, namespace: namespace ?? '', name: readable(metadata['name']) ?? '' },
    hasNamespace: (namespace !== undefined || isAbsent) && !isNamespaceInDoubt(document.errors),
    place: document.place(startOffset(marks)),
  };
}

/** Identifies the declared objects that could not be read, including partial documents and sibling list items. */
export function findUnusableObjects(document: PartlyReadDocument): readonly UnusableObject[] {
  const used = new Set(document.objects.map(({ object }) => keyId(keyOf(object))));
  return itemsOf(document.built.value, document.built.marks).flatMap((candidate) => {
    const lost = unusableObject(candidate, document);
    return lost === undefined || used.has(keyId(lost.key)) ? [] : [lost];
  });
}

/** A finding at one of these paths makes the object's identity uncertain. */
const IDENTITY = /^(?:apiVersion|kind|metadata|metadata\/(?:name|namespace))$/;

function itemAt(items: readonly Json[], marks: OffsetTree, at: number): number {
  const list = childOffsets(marks, 'items');
  if (list === undefined || typeof list === 'number' || !('items' in list)) return -1;
  return list.items.findLastIndex((mark, index) => index < items.length && startOffset(mark) <= at);
}

function named(value: Json | undefined, problem: Problem, path: FieldPath): Problem {
  const open = problem.code === 'DuplicateKey' && IDENTITY.test(path.join('/'));
  const object = open || !isObject(value) ? undefined : declaredKey(value);
  const relative = path.length === 0 ? {} : { path };
  const { path: _, ...rest } = problem;
  return { ...rest, ...relative, ...(object === undefined ? {} : { object }) };
}

/** Attributes a problem to its object and makes the path relative to that object. */
export function attributeToObject(problem: Problem, built: ParsedValue): Problem {
  const path = problem.path ?? [];
  const items = isObject(built.value) ? listItems(built.value) : undefined;
  if (items === undefined) return named(built.value, problem, path);
  const [field, step] = path;
  const index = field === 'items' && typeof step === 'number' ? step : itemAt(items, built.marks, problem.at);
  return named(items[index], problem, field === 'items' ? path.slice(2) : path);
}
