/** The part of `validate` that evaluates CRD rules and admission policies. */

import { type Diagnostic, type DiagnosticsByObject, isError } from '#core/model/diagnostic.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { JsonObject, SourcedObject } from '#core/object/object.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { type AdmissionChecker, createAdmission } from '#kubernetes/admission/admission.ts';
import { builtInRules } from '#kubernetes/admission/built-in-rules.ts';
import { mergeRuleSets, type RuleSet, readRuleSet } from '#kubernetes/admission/rule-set.ts';
import { crdRuleOwner, policyRuleOwner, type Violation } from '#kubernetes/admission/tally.ts';

/** Evaluates CRD rules and admission policies offline. */
export interface AdmissionCheck {
  /** The violations that have not been reported yet. With `old`, transition rules are evaluated too. */
  readonly check: (source: SourcedObject, reported: DiagnosticsByObject, old?: SourcedObject) => Diagnostic[];
  /**
   * The CRD violations of a stored object. The API server tolerates these while the field is unchanged. It
   * does not tolerate policy violations.
   */
  readonly checkStored: (source: SourcedObject, reported: DiagnosticsByObject) => Diagnostic[];
  /** Notes about policies that have no binding. */
  readonly unbound: readonly Diagnostic[];
  /** Counts the evaluated and skipped rules. Read it after checking all objects. */
  readonly tally: AdmissionChecker['tally'];
}

interface Sources {
  readonly objects: readonly SourcedObject[];
  /** The user's policies, bindings, parameters and CRDs. */
  readonly given: readonly SourcedObject[];
  readonly types: readonly ResourceType[];
}

function jsonOf({ object }: SourcedObject): JsonObject {
  return isObject(object) ? object : {};
}

function definitionOwners({ definitions }: RuleSet): readonly string[] {
  return [...definitions.values()].map(({ name }) => crdRuleOwner(name));
}

function ownersOf(rules: RuleSet): ReadonlySet<string> {
  return new Set([...definitionOwners(rules), ...[...rules.policies.keys()].map(policyRuleOwner)]);
}

/** In a built-in rule's message, the fix follows the last semicolon. */
function splitFix(what: string): Pick<Diagnostic, 'what' | 'fix'> {
  const at = what.lastIndexOf('; ');
  return at < 0 ? { what } : { what: what.slice(0, at), fix: what.slice(at + 2) };
}

function diagnosticOf(source: SourcedObject, broken: Violation, isOwn: boolean): Diagnostic {
  const { rule, severity, path, what } = broken;
  const place = source.placeOf?.(path);
  return {
    code: 'RuleBroken',
    severity,
    object: keyOf(source.object),
    path,
    ...(place === undefined ? {} : { place }),
    ...(isOwn ? splitFix(what) : { what }),
    why: `${rule.owner}, ${rule.part}`,
  };
}

/** Whether an equally severe diagnostic already covers the same field or fix. */
function isReported(one: Diagnostic, reported: readonly Diagnostic[]): boolean {
  const path = (one.path ?? []).join('\0');
  return reported.some(
    ({ severity, path: other, fix }) =>
      (severity === 'error' || severity === one.severity) &&
      ((other ?? []).join('\0') === path || (fix !== undefined && fix === one.fix)),
  );
}

/** Whether the kind has already reported the name's length. Only the kind knows if the limit applies to this object. */
function isJudgedName({ path }: Diagnostic, reported: readonly Diagnostic[]): boolean {
  return path?.join('.') === 'metadata.name' && reported.some(({ code }) => code === 'NameTooLong');
}

function unboundPolicies({ unbound }: RuleSet, given: readonly SourcedObject[]): readonly Diagnostic[] {
  return unbound.flatMap((name) => {
    const source = given.find(
      ({ object: { kind, metadata } }) => kind === 'ValidatingAdmissionPolicy' && metadata.name === name,
    );
    const place = source?.placeOf?.(['metadata', 'name']);
    return {
      code: 'PolicyNotBound' as const,
      severity: 'note' as const,
      ...(source === undefined ? {} : { object: keyOf(source.object) }),
      ...(place === undefined ? {} : { place }),
      what: `the policy ${name} is not enforced`,
      why: 'no ValidatingAdmissionPolicyBinding in these files refers to it',
      fix: 'add its binding to evaluate it',
    };
  });
}

/** Combines the built-in rules with the user's. */
export function admissionCheck({ objects, given, types }: Sources): AdmissionCheck {
  const own = builtInRules();
  const rules = readRuleSet(given.map(jsonOf));
  const replaced = ownersOf(rules);
  const ownOwners = new Set([...ownersOf(own)].filter((owner) => !replaced.has(owner)));
  const merged = mergeRuleSets(own, rules);
  const admission = createAdmission(merged, { types, objects: [...objects, ...given].map(jsonOf) });
  const ofDefinitions = new Set(definitionOwners(merged));

  function violationsOf(source: SourcedObject, reported: DiagnosticsByObject, old?: SourcedObject) {
    const ofObject = reported.get(keyId(keyOf(source.object))) ?? [];
    const request = { object: jsonOf(source), isInvalid: ofObject.some(isError) };
    const broken = admission.check(
      old ? { ...request, operation: 'UPDATE', old: jsonOf(old) } : { ...request, operation: 'CREATE' },
    );
    return broken.flatMap((one) => {
      const { owner } = one.rule;
      const isOwn = ownOwners.has(owner);
      const diagnostic = diagnosticOf(source, one, isOwn);
      const isCovered = isReported(diagnostic, ofObject) || isJudgedName(diagnostic, ofObject);
      return isOwn && isCovered ? [] : [{ owner, diagnostic }];
    });
  }

  return {
    unbound: unboundPolicies(merged, given),
    tally: admission.tally,
    check: (source, reported, old) => violationsOf(source, reported, old).map(({ diagnostic }) => diagnostic),
    checkStored: (source, reported) =>
      violationsOf(source, reported).flatMap(({ owner, diagnostic }) =>
        ofDefinitions.has(owner) ? diagnostic : [],
      ),
  };
}
