/** Matches the identity of a lock's holder: `host/boot/namespace pid random`. */
export const LOCK_HOLDER_PATTERN = /^(\S+) (\d{1,10}) \S+$/;

/** Ends the identity of an extra tick, for whose Lease other ticks wait. */
export const EXTRA_TICK_SUFFIX = '/extra';

/** Formats a lock holder for messages. Other programs' identities are returned unchanged. */
export function lockHolderText(holder: string): string {
  const [, space = '', pid] = LOCK_HOLDER_PATTERN.exec(holder) ?? [];
  return pid === undefined ? holder : `process ${pid} on host ${space.split('/', 1).join()}`;
}
