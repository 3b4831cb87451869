import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { readTime, readTimeValue } from '#core/object/time-field.ts';
import type { KindRules } from './kind-rules.ts';

type Rules = Pick<KindRules, 'anchorAnnotation' | 'statusAnnotations'>;

/** Returns the annotation's value if the status field is missing or earlier. An invalid value is not ignored. */
function annotatedAnchor({ anchorAnnotation }: Rules, { metadata, status }: KubeObject): string | undefined {
  const text = anchorAnnotation && metadata.annotations?.[anchorAnnotation.annotation];
  if (anchorAnnotation === undefined || text === undefined) return undefined;
  const field = readTime(status, anchorAnnotation.field);
  if (field.state === 'absent') return text;
  const held = readTimeValue(text);
  return field.state === 'read' && held.state === 'read' && held.at > field.at ? text : undefined;
}

/** Copies the anchor annotation into the status if it is later. The annotation is used if the CRD lacks the field. */
export function withAnnotatedAnchor(rules: Rules, object: KubeObject): KubeObject {
  const held = annotatedAnchor(rules, object);
  const { status } = object;
  // A non-object status is left unchanged, so that it is reported.
  const odd = status !== undefined && status !== null && !isObject(status);
  if (rules.anchorAnnotation === undefined || odd) return object;
  const others = Object.entries(rules.statusAnnotations ?? {}).flatMap(([field, annotation]) => {
    const text = object.metadata.annotations?.[annotation];
    return text === undefined ? [] : [[field, /^\d+$/.test(text) ? Number(text) : text] as const];
  });
  if (held === undefined && others.length === 0) return object;
  const fields: JsonObject = { ...Object.fromEntries(others), ...(isObject(status) ? status : {}) };
  return {
    ...object,
    status: held === undefined ? fields : { ...fields, [rules.anchorAnnotation.field]: held },
  };
}

/** Removes an anchor copied from the annotation, because managedFields has no owner for it. */
export function withoutAnnotatedAnchor(
  { anchorAnnotation, statusAnnotations }: Rules,
  object: KubeObject,
): KubeObject {
  if (anchorAnnotation === undefined) return object;
  return Object.entries({
    ...statusAnnotations,
    [anchorAnnotation.field]: anchorAnnotation.annotation,
  }).reduce(withoutHeldField, object);
}

function withoutHeldField(object: KubeObject, [field, annotation]: readonly [string, string]): KubeObject {
  const { metadata, status } = object;
  if (!isObject(status)) return object;
  const isRepeated =
    status[field] !== undefined && String(status[field]) === metadata.annotations?.[annotation];
  const isOnRecord = metadata.managedFields?.some(({ fieldsV1 }) => {
    const marks = fieldsV1?.['f:status'];
    return isObject(marks) && marks[`f:${field}`] !== undefined;
  });
  if (!isRepeated || isOnRecord === true) return object;
  const { [field]: _held, ...others } = status;
  return { ...object, status: others };
}

/** Returns the annotation to write if the server dropped the anchor from the status. */
export function fallbackAnnotations(
  { anchorAnnotation, statusAnnotations = {} }: Rules,
  wanted: JsonObject,
  { metadata, status }: KubeObject,
): Readonly<Record<string, string>> | undefined {
  if (anchorAnnotation === undefined) return undefined;
  const { field, annotation } = anchorAnnotation;
  const anchor = readTime(wanted, field);
  const places = [readTime(status, field), readTimeValue(metadata.annotations?.[annotation])];
  const held: Record<string, string> = {};
  if (anchor.state === 'read' && !places.some((place) => place.state === 'read' && place.at >= anchor.at))
    held[annotation] = anchor.text;
  for (const [name, key] of Object.entries(statusAnnotations)) {
    const isDropped = wanted[name] !== undefined && !(isObject(status) && name in status);
    if (isDropped && metadata.annotations?.[key] !== String(wanted[name])) held[key] = String(wanted[name]);
  }
  return Object.keys(held).length === 0 ? undefined : held;
}
