import { isObject } from '#core/object/canonical.ts';
import { UID } from './plant.ts';

/** Removes the named fields at any depth. */
export function without(fields: readonly string[], value: unknown): unknown {
  if (Array.isArray(value)) return value.map((one) => without(fields, one));
  if (!isObject(value)) return value;
  const kept = Object.entries(value).filter(([field]) => !fields.includes(field));
  return Object.fromEntries(kept.map(([field, one]) => [field, without(fields, one)]));
}

/** Replaces uids with numbers in order of appearance, so that output from different stores can be compared. */
export function withNumberedUids(value: unknown): unknown {
  const numbers = new Map<string, number>();
  const text = JSON.stringify(value).replace(UID, (uid) => {
    const number = numbers.get(uid) ?? numbers.size + 1;
    numbers.set(uid, number);
    return `uid ${number}`;
  });
  return JSON.parse(text);
}

function withoutName(value: unknown): unknown {
  return without(['name'], Object(value));
}

/** The name of an event is a digest of a uid. */
function withoutEventName(change: unknown): unknown {
  const { verb, object, body, ...rest } = Object(change);
  if (verb !== 'event') return change;
  const metadata = withoutName(body.metadata);
  return { verb, object: withoutName(object), body: { ...body, metadata }, ...rest };
}

/** Reduces a schedule whose slots depend on its uid to the fields that do not. */
function outline({ name, verdict, changes }: Record<string, unknown>): unknown {
  const { code, reason } = Object(verdict);
  const kinds = (changes as readonly unknown[]).map((change) => {
    const { verb, object } = Object(change);
    return `${verb} ${object.kind}`;
  });
  return { name, code, reason, kinds };
}

/** Removes everything that depends on uids from a change set. `spread` names the schedules with `H` or jitter. */
export function withoutDigests(document: unknown, spread: readonly string[]): unknown {
  const { schedules, ...rest } = Object(document);
  const kept = schedules.map((schedule: Record<string, unknown>) => {
    if (spread.includes(String(schedule['name']))) return outline(schedule);
    return { ...schedule, changes: (schedule['changes'] as readonly unknown[]).map(withoutEventName) };
  });
  return { ...rest, schedules: kept };
}
