import { readFileSync, readlinkSync } from 'node:fs';
import { hostname } from 'node:os';
import process from 'node:process';
import { LOCK_HOLDER_PATTERN } from '#core/text/holder-text.ts';
import { randomHex } from '#store/directory/digest.ts';
import { codeOf } from './file-error.ts';

/**
 * Identifies the host, boot and PID namespace. Two containers can share a host name and a volume without
 * seeing each other's processes.
 */
function processSpace(): string {
  const parts = [hostname()];
  try {
    parts.push(readFileSync('/proc/sys/kernel/random/boot_id', 'utf8').slice(0, 8));
    parts.push(readlinkSync('/proc/self/ns/pid').replace(/\D/g, ''));
  } catch {
    // Outside Linux, use the host name alone.
  }
  return parts.join('/');
}

/** Returns a unique lock holder identity: `host/boot/namespace pid random`. */
export function newLockHolderId(): string {
  return `${processSpace()} ${process.pid} ${randomHex(6)}`;
}

function isGone(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return false;
  } catch (error) {
    return codeOf(error) === 'ESRCH';
  }
}

/**
 * Whether the holder's process has ended. This is known only within the same PID namespace. A reused PID
 * counts as alive, so that lock has to expire.
 */
export function isHolderDead(other: string, own: string): boolean {
  const theirs = LOCK_HOLDER_PATTERN.exec(other);
  const ours = LOCK_HOLDER_PATTERN.exec(own);
  if (theirs === null || ours === null || theirs[1] !== ours[1]) return false;
  const pid = Number(theirs[2]);
  return pid > 0 && isGone(pid);
}
