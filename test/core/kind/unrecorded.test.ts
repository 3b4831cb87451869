import { expect, test } from 'vitest';
import { leftoverUnrecordedRuns, removeLeftoverMarkers } from '#core/kind/unrecorded.ts';
import { UNRECORDED_ANNOTATION } from '#core/object/annotations.ts';
import { snapshotSchedule } from '#schedules/snapshot-schedule/index.ts';
import { runOf } from '#test/core/run/run-of.ts';

const marked = (annotations, fields) =>
  runOf('a', {
    object: { apiVersion: 'test/v1', kind: 'Run', metadata: { name: 'a', annotations } },
    ...fields,
  });

test.each([
  [{ slot: 0 }, 1],
  [{ slot: 60 }, 0],
  [{ slot: 0, terminating: true }, 0],
])('while the slot 60 is due, an unrecorded run with %j gets %i releases', (fields, count) => {
  expect(leftoverUnrecordedRuns([marked({ [UNRECORDED_ANNOTATION]: 'true' }, fields)], 60)).toHaveLength(
    count,
  );
});

test.each([
  [{ phase: 'succeeded' }, 1],
  [{ phase: 'running' }, 0],
  [{ phase: 'succeeded', terminating: true }, 0],
])('a Snapshot with %j loses %i markers of a replacement', (fields, count) => {
  expect(
    removeLeftoverMarkers(snapshotSchedule, [marked(snapshotSchedule.rules.deleteMarks.Replaced, fields)]),
  ).toHaveLength(count);
});
