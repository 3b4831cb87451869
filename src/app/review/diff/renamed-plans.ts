/** A Backup belongs to a Plan by name, so a renamed Plan starts without Backups. */

import type { Tick } from '#app/tick/tick.ts';
import { isOfSameApplication } from '#backups/api/plan-backups.ts';
import { JOB_DRIVER_GROUP, PLAN } from '#backups/api/resources.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { shell } from '#core/text/shell-quote.ts';
import type { ScheduleDiff } from '#review/diff/diff.ts';
import { driverOfPlan } from './plan-driver.ts';

interface TargetTicks {
  readonly target?: string;
  /** Those of the base and the head. */
  readonly ticks: readonly Tick[];
}

function planIn({ observed }: Tick, { namespace, name }: ObjectKey): KubeObject | undefined {
  const found = referentsOf(observed).find(PLAN, namespace, name);
  return found.state === 'found' ? found.object : undefined;
}

/** A Plan that gets other times with its new name is not listed as renamed, but leaves its Backups too. */
function replacedPlan(
  added: ScheduleDiff,
  fresh: KubeObject,
  removed: readonly ScheduleDiff[],
  base: Tick,
): KubeObject | undefined {
  if (added.renamedFrom) return planIn(base, added.renamedFrom);
  return removed
    .filter(({ key, target }) => target === added.target && key.namespace === added.key.namespace)
    .flatMap(({ key }) => planIn(base, key) ?? [])
    .find((old) => isOfSameApplication(old, fresh));
}

function howToKeepBackups(old: KubeObject, fresh: KubeObject): string {
  const command = shell`minutehand import backups -n ${fresh.metadata.namespace}`;
  if (!isOfSameApplication(old, fresh))
    return 'the new Plan has another application, so delete those Backups and their artifacts once you no longer need them';
  const origin = shell`--from-namespace ${old.metadata.namespace}`;
  if (old.metadata.namespace !== fresh.metadata.namespace)
    return `to restore them in the new namespace, run after the merge: ${command} ${origin}`;
  return `to give them to the new Plan, run after the merge: ${command} --own`;
}

function renameWarning(
  added: ScheduleDiff,
  removed: readonly ScheduleDiff[],
  [base, head]: readonly Tick[],
): Diagnostic | undefined {
  const fresh = head && planIn(head, added.key);
  const old = base && fresh && replacedPlan(added, fresh, removed, base);
  if (!old) return undefined;
  const driver = driverOfPlan(old, referentsOf(base.observed));
  // Minutehand neither expires nor imports the Backups of other drivers.
  if (driver !== undefined && driver !== JOB_DRIVER_GROUP) return undefined;
  const backups = driver ? 'its Backups' : 'any Backups of the Job driver';
  return omitUndefined({
    code: 'PlanGone',
    severity: 'warning',
    object: added.key,
    place: added.place,
    what: `${backups} stay with the old name, ${keyText(keyOf(old))}, and get no retention or storage check`,
    fix: howToKeepBackups(old, fresh),
  });
}

export function withPlanRenameWarnings(
  schedules: readonly ScheduleDiff[],
  targets: readonly TargetTicks[],
): readonly ScheduleDiff[] {
  const isPlan = ({ key }: ScheduleDiff): boolean => typeId(key) === typeId(PLAN);
  const removed = schedules
    .filter((one) => isPlan(one) && one.change === 'removed')
    .filter(({ renamedTo, undeployed }) => !renamedTo && undeployed?.reason !== 'not-pruned');
  return schedules.map((one) => {
    if (!isPlan(one) || one.change !== 'added') return one;
    const ticks = targets.find(({ target }) => target === one.target)?.ticks ?? [];
    const warning = renameWarning(one, removed, ticks);
    return warning ? { ...one, broken: [...one.broken, warning] } : one;
  });
}
