import type { FieldPath, Json } from '#core/object/object.ts';
import { itemsAt } from '#core/object/value-at.ts';
import { type ObjectField, readItems, readList, report, reportInvalid, rootObject } from './field.ts';
import type { Issue } from './issue.ts';
import { checkLabels, labelValueProblem, qualifiedNameProblem } from './metadata.ts';
import { checkTexts, readTextMap, readTextOrEmpty } from './read-scalar.ts';
import { escapeForMessage, quoted } from './shown-value.ts';

export type Labels = Readonly<Record<string, string>>;
export type LabelMatcher = (labels: Labels) => boolean;

function labelOf(labels: Labels, key: string): string | undefined {
  return Object.hasOwn(labels, key) ? labels[key] : undefined;
}

/** Matches a label that has one of the values, or any value if `values` is undefined. */
function hasLabel(key: string, values: readonly string[] | undefined, isNegated: boolean): LabelMatcher {
  const wanted = values && new Set(values);
  return (labels) => {
    const value = labelOf(labels, key);
    return (value !== undefined && (wanted?.has(value) ?? true)) !== isNegated;
  };
}

/** An empty list matches everything. */
function allOf(requirements: readonly LabelMatcher[]): LabelMatcher {
  return (labels) => requirements.every((matches) => matches(labels));
}

/** Returns undefined if Go's 64-bit ParseInt would fail. */
function parseInt64(text: string): bigint | undefined {
  const value = /^[+-]?\d{1,40}$/.test(text) ? BigInt(text) : undefined;
  return value !== undefined && BigInt.asIntN(64, value) === value ? value : undefined;
}

/** Matches a symbol or a word. `in` and `notin` are words, because they can also be values. */
const TOKEN = /==|!=|[=!(),><]|[^ \t\r\n=!(),><]+/g;

/** The tokens that are not parsed yet, in reverse order. */
type Tokens = string[];

/** Returns the empty string at the end. */
function peek(tokens: Tokens): string {
  return tokens.at(-1) ?? '';
}

function takeWord(tokens: Tokens): string | undefined {
  return /^[^=!(),><]/.test(peek(tokens)) ? tokens.pop() : undefined;
}

function take(tokens: Tokens, token: string): boolean {
  return peek(tokens) === token && tokens.pop() !== undefined;
}

function endsRequirement(tokens: Tokens): boolean {
  return tokens.length === 0 || peek(tokens) === ',';
}

function expected(tokens: Tokens, what: string): string {
  return `found '${escapeForMessage(peek(tokens))}', expected: ${what}`;
}

function requirementProblem(key: string, values: readonly string[]): string | undefined {
  const keyProblem = qualifiedNameProblem(key);
  if (keyProblem !== undefined) return `key: Invalid value: ${quoted(key)}: ${keyProblem}`;
  for (const [index, value] of values.entries()) {
    const problem = labelValueProblem(value);
    if (problem !== undefined) return `values[${index}][${key}]: Invalid value: ${quoted(value)}: ${problem}`;
  }
  return undefined;
}

/** Values can be empty, as in `(a,,b)`. `()` is one empty value. */
function parseSet(tokens: Tokens, key: string, isNegated: boolean): LabelMatcher | string {
  if (!take(tokens, '(')) return expected(tokens, "'('");
  const values = new Set<string>();
  do values.add(takeWord(tokens) ?? '');
  while (take(tokens, ','));
  if (!take(tokens, ')')) return expected(tokens, "',' or ')'");
  return requirementProblem(key, [...values]) ?? hasLabel(key, [...values], isNegated);
}

/** Parses the possibly empty value after `=`, `==`, `!=`, `>` or `<`. */
function parseComparison(tokens: Tokens, key: string, symbol: string): LabelMatcher | string {
  const value = endsRequirement(tokens) ? '' : takeWord(tokens);
  if (value === undefined) return expected(tokens, 'identifier');
  const problem = requirementProblem(key, [value]);
  if (problem !== undefined) return problem;
  if (symbol !== '>' && symbol !== '<') return hasLabel(key, [value], symbol === '!=');
  const bound = parseInt64(value);
  if (bound === undefined)
    return `values[0]: for 'Gt', 'Lt' operators, the value must be an integer, not '${value}'`;
  return (labels) => {
    const number = parseInt64(labelOf(labels, key) ?? '');
    return number !== undefined && (symbol === '>' ? number > bound : number < bound);
  };
}

/** Returns a problem as text. */
function parseRequirement(tokens: Tokens): LabelMatcher | string {
  const isNegated = take(tokens, '!');
  const key = takeWord(tokens);
  if (key === undefined)
    return expected(tokens, isNegated ? 'identifier' : "!, identifier, or 'end of string'");
  if (isNegated || endsRequirement(tokens))
    return requirementProblem(key, []) ?? hasLabel(key, undefined, isNegated);
  const operators = ['in', 'notin', '=', '==', '!=', '>', '<'];
  const operator = operators.find((one) => take(tokens, one));
  if (operator === undefined) return expected(tokens, operators.join(', '));
  if (operator === 'in' || operator === 'notin') return parseSet(tokens, key, operator === 'notin');
  return parseComparison(tokens, key, operator);
}

type ParsedSelector = { readonly matches: LabelMatcher } | { readonly problem: string };

/**
 * Parses kubectl's `-l` syntax, such as `app=web,tier in (a,b),!legacy`. An empty selector matches
 * everything. Errors use apimachinery's wording.
 */
export function parseLabelSelector(text: string): ParsedSelector {
  const tokens: Tokens = text.match(TOKEN)?.reverse() ?? [];
  const requirements: LabelMatcher[] = [];
  while (tokens.length > 0) {
    const requirement = parseRequirement(tokens);
    if (typeof requirement === 'string') return { problem: `unable to parse requirement: ${requirement}` };
    requirements.push(requirement);
    if (!endsRequirement(tokens)) return { problem: expected(tokens, "',' or 'end of string'") };
    if (take(tokens, ',') && tokens.length === 0)
      return { problem: expected(tokens, "identifier after ','") };
  }
  return { matches: allOf(requirements) };
}

/** Reports values that are not a list of strings and returns undefined. */
function readValues(expression: ObjectField): readonly string[] | undefined {
  const issues = expression.check.issues.length;
  checkTexts(expression, 'values');
  if (expression.check.issues.length > issues) return undefined;
  const values = itemsAt(expression.value, 'values').map((item) => String(item ?? ''));
  for (const [index, value] of values.entries())
    reportInvalid(expression, ['values', index], value, labelValueProblem(value));
  return values;
}

/** The rules of apimachinery's ValidateLabelSelectorRequirement. */
function readExpression(expression: ObjectField): LabelMatcher | undefined {
  const key = readTextOrEmpty(expression, 'key');
  const operator = readTextOrEmpty(expression, 'operator');
  const values = readValues(expression);
  if (key === undefined || operator === undefined || values === undefined) return undefined;
  reportInvalid(expression, ['key'], key, qualifiedNameProblem(key));
  if (operator === 'In' || operator === 'NotIn') {
    const detail = "must be specified when `operator` is 'In' or 'NotIn'";
    if (values.length === 0) report(expression, ['values'], { kind: 'required', detail });
    return hasLabel(key, values, operator === 'NotIn');
  }
  if (operator === 'Exists' || operator === 'DoesNotExist') {
    const detail = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
    if (values.length > 0) report(expression, ['values'], { kind: 'forbidden', detail });
    return hasLabel(key, undefined, operator === 'DoesNotExist');
  }
  reportInvalid(expression, ['operator'], operator, 'not a valid selector operator');
  return undefined;
}

/** As `readLabelSelector`, for a selector inside an object that is being checked. */
export function readSelectorField(selector: ObjectField): LabelMatcher {
  const labels = readTextMap(selector, 'matchLabels');
  checkLabels(labels);
  const requirements = Object.entries(labels?.value ?? {}).map(([key, value]) =>
    hasLabel(key, [typeof value === 'string' ? value : ''], false),
  );
  for (const expression of readItems(readList(selector, 'matchExpressions'))) {
    const requirement = readExpression(expression);
    if (requirement !== undefined) requirements.push(requirement);
  }
  return allOf(requirements);
}

/** Parses a LabelSelector. An empty selector matches everything. A missing or invalid one matches nothing. */
export function readLabelSelector(
  selector: Json | undefined,
  path: FieldPath,
): { readonly matches: LabelMatcher; readonly issues: readonly Issue[] } {
  const issues: Issue[] = [];
  const root = rootObject(selector, { base: path, issues });
  const matches = root && readSelectorField(root);
  return { matches: matches && selector && issues.length === 0 ? matches : () => false, issues };
}
