import { ADMISSION_CASES } from './admission-cases.ts';
import { BACKUP_CASES } from './backup-cases.ts';
import { DEFINITION_CASES } from './definition-cases.ts';
import { LIMIT_CASES } from './limit-cases.ts';
import type { RuleCase } from './rule-case.ts';

/** An accepted and a rejected request for every rule in `policies/`. */
export const RULE_CASES: readonly RuleCase[] = [
  ...DEFINITION_CASES,
  ...LIMIT_CASES,
  ...ADMISSION_CASES,
  ...BACKUP_CASES,
];
