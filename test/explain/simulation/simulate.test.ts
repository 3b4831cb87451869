import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { type Simulation, simulate } from '#explain/simulation/simulate.ts';
import type { SimulationInput } from '#explain/simulation/state.ts';
import { KINDS } from '#kinds.ts';
import { frozenCopy } from '#test/fakes/frozen-copy.ts';
import { at } from '#test/support/given-tick.ts';
import { observe, SETTINGS } from './support/both-ways.ts';
import { cronJob, defragPolicy, runOf } from './support/schedules.ts';

const FROM = at('2026-06-10T00:00:00Z');
const DAY = 86_400;

function run(objects: readonly KubeObject[], given: Partial<SimulationInput> = {}): Simulation {
  return simulate({
    observed: observe(objects.map((object) => frozenCopy(object))),
    kinds: KINDS,
    settings: SETTINGS,
    from: FROM,
    until: instant(FROM + 30 * DAY),
    tickOffsetSeconds: 0,
    durations: { given: new Map(), assumedSeconds: 300 },
    end: 'succeeded',
    ...given,
  });
}

function accountOf(simulation: Simulation, name: string): Simulation['schedules'][number]['account'] {
  const found = simulation.schedules.find(({ key }) => key.name === name);
  if (found === undefined) throw new Error(`no schedule ${name}`);
  return found.account;
}

test('the simulation evaluates only the ticks in which something can change', () => {
  const { decidedTicks } = run([defragPolicy('night', FROM, { schedule: '0 3 * * *' })]);
  // Each day has one tick, for its slot. The start takes two more.
  expect(decidedTicks).toBe(30 + 2);
});

test('with five-minute runs, every third slot of a two-minute schedule fires', () => {
  const often = defragPolicy('often', FROM, { schedule: '*/2 * * * *' });
  const { fates } = accountOf(run([often], { until: instant(FROM + 3 * DAY) }), 'often');
  expect(fates).toEqual({ fired: 720, held: 1439 });
});

test('the simulation does not depend on the order of the objects', () => {
  const objects = [
    cronJob('a', FROM, { schedule: '*/7 * * * *', concurrencyPolicy: 'Forbid' }),
    cronJob('b', FROM, { schedule: '*/7 * * * *', concurrencyPolicy: 'Replace' }),
    defragPolicy('c', FROM, { schedule: '*/7 * * * *' }),
  ];
  const settings = { ...SETTINGS, maxCreates: 1 };
  const until = instant(FROM + DAY);
  expect(run([...objects].reverse(), { settings, until })).toEqual(run(objects, { settings, until }));
});

describe('runs that are active when the simulation starts', () => {
  const forbid = cronJob('job', FROM, { schedule: '0 * * * *', concurrencyPolicy: 'Forbid' });
  const firstStart = (created: string, seconds: number, status: object = { active: 1 }): string => {
    const known = runOf(forbid, 'Job', { name: 'job-1', created: at(created), status: { ...status } });
    const simulation = run([forbid, known], {
      until: instant(FROM + DAY),
      durations: { given: new Map([['cron-job', seconds]]), assumedSeconds: 300 },
    });
    const [start] = accountOf(simulation, 'job').started;
    return start === undefined ? 'never' : formatInstant(start.at);
  };

  test('end after the configured duration', () => {
    expect(firstStart('2026-06-09T23:50:00Z', 4500)).toBe('2026-06-10T01:05:00Z');
  });

  test('run for another full duration if they are already overdue', () => {
    expect(firstStart('2026-06-09T12:00:00Z', 4500)).toBe('2026-06-10T01:15:00Z');
  });

  test('never end if their phase is unknown', () => {
    expect(firstStart('2026-06-09T23:50:00Z', 60, { conditions: 'odd' })).toBe('never');
  });
});

test('the simulation reports how many slots were held, why and for how long', () => {
  const slow = cronJob('slow', FROM, { schedule: '0 * * * *', concurrencyPolicy: 'Forbid' });
  const { held, heldBy, fates, starts } = accountOf(
    run([slow], {
      until: instant(FROM + 6 * 3600),
      durations: { given: new Map([['cron-job', 5400]]), assumedSeconds: 300 },
    }),
    'slow',
  );
  // Runs start at 1:00, 2:30, 4:00 and 5:30. The slot 3:00 waits an hour; 2:00 and 5:00 wait half an hour.
  expect({ held, heldBy, fates }).toEqual({
    held: { slots: 3, seconds: 2 * 3600 },
    heldBy: { RunActive: { slots: 3, seconds: 2 * 3600 } },
    fates: { fired: 4, superseded: 1 },
  });
  expect(starts).toEqual({
    count: 4,
    first: at('2026-06-10T01:00:00Z'),
    last: at('2026-06-10T05:30:00Z'),
    longestGap: { from: at('2026-06-10T01:00:00Z'), until: at('2026-06-10T02:30:00Z') },
  });
});

test('simulated ticks start at tickOffsetSeconds past the minute', () => {
  const simulation = run([defragPolicy('night', FROM, { schedule: '0 3 * * *' })], {
    from: instant(FROM + 1),
    until: instant(FROM + DAY),
    tickOffsetSeconds: 7,
  });
  expect(accountOf(simulation, 'night').started).toEqual([
    { slot: at('2026-06-10T03:00:00Z'), at: at('2026-06-10T03:00:07Z') },
  ]);
});
