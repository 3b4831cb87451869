import { basename } from 'node:path';
import { describe, expect, test } from 'vitest';
import { pathText } from '#kubernetes/api/issue.ts';
import { ADMISSION_CASES } from '#test/system/policies/admission-cases.ts';
import { BACKUP_CASES } from '#test/system/policies/backup-cases.ts';
import { DEFINITION_CASES } from '#test/system/policies/definition-cases.ts';
import { LIMIT_CASES } from '#test/system/policies/limit-cases.ts';
import type { Attempt, RuleCase } from '#test/system/policies/rule-case.ts';
import { RULE_CASES } from '#test/system/policies/rule-cases.ts';
import { judgeAttempt, ownAdmission } from './judge-attempt.ts';

const CEL_CASES = [...DEFINITION_CASES, ...ADMISSION_CASES, ...BACKUP_CASES];

/** `test/cluster/policies.test.ts` runs the same cases against a real API server. */
describe('the rules in policies/, evaluated offline', () => {
  test('are covered by the CEL cases and the schema limit cases together', () => {
    expect(RULE_CASES).toHaveLength(CEL_CASES.length + LIMIT_CASES.length);
  });

  const needsAuthorizer = ({ file }: RuleCase) => /handover|cron-job-deletes/.test(file);

  test.each(CEL_CASES.filter(needsAuthorizer))(
    'report an authorization check as not evaluated: $name',
    (one) => {
      const admission = ownAdmission();
      expect(judgeAttempt(admission, one.refused)).toEqual([]);
      expect(admission.tally.openRules()).toContainEqual(
        expect.objectContaining({ owner: `policy minutehand-${basename(one.file, '.yaml')}` }),
      );
    },
  );

  test.each(CEL_CASES.filter((one) => !needsAuthorizer(one)))(
    'accept and reject like the API server: $name ($file)',
    (one) => {
      const admission = ownAdmission();
      expect(judgeAttempt(admission, one.accepted)).toEqual([]);
      const refused = judgeAttempt(admission, one.refused);
      expect(refused.map(({ what }) => what)).toContainEqual(expect.stringContaining(one.says));
      expect(refused.some(({ severity }) => severity === 'error')).toBe(one.onlyWarned !== true);
      if (one.field !== undefined) expect(refused.map(({ path }) => pathText(path))).toContain(one.field);
      expect(admission.tally.openRules()).toEqual([]);
    },
  );

  test.each(LIMIT_CASES)(
    'do not report a limit that only the OpenAPI schema enforces: $name',
    (one: RuleCase) => {
      const admission = ownAdmission();
      const refusedBy = (attempt: Attempt) =>
        judgeAttempt(admission, attempt).filter(({ severity }) => severity === 'error');
      expect(refusedBy(one.accepted)).toEqual([]);
      expect(admission.tally.openRules()).toEqual([]);
      expect(refusedBy(one.refused)).toEqual([]);
    },
  );
});
