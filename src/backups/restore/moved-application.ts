/**
 * Builds the options for restoring a Backup into the application that has replaced its own, as after a move from a
 * chart's StatefulSet to a database operator.
 */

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
  { application: source, strategy, object }: RestorePoint,
  target: Application,
): Parameters {
  const { engine, isShipped } = engineOf(strategy.name, recordedParameters(object), 'restore');
  // A shipped strategy is one that comes with Minutehand.
  const isShippedPostgres = engine === 'postgres' && isShipped;
  // A target outside the group `apps`, which has StatefulSets and Deployments, is taken for an operator or a service.
  const isOperatorOrService = target.apiGroup !== 'apps';
  // Between two applications of one operator, the roles are assumed to match.
  const isSameKind = target.apiGroup === source.group && target.kind === source.kind;
  const hasOtherRoles = isOperatorOrService && !isSameKind;
  return isShippedPostgres && hasOtherRoles ? { restoreMode: 'merge' } : {};
}
