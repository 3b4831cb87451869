/** `MINUTEHAND_TEST=long` (`npm run test:long`) runs every case instead of a sample. */
export const IS_LONG = process.env['MINUTEHAND_TEST'] === 'long';

/** The multiplier for the number of runs of randomised tests. */
export const RANDOM_FACTOR = IS_LONG ? 20 : 1;
