import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { statusMessage } from '#health/status/causes.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

function fixture(name: string) {
  return parseAllDocuments(readFileSync(`test/fixtures/live-pod/${name}.yaml`, 'utf8')).map((one) =>
    one.toJS(),
  );
}

async function statusOf(objects: readonly object[], time: string) {
  return (await runOnObjects(['status'], objects, { now: `2027-01-02T${time}Z` })).json.schedules[0];
}

const [cronJob, failedJob, activeJob, stoppedPod, pullEvent, livePod] = fixture('failed-pull');
const DEADLINE = 'BackoffLimitExceeded; the pod was stopped: DeadlineExceeded: the pod ran past its deadline';
const BACK_OFF =
  'container main cannot start: ImagePullBackOff: Back-off pulling image "registry.example/app:2"';
const BY_EVENT = `${DEADLINE}; it had not started: Failed: Failed to pull image "registry.example/app:2": 401 Unauthorized`;
const shortEvent = {
  ...pullEvent,
  metadata: { name: 'short', namespace: 'tools' },
  message: 'Error: ImagePullBackOff',
  lastTimestamp: '2027-01-02T05:00:45Z',
};

function podWith(state: object, status = stoppedPod.status): object {
  return { ...stoppedPod, status: { ...status, containerStatuses: [{ name: 'main', state }] } };
}

const neverStarted = podWith({
  terminated: { exitCode: 137, reason: 'ContainerStatusUnknown', startedAt: null },
});
const killed = podWith({ terminated: { exitCode: 137, startedAt: '2027-01-02T05:00:40Z' } });
const stillWaiting = podWith(livePod.status.containerStatuses[0].state);
const crashed = podWith({ terminated: { exitCode: 3 } }, { phase: 'Failed' });

test.each([
  [
    'a deadline and a live pod',
    'both',
    [stoppedPod, livePod],
    `in the current run, ${BACK_OFF}; in the failed run, ${DEADLINE}`,
  ],
  ['a deleted pod and a live pod', 'the live pod', [livePod], `in the current run, ${BACK_OFF}`],
  ['a deadline before the start', 'the detailed event', [neverStarted, pullEvent, shortEvent], BY_EVENT],
  ['a deadline and a waiting container', 'both', [stillWaiting], `${DEADLINE}; ${BACK_OFF}`],
  ['a deadline after a slow pull', 'the deadline', [killed, pullEvent], DEADLINE],
  [
    'an exit code and a live pod',
    'the exit code',
    [crashed, livePod],
    'BackoffLimitExceeded; container main exited with 3',
  ],
])('a failed run with %s is explained by %s', async (_input, _source, objects, cause) => {
  const row = await statusOf([cronJob, failedJob, activeJob, ...objects], '05:10:30');
  expect(row).toMatchObject({ reason: 'RunFailed', cause });
});

const restartEvent = {
  ...pullEvent,
  metadata: { name: 'restart', namespace: 'crm' },
  involvedObject: { kind: 'Pod', name: 'sync-29981100-b2c4d', namespace: 'crm' },
  reason: 'BackOff',
  message: 'Back-off restarting failed container main',
};

test.each([
  ['no event', []],
  ['an event about its restarts', [restartEvent]],
])('a crash loop whose deleted pod left %s points to the log of the live pod', async (_input, events) => {
  expect(await statusOf([...fixture('crash-loop'), ...events], '05:12:00')).toMatchObject({
    health: 'failing',
    cause: 'in the current run, container main exited with 1 and is in CrashLoopBackOff',
    logs: 'kubectl logs -n crm sync-29981110-q4w7z -c main --previous',
  });
});

test.each([
  ['is within its time', '1h', { reason: 'NoOutcome' }],
  ['takes too long', '10s', { reason: 'RunTooLong' }],
])("a Job that is retrying and %s shows its last attempt's error", async (_input, limit, expected) => {
  const attempt = (name: string, creationTimestamp: string, phase: string, state: object) => ({
    ...livePod,
    metadata: { ...livePod.metadata, name, creationTimestamp },
    status: { phase, containerStatuses: [{ name: 'main', state }] },
  });
  const objects = [
    {
      ...cronJob,
      metadata: {
        ...cronJob.metadata,
        creationTimestamp: '2027-01-02T05:09:00Z',
        annotations: { 'minutehand.dev/max-duration': limit },
      },
    },
    { ...activeJob, status: { ...activeJob.status, active: 1, ready: 1, failed: 2 } },
    attempt('b', '2027-01-02T05:10:00Z', 'Failed', { terminated: { exitCode: 1 } }),
    attempt('a', '2027-01-02T05:10:10Z', 'Failed', { terminated: { exitCode: 137, reason: 'OOMKilled' } }),
    attempt('c', '2027-01-02T05:10:20Z', 'Running', { running: {} }),
  ];
  expect(await statusOf(objects, '05:10:30')).toMatchObject({
    ...expected,
    cause: expect.stringMatching(/^an earlier attempt failed: container main exited with 137 \(OOMKilled\)/),
    logs: 'kubectl logs -n tools a -c main',
  });
});

const LIMITED = { resources: { limits: { memory: '256Mi' } } };
const OOM = { terminated: { exitCode: 137, reason: 'OOMKilled' } };
const MAIN_OOM = { containerStatuses: [{ name: 'main', state: OOM }] };
const RESTARTED = { containerStatuses: [{ name: 'main', state: { running: {} }, lastState: OOM }] };

test.each([
  ['a container', 'its memory limit is 256Mi', { containers: [{ name: 'main', ...LIMITED }] }, MAIN_OOM],
  [
    'a restarted container',
    'its memory limit is 256Mi',
    { containers: [{ name: 'main', ...LIMITED }] },
    RESTARTED,
  ],
  [
    'an init container',
    'its memory limit is 256Mi',
    { initContainers: [{ name: 'dump', ...LIMITED }], containers: [{ name: 'main' }] },
    { initContainerStatuses: [{ name: 'dump', state: OOM }] },
  ],
  [
    'a pod with a limit',
    "the pod's memory limit is 256Mi",
    { ...LIMITED, containers: [{ name: 'main' }] },
    MAIN_OOM,
  ],
  [
    'a container without a limit',
    'its node ran out of memory',
    { containers: [{ name: 'proxy', ...LIMITED }, { name: 'main' }] },
    MAIN_OOM,
  ],
])('a kill for memory in %s says that %s', async (_input, words, spec, status) => {
  const pod = { ...stoppedPod, spec, status: { phase: 'Failed', ...status } };
  const row = await statusOf([cronJob, failedJob, activeJob, pod], '05:10:30');
  expect(row.cause).toContain(words);
});

test.each([
  ['JobStarting', 'Job a is being created', ''],
  ['JobCreated', 'Job a was created', ''],
  ['JobCreated', 'Job a was created, but has no ready pod: no node fits', 'no node fits'],
  ['JobSuspended', 'Job a is suspended', 'JobSuspended: Job a is suspended'],
])('the condition %s with "%s" gives the cause "%s"', (reason, message, cause) => {
  const status = { conditions: [{ type: 'Ready', status: 'False', reason, message }] };
  expect(statusMessage({ ...activeJob, status })).toBe(cause);
});
