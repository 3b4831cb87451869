import { describe, expect, test } from 'vitest';
import type { KubeObject } from '#core/object/object.ts';
import { type CalendarParts, calendarSchedule } from '#test/support/calendars.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2027-03-02T03:00:20Z';

function scheduleWith(key: string, parts: CalendarParts = {}, field = 'annotations'): KubeObject {
  const object = calendarSchedule(parts);
  const keys = { ...object.metadata[field], [key]: 'true' };
  return {
    ...object,
    metadata: { ...object.metadata, creationTimestamp: '2027-03-02T00:00:00Z', [field]: keys },
  };
}

async function verdictOf(object: KubeObject, config = {}): Promise<string> {
  return (await runOnObjects(['plan'], [object], { now, config })).json.schedules[0].verdict.code;
}

test.each([
  ...['paused', 'follows', 'holidays', 'suspnd', 'dts', 'active', 'team'].map(
    (name) => `minutehand.dev/${name}`,
  ),
  // These resemble a setting for alerts.
  ...['start-after', 'not-before', 'not', 'mutex', 'max-runs'].map((name) => `minutehand.dev/${name}`),
  'minutehand.io/paused',
  'minutehand.dev.after',
  'minutehand.dev-paused',
  'minutehand.devsuspend',
  'minutehand_dev_paused',
  'minutehand.paused',
  'minutehand-after',
])('%s stops a handed-over CronJob', async (key) => {
  expect(await verdictOf(scheduleWith(key))).toBe('invalid');
});

test.each([
  ...['alert-aftr', 'alertAfter', 'muted', 'mute-until', 'max_duration', 'notes', 'bakup', 'retension'].map(
    (name) => `minutehand.dev/${name}`,
  ),
  'minutehand.dev.mute',
  'minutehand.io/alert-after',
  'minutehand-version',
  'example.com/minutehand.dev.paused',
  'minutehand.example.com/paused',
])('%s lets it start', async (key) => {
  expect(await verdictOf(scheduleWith(key))).toBe('fired');
});

const MANAGED = { keys: { scheduler: undefined }, spec: { suspend: false } };

test.each([
  ['an unknown label', scheduleWith('minutehand.dev/team', {}, 'labels'), 'fired'],
  ['a label without a slash', scheduleWith('minutehand.dev.after', {}, 'labels'), 'fired'],
  ['a label for after', scheduleWith('minutehand.dev/after', {}, 'labels'), 'invalid'],
  ['an unknown key without a handover', scheduleWith('minutehand.dev/cross-team', MANAGED), 'fired'],
  ['a mistyped except without a handover', scheduleWith('minutehand.dev/exept', MANAGED), 'invalid'],
])('under cronJob: manage, a CronJob with %s gets its verdict', async (_, object, verdict) => {
  expect(await verdictOf(object, { cronJob: 'manage' })).toBe(verdict);
});

describe.each(['minutehand.dev/follows', 'minutehand.dev.after'])('%s', (key) => {
  test('is Misconfigured', async () => {
    const { json } = await runOnObjects(['status'], [scheduleWith(key)], { now });
    expect(json.schedules[0]).toMatchObject({
      reason: 'Misconfigured',
      message: expect.stringContaining(key),
    });
  });

  test.each([{}, { suspend: 'true' }])('fails validate and diff beside %j', async (keys) => {
    const object = scheduleWith(key, { keys });
    const base = [scheduleWith('example.com/team', { keys })];
    const validated = await runOnObjects(['validate'], [object], { now });
    const compared = await runOnObjects(['diff', '--fail-on', 'recommended'], [object], { now, base });
    expect([validated.code, compared.code]).toEqual([3, 3]);
  });
});
