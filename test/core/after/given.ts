import { openPredecessors } from '#core/after/open-predecessors.ts';
import type { PredecessorInput } from '#core/after/read-schedule.ts';
import type { KubeObject } from '#core/object/object.ts';
import { KINDS } from '#kinds.ts';
import { type Sketch, sketchedObjects, timeOf } from '#test/support/followers.ts';
import { at } from '#test/support/given-tick.ts';
import { observedOf } from '#test/system/properties/support/decided.ts';
import { SETTINGS } from '#test/system/properties/support/tick.ts';

/** Times are `DAY HH:MM` in March 2027. */
export const time = (text: string) => at(timeOf(text));

/** Its slot of the 10th is handled, and nothing more is known of it. */
export const EXTRACT: Sketch = { name: 'extract', cron: '0 3 * * *', last: '10 03:00' };
export const LOAD: Sketch = { name: 'load', cron: '0 4 * * *', after: 'extract', last: '09 04:00' };

export const SUCCEEDED = { slot: '10 03:00', end: '10 03:10' };
export const FAILED = { ...SUCCEEDED, failed: true };

export function inputOf(objects: readonly KubeObject[], now: string): PredecessorInput {
  const settings = { ...SETTINGS, writers: { ...SETTINGS.writers, 'cron-job': 'observe' }, graceSeconds: 90 };
  return { observed: observedOf(objects), kinds: KINDS, settings, now: time(now) };
}

export const named = (objects: readonly KubeObject[], name: string) =>
  objects.find(({ metadata }) => metadata.name === name);

/**
 * The predecessor of `load`.
 * @param record its `after-result` without the uid, such as `10 03:00, ignored, 10 03:05`
 */
export function predecessorOf(fields: Partial<Sketch>, now: string, record?: string) {
  const [slot, state, until] = record?.split(', ') ?? [];
  const text = record && ['extract-shop', timeOf(slot), state, ...(until ? [timeOf(until)] : [])].join(' ');
  const load = {
    ...LOAD,
    ...(fields.plan && { after: 'plan/extract' }),
    ...(text && { annotations: { 'after-result': text } }),
  };
  const objects = sketchedObjects([{ ...EXTRACT, ...fields }, load]);
  return openPredecessors(inputOf(objects, now))(named(objects, 'load'));
}
