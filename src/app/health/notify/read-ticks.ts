/**
 * Reads three facts about the ticks for the weekly summary: when the first one ran, when the last one completed, and
 * the gaps without any. The ticks record those in their Lease. A large installation divides its schedules among
 * shards, each with its own ticks and Lease.
 */

import type { LeaseName } from '#app/session/config/parsers.ts';
import { installationOf, type Session } from '#app/session/load/session.ts';
import { leaseName } from '#app/tick/lease.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import { joinGaps } from '#core/model/gap.ts';
import { gapsIn } from '#core/model/gap-annotation.ts';
import { LAST_COMPLETED_ANNOTATION } from '#core/object/annotations.ts';
import { keyIn } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { LEASE } from '#core/object/resource.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';
import { gapsOfWeek, type Monitor } from '#health/week/week.ts';

/** The number of shards of the installation that uses this Lease, or 1 if there is no such installation. */
async function readShardCount(session: Session, { namespace, name }: LeaseName): Promise<number> {
  const installation = await installationOf(session);
  if (installation.state !== 'found') return 1;
  const { lease } = installation.config;
  const usesThisLease = lease?.namespace === namespace && lease.name === name;
  return usesThisLease ? installation.shards : 1;
}

type TickFacts = Omit<Monitor, 'now' | 'isReadInFull'>;

/**
 * The time up to which every shard has completed a tick: with 10:05 and 09:30, it is 09:30. It is `none` if one shard
 * has never completed any.
 */
function lastTickOf(leases: readonly KubeObject[], shards: number): Monitor['lastTick'] {
  const times = leases.flatMap(
    ({ metadata }) => parseInstant(metadata.annotations?.[LAST_COMPLETED_ANNOTATION] ?? '') ?? [],
  );
  return times.length < shards ? 'none' : instant(Math.min(...times));
}

/**
 * The first tick creates the Leases, so the oldest one dates it. The Leases that store the pages of the run history
 * count too, because they remain if a user deletes the ticks' Lease.
 */
function firstTickOf(leases: readonly KubeObject[], { history, now }: Session): Instant | undefined {
  const pages = [...(history?.pages?.values() ?? [])].map(({ lease }) => lease);
  const times = [...leases, ...pages].flatMap((lease) => createdAt(lease) ?? []);
  if (times.length === 0) return undefined;
  const first = Math.min(...times);
  // A time after `now`, as with an earlier --now, counts as unknown.
  return first <= now ? instant(first) : undefined;
}

/**
 * Reads what the Leases of the ticks have recorded.
 * @param shards default: those of the installation
 */
export async function readTicks(session: Session, shards: number | undefined): Promise<TickFacts> {
  const { ref, store, history, now } = session;
  // Only ticks on a cluster have a Lease, and `history.lease` is its name. `stops` are the routine stops.
  if (ref.kind !== 'cluster' || history === undefined) return { lastTick: 'unrecorded', gaps: [], stops: [] };
  const count = shards ?? (await readShardCount(session, history.lease));
  const reads = await Promise.all(
    Array.from({ length: count }, (_, index) => {
      const { namespace, name } = leaseName(history.lease, count > 1 ? { index, count } : undefined);
      return store.get(LEASE, keyIn(LEASE, namespace, name));
    }),
  );
  const leases = reads.flatMap((read) => (read.state === 'found' ? [read.object] : []));
  const hasFailedRead = reads.some(({ state }) => state === 'failed');
  return {
    lastTick: hasFailedRead ? 'unreadable' : lastTickOf(leases, count),
    installedAt: firstTickOf(leases, session),
    ...gapsOfWeek(joinGaps(leases.flatMap(gapsIn)), now),
  };
}
