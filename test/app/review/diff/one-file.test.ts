/** `diff --base cluster` of a file that has only some of the cluster's schedules. */
import { expect, test } from 'vitest';
import { installation } from '#test/support/installation.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';

const job = (name: string, spec: object, annotations = {}) =>
  cronJob(name, { metadata: { namespace: 'shop', annotations }, spec: { timeZone: 'Etc/UTC', ...spec } });
const extract = (hour: number) =>
  job('extract', { schedule: `0 ${hour} * * *`, startingDeadlineSeconds: 300 });
const LOAD = job(
  'load',
  { schedule: '0 4 * * *', suspend: true },
  { 'minutehand.dev/scheduler': 'minutehand', 'minutehand.dev/after': 'extract' },
);
const SITE = [...installation({ cronJob: 'manage' }), extract(3), LOAD];

const diffOf = (head: object, flags = '') =>
  runOnFakeCluster(`diff -f head.json --base cluster --fail-on likely-mistake${flags}`, SITE, {
    files: { 'head.json': list(head) },
  });

test.each([
  [5, 3, true],
  [2, 0, false],
])('a predecessor that moves to %i:00 exits with %i', async (hour, exitCode, isWarned) => {
  const { code, stdout } = await diffOf(extract(hour));
  expect([code, stdout.includes('likely-mistake: CronJob shop/load')], stdout).toEqual([exitCode, isWarned]);
});

test.each([
  ['minutehand', true],
  ['shop', false],
])('with -n %s, a warning that the manifest is left out is %s', async (namespace, isWarned) => {
  const { stderr } = await diffOf(extract(2), ` -n ${namespace}`);
  expect(stderr.includes('no manifest was compared'), stderr).toBe(isWarned);
});
