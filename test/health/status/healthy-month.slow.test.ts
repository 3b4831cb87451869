import { expect, test } from 'vitest';
import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { typeId } from '#core/model/observed.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { isUnhealthy, type ScheduleHealth } from '#health/status/health.ts';
import { KINDS } from '#kinds.ts';
import {
  cronJob,
  defragPolicy,
  plan,
  repository,
  snapshotPolicy,
  snapshotSchedule,
} from '#test/explain/simulation/support/schedules.ts';
import { MANAGING } from '#test/explain/simulation/support/tick-all.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { at } from '#test/support/given-tick.ts';
import { IS_LONG } from '#test/support/test-length.ts';
import { assessHealth } from './support.ts';

const ZONE = 'Europe/Berlin';
const NIGHTLY = '30 2 * * *';
/** Ticks are up to four minutes late, and runs outlast the ten-minute schedules. */
const STEP = 241;
const DURATION = 1500;

/** Nine days have a clock change and two weekly slots. */
const DAYS = IS_LONG ? 31 : 9;

test.each(['2027-03-20T12:00:00Z', '2026-10-17T12:00:00Z'])(
  `healthy schedules are never reported unhealthy in ${DAYS} simulated days from %s`,
  async (start) => {
    const from = at(start);
    const forbid = { concurrencyPolicy: 'Forbid', startingDeadlineSeconds: 300 };
    const store = memoryStore({
      now: from,
      objects: [
        repository('nas'),
        snapshotPolicy('data', ['nas']),
        snapshotPolicy('logs', ['nas']),
        cronJob('nightly', from, { schedule: NIGHTLY, timeZone: ZONE }),
        cronJob('overlapping', from, { schedule: '*/10 1-3 * * *', timeZone: ZONE, ...forbid }),
        cronJob('interval', from, { schedule: '@every 7h' }),
        defragPolicy('defrag', from, { schedule: `CRON_TZ=${ZONE} */10 2 * * *`, historyLimit: 1 }),
        snapshotSchedule('jittered', from, 'data', { cron: NIGHTLY, timezone: ZONE, jitter: '2h' }),
        snapshotSchedule('hashed', from, 'logs', {
          cron: 'H 2,3 * * 0',
          timezone: ZONE,
          jitter: '50m',
          ...forbid,
        }),
        plan('backup', from, `CRON_TZ=${ZONE} ${NIGHTLY}`),
      ],
    });
    const endings: { at: number; end: () => void }[] = [];
    let rows: readonly ScheduleHealth[] = [];
    for (let now = from; now < from + DAYS * 86_400; now = instant(now + STEP)) {
      while (endings[0] !== undefined && endings[0].at <= now) endings.shift()?.end();
      const lists = await Promise.all(
        typesOf(KINDS).map(async (type) => [typeId(type), await store.list(type)] as const),
      );
      const decided = reconcile({
        observed: new Map(lists),
        kinds: KINDS,
        settings: { ...MANAGING, events: 'off' },
        now,
      });
      rows = assessHealth(decided);
      expect(
        rows.filter(({ state }) => isUnhealthy(state)),
        formatInstant(now),
      ).toEqual([]);
      await applyChangeSet(store, decided);
      for (const { kind, decision } of decided.entries.values()) {
        for (const { key } of decision.state === 'fire' ? decision.creates : []) {
          const finish = instant(now + DURATION);
          store.edit(key, (run) => kind.lifecycle.begun(run, now));
          endings.push({
            at: finish,
            end: () => store.edit(key, (run) => kind.lifecycle.ended(run, finish, 'succeeded')),
          });
        }
      }
    }
    // No driver runs here, so the Plan has no Backup that could make it healthy.
    expect(rows.map(({ reason }) => reason)).toEqual(['Unreadable', ...Array(6).fill('Succeeded')]);
  },
  600_000,
);
