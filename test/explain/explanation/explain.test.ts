import { describe, expect, test } from 'vitest';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant } from '#core/time/instant.ts';
import { type Explanation, explain } from '#explain/explanation/explanation.ts';
import { toExplanationDocument } from '#explain/explanation/explanation-document.ts';
import { at, cronJobNamed, defrag, jobOf, policy, tick } from '#test/support/given-tick.ts';

const NOW = '2026-11-29T03:00:40Z';
const COMPLETE = {
  conditions: [{ type: 'Complete', status: 'True', lastTransitionTime: '2026-11-28T03:20:00Z' }],
};

/** Explains the first of the objects. */
function explained(objects: readonly KubeObject[], settings: Parameters<typeof tick>[2] = {}): Explanation {
  const { changeSet, entries } = tick(NOW, objects, settings);
  const schedule = changeSet.schedules.find(({ key }) => key.name === objects[0]?.metadata.name);
  const entry = schedule === undefined ? undefined : entries.get(keyId(schedule.key));
  if (schedule === undefined || entry === undefined) throw new Error('no entry');
  return explain({
    entry,
    verdict: schedule.verdict,
    now: changeSet.now,
    graceSeconds: changeSet.graceSeconds,
  });
}

function fates({ owed }: Explanation): readonly string[] {
  return (owed?.fates ?? []).map(({ slot, code, by, runs }) =>
    [formatInstant(slot), code, ...(by === undefined ? [] : [formatInstant(by)]), ...(runs ?? [])].join(' '),
  );
}

describe('explain lists the outcome of every due slot, latest first', () => {
  test('older slots are superseded by the slot that fires', () => {
    const { owed, ...rest } = explained([
      policy('nightly', {}, { lastScheduleTime: '2026-11-26T03:00:00Z' }),
    ]);
    expect(owed).toMatchObject({
      count: 3,
      oldest: at('2026-11-27T03:00:00Z'),
      latest: at('2026-11-29T03:00:00Z'),
    });
    expect(fates({ owed, ...rest })).toEqual([
      '2026-11-29T03:00:00Z fired nightly-1795921200',
      '2026-11-28T03:00:00Z superseded 2026-11-29T03:00:00Z',
      '2026-11-27T03:00:00Z superseded 2026-11-29T03:00:00Z',
    ]);
  });

  test('a slot past its deadline is expired, even if a later slot fires', () => {
    const given = policy(
      'hourly',
      { schedule: '0 * * * *', startingDeadlineSeconds: 5400 },
      { lastScheduleTime: '2026-11-29T00:00:00Z' },
    );
    expect(fates(explained([given]))).toEqual([
      '2026-11-29T03:00:00Z fired hourly-1795921200',
      '2026-11-29T02:00:00Z superseded 2026-11-29T03:00:00Z',
      '2026-11-29T01:00:00Z expired',
    ]);
    expect(explained([given]).owed?.fates[2]?.wantedUntil).toBe(at('2026-11-29T02:30:00Z'));
  });

  test('all slots are expired if all are past the deadline', () => {
    const given = policy(
      'old',
      { schedule: '0,30 1 * * *', startingDeadlineSeconds: 60 },
      { lastScheduleTime: '2026-11-29T00:00:00Z' },
    );
    expect(fates(explained([given]))).toEqual([
      '2026-11-29T01:30:00Z expired',
      '2026-11-29T01:00:00Z expired',
    ]);
  });

  test('a slot is held by an unfinished run', () => {
    const given = [
      cronJobNamed('dump', { concurrencyPolicy: 'Forbid' }, { lastScheduleTime: '2026-11-28T03:00:00Z' }),
      jobOf('dump', '2026-11-28T03:00:00Z'),
    ];
    expect(fates(explained(given))).toEqual(['2026-11-29T03:00:00Z held dump-29930580']);
    expect(explained(given).active).toEqual(['dump-29930580']);
  });

  test('an older slot whose run exists is listed as ran', () => {
    const given = [
      cronJobNamed('dump', {}, { lastScheduleTime: '2026-11-27T03:00:00Z' }),
      jobOf('dump', '2026-11-28T03:00:00Z', COMPLETE),
    ];
    expect(fates(explained(given))).toEqual([
      '2026-11-29T03:00:00Z fired dump-29932020',
      '2026-11-28T03:00:00Z ran dump-29930580',
    ]);
  });

  test('a slot is superseded by a later slot whose run already exists', () => {
    const job = jobOf('dump', '2026-11-28T03:00:00Z', COMPLETE);
    const annotations = {
      'minutehand.dev/slot': '2026-11-28T03:00:00Z',
      'minutehand.dev/owner-uid': 'uid-dump',
    };
    const given = [
      cronJobNamed('dump', {}, { lastScheduleTime: '2026-11-26T03:00:00Z' }),
      { ...job, metadata: { ...job.metadata, annotations } },
    ];
    expect(explained(given).proved).toBe(at('2026-11-28T03:00:00Z'));
    expect(fates(explained(given))).toEqual([
      '2026-11-29T03:00:00Z fired dump-29932020',
      '2026-11-28T03:00:00Z ran dump-29930580',
      '2026-11-27T03:00:00Z superseded 2026-11-28T03:00:00Z',
    ]);
  });

  test('all slots of a suspended schedule are suspended', () => {
    const given = cronJobNamed('off', { suspend: true }, { lastScheduleTime: '2026-11-27T03:00:00Z' });
    expect(fates(explained([given]))).toEqual([
      '2026-11-29T03:00:00Z suspended',
      '2026-11-28T03:00:00Z suspended',
    ]);
  });

  test('a slot over maxCreates is deferred', () => {
    const given = [
      cronJobNamed('b', {}, { lastScheduleTime: '2026-11-28T03:00:00Z' }),
      cronJobNamed('a', {}, { lastScheduleTime: '2026-11-28T03:00:00Z' }),
    ];
    expect(fates(explained(given, { maxCreates: 1 }))).toEqual(['2026-11-29T03:00:00Z deferred']);
  });

  test('a slot of an observed schedule expires without a grace period', () => {
    const spec = { startingDeadlineSeconds: 30 };
    const explanation = explained(
      [cronJobNamed('dump', spec, { lastScheduleTime: '2026-11-28T03:00:00Z' })],
      { writers: {} },
    );
    expect(explanation.rules.graceSeconds).toBe(0);
    expect(fates(explanation)).toEqual(['2026-11-29T03:00:00Z expired']);
    expect(explanation.owed?.fates[0]?.wantedUntil).toBe(at('2026-11-29T03:00:29Z'));
  });

  test('lists at most ten slots of a large backlog, but counts all', () => {
    const { owed } = explained([
      policy('minutely', { schedule: '* * * * *' }, { lastScheduleTime: '2026-01-01T00:00:00Z' }),
    ]);
    expect(owed?.fates).toHaveLength(10);
    expect(owed?.count).toBe((at('2026-11-29T03:00:00Z') - at('2026-01-01T00:00:00Z')) / 60);
  });

  test('lists nothing if no slot is due', () => {
    expect(
      explained([policy('quiet', {}, { lastScheduleTime: '2026-11-29T03:00:00Z' })]).owed,
    ).toBeUndefined();
  });
});

describe('explain reports the source of the time zone', () => {
  test.each([
    [
      'spec.timeZone',
      cronJobNamed('a', { timeZone: 'Asia/Kathmandu' }),
      { from: 'field', path: ['spec', 'timeZone'] },
      'Asia/Kathmandu',
    ],
    [
      'a CRON_TZ prefix',
      policy('a', { schedule: 'CRON_TZ=Europe/Berlin 0 4 * * *' }),
      { from: 'prefix' },
      'Europe/Berlin',
    ],
    [
      'a TZ prefix in a stored CronJob',
      cronJobNamed('a', { schedule: 'TZ=Asia/Tokyo 0 4 * * *' }),
      { from: 'prefix' },
      'Asia/Tokyo',
    ],
    ['a CronJob without a zone', cronJobNamed('a', {}), { from: 'default' }, 'UTC'],
    ['a policy without a prefix', policy('a', {}), { from: 'default' }, 'UTC'],
  ])('for %s', (_name, object, origin, zone) => {
    const { timing } = explained([object]);
    expect(timing.zoneOrigin).toEqual(origin);
    expect(timing.zone?.name).toBe(zone);
  });
});

describe('explain shows the declared time zone of an invalid schedule', () => {
  const unknown = 'unknown time zone "Europe/Berln"';
  test.each([
    ['an unknown zone in the prefix', 'CRON_TZ=Europe/Berln 0 4 * * *', 'Europe/Berln', unknown],
    ['a valid prefix with invalid cron fields', 'TZ=Europe/Berlin 61 * * * *', 'Europe/Berlin', undefined],
    ['a prefix without cron fields', 'CRON_TZ=Europe/Berlin', 'Europe/Berlin', undefined],
    ['an empty prefix with invalid cron fields', 'CRON_TZ= 61 * * * *', 'UTC', undefined],
  ])('for %s', (_name, schedule, zoneName, zoneProblem) => {
    expect(explained([policy('a', { schedule })]).timing).toMatchObject({
      zone: undefined,
      zoneName,
      zoneProblem,
      zoneOrigin: { from: 'prefix' },
    });
  });

  test('for an unknown zone in spec.timeZone', () => {
    expect(explained([cronJobNamed('a', { timeZone: 'Europe/Berln' })]).timing).toMatchObject({
      zoneName: 'Europe/Berln',
      zoneProblem: unknown,
      zoneOrigin: { from: 'field' },
    });
  });
});

describe('explain: past slots and runs', () => {
  test('past slots list their remaining runs, but not runs of other schedules', () => {
    const explanation = explained([
      policy('a', {}, { lastScheduleTime: '2026-11-29T03:00:00Z' }),
      defrag('a', '2026-11-28T03:00:00Z', { phase: 'Complete', completedAt: '2026-11-28T03:10:00Z' }),
      defrag('b', '2026-11-27T03:00:00Z'),
    ]);
    const run = { name: 'a-1795834800', phase: 'succeeded', phaseText: 'Complete', terminating: false };
    expect(explanation.previous.map(({ runs }) => runs)).toEqual([[], [run], [], [], []]);
    const documents = toExplanationDocument(explanation).previous;
    expect(documents.map(({ runs }) => runs)).toEqual([undefined, [run], undefined, undefined, undefined]);
  });

  test('several runs of one slot are sorted by name', () => {
    const slot = '2026-11-28T03:00:00Z';
    const job = jobOf('dump', slot);
    const annotations = { 'batch.kubernetes.io/cronjob-scheduled-timestamp': slot };
    const runs = ['b', 'c', 'a'].map((name) => ({
      ...job,
      metadata: { ...job.metadata, name, uid: name, annotations },
    }));
    const [, told] = explained([cronJobNamed('dump', {}), ...runs]).previous;
    expect(told?.runs.map(({ name }) => name)).toEqual(['a', 'b', 'c']);
  });

  test('lastRun is the latest scheduled run, with its finish time', () => {
    const byHand = jobOf('dump', '2026-11-28T20:00:00Z');
    const annotations = { 'cronjob.kubernetes.io/instantiate': 'manual' };
    const given = [
      cronJobNamed('dump', {}, { lastScheduleTime: '2026-11-29T03:00:00Z' }),
      jobOf('dump', '2026-11-27T03:00:00Z'),
      jobOf('dump', '2026-11-28T03:00:00Z', COMPLETE),
      { ...byHand, metadata: { ...byHand.metadata, annotations } },
    ];
    expect(explained(given).lastRun).toEqual({
      name: 'dump-29930580',
      slot: at('2026-11-28T03:00:00Z'),
      phase: 'succeeded',
      phaseText: 'Complete',
      terminating: false,
      finishedAt: at('2026-11-28T03:20:00Z'),
    });
    expect(explained(given).lastSuccess).toBe(at('2026-11-28T03:20:00Z'));
  });

  test('manual runs are listed separately, latest first', () => {
    const byHand = (name: string, made: string, status: object, mark: string): KubeObject => {
      const job = jobOf('dump', '2026-11-28T20:00:00Z', status);
      const metadata = { ...job.metadata, name, creationTimestamp: made, annotations: { [mark]: 'true' } };
      return { ...job, metadata };
    };
    const explanation = explained([
      cronJobNamed('dump', {}, { lastScheduleTime: '2026-11-29T03:00:00Z' }),
      byHand('early', '2026-11-28T03:00:00Z', COMPLETE, 'minutehand.dev/manual'),
      byHand('late', '2026-11-29T02:00:00Z', {}, 'minutehand.dev/manual'),
      jobOf('dump', '2026-11-28T03:00:00Z'),
    ]);
    expect(explanation.byHand.map(({ name, finishedAt }) => [name, finishedAt])).toEqual([
      ['late', undefined],
      ['early', at('2026-11-28T03:20:00Z')],
    ]);
    expect(explanation.active).toEqual(['dump-29930580', 'late']);
    expect(explanation.lastRun?.name).toBe('dump-29930580');
    expect(explanation.anchor.at).toBe(at('2026-11-29T03:00:00Z'));
  });

  test('a run with the minutehand.dev/manual annotation is listed as manual and active', () => {
    const run = defrag('a', '2026-11-28T03:00:00Z');
    const metadata = {
      ...run.metadata,
      name: 'a-1-manual',
      annotations: { 'minutehand.dev/manual': 'true' },
    };
    const explanation = explained([
      policy('a', {}, { lastScheduleTime: '2026-11-29T03:00:00Z' }),
      { ...run, metadata },
    ]);
    expect(explanation.byHand.map(({ name }) => name)).toEqual(['a-1-manual']);
    expect(explanation.active).toEqual(['a-1-manual']);
  });

  test('lastSuccess comes from the status after the run is deleted', () => {
    const given = policy(
      'nightly',
      {},
      { lastScheduleTime: '2026-11-29T03:00:00Z', lastSuccessfulTime: '2026-11-20T03:10:00Z' },
    );
    expect(explained([given])).toMatchObject({ lastRun: undefined, lastSuccess: at('2026-11-20T03:10:00Z') });
  });

  test('the anchor is lastScheduleTime, or else the creation time', () => {
    expect(explained([policy('a', {}, { lastScheduleTime: '2026-11-29T03:00:00Z' })]).anchor).toEqual({
      at: at('2026-11-29T03:00:00Z'),
      from: 'status',
    });
    expect(explained([policy('a', {})]).anchor).toEqual({ at: at('2026-01-01T00:00:00Z'), from: 'creation' });
  });
});

test('explain shows the concurrency, deadline and history rules of the kind and the object', () => {
  expect(explained([policy('a', { historyLimit: 2, startingDeadlineSeconds: 600 })]).rules).toEqual({
    concurrency: 'Forbid',
    deadlineSeconds: 600,
    graceSeconds: 90,
    exactlyOnDeadline: 'wanted',
    suspendedSlots: 'consumed',
    heldSlots: 'consumed',
    history: [{ phases: ['succeeded', 'failed'], limit: 2 }],
  });
  expect(explained([cronJobNamed('a', { concurrencyPolicy: 'Replace' })]).rules).toMatchObject({
    concurrency: 'Replace',
    deadlineSeconds: undefined,
    suspendedSlots: 'owed',
    heldSlots: 'kept',
  });
});

test('explain lists the runs that this tick deletes', () => {
  const given = [
    policy('a', { historyLimit: 0 }, { lastScheduleTime: '2026-11-29T03:00:00Z' }),
    defrag('a', '2026-11-29T03:00:00Z', { phase: 'Failed', completedAt: '2026-11-29T03:00:30Z' }),
  ];
  expect(explained(given).removed).toEqual(['a-1795921200']);
});

test('explain warns that Kubernetes may pick another slot only if the CronJob is observed', () => {
  const given = cronJobNamed(
    'odd',
    { schedule: '0,1 1 * * *' },
    { lastScheduleTime: '2026-11-28T00:00:00Z' },
  );
  expect(explained([given], { writers: {} }).mayDiffer.map(({ code }) => code)).toEqual([
    'KubernetesMayDiffer',
  ]);
  expect(explained([given]).mayDiffer).toEqual([]);
});

test('explain shows no slots or zone for an invalid cron expression', () => {
  const explanation = explained([policy('bad', { schedule: '61 * * * *' })]);
  expect(explanation).toMatchObject({ owed: undefined, next: [], verdict: { code: 'invalid' } });
  expect(explanation.timing.zone).toBeUndefined();
});

test('the explain document is plain JSON, with times as strings and null for missing values', () => {
  const document = toExplanationDocument(
    explained([policy('nightly', {}, { lastScheduleTime: '2026-11-28T03:00:00Z' })]),
  );
  expect(JSON.parse(JSON.stringify(document))).toEqual(document);
  expect(document).toMatchObject({
    formatVersion: 1,
    apiVersion: 'etcd-operator.cozystack.io/v1alpha2',
    name: 'nightly',
    now: NOW,
    timing: {
      expression: '0 3 * * *',
      timeZone: 'UTC',
      timeZoneFrom: 'default',
      dst: 'clean',
      jitterSeconds: 0,
    },
    rules: { deadlineSeconds: null },
    anchor: { at: '2026-11-28T03:00:00Z', from: 'status' },
    lastRun: null,
    lastSuccess: null,
    owed: { count: 1, fates: [{ slot: '2026-11-29T03:00:00Z', code: 'fired', lateSeconds: 40 }] },
    verdict: { code: 'fired', next: '2026-11-30T03:00:00Z' },
  });
  expect(document.next).toHaveLength(5);
});
