import { listAll } from '#app/import/list-all.ts';
import { inNamespacesOf, listTypes } from '#app/load/list.ts';
import type { Session } from '#app/load/session.ts';
import { findReadyBackup } from '#app/manual/find-backup.ts';
import { type Selected, selectForPlan } from '#app/manual/restore/select.ts';
import { ambiguousName, preferContextNamespace, warnOutsideContext } from '#app/query/object-ref.ts';
import { didYouMean, MinutehandError } from '#app/result.ts';
import { BACKUP, PLAN, RESTORE_JOB } from '#backups/resources.ts';
import type { ChoiceFilter } from '#backups/restore-choice.ts';
import { compareRestorePoints, type RestorePoint, restorePointOf } from '#backups/restore-point.ts';
import { referentsOf } from '#core/model/referents.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';

/** Builds a placeholder Plan with default settings for a Backup whose Plan was deleted. */
function formerPlan({ key, plan = '', object }: RestorePoint): KubeObject {
  return {
    apiVersion: apiVersionOf(PLAN),
    kind: PLAN.kind,
    metadata: { namespace: key.namespace, name: plan },
    spec: { applicationRef: memberAt(object.spec, 'applicationRef') ?? {} },
  };
}

/** Finds a Plan that exists, or that has left Backups. */
async function findPlan(session: Session, name: string): Promise<KubeObject> {
  const { namespace } = session.options;
  const existing = await listAll(session, PLAN, namespace);
  const backups = (await listAll(session, BACKUP, namespace)).map(restorePointOf).sort(compareRestorePoints);
  const plans = [...existing, ...backups.map(formerPlan)].map((plan) => ({ plan, key: keyOf(plan) }));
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
  warnOutsideContext(session, match.key);
  return match.plan;
}

/** Selects the same Backup as `restore`, even if the Plan was deleted. */
export async function chooseOfPlan(session: Session, name: string, filter: ChoiceFilter): Promise<Selected> {
  const plan = await findPlan(session, name);
  const observed = await listTypes(session, [BACKUP, RESTORE_JOB], () => inNamespacesOf([keyOf(plan)]));
  return selectForPlan(plan, session, referentsOf(observed), filter);
}

export async function chooseNamed(session: Session, name: string): Promise<Selected> {
  const backup = await findReadyBackup(session, name);
  warnOutsideContext(session, backup.key);
  return { namespace: backup.key.namespace, plan: backup.plan, backup, candidates: [], passedOver: [] };
}
