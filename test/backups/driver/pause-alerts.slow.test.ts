import { expect, test } from 'vitest';
import { WatchedCluster } from './support/watched-site.ts';

/** The Plan backs up on January 2, and then gets the annotations. Returns the days of January with a message. */
async function january(annotations, remindSeconds = 86_400, edits = {}) {
  const site = new WatchedCluster({ retention: 'daily=2' });
  site.policy = { ...site.policy, remindSeconds };
  await site.night();
  site.annotate(site.first('Plan'), annotations);
  // Objects in memory have no time of an edit, so the history must see it before the next slot, as a tick would.
  await site.notify();
  const days = [];
  for (let day = 3; day <= 20; day++) {
    const known = site.messages.length;
    site.annotate(site.first('Plan'), edits[day] ?? {});
    await site.night();
    site.now += 3600 - (site.now % 3600);
    await site.notify();
    if (site.messages.length > known) days.push(day);
  }
  return { site, days };
}

test.each([
  [{ suspend: 'true', mute: 'true' }, []],
  [{ suspend: 'true', mute: '2026-01-15T00:00:00Z' }, [15]],
  [{ except: '2026-01-03..2026-01-09' }, []],
  [{ except: '2026-01-03..2026-01-12' }, [10]],
  [{ except: '2026-01-03..2026-03-01' }, [10, 17]],
  [{ except: '* * * * 0,6' }, []],
  [{ cron: '0 0 5 * *', except: '2026-01-05' }, []],
  [{ cron: '0 0 5 * *', except: '2026-01-03..2026-03-01' }, [12, 19]],
  [{ cron: '0 0 B#3 * *', except: '2026-01-03..2026-01-14' }, []],
  [{ cron: '0 0 B#3 * *', except: '2026-01-03..2026-03-01' }, [12, 19]],
  [{ cron: '0 0 25 * *', suspend: 'true' }, [9, 16]],
])('a Plan with %j is reported on the days %j', async (annotations, expected) => {
  expect((await january(annotations)).days).toEqual(expected);
});

test('a suspended Plan is reported weekly with the command that resumes it, and keeps its health', async () => {
  const { site, days } = await january({ suspend: 'true' });
  expect(days).toEqual([9, 16]);
  expect(site.messages[0].split('\n')).toEqual([
    '⚠️ *Minutehand: 1 schedule paused for over a week*',
    expect.stringMatching(
      /^`Plan shop.nightly` is paused: `it has been suspended since 2026-01-02T.*run minutehand resume plan.nightly -n shop`$/,
    ),
  ]);
  expect((await site.health()).state).toBe('suspended');
});

test('without reminders, a suspension is reported once', async () => {
  expect((await january({ suspend: 'true' }, Infinity)).days).toEqual([9]);
});

test('one backup between two suspensions starts the week again', async () => {
  const edits = { 8: { suspend: 'false' }, 9: { suspend: 'true' } };
  expect((await january({ suspend: 'true' }, 86_400, edits)).days).toEqual([16]);
});
