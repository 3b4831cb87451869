/** `--follow` on a kubelet that ends its answers early. */

import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import type { LogResult, Store } from '#store/port.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { at } from '#test/support/given-tick.ts';
import { memberObjects } from '#test/support/group-members.ts';
import { runOnStore } from '#test/support/run-on-store.ts';

const NOW = '2027-03-02T03:10:10Z';
const NO_WATCHER = 'failed to create fsnotify watcher: too many open files';
const RUNNING = { state: { running: {} } };
const FAILED = { state: { terminated: { exitCode: 1 } } };
const READ: LogResult = { state: 'read', text: '' };

/** What happens after each followed request. The Job fails with the last one. */
interface Change {
  /** Appended to the log. */
  readonly writes?: string;
  /** The log of the attempt that starts then. */
  readonly restartsWith?: string;
  readonly isPodDeleted?: true;
  /** The pod's status does not show the container's end. */
  readonly staysRunning?: true;
}

interface Story {
  readonly log: string;
  readonly changes: readonly Change[];
  /** How each followed answer ends. Default: with the kubelet's error. */
  readonly ending?: 'quietly' | 'broken';
  /** Appended after the Job has failed. */
  readonly lastWords?: string;
  readonly flags?: string;
}

function podOf(job: KubeObject, status: JsonObject): KubeObject {
  const labels = { [JOB_NAME_LABEL]: job.metadata.name };
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'p0', namespace: 'shop', labels, ownerReferences: [controllerReference(job)] },
    spec: { containers: [{ name: 'main', image: 'app:1' }] },
    status: { phase: 'Running', containerStatuses: [{ name: 'main', ...status }] },
  };
}

/** Each line is a second after the one before it, and each attempt a minute. */
function entriesOf(log: string, attempt: number) {
  const texts = log.match(/.*\n|.+/g) ?? [];
  return texts.map((text, place) => ({ time: instant(at(NOW) + attempt * 60 + place), text }));
}

async function follow({ log, changes, ending, lastWords, flags = '' }: Story) {
  const [schedule, job] = memberObjects([{ name: 'report', cron: '0 3 * * *', run: { at: '03:00' } }]);
  const store = memoryStore({ objects: [schedule, job, podOf(job, RUNNING)], now: at(NOW) });
  const attempts = [log];
  const pending = [...changes];

  function change({ writes = '', restartsWith, isPodDeleted, staysRunning }: Change): void {
    attempts[attempts.length - 1] += writes;
    if (restartsWith !== undefined) attempts.push(restartsWith);
    const isOver = pending.length === 0;
    const pod = podOf(job, {
      ...(isOver && !staysRunning ? FAILED : RUNNING),
      restartCount: attempts.length - 1,
    });
    store.edit(keyOf(pod), (stored) => ({ ...stored, status: pod.status }));
    if (isOver)
      store.edit(keyOf(job), (one) => ({
        ...one,
        status: { conditions: [{ type: 'Failed', status: 'True' }] },
      }));
    if (!isPodDeleted) return;
    store.remove(keyOf(pod));
    attempts.length = 0;
  }

  const streamLog: Store['streamLog'] = async ({ isPrevious }, { tailLines, since = 0, follow, onPiece }) => {
    const attempt = attempts.length - (isPrevious ? 2 : 1);
    if (attempt < 0) return { state: 'gone' };
    const entries = entriesOf(attempts[attempt], attempt);
    const tail = entries.slice(Math.max(0, entries.length - (tailLines ?? Infinity)));
    for (const { time, text } of tail) if (time >= since) await onPiece(`${formatInstant(time)} ${text}`);
    if (!follow) return READ;
    if (ending === undefined) await onPiece(NO_WATCHER);
    change(pending.shift() ?? { writes: lastWords, staysRunning: true });
    return ending === 'broken' ? { state: 'failed', message: 'connection reset' } : READ;
  };
  return runOnStore(`logs cj/report --follow ${flags}`.trim(), { ...store, streamLog }, NOW);
}

const FATAL = { writes: 'FATAL\n' };

test.concurrent.each<[string, Story, string]>([
  ["the kubelet's error", { log: 'a\n', changes: [FATAL] }, 'a\nFATAL\n'],
  ['a quiet end', { log: 'a\n', changes: [FATAL], ending: 'quietly' }, 'a\nFATAL\n'],
  ['a broken connection', { log: 'a\nb', changes: [FATAL], ending: 'broken' }, 'a\nbFATAL\n'],
  ['two errors', { log: 'a\n', changes: [{ writes: 'a\n' }, FATAL] }, 'a\na\nFATAL\n'],
  ['an error in an empty log', { log: '', changes: [FATAL] }, 'FATAL\n'],
  ['an error within a line', { log: 'a', changes: [{ writes: 'b' }] }, 'ab\n'],
  [
    'an error and --tail 1',
    { log: 'a\nb\n', changes: [{ writes: 'c\nd\n' }], flags: '--tail 1' },
    'b\nc\nd\n',
  ],
  ['an error and --tail 0', { log: 'a\nb\n', changes: [{ writes: 'c\nd\n' }], flags: '--tail 0' }, 'c\nd\n'],
  [
    'an error in an empty log and --tail 1',
    { log: '', changes: [{ writes: 'a\nb\n' }], flags: '--tail 1' },
    'a\nb\n',
  ],
  [
    'an error and a restart',
    { log: 'a\n', changes: [{ ...FATAL, restartsWith: 'a\n' }, FATAL] },
    'a\nFATAL\na\nFATAL\n',
  ],
  [
    'an error and a Job that ends before its pod',
    { log: 'a\n', changes: [{ staysRunning: true }], lastWords: 'FATAL\n' },
    'a\nFATAL\n',
  ],
  [
    'a last line without an end, and a deleted pod',
    { log: 'a\nb', changes: [{ isPodDeleted: true }], ending: 'quietly' },
    'a\nb\n',
  ],
])('after %s, --follow prints each line of the job once, and no warning', async (_title, story, stdout) => {
  expect(await follow(story)).toEqual({ code: 0, stdout, stderr: expect.not.stringContaining('warning') });
});

test.concurrent("the kubelet's repeated error is one note", async () => {
  const { stderr } = await follow({ log: 'a\n', changes: [{}, FATAL] });
  expect(stderr.match(/.*fsnotify.*/g)).toEqual([
    `note: the log of the container main in the pod p0 was interrupted, and is read again: ${NO_WATCHER}`,
  ]);
});

test.concurrent("a pod that is deleted after the kubelet's error gives a warning", async () => {
  const result = await follow({ log: 'a\n', changes: [{ ...FATAL, isPodDeleted: true }] });
  expect(result).toMatchObject({
    stdout: 'a\n',
    stderr: expect.stringMatching(/warning: .* no longer exists/),
  });
});
