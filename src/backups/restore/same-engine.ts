/**
 * Tells whether two Backups are of the same database engine, such as PostgreSQL. The checks for twin Plans and for lost
 * data compare only such Backups. A `RestorePoint` is a Backup, with its object and the strategy that took it.
 */

import { recordedParameters } from '#backups/api/parameters.ts';
import { engineOf, protocolOf } from '#backups/database/engine.ts';
import type { RestorePoint } from './restore-point.ts';

/** MariaDB and MySQL count as one engine. So do all classes whose engine is unknown. */
function engineFamilyOf({ strategy, object }: RestorePoint): string | undefined {
  // The class's parameters are recorded on the Backup. `dump` asks for the engine of the step that took it.
  const { engine } = engineOf(strategy.name, recordedParameters(object), 'dump');
  return protocolOf(engine) === 'mysql' ? 'mysql' : engine;
}

/** Whether two Backups come from the same driver and engine. Otherwise their sizes and contents are unrelated. */
export function isOfSameEngine(a: RestorePoint, b: RestorePoint): boolean {
  // The API group of a strategy identifies its driver.
  const isOfSameDriver = a.strategy.group === b.strategy.group;
  return isOfSameDriver && engineFamilyOf(a) === engineFamilyOf(b);
}
