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
