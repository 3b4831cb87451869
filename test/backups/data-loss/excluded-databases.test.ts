import { expect, test } from 'vitest';
import { isExcludedDatabase } from '#backups/data-loss/excluded-databases.ts';
import { DATABASE_PATTERNS, PATTERN_DATABASES } from '#test/support/database-patterns.ts';

test.each([...DATABASE_PATTERNS, [undefined, []] as const])(
  'excludeDatabases %j matches %j',
  (list, expected) => {
    expect(PATTERN_DATABASES.filter((name) => isExcludedDatabase(name, list))).toEqual(expected);
  },
);
