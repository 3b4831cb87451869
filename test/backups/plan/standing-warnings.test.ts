import { expect, test } from 'vitest';
import { standingWarnings } from '#backups/plan/standing-warnings.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { FAILED, PASSED, Series } from '#test/backups/support/series.ts';

const LOCKS = 'A restore in one transaction may run out of locks. Raise max_locks_per_transaction.';
const [SHOP, WIKI] = [`shop: ${LOCKS}`, `wiki: ${LOCKS}`];

test.each([
  ['passed', LOCKS, LOCKS, '', PASSED],
  ['passed', LOCKS, `Other. ${LOCKS}`, 'Other.', PASSED],
  ['passed', SHOP, `${SHOP} ${WIKI}`, WIKI, PASSED],
  ['passed', '', LOCKS, LOCKS, PASSED],
  ['failed', LOCKS, LOCKS, LOCKS, FAILED],
  ['had no test', LOCKS, LOCKS, LOCKS, {}],
])('after a Backup that %s with %j, the warnings %j become %j', (_, earlier, warnings, expected, tested) => {
  const contents = { databases: ['shop', 'wiki'] };
  const series = new Series().nights(1, { ...tested, contents, warnings: earlier });
  const backups = series.nights(1, { contents, warnings }).backups.map(restorePointOf).toReversed();
  expect(standingWarnings(backups, backups[1].verification)).toBe(expected);
});
