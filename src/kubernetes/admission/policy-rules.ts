import { EvaluationError } from '@marcbachmann/cel-js';
import type { FieldPath, JsonObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import type { CelCompileResult, CelEvaluator, CelResult, Scope } from './cel/evaluator.ts';
import { type AstNode, allAstNodes } from './cel/rewrite.ts';
import { lazyMap, UnknownOfflineError, withUnknown } from './cel/unknown.ts';
import { violationMessage } from './message.ts';
import type { Policy } from './rule-set.ts';
import { textOf } from './schema.ts';
import { policyRuleOwner, type RuleName, type RuleTracker, type Violation } from './tally.ts';

/** A field selection such as `object.spec.schedule`. */
interface Chain {
  readonly root: string;
  readonly fields: readonly string[];
}

function chainOf(term: AstNode): Chain | undefined {
  if (term.op === 'id') return { root: String(term.args), fields: [] };
  if (term.op !== '.' && term.op !== '.?') return undefined;
  const [holder, field] = term.args as readonly [AstNode, string];
  const inner = chainOf(holder);
  return inner === undefined ? undefined : { root: inner.root, fields: [...inner.fields, field] };
}

function isBelow(path: readonly string[], above: readonly string[]): boolean {
  return path.length > above.length && above.every((key, index) => path[index] === key);
}

/** Whether the path is too general to point a diagnostic at: a top-level field or the namespace. */
function isPlace(path: readonly string[]): boolean {
  return path.length <= 1 || path.join('.') === 'metadata.namespace';
}

/**
 * Finds the field to report for a failed expression: the deepest field that it reads and the object has. If
 * there are several, returns the root.
 * @param variables the policy's variables by name
 */
function fieldToReport(
  term: AstNode,
  variables: ReadonlyMap<string, AstNode>,
  object: JsonObject,
): FieldPath {
  const found = new Map<string, readonly string[]>();
  const seen = new Set<string>();
  function inspect({ root, fields }: Chain): void {
    const [name = ''] = fields;
    const variable = root === 'variables' ? variables.get(name) : undefined;
    if (variable !== undefined && !seen.has(name)) {
      seen.add(name);
      look(variable);
    }
    if (root === 'object' && !isPlace(fields) && valueAt(object, fields) !== undefined)
      found.set(fields.join('\0'), fields);
  }
  function look(at: AstNode): void {
    for (const one of allAstNodes(at)) {
      const chain = chainOf(one);
      if (chain !== undefined) inspect(chain);
    }
  }
  look(term);
  const paths = [...found.values()];
  const deepest = paths.filter((path) => !paths.some((other) => isBelow(other, path)));
  return deepest.length === 1 ? (deepest[0] ?? []) : [];
}

const NAMES = ['object', 'oldObject', 'request', 'params', 'namespaceObject', 'authorizer', 'variables'];

/** One evaluation of a policy: one binding and one parameter object. */
interface PolicyEvaluation {
  readonly policy: Policy;
  readonly severity: 'error' | 'warning';
  readonly values: ReadonlyMap<string, unknown>;
  /** Variables that are unknown offline, each with the reason. */
  readonly unknown: ReadonlyMap<string, string>;
  /** Set to the reason when it is unknown whether the policy matches the request. */
  readonly doubt: string | undefined;
  readonly object: JsonObject;
}

export function createPolicyValidator(evaluator: CelEvaluator, tally: RuleTracker) {
  const compile = (expression: string): CelCompileResult => evaluator.compile(expression, NAMES);

  const run = (expression: string, scope: Scope): CelResult => evaluator.evaluate(expression, NAMES, scope);

  /** Variables are evaluated lazily, as on the API server. */
  function scopeOf({ policy, values, unknown }: PolicyEvaluation): Scope {
    const made = new Map<string, CelResult>();
    const expressions = new Map(
      policy.variables.map(({ name, expression }) => [textOf(name), textOf(expression) ?? '']),
    );
    const variables = lazyMap(new Map(), (name) => {
      const expression = expressions.get(name);
      if (expression === undefined) return undefined;
      const result = made.get(name) ?? run(expression, scope);
      made.set(name, result);
      if (result.state === 'value') return result.value;
      if (result.state === 'error') throw new EvaluationError(result.message);
      const open = new UnknownOfflineError(result.reason);
      evaluator.reportUnknown(open);
      throw open;
    });
    const scope = withUnknown([...values, ['variables', variables]], unknown, evaluator.reportUnknown);
    return scope;
  }

  /** Evaluates the policy's matchConditions. */
  function conditionOf(one: PolicyEvaluation, scope: Scope): Condition {
    const results = one.policy.conditions.map(({ expression }) => run(textOf(expression) ?? '', scope));
    if (results.some((result) => result.state === 'value' && result.value === false))
      return { applies: 'no' };
    for (const result of results) {
      if (result.state === 'error') return { applies: 'failed', message: result.message };
      if (result.state === 'open') return { applies: 'unknown', reason: result.reason };
    }
    return one.doubt === undefined ? { applies: 'yes' } : { applies: 'unknown', reason: one.doubt };
  }

  function fieldFor(expression: string, { policy, object }: PolicyEvaluation): FieldPath {
    const compiled = compile(expression);
    if (!compiled.ok) return [];
    const terms = policy.variables.flatMap((variable): readonly (readonly [string, AstNode])[] => {
      const of = compile(textOf(variable['expression']) ?? '');
      return of.ok ? [[textOf(variable['name']) ?? '', of.program.term]] : [];
    });
    return fieldToReport(compiled.program.term, new Map(terms), object);
  }

  function validateOne(
    one: PolicyEvaluation,
    source: JsonObject,
    rule: RuleName,
    { scope, condition }: { readonly scope: Scope; readonly condition: Condition },
  ): readonly Violation[] {
    const expression = textOf(source['expression']) ?? '';
    const result = run(expression, scope);
    if (result.state === 'open') {
      tally.open(rule, result.reason);
      return [];
    }
    const passes = result.state === 'value' ? result.value === true : one.policy.ignoresErrors;
    // If it is unknown whether the policy applies, a failing rule is reported as not evaluated.
    if (!passes && condition.applies === 'unknown') {
      tally.open(rule, condition.reason);
      return [];
    }
    tally.evaluated(rule);
    if (passes) return [];
    const what = violationMessage(source, `failed expression: ${expression}`, result, (text) =>
      run(text, scope),
    );
    return [{ rule, severity: one.severity, path: fieldFor(expression, one), what }];
  }

  return (one: PolicyEvaluation): readonly Violation[] => {
    const scope = scopeOf(one);
    const condition = conditionOf(one, scope);
    if (condition.applies === 'no') return [];
    const owner = policyRuleOwner(one.policy.name);
    if (condition.applies !== 'failed')
      return one.policy.validations.flatMap((source, index) =>
        validateOne(one, source, { owner, part: `validation ${index + 1}` }, { scope, condition }),
      );
    const rule = { owner, part: 'matchConditions' };
    tally.evaluated(rule);
    const what = `cannot determine whether the policy applies (${condition.message})`;
    return one.policy.ignoresErrors ? [] : [{ rule, severity: one.severity, path: [], what }];
  };
}

type Condition =
  | { readonly applies: 'yes' | 'no' }
  | { readonly applies: 'unknown'; readonly reason: string }
  | { readonly applies: 'failed'; readonly message: string };
