import { join } from 'node:path';
import { canonicalJson, isObject } from '#core/object/canonical.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { formatInstant, instant, parseInstant } from '#core/time/instant.ts';
import { sha256 } from '#store/directory/digest.ts';
import { codeOf, ignoreMissing } from './file-error.ts';
import type { StateFiles } from './state-files.ts';
import { temporaryLockName } from './state-path.ts';

/** Longer than a tick, but shorter than the interval between ticks. */
const LIFETIME_MS = 50_000;
const RENEW_BELOW_MS = 25_000;
const LOCK = 'lock';
const MAX_TRIES = 20;

export interface LockContext {
  readonly files: StateFiles;
  readonly root: string;
  readonly holder: string;
  /** Epoch milliseconds. */
  readonly clock: () => number;
  /** Whether the process of that holder is known to have ended. */
  readonly isDead: (holder: string) => boolean;
}

export interface LockFileContent {
  readonly holder: string;
  /** RFC 3339. */
  readonly expires: string;
}

export type LockAttempt = { readonly ok: true } | { readonly ok: false; readonly by: LockFileContent };

type Tail =
  | { readonly state: 'free' }
  | { readonly state: 'held'; readonly name: string; readonly by: LockFileContent }
  | { readonly state: 'stale'; readonly successor: string };

function parseLock(text: string): LockFileContent | undefined {
  const value = parseJson(text);
  if (!isObject(value)) return undefined;
  const { holder, expires } = value;
  return typeof holder === 'string' && typeof expires === 'string' ? { holder, expires } : undefined;
}

function remainingMs(lock: LockFileContent, place: LockContext): number {
  const expires = parseInstant(lock.expires);
  return expires === undefined ? 0 : expires * 1000 - place.clock();
}

async function readOrMissing(place: LockContext, name: string): Promise<string | undefined> {
  try {
    return await place.files.read(join(place.root, name));
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return undefined;
    throw error;
  }
}

async function removeIfThere(place: LockContext, name: string): Promise<void> {
  await place.files.remove(join(place.root, name)).catch(ignoreMissing);
}

/** The file name that a process must claim to take over this stale lock. It is unique per lock content. */
function successorOf(text: string): string {
  return `${LOCK}.${sha256(text).slice(0, 32)}`;
}

function isStale(lock: LockFileContent, place: LockContext): boolean {
  return remainingMs(lock, place) <= 0 || (lock.holder !== place.holder && place.isDead(lock.holder));
}

/**
 * Follows the chain of takeovers to the current lock. A stale successor means a crash during a takeover. An
 * unparsable lock was torn by a power failure and counts as stale.
 */
async function readTail(place: LockContext): Promise<Tail> {
  let name = LOCK;
  for (;;) {
    const text = await readOrMissing(place, name);
    if (text === undefined) return name === LOCK ? { state: 'free' } : { state: 'stale', successor: name };
    const by = parseLock(text);
    if (by !== undefined && !isStale(by, place)) return { state: 'held', name, by };
    name = successorOf(text);
  }
}

/** Writes our lock to a temporary file, and returns its name. */
async function stageLock(place: LockContext): Promise<string> {
  const temporary = temporaryLockName(sha256(place.holder));
  await removeIfThere(place, temporary);
  const expires = formatInstant(instant((place.clock() + LIFETIME_MS) / 1000));
  const text = `${canonicalJson({ expires, holder: place.holder })}\n`;
  await place.files.writeNew(join(place.root, temporary), text, false);
  return temporary;
}

/** Atomically creates our lock under this name. Returns false if the name exists. */
async function claim(place: LockContext, name: string): Promise<boolean> {
  const temporary = await stageLock(place);
  try {
    await place.files.link(join(place.root, temporary), join(place.root, name));
    return true;
  } catch (error) {
    if (codeOf(error) === 'EEXIST' || codeOf(error) === 'ENOENT') return false;
    throw error;
  } finally {
    await removeIfThere(place, temporary);
  }
}

async function renameIfThere(place: LockContext, name: string): Promise<boolean> {
  try {
    await place.files.rename(join(place.root, name), join(place.root, LOCK));
    return true;
  } catch (error) {
    if (codeOf(error) === 'ENOENT') return false;
    throw error;
  }
}

/**
 * Completes a takeover. Only one process can create a stale lock's successor. Reading the chain again
 * confirms that the stale lock was still current at that time.
 */
async function takeOver(place: LockContext, successor: string): Promise<boolean> {
  const tail = await readTail(place);
  const isOurs = tail.state === 'held' && tail.name === successor && tail.by.holder === place.holder;
  if (isOurs && (await renameIfThere(place, successor))) return true;
  await removeIfThere(place, successor);
  return false;
}

/** Acquires the lock if it is free, expired or held by a dead process. Never waits. */
export async function acquireLock(place: LockContext): Promise<LockAttempt> {
  for (let tries = 0; tries < MAX_TRIES; tries += 1) {
    const tail = await readTail(place);
    if (tail.state === 'held')
      return tail.by.holder === place.holder ? { ok: true } : { ok: false, by: tail.by };
    const target = tail.state === 'free' ? LOCK : tail.successor;
    const claimed = await claim(place, target);
    if (claimed && (target === LOCK || (await takeOver(place, target)))) return { ok: true };
  }
  return { ok: false, by: { holder: 'several processes at once', expires: 'unknown' } };
}

async function ownRemainingMs(place: LockContext): Promise<number> {
  const text = await readOrMissing(place, LOCK);
  const lock = text === undefined ? undefined : parseLock(text);
  return lock?.holder === place.holder ? remainingMs(lock, place) : 0;
}

/** Checks that we still hold the lock, and renews it near expiry. Call this before every write. */
export async function holdsLock(place: LockContext): Promise<boolean> {
  const remaining = await ownRemainingMs(place);
  if (remaining > 0 && remaining < RENEW_BELOW_MS) {
    const renewed = await stageLock(place);
    await place.files.rename(join(place.root, renewed), join(place.root, LOCK));
  }
  return remaining > 0;
}

/** Leaves an expired lock alone, because another process may be taking it over. */
export async function releaseLock(place: LockContext): Promise<void> {
  if ((await ownRemainingMs(place)) > 0) await removeIfThere(place, LOCK);
}

/** Whether the file is the lock or a leftover of an interrupted takeover. */
export function isLockName(name: string): boolean {
  return name === LOCK || isLockLeftover(name);
}

/** Whether the file is a leftover of an interrupted takeover. */
export function isLockLeftover(name: string): boolean {
  return /^lock\.[0-9a-f]{32}$/.test(name);
}
