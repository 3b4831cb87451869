/** `MINUTEHAND_TEST=long` (`npm run test:long`) plays whole matrices, and searches with new seeds. */
export const IS_LONG = process.env['MINUTEHAND_TEST'] === 'long';

/** The cases that every run has, and in a long run also their repetitions: further versions, seeds or cells. */
export function withRepetitions<Case>(cases: readonly Case[], repetitions: readonly Case[]): readonly Case[] {
  return IS_LONG ? [...cases, ...repetitions] : cases;
}

/** The multiplier for the number of runs of randomised tests. */
export const RANDOM_FACTOR = IS_LONG ? 20 : 1;
