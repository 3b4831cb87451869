import { expect, test } from 'vitest';
import { haveChangedNothing, isAwaitingPod } from '#backups/restore/restore-pods.ts';

const ended = (message: string) => ({ terminated: { exitCode: 1, message } });
const pod = (phase: string, download: object, restore: object = { waiting: {} }) => ({
  status: {
    phase,
    initContainerStatuses: [{ name: 'download', state: download }],
    containerStatuses: [{ name: 'restore', state: restore }],
  },
});
const PODS = {
  unscheduled: { status: { phase: 'Pending' } },
  downloading: pod('Pending', { running: {} }),
  'stopped in its download': pod('Failed', ended('')),
  restoring: pod('Running', ended(''), { running: {} }),
  'rolled back': pod('Failed', ended(''), ended('outcome: unchanged\n')),
  killed: pod('Failed', ended(''), ended('')),
  finished: pod('Succeeded', ended(''), ended('outcome: restored\n')),
};

test.each([
  [[], true, true],
  [['unscheduled'], true, true],
  [['downloading'], true, true],
  [['stopped in its download'], false, true],
  [['restoring'], false, false],
  [['rolled back'], false, true],
  [['killed', 'unscheduled'], true, false],
  [['restoring', 'unscheduled'], false, false],
  [['finished'], false, false],
])(
  'with the pods %j, a deletion interrupts nothing: %s; nothing has changed: %s',
  (names, isAwaiting, isUnchanged) => {
    const pods = names.map((name) => PODS[name]);
    expect([isAwaitingPod(pods, pods), haveChangedNothing(pods)]).toEqual([isAwaiting, isUnchanged]);
  },
);

test('a restore whose pod has been removed is not taken for one that waits', () => {
  expect(isAwaitingPod([], [PODS.finished])).toBe(false);
});
