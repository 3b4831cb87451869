import { keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { pointerOf } from '#core/object/pointer.ts';
import { instant } from '#core/time/instant.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { permissionFix } from '#store/cluster/permissions.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import { createObject } from '#store/cluster/write/create-object.ts';
import type { LeaseAcquireResult, LeaseLock, WriteResult } from '#store/port.ts';
import { holdLease, type LeaseRequest, patchLease } from './hold-lease.ts';
import {
  acquiredLeaseSpec,
  holderOf,
  holdsLease,
  isManagedByMinutehand,
  LEASE,
  LEASE_SECONDS,
  newLease,
  readLease,
} from './lease.ts';

export interface LeaseOptions extends Omit<LeaseRequest, 'session' | 'key'> {
  readonly namespace: string;
  readonly name: string;
}

const MAX_TRIES = 3;
const RBAC_FIX = 'bind the Role in examples/cluster/lease to this account, or run without --lease';
const SPEC = pointerOf(['spec']);

/** `again`: another process won the race, or the Lease was deleted. */
type AcquireAttempt =
  | Exclude<LeaseAcquireResult, { state: 'taken' }>
  | { readonly state: 'ours'; readonly lease: KubeObject }
  | { readonly state: 'again' };

function toAttempt(result: WriteResult): AcquireAttempt {
  if (result.ok) return { state: 'ours', lease: result.object };
  const { kind, message } = result.failure;
  if (kind === 'conflict' || kind === 'exists') return { state: 'again' };
  return { state: 'failed', message, ...(kind === 'forbidden' ? { fix: RBAC_FIX } : {}) };
}

async function tryAcquire(request: LeaseRequest): Promise<AcquireAttempt> {
  const { session, key, holder, clock } = request;
  const read = await getObject(session, LEASE, key);
  if (read.state === 'failed')
    return { state: 'failed', message: read.message, ...(permissionFix(read.message) && { fix: RBAC_FIX }) };
  if (read.state === 'missing')
    return toAttempt(await createObject(session, LEASE, newLease(key, holder, clock())));
  const lease = read.object;
  if (!isManagedByMinutehand(lease)) {
    const fix =
      'use another name, or add the label app.kubernetes.io/managed-by: minutehand if you created this Lease for Minutehand';
    return { state: 'failed', message: 'it belongs to another application', fix };
  }
  const record = readLease(lease);
  if (record.state === 'unreadable')
    return { state: 'failed', message: record.what, fix: 'delete it: the next tick recreates it' };
  // An earlier create or patch succeeded but its response was lost.
  if (record.state === 'held' && record.holder === holder) return { state: 'ours', lease };
  if (record.state === 'held' && record.until > clock())
    return { state: 'held', by: holderOf(record, clock()) };
  const spec = acquiredLeaseSpec(lease, holder, clock());
  const isTaken = (live: KubeObject): boolean => holdsLease(live, holder);
  return toAttempt(await patchLease(request, lease, [{ op: 'add', path: SPEC, value: spec }], isTaken));
}

/**
 * Implements the tick lock with a Lease. Expiry compares `renewTime` with the local clock. If clock skew exceeds
 * the lease duration, ticks can overlap and rely on run names and preconditions instead.
 */
export function createLeaseLock(session: Session, { namespace, name, ...options }: LeaseOptions): LeaseLock {
  const key = { group: LEASE.group, kind: LEASE.kind, namespace, name };
  const request = { ...options, session, key };
  return {
    description: keyText(key),
    take: async () => {
      for (let tries = 0; tries < MAX_TRIES; tries += 1) {
        const attempt = await tryAcquire(request);
        if (attempt.state === 'again') continue;
        return attempt.state === 'ours'
          ? { state: 'taken', lease: holdLease(request, attempt.lease) }
          : attempt;
      }
      const until = instant(request.clock() / 1000 + LEASE_SECONDS);
      return { state: 'held', by: { name: 'several processes at once', since: undefined, until } };
    },
  };
}
