import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';

/** The first slots that the Kopiur controller pinned for schedules that were created at NOW. */
const PINS: readonly [uid: string, cron: string, jitter: string | null, at: string][] = JSON.parse(
  readFileSync(new URL('../../fixtures/snapshot-schedule/kopiur-slots.json', import.meta.url), 'utf8'),
);
const NOW = '2026-12-27T00:10:35Z';

test('next gives the same first slot as the Kopiur controller for each uid, expression and jitter', async () => {
  const schedules = PINS.map(([uid, cron, jitter]) => ({
    apiVersion: 'kopiur.home-operations.com/v1alpha1',
    kind: 'SnapshotSchedule',
    metadata: { name: `s-${uid}`, namespace: 'shop', uid, creationTimestamp: NOW },
    spec: { policySelector: {}, schedule: { cron, jitter } },
  }));
  const { json } = await runOnObjects(['next', '--count', '1'], schedules, { now: NOW });
  const rows: readonly { name: string; slots: readonly { slot: string }[] }[] = json.schedules;
  expect(Object.fromEntries(rows.map(({ name, slots }) => [name, slots[0]?.slot]))).toEqual(
    Object.fromEntries(PINS.map(([uid, , , at]) => [`s-${uid}`, at])),
  );
});
