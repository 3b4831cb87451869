/** Keeps the health condition of schedules current. It is written after the tick, and is not part of its change set. */

import type { Session } from '#app/session/load/session.ts';
import { type Isolation, withoutIsolation } from '#app/tick/apply/slow-namespaces.ts';
import type { Tick } from '#app/tick/tick.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { writerOf } from '#core/kind/writer.ts';
import { preconditionOf } from '#core/model/change.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { listingOf, objectsOf } from '#core/model/observed.ts';
import type { ConditionDraft } from '#core/object/condition.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { plural } from '#core/text/plural.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import { healthCondition, statusWithHealth } from '#health/status/health-condition.ts';

/** Later ticks write the rest, for example after health was switched on for thousands of schedules. */
const WRITES_PER_TICK = 200;

export interface ConditionUpdate {
  readonly kind: ScheduleKind;
  readonly object: KubeObject;
  /** Undefined removes the condition. */
  readonly wanted: ConditionDraft | undefined;
}

/** Returns the schedules that this tick covers, of the kinds that have the condition. */
function schedulesOf(session: Session, tick: Tick): readonly Omit<ConditionUpdate, 'wanted'>[] {
  // A saved plan lists every write that its tick may make.
  if (session.origin !== 'cluster' || session.saved || session.options.dryRun) return [];
  const all = tick.kinds
    .filter(({ rules }) => rules.hasHealthCondition)
    .flatMap((kind) => objectsOf(tick.observed, kind.resource).map(({ object }) => ({ kind, object })));
  if (all.length === 0) return [];
  const covered = new Set(tick.reconciliation.changeSet.schedules.map(({ key }) => keyId(key)));
  return all.filter(({ object }) => covered.has(keyId(keyOf(object))));
}

function isNeeded({ object, wanted }: ConditionUpdate, { now }: Session): boolean {
  return statusWithHealth(object, wanted, now) !== undefined;
}

/** Returns the removals for a tick without health, in which the conditions would become outdated. */
export function conditionRemovals(session: Session, tick: Tick): readonly ConditionUpdate[] {
  return schedulesOf(session, tick)
    .map((schedule) => ({ ...schedule, wanted: undefined }))
    .filter((update) => isNeeded(update, session));
}

/** Returns the conditions that differ from the health, with the problems first. */
export function conditionUpdates(
  session: Session,
  tick: Tick,
  rows: readonly ScheduleHealth[],
): readonly ConditionUpdate[] {
  const schedules = schedulesOf(session, tick);
  if (schedules.length === 0) return [];
  const healthById = new Map(rows.map((row) => [keyId(row.key), row]));
  const updates = schedules.flatMap(({ kind, object }): readonly ConditionUpdate[] => {
    // A write would make Minutehand the owner of a status that another controller maintains.
    if (writerOf(kind, object, session.settings).state !== 'ours')
      return [{ kind, object, wanted: undefined }];
    const health = healthById.get(keyId(keyOf(object)));
    if (health === undefined || health.reason === 'Unreadable') return [];
    if (kind.healthTypes?.some((type) => listingOf(tick.observed, type).state === 'unreadable')) return [];
    return [{ kind, object, wanted: healthCondition(health, object) }];
  });
  const rank = ({ wanted }: ConditionUpdate): number => (wanted?.status === 'False' ? 0 : 1);
  return updates.filter((update) => isNeeded(update, session)).sort((a, b) => rank(a) - rank(b));
}

/** @returns the error, unless the schedule only changed in the meantime, which the next tick handles */
async function write(
  session: Session,
  { kind, object, wanted }: ConditionUpdate,
): Promise<string | undefined> {
  const { store, settings, now, ports } = session;
  if (ports.isStopped()) return undefined;
  const key = keyOf(object);
  // The tick may have written the status since the object was listed.
  const read = await store.get(kind.resource, key);
  if (read.state === 'failed') return read.message;
  if (read.state !== 'found' || read.object.metadata.uid !== object.metadata.uid) return undefined;
  if (wanted !== undefined && writerOf(kind, read.object, settings).state !== 'ours') return undefined;
  const fields = statusWithHealth(read.object, wanted, now);
  if (fields === undefined) return undefined;
  const result = await store.applyStatus(kind.resource, key, preconditionOf(read.object), fields);
  if (result.ok || result.failure.kind === 'conflict' || result.failure.kind === 'gone') return undefined;
  return result.failure.message;
}

/** A failure is only a warning, because no run depends on the condition. */
export async function writeConditions(
  session: Session,
  updates: readonly ConditionUpdate[],
  { queue }: Isolation = withoutIsolation(session.store),
): Promise<readonly Diagnostic[]> {
  const errors: string[] = [];
  const namespaceOf = ({ object }: ConditionUpdate): string => object.metadata.namespace ?? '';
  await queue.run(updates.slice(0, WRITES_PER_TICK), namespaceOf, async (update) => {
    const error = await write(session, update);
    if (error !== undefined) errors.push(error);
  });
  await queue.drain();
  if (errors.length === 0) return [];
  const what = `the condition Healthy of ${plural(errors.length, 'schedule')} could not be updated: ${errors[0]}`;
  return [{ code: 'ConditionNotWritten', severity: 'warning', what }];
}
