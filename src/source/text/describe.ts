import type { Fault, Problem, TextPosition } from './problem.ts';

const YAML_1_1 =
  'kubectl reads unquoted scalars by YAML 1.1 rules (sigs.k8s.io/yaml), most other tools by YAML 1.2';

function named(value: null | boolean | number): string {
  if (value === null) return 'null';
  return typeof value === 'boolean' ? `the boolean ${value}` : `the number ${value}`;
}

export function ambiguousValue(text: string, value: null | boolean | number, spot: TextPosition): Problem {
  return {
    ...spot,
    code: 'AmbiguousScalar',
    severity: 'warning',
    what: `\`${text}\` without quotes is read as ${named(value)}`,
    why: YAML_1_1,
    fix: `use "${text}" for a string, or ${String(value)} otherwise`,
  };
}

export function ambiguousKeyWarning(text: string, key: string, spot: TextPosition): Problem {
  return {
    ...spot,
    code: 'AmbiguousScalar',
    severity: 'warning',
    what: `the key \`${text}\` without quotes becomes the key "${key}"`,
    why: YAML_1_1,
    fix: `quote the key: "${text}"`,
  };
}

/** Returns undefined if the number survives a JSON round trip. */
export function impreciseNumber(exact: bigint, value: number, spot: TextPosition): Problem | undefined {
  if (BigInt(value) === exact || String(value) === String(exact)) return undefined;
  return {
    ...spot,
    code: 'ImpreciseNumber',
    severity: 'warning',
    what: `the integer ${exact} is read as ${value}`,
    why: 'integers beyond 2^53 are not all exact in a 64-bit float',
    fix: 'use a smaller number, or a string if the field accepts one',
  };
}

export function nonFiniteNumberProblem(text: string): Fault {
  return {
    code: 'InvalidYaml',
    what: `\`${text}\` cannot be represented in JSON`,
    why: 'the Kubernetes API uses JSON, which has no infinity or NaN',
    fix: `use "${text}" for a string`,
  };
}

export function notAKey(shown: string): Fault {
  return {
    code: 'InvalidYaml',
    what: `${shown} cannot be a key`,
    why: 'the Kubernetes API uses JSON, where every key is a string',
    fix: 'put the key in quotes',
  };
}

/** @param depth the nesting limit */
export function tooDeepProblem(depth: number): Fault {
  return {
    code: 'LimitExceeded',
    what: `mappings and lists are nested more than ${depth} levels deep`,
    why: 'the limit prevents a small file from exhausting memory',
    fix: 'reduce the nesting, or store the inner values as a string',
  };
}

export function duplicateKey(key: string, [first, second]: readonly [number, number]): Fault {
  const where = first === second ? `both on line ${first}` : `on lines ${first} and ${second}`;
  return {
    code: 'DuplicateKey',
    what: `the key \`${key}\` appears twice in one mapping, ${where}`,
    why: 'parsers disagree on which value wins; keys must be unique (YAML 1.2, 3.2.1.1)',
    fix: 'remove one of the two',
  };
}

export const invalidMergeProblem: Fault = {
  code: 'InvalidYaml',
  what: 'the merge key `<<` needs a mapping or a list of mappings',
  why: 'only mappings can be merged',
  fix: 'quote it as "<<" if it is an ordinary key',
};

export function lateMergeProblem(key: string, lines: readonly [number, number]): Fault {
  return {
    code: 'DuplicateKey',
    what: `the key \`${key}\` of line ${lines[0]} is set again by the merge key of line ${lines[1]}`,
    why: 'kubectl uses the later value, but the YAML specification uses the explicit one',
    fix: 'move the merge key `<<` to the front of the mapping',
  };
}
