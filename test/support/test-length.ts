/** `MINUTEHAND_TEST=long` (`npm run test:long`) plays whole matrices, and searches with new seeds. */
export const IS_LONG = process.env['MINUTEHAND_TEST'] === 'long';

/** `MINUTEHAND_TEST=sample` (`.ci/run`) leaves out a part of the slowest tests. See sample.ts. */
export const IS_SAMPLE = process.env['MINUTEHAND_TEST'] === 'sample';

/** The multiplier for the number of runs of randomised tests. */
export const RANDOM_FACTOR = IS_LONG ? 20 : 1;
