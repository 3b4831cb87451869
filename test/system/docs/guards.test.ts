/** Checks the changes in the example at the top of the page about guards. */

import { expect, test } from 'vitest';
import { cronJob, list, TEMPLATE } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { tableRows } from './page-table.ts';

const DIFF = 'diff -f head.json --base base.json --now 2027-03-02T12:00:00Z --fail-on recommended -o json';

function report(spec = {}, name = 'report'): string {
  const metadata = { namespace: 'shop', uid: undefined, creationTimestamp: undefined };
  return list(cronJob(name, { metadata, spec: { schedule: '15 22 * * *', timeZone: 'Etc/UTC', ...spec } }));
}

const NEW_IMAGE = JSON.parse(JSON.stringify(TEMPLATE).replace('busybox:1.37', 'busybox:1.38'));
const HEADS = {
  'Updates the image': report({ jobTemplate: NEW_IMAGE }),
  'Suspends the CronJob': report({ suspend: true }),
  'Renames the CronJob': report({}, 'daily-report'),
};

test.each(tableRows('guards.md', '| The change | Result'))('%s: %s', async (change, result) => {
  const head = HEADS[change] ?? report({ schedule: change.replace('Sets the schedule to ', '') });
  const cwd = await temporaryFolder({ 'base.json': report(), 'head.json': head });
  const { code, stdout } = await runMinutehand(DIFF.split(' '), { cwd });
  const guards = JSON.parse(stdout).tripped.map(({ guard }) => guard);
  expect(code === 0 ? 'Passes' : `Fails with ${guards.join(' and ')}`).toBe(result);
});
