/** Tells whether two Backups of one application hold separate data, so that neither restore replaces the other. */

import { annotatedParameters, type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { engineOf, isOnClaim } from '#backups/database/engine.ts';
import type { Referents } from '#core/model/referents.ts';
import { pathOf } from './restore-destination.ts';
import type { RestorePoint } from './restore-point.ts';
import { hasUnrelatedContents, planOf } from './twin-plans.ts';

/** An imported Backup may not have recorded its Plan's parameters. */
function parametersOf(backup: RestorePoint, referents: Referents): Parameters {
  return { ...annotatedParameters(planOf(backup, referents)), ...recordedParameters(backup.object) };
}

/** Without a claim, a Plan has the application's only one. */
function areSeparatePlaces(a: Parameters, b: Parameters): boolean {
  if (a['dataClaim'] && b['dataClaim'] && a['dataClaim'] !== b['dataClaim']) return true;
  const [one, other] = [`${pathOf(a)}/`, `${pathOf(b)}/`];
  return one !== './' && other !== './' && !one.startsWith(other) && !other.startsWith(one);
}

/** False if that is unknown, as it is for a class with its own commands. */
export function holdSeparateData(a: RestorePoint, b: RestorePoint, referents: Referents): boolean {
  if (a.plan === b.plan) return false;
  const [ofA, ofB] = [parametersOf(a, referents), parametersOf(b, referents)];
  const engines = [engineOf(a.strategy.name, ofA, 'dump'), engineOf(b.strategy.name, ofB, 'dump')];
  if (!engines.every(({ isShipped }) => isShipped)) return false;
  return engines.every(({ engine }) => isOnClaim(engine))
    ? areSeparatePlaces(ofA, ofB)
    : hasUnrelatedContents(a, b);
}
