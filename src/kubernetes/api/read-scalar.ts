import type { Json } from '#core/object/object.ts';
import { isAbsent, type ObjectField, readList, readObject, report, reportInvalid } from './field.ts';
import { type FieldProblem, unsupported, wrongType } from './issue.ts';

/** The upper end of int64 is 2^63 here: JSON's 9223372036854775807 arrives as that double. */
const RANGES = {
  32: { lowest: -(2 ** 31), highest: 2 ** 31 - 1, words: '-2147483648 to 2147483647' },
  64: { lowest: -(2 ** 63), highest: 2 ** 63, words: '-9223372036854775808 to 9223372036854775807' },
};

const WHOLE_NUMBER = /^-?\d{1,15}$/;

export function integerProblem(value: Json, bits: 32 | 64): FieldProblem | undefined {
  if (typeof value === 'number') {
    const { lowest, highest, words } = RANGES[bits];
    if (!Number.isInteger(value))
      return { kind: 'type', value, detail: 'must be an integer, not a fraction' };
    if (value >= lowest && value <= highest) return undefined;
    return { kind: 'type', value, detail: `must be a ${bits}-bit integer, from ${words}` };
  }
  const fault = wrongType(value, 'an integer');
  const hasFix = typeof value === 'string' && WHOLE_NUMBER.test(value);
  return hasFix ? { ...fault, fix: `use ${value} without quotes` } : fault;
}

/** Returns undefined if the field is missing or has the wrong type. A wrong type is reported. */
export function readInteger(parent: ObjectField, key: string, bits: 32 | 64): number | undefined {
  const value = parent.value[key];
  if (value === undefined || value === null) return undefined;
  const fault = integerProblem(value, bits);
  if (fault === undefined) return Number(value);
  report(parent, [key], fault);
  return undefined;
}

/** Like `readInteger`. A negative value is reported but still returned. */
export function readCount(parent: ObjectField, key: string, bits: 32 | 64): number | undefined {
  const value = readInteger(parent, key, bits);
  if (value !== undefined && value < 0)
    reportInvalid(parent, [key], value, 'must be greater than or equal to 0');
  return value;
}

/** Returns a list's integers with their indexes. Null is 0, as in Go. Other values are reported and skipped. */
export function readIntegers(parent: ObjectField, key: string): readonly (readonly [number, number])[] {
  return (readList(parent, key)?.value ?? []).flatMap((item, index) => {
    const fault = integerProblem(item ?? 0, 32);
    if (fault !== undefined) report(parent, [key, index], fault);
    return fault ? [] : [[index, Number(item)] as const];
  });
}

/** Returns undefined if the field is missing or has the wrong type. A wrong type is reported. */
export function readText(parent: ObjectField, key: string): string | undefined {
  const value = parent.value[key];
  if (typeof value === 'string') return value;
  if (value !== undefined && value !== null) report(parent, [key], wrongType(value, 'a string'));
  return undefined;
}

/** Like `readText`, but a missing value is empty, as in Go. */
export function readTextOrEmpty(parent: ObjectField, key: string): string | undefined {
  return isAbsent(parent, key) ? '' : readText(parent, key);
}

/** As `readText`; an absent or empty one is reported as required. Never returns an empty string. */
export function readRequiredText(parent: ObjectField, key: string): string | undefined {
  const value = readText(parent, key);
  if (value === '' || isAbsent(parent, key)) report(parent, [key], { kind: 'required' });
  return value === '' ? undefined : value;
}

/** Reads an enum. An empty or unsupported value is reported and returns undefined. */
export function readChoice(parent: ObjectField, key: string, choices: readonly string[]): string | undefined {
  const value = readText(parent, key);
  if (value === undefined || choices.includes(value)) return value;
  report(parent, [key], unsupported(value, choices));
  return undefined;
}

export function booleanProblem(value: Json): FieldProblem | undefined {
  if (typeof value === 'boolean' || value === null) return undefined;
  const fault = wrongType(value, 'a boolean');
  return value === 'true' || value === 'false' ? { ...fault, fix: `use ${value} without quotes` } : fault;
}

export function readBoolean(parent: ObjectField, key: string): boolean | undefined {
  const value = parent.value[key] ?? null;
  const fault = booleanProblem(value);
  if (fault !== undefined) report(parent, [key], fault);
  return typeof value === 'boolean' ? value : undefined;
}

/** Reports the non-string items of a list. */
export function checkTexts(parent: ObjectField, key: string): void {
  readList(parent, key)?.value.forEach((value, index) => {
    if (value !== null && typeof value !== 'string')
      report(parent, [key, index], wrongType(value, 'a string'));
  });
}

/** An object of strings; values of other types are reported. */
export function readTextMap(parent: ObjectField, key: string): ObjectField | undefined {
  const map = readObject(parent, key);
  if (map === undefined) return undefined;
  for (const name of Object.keys(map.value)) {
    const value = map.value[name] ?? '';
    if (typeof value !== 'string') report(map, [name], wrongType(value, 'a string'));
  }
  return map;
}
