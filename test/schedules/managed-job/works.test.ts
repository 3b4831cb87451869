import { describe, expect, test } from 'vitest';
import type { OrderInput, OrderPlan } from '#core/kind/driver.ts';
import { typeId } from '#core/model/observed.ts';
import type { ReferentList } from '#core/model/referents.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { KubeObject } from '#core/object/object.ts';
import { NO_LIVE_READS } from '#core/reconcile/orders.ts';
import { instant } from '#core/time/instant.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';
import { evaluateCase } from './run-row.ts';
import { newJobModel } from './support/world.ts';

const NOW = instant(Date.parse('2026-10-28T08:00:00Z') / 1000);

interface Given {
  readonly jobs: readonly KubeObject[];
  readonly pods?: ReferentList;
  readonly mode?: 'manage' | 'observe';
  /** Jobs that the selector excludes. */
  readonly others?: readonly KubeObject[];
}

function inputOf({
  jobs,
  pods = { state: 'read', objects: [] },
  mode = 'manage',
  others = [],
}: Given): OrderInput {
  const listing = (objects: readonly KubeObject[]) =>
    new Map([[typeId(JOB), { state: 'read', objects: objects.map((object) => ({ object })) } as const]]);
  return {
    observed: listing(jobs),
    referents: referentsOf(listing([...jobs, ...others])),
    settings: {
      graceSeconds: 90,
      defaultTimeZone: 'UTC',
      writers: { 'managed-jobs': mode },
      retention: {},
    },
    now: NOW,
    live: { ...NO_LIVE_READS, labelled: () => pods },
  };
}

function worksOf(given: Given): readonly OrderPlan[] {
  return MANAGED_JOBS.works(inputOf(given));
}

function job(spec: Parameters<typeof newJobModel>[0], more: Partial<KubeObject> = {}): KubeObject {
  return { ...newJobModel(spec).job, ...more };
}

/** Returns the pods that the driver creates, with server-set metadata. */
function made(spec: Parameters<typeof newJobModel>[0], creationTimestamp: string): readonly KubeObject[] {
  return evaluateCase({ spec }).creates.map((pod, at) => ({
    ...pod,
    metadata: { ...pod.metadata, uid: `uid-${at}`, resourceVersion: '1', creationTimestamp },
  }));
}

const OLD = '2026-10-28T07:00:00Z';

describe('the managed Jobs driver', () => {
  test.each<[string, Partial<KubeObject>]>([
    ['the built-in controller', { spec: {} }],
    ['another controller', { spec: { managedBy: 'example.com/queue' } }],
  ])('ignores a Job managed by %s', (_whose, more) => {
    expect(worksOf({ jobs: [job({}, more)] })).toEqual([]);
  });

  test('reports an observed Job from its status, without reading pods', () => {
    const given: Given = { jobs: [job({ completions: 3 }, { status: { succeeded: 1 } })], mode: 'observe' };
    expect(MANAGED_JOBS.wants(inputOf(given)).labelled).toEqual([]);
    const [work] = worksOf(given);
    expect(work).toMatchObject({ state: 'observed', steps: [], events: [] });
    expect(work?.facts).toContainEqual({ label: 'done', text: '1 of 3 completions' });
  });

  test('writes nothing if pods cannot be read', () => {
    const [work] = worksOf({ jobs: [job({})], pods: { state: 'unreadable', reason: 'forbidden' } });
    expect(work).toMatchObject({
      state: 'unreadable',
      steps: [],
      detail: 'its pods could not be read: forbidden',
    });
  });

  test('ignores unreadable pods if there are no Jobs', () => {
    expect(worksOf({ jobs: [], pods: { state: 'unreadable', reason: 'forbidden' } })).toEqual([]);
  });

  test('marks a Job with a malformed status as invalid', () => {
    const [work] = worksOf({ jobs: [job({}, { status: { succeeded: '3' } })] });
    expect(work).toMatchObject({ state: 'invalid', steps: [] });
    expect(work?.detail).toContain('status.succeeded is "3"');
  });
});

describe('a failing Job records the last container error before it deletes a restarted pod', () => {
  const template = { spec: { restartPolicy: 'OnFailure', containers: [{ name: 'main', image: 'work:1' }] } };
  const running = { running: { startedAt: OLD } };
  const backingOff = { waiting: { reason: 'CrashLoopBackOff' } };

  test.each([
    ['the pod is ready again', { backoffLimit: 1 }, { startTime: OLD, ready: 1 }, running],
    ['the Job is only seconds old', { backoffLimit: 1 }, { startTime: '2026-10-28T07:59:45Z' }, backingOff],
    ['the deadline passes', { activeDeadlineSeconds: 60 }, { startTime: OLD, ready: 1 }, running],
  ])('if %s', (_when, limit, status, state) => {
    const lastState = { terminated: { exitCode: 137, reason: 'OOMKilled' } };
    const containerStatuses = [{ name: 'main', restartCount: 1, state, lastState }];
    const objects = made({ template }, OLD).map((pod) => ({
      ...pod,
      status: { phase: 'Running', containerStatuses },
    }));
    const [work] = worksOf({
      jobs: [job({ template, ...limit }, { status })],
      pods: { state: 'read', objects },
    });
    expect(JSON.stringify(work?.steps)).toMatch(
      /(backoff limit|deadline): container main exited with 137 \(OOMKilled\)/,
    );
  });
});

describe('pods whose Job is gone', () => {
  const pods: ReferentList = { state: 'read', objects: made({ parallelism: 2 }, OLD) };

  test('lose their finalizer, and nothing else happens to them', () => {
    const works = worksOf({ jobs: [], pods });
    expect(works.map(({ type, state, steps }) => ({ type, state, steps }))).toEqual(
      Array.from({ length: 2 }, () => ({
        type: POD,
        state: 'releasing',
        steps: [{ verb: 'release', finalizers: ['batch.kubernetes.io/job-tracking'] }],
      })),
    );
  });

  test('do not include the pods of a Job that the selector excludes', () => {
    expect(worksOf({ jobs: [], others: [job({})], pods })).toEqual([]);
  });

  test('are not touched if Jobs cannot be listed', () => {
    const input = inputOf({ jobs: [], pods });
    const unread = new Map([[typeId(JOB), { state: 'unreadable', reason: 'no' } as const]]);
    expect(MANAGED_JOBS.works({ ...input, observed: unread, referents: referentsOf(unread) })).toEqual([]);
  });
});

describe('explain for a managed Job', () => {
  function factsOf(given: Given): Readonly<Record<string, string>> {
    const [work] = worksOf(given);
    return Object.fromEntries((work?.facts ?? []).map(({ label, text }) => [label, text]));
  }

  test('shows when the next pod starts during a back-off', () => {
    const annotations = {
      'minutehand.dev/backoff': JSON.stringify({ failures: 3, lastFailureTime: '2026-10-28T07:59:50Z' }),
    };
    const { metadata, ...rest } = job({});
    const facts = factsOf({ jobs: [{ ...rest, metadata: { ...metadata, annotations } }] });
    expect(facts['next pod']).toBe('not before 2026-10-28T08:00:30Z, the back-off after 3 failures in a row');
  });

  test('names the pods that start now', () => {
    expect(factsOf({ jobs: [job({ completions: 9, parallelism: 5 })] })['next pod']).toMatch(
      /^now: work-\w{5}, work-\w{5}, work-\w{5} and 2 more$/,
    );
  });

  test('shows that a suspended Job awaits spec.suspend: false', () => {
    const facts = factsOf({ jobs: [job({ suspend: true })] });
    expect(facts).toMatchObject({
      'next pod': 'none while spec.suspend is true',
      awaits: 'spec.suspend: false',
    });
  });

  test('shows that a Job with parallelism 0 awaits a higher value', () => {
    const facts = factsOf({ jobs: [job({ parallelism: 0, completions: 2 })] });
    expect(facts).toMatchObject({
      'next pod': 'none while spec.parallelism is 0',
      awaits: 'spec.parallelism above 0',
    });
  });

  test('shows no next pod for a work queue with parallelism 0', () => {
    expect(factsOf({ jobs: [job({ parallelism: 0 })] })['next pod']).toBe('none while spec.parallelism is 0');
  });

  test('shows no next pod for a Job that is being deleted', () => {
    const { metadata, ...rest } = job({ completions: 2 });
    const leaving = { ...rest, metadata: { ...metadata, deletionTimestamp: OLD } };
    expect(factsOf({ jobs: [leaving] })['next pod']).toBe('none: the Job is being deleted');
  });

  test('names the rule that failed the Job and the pods that must stop', () => {
    const given = { activeDeadlineSeconds: 60 };
    const status = { startTime: '2026-10-28T07:00:00Z', active: 1, ready: 0, terminating: 0 };
    const [pod] = made({}, OLD);
    const pods: ReferentList = { state: 'read', objects: pod === undefined ? [] : [pod] };
    const facts = factsOf({ jobs: [job(given, { status })], pods });
    expect(facts).toMatchObject({
      'decided by':
        'spec.activeDeadlineSeconds, DeadlineExceeded: Job was active longer than specified deadline',
      awaits: '1 pod to stop',
    });
    expect(facts).not.toHaveProperty(['next pod']);
  });
});
