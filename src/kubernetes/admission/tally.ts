import type { Severity } from '#core/model/diagnostic.ts';
import type { FieldPath } from '#core/object/object.ts';
export interface RuleName {
  /** The CRD or policy. */
  readonly owner: string;
  /** For example `spec.schedule 2`. Empty means all of the owner's rules. */
  readonly part: string;
}

export function crdRuleOwner(name: string): string {
  return `definition ${name}`;
}

export function policyRuleOwner(name: string): string {
  return `policy ${name}`;
}

export interface UnevaluatedRule extends RuleName {
  readonly reason: string;
}

/** Tracks which rules were evaluated and which could not be. */
export interface RuleTracker {
  readonly evaluated: (rule: RuleName) => void;
  readonly open: (rule: RuleName, reason: string) => void;
  readonly count: () => number;
  readonly openRules: () => readonly UnevaluatedRule[];
}

export function createRuleTracker(): RuleTracker {
  const evaluated = new Set<string>();
  const open = new Map<string, UnevaluatedRule>();
  const idOf = ({ owner, part }: RuleName): string => `${owner}\n${part}`;
  return {
    evaluated: (rule) => {
      evaluated.add(idOf(rule));
    },
    open: (rule, reason) => {
      if (!open.has(idOf(rule))) open.set(idOf(rule), { ...rule, reason });
    },
    count: () => evaluated.size,
    openRules: () => [...open.values()],
  };
}

export interface Violation {
  readonly rule: RuleName;
  readonly severity: Severity;
  /** The offending field. The path is empty if the violation is about the whole object. */
  readonly path: FieldPath;
  readonly what: string;
}
