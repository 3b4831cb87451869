import { expect, test } from 'vitest';
import { mayBeHalfRestored, withRestore } from '#backups/restore/past-restores.ts';
import { chooseBackup, unresolvedLosses } from '#backups/restore/restore-choice.ts';
import { Series, TERMINATING } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { at } from '#test/support/given-tick.ts';

const timeOf = (hour) => `2027-03-01T0${hour}:00:00Z`;

test.each([
  [[1], 1, [1]],
  [[2], 1, [1, 2]],
  [[0, 1, 2, 3, 4, 5, 6, 7, 8], 9, [0, 2, 3, 4, 5, 6, 7, 8, 9]],
])('a Backup with restores at the hours %j and then at %i records %j', (earlier, hour, expected) => {
  const backup = { metadata: { annotations: { 'minutehand.dev/restored-at': earlier.map(timeOf).join() } } };
  expect(withRestore(backup, { startedAt: at(timeOf(hour)) })).toBe(expected.map(timeOf).join());
});

test.each([
  [-1, false],
  [0, true],
])('a Backup from %i s after the start of a failed restore may be half restored: %s', (takenAt, expected) => {
  expect(mayBeHalfRestored({ takenAt }, [{ startedAt: 0, hasFailed: true }])).toBe(expected);
});

test.each([
  ['live.db', 1],
  ['copy.db', 0],
])('a restore into %s counts as %i restores of a Plan of live.db', (path, count) => {
  const series = new Series({ 'parameter.path': 'live.db' })
    .nights(1)
    .restore(0, 'Succeeded', { options: { parameters: { path } } });
  expect(series.judge().restores).toHaveLength(count);
});

test.each([
  [{}, 1],
  [{ name: 'other' }, 0],
  [{ kind: 'Deployment' }, 0],
  [{ apiGroup: 'example.com' }, 0],
])('a restore into the application with %j counts as %i of its restores', (difference, count) => {
  const series = new Series().nights(1);
  const targetApplicationRef = { ...series.plan.spec.applicationRef, ...difference };
  expect(series.restore(0, 'Succeeded', { targetApplicationRef }).judge().restores).toHaveLength(count);
});

const collapsed = () => new Series().nights(1).nights(1, { size: 10_000 });

test.each([
  ['nothing', 1, collapsed()],
  ['a restore', 0, collapsed().restore(0)],
  ['a failed restore', 1, collapsed().restore(0, 'Failed')],
  ['a recovery', 0, collapsed().nights(1)],
  [
    'a restore, a small Backup and a failed restore',
    1,
    collapsed().restore(0).nights(1, { size: 10_000 }).restore(0, 'Failed'),
  ],
])('a collapse that is followed by %s leaves %i unresolved losses', (_title, count, { plan, input }) => {
  expect(unresolvedLosses(plan, input)).toHaveLength(count);
});

test('a Backup from the second in which the first restore after a rebuild starts is not good, and is kept to undo it', () => {
  const series = new Series({ retention: 'latest=1' }).nights(1).rebuild().restore(0).add('same-second', {});
  expect(series.judge().verdicts[0]).toMatchObject({
    verdict: 'after-rebuild',
    keptFor: expect.arrayContaining(['restore']),
  });
});

test('a restore from the second of the last small Backup resolves the loss', () => {
  const { plan, input } = collapsed().restore(0).add('same-second', { size: 10_000 });
  expect(unresolvedLosses(plan, input)).toEqual([]);
});

test('a Backup from the second in which an older one is restored is not chosen without a question', () => {
  const { plan, input } = new Series().nights(1).restore(0).add('same-second', {});
  expect(chooseBackup(plan, input, {}).candidates).toHaveLength(2);
});

test.each([
  [{ metadata: TERMINATING }, 1],
  [{ metadata: TERMINATING, status: { phase: 'Failed' } }, 1],
  [{ metadata: { namespace: 'books' } }, 0],
  [{ status: { phase: 'Running' } }, 0],
  [{ status: { phase: 'Paused' } }, 0],
  [{ spec: { targetApplicationRef: { kind: 'StatefulSet', name: 'wiki' } } }, 0],
])('a RestoreJob that is changed by %j counts as %i past restores', (patch, count) => {
  const series = new Series().nights(1).restore(0);
  series.restores = [mergePatched(series.restores[0], patch)];
  expect(series.judge().restores).toHaveLength(count);
});
