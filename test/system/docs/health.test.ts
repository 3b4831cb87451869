/** Runs `status` on the examples of the page about health. */

import { expect, test } from 'vitest';
import { every, HOUR, MINUTE, START, simulatedCluster, time } from '#test/app/reconcile/history/cluster.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { cronJob, job, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { tableRows } from './page-table.ts';

const monday = (clock: string) => Date.parse(`2027-03-01T${clock}:00Z`) / 1000;
const tuesday = (clock: string) => Date.parse(`2027-03-02T${clock}:00Z`) / 1000;
const SLOT = tuesday('03:00');

const READY = { active: 1, ready: 1 };

function ended(type: 'Complete' | 'Failed', at: number) {
  const conditions = [{ type, status: 'True', lastTransitionTime: time(at) }];
  return type === 'Complete'
    ? { conditions, succeeded: 1, completionTime: time(at) }
    : { conditions, failed: 1 };
}

function run(start: number, status: object, name = `report-${start / MINUTE}`) {
  const created = job(name, 'report', { startTime: time(start), ...status });
  return { ...created, metadata: { ...created.metadata, creationTimestamp: time(start) } };
}

function manualRun(status: object) {
  const created = run(tuesday('08:00'), status, 'report-manual');
  const annotations = { 'cronjob.kubernetes.io/instantiate': 'manual' };
  return { ...created, metadata: { ...created.metadata, annotations } };
}

function podWithoutImage({ metadata: { name, namespace, uid } }) {
  const waiting = { reason: 'ImagePullBackOff', message: 'Back-off pulling image' };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name: `${name}-x7k2p`,
      namespace,
      creationTimestamp: time(SLOT),
      labels: { 'batch.kubernetes.io/job-name': name },
      ownerReferences: [{ apiVersion: 'batch/v1', kind: 'Job', name, uid, controller: true }],
    },
    spec: { containers: [{ name: 'main', image: 'busybox:1.37' }] },
    status: { phase: 'Pending', containerStatuses: [{ name: 'main', state: { waiting } }] },
  };
}

async function healthAt(now: number, objects: object[], { spec = {}, lastSlot = SLOT } = {}) {
  const status = { lastScheduleTime: time(lastSlot) };
  const metadata = { creationTimestamp: time(monday('00:00')) };
  const stdin = list(
    cronJob('report', { metadata, spec: { timeZone: 'Etc/UTC', ...spec }, status }),
    ...objects,
  );
  const { stdout } = await runMinutehand(['status', '-f', '-', '--now', time(now), '-o', 'json'], { stdin });
  return JSON.parse(stdout).schedules[0];
}

const FAILED = run(SLOT, ended('Failed', tuesday('03:10')));
const UNREADY = run(SLOT, { active: 1, ready: 0 });
const STORIES = {
  'Succeeds at 03:10': { objects: [run(SLOT, ended('Complete', tuesday('03:10')))] },
  'Is still running': { objects: [run(SLOT, READY)] },
  'Cannot pull its image': { objects: [UNREADY, podWithoutImage(UNREADY)] },
  'Is never created': { objects: [], lastSlot: monday('03:00') },
  'Fails at 03:10': { objects: [FAILED] },
  'Fails, and a manual run is under way': { objects: [FAILED, manualRun(READY)] },
  'Fails, and a manual run succeeds': { objects: [FAILED, manualRun(ended('Complete', tuesday('08:10')))] },
  'Fails, and you suspend the CronJob': { objects: [FAILED], spec: { suspend: true } },
};

test.each(tableRows('health.md', "| Tuesday's run"))(
  'if Tuesday\'s run is described as "%s", the schedule at %s is %s with %s',
  async (story, clock, health, reason) => {
    const { objects, ...schedule } = STORIES[story];
    const mondays = run(monday('03:00'), ended('Complete', monday('03:10')));
    expect(await healthAt(tuesday(clock), [mondays, ...objects], schedule)).toMatchObject({ health, reason });
  },
);

function secondsIn(text: string): number {
  return Number.parseInt(text, 10) * (text.endsWith('hours') ? HOUR : MINUTE);
}

test.each(tableRows('health.md', '| Schedule | Longest success'))(
  'a run of %s, whose longest success is %s, is stuck after %s',
  async (schedule, longest, limit) => {
    const earlier = monday('03:00');
    const successes =
      longest === 'None' ? [] : [run(earlier, ended('Complete', earlier + secondsIn(longest)))];
    const objects = [...successes, run(SLOT, READY)];
    const spec = { schedule, concurrencyPolicy: 'Forbid' };
    const end = SLOT + secondsIn(limit);
    expect((await healthAt(end, objects, { spec })).health).not.toBe('stuck');
    expect((await healthAt(end + 1, objects, { spec })).reason).toBe('RunTooLong');
  },
);

test.each(tableRows('health.md', '| Runs, oldest first'))('the runs %s give %s', async (runs, reason) => {
  const schedules = memberObjects([{ name: 'report', cron: '0 * * * *', group: '' }], 'shop', '2026-06-08');
  const cluster = simulatedCluster(schedules, {
    fate: (nth) => ({ outcome: runs[nth] === '✓' ? 'succeeded' : 'failed', seconds: 30 }),
  });
  await cluster.ticksAt([...every(HOUR, START + HOUR, runs.length), START + runs.length * HOUR + MINUTE]);
  expect((await cluster.status()).schedules[0].reason).toBe(reason);
});
