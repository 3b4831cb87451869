/** Computes the slots of the examples about calendars and clock changes. */

import { expect, test } from 'vitest';
import { simulatedCluster } from '#test/app/reconcile/history/cluster.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { tableRows } from './page-table.ts';

/** The next slots of a handed-over CronJob in Berlin, as local times with their offsets. */
async function slotsAfter(now: string, annotations: Record<string, string>): Promise<string[]> {
  const keys = Object.fromEntries(Object.entries(annotations).filter(([, value]) => value !== 'None'));
  const sketch = {
    name: 'payroll',
    cron: '0 3 * * *',
    annotations: keys,
    spec: { timeZone: 'Europe/Berlin' },
  };
  const { stdout } = await simulatedCluster(memberObjects([sketch], 'shop', '2026-06-08')).command(
    ...['next', '--now', now, '--count', '3', '-o', 'json'],
  );
  const [{ slots }] = JSON.parse(stdout).schedules;
  expect(slots).toHaveLength(3);
  return slots.map(({ local }) => local);
}

function format(local: string, options: Intl.DateTimeFormatOptions): string {
  return new Date(local).toLocaleDateString('en-GB', { ...options, timeZone: 'Europe/Berlin' });
}

test.each(tableRows('calendars.md', '| `except` | Run in May'))(
  'with the exclusion %s, the run on the second business day of May is: %s',
  async (except, expected) => {
    const slots = await slotsAfter('2027-05-01T00:00:00Z', { cron: '0 6 B#2 * *', except });
    const inMay = slots.filter((slot) => slot.startsWith('2027-05'));
    const days = inMay.map((slot) => format(slot, { weekday: 'long', day: 'numeric' }));
    expect(days.join() || 'None').toBe(expected);
  },
);

test.each(tableRows('calendars.md', '| `cron` | `except`'))(
  '%s with the exclusion %s begins with %s',
  async (cron, except, expected) => {
    const slots = await slotsAfter('2027-01-01T00:00:00Z', { cron, except });
    const times = slots.map(
      (slot) => `${format(slot, { day: 'numeric', month: 'short' })} ${slot.slice(11, 16)}`,
    );
    expect(times.join(', ')).toBe(expected);
  },
);

test.each(tableRows('how-a-tick-decides.md', '| Expression | Rule'))(
  '%s under the %s rule has the slots %s in March, and %s in October',
  async (cron, rule, inMarch, inOctober) => {
    async function slotsOn(day: string): Promise<string> {
      const slots = await slotsAfter(`${day}T00:00:00+02:00`, {
        cron,
        dst: rule === 'clean' ? rule : 'None',
      });
      const ofDay = slots.filter((slot) => slot.startsWith(day));
      return ofDay.map((slot) => slot.slice(11, 16) + slot.slice(19)).join(', ') || 'None';
    }
    expect([await slotsOn('2027-03-28'), await slotsOn('2027-10-31')]).toEqual([inMarch, inOctober]);
  },
);
