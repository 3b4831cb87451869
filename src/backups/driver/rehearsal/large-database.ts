import { engineOf, isOnClaim } from '#backups/database/engine.ts';
import type { TargetSource } from '#backups/database/target.ts';
import { serverCapacity } from '#backups/driver/job/claim-floor.ts';
import { jobSettingsOf } from '#backups/driver/job/pod-settings.ts';
import { GIB, USE_STORAGE_CLASS, usesDefaultDisk } from '#backups/driver/job/work-volume.ts';
import type { StartableOrder } from '#backups/driver/order/start.ts';
import { claimsOf } from '#backups/driver/order/target-reads.ts';
import type { Live } from '#core/kind/driver.ts';
import type { StartProblem } from '#core/run/start-problem.ts';
import { usesScripts } from './script-rules.ts';

/** The restore test of a half-full volume of this size needs more than many nodes have. */
const LARGE = 50 * GIB;

/** A volume may be nearly empty, so this is only a doubt, which a success settles. */
export function largeDatabaseDoubts(
  start: StartableOrder,
  target: TargetSource,
  live: Live,
): readonly StartProblem[] {
  const settings = jobSettingsOf(start.parameters);
  const { engine } = engineOf(start.strategyRef.name, start.parameters, 'dump');
  if (!usesScripts(start) || isOnClaim(engine)) return [];
  if (typeof settings === 'string' || !usesDefaultDisk(settings)) return [];
  const { kind, metadata } = target.application;
  const capacity = serverCapacity({ ...target, claims: claimsOf(target.application, live) }) ?? 0;
  if (capacity < LARGE) return [];
  const what = `${kind} ${metadata.name} has a volume of ${Math.round(capacity / GIB)} GiB, and its dump may not fit on a node's disk`;
  return [{ effect: 'doubt', path: ['spec', 'backupClassName'], what, fix: USE_STORAGE_CLASS }];
}
