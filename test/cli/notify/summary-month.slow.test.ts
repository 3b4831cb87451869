import { glob, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { SummaryDocument } from '#app/health/notify/send-summary.ts';
import { cronJob } from '#test/support/manifests.ts';
import { notificationFixture, SINK } from './world.ts';

const DAY_MS = 86_400_000;
/** Minute 0 of `notificationFixture`. */
const ORIGIN = Date.parse('2026-06-10T04:00:00Z');
const START = Date.parse('2026-07-01T00:00:00Z');
const DAYS = 31;
const metadata = { creationTimestamp: '2026-06-30T23:59:00Z' };

const isPaused = (day: number): boolean => day >= 10 && day < 20;
/** No tick runs on these days. */
const isOutage = (day: number): boolean => day >= 13 && day < 16;
const fails = (name: string, day: number): boolean => name === 'export' && [8, 9, 17].includes(day);

function schedulesOn(day: number) {
  const spec = { schedule: '0 3 * * *', startingDeadlineSeconds: 600 };
  return [
    cronJob('twice', { metadata, spec: { ...spec, schedule: '0 3,15 * * *' } }),
    cronJob('export', { metadata, spec }),
    cronJob('weekdays', { metadata, spec: { ...spec, schedule: '0 3 * * 1-5' } }),
    cronJob('paused', { metadata, spec: { ...spec, suspend: isPaused(day) } }),
  ];
}

interface Slot {
  readonly name: string;
  readonly day: number;
  readonly outcome: string;
}

/** What the simulation does with the slots of one hour. */
function slotsAt(day: number, hour: number): readonly Slot[] {
  const isWeekday = new Date(START + day * DAY_MS).getUTCDay() % 6 !== 0;
  const names = hour === 3 ? ['twice', 'export', 'paused', ...(isWeekday ? ['weekdays'] : [])] : ['twice'];
  return names.map((name) => {
    if (name === 'paused' && isPaused(day)) return { name, day, outcome: 'skipped' };
    if (isOutage(day)) return { name, day, outcome: 'missed' };
    return { name, day, outcome: fails(name, day) ? 'failed' : 'succeeded' };
  });
}

async function finishJobs(cwd: string, day: number): Promise<void> {
  for await (const path of glob(join(cwd, 'state/batch/job/*/*.json'))) {
    const job = JSON.parse(await readFile(path, 'utf8'));
    if (job.status !== undefined) continue;
    const startTime = job.metadata.creationTimestamp;
    const end = new Date(Date.parse(startTime) + 30_000).toISOString();
    const condition = { status: 'True', lastTransitionTime: end };
    const status = fails(job.metadata.ownerReferences[0].name, day)
      ? {
          startTime,
          conditions: [{ ...condition, type: 'Failed', reason: 'DeadlineExceeded', message: 'too slow' }],
        }
      : { startTime, conditions: [{ ...condition, type: 'Complete' }], completionTime: end };
    await writeFile(path, JSON.stringify({ ...job, status }));
  }
}

function countsOf(slots: readonly Slot[]) {
  const count = (wanted: string): number => slots.filter(({ outcome }) => outcome === wanted).length;
  const missed = count('missed');
  return {
    succeeded: count('succeeded'),
    failed: count('failed'),
    skipped: count('skipped'),
    missed,
    lost: missed,
    unknown: 0,
  };
}

test('on each day of a month, the counts of the summary equal those of the simulation', {
  timeout: 600_000,
}, async () => {
  const { tick, run, cwd } = await notificationFixture([{ ...SINK, type: 'slack' }]);
  const slots: Slot[] = [];
  const verdicts: string[] = [];
  for (let day = 0; day < DAYS; day += 1) {
    for (const hour of [3, 15]) {
      slots.push(...slotsAt(day, hour));
      if (isOutage(day)) continue;
      const minute = (START + day * DAY_MS - ORIGIN) / 60_000 + hour * 60;
      await tick(minute, schedulesOn(day));
      await finishJobs(cwd, day);
      await tick(minute + 1, schedulesOn(day));
    }
    const now = new Date(START + day * DAY_MS + 16 * 3_600_000).toISOString();
    const args = [
      'notify',
      'summary',
      '-f',
      'in',
      '--state',
      'state',
      '--now',
      now,
      '--dry-run',
      '-o',
      'json',
    ];
    const summary: SummaryDocument = JSON.parse((await run(args)).stdout);
    verdicts.push(summary.verdict);
    if (isOutage(day)) {
      expect(summary.schedules.map(({ coverage }) => coverage)).toContain('stale');
      continue;
    }
    const week = slots.filter((slot) => slot.day >= day - 7 && slot.day < day);
    expect(summary.counts, summary.text).toMatchObject(countsOf(week));
    for (const { name, counts } of summary.schedules)
      expect(counts, `${name} on day ${day}`).toMatchObject(
        countsOf(week.filter((slot) => slot.name === name)),
      );
    if (day === 11) expect(summary.text).toMatch(/Failures that have ended: \S+ \S+export \(2 runs\)/);
    if (day === DAYS - 1) expect(summary.text.split('\n')).toHaveLength(3);
  }
  const repeated = (verdict: string, days: number): string[] => Array(days).fill(verdict);
  expect(verdicts).toEqual([
    'idle',
    ...repeated('good', 7),
    ...repeated('problems', 17),
    ...repeated('good', 6),
  ]);
});
