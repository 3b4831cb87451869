/** The options of a restore into the application that has replaced a Backup's own. */

import { type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import type { Application } from '#backups/api/reference.ts';
import { engineOf } from '#backups/database/engine.ts';
import type { RestorePoint } from './restore-point.ts';

/** The value of `--target`, such as `StatefulSet.apps/db`. */
export function targetArgument({ apiGroup, kind, name }: Application): string {
  return apiGroup === '' ? `${kind}/${name}` : `${kind}.${apiGroup}/${name}`;
}

/**
 * Chooses `restoreMode: merge` for a PostgreSQL Backup that moves to an operator or a hosted service, which has its
 * own roles. For example, a chart's tables belong to `shop`, and CloudNativePG's Secret has the role `app`, which may
 * not assign that owner. An exact restore then fails, and a merge gives the tables to `app`.
 */
export function parametersForMove(
  { application, strategy, object }: RestorePoint,
  target: Application,
): Parameters {
  const { engine, isShipped } = engineOf(strategy.name, recordedParameters(object), 'restore');
  const isWorkload = target.apiGroup === 'apps';
  const isSameKind = target.apiGroup === application.group && target.kind === application.kind;
  const isShippedPostgres = engine === 'postgres' && isShipped;
  const hasOtherRoles = !isWorkload && !isSameKind;
  return isShippedPostgres && hasOtherRoles ? { restoreMode: 'merge' } : {};
}
