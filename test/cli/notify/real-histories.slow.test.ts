import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { DAY, every, HOUR, MINUTE, START, simulatedCluster } from '#test/app/reconcile/history/cluster.ts';
import { controllerOf, cronJobOf } from './periodic-jobs.ts';

const DAYS = 3;
const HISTORIES = JSON.parse(readFileSync('test/fixtures/failure-histories/histories.json', 'utf8'));

/** Returns `.` or `x` for each slot. Long calms and outages are shortened, so that three days have many failures. */
function runsOf({ minutes, failed }): string {
  const longestCalm = minutes >= 360 ? 2 : Math.max(22, 1440 / minutes - 2);
  const longestOutage = Math.max(4, 120 / minutes);
  const streaks = failed.map(([at, length], index) => {
    const [earlierAt, earlierLength] = failed[index - 1] ?? [at - 1, 0];
    const calm = Math.min(longestCalm, at - earlierAt - earlierLength);
    return '.'.repeat(calm) + 'x'.repeat(Math.min(length, longestOutage));
  });
  return `.${streaks.join('')}`.slice(0, (DAYS * 1440 - 180) / minutes);
}

// Five-minute jobs would need a tick after each of their slots.
const JOBS = HISTORIES.filter(({ minutes }) => minutes > 5).map((history) => {
  const [runs, period] = [runsOf(history), history.minutes * MINUTE];
  const streaks = [...runs.matchAll(/x+/g)].map(({ 0: { length }, index }) => ({
    length,
    slot: START + index * period,
  }));
  return {
    name: history.name,
    period,
    offset: 0,
    streaks,
    fails: (slot) => runs[(slot - START) / period] === 'x',
  };
});

test('real failure histories report every lasting failure in time, and few single failures of hourly jobs', {
  timeout: 1_200_000,
}, async () => {
  const notifications = { sinks: [{ name: 'chat', type: 'slack', urlEnv: 'HOOK' }] };
  const cluster = simulatedCluster(JOBS.map(cronJobOf), { config: { notifications } });
  const controllers = JOBS.map((job) => controllerOf(job, cluster));
  const messages = [];
  for (const now of every(15 * MINUTE, START + 40, DAYS * 96)) {
    for (const advance of controllers) advance(now);
    await cluster.tickAt(now);
    messages.push(
      ...cluster.pushed.splice(0).map(({ body }) => ({ now, lines: JSON.parse(body).text.split('\n') })),
    );
  }
  /** Whether the latest message about the job in this period is an alert. */
  const hasAlert = (name: string, from: number, to: number) => {
    const lines = messages.filter(({ now }) => now >= from && now <= to).flatMap(({ lines }) => lines);
    const entries = lines.filter((line) => !line.startsWith('Still open:'));
    return entries.findLast((line) => line.includes(`shop/${name}\``))?.includes('recovered') === false;
  };
  const streaks = JOBS.flatMap(({ name, period, streaks }) =>
    streaks.map((streak) => ({ name, period, ...streak })),
  );
  const singles = streaks.filter(({ period, length }) => period === HOUR && length === 1);
  const noise = singles.filter(({ name, slot }) => hasAlert(name, slot, slot + HOUR));
  const lasting = streaks.filter(
    ({ period, length }) => period >= DAY / 4 || (length >= 3 && length * period >= HOUR),
  );
  const limitOf = (period: number) =>
    period >= DAY / 4 ? 45 * MINUTE : Math.max(90 * MINUTE, 2 * period + 25 * MINUTE);
  const late = lasting.filter(
    ({ name, period, slot, length }) => !hasAlert(name, 0, slot + Math.min(length * period, limitOf(period))),
  );

  console.log(
    `${messages.length} messages; ${noise.length} of ${singles.length} single and ${lasting.length} lasting failures`,
  );
  expect(Math.min(singles.length, lasting.length)).toBeGreaterThanOrEqual(20);
  expect(late).toEqual([]);
  expect(noise.length).toBeLessThanOrEqual(singles.length / 4);
  expect(messages.length).toBeLessThanOrEqual(55);
});
