import { EvaluationError } from '@marcbachmann/cel-js';
import { Duration, UnsignedInt } from '@marcbachmann/cel-js/evaluator';
import { celEquals } from './equality.ts';
import type { FunctionSet } from './function-set.ts';
import type { Meter } from './meter.ts';
import { celAdd } from './operators.ts';

type List = readonly unknown[];

function isNumber(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

/** Compares two values of the same ordered type. */
function compare(a: unknown, b: unknown): number {
  const [left, right] = [a, b].map((value) =>
    value instanceof Date || value instanceof Duration || value instanceof UnsignedInt
      ? value.valueOf()
      : value,
  );
  if (typeof left === 'string' && typeof right === 'string') return left < right ? -1 : Number(left > right);
  if (typeof left === 'boolean' && typeof right === 'boolean') return Number(left) - Number(right);
  if (!isNumber(left) || !isNumber(right))
    throw new EvaluationError('no such overload: values without an order');
  // Subtraction would lose precision when a bigint meets a number.
  return left < right ? -1 : Number(left > right);
}

function extreme(list: List, sign: 1 | -1): unknown {
  if (list.length === 0) throw new EvaluationError('min and max need a non-empty list');
  return list.reduce((best, item) => (compare(item, best) * sign < 0 ? item : best));
}

function sum(list: List): unknown {
  // An empty list has no element type here, so assume int.
  return list.length === 0 ? 0n : list.reduce((total, item) => celAdd(total, item));
}

export function addListFunctions({ add }: FunctionSet, { spend }: Meter): void {
  const isSame = (a: unknown, b: unknown): boolean => celEquals(a, b, () => spend(1));
  const metered = (list: List): List => {
    spend(list.length);
    return list;
  };
  const contains = (list: List, part: List): boolean =>
    part.every((one) => list.some((item) => isSame(item, one)));
  add('list.isSorted(): bool', (list: List) =>
    metered(list).every((item, index) => index === 0 || compare(list[index - 1], item) <= 0),
  );
  add('list.sum(): dyn', (list: List) => sum(metered(list)));
  add('list.min(): dyn', (list: List) => extreme(metered(list), 1));
  add('list.max(): dyn', (list: List) => extreme(metered(list), -1));
  add('list.indexOf(dyn): int', (list: List, wanted: unknown) =>
    BigInt(list.findIndex((item) => isSame(item, wanted))),
  );
  add('list.lastIndexOf(dyn): int', (list: List, wanted: unknown) =>
    BigInt(list.findLastIndex((item) => isSame(item, wanted))),
  );
  add('sets_contains(list, list): bool', contains);
  add('sets_equivalent(list, list): bool', (a: List, b: List) => contains(a, b) && contains(b, a));
  add('sets_intersects(list, list): bool', (a: List, b: List) =>
    a.some((one) => b.some((item) => isSame(item, one))),
  );
}
