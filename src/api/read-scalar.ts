import type { Json } from '#core/object/object.ts';
import { isAbsent, type ObjectField, readList, readObject, report } from './field.ts';
import { type FieldProblem, unsupported, wrongType } from './issue.ts';

interface IntegerRange {
  readonly lowest: number;
  readonly highest: number;
  readonly words: string;
}

/** The upper end of int64 is 2^63 here: JSON's 9223372036854775807 arrives as that double. */
const RANGES: Readonly<Record<32 | 64, IntegerRange>> = {
  32: {
    lowest: -2_147_483_648,
    highest: 2_147_483_647,
    words: 'must be a 32-bit integer, from -2147483648 to 2147483647',
  },
  64: {
    lowest: -(2 ** 63),
    highest: 2 ** 63,
    words: 'must be a 64-bit integer, from -9223372036854775808 to 9223372036854775807',
  },
};

const WHOLE_NUMBER = /^-?\d{1,15}$/;

export function integerProblem(value: Json, bits: 32 | 64): FieldProblem | undefined {
  if (typeof value === 'number') {
    const { lowest, highest, words } = RANGES[bits];
    if (!Number.isInteger(value))
      return { kind: 'type', value, detail: 'must be an integer, not a fraction' };
    return value >= lowest && value <= highest ? undefined : { kind: 'type', value, detail: words };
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
  if (value !== undefined && value < 0) {
    report(parent, [key], { kind: 'invalid', value, detail: 'must be greater than or equal to 0' });
  }
  return value;
}

/** Returns a list's integers with their indexes. Null is 0, as in Go. Other values are reported and skipped. */
export function readIntegers(parent: ObjectField, key: string): readonly (readonly [number, number])[] {
  const list = readList(parent, key);
  const found: (readonly [number, number])[] = [];
  if (list === undefined) return found;
  for (let index = 0; index < list.value.length; index++) {
    const value = list.value[index] ?? 0;
    const fault = integerProblem(value, 32);
    if (fault === undefined) found.push([index, Number(value)]);
    else report(list, [index], fault);
  }
  return found;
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
  if (parent.value[key] === undefined) return;
  const list = readList(parent, key);
  if (list === undefined) return;
  for (let index = 0; index < list.value.length; index++) {
    const value = list.value[index] ?? '';
    if (typeof value !== 'string') report(list, [index], wrongType(value, 'a string'));
  }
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
