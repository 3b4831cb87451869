import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const HEAD = 'apiVersion: kopiur.home-operations.com/v1alpha1\n';

async function validated(
  text: string,
): Promise<{ readonly code: number; readonly lines: readonly string[] }> {
  const cwd = await temporaryFolder({ 'in.yaml': text });
  const argv = ['validate', '-f', 'in.yaml', '-o', 'json', '--now', '2026-06-10T03:00:10Z'];
  const { code, stdout } = await runMinutehand(argv, { cwd });
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: readonly JsonObject[] };
  // Notes only say that the policy is not in these manifests.
  const reported = diagnostics.filter(({ severity }) => severity !== 'note');
  const lines = reported.map(({ severity, place, what }) => {
    const { line, column } = place as { line: number; column: number };
    return `${line}:${column} ${severity} ${what}`;
  });
  return { code, lines };
}

/** A schedule whose spec begins in line 4. */
function schedule(spec: string): string {
  return `${HEAD}kind: SnapshotSchedule\nmetadata: {name: nightly, namespace: billing, uid: u}\nspec:\n${spec}`;
}

const REF = '  policyRef: {name: pg}\n';
const CRON = '  schedule: {cron: H 2 * * *}\n';

const REJECTED: readonly (readonly [name: string, text: string, line: string])[] = [
  [
    'both policyRef and policySelector',
    schedule(`${REF}  policySelector: {}\n${CRON}`),
    '6:19 error spec.policySelector cannot be combined with spec.policyRef',
  ],
  [
    'neither policyRef nor policySelector',
    schedule(CRON),
    '5:3 error spec.policyRef and spec.policySelector are both missing',
  ],
  [
    'a policy in another namespace',
    schedule(`  policyRef: {name: pg, namespace: other}\n${CRON}`),
    '5:36 error spec.policyRef.namespace is "other", which differs from the schedule\'s namespace',
  ],
  [
    'an unknown zone',
    schedule(`${REF}  schedule: {cron: H 2 * * *, timezone: europe/berlin}\n`),
    '6:41 error unknown time zone "europe/berlin"',
  ],
  [
    'H with a step',
    schedule(`${REF}  schedule: {cron: H/15 * * * *}\n`),
    '6:20 error minute `H/15` is invalid',
  ],
  ['a lower-case h', schedule(`${REF}  schedule: {cron: h 2 * * *}\n`), '6:20 error minute `h` is invalid'],
  [
    'a negative jitter',
    schedule(`${REF}  schedule: {cron: H 2 * * *, jitter: -1.5h}\n`),
    '6:39 error spec.schedule.jitter is "-1.5h", which is not a duration',
  ],
  [
    'a jitter without its unit',
    schedule(`${REF}  schedule: {cron: H 2 * * *, jitter: 30}\n`),
    '6:39 error spec.schedule.jitter is a number, 30',
  ],
  [
    'more than a day of jitter',
    schedule(`${REF}  schedule: {cron: H 2 * * *, jitter: 25h}\n`),
    '6:39 error spec.schedule.jitter: jitter of 25h exceeds the 24h maximum',
  ],
  [
    'a negative deadline',
    schedule(`${REF}  schedule: {cron: H 2 * * *, startingDeadlineSeconds: -5}\n`),
    '6:56 error spec.schedule.startingDeadlineSeconds is -5: misconfigured, a negative deadline skips every run',
  ],
  [
    'an unknown concurrency policy',
    schedule(`${REF}  schedule: {cron: H 2 * * *, concurrencyPolicy: Queue}\n`),
    '6:50 error spec.schedule.concurrencyPolicy is "Queue"',
  ],
  [
    'a string for suspend',
    schedule(`${REF}  schedule: {cron: H 2 * * *, suspend: "false"}\n`),
    '6:40 error spec.schedule.suspend is a string, "false"',
  ],
  [
    'a negative limit',
    schedule(`${REF}${CRON}  failedJobsHistoryLimit: -1\n`),
    '7:27 error spec.failedJobsHistoryLimit is -1',
  ],
  [
    'a string for spec.schedule',
    schedule(`${REF}  schedule: "0 3 * * *"\n`),
    '6:13 error spec.schedule is a string, "0 3 * * *"',
  ],
  [
    'a cron expression with six fields',
    schedule(`${REF}  schedule: {cron: 0 0 6 * * *}\n`),
    '6:20 error expected exactly 5 fields, found 6',
  ],
  [
    'a schedule for 31 February',
    schedule(`${REF}  schedule: {cron: 0 2 31 2 *}\n`),
    '6:20 error the schedule "0 2 31 2 *" does not match any future time',
  ],
  [
    'an unknown selector operator',
    schedule(`  policySelector: {matchExpressions: [{key: tier, operator: Near, values: [a]}]}\n${CRON}`),
    '5:61 error spec.policySelector.matchExpressions[0].operator: Invalid value: "Near": not a valid selector operator',
  ],
  [
    'a retention that keeps nothing',
    `${HEAD}kind: SnapshotPolicy\nmetadata: {name: pg, namespace: billing}\nspec: {repository: {name: nas}, retention: {keepDaily: 0}}\n`,
    '4:44 error spec.retention keeps nothing',
  ],
  [
    'a policy without a repository',
    `${HEAD}kind: SnapshotPolicy\nmetadata: {name: pg, namespace: billing}\nspec: {sources: []}\n`,
    '4:1 error spec.repository and spec.repositories are both missing',
  ],
  [
    'a source with both pvc and pvcSelector',
    `${HEAD}kind: SnapshotPolicy\nmetadata: {name: pg, namespace: billing}\nspec: {repository: {name: nas}, sources: [{pvc: {name: a}, pvcSelector: {}}]}\n`,
    '4:43 error spec.sources[0] combines pvc and pvcSelector',
  ],
  [
    'a repository with a bad zone',
    `${HEAD}kind: Repository\nmetadata: {name: nas, namespace: billing}\nspec: {scheduleDefaults: {timezone: UTC+3}}\n`,
    '4:37 error spec.scheduleDefaults.timezone: unknown time zone "UTC+3"',
  ],
  [
    'a repository with too much jitter',
    `${HEAD}kind: ClusterRepository\nmetadata: {name: nas}\nspec: {scheduleDefaults: {jitter: 2000m}}\n`,
    '4:35 error spec.scheduleDefaults.jitter: jitter of 33h20m exceeds the 24h maximum',
  ],
];

describe('validate of kopiur manifests', () => {
  test.each(REJECTED)('rejects %s, with line and column', async (_name, text, line) => {
    expect(await validated(text)).toEqual({ code: 3, lines: [line] });
  });
});

test('the error for a jitter without a unit suggests "30m"', async () => {
  const cwd = await temporaryFolder({
    'a.yaml': schedule(`${REF}  schedule: {cron: H 2 * * *, jitter: 30}\n`),
  });
  const { stdout } = await runMinutehand(['validate', '-f', 'a.yaml'], { cwd });
  expect(stdout).toContain('fix:    use a string such as "30m"\n');
});

describe('validate of a SnapshotSchedule', () => {
  test.each([
    [
      'a deadline below the grace period',
      schedule(`${REF}  schedule: {cron: H 2 * * *, startingDeadlineSeconds: 30}\n`),
      '6:56 warning spec.schedule.startingDeadlineSeconds is 30, below the grace period of 90 s',
    ],
    [
      'a field that only the operator uses',
      schedule(`${REF}${CRON}  deletion: {onScheduleDelete: Delete}\n`),
      '7:13 warning spec.deletion has no effect on the Snapshots that Minutehand creates',
    ],
    [
      'H as the day of the month, which Kopiur rejects',
      schedule(`${REF}  schedule: {cron: H H H * *}\n`),
      '6:20 warning spec.schedule.cron has H as the day of the month or the month',
    ],
    [
      'jitter with a fraction, which Kopiur does not apply',
      schedule(`${REF}  schedule: {cron: H 2 * * *, jitter: 1.5h}\n`),
      '6:39 warning spec.schedule.jitter is not a whole number of hours, minutes or seconds',
    ],
    [
      'more than one firing an hour',
      schedule(`${REF}  schedule: {cron: "*/15 * * * *"}\n`),
      '6:20 warning the schedule "*/15 * * * *" fires 4 times an hour',
    ],
    [
      'an unknown field',
      schedule(`${REF}  schedule: {cron: H 2 * * *, timeZone: UTC}\n`),
      '6:31 warning spec.schedule.timeZone is not a field of SnapshotSchedule',
    ],
  ])('warns about %s', async (_name, text, line) => {
    expect(await validated(text)).toEqual({ code: 0, lines: [line] });
  });
});

describe('validate of valid kopiur manifests', () => {
  test.each([
    ['a whole day of jitter', schedule(`${REF}  schedule: {cron: H 2 * * *, jitter: 24h}\n`)],
    ['@daily', schedule(`${REF}  schedule: {cron: "@daily"}\n`)],
    ['L and # in a cron expression', schedule(`${REF}  schedule: {cron: 0 6 L * 5#2}\n`)],
    ['an empty selector', schedule(`  policySelector: {}\n${CRON}`)],
    [
      'nulls',
      schedule(`${REF}  policySelector: null\n  schedule: {cron: H 2 * * *, jitter: null, timezone: null}\n`),
    ],
    [
      'a policy with fields that Minutehand does not read',
      `${HEAD}kind: SnapshotPolicy\nmetadata: {name: pg, namespace: billing}\nspec: {repositories: [{name: nas}], hooks: {x: 1}}\n`,
    ],
  ])('accepts %s', async (_name, text) => {
    const { code, lines } = await validated(text);
    expect(code).toBe(0);
    expect(lines.filter((line) => !line.includes(' note '))).toEqual([]);
  });
});
