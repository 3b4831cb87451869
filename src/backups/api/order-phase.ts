import { phaseIn } from '#core/kind/run-fields.ts';
import type { KubeObject } from '#core/object/object.ts';

/** The phase of a BackupJob or RestoreJob. `new` means that it has none yet. */
type OrderPhase = 'new' | 'pending' | 'running' | 'succeeded' | 'failed' | 'unknown';

const PHASES: Readonly<Record<string, OrderPhase>> = {
  '': 'new',
  Pending: 'pending',
  Running: 'running',
  Succeeded: 'succeeded',
  Failed: 'failed',
};

/** Unrecognized phases are `unknown`. */
export function orderPhase(order: KubeObject): OrderPhase {
  return phaseIn(order, PHASES);
}
