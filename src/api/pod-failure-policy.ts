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
} from './field.ts';
import { tooMany, unsupported } from './issue.ts';
import { qualifiedNameProblem } from './metadata.ts';
import { readChoice, readIntegers, readText, readTextOrEmpty } from './read-scalar.ts';

const MAX_RULES = 20;
const MAX_PATTERNS = 20;
const MAX_EXIT_CODES = 255;
const ACTIONS = ['Count', 'FailIndex', 'FailJob', 'Ignore'] as const;
const OPERATORS = ['In', 'NotIn'] as const;
const STATUSES = ['False', 'True', 'Unknown'] as const;

/** The parts of the Job that the rules refer to. */
interface RuleContext {
  readonly hasLimitPerIndex: boolean;
  /** Undefined if the pod spec is unreadable, in which case names are not checked. */
  readonly names: ReadonlySet<string> | undefined;
}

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

function containerNames({ value }: ObjectField): ReadonlySet<string> {
  const containers = [...itemsAt(value, 'containers'), ...itemsAt(value, 'initContainers')];
  return new Set(containers.flatMap((container) => textAt(container, 'name') ?? []));
}

function checkExitCodeValues(codes: ObjectField, operator: string | undefined): void {
  const values = readIntegers(codes, 'values');
  const list = codes.value.values ?? [];
  const length = isList(list) ? list.length : 0;
  if (length === 0 && isList(list)) {
    const detail = 'at least one value is required';
    report(codes, ['values'], { kind: 'invalid', value: [], detail });
  }
  if (length > MAX_EXIT_CODES) report(codes, ['values'], tooMany(length, MAX_EXIT_CODES));
  const seen = new Set<number>();
  let isOrdered = true;
  let previous = Number.NEGATIVE_INFINITY;
  for (const [index, code] of values) {
    if (operator === 'In' && code === 0) {
      const detail = 'must not be 0 for the In operator';
      report(codes, ['values', index], { kind: 'invalid', value: code, detail });
    }
    if (seen.has(code)) report(codes, ['values', index], { kind: 'duplicate', value: code });
    seen.add(code);
    if (previous > code) isOrdered = false;
    previous = code;
  }
  if (!isOrdered) {
    const fix = `use ${[...seen]
      .sort((a, b) => a - b)
      .slice(0, 10)
      .join(', ')}`;
    const value = values.map(([, code]) => code);
    report(codes, ['values'], { kind: 'invalid', value, detail: 'must be ordered', fix });
  }
}

function checkExitCodes(codes: ObjectField, names: ReadonlySet<string> | undefined): void {
  const operator = requireChoice(codes, 'operator', OPERATORS);
  const name = readText(codes, 'containerName');
  if (name !== undefined && names !== undefined && !names.has(name)) {
    const detail = 'must be one of the container or initContainer names in the pod template';
    report(codes, ['containerName'], { kind: 'invalid', value: name, detail });
  }
  checkExitCodeValues(codes, operator);
}

function checkPattern(pattern: ObjectField): void {
  const type = readTextOrEmpty(pattern, 'type');
  const problem = type === undefined ? undefined : qualifiedNameProblem(type);
  if (problem !== undefined)
    report(pattern, ['type'], { kind: 'invalid', value: type ?? '', detail: problem });
  // An empty status is defaulted to True.
  if (pattern.value.status !== '') readChoice(pattern, 'status', STATUSES);
}

function checkConditions(list: ListField): void {
  if (list.value.length > MAX_PATTERNS) report(list, [], tooMany(list.value.length, MAX_PATTERNS));
  for (const pattern of readItems(list)) checkPattern(pattern);
}

function checkRule(rule: ObjectField, context: RuleContext): void {
  const action = requireChoice(rule, 'action', ACTIONS);
  if (action === 'FailIndex' && !context.hasLimitPerIndex) {
    const detail = 'requires the backoffLimitPerIndex to be set';
    report(rule, ['action'], { kind: 'invalid', value: action, detail });
  }
  const codes = readObject(rule, 'onExitCodes');
  if (codes !== undefined) checkExitCodes(codes, context.names);
  const conditions = readList(rule, 'onPodConditions');
  if (conditions !== undefined) checkConditions(conditions);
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
  const rules = readList(policy, 'rules');
  if (rules === undefined) return;
  const names = podSpec === undefined ? undefined : containerNames(podSpec);
  const context = { hasLimitPerIndex: !isAbsent(spec, 'backoffLimitPerIndex'), names };
  if (rules.value.length > MAX_RULES) report(rules, [], tooMany(rules.value.length, MAX_RULES));
  for (const rule of readItems(rules)) checkRule(rule, context);
}
