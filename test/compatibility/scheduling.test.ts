import { describe, expect, test } from 'vitest';
import { type Calendar, slotsOf } from './calendars.ts';
import { missingFacts, released, releasesSince, unpacked } from './interfaces.ts';
import { run } from './recordings.ts';
import { play, type SchedulingRecording } from './scheduling.ts';

/** A situation, the annotation that decides it, and the first release that has recorded it. */
const CONTROLS = [
  ['a slot that an edit moves into the past', 'next-slot', '0.8.0'],
  ['a busy concurrency group', 'concurrency-group', '0.8.0'],
  ['a follower whose Plan is still running', 'after', '0.9.0'],
];

describe.each(releasesSince('0.8.0'))('%s', (release) => {
  const calendars: (Calendar & { slots: string })[] = released(`${release}/calendars`);
  const recordings: SchedulingRecording[] = unpacked(`${release}/scheduling`);

  test.each(calendars)('calendar %# of $schedule keeps the slots of $cron', async (calendar) => {
    expect(await slotsOf(run, calendar)).toBe(calendar.slots);
  });

  test.each(recordings)('$situation gives the same runs and JSON', async ({ objects, steps, facts }) => {
    const current = await play(run, objects, steps);
    expect(missingFacts(facts, current.facts)).toEqual([]);
  });

  const controls = CONTROLS.filter(([, , since]) => releasesSince(since).includes(release));

  test.each(controls)('%s gives other runs without the annotation %s', async (situation, key) => {
    const { objects, steps, facts } = recordings.find((one) => one.situation === situation);
    const renamed = JSON.stringify(objects).replaceAll(`minutehand.dev/${key}`, 'example.com/unknown');
    const current = await play(run, JSON.parse(renamed), steps);
    expect(missingFacts(facts, current.facts)).toContainEqual(expect.stringContaining(': starts '));
  });
});
