import { recordedParameters } from '#backups/api/parameters.ts';
import { engineOf, protocolOf } from '#backups/database/engine.ts';
import type { RestorePoint } from './restore-point.ts';

/** MariaDB and MySQL count as one engine. So do all classes whose engine is unknown. */
function engineFamilyOf({ strategy, object }: RestorePoint): string | undefined {
  const { engine } = engineOf(strategy.name, recordedParameters(object), 'dump');
  return protocolOf(engine) === 'mysql' ? 'mysql' : engine;
}

/** Whether two Backups come from the same driver and engine. Otherwise their sizes and contents are unrelated. */
export function isOfSameEngine(a: RestorePoint, b: RestorePoint): boolean {
  return a.strategy.group === b.strategy.group && engineFamilyOf(a) === engineFamilyOf(b);
}
