import { describe, expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import {
  DAY,
  HOUR,
  MINUTE,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from '#test/app/reconcile/history/cluster.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const SLOT = START + DAY;
const JOB = `load-${SLOT / MINUTE}`;
const POD = `${JOB}-abcde`;
const END = SLOT + 200;
const LIMIT = 'BackoffLimitExceeded';

interface Settings {
  readonly spec?: object;
  readonly job?: object;
  readonly restartPolicy?: string;
}

function cronJobWith({ spec, job, restartPolicy = 'Never' }: Settings) {
  const template = { spec: { restartPolicy, containers: [{ name: 'main', image: 'x' }] } };
  return nativeCronJob('load', '0 0 * * *', { ...spec, jobTemplate: { spec: { ...job, template } } });
}

const ttl = (seconds: number): Settings => ({ job: { ttlSecondsAfterFinished: seconds } });
const NO_HISTORY = { spec: { failedJobsHistoryLimit: 0 } };
const ON_FAILURE = { restartPolicy: 'OnFailure' };

function pod(status: object) {
  const metadata = { name: POD, namespace: 'shop', labels: { 'batch.kubernetes.io/job-name': JOB } };
  return { apiVersion: 'v1', kind: 'Pod', metadata, status };
}

function exited(terminated: object = {}) {
  const state = { terminated: { exitCode: 1, ...terminated } };
  return pod({ phase: 'Failed', containerStatuses: [{ name: 'main', state }] });
}

function stopped(reason: string) {
  return pod({ phase: 'Failed', conditions: [{ type: 'DisruptionTarget', status: 'True', reason }] });
}

const UNSCHEDULABLE = pod({
  conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable' }],
});

function event(kind: 'Job' | 'Pod', reason: string, type = 'Warning') {
  const regarding = { kind, name: kind === 'Job' ? JOB : POD };
  const metadata = { name: reason, namespace: 'shop' };
  const eventTime = time(END);
  return {
    apiVersion: 'events.k8s.io/v1',
    kind: 'Event',
    metadata,
    type,
    reason,
    note: 'x',
    regarding,
    eventTime,
  };
}

/** A nightly CronJob whose Job has just started. It ends only as the test says. */
async function started(settings: Settings, options = {}) {
  const cronJob = cronJobWith(settings);
  const cluster = simulatedCluster([cronJob], {
    fate: () => ({ outcome: 'failed', seconds: Infinity }),
    ...options,
  });
  await cluster.tickAt(START + 10);
  cluster.advanceTo(SLOT + 1);
  const { store } = cluster;
  const [{ object: job }] = cluster.runs;
  store.edit(keyOf(job), (one) => ({ ...one, spec: cronJob.spec.jobTemplate.spec }));

  function fail(reason = LIMIT, message?: string): void {
    const conditions = [{ type: 'Failed', status: 'True', reason, message, lastTransitionTime: time(END) }];
    cluster.patchStatus(job, { failed: 1, conditions });
  }
  function removeAll(...kinds: string[]): void {
    for (const one of store.objects()) if (kinds.includes(one.kind)) store.remove(keyOf(one));
  }
  async function causeAt(at: number): Promise<string> {
    await cluster.tickAt(at);
    return (await cluster.status()).schedules[0].cause;
  }
  return { ...cluster, cronJob, job, fail, removeAll, causeAt };
}

const BY_TTL = /its pod is gone: ttlSecondsAfterFinished: 0 deletes .*raise ttlSecondsAfterFinished$/;
const BY_LIMIT = /its pod is gone: failedJobsHistoryLimit: 0 deletes .*raise failedJobsHistoryLimit$/;
const BY_RESTARTS = /^BackoffLimitExceeded; its pod is gone: restartPolicy: OnFailure deletes .*: Never$/;
const REMOVED = /^BackoffLimitExceeded; its pod is gone: it was deleted or removed from its node/;

describe('a failed Job without its pod', () => {
  test.each([
    ['no setting', 'a removal', {}, [], REMOVED],
    ['backoffLimit 0', 'that limit', { job: { backoffLimit: 0 } }, [], /removed.*raise backoffLimit from 0$/],
    ['a time to live that has not passed', 'a removal', ttl(600), [], REMOVED],
    ['an earlier wait for a node', 'a removal', {}, [event('Pod', 'FailedScheduling')], REMOVED],
    ['an earlier full quota', 'a removal', {}, [event('Job', 'FailedCreate')], REMOVED],
    ['a lost node', 'that event', {}, [event('Pod', 'NodeNotReady')], /NodeNotReady.*removed from its node/],
    ["the kubelet's eviction", 'only that event', {}, [event('Pod', 'Evicted')], /reported Evicted: x$/],
    ['OnFailure', 'that policy', ON_FAILURE, [event('Pod', 'BackOff')], BY_RESTARTS],
    ['a history limit of 0 that is just deleting it', 'that limit', NO_HISTORY, [], BY_LIMIT],
  ])('with %s names %s, also a day later', async (_input, _named, settings, events, cause) => {
    const cluster = await started(settings);
    cluster.fail();
    for (const one of events) cluster.store.put(one);
    expect(await cluster.causeAt(END + 10)).toMatch(cause);
    cluster.removeAll('Job', 'Event');
    expect(await cluster.causeAt(SLOT + DAY - MINUTE)).toMatch(cause);
  });

  test('after its deadline names the deadline, and not the time to live', async () => {
    const cluster = await started({ job: { activeDeadlineSeconds: 200, ttlSecondsAfterFinished: 5 } });
    cluster.fail('DeadlineExceeded');
    await cluster.tickAt(END + 1);
    cluster.removeAll('Job');
    expect(await cluster.causeAt(END + HOUR)).toMatch(
      /^DeadlineExceeded; activeDeadlineSeconds is 200, .*longer$/,
    );
  });

  test("with the exit in a managed Job's message names the exit and OnFailure", async () => {
    const cluster = await started(ON_FAILURE);
    cluster.fail(
      LIMIT,
      'Job has reached the specified backoff limit: container main exited with 3 and was restarted',
    );
    expect(await cluster.causeAt(END + 10)).toMatch(
      /exited with 3; its pod is gone: restartPolicy: OnFailure/,
    );
  });

  test('under a failure policy keeps the exit code in its message', async () => {
    const cluster = await started({});
    cluster.fail(
      'PodFailurePolicy',
      'Container main for pod shop/a failed with exit code 42 matching FailJob rule at index 0',
    );
    expect(await cluster.causeAt(END + 10)).toMatch(/exit code 42 .*; its pod is gone/);
  });

  test('whose exit was recorded keeps it, and gets no advice to retry', async () => {
    const cluster = await started({ job: { backoffLimit: 0 } });
    cluster.fail();
    cluster.store.put(exited());
    await cluster.tickAt(END + 10);
    cluster.removeAll('Pod');
    expect(await cluster.causeAt(END + HOUR)).toMatch(/exited with 1; its pod is gone: .*health.podLogs/);
  });

  test('is not called removed if the pods cannot be read, and gets a log command', async () => {
    const cluster = await started({});
    const { list } = cluster.opened;
    cluster.opened.list = async (type, options) =>
      type.kind === 'Pod' ? { state: 'unreadable', reason: 'forbidden' } : list(type, options);
    cluster.fail();
    await cluster.tickAt(END + 10);
    expect((await cluster.status()).schedules[0]).toMatchObject({
      cause: `${LIMIT}; its pods could not be read`,
      logs: `kubectl logs -n shop job/${JOB} --all-containers`,
    });
  });

  test('is not called removed in manifests, which may leave out the pods', async () => {
    const cluster = await started({});
    cluster.fail();
    const objects = cluster.store.objects().filter(({ apiVersion }) => apiVersion === 'batch/v1');
    const { json } = await runOnObjects(['status'], objects, { now: time(END + 10) });
    expect(json.schedules[0].cause).toBe(LIMIT);
  });
});

describe('a Job that is deleted between two ticks', () => {
  const UNKNOWN = /^the run was deleted without a recorded success$/;
  const FAILED = [event('Job', LIMIT)];

  test.each([
    ['a time to live of 0', 'it', ttl(0), FAILED, BY_TTL],
    ['a time to live of 0 and no event', 'it', ttl(0), [], BY_TTL],
    ['a history limit of 0', 'it', NO_HISTORY, FAILED, BY_LIMIT],
    ['a history limit of 0 and no event', 'it', NO_HISTORY, [], BY_LIMIT],
    [
      'a history limit of 0 and a longer time to live',
      'the limit',
      { ...NO_HISTORY, ...ttl(30) },
      [],
      BY_LIMIT,
    ],
    [
      'OnFailure and a time to live of 0',
      'both',
      { ...ON_FAILURE, ...ttl(0) },
      [],
      /OnFailure and ttlSeconds/,
    ],
    ['a time to live of 0 and a failed pull', 'the pull', ttl(0), [event('Pod', 'Failed')], /^Failed: x$/],
    ['a time to live that has not passed', 'nothing', ttl(DAY), [], UNKNOWN],
    ['OnFailure and no sign of a failure', 'nothing', ON_FAILURE, [], UNKNOWN],
  ])('with %s names %s, also after an edit', async (_input, _named, settings, events, cause) => {
    const cluster = await started(settings);
    cluster.removeAll('Job');
    for (const one of events) cluster.store.put(one);
    await cluster.tickAt(END + 10);
    expect(JSON.parse(cluster.pushed[0].body).events[0].cause).toMatch(cause);
    cluster.removeAll('Event');
    cluster.store.edit(keyOf(cluster.cronJob), (one) => ({ ...one, spec: cronJobWith({}).spec }));
    expect(await cluster.causeAt(END + 2 * HOUR)).toMatch(cause);
  });

  test('after running for longer than its time to live does not blame that setting', async () => {
    const cluster = await started(ttl(600));
    await cluster.tickAt(SLOT + 20 * MINUTE);
    cluster.removeAll('Job');
    expect(await cluster.causeAt(SLOT + 21 * MINUTE)).toMatch(UNKNOWN);
  });

  test('by the next slot under Replace names that policy, and not the time to live', async () => {
    const cluster = await started({ ...ttl(0), spec: { concurrencyPolicy: 'Replace' } });
    await cluster.tickAt(SLOT + 10);
    cluster.removeAll('Job');
    expect(await cluster.causeAt(SLOT + DAY + 10)).toMatch(/^its pod is gone: concurrencyPolicy: Replace/);
  });

  test.each([
    ['a tick saw it ready', 'the time to live', 1, [], /^its pod is gone: ttl/],
    ['its Job failed', 'the time to live', 0, FAILED, /^BackoffLimitExceeded; its pod is gone: ttl/],
    ['nothing shows a start', 'the wait', 0, [], /^the pod cannot be scheduled: Unschedulable$/],
  ])('after a wait for a node, if %s, names %s', async (_input, _named, ready, events, cause) => {
    const cluster = await started(ttl(0));
    cluster.store.put(UNSCHEDULABLE);
    await cluster.tickAt(SLOT + 70);
    cluster.patchStatus(cluster.job, { ready });
    await cluster.tickAt(SLOT + 130);
    cluster.removeAll('Job', 'Pod');
    for (const one of events) cluster.store.put(one);
    expect(await cluster.causeAt(END + 10)).toMatch(cause);
  });

  test.each([
    ['a tick has seen it run', [SLOT + 10]],
    ['no tick has seen it', []],
    ['no success is kept', [], { spec: { successfulJobsHistoryLimit: 0 } }],
  ])(
    'with the event Completed is a success if %s, although the status lacks it',
    async (_input, earlier, settings = ttl(0)) => {
      const cluster = await started(settings);
      await cluster.ticksAt(earlier);
      cluster.removeAll('Job');
      cluster.store.put(event('Job', 'Completed', 'Normal'));
      await cluster.tickAt(END + 10);
      cluster.removeAll('Event');
      await cluster.tickAt(END + 2 * HOUR);
      expect((await cluster.status()).schedules[0].reason).toBe('Succeeded');
      expect(cluster.notifications()).toEqual([]);
    },
  );

  test('makes later ticks read no pods or events', async () => {
    const cluster = await started(ttl(0));
    cluster.removeAll('Job');
    await cluster.tickAt(END + 10);
    cluster.reads.length = 0;
    await cluster.tickAt(END + 70);
    expect(cluster.reads.filter((read) => /pods|events/.test(read))).toEqual([]);
  });
});

describe('a recorded failure whose Job a time to live deletes later', () => {
  const readLog = async () => ({ state: 'read', text: 'disk full\n' });
  const WITH_LOGS = { config: { telemetry: { podLogs: true } }, readLog };

  test.each([
    [
      'only an exit code',
      'the setting',
      exited(),
      {},
      /exited with 1; its pod is gone: ttlSecondsAfterFinished: 600/,
    ],
    [
      'a termination message',
      'no setting',
      exited({ message: 'disk full' }),
      {},
      /exited with 1: disk full$/,
    ],
    ['the end of the log', 'no setting', exited(), WITH_LOGS, /exited with 1$/],
    ['a kill for memory', 'no setting', exited({ reason: 'OOMKilled' }), {}, /\(OOMKilled\)$/],
    ['a preemption', 'no setting', stopped('PreemptionByScheduler'), {}, /PreemptionByScheduler$/],
  ])('with %s names %s, and has no log command', async (_input, _named, failedPod, options, cause) => {
    const cluster = await started(ttl(600), options);
    cluster.fail();
    cluster.store.put(failedPod);
    expect(await cluster.causeAt(END + 10)).not.toContain('is gone');
    cluster.removeAll('Job', 'Pod');
    expect(await cluster.causeAt(END + 610)).toMatch(cause);
    expect((await cluster.status()).schedules[0].logs).toBeUndefined();
  });
});

test.each([
  ['a time to live of 0', ttl(0)],
  ['history limits of 0', { spec: { successfulJobsHistoryLimit: 0, failedJobsHistoryLimit: 0 } }],
])('30 successes with %s send nothing, and read no pods or events', async (_input, settings) => {
  const cluster = simulatedCluster([cronJobWith(settings)], { ttl: 0 });
  await cluster.tickAt(START + 10);
  for (let slot = SLOT; slot <= START + 30 * DAY; slot += DAY) await cluster.ticksAt([slot + 10, slot + 70]);
  expect(cluster.notifications()).toEqual([]);
  expect(cluster.reads.filter((read) => /pods|events/.test(read))).toEqual([]);
  expect((await cluster.status()).schedules[0].reason).toBe('Succeeded');
});
