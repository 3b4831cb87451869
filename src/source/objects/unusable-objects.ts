import { isObject } from '#core/object/canonical.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { Json, JsonObject, Place, SourcedObject } from '#core/object/object.ts';
import { groupOf } from '#core/object/resource.ts';
import type { UnusableObject } from '#core/object/unusable-object.ts';
import { childOffsets, type OffsetTree, startOffset } from '#source/text/offset-tree.ts';
import type { ParsedValue } from '#source/text/parsed-value.ts';
import type { Problem } from '#source/text/problem.ts';
import { isNonKubernetesDocument } from './interpret.ts';
import { listItems } from './list-items.ts';
import { asNonEmptyString, isLiteralName } from './object-key.ts';

/** A document in which some objects could not be read. */
export interface PartlyReadDocument {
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
  if (value === undefined || !isObject(value)) return [];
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
