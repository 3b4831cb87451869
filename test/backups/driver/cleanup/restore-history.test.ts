import { expect, test } from 'vitest';
import { planFinishedRestore } from '#backups/driver/cleanup/restore-history.ts';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import { orderOf, RESTORE_ORDER } from '#backups/driver/order/order.ts';
import { backup, GROUP, inputOf, restoreJob } from '#test/backups/driver/support/given.ts';
import { Series, TERMINATING } from '#test/backups/support/series.ts';

/** Returns the positions of the RestoreJobs that a tick deletes, with a history limit of 1. */
function pruned(phases, { change = undefined, ...options } = {}) {
  const series = new Series({ 'restore-history-limit': '1' }).nights(1);
  for (const phase of phases.split(' ')) {
    const { metadata, status } = series.restore(0, phase).restores.at(-1);
    const { name } = metadata;
    const record = JSON.stringify({ name, uid: name, phase, plan: 'db' });
    Object.assign(metadata, { uid: name, annotations: { 'minutehand.dev/record': record } });
    status.completedAt = series.time;
  }
  change?.(series);
  const plans = JOB_DRIVER.works(inputOf({ objects: series.objects, now: series.time, ...options }));
  const deleting = plans.filter(({ steps }) => steps.some(({ verb }) => verb === 'delete'));
  return deleting.map(({ source }) => series.restores.indexOf(source.object));
}

test.each([
  ['Succeeded', []],
  ['Succeeded Succeeded Succeeded', [0, 1]],
  ['Succeeded Pending', []],
  ['Succeeded Paused', []],
  ['Succeeded Running', []],
  ['Succeeded Failed', [0]],
  ['Failed Failed', []],
  ['Failed Succeeded', [0]],
  ['Succeeded Failed Failed', [0]],
  ['Failed Succeeded Failed', [0, 1]],
])('of the restores "%s", oldest first, a limit of 1 deletes %j', (phases, expected) => {
  expect(pruned(phases)).toEqual(expected);
});

test.each([
  ['the driver only observes', { writer: 'observe' }],
  ['Backups are unreadable', { unreadable: [`${GROUP}/Backup`] }],
  ['Plans are unreadable', { unreadable: [`${GROUP}/Plan`] }],
  ['the Plan has no limit', { change: (s) => s.patch(s.plan, 'metadata', { annotations: {} }) }],
  ['the newer one is terminating', { change: (s) => s.patch(s.restores[1], 'metadata', TERMINATING) }],
  [
    'the newer one is in another namespace',
    { change: (s) => s.patch(s.restores[1], 'metadata', { namespace: 'books' }) },
  ],
  ['the older one has no record', { change: (s) => s.patch(s.restores[0], 'metadata', { annotations: {} }) }],
])('neither of two restores is deleted if %s', (_title, options) => {
  expect(pruned('Succeeded Succeeded', options)).toEqual([]);
});

test('a RestoreJob is recorded on its Backup before it is pruned, so that it cannot run again', () => {
  const object = restoreJob({ phase: 'Succeeded' });
  const input = inputOf({ objects: [object, backup()] });
  const { steps } = planFinishedRestore(orderOf(RESTORE_ORDER, { object }, input), {}, true, input);
  expect(steps.map(({ verb, change }) => `${verb} ${change.key.kind}`)).toEqual([
    'annotate Backup',
    'delete RestoreJob',
  ]);
});

test('of two restores that ended in one second, the first by name is deleted', () => {
  const change = (s) => s.patch(s.restores[0], 'status', { completedAt: s.time });
  expect(pruned('Succeeded Succeeded', { change })).toEqual([0]);
});

test('a restore without a completion time is as old as its object', () => {
  const change = (s) =>
    s
      .patch(s.restores[1], 'status', { completedAt: undefined })
      .patch(s.restores[1], 'metadata', { creationTimestamp: '2027-01-01T00:00:00Z' });
  expect(pruned('Succeeded Succeeded', { change })).toEqual([1]);
});
