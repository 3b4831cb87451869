/** Simulates weeks with blocked jobs, outages and routine stops, and reads the chat and the summary. */

import { expect, test } from 'vitest';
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
import { leaseInMemory } from '#test/support/lease-in-memory.ts';

const TIMEOUT = { timeout: 600_000 };
const FORBID = { concurrencyPolicy: 'Forbid' };
/** Day 0 is the Monday of the week that the summary covers, a week after the installation. */
const at = (day: number, hour = 0) => START + (7 + day) * DAY + hour * HOUR;
const covering = (periods, now: number) => periods.find(([from, to]) => from <= now && now < to);

function blockedPod({ metadata: { name, namespace, creationTimestamp } }) {
  const waiting = { reason: 'CreateContainerConfigError', message: 'secret "bank" not found' };
  const labels = { 'batch.kubernetes.io/job-name': name };
  const status = { phase: 'Pending', containerStatuses: [{ name: 'main', state: { waiting } }] };
  return { apiVersion: 'v1', kind: 'Pod', metadata: { name, namespace, creationTimestamp, labels }, status };
}

/**
 * @param stops the periods without nodes, in which Jobs wait and no tick runs
 * @param blocks the periods in which a Secret is missing
 * @param seconds the duration of a run that starts at a time
 */
async function week(schedules, { stops = [], blocks = [], seconds = (_now) => 30, from = at(-7) }) {
  const lease = leaseInMemory((object) => cluster.store.put(object));
  const fate = (_nth, _schedule, now: number) => {
    const [, start = now] = covering([...blocks, ...stops], now) ?? [];
    return { outcome: 'succeeded', seconds: start - now + seconds(now) };
  };
  const notifications = { sinks: [{ name: 'chat', type: 'slack', urlEnv: 'HOOK' }] };
  const cluster = simulatedCluster(schedules, { config: { notifications }, openLease: lease, fate });
  const regular = Array.from({ length: 14 * 6 + 3 }, (_, index) => at(-7, 4 * index + 0.25));
  const edges = [...stops, ...blocks].flatMap(([start, end]) => [start - MINUTE, end, end + 12 * MINUTE]);
  const times = [...regular, ...edges].filter((now) => now >= from && !covering(stops, now));
  let pods = [];
  for (const now of times.sort((a, b) => a - b)) {
    cluster.advanceTo(now + 5);
    for (const pod of pods) cluster.store.remove(keyOf(pod));
    const active = cluster.runs.filter(({ state }) => state === 'running');
    if (!covering(blocks, now))
      for (const { object } of active)
        cluster.store.edit(keyOf(object), (job) => ({
          ...job,
          status: { ...job.status, active: 1, ready: 1 },
        }));
    pods = covering(blocks, now) ? active.map(({ object }) => blockedPod(object)) : [];
    for (const pod of pods) cluster.store.put(pod);
    if (!covering(stops, now - 1)) lease.skipTo(now - MINUTE);
    await cluster.tickAt(now + 5);
  }
  // The store in memory has no clock.
  for (const { metadata, ...page } of cluster.pages())
    cluster.store.put({ ...page, metadata: { ...metadata, creationTimestamp: time(times[0] + 5) } });
  const summary = JSON.parse((await cluster.command('notify', 'summary', '--dry-run', '-o', 'json')).stdout);
  const titles = cluster.pushed.map(({ body }) => /Minutehand: (.*?)\*/.exec(body)?.[1]);
  return { ...summary, titles };
}

test.each([
  ['Forbid', { lost: 4, stuck: 1 }],
  ['Allow', { lost: 0, stuck: 5 }],
])(
  'a nightly job with %s whose Secret is missing for five days has %j, and the summary names the Secret',
  TIMEOUT,
  async (concurrencyPolicy, counts) => {
    const job = nativeCronJob('payouts', '0 0 * * *', { concurrencyPolicy });
    const summary = await week([job], { blocks: [[at(0), at(5, 12)]] });
    expect(summary).toMatchObject({ verdict: 'problems', counts, schedules: [{ health: 'healthy' }] });
    expect(summary.text).toMatch(
      /none is open.*payouts: .*last on .*Cause: .*was stuck: .*secret "bank" not found/s,
    );
  },
);

test('an hourly job whose runs take 80 minutes skips slots, and has a good week', TIMEOUT, async () => {
  const summary = await week([nativeCronJob('index', '0 * * * *', FORBID)], { seconds: () => 80 * MINUTE });
  expect(summary).toMatchObject({ verdict: 'good', counts: { lost: 0, stuck: 0 }, titles: [] });
  expect(summary.counts.skipped).toBeGreaterThan(30);
});

const JOBS = [nativeCronJob('orders', '0 * * * *', FORBID), nativeCronJob('report', '0 0 * * *')];
const night = (day: number) => [at(day - 1, 19), at(day, 7.1)];
const nights = (...days: number[]) => days.map(night);
const OUTAGE = [at(1, 19), at(4, 7.1)];

test.each([
  ['a cluster that never stops', [], ['2 d 12 h']],
  [
    'a cluster that stops every night',
    nights(-6, -5, -4, -3, -2, -1, 0, 1, 5, 6, 7),
    ['12 h 6 min', '2 d 12 h'],
  ],
])(
  '60 hours without a pod in %s are reported once, and are one entry of a bad week',
  TIMEOUT,
  async (_title, stops, gaps) => {
    const summary = await week(JOBS, { stops: [...stops, OUTAGE] });
    expect(summary.titles).toEqual(gaps.map((length) => `nothing was watched for ${length}`));
    expect(summary).toMatchObject({ verdict: 'problems', counts: { lost: 59 } });
    expect(summary.schedules[0].causes.lost).toEqual(['ticks had stopped']);
    expect(summary.text).toContain(
      'Nothing was watched for 2 d 12 h, from 2026-06-16 19:00 to 2026-06-19 07:06: 59 slots lost',
    );
    expect(summary.text).not.toContain('Cause:');
  },
);

test(
  'stops at night and at the weekend send two messages, and take one line of a good week',
  TIMEOUT,
  async () => {
    const weekend = (monday: number) => [at(monday - 3, 19), at(monday, 7.1)];
    const stops = [...nights(-6, -5, -4, -3), weekend(0), ...nights(1, 2, 3, 4), weekend(7)];
    const summary = await week(JOBS, { stops });
    expect(summary).toMatchObject({ verdict: 'good', counts: { lost: 0, stuck: 0, unknown: 0 } });
    expect(summary.titles).toHaveLength(2);
    expect(summary.text.split('\n').slice(3)).toEqual([
      expect.stringMatching(/^Routine stops.*\(60 h\), 06-15 19:00 \(12 h\)/),
    ]);
  },
);

test(
  'a nightly job that is blocked for days is a problem, although each of its slots is in a routine stop',
  TIMEOUT,
  async () => {
    const job = nativeCronJob('payouts', '0 0 * * *', FORBID);
    const stops = nights(-6, -5, -4, -3, -2, -1, 0, 1, 2, 3, 4, 5, 6, 7);
    const summary = await week([job], { stops, blocks: [[at(0), at(5, 12)]] });
    expect(summary).toMatchObject({
      verdict: 'problems',
      text: expect.stringContaining('secret "bank" not found'),
    });
  },
);

test('a gap in which no slot was due is no good week', TIMEOUT, async () => {
  const summary = await week(JOBS.slice(1), { stops: [[at(2, 9), at(2, 14)]] });
  expect(summary).toMatchObject({ verdict: 'incomplete', gaps: [{ routine: false }] });
  expect(summary.text).toMatch(/UTC, nothing was watched for 5 h\n.*on 2026-06-17 from 09:00 to 14:00/s);
});

test('a week that began before the installation says so', TIMEOUT, async () => {
  const summary = await week(JOBS, { from: at(3) });
  expect(summary.installedAt).toBe('2026-06-18T00:15:05Z');
  expect(summary.text).toContain('installed on 2026-06-18 00:15 UTC, so it did not watch the whole week');
});
