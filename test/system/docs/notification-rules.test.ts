/** Plays the example at the top of the notification rules. */

import { expect, test } from 'vitest';
import { every, HOUR, MINUTE, START, simulatedCluster, time } from '#test/app/reconcile/history/cluster.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { tableRows } from './page-table.ts';

const PERIODS = { '*/15 * * * *': 15 * MINUTE, '0 * * * *': HOUR, '0 */2 * * *': 2 * HOUR };
const SINKS = ['webhook', 'slack'].map((type) => ({ name: type, type, urlEnv: 'HOOK' }));

const clockOf = (seconds: number) => time(seconds).slice(11, 16);
const secondsOf = (clock: string) => Date.parse(`2026-06-08T${clock}:00Z`) / 1000;

/** Ticks start each run and see its end. One also runs a minute before each message, to show that it is not due sooner. */
function tickTimes(period: number, messages: string): number[] {
  const named = messages.match(/\d\d:\d\d/g).map(secondsOf);
  const first = START + 10 * HOUR - period;
  const slots = every(period, first, Math.ceil((Math.max(...named) - first) / period));
  const times = [
    ...slots.flatMap((slot) => [slot, slot + MINUTE]),
    ...named.flatMap((at) => [at - MINUTE, at]),
  ];
  return [...new Set(times)].sort((a, b) => a - b);
}

test.each(tableRows('notification-rules.md', '| Schedule | Runs that fail'))(
  'if %s fails at %s, the sinks get the messages that the page lists',
  async (cron, failures, toWebhook, toChat) => {
    const cluster = simulatedCluster(
      memberObjects([{ name: 'report', cron, group: '' }], 'shop', '2026-06-08'),
      {
        config: { notifications: { sinks: SINKS } },
        fate: (_nth, _schedule, now) => ({
          outcome: failures.includes(clockOf(now)) ? 'failed' : 'succeeded',
          seconds: 30,
        }),
      },
    );
    const [webhook, chat] = [[], []];
    for (const at of tickTimes(PERIODS[cron], toWebhook + toChat)) {
      await cluster.tickAt(at);
      for (const { body } of cluster.pushed.splice(0)) {
        const { events, text } = JSON.parse(body);
        if (events) webhook.push(`${clockOf(at)} ${events[0].status}`);
        else chat.push(`${clockOf(at)} ${text.startsWith('✅') ? 'recovered' : 'firing'}`);
      }
    }
    expect([webhook.join(', '), chat.join(', ') || 'Nothing']).toEqual([toWebhook, toChat]);
  },
);
