/** The conditions under which an order of the class `files` starts. */

import type { Parameters } from '#backups/api/parameters.ts';
import { readyReasonOf } from '#backups/api/ready-reasons.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import type { TargetSource } from '#backups/database/target.ts';
import { antiAffinityProblem } from '#backups/files/anti-affinity.ts';
import { filesProblem } from '#backups/files/claim.ts';
import { whyInUse } from '#backups/files/claim-users.ts';
import { type DestinationConflict, restoreDestination } from '#backups/restore/restore-destination.ts';
import { createdAt } from '#core/decide/stuck-run.ts';
import type { OrderFact, OrderPlan } from '#core/kind/driver.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { HOUR } from '#core/time/units.ts';
import { planFailure, planPending, planUnreadable } from './order-plan.ts';
import { isOfFiles, type Start } from './target-reads.ts';

export interface FilesStart extends Start {
  readonly application: Application;
  readonly restore?: { readonly backup: KubeObject; readonly overrides: Parameters };
  readonly conflict?: DestinationConflict | undefined;
  readonly facts: readonly OrderFact[];
}

const APPLICATION_RUNNING = 'ApplicationRunning';

/** The other formats of the strategy `command` would ignore these parameters. */
export function misplacedFilesParameter(start: FilesStart, stated: Parameters): string | undefined {
  const name = ['exclude', 'runAsUser', 'eraseFirst', 'antiAffinity'].find((one) => one in stated);
  const isIgnored =
    name !== undefined && 'files/dump.sh' in (start.strategy.scripts ?? {}) && !isOfFiles(start);
  return isIgnored ? `the parameter ${name} is only for the built-in class files; remove it` : undefined;
}

/** @param parameters with the claim and the path that the application gives */
export function filesConflict(
  { restore, application }: FilesStart,
  parameters: Parameters,
  isSuccessor: boolean,
): DestinationConflict | undefined {
  if (restore === undefined) return undefined;
  const isOtherTarget = !sameValue(application, applicationIn(restore.backup));
  return restoreDestination({ ...restore, parameters, isOtherTarget, isSuccessor }).conflict;
}

/** A restore waits for its application to stop, but not so long that a drain of the node could start it. */
function heldRestore({ order, facts }: FilesStart, target: TargetSource): OrderPlan | undefined {
  const { application, parameters, pods } = target;
  if (pods === undefined)
    return planUnreadable(order, 'the pods that may use the claim could not be read', facts);
  const inUse = whyInUse(application, parameters['dataClaim'] ?? '', pods);
  const hasExpired = order.now > (createdAt(order.object) ?? order.now) + HOUR;
  if (hasExpired && (inUse !== undefined || readyReasonOf(order) === APPLICATION_RUNNING)) {
    const message = `${APPLICATION_RUNNING}: the claim was not free within an hour, so nothing was restored: ${inUse ?? 'create a new RestoreJob'}`;
    return planFailure(order, message, { facts, restoreOutcome: 'unchanged' });
  }
  return inUse === undefined
    ? undefined
    : planPending(order, { reason: APPLICATION_RUNNING, message: inUse, facts });
}

/** Returns undefined if the order can start. */
export function heldFilesOrder(start: FilesStart, target: TargetSource): OrderPlan | undefined {
  const { order, facts, restore, conflict } = start;
  const { application, parameters, claims } = target;
  // Manifests need not declare a claim, and a StatefulSet's is in none.
  const problem =
    filesProblem(parameters, application, application.metadata.uid ? claims : undefined) ??
    (restore && antiAffinityProblem(parameters)) ??
    (conflict?.path === undefined ? conflict?.message : undefined);
  if (problem !== undefined)
    return planFailure(order, problem, { facts, ...(restore && { restoreOutcome: 'unchanged' }) });
  return restore && heldRestore(start, target);
}
