import { EvaluationError } from '@marcbachmann/cel-js';
import { Duration, UnsignedInt } from '@marcbachmann/cel-js/evaluator';
import { formatCelDouble, formatCelDuration, formatCelTimestamp } from './conversions.ts';
import { asMap } from './equality.ts';
import type { FunctionSet } from './function-set.ts';
import type { Meter } from './meter.ts';
import { quoteCelString } from './string-functions.ts';

function formatElement(value: unknown, spend: Meter['spend']): string {
  if (typeof value === 'string') return quoteCelString(value);
  // Kubernetes versions format these differently, so the rule is left unevaluated.
  if (value instanceof Date || value instanceof Duration || value instanceof Uint8Array)
    throw new Error('format: timestamps and bytes in a list are not supported offline');
  return formatValue(value, spend);
}

function formatValue(value: unknown, spend: Meter['spend']): string {
  spend(1);
  if (typeof value === 'string') return value;
  if (typeof value === 'number') return formatCelDouble(value);
  if (value === null) return 'null';
  if (value instanceof Date) return formatCelTimestamp(value);
  if (value instanceof Duration) return formatCelDuration(value);
  if (value instanceof Uint8Array) return new TextDecoder().decode(value);
  if (Array.isArray(value)) return `[${value.map((item) => formatElement(item, spend)).join(', ')}]`;
  if (typeof value !== 'object') return String(value);
  const map = asMap(value);
  if (map === undefined) return typeName(value);
  const entries = [...map].map(([key, item]) => `${formatElement(key, spend)}:${formatElement(item, spend)}`);
  return `{${entries.sort().join(', ')}}`;
}

/** Of the remaining values, only types and unsigned integers can be formatted. */
function typeName(value: object): string {
  if (value instanceof UnsignedInt) return String(value);
  if ('name' in value && typeof value.name === 'string') return value.name;
  throw new EvaluationError('format: %s does not accept this value');
}

function mismatch(verb: string): never {
  throw new EvaluationError(`format: %${verb} does not accept this value`);
}

function integerOf(value: unknown, verb: string): bigint {
  if (typeof value === 'bigint') return value;
  return value instanceof UnsignedInt ? value.value : mismatch(verb);
}

function hex(value: unknown, verb: string): string {
  const bytes = typeof value === 'string' ? new TextEncoder().encode(value) : value;
  if (!(bytes instanceof Uint8Array)) return integerOf(value, verb).toString(16);
  return Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0')).join('');
}

function formatted(
  verb: string,
  precision: string | undefined,
  value: unknown,
  spend: Meter['spend'],
): string {
  const digits = Math.min(100, Number(precision ?? 6));
  switch (verb) {
    case 's':
      return formatValue(value, spend);
    case 'd':
      return String(integerOf(value, verb));
    case 'b':
      return typeof value === 'boolean' ? String(Number(value)) : integerOf(value, verb).toString(2);
    case 'o':
      return integerOf(value, verb).toString(8);
    case 'x':
      return hex(value, verb);
    case 'X':
      return hex(value, verb).toUpperCase();
    case 'f':
      return typeof value === 'number' ? value.toFixed(digits) : mismatch(verb);
    case 'e':
      // The API server's exponent format depends on its locale.
      throw new Error('format: %e is not supported offline');
    default:
      throw new EvaluationError(`format: %${verb} is not known`);
  }
}

/** `'%s has %d'.format([name, count])`. */
export function addFormatFunction({ add }: FunctionSet, { spend }: Meter): void {
  add('string.format(list): string', (pattern: string, values: readonly unknown[]) => {
    let next = 0;
    const made = pattern.replace(/%(?:%|(?:\.(\d{1,3}))?([A-Za-z]?))/g, (all, precision, verb) => {
      if (all === '%%') return '%';
      if (next >= values.length) throw new EvaluationError('format: too few arguments');
      return formatted(String(verb), precision, values[next++], spend);
    });
    spend(made.length);
    return made;
  });
}
