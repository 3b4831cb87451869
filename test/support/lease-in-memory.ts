import { gapAnnotations } from '#core/model/gap-annotation.ts';
import { formatInstant } from '#core/time/instant.ts';

/**
 * An `openLease` whose Lease is always free, and remembers the last completed tick and the gaps.
 * @param onRelease gets the Lease as an object
 */
export function leaseInMemory(onRelease = (_lease) => {}) {
  let stored = { recorded: { state: 'none' }, gaps: [] };
  let creationTimestamp: string;
  const release = async (at, gaps = stored.gaps) => {
    stored = { recorded: { state: 'at', at }, gaps };
    creationTimestamp ??= formatInstant(at);
    const annotations = {
      'minutehand.dev/last-completed': formatInstant(at),
      ...gapAnnotations({ metadata: {} }, gaps),
    };
    const metadata = { namespace: 'minutehand', name: 'minutehand', creationTimestamp, annotations };
    onRelease({ apiVersion: 'coordination.k8s.io/v1', kind: 'Lease', metadata });
    return { ok: true };
  };
  const held = { release, isLost: () => false, renewIfDue: async () => {} };
  const open = () => ({ take: async () => ({ state: 'taken', lease: { ...held, ...stored } }) });
  /** Records a tick that a simulation leaves out, so that it is no gap. */
  const skipTo = (at: number) => {
    stored = { ...stored, recorded: { state: 'at', at } };
  };
  return Object.assign(open, { skipTo });
}
