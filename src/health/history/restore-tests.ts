/** Keeps the results of a schedule's restore tests, which are otherwise deleted with their Backups. */

import type { FinishedTest } from '#core/kind/restore-evidence.ts';
import type { Instant } from '#core/time/instant.ts';
import { DAY, WEEK } from '#core/time/units.ts';
import { splitLogs } from '#kubernetes/pods/parse-cause.ts';
import { excerpt } from '#kubernetes/pods/pod-cause.ts';
import { MAX_NUMBER } from './encoding.ts';
import type { TestRecord } from './records.ts';

type Tests = readonly TestRecord[];

/** Two quarters, so that the last complete one is always included. */
const KEPT_SECONDS = 184 * DAY;
/** The number of newest records that are never merged. */
const RECENT_TESTS = 10;
const SHORT_MESSAGE = 60;

/** An edited annotation must not make the history unreadable, or age its records. */
export function isPlausible({ completedAt, restoreSeconds = 0 }: FinishedTest, now: Instant): boolean {
  return completedAt >= 0 && completedAt <= now && restoreSeconds < MAX_NUMBER;
}

export function toTestRecord(test: FinishedTest): TestRecord {
  const { backup, result, requestedAt, completedAt, restoreSeconds, message } = test;
  return {
    backup,
    result,
    completedAt,
    restoreSeconds,
    // The pod that the logs command names is deleted after a day.
    message: message ? excerpt(splitLogs(message).text) : undefined,
    seconds: Math.max(0, completedAt - requestedAt),
    count: 1,
    first: completedAt,
  };
}

function covers(record: TestRecord, { backup, result, completedAt }: TestRecord): boolean {
  const isInRange = record.first <= completedAt && completedAt <= record.completedAt;
  return isInRange && record.result === result && (record.count > 1 || record.backup === backup);
}

/** Returns `stored` itself if no test is new. Age counts from the newest test, so a wrong clock removes nothing. */
export function withTests(stored: Tests | undefined, seen: Tests): Tests | undefined {
  const added = seen.filter((test) => !stored?.some((record) => covers(record, test)));
  const all = [...(stored ?? []), ...added].sort((a, b) => a.completedAt - b.completedAt);
  const oldest = (all.at(-1)?.completedAt ?? 0) - KEPT_SECONDS;
  const isKept = ({ completedAt }: TestRecord): boolean => completedAt >= oldest;
  return added.some(isKept) ? all.filter(isKept) : stored;
}

/** Replaces a group with one record, which has the details of its last test. */
function mergeGroup(tests: Tests, group: Tests): Tests {
  const merged = group.reduce((a, b) => ({ ...b, first: a.first, count: a.count + b.count }));
  const replaced = tests.map((test) => (test === group.at(-1) ? merged : test));
  return replaced.filter((test) => !group.includes(test));
}

/** The older records with this result that share a period, oldest first. */
function groupsOf(tests: Tests, result: TestRecord['result'], period: number): readonly Tests[] {
  const older = tests.slice(0, -RECENT_TESTS).filter((test) => test.result === result);
  const groups = Map.groupBy(older, ({ completedAt }) => Math.floor(completedAt / period));
  return [...groups.values()].filter((group) => group.length > 1);
}

const MERGE_ORDER: readonly (readonly [TestRecord['result'], number])[] = [
  ['Passed', DAY],
  ['Passed', WEEK],
  ['Failed', DAY],
  ['Failed', WEEK],
];

/** Merges records, then shortens messages, and only then drops the oldest records, until the rest fits. */
export function fitTests(all: Tests, fits: (tests: Tests) => boolean): Tests {
  let tests = all;
  for (const [result, period] of MERGE_ORDER)
    for (const group of groupsOf(tests, result, period)) {
      if (fits(tests)) return tests;
      tests = mergeGroup(tests, group);
    }
  if (fits(tests)) return tests;
  tests = tests.map((test) => ({ ...test, message: test.message?.slice(0, SHORT_MESSAGE).toWellFormed() }));
  while (tests.length > 0 && !fits(tests)) tests = tests.slice(1);
  return tests;
}
