import { expect, test } from 'vitest';
import { compactEdit, editedAt, isEdit, lastWrittenAt } from '#core/kind/edited-at.ts';
import { CRON_ANNOTATION, NEXT_SLOT_ANNOTATION } from '#core/object/annotations.ts';
import { MUTE_ANNOTATION } from '#core/object/mute.ts';
import { at } from '#test/support/given-tick.ts';

const TIME = '2027-03-02T03:00:00Z';
const CREATED = '2027-03-01T00:00:00Z';
const SCHEDULE = { 'f:spec': { 'f:schedule': {} } };
const owning = (part, ...keys) => ({
  'f:metadata': { [`f:${part}`]: Object.fromEntries(keys.map((key) => [`f:${key}`, {}])) },
});
const objectWith = (entry) => ({
  metadata: { creationTimestamp: CREATED, managedFields: [{ manager: 'kubectl', time: TIME, ...entry }] },
});

test.each([
  ['the schedule', true, true, { fieldsV1: SCHEDULE }],
  ['the whole spec', true, true, { fieldsV1: { 'f:spec': {} } }],
  ['the template', true, false, { fieldsV1: { 'f:spec': { 'f:jobTemplate': {} } } }],
  ['the schedule in the future', false, false, { fieldsV1: SCHEDULE, time: '2027-03-02T03:00:01Z' }],
  ['a subresource', false, false, { fieldsV1: SCHEDULE, subresource: 'status' }],
  ['the schedule and the status', false, false, { fieldsV1: { ...SCHEDULE, 'f:status': {} } }],
  ['a mute', true, false, { fieldsV1: owning('annotations', MUTE_ANNOTATION) }],
  [
    'a mute and a calendar',
    true,
    true,
    { fieldsV1: owning('annotations', MUTE_ANNOTATION, CRON_ANNOTATION) },
  ],
  ["another tool's annotation", false, false, { fieldsV1: owning('annotations', 'team') }],
  [
    "a tick's record",
    false,
    false,
    { fieldsV1: owning('annotations', NEXT_SLOT_ANNOTATION), manager: 'minutehand' },
  ],
])('a write of %s is an edit: %s, and may move slots: %s', (_title, counts, movesSlots, entry) => {
  const whole = objectWith(entry);
  const compact = {
    metadata: { managedFields: whole.metadata.managedFields.filter((one) => isEdit(one)).map(compactEdit) },
  };
  for (const object of [whole, compact]) {
    expect(editedAt(object, at(TIME))).toBe(counts ? at(TIME) : undefined);
    expect(editedAt(object, at(TIME), ['schedule', 'timeZone'])).toBe(movesSlots ? at(TIME) : undefined);
  }
});

test.each([
  [{ fieldsV1: SCHEDULE }, undefined, TIME],
  [{ subresource: 'status' }, undefined, CREATED],
  [{ fieldsV1: SCHEDULE }, 'team', CREATED],
  [{ fieldsV1: owning('labels', 'team') }, 'team', TIME],
])('with the write %j and the label %s, an object was last written at %s', (entry, label, expected) => {
  expect(lastWrittenAt(objectWith(entry), label)).toBe(at(expected));
});
