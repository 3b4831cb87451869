/**
 * Groups a schedule's slots into incidents. An incident is all failed, lost and stuck slots between two normal
 * successes.
 */

import type { Instant } from '#core/time/instant.ts';
import type { SlotRecord } from '#health/history/records.ts';
import { reasonOf, wasStuck } from '#health/history/stored-causes.ts';
import { type Cause, withoutLogs } from '#kubernetes/pods/cause.ts';
import { parseCause } from '#kubernetes/pods/parse-cause.ts';

/** The numbers of failed runs, of lost slots, and of runs that were stuck and succeeded long after their next slot. */
export type Harm = Readonly<Record<'failed' | 'lost' | 'stuck', number>>;

export interface Incident extends Harm {
  /** The first and the last slot that failed, was lost or was stuck. */
  readonly first: Instant;
  readonly last: Instant;
  /** The slot of the next success, if the week has one. */
  readonly recoveredAt: Instant | undefined;
  readonly cause: Cause | undefined;
}

/**
 * Whether a fault has cost the slot its run. A missed slot is always lost. A skipped one is lost only if its
 * predecessor had not succeeded, or a stuck member held its concurrency group.
 */
export function isLost(record: SlotRecord): boolean {
  if (record.outcome !== 'skipped') return record.outcome === 'missed';
  const reason = reasonOf(record);
  return reason === 'behindPredecessor' || reason === 'behindStuckMember';
}

export function isStuckSuccess(record: SlotRecord): boolean {
  return record.outcome === 'succeeded' && wasStuck(record);
}

function harmOf(record: SlotRecord): Harm {
  const { outcome, count } = record;
  return {
    failed: outcome === 'failed' ? count : 0,
    lost: isLost(record) ? count : 0,
    stuck: isStuckSuccess(record) ? count : 0,
  };
}

export function totalHarm(parts: readonly Harm[]): Harm {
  const sum = (name: keyof Harm): number => parts.reduce((total, part) => total + part[name], 0);
  return { failed: sum('failed'), lost: sum('lost'), stuck: sum('stuck') };
}

export function hasHarm({ failed, lost, stuck }: Harm): boolean {
  return failed + lost + stuck > 0;
}

/** The summary treats both alike, because in both cases the work was not done in time. */
export function hasLostOrStuck({ lost, stuck }: Harm): boolean {
  return lost + stuck > 0;
}

/** Returns one incident for these harmful records, or none if there are no records. */
function incidentOf(records: readonly SlotRecord[], recoveredAt: Instant | undefined): readonly Incident[] {
  const [oldest] = records;
  const newest = records.at(-1);
  if (oldest === undefined || newest === undefined) return [];
  const cause = records.findLast((one) => one.cause)?.cause;
  const harm = totalHarm(records.map(harmOf));
  // A cause can end with a `kubectl logs` command. It is dropped, because its pod is gone within days.
  return [
    { ...harm, first: oldest.slot, last: newest.last, recoveredAt, cause: withoutLogs(parseCause(cause)) },
  ];
}

/** @param records the scheduled slots of one series, oldest first */
export function findIncidents(records: readonly SlotRecord[]): readonly Incident[] {
  const incidents: Incident[] = [];
  let harmful: SlotRecord[] = [];
  for (const record of records) {
    if (hasHarm(harmOf(record))) harmful.push(record);
    else if (record.outcome === 'succeeded') {
      incidents.push(...incidentOf(harmful, record.slot));
      harmful = [];
    }
  }
  return [...incidents, ...incidentOf(harmful, undefined)];
}
