import { expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const SCHEDULE = `apiVersion: kopiur.home-operations.com/v1alpha1
kind: SnapshotSchedule
metadata: {name: daily, namespace: shop, labels: {tier: gold}, creationTimestamp: "2026-06-01T12:00:00Z"}
spec: {policySelector: {matchLabels: {of: daily}}, schedule: {cron: "0 3 * * *"}}
`;

const FOREIGN =
  ', managedFields: [{manager: kopiur, operation: Update, fieldsV1: {"f:status": {"f:phase": {}}}}]';

function policy(name: string, retention: string, more = ''): string {
  return `---
apiVersion: kopiur.home-operations.com/v1alpha1
kind: SnapshotPolicy
metadata: {name: ${name}, namespace: shop, labels: {of: daily}${more}}
spec: {repository: {name: nas}, sources: [{pvc: {name: ${name}}}]${retention}}
`;
}

/** A Snapshot at the given hour of one fixed day, so `keepDaily` keeps only one of two. */
function snapshot(hour: string): string {
  return `---
apiVersion: kopiur.home-operations.com/v1alpha1
kind: Snapshot
metadata: {name: mail-${hour}, namespace: shop, labels: {kopiur.home-operations.com/origin: scheduled}}
spec: {policyRef: {name: mail}}
status: {phase: Succeeded, timing: {endTime: "2026-06-09T${hour}:00:00Z"}}
`;
}

const RULE = ', retention: {keepDaily: 7, keepHourly: 0, keepWeekly: 4}';
const KEPT = 'SnapshotPolicy mail: keepDaily 7, keepWeekly 4, for each repository and each PVC or path;';
const MANAGE = 'snapshotPolicy: {retention: manage}\n';
const UNSAID = 'because the configuration does not set snapshotPolicy.retention: manage';

/** The `retention` entries of the explanation, each unwrapped to one line. */
async function reported(
  policies: string,
  config = '{}',
  argv: readonly string[] = [],
): Promise<readonly string[]> {
  const cwd = await temporaryFolder({
    'm/a.yaml': [SCHEDULE, policies, snapshot('02'), snapshot('04')].join(''),
    'config.yaml': config,
  });
  const where = ['-f', 'm', '--config', 'config.yaml', '--now', '2026-06-10T02:30:00Z', ...argv];
  const { code, stdout } = await runMinutehand(['explain', 'kopiasched/daily', ...where], { cwd });
  expect(code).toBe(0);
  const [, facts = ''] = /^ {4}retention +((?:.|\n {20})*)/m.exec(stdout) ?? [];
  return facts === '' ? [] : facts.replaceAll(/\s+(?!$)/g, ' ').split(/ (?=SnapshotPolicy |and \d)/);
}

test.each<readonly [string, Parameters<typeof reported>, readonly string[]]>([
  [
    'is left to the operator by default',
    [policy('mail', RULE)],
    [`${KEPT} the rest is left to the kopiur operator, ${UNSAID}`],
  ],
  [
    'is applied by ticks if set to manage',
    [policy('mail', RULE), MANAGE],
    [`${KEPT} a tick deletes the rest, 1 now`],
  ],
  [
    'is applied by ticks with a state directory',
    [policy('mail', RULE), '{}', ['--state', 'state']],
    [`${KEPT} a tick deletes the rest, 1 now`],
  ],
  [
    'is left to the operator if set to observe',
    [policy('mail', RULE), 'snapshotPolicy: {retention: observe}\n', ['--state', 'state']],
    [`${KEPT} the rest is left to the kopiur operator, ${UNSAID}`],
  ],
  [
    "is left to the manager of the policy's status",
    [policy('mail', RULE, FOREIGN), MANAGE],
    [`${KEPT} the rest is left to kopiur, which writes its status`],
  ],
  [
    'is skipped for a policy that the selector excludes',
    [policy('mail', RULE), `${MANAGE}selector: tier=gold\n`],
    [`${KEPT} the rest is kept, because the label selector excludes this policy`],
  ],
  [
    'has one entry for each policy',
    [policy('files', ', retention: {keepLatest: 3}') + policy('mail', ''), MANAGE],
    [
      'SnapshotPolicy files: keepLatest 3, for each repository and each PVC or path; a tick deletes the rest',
      'SnapshotPolicy mail: none, so all successful runs are kept',
    ],
  ],
  [
    'is ignored if it keeps nothing',
    [policy('mail', ', retention: {keepDaily: 0}'), MANAGE],
    ['SnapshotPolicy mail: ignored because it keeps nothing, so all successful runs are kept'],
  ],
  ['is empty without a policy', ['', MANAGE], []],
])('explain shows that retention %s', async (_name, given, wanted) => {
  expect(await reported(...given)).toEqual(wanted);
});

test('explain shows the retention of the first 10 policies and counts the rest', async () => {
  const many = Array.from({ length: 12 }, (_, index) => policy(`p${String(index).padStart(2, '0')}`, ''));
  const facts = await reported(many.join(''));
  expect(facts).toHaveLength(11);
  expect(facts[9]).toContain('SnapshotPolicy p09');
  expect(facts[10]).toBe('and 2 more');
});

test('explain -o json gives the retention counts and who applies them', async () => {
  const cwd = await temporaryFolder({ 'm/a.yaml': SCHEDULE + policy('files', '') + policy('mail', RULE) });
  const argv = ['explain', 'kopiasched/daily', '-f', 'm', '--now', '2026-06-10T02:30:00Z', '-o', 'json'];
  const { stdout } = await runMinutehand(argv, { cwd });
  const keeper = { who: 'other', name: 'the kopiur operator', since: 'configuration' };
  expect(JSON.parse(stdout).retention).toEqual([
    { kind: 'SnapshotPolicy', name: 'files', keeps: null, keeper, surplus: 0 },
    { kind: 'SnapshotPolicy', name: 'mail', keeps: { keepDaily: 7, keepWeekly: 4 }, keeper, surplus: 0 },
  ]);
});
