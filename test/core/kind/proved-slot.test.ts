import { describe, expect, test } from 'vitest';
import { latestUnrecordedSlot } from '#core/kind/read-runs.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Run } from '#core/run/phase.ts';
import { formatInstant, instant } from '#core/time/instant.ts';

const ANCHOR = instant(1_781_056_800); // 2026-06-10T02:00:00Z
const SLOT = instant(ANCHOR + 60);

const SCHEDULE = {
  object: { apiVersion: 'batch/v1', kind: 'CronJob', metadata: { name: 'nightly', uid: 'uid-1' } },
  anchor: ANCHOR,
  isRunName: (name: string, slot: number): boolean => name === `nightly-${slot}`,
};

interface Given extends Partial<Omit<Run, 'object'>> {
  readonly name?: string;
  readonly owner?: string;
  readonly mark?: string;
}

function run({ name, owner = 'uid-1', mark, ...more }: Given): Run {
  const slot = more.slot ?? SLOT;
  const annotations = {
    'minutehand.dev/slot': mark ?? formatInstant(slot),
    'minutehand.dev/owner-uid': owner,
  };
  const object: KubeObject = {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: { name: name ?? `nightly-${slot}`, annotations },
  };
  return { object, phase: 'running', phaseText: 'Active', terminating: false, manual: false, slot, ...more };
}

describe('provedSlot: the slot that an existing run proves has fired', () => {
  test.each<readonly [what: string, runs: readonly Run[], slot: number | undefined]>([
    ['is undefined without runs', [], undefined],
    ['is the slot of a run after the anchor', [run({})], SLOT],
    ['is the slot of a finished run', [run({ phase: 'succeeded' })], SLOT],
    [
      'is the newest slot of several runs',
      [run({}), run({ slot: instant(SLOT + 120) }), run({ slot: instant(SLOT + 60) })],
      SLOT + 120,
    ],
    ['ignores a run at the anchor', [run({ slot: ANCHOR })], undefined],
    ['ignores a run before the anchor', [run({ slot: instant(ANCHOR - 60) })], undefined],
    ['ignores a manual run', [run({ manual: true })], undefined],
    ['ignores an unfinished run that is being deleted', [run({ terminating: true })], undefined],
    [
      'is the slot of a finished run that is being deleted',
      [run({ terminating: true, phase: 'failed' })],
      SLOT,
    ],
    ['ignores a run of another schedule', [run({ owner: 'uid-0' })], undefined],
    ['ignores a run whose annotation names another slot', [run({ mark: formatInstant(ANCHOR) })], undefined],
    ['ignores a run whose name does not match its slot', [run({ name: 'nightly-1' })], undefined],
  ])('%s', (_what, runs, slot) => {
    expect(latestUnrecordedSlot(SCHEDULE, runs)).toBe(slot);
  });
});
