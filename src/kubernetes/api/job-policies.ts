import { itemsAt, textAt } from '#core/object/value-at.ts';
import {
  isAbsent,
  isList,
  type ListField,
  type ObjectField,
  readItems,
  readList,
  readObject,
  report,
  reportInvalid,
} from './field.ts';
import { tooLong, tooMany, unsupported } from './issue.ts';
import { byteLength, qualifiedNameProblem } from './metadata.ts';
import { readChoice, readCount, readIntegers, readText, readTextOrEmpty } from './read-scalar.ts';
import { quoted } from './shown-value.ts';

const MAX_RULES = 20;
const MAX_PATTERNS = 20;
const MAX_EXIT_CODES = 255;
const ACTIONS = ['Count', 'FailIndex', 'FailJob', 'Ignore'] as const;
const OPERATORS = ['In', 'NotIn'] as const;
const STATUSES = ['False', 'True', 'Unknown'] as const;

/** Like `readChoice`, but reports a missing or empty value as required. */
function requireChoice(parent: ObjectField, key: string, choices: readonly string[]): string | undefined {
  const value = readText(parent, key);
  if (value === '' || isAbsent(parent, key)) {
    const words = choices.map((choice) => `"${choice}"`).join(' ');
    report(parent, [key], { kind: 'required', detail: `valid values: [${words}]` });
  } else if (value !== undefined && !choices.includes(value)) {
    report(parent, [key], unsupported(value, choices));
  }
  return value;
}

function readAtMost(list: ListField | undefined, limit: number): Iterable<ObjectField> {
  if (list && list.value.length > limit) report(list, [], tooMany(list.value.length, limit));
  return readItems(list);
}

function checkExitCodeValues(codes: ObjectField, operator: string | undefined): void {
  const entries = readIntegers(codes, 'values');
  const list = codes.value.values ?? [];
  if (isList(list) && list.length === 0)
    reportInvalid(codes, ['values'], [], 'at least one value is required');
  if (isList(list) && list.length > MAX_EXIT_CODES)
    report(codes, ['values'], tooMany(list.length, MAX_EXIT_CODES));
  const seen = new Set<number>();
  for (const [index, code] of entries) {
    if (operator === 'In' && code === 0)
      reportInvalid(codes, ['values', index], code, 'must not be 0 for the In operator');
    if (seen.has(code)) report(codes, ['values', index], { kind: 'duplicate', value: code });
    seen.add(code);
  }
  const value = entries.map(([, code]) => code);
  if (value.every((code, index) => code >= (value[index - 1] ?? code))) return;
  const sorted = [...seen].sort((a, b) => a - b);
  const fix = `use ${sorted.slice(0, 10).join(', ')}`;
  report(codes, ['values'], { kind: 'invalid', value, detail: 'must be ordered', fix });
}

function checkExitCodes(codes: ObjectField, podSpec: ObjectField | undefined): void {
  const operator = requireChoice(codes, 'operator', OPERATORS);
  const name = readText(codes, 'containerName');
  const containers = ['containers', 'initContainers'].flatMap((list) => itemsAt(podSpec?.value, list));
  if (name !== undefined && podSpec && !containers.some((one) => textAt(one, 'name') === name)) {
    const detail = 'must be one of the container or initContainer names in the pod template';
    reportInvalid(codes, ['containerName'], name, detail);
  }
  checkExitCodeValues(codes, operator);
}

function checkPattern(pattern: ObjectField): void {
  const type = readTextOrEmpty(pattern, 'type');
  if (type !== undefined) reportInvalid(pattern, ['type'], type, qualifiedNameProblem(type));
  // An empty status is defaulted to True.
  if (pattern.value.status !== '') readChoice(pattern, 'status', STATUSES);
}

function checkRule(rule: ObjectField, spec: ObjectField, podSpec: ObjectField | undefined): void {
  const action = requireChoice(rule, 'action', ACTIONS);
  if (action === 'FailIndex' && isAbsent(spec, 'backoffLimitPerIndex'))
    reportInvalid(rule, ['action'], action, 'requires the backoffLimitPerIndex to be set');
  const codes = readObject(rule, 'onExitCodes');
  if (codes !== undefined) checkExitCodes(codes, podSpec);
  const conditions = readList(rule, 'onPodConditions');
  for (const pattern of readAtMost(conditions, MAX_PATTERNS)) checkPattern(pattern);
  const hasCodes = !isAbsent(rule, 'onExitCodes');
  const hasConditions = !isAbsent(rule, 'onPodConditions') && conditions?.value.length !== 0;
  if (hasCodes && hasConditions) {
    const detail = 'specifying both OnExitCodes and OnPodConditions is not supported';
    report(rule, [], { kind: 'invalid', detail });
  } else if (!hasCodes && !hasConditions) {
    const detail = 'specifying one of OnExitCodes and OnPodConditions is required';
    report(rule, [], { kind: 'invalid', detail });
  }
}

/**
 * Validates a batch/v1 PodFailurePolicy.
 * @param spec the JobSpec that has the policy
 * @param podSpec supplies the container names; undefined if it is unreadable
 */
export function checkPodFailurePolicy(
  policy: ObjectField,
  spec: ObjectField,
  podSpec: ObjectField | undefined,
): void {
  for (const rule of readAtMost(readList(policy, 'rules'), MAX_RULES)) checkRule(rule, spec, podSpec);
}

const NUMBER = /^\+?\d+$/;

function indexProblem(text: string, completions: number): string | undefined {
  if (!NUMBER.test(text) || Number(text) > Number.MAX_SAFE_INTEGER)
    return `cannot convert string to integer for index: ${quoted(text)}`;
  return Number(text) >= completions ? `too large index: ${quoted(text)}` : undefined;
}

/**
 * Counts completion indexes such as `2,4,5,7-9`, which must be ascending and below `completions`. Returns a problem
 * as text, in the API server's wording.
 */
function countIndexes(text: string, completions: number): number | string {
  let count = 0;
  let previous = -1;
  for (const part of text === '' ? [] : text.split(',')) {
    const ends = part.split('-', 3);
    const rule = "an index interval can have at most two parts separated by '-'";
    if (ends.length > 2) return `the fragment ${quoted(part)} violates the requirement that ${rule}`;
    const problem = ends.map((end) => indexProblem(end, completions)).find(Boolean);
    if (problem !== undefined) return problem;
    const [first = 0, last = first] = ends.map(Number);
    if (ends.length === 2 && first >= last)
      return `non-increasing order, previous: ${first}, current: ${last}`;
    if (previous >= first) return `non-increasing order, previous: ${previous}, current: ${first}`;
    count += last - first + 1;
    previous = last;
  }
  return count;
}

const MAX_INDEXES_LENGTH = 64 * 1024;

/** Returns the number of indexes, or undefined if they are missing or invalid. */
function checkIndexes(rule: ObjectField, completions: number | undefined): number | undefined {
  const indexes = readText(rule, 'succeededIndexes');
  if (indexes === undefined) return undefined;
  if (byteLength(indexes) > MAX_INDEXES_LENGTH)
    report(rule, ['succeededIndexes'], tooLong(MAX_INDEXES_LENGTH));
  const result = countIndexes(indexes, completions ?? Number.POSITIVE_INFINITY);
  if (typeof result === 'number') return result;
  reportInvalid(rule, ['succeededIndexes'], indexes, `error parsing succeededIndexes: ${result}`);
  return undefined;
}

function checkSuccessRule(rule: ObjectField, completions: number | undefined): void {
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
  for (const rule of readAtMost(rules, MAX_RULES)) checkSuccessRule(rule, completions);
}
