import { glob, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { cronJob } from '#test/support/manifests.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { notificationFixture, SINK } from './world.ts';

/** Minute 0 of `notificationFixture` is 2026-06-10T04:00Z. Daylight saving time ends on the second day. */
const START = (Date.parse('2026-10-24T00:00:00Z') - Date.parse('2026-06-10T04:00:00Z')) / 60_000;
/** Nine days have two weekly slots and a monthly one. */
const DAYS = IS_LONG ? 31 : 9;
const metadata = { creationTimestamp: '2026-10-23T23:59:00Z' };
const SCHEDULES = [
  cronJob('often', { metadata, spec: { schedule: '0 */6 * * *', concurrencyPolicy: 'Forbid' } }),
  cronJob('nightly', { metadata, spec: { schedule: '0 2 * * *', timeZone: 'Europe/Berlin' } }),
  cronJob('weekly', { metadata, spec: { schedule: '0 12 * * 0', concurrencyPolicy: 'Replace' } }),
  cronJob('monthly', { metadata, spec: { schedule: '0 18 1 * *' } }),
  cronJob('paused', { metadata, spec: { suspend: true } }),
];

/** Ends the unfinished Jobs after 90 seconds, and returns their number. */
async function finishJobs(cwd: string, type: string): Promise<number> {
  let count = 0;
  for await (const path of glob(join(cwd, 'state/batch/job/*/*.json'))) {
    const job = JSON.parse(await readFile(path, 'utf8'));
    if (job.status !== undefined) continue;
    const startTime = job.metadata.creationTimestamp;
    const end = new Date(Date.parse(startTime) + 90_000).toISOString();
    const conditions = [{ type, status: 'True', lastTransitionTime: end }];
    const status = { startTime, conditions, ...(type === 'Complete' && { completionTime: end }) };
    await writeFile(path, JSON.stringify({ ...job, status }));
    count += 1;
  }
  return count;
}

test(
  `${DAYS} healthy days send nothing, and the first failure after them is sent`,
  {
    timeout: 600_000,
  },
  async () => {
    const { tick, cwd, received } = await notificationFixture([
      SINK,
      { ...SINK, name: 'am', type: 'alertmanager' },
    ]);
    const slot = async (hour: number, outcome: string) => {
      for (const minute of [0, 1]) expect((await tick(START + hour * 60 + minute, SCHEDULES)).code).toBe(0);
      const count = await finishJobs(cwd, outcome);
      return { count, ...(await tick(START + hour * 60 + 2, SCHEDULES)) };
    };
    let runs = 0;
    for (let day = 0; day < DAYS; day += 1)
      for (const hour of [0, 1, 6, 12, 18]) runs += (await slot(day * 24 + hour, 'Complete')).count;
    expect(runs).toBeGreaterThan(5 * DAYS);
    expect(received).toEqual([]);
    expect((await slot(DAYS * 24, 'Failed')).events).toEqual(['firing often']);
  },
  600_000,
);
