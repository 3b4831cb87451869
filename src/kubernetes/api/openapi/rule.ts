import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { isAbsent, isList, type ObjectField, report, reportInvalid } from '#kubernetes/api/field.ts';
import { unsupported } from '#kubernetes/api/issue.ts';
import { elementType, STRUCTS } from './types.ts';

/** A constraint on the values of one struct. It skips values of the wrong type, which the schema reports. */
export type Rule = (field: ObjectField) => void;

/** Whether a field is set. As in Go, an empty string or list counts as missing. */
export function isSet(value: Json | undefined): value is Json {
  return value !== undefined && value !== null && value !== '' && !(isList(value) && value.length === 0);
}

/** The value of a field, or each item if it is a list. */
function valuesOf({ value: parent }: ObjectField, key: string): readonly (readonly [FieldPath, Json])[] {
  const value = parent[key];
  if (!isSet(value)) return [];
  return isList(value) ? value.map((item, index) => [[key, index], item]) : [[[key], value]];
}

export function required(key: string): Rule {
  return (field) => {
    if (!isSet(field.value[key])) report(field, [key], { kind: 'required' });
  };
}

/** For fields that are pointers in Go, where an empty string does not select the default. */
export function notEmpty(key: string): Rule {
  return (field) => {
    if (field.value[key] === '')
      report(field, [key], { kind: 'invalid', value: '', fix: 'set a value or remove the field' });
  };
}

export function forbidden(key: string, detail: string): Rule {
  return (field) => {
    if (isSet(field.value[key])) report(field, [key], { kind: 'forbidden', detail });
  };
}

export function choice(key: string, ...choices: readonly string[]): Rule {
  return (field) => {
    for (const [path, value] of valuesOf(field, key)) {
      if (typeof value === 'string' && !choices.includes(value))
        report(field, path, unsupported(value, choices));
    }
  };
}

export function range(key: string, min: number, max = 2_147_483_647, fix?: string): Rule {
  const words = omitUndefined({ detail: `must be between ${min} and ${max}, inclusive`, fix });
  return (field) => {
    for (const [path, value] of valuesOf(field, key)) {
      if (typeof value === 'number' && (value < min || value > max))
        report(field, path, { kind: 'invalid', value, ...words });
    }
  };
}

export function format(key: string, problemOf: (text: string) => string | undefined): Rule {
  return (field) => {
    for (const [path, value] of valuesOf(field, key))
      if (typeof value === 'string') reportInvalid(field, path, value, problemOf(value));
  };
}

export function pattern(key: string, expression: RegExp, detail: string): Rule {
  return format(key, (text) => (expression.test(text) ? undefined : detail));
}

export function when(applies: (value: JsonObject) => boolean, ...rules: readonly Rule[]): Rule {
  return (field) => {
    if (applies(field.value)) for (const rule of rules) rule(field);
  };
}

/** Applies rules to the object under a key, or to each object of the list there. */
export function forNested(key: string, ...rules: readonly Rule[]): Rule {
  return (field) => {
    const holder = { up: field, key, check: field.check };
    for (const [[, index], value] of valuesOf(field, key)) {
      const place = index === undefined ? holder : { ...holder, up: holder, key: index };
      if (isObject(value)) for (const rule of rules) rule({ ...place, value });
    }
  };
}

export function uniqueNames(key: string): Rule {
  return (field) => {
    const seen = new Set<Json>();
    for (const [path, item] of valuesOf(field, key)) {
      const value = isObject(item) ? item.name : undefined;
      if (!isSet(value)) continue;
      if (seen.has(value)) report(field, [...path, 'name'], { kind: 'duplicate', value });
      seen.add(value);
    }
  };
}

/** The struct-valued fields of `type` are alternatives, such as the sources of a volume. */
export function union(type: string, count: 'exactly one' | 'at most one'): Rule {
  const struct = STRUCTS[type] ?? {};
  const members = Object.keys(struct).filter((key) => elementType(struct[key] ?? '') in STRUCTS);
  return (field) => {
    const [first, second] = members.filter((key) => !isAbsent(field, key));
    if (second !== undefined)
      report(field, [second], { kind: 'forbidden', detail: `may not be used together with ${first}` });
    // An unknown field is reported by itself, and may be an alternative from a newer release.
    const isKnown = Object.keys(field.value).every((key) => key in struct);
    if (first === undefined && count === 'exactly one' && isKnown)
      report(field, [], { kind: 'required', detail: `must specify one of ${members.join(', ')}` });
  };
}
