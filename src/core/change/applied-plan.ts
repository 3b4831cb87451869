import { isObject, sameValue } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { indexPlanEntries, PLAN_LIST_FIELDS, verdictCodeAndSlot } from './saved-plan.ts';

/** Returns the current status of the object that a plan entry refers to. */
export type StatusOf = (entry: JsonObject) => Json | undefined;

function changesOf({ changes }: JsonObject): readonly JsonObject[] {
  return Array.isArray(changes) ? changes.filter(isObject) : [];
}

/** Whether `held` contains `wanted`. Extra fields that the store assigned, such as a run's uid, are allowed. */
function containsValue(held: Json | undefined, wanted: Json): boolean {
  if (Array.isArray(wanted)) {
    if (!Array.isArray(held) || held.length !== wanted.length) return false;
    return wanted.every((one, index) => containsValue(held[index], one));
  }
  if (!isObject(wanted)) return sameValue(held, wanted);
  return isObject(held) && Object.entries(wanted).every(([name, value]) => containsValue(held[name], value));
}

/** Whether the entry has no remaining changes and its effects are visible. */
function isDone(saved: JsonObject, current: JsonObject | undefined, status: Json | undefined): boolean {
  const changes = changesOf(saved);
  if (current !== undefined && changesOf(current).length > 0) return false;
  if (changes.every(({ verb }) => verb === 'delete')) return true;
  if (current === undefined || !sameValue(saved.uid, current.uid)) return false;
  const writes = changes.filter(({ verb }) => verb === 'apply');
  // Without a status write as evidence, the decision itself must be unchanged.
  return writes.length === 0
    ? sameValue(verdictCodeAndSlot(saved), verdictCodeAndSlot(current))
    : writes.every(({ fields = {} }) => containsValue(status ?? {}, fields));
}

/**
 * Whether a saved plan was already applied: its objects need no more changes and have the planned statuses.
 * The runs may have been deleted since.
 */
export function wasApplied(saved: JsonObject, current: JsonObject, statusOf: StatusOf): boolean {
  let any = false;
  for (const list of PLAN_LIST_FIELDS) {
    const now = indexPlanEntries(current[list]);
    for (const [id, entry] of indexPlanEntries(saved[list])) {
      if (changesOf(entry).length === 0) continue;
      any = true;
      if (!isDone(entry, now.get(id), statusOf(entry))) return false;
    }
  }
  return any;
}
