import fc from 'fast-check';

// This file does not import test-length.ts, because a long run selects the slow files that depend on that one.
const isLong = process.env['MINUTEHAND_TEST'] === 'long';

// npm test is reproducible. npm run test:long searches with new seeds, unless it is given the seed of a failure.
const seed = process.env['MINUTEHAND_SEED'] ?? (isLong ? undefined : 20_260_610);
if (seed !== undefined) fc.configureGlobal({ seed: Number(seed) });
