import { isAbsent, type ObjectField, readItems, readList, report } from './field.ts';
import { tooLong, tooMany } from './issue.ts';
import { byteLength } from './metadata.ts';
import { readCount, readText } from './read-scalar.ts';
import { quoted } from './shown-value.ts';

/** The number of indexes in a list, or a parse error. */
type IndexCount = { readonly count: number } | { readonly problem: string };

interface Interval {
  readonly first: number;
  readonly last: number;
}

const NUMBER = /^\+?\d+$/;

function parseIndex(text: string, completions: number): number | { readonly problem: string } {
  const value = Number(text);
  if (!NUMBER.test(text) || value > Number.MAX_SAFE_INTEGER) {
    return { problem: `cannot convert string to integer for index: ${quoted(text)}` };
  }
  return value >= completions ? { problem: `too large index: ${quoted(text)}` } : value;
}

function parseInterval(text: string, completions: number): Interval | { readonly problem: string } {
  const parts = text.split('-', 3);
  if (parts.length > 2) {
    const rule = "an index interval can have at most two parts separated by '-'";
    return { problem: `the fragment ${quoted(text)} violates the requirement that ${rule}` };
  }
  const first = parseIndex(parts[0] ?? '', completions);
  if (typeof first !== 'number') return first;
  if (parts[1] === undefined) return { first, last: first };
  const last = parseIndex(parts[1], completions);
  if (typeof last !== 'number') return last;
  if (first < last) return { first, last };
  return { problem: `non-increasing order, previous: ${first}, current: ${last}` };
}

/**
 * Parses completion indexes such as `2,4,5,7-9`, which must be ascending and below `completions`. Errors use
 * the API server's wording.
 */
function countIndexes(text: string, completions: number): IndexCount {
  if (text === '') return { count: 0 };
  let count = 0;
  let previous = -1;
  for (const part of text.split(',')) {
    const interval = parseInterval(part, completions);
    if ('problem' in interval) return interval;
    if (previous >= interval.first) {
      return { problem: `non-increasing order, previous: ${previous}, current: ${interval.first}` };
    }
    count += interval.last - interval.first + 1;
    previous = interval.last;
  }
  return { count };
}

const MAX_RULES = 20;
const MAX_INDEXES_LENGTH = 64 * 1024;

/** Returns the number of indexes, or undefined if they are missing or invalid. */
function checkIndexes(rule: ObjectField, completions: number | undefined): number | undefined {
  const indexes = readText(rule, 'succeededIndexes');
  if (indexes === undefined) return undefined;
  if (byteLength(indexes) > MAX_INDEXES_LENGTH)
    report(rule, ['succeededIndexes'], tooLong(MAX_INDEXES_LENGTH));
  const result = countIndexes(indexes, completions ?? Number.POSITIVE_INFINITY);
  if ('count' in result) return result.count;
  const detail = `error parsing succeededIndexes: ${result.problem}`;
  report(rule, ['succeededIndexes'], { kind: 'invalid', value: indexes, detail });
  return undefined;
}

function checkRule(rule: ObjectField, completions: number | undefined): void {
  if (isAbsent(rule, 'succeededCount') && isAbsent(rule, 'succeededIndexes')) {
    const detail = 'at least one of succeededCount or succeededIndexes must be specified';
    report(rule, [], { kind: 'required', detail });
  }
  const listed = checkIndexes(rule, completions);
  const count = readCount(rule, 'succeededCount', 32);
  if (count === undefined) return;
  if (completions !== undefined && count > completions) {
    const detail = `must be less than or equal to ${completions} (the number of specified completions)`;
    report(rule, ['succeededCount'], { kind: 'invalid', value: count, detail });
  }
  if (listed !== undefined && count > listed) {
    const what = 'the number of indexes in the specified succeededIndexes field';
    const detail = `must be less than or equal to ${listed} (${what})`;
    report(rule, ['succeededCount'], { kind: 'invalid', value: count, detail });
  }
}

/**
 * Validates a batch/v1 SuccessPolicy.
 * @param completions if undefined, the checks that need it are skipped
 */
export function checkSuccessPolicy(policy: ObjectField, completions: number | undefined): void {
  const rules = readList(policy, 'rules');
  if (rules?.value.length === 0 || isAbsent(policy, 'rules')) {
    const detail = 'at least one rules must be specified when the successPolicy is specified';
    report(policy, ['rules'], { kind: 'required', detail });
  }
  if (rules === undefined) return;
  if (rules.value.length > MAX_RULES) report(rules, [], tooMany(rules.value.length, MAX_RULES));
  for (const rule of readItems(rules)) checkRule(rule, completions);
}
