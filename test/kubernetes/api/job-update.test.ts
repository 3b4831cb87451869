import { describe, expect, test } from 'vitest';
import { checkJobUpdate } from '#kubernetes/api/job-update.ts';
import { issueLines } from './issue-lines.ts';
import { jobWith, UPDATE_ROWS } from './job-update-rows.ts';

describe('validating a Job update', () => {
  test.each(UPDATE_ROWS.map((row) => [row.what, row] as const))(
    'matches the API server for %s',
    (_what, { old, fresh, says, status }) => {
      const stored = { ...jobWith(old, 'it'), ...(status === undefined ? {} : { status }) };
      const issues = checkJobUpdate(stored, jobWith(fresh, 'it'));
      expect(issueLines(issues)).toEqual(says);
    },
  );
});
