/** Finds the Plan that a command about Backups names. */

import type { Session } from '#app/session/load/session.ts';
import { didYouMean, MinutehandError } from '#app/session/result.ts';
import { checkContextNamespace, preferContextNamespace } from '#app/tick/select/context-namespace.ts';
import { ambiguousName } from '#app/tick/select/object-ref.ts';
import { BACKUP, PLAN } from '#backups/api/resources.ts';
import { compareRestorePoints, type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';
import { listAll } from './import/list-all.ts';

/** Builds a placeholder Plan with default settings for a Backup whose Plan was deleted. */
function formerPlan({ key, plan = '', object }: RestorePoint): KubeObject {
  return {
    apiVersion: apiVersionOf(PLAN),
    kind: PLAN.kind,
    metadata: { namespace: key.namespace, name: plan },
    spec: { applicationRef: memberAt(object.spec, 'applicationRef') ?? {} },
  };
}

interface FoundPlan {
  readonly plan: KubeObject;
  /** The Backups of all Plans in the searched namespaces. */
  readonly backups: readonly KubeObject[];
}

/** Finds a Plan that exists, or that has left Backups. */
export async function findPlan(session: Session, name: string): Promise<FoundPlan> {
  const { namespace } = session.options;
  const existing = await listAll(session, PLAN, namespace);
  const backups = await listAll(session, BACKUP, namespace);
  const points = backups.map(restorePointOf).sort(compareRestorePoints);
  const plans = [...existing, ...points.map(formerPlan)].map((plan) => ({ plan, key: keyOf(plan) }));
  const named = plans.filter(({ key }) => key.name === name);
  // `distinctBy` keeps the last item. The existing Plan must win, or else the newest Backup's placeholder.
  const matches = preferContextNamespace(
    session,
    distinctBy(named.toReversed(), ({ key }) => key.namespace),
  );
  const [match] = matches;
  if (match === undefined) {
    const hint = didYouMean(name, [...new Set(plans.map(({ key }) => key.name))]) || '; check the namespace';
    throw new MinutehandError('NotFound', `no Plan named ${name} was found, and no Backup of it${hint}`);
  }
  if (matches.length > 1) throw ambiguousName(matches, 'Plans');
  checkContextNamespace(session, [match.key]);
  return { plan: match.plan, backups };
}
