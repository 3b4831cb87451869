/** A writer is a cluster that stores Backups. Its ID is in each record and on each Backup. */

import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { withoutUndo } from '#backups/restore/undo-backup.ts';
import { fnv1a64 } from '#core/object/hash.ts';
import { compareText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type Instant, instant } from '#core/time/instant.ts';

/** Stands for the writer of a record that names none. */
export const NO_WRITER = 'none';

export interface Written {
  readonly writer?: string | undefined;
  readonly takenAt: Instant | undefined;
  readonly uri?: string | undefined;
}

interface Period {
  readonly from: Instant;
  readonly to: Instant;
}

export function oldestStrategy(strategies: readonly KubeObject[]): KubeObject | undefined {
  const age = ({ metadata }: KubeObject): string => `${metadata.creationTimestamp} ${metadata.name}`;
  return strategies.toSorted((a, b) => compareText(age(a), age(b)))[0];
}

/**
 * Derives this cluster's ID from its oldest strategy. Every role of the Job driver can list strategies, and their
 * uids differ between clusters with the same manifests.
 */
export function writerIdOf(strategies: readonly KubeObject[]): string | undefined {
  const uid = oldestStrategy(strategies)?.metadata.uid;
  return uid ? fnv1a64(uid).slice(-8) : undefined;
}

/** For example `3f9a01c2 (prod-eu)`. */
export function writerText(id: string, name: string | null | undefined): string {
  return name ? `${id} (${name})` : id;
}

function periodsOf(points: readonly Written[]): ReadonlyMap<string, Period> {
  const periods = new Map<string, Period>();
  for (const { writer, takenAt } of points) {
    if (writer === undefined || takenAt === undefined) continue;
    const { from = takenAt, to = takenAt } = periods.get(writer) ?? {};
    periods.set(writer, { from: instant(Math.min(from, takenAt)), to: instant(Math.max(to, takenAt)) });
  }
  return periods;
}

/** The URI of a slot's artifact, up to its uid. Other names, such as `before-upgrade`, can be used twice. */
const SLOT_URI = /^(.*-\d{8})(\.[0-9a-f]{8})?\.[a-z]+$/;

/** Returns the Backups that share a slot and a directory with another, unless one writer has stored them all. */
export function clashingBackups<Point extends Written>(points: readonly Point[]): readonly Point[] {
  const bySlot = Map.groupBy(points, ({ uri = '' }) => SLOT_URI.exec(uri)?.[1]);
  bySlot.delete(undefined);
  return [...bySlot.values()]
    .filter((same) => new Set(same.map((one) => one.writer ?? one.uri)).size > 1)
    .flat();
}

/**
 * Returns the writers whose periods overlap another's, or that have stored the same slot as another. A rebuilt cluster
 * merely follows its predecessor. An undo Backup does not count: the rehearsal of a move takes one while the old cluster
 * still runs.
 */
export function concurrentWriters(points: readonly RestorePoint[]): ReadonlySet<string> {
  const periods = [...periodsOf(withoutUndo(points))];
  const overlapping = periods.filter(([writer, own]) =>
    periods.some(([other, { from, to }]) => other !== writer && from <= own.to && own.from <= to),
  );
  const clashing = clashingBackups(points).flatMap(({ writer }) => writer ?? []);
  return new Set([...overlapping.map(([writer]) => writer), ...clashing]);
}
