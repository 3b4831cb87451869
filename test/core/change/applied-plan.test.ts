import { describe, expect, test } from 'vitest';
import { wasApplied } from '#core/change/saved-plan.ts';
import type { Json, JsonObject } from '#core/object/object.ts';

const NIGHTLY: JsonObject = { apiVersion: 'batch/v1', kind: 'CronJob', namespace: 'shop', name: 'nightly' };
const FIRED: JsonObject = { code: 'fired', slot: '2026-06-10T03:00:00Z' };
const WAITING: JsonObject = { code: 'waiting' };
const CREATE: JsonObject = { verb: 'create' };
const WRITE: JsonObject = {
  verb: 'apply',
  fields: { active: [{ name: 'run' }], lastScheduleTime: '2026-06-10T03:00:00Z' },
};
const WRITTEN: Json = {
  active: [{ name: 'run', uid: 'u' }],
  lastScheduleTime: '2026-06-10T03:00:00Z',
  lastSuccessfulTime: '2026-06-09T03:01:00Z',
};

function entry(verdict: JsonObject, changes: readonly JsonObject[], more: JsonObject = {}): JsonObject {
  return { ...NIGHTLY, uid: 'uid-1', verdict, changes: [...changes], ...more };
}

interface Row {
  readonly saved: JsonObject | undefined;
  readonly current: JsonObject | undefined;
  readonly status?: Json;
  readonly applied: boolean;
}

const DONE = entry(WAITING, []);

describe('detecting that a saved plan was already applied', () => {
  test.each<[string, Row]>([
    [
      'true if the object has the planned status',
      { saved: entry(FIRED, [CREATE, WRITE]), current: DONE, status: WRITTEN, applied: true },
    ],
    [
      'false if the status has another value',
      {
        saved: entry(FIRED, [CREATE, WRITE]),
        current: DONE,
        status: { active: [], lastScheduleTime: '2026-06-10T03:00:00Z' },
        applied: false,
      },
    ],
    ['false if the object has no status', { saved: entry(FIRED, [WRITE]), current: DONE, applied: false }],
    [
      'false if changes remain',
      { saved: entry(FIRED, [WRITE]), current: entry(WAITING, [CREATE]), status: WRITTEN, applied: false },
    ],
    [
      'false if the object was recreated with another uid',
      {
        saved: entry(FIRED, [WRITE]),
        current: entry(WAITING, [], { uid: 'uid-2' }),
        status: WRITTEN,
        applied: false,
      },
    ],
    [
      'false if the object was deleted',
      { saved: entry(FIRED, [WRITE]), current: undefined, status: WRITTEN, applied: false },
    ],
    [
      'true if the plan had only events',
      { saved: entry(FIRED, [{ verb: 'event' }]), current: entry(FIRED, []), applied: true },
    ],
    [
      'false if the plan had only events and the verdict has changed',
      { saved: entry(FIRED, [{ verb: 'event' }]), current: DONE, applied: false },
    ],
    [
      'true if the plan had only deletes and none remain',
      { saved: entry(WAITING, [{ verb: 'delete' }]), current: DONE, applied: true },
    ],
    [
      'false if the plan had no changes',
      { saved: entry(WAITING, []), current: entry(FIRED, []), applied: false },
    ],
    [
      'false if the plan had no schedules',
      { saved: undefined, current: entry(FIRED, [CREATE]), applied: false },
    ],
  ])('returns %s', (_name, { saved, current, status, applied }) => {
    const document = (one: JsonObject | undefined): JsonObject => ({
      schedules: one === undefined ? [] : [one],
    });
    expect(wasApplied(document(saved), document(current), () => status)).toBe(applied);
  });
});
