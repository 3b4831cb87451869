import { expect, test } from 'vitest';
import { SEED } from '#test/support/seed.ts';
import { IS_LONG, RANDOM_FACTOR, TIMEOUT_FACTOR } from '#test/support/test-length.ts';
import { TIMEOUT_MS } from './support/effort.ts';
import { choicesOf } from './support/slots/choices.ts';
import { History } from './support/slots/history.ts';

const HISTORIES = IS_LONG ? 100 * RANDOM_FACTOR : 20;

const EXPECTED_EVENTS = [
  ...['move', 'exclude', 'pause', 'resume', 'outage', 'killed tick', 'expiry', 'slot without a run'],
  ...['tick starts', 'late start', 'backfill starts', 'run starts', 'follower starts'],
  ...['rule', 'skipped time starts', 'second pass starts', 'second pass is no slot'],
  ...['success is left out', 'repeat starts'],
];

test.each([
  ['slots that passed in an outage before the first stored history are not recorded as failed', 20_261_449],
  ['a business day that a new holiday moves into the past starts in place of the coming one', 20_260_881],
  ['a Plan starts the second pass of a time that a change to the clean rule makes a slot', 20_260_951],
  ["a predecessor's run at its old time counts for the excluded slot at its new time", 20_261_262],
])('%s', async (_what, seed) => {
  const history = new History(await choicesOf(seed));
  await history.play();
  expect(history.breaches, history.log.join('\n')).toEqual([]);
});

test(
  `in ${HISTORIES} random histories, no slot runs twice, too early or out of turn, and none vanishes`,
  async () => {
    const events = new Set<string>();
    // A history with the seed N is the first one of a run with MINUTEHAND_SEED=N.
    for (let seed = SEED; seed < SEED + HISTORIES; seed += 1) {
      const history = new History(await choicesOf(seed));
      await history.play();
      expect(history.breaches, `seed ${seed}\n${history.log.join('\n')}`).toEqual([]);
      for (const event of history.events) events.add(event);
    }
    expect([...events]).toEqual(expect.arrayContaining(EXPECTED_EVENTS));
  },
  // A history takes about a second of CPU time, and a long run shares the cores with the other properties.
  TIMEOUT_MS * TIMEOUT_FACTOR,
);
