import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { TERMINATING } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { at, cronJobNamed, jobOf, policy } from '#test/support/given-tick.ts';
import { TEMPLATE } from '#test/support/manifests.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { decided } from '#test/system/properties/support/decided.ts';

const now = '2026-11-29T03:00:40Z';
const [YESTERDAY, SLOT] = ['2026-11-28T03:00:00Z', '2026-11-29T03:00:00Z'];
const HANDOVER = { 'minutehand.dev/scheduler': 'minutehand' };
const PAUSE = { 'minutehand.dev/suspend': 'true' };
const config = { cronJob: 'observe', etcdDefragPolicy: 'observe', snapshotSchedule: 'observe' };

const KOPIUR = { apiVersion: 'kopiur.home-operations.com/v1alpha1', metadata: policy('s', {}).metadata };
const SNAPSHOT_POLICY = {
  ...KOPIUR,
  kind: 'SnapshotPolicy',
  metadata: { name: 's', namespace: 'harbor' },
  spec: { repository: { name: 'nas' }, sources: [{ pvc: { name: 'data' } }] },
};

const KINDS: Readonly<Record<string, (suspend: boolean) => KubeObject>> = {
  cronjob: (suspend) => cronJobNamed('s', { suspend }, { lastScheduleTime: YESTERDAY }),
  etcddefragpolicy: (suspend) => policy('s', { suspend }, { lastScheduleTime: YESTERDAY }),
  snapshotschedule: (suspend) => ({
    ...KOPIUR,
    kind: 'SnapshotSchedule',
    spec: {
      policyRef: { name: 's' },
      schedule: { cron: '0 3 * * *', timezone: 'UTC', jitter: '0s', suspend },
    },
    status: { nextSchedule: { at: SLOT } },
  }),
};

function annotated(object: KubeObject, annotations: Record<string, string>): KubeObject {
  return { ...object, metadata: { ...object.metadata, annotations } };
}

describe.each(Object.entries(KINDS))('handover of a %s', (kind, make) => {
  const objects = (suspend: boolean, annotations: Record<string, string>) => [
    annotated(make(suspend), annotations),
    SNAPSHOT_POLICY,
  ];

  test.each([
    [true, HANDOVER, 'fired', []],
    [true, { ...HANDOVER, 'minutehand.dev/suspend': 'false' }, 'fired', []],
    [true, { ...HANDOVER, ...PAUSE }, 'suspended', []],
    [true, {}, 'observed', []],
    [false, PAUSE, 'observed', ['warning']],
    [false, HANDOVER, 'invalid', ['error']],
    [true, { 'minutehand.dev/scheduler': 'Minutehand' }, 'invalid', ['error']],
    [true, { ...HANDOVER, 'minutehand.dev/suspend': 'yes' }, 'invalid', ['error']],
  ])(
    'suspend: %s with the annotations %j gives the verdict %s',
    async (suspend, annotations, verdict, severities) => {
      const { json } = await runOnObjects(['plan'], objects(suspend, annotations), { now, config });
      expect(json.schedules[0].verdict.code).toBe(verdict);
      expect(json.counts.creates).toBe(verdict === 'fired' ? 1 : 0);
      const problems = json.diagnostics.filter(({ code }: { code: string }) => code === 'InvalidHandover');
      expect(problems).toMatchObject(severities.map((severity) => ({ severity })));
    },
  );

  test("leaves the operator's conditions alone", () => {
    const [schedule] = decided(objects(true, HANDOVER), at(now)).changeSet.schedules;
    const fields = schedule?.changes.flatMap((one) => (one.verb === 'apply' ? Object.keys(one.fields) : []));
    expect(fields).toContainEqual(expect.stringMatching(/^lastSchedule/));
    expect(fields).not.toContain('conditions');
  });

  test('the suspend command fails if the handover annotation is set but spec.suspend is false', async () => {
    const { code, stderr } = await runOnObjects(['suspend', `${kind}/s`], objects(false, HANDOVER), { now });
    expect(code).not.toBe(0);
    expect(stderr).toContain('minutehand.dev/scheduler requires');
  });

  test('validate rejects the annotation without suspend', async () => {
    const { json } = await runOnObjects(['validate'], objects(false, HANDOVER), { now });
    expect(json.diagnostics).toContainEqual(
      expect.objectContaining({ code: 'InvalidHandover', severity: 'error' }),
    );
  });

  test.each([
    [HANDOVER, 'overdue'],
    [{ ...HANDOVER, ...PAUSE }, 'suspended'],
  ])('explain and status report a schedule with the annotations %j as %s', async (annotations, health) => {
    const run = (command: string) =>
      runOnObjects([command, `${kind}/s`], objects(true, annotations), { now: '2026-11-29T09:00:00Z' });
    expect((await run('explain')).json).toMatchObject({
      suspended: health === 'suspended',
      handedOverFrom: expect.any(String),
    });
    expect((await run('status')).json.schedules).toMatchObject([{ health }]);
  });

  test.each([
    [HANDOVER, 'Starts: 7 → 7'],
    [{ ...HANDOVER, ...PAUSE }, 'Starts: 7 → 0'],
  ])('diff reports adding the annotations %j as "%s"', async (annotations, starts) => {
    const { stdout } = await runOnObjects(['diff', '-o', 'text'], objects(true, annotations), {
      now,
      base: objects(false, {}),
    });
    expect(stdout).toContain(starts);
  });
});

test.each([
  ['0 3 * * *', 2],
  ['0 3 31 2 *', 1],
])(
  'a handed-over SnapshotSchedule at generation 2 with the cron %s gets observedGeneration %i',
  (cron, observedGeneration) => {
    const schedule = {
      ...KOPIUR,
      kind: 'SnapshotSchedule',
      metadata: { ...KOPIUR.metadata, generation: 2, annotations: HANDOVER },
      spec: { policyRef: { name: 's' }, schedule: { cron, timezone: 'UTC', suspend: true } },
      status: { observedGeneration: 1, nextSchedule: { at: '2026-11-30T03:00:00Z' } },
    };
    const [changes] = decided([schedule, SNAPSHOT_POLICY], at(now)).changeSet.schedules;
    expect(changes?.changes.find((one) => one.verb === 'apply')?.fields).toMatchObject({
      observedGeneration,
    });
  },
);

test('validate does not warn about a short TTL on a handed-over CronJob', async () => {
  const cronJob = cronJobNamed('s', {
    suspend: true,
    jobTemplate: { spec: { ...(TEMPLATE['spec'] as object), ttlSecondsAfterFinished: 30 } },
  });
  const codes = async (annotations: Record<string, string>) =>
    (await runOnObjects(['validate'], [annotated(cronJob, annotations)], { now })).json.diagnostics.map(
      ({ code }: { code: string }) => code,
    );
  expect(await codes({})).toContain('ShortTimeToLive');
  expect(await codes(HANDOVER)).not.toContain('ShortTimeToLive');
});

test('a handed-over CronJob runs a slot that a clock change skips', async () => {
  const spec = { suspend: true, schedule: '30 2 * * *', timeZone: 'Europe/Berlin' };
  const cronJob = cronJobNamed('s', spec, { lastScheduleTime: '2027-03-27T01:30:00Z' });
  const given = annotated(cronJob, HANDOVER);
  const { json } = await runOnObjects(['plan'], [given], { now: '2027-03-28T01:00:10Z', config });
  expect(json.schedules[0].verdict).toMatchObject({ code: 'fired', slot: '2027-03-28T01:00:00Z' });
});

test('plan summarizes 200 observed schedules in a few lines and one note', async () => {
  const managedFields = [{ manager: 'operator', fieldsV1: { 'f:status': { 'f:lastScheduleTime': {} } } }];
  const policies = Array.from({ length: 200 }, (_, index) => {
    const one = policy(`p${index}`, {}, { lastScheduleTime: YESTERDAY });
    return { ...one, metadata: { ...one.metadata, managedFields } };
  });
  const { stdout, stderr } = await runOnObjects(['plan', '-o', 'text'], policies, { now });
  expect(stderr).toMatch(/^note Observed: 200 schedules .*\n1 note\.\n$/);
  expect(stdout.split('\n').length).toBeLessThan(12);
});

test.each([
  ['a running Job of the built-in controller', 'held', {}, { active: 1 }],
  [
    'a finished Job of the built-in controller',
    'fired',
    {},
    { conditions: [{ type: 'Complete', status: 'True' }] },
  ],
  ['a running Job of Minutehand', 'fired', { 'minutehand.dev/slot': YESTERDAY }, { active: 1 }],
])(
  'with %s, the slot of a handed-over CronJob with Replace is %s',
  (_title, verdict, annotations, status) => {
    const cronJob = cronJobNamed(
      's',
      { suspend: true, concurrencyPolicy: 'Replace' },
      { lastScheduleTime: YESTERDAY },
    );
    const objects = [annotated(cronJob, HANDOVER), annotated(jobOf('s', YESTERDAY, status), annotations)];
    expect(decided(objects, at(now)).changeSet.schedules[0].verdict.code).toBe(verdict);
  },
);

test.each([
  ['was edited after the last tick', 'fired', {}],
  ['was edited in the second of the last tick', 'fired', { edited: YESTERDAY }],
  ['was edited before the last tick', 'observed', { edited: '2026-11-27T00:00:00Z' }],
  ['has its last slot from the operator', 'observed', { operatorField: 'lastScheduleTime' }],
  ['is terminating', 'observed', { patch: { metadata: TERMINATING } }],
  ['is suspended', 'observed', { patch: { spec: { suspend: true } } }],
  ['was paused', 'observed', { patch: { metadata: { annotations: PAUSE } } }],
  ['has a slot that is too late for a tick too', 'observed', { time: '2026-11-29T04:00:00Z' }],
  ['has a slot that the operator can still start', 'observed', { time: now }],
])('an EtcdDefragPolicy that is no longer handed over and %s is %s', (_title, verdict, given) => {
  const { edited = SLOT, operatorField = 'conditions', time = '2026-11-29T03:01:10Z' } = given;
  const status = (field) => ({ subresource: 'status', fieldsV1: { 'f:status': { [`f:${field}`]: {} } } });
  const object = policy('s', { startingDeadlineSeconds: 60 }, { lastScheduleTime: YESTERDAY });
  object.metadata.managedFields = [
    { manager: 'minutehand', operation: 'Apply', time: YESTERDAY, ...status('lastScheduleTime') },
    { manager: 'operator', operation: 'Update', time: SLOT, ...status(operatorField) },
    { manager: 'kubectl', operation: 'Update', time: edited, fieldsV1: { 'f:spec': {} } },
  ];
  const { changeSet, problems } = decided([mergePatched(object, given.patch ?? {})], at(time));
  expect([changeSet.schedules[0].verdict.code, problems]).toEqual([verdict, []]);
});
