import { expect, test } from 'vitest';
import { TEMPLATE } from '#test/support/manifests.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const START = '2027-01-12T03:00:00Z';
const JOB = `report-${Date.parse(START) / 60_000}`;
const named = (name: string) => ({ name, namespace: 'shop', uid: name, creationTimestamp: START });
const owner = { apiVersion: 'batch/v1', kind: 'CronJob', name: 'report', uid: 'report', controller: true };
const containerStatuses = [
  { name: 'main', state: { terminated: { exitCode: 0, finishedAt: '2027-01-12T03:01:00Z' } } },
  { name: 'istio-proxy', state: { running: {} } },
];
const OBJECTS = [
  {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: named('report'),
    spec: { schedule: '0 3 * * *', jobTemplate: TEMPLATE },
    status: { lastScheduleTime: START },
  },
  {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { ...named(JOB), ownerReferences: [owner] },
    spec: TEMPLATE.spec,
    status: { startTime: START, active: 1 },
  },
  {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { ...named(`${JOB}-abcde`), labels: { 'batch.kubernetes.io/job-name': JOB, 'job-name': JOB } },
    status: { phase: 'Running', containerStatuses },
  },
];

test.each([
  ['03:02', 'NoOutcome', undefined],
  ['03:03', 'RunNotReady', 'container main has finished, but container istio-proxy is still running'],
])('at %s, a pod whose main container ended at 03:01 gives %s', async (time, reason, cause) => {
  const [row] = (await runOnObjects(['status'], OBJECTS, { now: `2027-01-12T${time}:00Z` })).json.schedules;
  expect([row.reason, row.cause]).toEqual([reason, cause]);
});

const [CRON_JOB, ACTIVE_JOB, POD] = OBJECTS;
const [MAIN, PROXY] = containerStatuses;

async function nextNoon(statuses: readonly object[], jobStatus = {}) {
  const pod = { ...POD, status: { phase: 'Running', containerStatuses: statuses } };
  const job = { ...ACTIVE_JOB, status: { ...ACTIVE_JOB.status, ...jobStatus } };
  const spec = { ...CRON_JOB.spec, concurrencyPolicy: 'Forbid' };
  const objects = [{ ...CRON_JOB, spec }, job, pod];
  return (await runOnObjects(['status'], objects, { now: '2027-01-13T12:00:00Z' })).json.schedules[0];
}

const CRASHED = { terminated: { exitCode: 1 } };

test.each([
  ['a sidecar', [MAIN, PROXY]],
  ['a sidecar that was once restarted', [MAIN, { ...PROXY, restartCount: 1, lastState: CRASHED }]],
  ['the sidecar of a failed container', [{ ...MAIN, state: CRASHED }, PROXY]],
])(
  'a run that %s keeps alive is stuck, with advice on sidecars and none on max-duration',
  async (_input, statuses) => {
    const { reason, message } = await nextNoon(statuses);
    expect(reason).toBe('RunTooLong');
    expect(message).toContain('make it an init container with restartPolicy: Always');
    expect(message).not.toContain('max-duration');
  },
);

test('a long run whose containers all run gets the advice max-duration, and a log command', async () => {
  const row = await nextNoon([{ ...PROXY, name: 'main' }, PROXY], { ready: 1 });
  expect(row.message).toContain('max-duration');
  expect(row.logs).toBe(`kubectl logs -n shop ${JOB}-abcde -c main`);
});

const NO_IMAGE = { name: 'main', state: { waiting: { reason: 'ImagePullBackOff' } } };
const CRASH_LOOP = {
  state: { waiting: { reason: 'CrashLoopBackOff' } },
  lastState: CRASHED,
  restartCount: 5,
};

test.each([
  ['no image', 'has been unable to start a pod', NO_IMAGE, {}],
  ['a crash loop', 'has been crashing', { name: 'main', ...CRASH_LOOP }, {}],
  ['no image for a restart', 'has run, and', { ...NO_IMAGE, lastState: CRASHED }, {}],
  ['no image for its second pod', 'has run, and', NO_IMAGE, { failed: 1 }],
])('a Job with %s is described with "%s"', async (_input, words, status, jobStatus) => {
  const row = await nextNoon([status], jobStatus);
  expect(row).toMatchObject({
    reason: 'PodCannotStart',
    message: expect.stringContaining(`${JOB} ${words}`),
  });
});
