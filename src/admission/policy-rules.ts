import { EvaluationError } from '@marcbachmann/cel-js';
import type { FieldPath, JsonObject } from '#core/object/object.ts';
import type { Compiled, Evaluator, Result } from './cel/evaluator.ts';
import type { Term } from './cel/rewrite.ts';
import { lazyMap, Unknown, withUnknown } from './cel/unknown.ts';
import { fieldOf } from './expression-field.ts';
import { violationMessage } from './message.ts';
import type { Policy } from './policy.ts';
import { textOf } from './schema.ts';
import type { Violation } from './tally.ts';
import { policyOwner, type RuleName, type Tally } from './tally.ts';

const NAMES = ['object', 'oldObject', 'request', 'params', 'namespaceObject', 'authorizer', 'variables'];

/** One evaluation of a policy: one binding and one parameter object. */
export interface PolicyCase {
  readonly policy: Policy;
  readonly severity: 'error' | 'warning';
  readonly values: ReadonlyMap<string, unknown>;
  /** Variables that are unknown offline, each with the reason. */
  readonly unknown: ReadonlyMap<string, string>;
  /** Set to the reason when it is unknown whether the policy matches the request. */
  readonly doubt: string | undefined;
  readonly object: JsonObject;
}

export interface PolicyValidator {
  readonly judge: (one: PolicyCase) => readonly Violation[];
}

export function createPolicyValidator(evaluator: Evaluator, tally: Tally): PolicyValidator {
  const compile = (expression: string): Compiled => evaluator.compile(expression, NAMES);

  function run(expression: string, variables: ReadonlyMap<string, unknown>): Result {
    const compiled = compile(expression);
    if (!compiled.ok) return { state: 'open', reason: compiled.reason };
    return compiled.program.run(variables);
  }

  /** Variables are evaluated lazily, as on the API server. */
  function scopeOf({ policy, values, unknown }: PolicyCase): Scope {
    const made = new Map<string, Result>();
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
      const open = new Unknown(result.reason);
      evaluator.reportUnknown(open);
      throw open;
    });
    const scope = withUnknown([...values, ['variables', variables]], unknown, evaluator.reportUnknown);
    return scope;
  }

  /** Evaluates the policy's matchConditions. */
  function conditionOf(one: PolicyCase, scope: Scope): Condition {
    const results = one.policy.conditions.map(({ expression }) => run(textOf(expression) ?? '', scope));
    if (results.some((result) => result.state === 'value' && result.value === false))
      return { applies: 'no' };
    for (const result of results) {
      if (result.state === 'error') return { applies: 'failed', message: result.message };
      if (result.state === 'open') return { applies: 'unknown', reason: result.reason };
    }
    return one.doubt === undefined ? { applies: 'yes' } : { applies: 'unknown', reason: one.doubt };
  }

  function fieldFor(expression: string, { policy, object }: PolicyCase): FieldPath {
    const compiled = compile(expression);
    if (!compiled.ok) return [];
    const terms = policy.variables.flatMap((variable): readonly (readonly [string, Term])[] => {
      const of = compile(textOf(variable['expression']) ?? '');
      return of.ok ? [[textOf(variable['name']) ?? '', of.program.term]] : [];
    });
    return fieldOf(compiled.program.term, new Map(terms), object);
  }

  function failureMessage(source: JsonObject, scope: Scope, problem: string | undefined): string {
    const otherwise = `failed expression: ${textOf(source['expression']) ?? ''}`;
    return violationMessage({ source, otherwise, problem }, (text) => run(text, scope));
  }

  function validateOne(
    one: PolicyCase,
    { source, rule, scope, condition }: Validation,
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
    const what = failureMessage(source, scope, result.state === 'error' ? result.message : undefined);
    return [{ rule, severity: one.severity, path: fieldFor(expression, one), what }];
  }

  function validate(one: PolicyCase, scope: Scope, condition: Condition): readonly Violation[] {
    return one.policy.validations.flatMap((source, index) => {
      const rule = { owner: policyOwner(one.policy.name), part: `validation ${index + 1}` };
      return validateOne(one, { source, rule, scope, condition });
    });
  }

  return {
    judge: (one) => {
      const scope = scopeOf(one);
      const condition = conditionOf(one, scope);
      if (condition.applies === 'no') return [];
      if (condition.applies !== 'failed') return validate(one, scope, condition);
      const rule = { owner: policyOwner(one.policy.name), part: 'matchConditions' };
      tally.evaluated(rule);
      const what = `cannot determine whether the policy applies (${condition.message})`;
      return one.policy.ignoresErrors ? [] : [{ rule, severity: one.severity, path: [], what }];
    },
  };
}

type Condition =
  | { readonly applies: 'yes' | 'no' }
  | { readonly applies: 'unknown'; readonly reason: string }
  | { readonly applies: 'failed'; readonly message: string };

type Scope = ReadonlyMap<string, unknown>;

interface Validation {
  readonly source: JsonObject;
  readonly rule: RuleName;
  readonly scope: Scope;
  readonly condition: Condition;
}
