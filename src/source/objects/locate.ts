import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, ObjectKey } from '#core/object/object.ts';
import { childOffsets, type OffsetTree, startOffset } from '#source/text/offset-tree.ts';
import type { ParsedValue } from '#source/text/parsed-value.ts';
import type { Problem } from '#source/text/problem.ts';
import { listItems } from './list-items.ts';
import { declaredKey } from './object-key.ts';

/** A finding at one of these paths makes the object's identity uncertain. */
const IDENTITY = /^(?:apiVersion|kind|metadata|metadata\/(?:name|namespace))$/;

function itemAt(items: readonly Json[], marks: OffsetTree, at: number): number {
  const list = childOffsets(marks, 'items');
  if (list === undefined || typeof list === 'number' || !('items' in list)) return -1;
  return list.items.findLastIndex((mark, index) => index < items.length && startOffset(mark) <= at);
}

function named(value: Json | undefined, problem: Problem, path: FieldPath): Problem {
  const open = problem.code === 'DuplicateKey' && IDENTITY.test(path.join('/'));
  const object: ObjectKey | undefined =
    open || value === undefined || !isObject(value) ? undefined : declaredKey(value);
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
