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
const IN_GROUP = { 'minutehand.dev/scheduler': 'minutehand', 'minutehand.dev/concurrency-group': 'database' };
const vacuum = (hour: number) => job('vacuum', { schedule: `0 ${hour} * * *`, suspend: true }, IN_GROUP);
const REPORT = job(
  'report',
  { schedule: '10 8 * * *', suspend: true, startingDeadlineSeconds: 300 },
  IN_GROUP,
);
const SITE = [...installation({ cronJob: 'manage' }), extract(3), LOAD, vacuum(6), REPORT];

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
  [8, true],
  [5, false],
])(
  "when a group's member moves to %i:00, a warning about another member's deadline is %s",
  async (hour, isWarned) => {
    const { stdout } = await diffOf(vacuum(hour));
    expect(/affected +CronJob shop\/report\s+warning +DeadlineTooShort/.test(stdout), stdout).toBe(isWarned);
  },
);

test.each([
  ['minutehand', true],
  ['shop', false],
])('with -n %s, a warning that the manifest is left out is %s', async (namespace, isWarned) => {
  const { stderr } = await diffOf(extract(2), ` -n ${namespace}`);
  expect(stderr.includes('no manifest was compared'), stderr).toBe(isWarned);
});
