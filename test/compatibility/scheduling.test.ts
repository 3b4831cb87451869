import { describe, expect, test } from 'vitest';
import { type Calendar, slotsOf } from './calendars.ts';
import { missingFacts, released, releasesSince, releasesWith, unpacked } from './interfaces.ts';
import { run } from './recordings.ts';
import { play, type SchedulingRecording } from './scheduling.ts';

/** A situation, the annotation that decides it, and the start of a fact that needs the annotation. */
const CONTROLS = [
  ['a freeze without an end, which is then lifted', 'next-slot', 'starts '],
  [
    'a handed-over CronJob without a calendar, whose time an edit moves to just after its run',
    'next-slot',
    'starts ',
  ],
  ['a busy concurrency group', 'concurrency-group', 'starts '],
  ['a follower whose Plan is still running', 'after', 'starts '],
  ["a follower whose predecessor's successful Job is gone", 'after-result', 'starts '],
  ['a backfill that has started a due slot while ticks were down', 'unrecorded', 'time to live of '],
  ['a night without ticks', 'gaps', 'gaps of '],
];

describe.each(releasesWith('calendars'))('%s', (release) => {
  const calendars: (Calendar & { slots: string })[] = released(`${release}/calendars`);
  // The upgrade guide's step for those who want the earlier rule for clock changes.
  const added = ['0.8.0', '0.9.0'].includes(release) ? { dst: 'clean' } : {};

  test.each(calendars)('calendar %# of $schedule keeps the slots of $cron', async (calendar) => {
    expect(await slotsOf(run, calendar, added)).toBe(calendar.slots);
  });
});

const RECORDINGS = releasesWith('scheduling').flatMap((release) =>
  unpacked(`${release}/scheduling`).map((one: SchedulingRecording) => ({ ...one, release })),
);

/** Releases before 0.12.0 left that day without a run, so only their records count. */
const isMove = ({ situation, release }) =>
  situation === 'a slot that an edit moves into the past' && !releasesSince('0.12.0').includes(release);

test.each(RECORDINGS.filter(isMove))(
  '$release: its record lets a moved slot run once',
  async ({ objects, steps }) => {
    const { facts } = await play(run, objects, steps);
    const starts = Object.values(facts).map((all) => all.find((fact) => fact.startsWith('starts ')));
    expect(starts).toEqual([
      expect.stringMatching(/^starts orders-\d+ for (2027-03-03T09:00:00Z), report-\d+ for \1$/),
      'starts nothing',
      expect.stringMatching(/^starts orders-\d+ for (2027-03-04T09:00:00Z), report-\d+ for \1$/),
    ]);
  },
);

test.each(RECORDINGS.filter((one) => !isMove(one)))(
  '$release: $situation gives the same runs and JSON',
  async ({ objects, steps, facts }) => {
    const current = await play(run, objects, steps);
    expect(missingFacts(facts, current.facts)).toEqual([]);
  },
);

test.each(CONTROLS)('%s ends otherwise without the annotation %s', async (situation, key, fact) => {
  const { objects, steps, facts } = RECORDINGS.findLast((one) => one.situation === situation);
  const renamed = JSON.stringify(objects).replaceAll(`minutehand.dev/${key}`, 'example.com/unknown');
  const current = await play(run, JSON.parse(renamed), steps);
  expect(missingFacts(facts, current.facts)).toContainEqual(expect.stringContaining(`: ${fact}`));
});
