import * as fc from 'fast-check';
import { propertyOptions } from '#test/system/properties/support/effort.ts';

const { seed } = propertyOptions('losses');
const DICE = await fc.sample(fc.noBias(fc.nat(999)), { seed, numRuns: 500 });
/** A repeatable random number in [0, 1). */
export const chance = (index) => DICE[index] / 1000;

const FULL = 8e6;
const EXCLUSION = { 'parameter.excludeDatabases': 'pr_*' };
export const YEAR_PLAN = { retention: 'daily=7,monthly=12', verify: '0 5 * * 0' };

/** Ordinary applications. `dataOn` gives the data of each night. */
export const YEARS = [
  {
    name: 'steady data',
    isQuiet: true,
    most: 20,
    dataOn: (night) => ({ size: FULL * (0.75 + chance(night) / 2) }),
  },
  {
    name: 'weekend dips',
    isQuiet: true,
    most: 40,
    dataOn: (night) => ({ size: [1, 2].includes(night % 7) ? FULL * 0.38 : FULL }),
  },
  {
    name: 'a swinging queue',
    isQuiet: false,
    most: 60,
    dataOn: (night) => ({ size: FULL * (0.12 + chance(night)) }),
  },
  {
    name: 'a monthly purge',
    isQuiet: false,
    most: 40,
    dataOn: (night) => ({ size: FULL * (0.25 + (0.75 * (night % 30)) / 29) }),
  },
  {
    name: 'a slow decline',
    isQuiet: true,
    most: 40,
    dataOn: (night) => ({ size: FULL * 0.96 ** Math.min(25, Math.max(0, night - 31)) }),
  },
  {
    name: 'excluded previews',
    isQuiet: true,
    most: 40,
    annotations: EXCLUSION,
    dataOn: (night) => ({ size: FULL, databases: ['main', `pr_${Math.floor(night / 3)}`] }),
  },
];
