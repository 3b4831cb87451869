import { EvaluationError } from '@marcbachmann/cel-js';
import { Duration, UnsignedInt } from '@marcbachmann/cel-js/evaluator';
import { inRange } from './conversions.ts';
import { asListType, asMap, celEquals, listTypeOf, sameKeys } from './equality.ts';
import type { FunctionSet } from './function-set.ts';
import type { Meter } from './meter.ts';

function isSame(a: unknown, b: unknown): boolean {
  return celEquals(a, b, () => {});
}

/** Concatenates lists. Lists of type set or map are merged, and items of `b` win. */
function joined(a: readonly unknown[], b: readonly unknown[]): readonly unknown[] {
  const type = listTypeOf(a);
  if (type === undefined) return [...a, ...b];
  const same = (one: unknown, other: unknown): boolean =>
    type.is === 'set' ? isSame(one, other) : sameKeys(one, other, type.keys, isSame);
  const kept = a.map((one) => b.find((other) => same(one, other)) ?? one);
  return asListType([...kept, ...b.filter((other) => !a.some((one) => same(one, other)))], type);
}

function timeSum(a: unknown, b: unknown): unknown {
  if (a instanceof Duration && b instanceof Duration) return a.addDuration(b);
  if (a instanceof Date && b instanceof Duration) return b.extendTimestamp(a);
  if (a instanceof Duration && b instanceof Date) return a.extendTimestamp(b);
  return undefined;
}

export function celAdd(a: unknown, b: unknown): unknown {
  if (typeof a === 'string' && typeof b === 'string') return a + b;
  if (typeof a === 'bigint' && typeof b === 'bigint') return inRange(a + b);
  if (typeof a === 'number' && typeof b === 'number') return a + b;
  if (Array.isArray(a) && Array.isArray(b)) return joined(a, b);
  if (a instanceof UnsignedInt && b instanceof UnsignedInt) return new UnsignedInt(a.value + b.value);
  if (a instanceof Uint8Array && b instanceof Uint8Array) return Uint8Array.from([...a, ...b]);
  const time = timeSum(a, b);
  if (time !== undefined) return time;
  throw new EvaluationError('no such overload: + for two types');
}

function sizeOf(value: unknown): number {
  if (typeof value === 'string' || Array.isArray(value) || value instanceof Uint8Array) return value.length;
  return 1;
}

/** Whether a value is in a list, or a key in a map. */
function isIn(wanted: unknown, holder: unknown, spend: Meter['spend']): boolean {
  if (Array.isArray(holder)) return holder.some((item) => celEquals(wanted, item, () => spend(1)));
  const map = asMap(holder);
  if (map === undefined) throw new EvaluationError('no such overload: in needs a list or a map');
  return map.has(wanted);
}

export function addOperators({ addOperator: add }: FunctionSet, { spend }: Meter): void {
  add('round(): bool', () => {
    spend(1);
    return true;
  });
  add('text(string): string', decodeURIComponent);
  add('equal(dyn, dyn): bool', (a: unknown, b: unknown) => celEquals(a, b, () => spend(1)));
  add('in(dyn, dyn): bool', (wanted: unknown, holder: unknown) => isIn(wanted, holder, spend));
  add('add(dyn, dyn): dyn', (a: unknown, b: unknown) => {
    // Charge by size: repeated doubling of a string would exhaust memory.
    spend(sizeOf(a) + sizeOf(b));
    return celAdd(a, b);
  });
}
