import type { JsonObject } from '#core/object/object.ts';
import rules from './own-rules.json' with { type: 'json' };
import { type RuleSet, readRuleSet } from './rule-set.ts';

/** The shipped CRDs and policies. `npm run gen` copies them from `policies/`. */
export function builtInRules(): RuleSet {
  const objects: readonly JsonObject[] = rules;
  return readRuleSet(objects);
}
