/** `npm run test:long -- [PART...]`. Without a name, all parts run. */

import { randomInt } from 'node:crypto';
import { createVitest } from 'vitest/node';
import { CONFIG, relatedFiles, withoutRepeats } from './long-selection.ts';
import { LONG_PARTS } from './stages.ts';
import { SEED } from './support/seed.ts';

const parts = process.argv.slice(2);
const unknown = parts.find((part) => !LONG_PARTS.has(part));
if (unknown !== undefined) {
  console.error(`unknown part ${unknown}: use ${[...LONG_PARTS.keys()].join(', ')}`);
  process.exit(64);
}

const hasNewPrograms = process.env['MINUTEHAND_TEST_NEWEST'] === 'true';
const givenSeed = process.env['MINUTEHAND_SEED'];
const seed = String(hasNewPrograms && !givenSeed ? randomInt(2 ** 31) : SEED);
console.log(`This run uses MINUTEHAND_SEED=${seed}.`);
Object.assign(process.env, { MINUTEHAND_TEST: 'long', MINUTEHAND_SEED: seed });

const related = relatedFiles({ hasNewSeed: hasNewPrograms || Boolean(givenSeed), hasNewPrograms });
const vitest = await createVitest({ config: CONFIG, project: parts, related, watch: false });
try {
  await vitest.standalone();
  const files = await vitest.getRelevantTestSpecifications();
  if (files.length === 0) throw new Error('the parts have no tests');
  // With other versions of the programs, no test is a repeat.
  await vitest.runTestSpecifications(hasNewPrograms ? files : await withoutRepeats(files), true);
} finally {
  await vitest.close();
}
if (process.exitCode)
  console.error(`To repeat one file: MINUTEHAND_SEED=${seed} MINUTEHAND_TEST=long npm run test:all -- PATH`);
