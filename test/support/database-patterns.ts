export const PATTERN_DATABASES: readonly string[] = [
  'PR_2',
  'a%',
  'a?',
  'a[b]',
  'a\\b',
  'ab',
  'my_pr_1',
  'pr_',
  'pr_1',
  'prod',
  'é 1',
];

/** Values of `excludeDatabases`, and their matches in `PATTERN_DATABASES`. The script and the code share this table. */
export const DATABASE_PATTERNS: readonly (readonly [string, readonly string[]])[] = [
  ['', []],
  ['pr_*', ['pr_', 'pr_1']],
  ['pr_', ['pr_']],
  ['test_*', []],
  ['*1', ['my_pr_1', 'pr_1', 'é 1']],
  [' prod ,\n é *,,m*_**1 ', ['my_pr_1', 'prod', 'é 1']],
  ['a%*', ['a%']],
  ['a?*', ['a?']],
  ['a[b]*', ['a[b]']],
  ['a\\*', ['a\\b']],
  ["a.*, a\\, '*, (*", []],
];
