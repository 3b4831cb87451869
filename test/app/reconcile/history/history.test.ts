import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { LEASE } from '#core/object/resource.ts';
import { cronJob, defragPolicy } from '#test/explain/simulation/support/schedules.ts';
import {
  DAY,
  every,
  type Fate,
  HOUR,
  MINUTE,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from './cluster.ts';

type Cluster = ReturnType<typeof simulatedCluster>;

const ANNOTATION = 'minutehand.dev/history';
const nightly = nativeCronJob('report', '0 0 * * *');
const hourly = nativeCronJob('report', '0 * * * *');
/** A tick at the start, and then one during and one after each of the runs. */
const around = (period: number, runs: number) => [
  START + 10,
  ...every(period, START + period, runs).flatMap((slot) => [slot + 10, slot + 70]),
];
/** `S` succeeds and `F` fails. Later runs succeed. */
const pattern =
  (letters: string) =>
  (nth: number): Fate => ({ outcome: letters[nth] === 'F' ? 'failed' : 'succeeded', seconds: 30 });

async function outcomes(cluster: Cluster) {
  const { slots } = (await cluster.status()).schedules[0].history;
  return slots.map(({ outcome, count, cause }: JsonObject) =>
    [count, outcome, cause].filter(Boolean).join(' '),
  );
}

function edit(cluster: Cluster, object: KubeObject, spec: JsonObject, annotations = {}) {
  cluster.store.edit(keyOf(object), (one) => ({
    ...one,
    metadata: { ...one.metadata, annotations: { ...one.metadata.annotations, ...annotations } },
    spec: { ...(one.spec as JsonObject), ...spec },
  }));
}

function failedPod({ metadata }: KubeObject, message: string): KubeObject {
  const terminated = { exitCode: 1, reason: 'Error', message };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${metadata.name}-abcde`,
      namespace: 'shop',
      labels: { 'batch.kubernetes.io/job-name': metadata.name },
    },
    status: { phase: 'Failed', containerStatuses: [{ name: 'main', state: { terminated } }] },
  };
}

describe('what is recorded', () => {
  test('explain shows the failure of last Tuesday with its masked cause after the Job and its pod are gone', async () => {
    const cluster = simulatedCluster([nightly], { ttl: 600, fate: pattern('F') });
    await cluster.ticksAt([START + 10, START + DAY + 10]);
    const pod = failedPod(cluster.runs[0].object, 'cannot reach postgres://app:hunter2hunter2@db');
    cluster.store.put(pod);
    await cluster.tickAt(START + DAY + 70);
    cluster.store.remove(keyOf(pod));
    await cluster.ticksAt(every(DAY, START + 2 * DAY + 70, 6));
    cluster.advanceTo(START + 7 * DAY + HOUR);

    const { stdout } = await cluster.command('explain', 'cronjob/report');
    expect(stdout).toMatch(/2026-06-09 00:00.* failed, took 30 s\n.*cannot reach postgres/);
    expect(stdout).toMatch(/success rate +85% of 7 since/);
    expect(stdout).toMatch(/usual time +30 s/);
    expect(stdout).not.toContain('no run found');
    expect(JSON.stringify(cluster.pages())).not.toContain('hunter2');
  });

  test('status and the metrics show the recent slots, the success rate and the usual duration', async () => {
    const cluster = simulatedCluster([hourly], { ttl: 100, fate: pattern('SFSS') });
    await cluster.ticksAt(around(HOUR, 4));
    expect((await cluster.command('status')).stdout).toMatch(/✓✕✓✓ +75% of 4 +30 s/);
    await cluster.command('reconcile', '--health', '--pushgateway', 'http://gateway.example');
    const metrics = cluster.pushed.at(-1)?.body;
    expect(metrics).toMatch(/^minutehand_health_success_ratio\{.*"report"\} 0.75$/m);
    expect(metrics).toMatch(/^minutehand_health_usual_duration_seconds\{.*\} 30$/m);
    expect(metrics).toMatch(/^minutehand_health_recent_slots\{.*outcome="failed"\} 1$/m);
  });

  test('the slots of a gap between ticks are not observed, and do not lower the success rate', async () => {
    const cluster = simulatedCluster([hourly], { ttl: 100 });
    await cluster.ticksAt([...around(HOUR, 1), START + 6 * HOUR + 70]);
    expect(await outcomes(cluster)).toEqual(['succeeded', '4 unknown', 'succeeded']);
    expect((await cluster.status()).schedules[0]).toMatchObject({
      health: 'healthy',
      history: { successRate: 1 },
    });
  });

  test('the slots of a stopped controller are missed, except the one that it starts late', async () => {
    const cluster = simulatedCluster([hourly]);
    await cluster.ticksAt(around(HOUR, 1));
    edit(cluster, hourly, {}, { stopped: 'true' });
    await cluster.ticksAt(every(HOUR, START + 2 * HOUR + 10 * MINUTE, 3));
    expect(await outcomes(cluster)).toEqual(['succeeded', '3 missed']);
    edit(cluster, hourly, {}, { stopped: '' });
    await cluster.ticksAt([START + 4 * HOUR + 20 * MINUTE, START + 4 * HOUR + 21 * MINUTE]);
    expect(await outcomes(cluster)).toEqual(['succeeded', '2 missed', 'succeeded']);
  });

  test('the slots that Minutehand passes over after its own outage are missed', async () => {
    const cluster = simulatedCluster([defragPolicy('defrag', START, { schedule: '0 * * * *' })]);
    await cluster.ticksAt([...around(HOUR, 1), START + 5 * HOUR + 10]);
    expect(await outcomes(cluster)).toEqual([
      'succeeded',
      '3 missed it did not start before the next slot',
      'running',
    ]);
  });

  test('the slots of a suspended schedule are skipped', async () => {
    const cluster = simulatedCluster([hourly]);
    await cluster.ticksAt(around(HOUR, 1));
    edit(cluster, hourly, { suspend: true });
    await cluster.ticksAt(every(HOUR, START + 2 * HOUR + 6 * MINUTE, 2));
    expect(await outcomes(cluster)).toEqual(['succeeded', '2 skipped the schedule was suspended']);
  });

  test('the slots that pass during a run under Forbid are skipped', async () => {
    const schedule = nativeCronJob('report', '* * * * *', { concurrencyPolicy: 'Forbid' });
    const cluster = simulatedCluster([schedule], { fate: () => ({ outcome: 'succeeded', seconds: 200 }) });
    await cluster.ticksAt(every(MINUTE, START + 10, 6));
    expect(await outcomes(cluster)).toEqual([
      'succeeded',
      '2 skipped an earlier run was still active',
      'running',
    ]);
  });

  test('a slot that a run under Forbid holds until the next is skipped, also after a gap between ticks', async () => {
    const schedule = nativeCronJob('report', '* * * * *', { concurrencyPolicy: 'Forbid' });
    const cluster = simulatedCluster([schedule], { fate: () => ({ outcome: 'succeeded', seconds: 121 }) });
    await cluster.ticksAt([10, 70, 190].map((at) => START + at));
    expect(await outcomes(cluster)).toEqual([
      'succeeded',
      'skipped an earlier run was still active',
      'running',
    ]);
  });

  test('a new history does not show the successes that remain of a schedule whose failed Jobs are deleted', async () => {
    const cluster = simulatedCluster([hourly], { fate: pattern('SFSFSF') });
    cluster.advanceTo(START + 6 * HOUR + 100);
    for (const index of [1, 3]) cluster.store.remove(keyOf(cluster.runs[index].object));
    await cluster.tickAt(START + 6 * HOUR + 110);
    expect((await cluster.command('status')).stdout).toMatch(/ ✓✕ +50% of 2/);
  });

  test('an edit from daily to hourly does not add the hours before it', async () => {
    const cluster = simulatedCluster([nightly]);
    await cluster.ticksAt(around(DAY, 1));
    cluster.advanceTo(START + DAY + 15 * HOUR + 100);
    edit(cluster, nightly, { schedule: '0 * * * *' }, { period: String(HOUR) });
    await cluster.ticksAt([110, 170, HOUR + 70].map((at) => START + DAY + 15 * HOUR + at));
    expect(await outcomes(cluster)).toEqual(['succeeded', 'succeeded', 'succeeded']);
  });

  test('the status of a CronJob gives the outcomes of Jobs that are deleted as they finish', async () => {
    const cluster = simulatedCluster([hourly], { ttl: 0, fate: pattern('SFS') });
    await cluster.ticksAt(around(HOUR, 3));
    expect(await outcomes(cluster)).toEqual([
      'succeeded',
      'failed the run was deleted without a recorded success',
      'succeeded',
    ]);
  });

  test('a run that the tick deletes for a history limit of 0 is recorded', async () => {
    const schedule = cronJob('job', START, { schedule: '0 * * * *', successfulJobsHistoryLimit: 0 });
    const cluster = simulatedCluster([schedule], { config: { cronJob: 'manage' } });
    await cluster.ticksAt(around(HOUR, 1));
    expect(cluster.find(cluster.runs[0].object)).toBeUndefined();
    expect((await cluster.status()).schedules[0].history.slots).toEqual([
      {
        slot: time(START + HOUR),
        outcome: 'succeeded',
        startedAt: time(START + HOUR + 10),
        durationSeconds: 30,
      },
    ]);
  });

  test('a deleted schedule loses its history after eight days, and a new one with its name starts without', async () => {
    const other = nativeCronJob('other', '0 * * * *');
    const cluster = simulatedCluster([hourly, other], { ttl: 100 });
    await cluster.ticksAt(around(HOUR, 2));
    cluster.advanceTo(START + 2 * HOUR + 200);
    cluster.store.remove(keyOf(other));
    cluster.store.put({
      ...hourly,
      metadata: { ...hourly.metadata, uid: 'new', creationTimestamp: time(START + 2 * HOUR + 200) },
    });
    await cluster.command('reconcile');
    expect(await outcomes(cluster)).toEqual([]);
    await cluster.tickAt(START + 9 * 24 * HOUR);
    expect(JSON.stringify(cluster.pages())).not.toContain('other');
  });

  test.each([
    ['-n', 'bank'],
    ['-l', 'team=bank'],
  ])('a tick with %s %s keeps the history of the schedules that it leaves out', async (...flags) => {
    const cluster = simulatedCluster([hourly, nativeCronJob('other', '0 * * * *', {}, 'bank')]);
    await cluster.ticksAt(around(HOUR, 1));
    const before = cluster.pages();
    await cluster.command('reconcile', ...flags);
    expect(cluster.pages()).toEqual(before);
  });

  test('the history of a schedule that has been suspended for a month starts with its last 20 slots', async () => {
    const cluster = simulatedCluster([nativeCronJob('report', '0 * * * *', { suspend: true })]);
    await cluster.tickAt(START + 30 * DAY + 10 * MINUTE);
    expect(await outcomes(cluster)).toEqual(['20 skipped the schedule was suspended']);
    expect((await cluster.status()).history.state).toBe('current');
  });

  test('a resumed CronWorkflow is overdue only for a slot after its suspension', async () => {
    const workflow = {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'CronWorkflow',
      metadata: { name: 'report', namespace: 'shop', uid: 'report', creationTimestamp: time(START) },
      spec: { schedules: ['0 3 * * *'], timezone: 'UTC', workflowSpec: {}, suspend: true },
      status: { lastScheduledTime: time(START + 3 * HOUR), succeeded: 1, failed: 0, phase: 'Active' },
    };
    const cluster = simulatedCluster([workflow]);
    await cluster.ticksAt([START + 4 * HOUR, START + DAY + 3 * HOUR + 660]);
    cluster.store.edit(keyOf(workflow), (one) => ({ ...one, spec: { ...one.spec, suspend: undefined } }));
    const states = [];
    for (const at of [START + DAY + 4 * HOUR, START + 2 * DAY + 4 * HOUR]) {
      await cluster.tickAt(at);
      states.push((await cluster.status()).schedules[0].health);
    }
    expect(states).toEqual([expect.not.stringContaining('overdue'), 'overdue']);
  });

  test('the totals of a CronWorkflow give the outcomes of Workflows that no tick saw', async () => {
    const workflow = {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'CronWorkflow',
      metadata: { name: 'report', namespace: 'shop', uid: 'report', creationTimestamp: time(START) },
      spec: {
        schedules: ['0 * * * *'],
        timezone: 'UTC',
        workflowSpec: { ttlStrategy: { secondsAfterCompletion: 5 } },
      },
    };
    const cluster = simulatedCluster([workflow]);
    await cluster.tickAt(START + 10);
    for (const [index, [succeeded, failed]] of [
      [1, 0],
      [1, 1],
      [1, 2],
    ].entries()) {
      const slot = START + (index + 1) * HOUR;
      cluster.patchStatus(workflow, { lastScheduledTime: time(slot), succeeded, failed, phase: 'Active' });
      await cluster.ticksAt([slot + 50, slot + 110]);
    }
    const [row] = (await cluster.status()).schedules;
    expect(row.history.slots.map(({ outcome }) => outcome)).toEqual(['succeeded', 'failed', 'failed']);
    expect(row).toMatchObject({ health: 'failing', consecutiveFailures: 2 });
  });
});

describe('health from the history', () => {
  test.each([
    ['FSFSFSFSFS', 10, ['firing', 'recovered', 'firing', 'firing', 'firing', 'firing']],
    ['FSFSFSFSFS', 12, ['firing', 'recovered', 'firing', 'firing', 'firing', 'firing', 'recovered']],
    ['FSSSSSSFSSSSSSFSSSSSSFSSSSSS', 28, ['firing', 'recovered', 'firing', 'recovered', 'firing', 'firing']],
    ['FFFS', 6, ['firing', 'recovered']],
  ])('the nightly outcomes %s, over %i nights, send %j', async (letters, nights, sent) => {
    const cluster = simulatedCluster([nightly], { ttl: 100, fate: pattern(letters) });
    await cluster.ticksAt([...around(DAY, nights), START + nights * DAY + 2 * HOUR]);
    expect(cluster.notifications().map((one) => one.split(' ')[0])).toEqual(sent);
    expect((await cluster.status()).schedules[0].reason).toBe(
      sent.at(-1) === 'firing' ? 'FailingIntermittently' : 'Succeeded',
    );
  });

  test('three unobserved slots and one success do not end an intermittent failure', async () => {
    const cluster = simulatedCluster([hourly], { ttl: 100, fate: pattern('FSFSFSFS') });
    await cluster.ticksAt([...around(HOUR, 3), START + 8 * HOUR + 70]);
    expect(cluster.notifications().at(-1)).toMatch(/^firing/);
    expect((await cluster.status()).schedules[0].message).toContain('recovers after 3 successes');
  });

  test("a failure that is deleted before the next run starts is reported by that run's tick, with its event", async () => {
    const cluster = simulatedCluster([nativeCronJob('report', '* * * * *')], { ttl: 5, fate: pattern('SF') });
    await cluster.ticksAt(every(MINUTE, START + 10, 3));
    const regarding = { kind: 'Job', name: cluster.runs[1].object.metadata.name, namespace: 'shop' };
    const event = {
      type: 'Warning',
      reason: 'BackoffLimitExceeded',
      note: 'limit',
      regarding,
      eventTime: time(START + 150),
    };
    cluster.store.put({
      apiVersion: 'events.k8s.io/v1',
      kind: 'Event',
      metadata: { name: 'e', namespace: 'shop' },
      ...event,
    });
    await cluster.tickAt(START + 190);
    expect(cluster.notifications()).toEqual(['firing failing RunFailed']);
    expect(await outcomes(cluster)).toEqual(['succeeded', 'failed BackoffLimitExceeded: limit', 'running']);
  });

  test.each([
    ['after runs of 30 s is stuck', 30, 'stuck'],
    ['after runs of 3 h is not stuck', 3 * HOUR, 'healthy'],
  ])('a run of 2 h %s, although their Jobs are gone', async (_, seconds, health) => {
    // The last of the earlier runs is short, so the status does not show the long ones.
    const fate = (nth: number): Fate => ({
      outcome: 'succeeded',
      seconds: [seconds, seconds, 30, DAY][nth],
    });
    const cluster = simulatedCluster([nightly], { ttl: 5 * HOUR, fate });
    await cluster.ticksAt(every(DAY, START + 4 * HOUR, 4));
    cluster.advanceTo(START + 4 * DAY + 2 * HOUR);
    cluster.store.edit(keyOf(cluster.runs[3].object), (job) => ({
      ...job,
      status: { ...(job.status as JsonObject), ready: 1 },
    }));
    expect((await cluster.status()).schedules[0].health).toBe(health);
  });

  test('a schedule whose health is unknown for three slots gets one notification, and recovers', async () => {
    const workflow = {
      apiVersion: 'argoproj.io/v1alpha1',
      kind: 'CronWorkflow',
      metadata: { name: 'report', namespace: 'shop', uid: 'report', creationTimestamp: time(START) },
      spec: {
        schedules: ['0 * * * *'],
        timezone: 'UTC',
        workflowSpec: { ttlStrategy: { secondsAfterCompletion: 5 } },
      },
    };
    const cluster = simulatedCluster([workflow]);
    const sent = [];
    for (const hour of [1, 2, 3, 4, 5, 6]) {
      const slot = START + hour * HOUR;
      cluster.patchStatus(workflow, { lastScheduledTime: time(slot), ...(hour === 6 && { succeeded: 1 }) });
      await cluster.tickAt(slot + 50);
      sent.push(cluster.notifications().length);
    }
    expect(sent).toEqual([0, 0, 0, 1, 1, 2]);
    expect(cluster.notifications()).toEqual(['firing unknown NoOutcome', 'recovered unknown NoOutcome']);
  });
});

describe('a history that cannot be used', () => {
  const setPage = (text: string) => (cluster: Cluster) =>
    cluster.store.edit(keyOf(cluster.pages()[0]), (page) => ({
      ...page,
      metadata: { ...page.metadata, annotations: { [ANNOTATION]: text } },
    }));
  const FAULTS = [
    ['deleted', 'missing', (cluster: Cluster) => cluster.store.remove(keyOf(cluster.pages()[0])), 'current'],
    ['not JSON', 'damaged', setPage('{"formatV'), 'current'],
    [
      'wrong in one entry',
      'damaged',
      setPage('{"formatVersion":1,"schedules":{"batch/CronJob/shop/report":[1,[]]}}'),
      'current',
    ],
    ['of a later release', 'unreadable', setPage('{"formatVersion":2}'), 'unreadable'],
    [
      'forbidden',
      'unreadable',
      (cluster: Cluster) =>
        cluster.store.setListing(LEASE, {
          state: 'unreadable',
          reason: 'leases is forbidden',
          fault: { reason: 'leases is forbidden', denied: true },
        }),
      'unreadable',
    ],
    [
      'behind by two slots',
      'stale',
      (cluster: Cluster) => cluster.advanceTo(START + 4 * HOUR + 100),
      'current',
    ],
  ] as const;

  test.each(FAULTS)(
    'if it is %s, status says %s and judges by the Jobs',
    async (_, state, breakIt, afterTick) => {
      const cluster = simulatedCluster([hourly], { fate: pattern('SFFF'), isLarge: true });
      await cluster.ticksAt(around(HOUR, 2));
      breakIt(cluster);
      expect(await cluster.status()).toMatchObject({
        history: { state },
        schedules: [{ reason: 'RunFailed' }],
      });
      // The Jobs give the whole answer here, so only a damaged history is worth a note.
      const { stdout } = await cluster.command('status');
      expect(stdout.includes('Runs that were deleted may be missing')).toBe(state !== 'missing');
      expect((await cluster.command('reconcile')).code).toBe(0);
      expect((await cluster.status()).history.state).toBe(afterTick);
      expect(cluster.notifications()).toEqual(['firing failing RunFailed']);
    },
  );

  test('a page of a later release is not overwritten', async () => {
    const cluster = simulatedCluster([hourly]);
    await cluster.ticksAt(around(HOUR, 1));
    setPage('{"formatVersion":2}')(cluster);
    await cluster.tickAt(START + 2 * HOUR + 70);
    expect(cluster.pages()[0]?.metadata.annotations).toEqual({ [ANNOTATION]: '{"formatVersion":2}' });
  });

  test('a history that claims a success for the next slot does not keep it from running', async () => {
    const cluster = simulatedCluster([defragPolicy('defrag', START, { schedule: '0 * * * *' })]);
    await cluster.ticksAt(around(HOUR, 1));
    const text = cluster.pages()[0].metadata.annotations[ANNOTATION];
    setPage(text.replace(String(START + HOUR), String(START + 2 * HOUR)))(cluster);
    cluster.advanceTo(START + 2 * HOUR - 10);
    expect((await cluster.status()).schedules[0].history.slots.at(-1).slot).toBe(time(START + 2 * HOUR));
    await cluster.tickAt(START + 2 * HOUR + 10);
    expect(cluster.runs.map(({ slot }) => slot)).toEqual([START + HOUR, START + 2 * HOUR]);
  });
});

describe('cost', () => {
  const runReads = (cluster: Cluster) => cluster.reads.splice(0).filter((one) => / jobs/.test(one));

  test('an idle tick writes nothing, and lists only the Jobs that have not succeeded', async () => {
    const cluster = simulatedCluster([hourly], { config: { jobDriver: 'off' } });
    await cluster.ticksAt(around(HOUR, 2));
    const writes = cluster.store.writes().length;
    runReads(cluster);
    await cluster.tickAt(START + 2 * HOUR + 130);
    expect(cluster.store.writes().slice(writes)).toEqual([]);
    expect(runReads(cluster)).toEqual(['list jobs that have not succeeded']);
  });

  test('on a large cluster, a tick gets the Job that has just finished by its name', async () => {
    const cluster = simulatedCluster([hourly, nativeCronJob('other', '0 0 * * *', {}, 'bank')], {
      isLarge: true,
    });
    await cluster.ticksAt(around(HOUR, 2).slice(0, -1));
    runReads(cluster);
    await cluster.tickAt(START + 2 * HOUR + 70);
    expect(runReads(cluster).filter((one) => one.startsWith('get'))).toEqual([
      `get jobs report-${(START + 2 * HOUR) / 60}`,
    ]);
  });

  test.each([
    [10, []],
    [70, [`get jobs report-${(START + HOUR) / 60}`]],
  ])(
    '%i s after a slot that the controller has not started, only health reads Jobs, and nothing reads events',
    async (late, lookups) => {
      const annotations = { ...hourly.metadata.annotations, stopped: 'true' };
      const stopped = { ...hourly, metadata: { ...hourly.metadata, annotations } };
      const cluster = simulatedCluster([stopped], { isLarge: true, config: { jobDriver: 'off' } });
      await cluster.ticksAt([START + 10, START + HOUR - 50]);
      cluster.reads.length = 0;
      await cluster.tickAt(START + HOUR + late);
      const reads = cluster.reads.filter((one) => / (jobs|events)/.test(one));
      expect(reads).toEqual(['list jobs', 'list jobs that have not succeeded', ...lookups]);
    },
  );

  test('three shards that tick at once record every schedule', async () => {
    const schedules = every(1, 0, 12).map((index) => nativeCronJob(`job-${index}`, '0 * * * *'));
    const cluster = simulatedCluster(schedules, { ttl: 100 });
    // The first tick puts all schedules on one page, so the shards conflict.
    await cluster.tickAt(START + 10);
    for (const at of around(HOUR, 2).slice(1)) {
      cluster.advanceTo(at);
      await Promise.all([0, 1, 2].map((index) => cluster.command('reconcile', '--shard', `${index}/3`)));
    }
    cluster.advanceTo(START + 2 * HOUR + 600);
    const rows = (await cluster.status()).schedules;
    expect(rows.map(({ history }) => history.counts.succeeded)).toEqual(schedules.map(() => 2));
  });
});

test('a failed manual run of an unchanged, healthy CronJob is reported by the next tick', async () => {
  const cluster = simulatedCluster([nightly]);
  await cluster.ticksAt([...around(DAY, 1), START + DAY + HOUR]);
  const [{ object }] = cluster.runs;
  const annotations = { 'cronjob.kubernetes.io/instantiate': 'manual' };
  cluster.store.put({
    ...object,
    metadata: {
      ...object.metadata,
      name: 'by-hand',
      annotations,
      creationTimestamp: time(START + DAY + HOUR),
    },
    status: { conditions: [{ type: 'Failed', status: 'True', reason: 'BackoffLimitExceeded' }] },
  });
  await cluster.tickAt(START + DAY + HOUR + MINUTE);
  expect(cluster.notifications()).toEqual(['firing failing RunFailed']);
  expect((await cluster.status()).schedules[0].history).toMatchObject({
    successRate: 1,
    slots: [{}, { manual: true }],
  });
});

test('a CronJob for 31 February is ManualOnly, and sends no alert', async () => {
  const { metadata, ...manual } = nativeCronJob('reindex', '0 0 * * *', { schedule: '0 0 31 2 *' });
  const cluster = simulatedCluster([{ ...manual, metadata: { ...metadata, annotations: {} } }]);
  await cluster.ticksAt([START + HOUR, START + 2 * DAY]);
  expect((await cluster.status()).schedules).toMatchObject([{ health: 'suspended', reason: 'ManualOnly' }]);
  expect(cluster.notifications()).toEqual([]);
});
