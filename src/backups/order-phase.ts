import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';

/** The phase of a BackupJob or RestoreJob. `new` means that it has none yet. */
export type OrderPhase = 'new' | 'pending' | 'running' | 'succeeded' | 'failed' | 'unknown';

const PHASES: Readonly<Record<string, OrderPhase>> = {
  '': 'new',
  Pending: 'pending',
  Running: 'running',
  Succeeded: 'succeeded',
  Failed: 'failed',
};

const MOST_SHOWN = 40;

/** Unrecognized phases are `unknown`. */
export function orderPhase({ status }: KubeObject): OrderPhase {
  if (status === undefined || status === null) return 'new';
  if (!isObject(status)) return 'unknown';
  const phase = status.phase ?? '';
  return typeof phase === 'string' && Object.hasOwn(PHASES, phase) ? (PHASES[phase] ?? 'unknown') : 'unknown';
}

export function orderPhaseText({ status }: KubeObject): string {
  const phase = isObject(status) ? status.phase : status;
  if (phase === undefined || phase === null) return '';
  return (typeof phase === 'string' ? phase : JSON.stringify(phase)).slice(0, MOST_SHOWN);
}
