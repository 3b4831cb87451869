import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { cronJob, defragPolicy, plan } from '#test/explain/simulation/support/schedules.ts';
import { Crash } from '#test/fakes/memory-store.ts';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { MINUTE, nativeCronJob, PERIODS, START, simulatedCluster, time } from './cluster.ts';

const scenario = fc.record({
  cron: fc.constantFrom('* * * * *' as const, '*/5 * * * *' as const),
  concurrencyPolicy: fc.constantFrom('Allow', 'Forbid', 'Replace'),
  ttl: fc.constantFrom(0, 20, 100, 400, Infinity),
  limit: fc.constantFrom(0, 1, 3),
  isLarge: fc.boolean(),
  fates: fc.array(
    fc.record({
      outcome: fc.constantFrom('succeeded' as const, 'failed' as const),
      seconds: fc.constantFrom(3, 25, 50, 130, 420),
    }),
    { minLength: 7, maxLength: 7 },
  ),
  steps: fc.array(
    fc.record({
      minutes: fc.constantFrom(1, 1, 1, 1, 2, 7),
      second: fc.constantFrom(1, 10, 40),
      tick: fc.constantFrom('whole', 'whole', 'whole', 'twice', 'killed before', 'killed after'),
      write: fc.integer({ min: 1, max: 4 }),
    }),
    { minLength: 8, maxLength: 14 },
  ),
});

type Scenario = typeof scenario extends fc.Arbitrary<infer T> ? T : never;

const SCHEDULES = {
  'a CronJob that Kubernetes runs': ({ cron, concurrencyPolicy }: Scenario) =>
    nativeCronJob('job', cron, { concurrencyPolicy: concurrencyPolicy === 'Forbid' ? 'Forbid' : 'Allow' }),
  'a CronJob that Minutehand runs': ({ cron, concurrencyPolicy, limit }: Scenario) =>
    cronJob('job', START, {
      schedule: cron,
      concurrencyPolicy,
      successfulJobsHistoryLimit: limit,
      failedJobsHistoryLimit: limit,
    }),
  'an EtcdDefragPolicy': ({ cron, concurrencyPolicy, limit }: Scenario) =>
    defragPolicy('job', START, {
      schedule: cron,
      concurrencyPolicy: concurrencyPolicy === 'Forbid' ? 'Forbid' : 'Allow',
      historyLimit: limit,
    }),
  'a Plan': ({ cron }: Scenario) => plan('job', START, cron),
};

/** status reports a missing EtcdCluster, which the account of the ticks cannot read. */
function withTarget(schedule) {
  const { apiVersion, metadata, spec } = schedule;
  if (spec.clusterRef === undefined) return [schedule];
  return [
    schedule,
    {
      apiVersion,
      kind: 'EtcdCluster',
      metadata: { namespace: metadata.namespace, name: spec.clusterRef.name },
    },
  ];
}

function killed(error: unknown) {
  if (error instanceof Crash) return { code: 137 };
  throw error;
}

test.each(Object.entries(SCHEDULES))(
  'with random outcomes, TTLs, history limits, gaps and killed ticks, the history of %s has every run that a tick could see, and no other',
  async (name, scheduleOf) => {
    let compared = 0;
    const property = fc.property(scenario, async (given) => {
      const { ttl, isLarge, fates, steps } = given;
      const config = { cronJob: name.includes('Minutehand') ? 'manage' : 'observe' };
      const cluster = simulatedCluster(withTarget(scheduleOf(given)), {
        ttl,
        isLarge,
        config,
        fate: (nth) => fates[nth % fates.length],
      });
      const visible = new Set();
      // If a tick is killed between a create and the status write, and a TTL then deletes the run, nothing shows it.
      const traceless = new Set();
      let minute = START;
      await cluster.tickAt(START + 1);
      for (const { minutes, second, tick, write } of [...steps, { ...steps[0], tick: 'whole' }]) {
        minute += minutes * MINUTE;
        cluster.advanceTo(minute + second);
        const before = cluster.store.writes().length;
        const started = cluster.runs.length;
        // The slot of a traceless run starts again under the same name, so only its last run can exist.
        const lastRuns = new Map(cluster.runs.map((run) => [run.slot, run]));
        const existing = [...lastRuns.values()].filter(
          ({ object, state }) => state === 'finished' && cluster.find(object),
        );
        const { crashBeforeWrite, crashAfterWrite } = cluster.store;
        let isDue = tick.startsWith('killed');
        if (isDue) (tick === 'killed before' ? crashBeforeWrite : crashAfterWrite)(before + write);
        const results = await Promise.all(
          (tick === 'twice' ? [1, 2] : [1]).map(() => cluster.command('reconcile').catch(killed)),
        );
        isDue &&= cluster.store.writes().length >= before + write;
        cluster.store.clearFaults();
        if (!isDue)
          expect(results.map(({ code }) => code).filter((code) => code !== 0 && code !== 3)).toEqual([]);
        if (!isDue) for (const run of existing) visible.add(run);
        else if (ttl < Infinity) for (const { slot } of cluster.runs.slice(started)) traceless.add(slot);
      }

      const { history, schedules } = await cluster.status();
      // A tick reads less than status, and must come to the same result.
      await cluster.command('reconcile', '--health', '--pushgateway', 'http://gateway.example');
      const metrics = cluster.pushed.findLast(({ url }) => url.includes('gateway'))?.body;
      const [{ health, lastSuccess }] = (await cluster.status()).schedules;
      expect(metrics).toContain(`health="${health}"} 1`);
      expect(metrics?.match(/^minutehand_health_last_success\S+ (\d+)/m)?.[1]).toBe(
        lastSuccess ? String(Date.parse(lastSuccess) / 1000) : undefined,
      );
      expect(history).toEqual({ state: 'current' });
      const period = PERIODS[given.cron];
      const recorded = new Map();
      for (const record of schedules[0].history.slots) {
        const [first, last = first] = [record.slot, record.lastSlot].map((at) => at && Date.parse(at) / 1000);
        const slots = Array.from(
          { length: (last - first) / period + 1 },
          (_, index) => first + index * period,
        );
        for (const slot of slots)
          if (!recorded.has(slot) || record.count === undefined) recorded.set(slot, record);
      }
      for (const [slot, record] of recorded) {
        if (traceless.has(slot) && ['missed', 'skipped'].includes(record.outcome)) continue;
        const run = cluster.runs.findLast((one) => one.slot === slot);
        const truth = run?.state === 'finished' ? run.outcome : run?.state;
        const allowed = {
          running: ['running'],
          cancelled: ['failed'],
          succeeded: ['succeeded'],
          failed: ['failed'],
          none: ['missed', 'skipped'],
        };
        expect([...allowed[truth ?? 'none'], 'unknown'], time(slot)).toContain(record.outcome);
        if (record.count === undefined && record.durationSeconds !== null)
          expect(record.durationSeconds, time(slot)).toBe(run?.seconds);
      }
      for (const run of cluster.runs.filter((one) => visible.has(one))) {
        const record = recorded.get(run.slot);
        const exact = record?.count === undefined && {
          startedAt: time(run.startedAt),
          durationSeconds: run.seconds,
        };
        expect(record, time(run.slot)).toMatchObject({ outcome: run.outcome, ...exact });
        compared += 1;
      }
    });
    await fc.assert(property, { numRuns: 10 * RANDOM_FACTOR });
    expect(compared).toBeGreaterThan(10);
  },
);
