import { preconditionOf } from '#core/model/change.ts';
import { gapAnnotations, gapsIn } from '#core/model/gap-annotation.ts';
import { LAST_COMPLETED_ANNOTATION } from '#core/object/annotations.ts';
import { keyText } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { LEASE } from '#core/object/resource.ts';
import { lockHolderText } from '#core/text/holder-text.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { permissionFix } from '#store/cluster/permissions.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import { annotating } from '#store/cluster/write/change-fields.ts';
import { createObject } from '#store/cluster/write/create-object.ts';
import { type PatchOperation, patchObject } from '#store/cluster/write/patch-object.ts';
import type { AcquiredLease, LeaseAcquireResult, LeaseLock, WriteResult } from '#store/port.ts';
import {
  acquiredLeaseSpec,
  holderOf,
  holdsLease,
  isManagedByMinutehand,
  LEASE_SECONDS,
  lastCompletedTickIn,
  microTime,
  newLease,
  readLease,
} from './lease.ts';

interface LeaseRequest {
  readonly session: Session;
  readonly key: ObjectKey;
  /** An identity that is unique to this process. */
  readonly holder: string;
  /** Milliseconds since the epoch. */
  readonly clock: () => number;
  /** Called before the Lease is acquired, once the server has answered. It may throw. */
  readonly onRead?: () => void;
  /** Starts a periodic action and returns a function that stops it. */
  readonly repeat?: StartInterval | undefined;
}

export type StartInterval = (act: () => void, everyMs: number) => () => void;

/** The timer does not keep the process alive. */
function onTimer(act: () => void, everyMs: number): () => void {
  const timer = setInterval(act, everyMs);
  timer.unref();
  return () => clearInterval(timer);
}

const RENEW_MS = (LEASE_SECONDS * 1000) / 3;

/** Patches the Lease if it is unchanged since it was read. */
function patchLease(
  { session, key }: LeaseRequest,
  lease: KubeObject,
  operations: readonly PatchOperation[],
  isApplied: (live: KubeObject) => boolean,
): Promise<WriteResult> {
  const target = { type: LEASE, key, precondition: preconditionOf(lease) };
  return patchObject(session, target, operations, isApplied);
}

/** Renews the Lease until it is released. */
function holdLease(request: LeaseRequest, taken: KubeObject): AcquiredLease {
  const { session, key, holder, clock } = request;
  let lease = taken;
  let renewed = clock();
  let lost: string | undefined;
  let ended = false;

  /** Reads the Lease again and returns whether this process still holds it. */
  async function isStillHeld(): Promise<boolean> {
    const read = await getObject(session, LEASE, key);
    if (read.state === 'found' && holdsLease(read.object, holder)) {
      lease = read.object;
      return true;
    }
    if (read.state === 'failed') return false;
    const record = read.state === 'found' ? readLease(read.object) : undefined;
    lost =
      record?.state === 'held'
        ? `it was taken over by ${lockHolderText(record.holder)}`
        : 'another client released it';
    return false;
  }

  async function write(
    operations: () => readonly PatchOperation[],
    isApplied: (live: KubeObject) => boolean,
  ): Promise<WriteResult> {
    const first = await patchLease(request, lease, operations(), isApplied);
    if (first.ok || !['conflict', 'gone'].includes(first.failure.kind)) return first;
    return (await isStillHeld()) ? patchLease(request, lease, operations(), isApplied) : first;
  }

  async function renew(): Promise<void> {
    const now = clock();
    const at = microTime(now);
    const result = await write(
      () => [{ op: 'add', path: '/spec/renewTime', value: at }],
      (live) => holdsLease(live, holder),
    );
    if (!result.ok) return;
    lease = result.object;
    renewed = now;
  }

  let writing: Promise<void> = Promise.resolve();
  const { repeat = onTimer } = request;
  const end = repeat(() => {
    writing = writing.then(() => (ended ? undefined : renew()));
  }, RENEW_MS);

  return {
    recorded: lastCompletedTickIn(taken),
    gaps: gapsIn(taken),
    isLost: () => lost !== undefined || clock() - renewed >= LEASE_SECONDS * 1000,
    renewIfDue: () => {
      writing = writing.then(() => (clock() - renewed < RENEW_MS ? undefined : renew()));
      return writing;
    },
    release: async (completed, gaps) => {
      ended = true;
      end();
      await writing;
      if (lost !== undefined) return { ok: false, message: lost };
      // One write has both, so a tick that is killed later cannot lose the gap that it has ended.
      const record = {
        ...(completed !== undefined && { [LAST_COMPLETED_ANNOTATION]: formatInstant(completed) }),
        ...(gaps && gapAnnotations(lease, gaps)),
      };
      const result = await write(
        () => [...annotating(lease, record), { op: 'remove', path: '/spec/holderIdentity' }],
        (live) => !holdsLease(live, holder),
      );
      if (result.ok) return { ok: true };
      return { ok: false, message: lost ?? result.failure.message };
    },
  };
}

export interface LeaseOptions extends Omit<LeaseRequest, 'session' | 'key'> {
  readonly namespace: string;
  readonly name: string;
}

const MAX_TRIES = 3;
const RBAC_FIX = 'bind the Role in examples/cluster/lease to this account, or run without --lease';

/** `again`: another process won the race, or the Lease was deleted. */
type AcquireAttempt = LeaseAcquireResult | 'again';

function toAttempt(request: LeaseRequest, result: WriteResult): AcquireAttempt {
  if (result.ok) return { state: 'taken', lease: holdLease(request, result.object) };
  const { kind, message } = result.failure;
  if (kind === 'conflict' || kind === 'exists') return 'again';
  return { state: 'failed', message, ...(kind === 'forbidden' ? { fix: RBAC_FIX } : {}) };
}

async function tryAcquire(request: LeaseRequest): Promise<AcquireAttempt> {
  const { session, key, holder, clock } = request;
  const read = await getObject(session, LEASE, key);
  if (read.state === 'failed')
    return { state: 'failed', message: read.message, ...(permissionFix(read.message) && { fix: RBAC_FIX }) };
  request.onRead?.();
  if (read.state === 'missing')
    return toAttempt(request, await createObject(session, LEASE, newLease(key, holder, clock())));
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
  if (record.state === 'held' && record.holder === holder)
    return { state: 'taken', lease: holdLease(request, lease) };
  if (record.state === 'held' && record.until > clock())
    return { state: 'held', by: holderOf(record, clock()) };
  const spec = acquiredLeaseSpec(lease, holder, clock());
  const isTaken = (live: KubeObject): boolean => holdsLease(live, holder);
  return toAttempt(
    request,
    await patchLease(request, lease, [{ op: 'add', path: '/spec', value: spec }], isTaken),
  );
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
        if (attempt !== 'again') return attempt;
      }
      const until = instant(request.clock() / 1000 + LEASE_SECONDS);
      return { state: 'held', by: { name: 'several processes at once', since: undefined, until } };
    },
  };
}
