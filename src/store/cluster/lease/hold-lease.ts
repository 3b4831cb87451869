import { preconditionOf } from '#core/model/change.ts';
import { LAST_COMPLETED_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { pointerOf } from '#core/object/pointer.ts';
import { lockHolderText } from '#core/text/holder-text.ts';
import { formatInstant } from '#core/time/instant.ts';
import type { Session } from '#store/cluster/http/session.ts';
import { getObject } from '#store/cluster/read/get-object.ts';
import { annotating } from '#store/cluster/write/annotate-object.ts';
import { type PatchOperation, patchObject } from '#store/cluster/write/patch-object.ts';
import type { AcquiredLease, WriteResult } from '#store/port.ts';
import { holdsLease, LEASE, LEASE_SECONDS, lastCompletedTickIn, microTime, readLease } from './lease.ts';

export interface LeaseRequest {
  readonly session: Session;
  readonly key: ObjectKey;
  /** An identity that is unique to this process. */
  readonly holder: string;
  /** Milliseconds since the epoch. */
  readonly clock: () => number;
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
const RENEW_TIME = pointerOf(['spec', 'renewTime']);
const HOLDER_IDENTITY = pointerOf(['spec', 'holderIdentity']);

/** Patches the Lease if it is unchanged since it was read. */
export function patchLease(
  { session, key }: LeaseRequest,
  lease: KubeObject,
  operations: readonly PatchOperation[],
  isApplied: (live: KubeObject) => boolean,
): Promise<WriteResult> {
  return patchObject(
    session,
    { type: LEASE, key, precondition: preconditionOf(lease) },
    operations,
    isApplied,
  );
}

/** Renews the Lease until it is released. */
export function holdLease(request: LeaseRequest, taken: KubeObject): AcquiredLease {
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
      () => [{ op: 'add', path: RENEW_TIME, value: at }],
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

  const isLost = (): boolean => lost !== undefined || clock() - renewed >= LEASE_SECONDS * 1000;

  return {
    recorded: lastCompletedTickIn(taken),
    isLost,
    renewIfDue: () => {
      writing = writing.then(() => (clock() - renewed < RENEW_MS ? undefined : renew()));
      return writing;
    },
    release: async (completed) => {
      ended = true;
      end();
      await writing;
      if (lost !== undefined) return { ok: false, message: lost };
      const record = completed === undefined ? {} : { [LAST_COMPLETED_ANNOTATION]: formatInstant(completed) };
      const result = await write(
        () => [...annotating(lease, record), { op: 'remove', path: HOLDER_IDENTITY }],
        (live) => !holdsLease(live, holder),
      );
      if (result.ok) return { ok: true };
      return { ok: false, message: lost ?? result.failure.message };
    },
  };
}
