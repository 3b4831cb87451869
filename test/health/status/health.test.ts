import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { styleOfMark } from '#cli/output/explain/timeline/mark-text.ts';
import { timelineHtml } from '#cli/output/explain/timeline/timeline-html.ts';
import type { KubeObject } from '#core/object/object.ts';
import { statusJsonSchema } from '#health/status/status-schema.ts';
import { backupClass } from '#test/backups/driver/support/given.ts';
import { schedule, snapshot, policy as snapshotPolicy } from '#test/schedules/snapshot-schedule/world.ts';
import { cronJobNamed, defrag, jobOf, policy, tick } from '#test/support/given-tick.ts';
import { timelineOfObjects } from '#test/support/given-timeline.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { assessHealth } from './support.ts';

const time = (clock: string) => `2026-11-30T${clock}:00Z`;
const now = time('10:10');
const hourly = (last: string, success?: string, spec = {}) =>
  cronJobNamed(
    'a',
    { schedule: '0 * * * *', ...spec },
    { lastScheduleTime: time(last), ...(success && { lastSuccessfulTime: time(success) }) },
  );
const job = (slot: string, type?: string, end = slot) =>
  jobOf(
    'a',
    time(slot),
    type
      ? { conditions: [{ type, status: 'True', lastTransitionTime: time(end) }] }
      : { active: 1, ready: 1 },
  );
const deleted = (object: KubeObject) => ({
  ...object,
  metadata: { ...object.metadata, deletionTimestamp: time('09:01') },
});
const withMetadata = (object: KubeObject, more: object) => ({
  ...object,
  metadata: { ...object.metadata, ...more },
});
const edited = (clock: string, object: KubeObject, entry = {}) =>
  withMetadata(object, {
    managedFields: [{ manager: 'flux', time: time(clock), fieldsV1: { 'f:spec': {} }, ...entry }],
  });
const limited = (limit: string, object: KubeObject) =>
  withMetadata(object, { annotations: { 'minutehand.dev/max-duration': limit } });
const daily = (last: string, success: string) =>
  cronJobNamed('a', { schedule: '0 3 * * *' }, { lastScheduleTime: last, lastSuccessfulTime: success });
const YESTERDAY = '2026-11-29T03:02:00Z';
const FORBID = { concurrencyPolicy: 'Forbid' };
const operator = (apiVersion: string, kind: string, spec: object) => (status: object) => [
  { apiVersion, kind, metadata: { name: 'a' }, spec, status },
];
const velero = operator('velero.io/v1', 'Schedule', { schedule: '@hourly' });
const volsync = operator('volsync.backube/v1alpha1', 'ReplicationSource', {
  trigger: { schedule: '@hourly' },
});
const replication = operator('kopiur.home-operations.com/v1alpha1', 'SnapshotReplication', {
  schedule: { cron: '@hourly' },
});

test.each([
  ['a success whose Job is gone', 'Succeeded', [hourly('10:00', '10:01')]],
  [
    'a success after a failure',
    'Succeeded',
    [hourly('10:00'), job('09:00', 'Failed'), job('10:00', 'Complete')],
  ],
  ['a failure before a recorded success', 'Succeeded', [hourly('10:00', '10:01'), job('09:00', 'Failed')]],
  ['a new run after a failure', 'RunFailed', [hourly('10:00'), job('09:00', 'Failed'), job('10:00')]],
  ['a failure whose Job is gone', 'RunFailed', [hourly('10:00', '09:01')]],
  ['a first run whose Job is gone', 'RunFailed', [hourly('10:00')]],
  [
    'a Job that the status still lists',
    'NoOutcome',
    [{ ...hourly('10:00'), status: { lastScheduleTime: time('10:00'), active: [{ name: 'a-1' }] } }],
  ],
  [
    'a failure while an earlier run succeeds',
    'RunFailed',
    [hourly('10:00', '10:05'), job('09:00', 'Complete', '10:05'), job('10:00', 'Failed', '10:01')],
  ],
  ['runs that are always replaced', 'NoRecentSuccess', [hourly('10:00', '02:01'), job('10:00')]],
  [
    'replaced runs without any success',
    'NoRecentSuccess',
    [hourly('10:00', undefined, { concurrencyPolicy: 'Replace' }), job('10:00')],
  ],
  ['one replaced run', 'NoOutcome', [hourly('10:00', '08:01'), job('10:00')]],
  ['the first run after a resume', 'NoOutcome', [edited('09:30', hourly('10:00', '02:01')), job('10:00')]],
  ['a slot from before an edit', 'Succeeded', [edited('10:02', hourly('09:00', '09:01'))]],
  ['several slots from before a resume', 'NoOutcome', [edited('10:02', hourly('02:00', '02:01'))]],
  [
    'a slot from before an edit of the image',
    'SlotNotStarted',
    [edited('10:02', hourly('09:00', '09:01'), { fieldsV1: { 'f:spec': { 'f:jobTemplate': {} } } })],
  ],
  [
    'a slot from before it was muted',
    'SlotNotStarted',
    [
      edited('10:02', hourly('09:00', '09:01'), {
        fieldsV1: { 'f:metadata': { 'f:annotations': { 'f:minutehand.dev/mute': {} } } },
      }),
    ],
  ],
  [
    'a slot from before an edit of the expression',
    'Succeeded',
    [
      edited('10:02', hourly('09:00', '09:01'), { fieldsV1: { 'f:spec': { 'f:schedule': {} } } }),
      job('07:00', 'Complete'),
      job('09:00', 'Complete'),
    ],
  ],
  [
    'a slot from before an apply that kept the expression',
    'SlotNotStarted',
    [edited('10:02', hourly('09:00', '09:01')), job('08:00', 'Complete'), job('09:00', 'Complete')],
  ],
  [
    'a slot from before an apply two minutes ago',
    'Succeeded',
    [edited('10:08', hourly('09:00', '09:01')), job('08:00', 'Complete'), job('09:00', 'Complete')],
  ],
  ['a slot after an edit', 'SlotNotStarted', [edited('09:30', hourly('09:00', '09:01'))]],
  [
    'a slot before a status write',
    'SlotNotStarted',
    [edited('10:02', hourly('09:00', '09:01'), { subresource: 'status' })],
  ],
  ['a controller that is an hour ahead of UTC', 'Succeeded', [daily(time('02:00'), time('02:01'))]],
  [
    'a controller that is eight hours behind UTC',
    'Succeeded',
    [daily('2026-11-29T11:00:00Z', '2026-11-29T11:01:00Z')],
  ],
  [
    'a stopped controller in another zone',
    'SlotNotStarted',
    [daily('2026-11-29T02:00:00Z', '2026-11-29T02:01:00Z')],
  ],
  [
    'a run far longer than the last, whose Job is gone',
    'RunTooLong',
    [daily(time('03:00'), YESTERDAY), job('03:00')],
  ],
  [
    'a long run within its declared limit',
    'Succeeded',
    [limited('8h', daily(time('03:00'), YESTERDAY)), job('03:00')],
  ],
  ['a first run beyond its declared limit', 'RunTooLong', [limited('5m', hourly('10:00')), job('10:00')]],
  ['a long first run', 'NoOutcome', [hourly('07:00', undefined, FORBID), job('07:00')]],
  ['an endless first run', 'RunTooLong', [hourly('03:00', undefined, FORBID), job('03:00')]],
  [
    'a slot that expired during a run whose Job is gone',
    'Succeeded',
    [hourly('09:00', '10:03', { ...FORBID, startingDeadlineSeconds: 100 })],
  ],
  [
    'a Job without a ready pod, if pods are not read',
    'RunNotReady',
    [hourly('10:00', '09:01'), jobOf('a', time('10:00'), { active: 1 })],
  ],
  [
    'a Job that never got a pod',
    'PodCannotStart',
    [hourly('10:00', '09:01'), jobOf('a', time('10:00'), { startTime: time('10:00') })],
  ],
  ['a slot that is four minutes late', 'Succeeded', [hourly('09:06', '09:07', { schedule: '6 * * * *' })]],
  ['a slot that is ten minutes late', 'SlotNotStarted', [hourly('09:00', '09:01')]],
  ['an expired slot', 'SlotNotStarted', [hourly('09:00', '09:01', { startingDeadlineSeconds: 100 })]],
  ['a briefly held slot', 'Succeeded', [hourly('09:00', '08:01', FORBID), job('09:00')]],
  ['a slot held for hours', 'RunTooLong', [hourly('07:00', '06:01', FORBID), job('07:00')]],
  [
    'a slot held for the usual run duration',
    'Succeeded',
    [hourly('07:00', '06:50', FORBID), job('03:00', 'Complete', '06:50'), job('07:00')],
  ],
  ['a run stuck in deletion', 'RunTerminating', [hourly('09:00'), deleted(job('09:00'))]],
  ['a status from the future', 'AnchorInFuture', [hourly('15:00', '09:01')]],
])('a CronJob with %s has the health reason %s', (_name, reason, objects) => {
  expect(assessHealth(tick(now, objects))).toMatchObject([{ reason }]);
});

test.each([
  ['Succeeded', 'Succeeded', 'Succeeded'],
  ['Succeeded', 'Failed', 'RunFailed'],
  ['Failed', 'Succeeded', 'RunFailed'],
  ['Running', 'Failed', 'RunFailed'],
  ['Succeeded', 'Running', 'NoOutcome'],
])('a fan-out with a %s and a %s run has the health reason %s', async (first, second, reason) => {
  const runs = [first, second].map((phase, index) =>
    snapshot(`run-${index}`, '2026-06-10T03:00:00Z', { phase }),
  );
  const objects = [schedule('nightly'), snapshotPolicy('pg'), ...runs];
  const { json } = await runOnObjects(['status'], objects, { now: '2026-06-10T03:04:00Z' });
  expect(json.schedules).toMatchObject([{ reason }]);
});

const MOVER = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'mover', labels: { 'batch.kubernetes.io/job-name': 'volsync-src-a' } },
  status: { phase: 'Running' },
};
const matchesSchema = new Ajv2020().compile(statusJsonSchema());

test.each([
  ['NoOutcome', velero({ lastBackup: time('10:00') })],
  ['SlotNotStarted', velero({ lastBackup: time('09:00') })],
  ['SlotNotStarted', velero({ lastBackup: time('09:00') }).map((one) => edited('10:02', one))],
  ['NoOutcome', velero({ lastBackup: time('09:00') }).map((one) => edited('10:08', one))],
  ['AnchorInFuture', velero({ lastBackup: time('19:00') })],
  ['NoOutcome', volsync({})],
  ['Succeeded', volsync({ lastSyncTime: time('09:20'), lastSyncStartTime: time('10:00') })],
  ['PodCannotStart', volsync({ lastSyncStartTime: time('05:00') })],
  ['NoOutcome', [...volsync({ lastSyncStartTime: time('05:00') }), MOVER]],
  ['RunTooLong', [...volsync({ lastSyncStartTime: time('03:00') }), MOVER]],
  [
    'RunTooLong',
    [
      ...volsync({
        lastSyncTime: time('08:01'),
        lastSyncDuration: '59.2s',
        lastSyncStartTime: time('09:00'),
      }),
      MOVER,
    ],
  ],
  ['RunFailed', volsync({ lastSyncStartTime: time('10:00'), latestMoverStatus: { result: 'Failed' } })],
  ['Succeeded', replication({ lastReplicated: time('09:20') })],
  ['SlotNotStarted', replication({ lastReplicated: time('06:20') })],
])('a forecast-only schedule has the health reason %s: %j', async (reason, objects) => {
  const { json } = await runOnObjects(['status'], objects, { now });
  expect(json.schedules).toMatchObject([{ reason }]);
  expect(matchesSchema(json)).toBe(true);
});

test.each([
  ['Succeeded', { 'example.net/retention': 'long' }, {}],
  ['Misconfigured', { 'minutehand.dev/suspended': 'true' }, {}],
  ['Misconfigured', { 'minutehand.io/retention': 'daily=7' }, {}],
  ['Misconfigured', { 'minutehand.dev/retention': 'dayly=7' }, {}],
  ['Misconfigured', {}, { backupClassName: 'sliver' }],
  ['Misconfigured', {}, { applicationRef: { kind: 'Postgres', name: 'a' } }],
  ['SlotNotStarted', {}, { backupClassName: 'sliver', schedule: { cron: '* * * * *' } }],
])(
  'a Plan whose last backup succeeded is %s with the annotations %j and the spec %j',
  async (reason, annotations, spec) => {
    const plan = {
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'Plan',
      metadata: { name: 'a', annotations },
      spec: {
        applicationRef: { kind: 'Redis', name: 'a' },
        backupClassName: 'silver',
        schedule: { cron: '@hourly' },
        ...spec,
      },
      status: { lastScheduleTime: time('10:00'), lastSuccessfulTime: time('10:01') },
    };
    const backup = {
      ...plan,
      kind: 'Backup',
      metadata: { name: 'a-1' },
      spec: { applicationRef: plan.spec.applicationRef, planRef: { name: 'a' } },
      status: { phase: 'Ready' },
    };
    const { json } = await runOnObjects(['status'], [plan, backup, backupClass()], { now });
    expect(json.schedules).toMatchObject([{ reason }]);
  },
);

test.each(['text', 'markdown'])(
  'status -o %s lists the least healthy schedule first, and --fail-on sets the exit code',
  async (format) => {
    const objects = [hourly('10:00', '10:01'), policy('z', { schedule: '<b>|\u001b * * * *' })];
    const run = (guard: string) =>
      runOnObjects(['status', '-o', format, '--fail-on', guard], objects, { now });
    const { code, stdout } = await run('unhealthy');
    expect(stdout).toMatch(/invalid.*harbor\/z.*\n.*healthy.*harbor\/a.*9 min ago/);
    expect(stdout).not.toContain(format === 'text' ? '\u001b' : '<b>');
    expect([code, (await run('unknown')).code]).toEqual([3, 0]);
  },
);

test.each([
  ['09:30', []],
  ['09:00', ['RunStuck']],
])('a slot held by a run pending since %s gives the warnings %j', (slot, codes) => {
  const objects = [
    policy('a', { schedule: '*/30 * * * *' }, { lastScheduleTime: time(slot) }),
    defrag('a', time(slot)),
  ];
  expect(tick(now, objects).changeSet.diagnostics.map(({ code }) => code)).toEqual(codes);
});

test('the timeline shows nothing green without a success, and only forecasts after now', () => {
  const failures = ['01:00', '02:00', '03:00', '04:00'].map((slot) => job(slot, 'Failed'));
  const due = cronJobNamed('b', {}, { lastScheduleTime: '2026-11-29T03:00:00Z' });
  const timeline = timelineOfObjects(
    [hourly('08:00', undefined, { schedule: '*/10 * * * *' }), ...failures, deleted(job('08:00')), due],
    { now },
  );
  const pieces = timeline.rows.flatMap(({ days }) => days.flat());
  expect(pieces.map((piece) => styleOfMark(piece).tone)).not.toContain('good');
  const future = pieces.filter((piece) => piece.shape === 'band' && piece.last > timeline.now);
  expect(future.map((piece) => styleOfMark(piece).id)).toEqual(['upcoming', 'upcoming', 'upcoming']);
  expect(timelineHtml(timeline)).toContain('2 schedules: 1 stuck, 1 overdue.');
});

test.each([
  ['an hour early today', '2026-11-30T01:00', '10:10', 'Succeeded'],
  ['an hour early yesterday', '2026-11-29T01:00', '01:30', 'Succeeded'],
  ['an hour early yesterday', '2026-11-29T01:00', '02:10', 'SlotNotStarted'],
  ['an hour late yesterday', '2026-11-29T03:00', '02:50', 'Succeeded'],
  ['an hour late yesterday', '2026-11-29T03:00', '03:10', 'SlotNotStarted'],
  ['on time yesterday', '2026-11-29T02:00', '02:10', 'SlotNotStarted'],
  ['two hours early today', '2026-11-30T00:00', '10:10', 'SlotNotStarted'],
])('a CronJob in a named zone that started %s (%s) has at %s the reason %s', (_name, last, clock, reason) => {
  const spec = { schedule: '0 3 * * *', timeZone: 'Europe/Berlin' };
  const cronJob = cronJobNamed('a', spec, {
    lastScheduleTime: `${last}:00Z`,
    lastSuccessfulTime: `${last}:30Z`,
  });
  expect(assessHealth(tick(time(clock), [cronJob]))).toMatchObject([{ reason }]);
});

test.each([
  ['no limit', 'set', (one: KubeObject) => one],
  ['a limit', 'raise', (one: KubeObject) => limited('2h', one)],
])('a long run with %s gets the advice to %s max-duration', (_name, verb, change) => {
  const [{ message }] = assessHealth(tick(now, [change(daily(time('03:00'), YESTERDAY)), job('03:00')]));
  expect(message).toContain(`if that is normal, ${verb} minutehand.dev/max-duration`);
});

test.each([
  ['Forbid', true],
  ['Allow', false],
])('a long run under %s is said to block the later slots: %s', (concurrencyPolicy, blocks) => {
  const [{ reason, message }] = assessHealth(
    tick(now, [hourly('03:00', '02:01', { concurrencyPolicy }), job('03:00')]),
  );
  expect([reason, message.includes('blocks later slots')]).toEqual(['RunTooLong', blocks]);
});
