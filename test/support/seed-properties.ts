import fc from 'fast-check';

// This file does not import test-length.ts, because a long run selects the slow files that depend on that one.
const isLong = process.env['MINUTEHAND_TEST'] === 'long';

// npm test is reproducible. npm run test:long searches with new seeds.
if (!isLong) fc.configureGlobal({ seed: Number(process.env['MINUTEHAND_SEED'] ?? 20_260_610) });
