/** Plays the example at the top of the page about followers. */

import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { DAY, HOUR, MINUTE, START, simulatedCluster, time } from '#test/app/reconcile/history/cluster.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { tableRows } from './page-table.ts';

const ROWS = tableRows('followers.md', "| Tuesday's run");

const TUESDAY = START + DAY;
const at = (hours: number) => TUESDAY + hours * HOUR + 5;

function annotate(cluster, schedule, annotations) {
  cluster.store.edit(keyOf(schedule), (one) => ({
    ...one,
    metadata: { ...one.metadata, annotations: { ...one.metadata.annotations, ...annotations } },
  }));
}

/** What happens on Tuesday. `after` has what a user does after the tick of that hour. */
const STORIES = {
  'Succeeds at 03:10': {},
  'Succeeds at 05:00': { minutes: 120 },
  'Fails, and a manual run succeeds at noon': {
    outcome: 'failed',
    after: { 11: (cluster) => cluster.command('run', 'cronjob/extract', '-n', 'shop') },
  },
  "Fails, and Wednesday's run succeeds": { outcome: 'failed' },
  'Is paused until 21:00, and succeeds at 22:00': {
    minutes: 60,
    after: {
      0: (cluster, extract) => annotate(cluster, extract, { 'minutehand.dev/suspend': 'true' }),
      20: (cluster, extract) => annotate(cluster, extract, { 'minutehand.dev/suspend': 'false' }),
    },
  },
};

function finishManualRun(cluster): void {
  const job = cluster.store.objects().find(({ kind, status }) => kind === 'Job' && status === undefined);
  if (job === undefined) return;
  const completionTime = time(at(12) - 5);
  const conditions = [{ type: 'Complete', status: 'True', lastTransitionTime: completionTime }];
  const metadata = { ...job.metadata, creationTimestamp: time(at(11)) };
  cluster.store.put({ ...job, metadata, status: { conditions, completionTime, succeeded: 1 } });
}

async function play({ outcome = 'succeeded', minutes = 10, after = {} }) {
  const sketches = [
    { name: 'extract', cron: '0 3 * * *', group: '' },
    { name: 'load', cron: '0 4 * * *', group: '', annotations: { after: 'extract' } },
  ];
  const schedules = memberObjects(sketches, 'shop', '2026-06-08');
  const cluster = simulatedCluster(schedules, {
    fate: (_nth, { metadata }, now) =>
      metadata.name === 'extract' && now > TUESDAY && now < TUESDAY + DAY
        ? { outcome, seconds: minutes * MINUTE }
        : { outcome: 'succeeded', seconds: 10 * MINUTE },
  });
  for (let hour = -24; hour <= 30; hour += 1) {
    if (hour === 12) finishManualRun(cluster);
    await cluster.tickAt(at(hour));
    await after[hour]?.(cluster, schedules[0]);
    if ((hour + 24) % 24 === 3) await cluster.tickAt(at(hour + 0.25));
  }
  return cluster;
}

test.each(ROWS)(
  'if Tuesday\'s run of extract is described as "%s", load starts as the page says',
  async (story, starts, alerts) => {
    const { runs, pushed } = await play(STORIES[story]);
    const loads = runs.filter(
      ({ object, startedAt }) => object.metadata.name.startsWith('load') && startedAt > TUESDAY,
    );
    const dayOf = (start: number) => (start < TUESDAY + DAY ? 'Tuesday' : 'Wednesday');
    const texts = loads.map(({ startedAt }) => `${dayOf(startedAt)} at ${time(startedAt).slice(11, 16)}`);
    expect(`On ${texts.join(', and on ')}`).toBe(starts);
    const firing = pushed
      .flatMap(({ body }) => JSON.parse(body).events)
      .filter(({ status }) => status === 'firing');
    expect(firing.map(({ name }) => `One, about ${name}`).join() || 'None').toBe(alerts);
  },
);

test('the table has a row for each story', () => {
  expect(ROWS.map(([story]) => story)).toEqual(Object.keys(STORIES));
});
