/** Finds the restores that a change starts or cancels. */

import { isSelected, type Selection } from '#app/session/load/select.ts';
import { strategyRefOf } from '#backups/api/backup-status.ts';
import { orderPhase } from '#backups/api/order-phase.ts';
import { JOB_DRIVER_GROUP, RESTORE_JOB } from '#backups/api/resources.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { allObjects, type Observed, typeId } from '#core/model/observed.ts';
import { observedOf, type Referents, referentsOf } from '#core/model/referents.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { Json, KubeObject, Place, SourcedObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { diagnosticOf } from '#core/reconcile/reconcile.ts';
import type { DeletedObject } from '#review/diff/compare/data-loss/deleted-objects.ts';
import type { ComparedSide } from '#review/diff/compare/lookup.ts';
import type { ObjectOutcome } from '#review/merge/outcomes.ts';
import { readObject } from '#source/objects/read-object.ts';
import { idOf } from './live-state.ts';
import type { TargetMerge } from './merge-target.ts';
import { driverOfPlan } from './plan-driver.ts';
import { describeOverwrite, findRestoreOrigin, type RestoreOrigin } from './restore-overwrite.ts';

interface RestoreSides {
  readonly base: ComparedSide;
  readonly head: ComparedSide;
  readonly merge: TargetMerge | undefined;
  /** The objects of the cluster, if it was read. A status in a manifest is not applied, so it proves nothing. */
  readonly live: Observed | undefined;
}

interface DeclaredRestore {
  readonly object: KubeObject;
  readonly place: Place | undefined;
  /** Undefined if the base does not have the RestoreJob. */
  readonly oldSpec: Json | undefined;
  readonly outcome?: ObjectOutcome;
}

/** The conditions under which each kind of change starts a restore. */
const OPENINGS = {
  added: 'it overwrites',
  edited: 'if it has not started yet or is created again, it overwrites',
  recreated: 'it can be created again, and any driver but the Job driver may then overwrite',
} as const;

function restoresIn({ sources }: ComparedSide): readonly SourcedObject[] {
  return sources.filter(({ object }) => isOfType(object, RESTORE_JOB));
}

function restoresInFiles({ base, head }: RestoreSides): readonly DeclaredRestore[] {
  const oldSpecs = new Map(restoresIn(base).map((one) => [idOf(one), one.object.spec]));
  return restoresIn(head).map((one) => ({
    object: one.object,
    place: one.placeOf?.([]),
    oldSpec: oldSpecs.get(idOf(one)),
  }));
}

/** Unlike the compared sides, the merge includes the objects that have an unknown variable. */
function restoresInMerge({ outcomes, placeOf }: TargetMerge): readonly DeclaredRestore[] {
  return [...outcomes.values()].flatMap((outcome) => {
    const { key, before, after } = outcome;
    if (after === undefined || typeId(key) !== typeId(RESTORE_JOB)) return [];
    const reading = readObject(after.value);
    if (!('object' in reading)) return [];
    return { object: reading.object, place: placeOf(after), oldSpec: before?.value['spec'], outcome };
  });
}

function liveCopyOf({ metadata }: KubeObject, live: Observed | undefined): KubeObject | undefined {
  const found = live && referentsOf(live).find(RESTORE_JOB, metadata.namespace ?? '', metadata.name);
  return found?.state === 'found' ? found.object : undefined;
}

function changeOf(
  { object, oldSpec, outcome }: DeclaredRestore,
  live: Observed | undefined,
): keyof typeof OPENINGS | undefined {
  const known = oldSpec ?? liveCopyOf(object, live)?.spec;
  if (known === undefined) return 'added';
  if (!sameValue(known, object.spec)) return 'edited';
  return outcome?.results.includes('recreated') ? 'recreated' : undefined;
}

/** The Job driver holds a RestoreJob whose name has used the Backup before. */
function holdsRepeats({ backup, plan }: RestoreOrigin, referents: Referents): boolean {
  const driver = backup ? strategyRefOf(backup).apiGroup : plan && driverOfPlan(plan, referents);
  return driver === JOB_DRIVER_GROUP;
}

/** @param observed the objects that exist after the merge */
export function overwrittenData(
  sides: RestoreSides,
  observed: Observed,
  selection: Selection,
): readonly DeletedObject[] {
  const restores = sides.merge ? restoresInMerge(sides.merge) : restoresInFiles(sides);
  if (restores.length === 0) return [];
  // A tick leaves out the Plans that are not selected.
  const referents = referentsOf(observedOf([...allObjects(observed), ...sides.head.sources]));
  return restores.flatMap((restore): DeletedObject | [] => {
    const { object, place, outcome } = restore;
    const change = changeOf(restore, sides.live);
    const origin = findRestoreOrigin(object, referents);
    if (change === undefined || origin.backupName === '') return [];
    if (change === 'recreated' && holdsRepeats(origin, referents)) return [];
    // As in a tick, the labels of its Plan select a RestoreJob. An unknown Plan may have any labels.
    const scope = origin.plan ? selection : { ...selection, selector: undefined };
    if (!isSelected(origin.plan ?? object, scope)) return [];
    const sentence = `${OPENINGS[change]} ${describeOverwrite(object, origin)}`;
    return {
      key: keyOf(object),
      place,
      effect: 'overwrites-data',
      isCertain: change === 'added',
      message: outcome?.undeployed ? `${sentence}; ${outcome.undeployed.message}` : sentence,
      fix: "stop the application's writers and take a backup before you merge",
    };
  });
}

/** Removing a finished RestoreJob is routine, so only one that is known to run gets a warning. */
export function cancelledRestoreWarnings({ base, head, merge, live }: RestoreSides): readonly Diagnostic[] {
  const kept = new Set(restoresIn(head).map(idOf));
  return restoresIn(base).flatMap((source) => {
    const id = idOf(source);
    const isDeleted = merge ? merge.outcomes.get(id)?.deletion !== undefined : head.complete && !kept.has(id);
    const current = liveCopyOf(source.object, live);
    if (!isDeleted || !current || orderPhase(current) !== 'running') return [];
    return diagnosticOf(source, {
      code: 'RunsCancelled',
      severity: 'warning',
      path: [],
      what: 'the restore is running, and deleting its RestoreJob cancels it',
      fix: 'merge this change after the restore has ended',
    });
  });
}
