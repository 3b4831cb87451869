import { describe, expect, test } from 'vitest';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import { POD_SIMULATOR } from '#schedules/managed-job/pod-simulator.ts';
import { at } from '#test/support/given-tick.ts';

const FROM = at('2026-06-10T08:00:00Z');
const FAILED = { exitCode: 7 };

function podOf(spec: JsonObject): KubeObject {
  const metadata = { name: 'p', namespace: 'work', uid: 'uid-p', creationTimestamp: '2026-06-10T08:00:00Z' };
  const pod = { apiVersion: 'v1', kind: 'Pod', metadata, spec: { containers: [{ name: 'main' }], ...spec } };
  return POD_SIMULATOR.begun(pod, FROM);
}

function firstStatus({ status }: KubeObject): unknown {
  return (status as { readonly containerStatuses: readonly unknown[] }).containerStatuses[0];
}

describe('a simulated container that fails with OnFailure', () => {
  const failed = POD_SIMULATOR.failed(podOf({ restartPolicy: 'OnFailure' }), instant(FROM + 50), FAILED);

  test('waits in CrashLoopBackOff and is not yet counted as restarted', () => {
    expect(failed && firstStatus(failed)).toEqual({
      name: 'main',
      ready: false,
      restartCount: 0,
      state: { waiting: { reason: 'CrashLoopBackOff' } },
      lastState: { terminated: { exitCode: 7, finishedAt: '2026-06-10T08:00:50Z' } },
    });
    expect(failed && POD_SIMULATOR.read(failed)).toMatchObject({
      phase: 'running',
      restarts: 0,
      restartsAt: FROM + 60,
    });
  });

  test('is counted as restarted once it runs again', () => {
    const again = failed && POD_SIMULATOR.restarted(failed, instant(FROM + 60));
    expect(again && firstStatus(again)).toEqual({
      name: 'main',
      ready: true,
      restartCount: 1,
      state: { running: { startedAt: '2026-06-10T08:01:00Z' } },
    });
    expect(again && POD_SIMULATOR.read(again)).toMatchObject({ restarts: 1, runsSince: FROM + 60 });
  });

  test('restarts with a doubling delay of at most five minutes', () => {
    let pod = podOf({ restartPolicy: 'OnFailure' });
    const delays = Array.from({ length: 8 }, (_, turn) => {
      const now = instant(FROM + turn * 1000);
      const waiting = POD_SIMULATOR.failed(pod, now, FAILED) ?? pod;
      const { restartsAt = now } = POD_SIMULATOR.read(waiting);
      pod = POD_SIMULATOR.restarted(waiting, restartsAt);
      return restartsAt - now;
    });
    expect(delays).toEqual([10, 20, 40, 80, 160, 300, 300, 300]);
  });
});

test.each([
  ['with the restart policy Never', { restartPolicy: 'Never' }, FAILED],
  ['after a success', { restartPolicy: 'OnFailure' }, { exitCode: 0 }],
  ['after a disruption', { restartPolicy: 'OnFailure' }, { exitCode: 143, disrupted: true }],
] as const)('a simulated container is not restarted %s', (_, spec, end) => {
  expect(POD_SIMULATOR.failed(podOf(spec), FROM, end)).toBeUndefined();
});

test('a simulated disruption is distinguished from a failure with the same exit code', () => {
  const ended = (disrupted: boolean) =>
    POD_SIMULATOR.read(
      POD_SIMULATOR.ended(podOf({ restartPolicy: 'Never' }), FROM, {
        exitCode: 143,
        ...(disrupted ? { disrupted: true } : {}),
      }),
    );
  expect(ended(true)).toMatchObject({ phase: 'failed', exitCode: 143, disrupted: true });
  expect(ended(false)).toMatchObject({ phase: 'failed', exitCode: 143 });
  expect(ended(false).disrupted).toBeUndefined();
});

test.each([
  ['an Indexed Job', { completionMode: 'Indexed', completions: 3 }, 3],
  ['an Indexed Job with zero completions', { completionMode: 'Indexed', completions: 0 }, 0],
  ['a Job without indexes', { completions: 3 }, 0],
  ['a work queue', { parallelism: 3 }, 0],
  ['an invalid spec', { completionMode: 'Indexed', completions: '3' }, Number.POSITIVE_INFINITY],
] as const)('the simulation computes the number of possible indexes for %s', (_, spec, wanted) => {
  const metadata = { name: 'j', namespace: 'work', uid: 'uid-j' };
  expect(POD_SIMULATOR.places({ apiVersion: 'batch/v1', kind: 'Job', metadata, spec })).toBe(wanted);
});
