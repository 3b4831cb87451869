import { LAST_COMPLETED_ANNOTATION } from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import { apiVersionOf, LEASE } from '#core/object/resource.ts';
import { EXTRA_TICK_SUFFIX, lockHolderText } from '#core/text/holder-text.ts';
import { instant, parseInstant } from '#core/time/instant.ts';
import type { LastCompletedTick, LeaseHolder } from '#store/port.ts';

/** Long enough for a brief API outage, and short enough to expire before the tick after a crash. */
export const LEASE_SECONDS = 15;
/** The longest plausible wait, allowing clock skew of one lease duration. */
const MAX_WAIT_MS = 2 * LEASE_SECONDS * 1000;
/** The last time with a four-digit year. */
const LAST_MS = Date.parse('9999-12-31T23:59:59Z');
/** `leaseTransitions` is an int32. */
const MAX_TRANSITIONS = 2 ** 31 - 1;
/** Only Leases with this label are acquired. */
const OURS = { 'app.kubernetes.io/managed-by': 'minutehand' } as const;

/** A parsed Lease, with times in milliseconds. */
export type LeaseRecord =
  | { readonly state: 'free' }
  | {
      readonly state: 'held';
      readonly holder: string;
      readonly since: number | undefined;
      readonly renewed: number;
      readonly until: number;
    }
  | { readonly state: 'unreadable'; readonly what: string };

/** Formats a `MicroTime`, which needs exactly six fractional digits. */
export function microTime(ms: number): string {
  return new Date(ms).toISOString().replace('Z', '000Z');
}

function timeOf(value: unknown): number {
  return typeof value === 'string' && parseInstant(value) !== undefined ? Date.parse(value) : Number.NaN;
}

function specOf({ spec }: KubeObject): JsonObject {
  return isObject(spec) ? spec : {};
}

export function isManagedByMinutehand({ metadata }: KubeObject): boolean {
  return Object.entries(OURS).every(([label, value]) => metadata.labels?.[label] === value);
}

export function readLease(lease: KubeObject): LeaseRecord {
  const { holderIdentity, leaseDurationSeconds, acquireTime, renewTime } = specOf(lease);
  if (typeof holderIdentity !== 'string' || holderIdentity === '') return { state: 'free' };
  const renewed = timeOf(renewTime);
  if (Number.isNaN(renewed) || typeof leaseDurationSeconds !== 'number')
    return { state: 'unreadable', what: 'it has a holder but no expiry time' };
  const acquired = timeOf(acquireTime);
  return {
    state: 'held',
    holder: holderIdentity,
    since: Number.isNaN(acquired) ? undefined : acquired,
    renewed,
    until: renewed + leaseDurationSeconds * 1000,
  };
}

export function holderOf(
  { holder, since, renewed, until }: Extract<LeaseRecord, { state: 'held' }>,
  nowMs: number,
): LeaseHolder {
  const isStuck = until - nowMs > MAX_WAIT_MS;
  const ahead = Math.floor((renewed - nowMs) / 1000);
  return {
    name: lockHolderText(holder),
    since: since === undefined ? undefined : instant(since / 1000),
    until: instant(Math.ceil(Math.min(until, LAST_MS) / 1000)),
    ...(isStuck ? { stuck: { aheadSeconds: ahead < LEASE_SECONDS ? 0 : ahead } } : {}),
    ...(holder.endsWith(EXTRA_TICK_SUFFIX) && { isExtraTick: true }),
  };
}

export function lastCompletedTickIn({ metadata }: KubeObject): LastCompletedTick {
  const text = metadata.annotations?.[LAST_COMPLETED_ANNOTATION];
  if (text === undefined) return { state: 'none' };
  const at = parseInstant(text);
  return at === undefined ? { state: 'unreadable', text } : { state: 'at', at };
}

/** The spec of a newly acquired Lease. */
export function acquiredLeaseSpec(before: KubeObject | undefined, holder: string, ms: number): JsonObject {
  const { leaseTransitions } = before === undefined ? {} : specOf(before);
  const transitions = typeof leaseTransitions === 'number' ? leaseTransitions : 0;
  const now = microTime(ms);
  return {
    holderIdentity: holder,
    leaseDurationSeconds: LEASE_SECONDS,
    acquireTime: now,
    renewTime: now,
    leaseTransitions: Math.min(transitions + 1, MAX_TRANSITIONS),
  };
}

export function newLease({ namespace, name }: ObjectKey, holder: string, ms: number): KubeObject {
  return {
    apiVersion: apiVersionOf(LEASE),
    kind: LEASE.kind,
    metadata: { namespace, name, labels: OURS },
    spec: acquiredLeaseSpec(undefined, holder, ms),
  };
}

export function holdsLease(lease: KubeObject, holder: string): boolean {
  return specOf(lease)['holderIdentity'] === holder;
}
