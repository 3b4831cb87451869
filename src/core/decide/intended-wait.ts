import { GROUP_BUSY } from '#core/group/hold.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { EXCLUDED } from './exclusion-hold.ts';

/** Whether a slot waits because an annotation asks for that: for its turn in a group, or for the end of an exclusion. */
export function isIntendedWait({ code, reason }: Verdict): boolean {
  return code === 'held' && (reason === GROUP_BUSY || reason === EXCLUDED);
}
