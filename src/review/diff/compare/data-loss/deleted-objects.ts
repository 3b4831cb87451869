import type { Manifest } from '#core/model/manifest.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { JsonObject, KubeObject, ObjectKey, Place } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import type { CoverageRow, CoveringSchedule } from '#review/coverage/coverage.ts';
import { fieldOf } from '#review/merge/inventory.ts';
import { isHeld, type ObjectOutcome } from '#review/merge/outcomes.ts';
import { markOf } from '#review/merge/rule.ts';
import { contentsKey } from '#review/merge/unrendered.ts';

/**
 * - `loses-data`: the head still declares the data.
 * - `deletes-data`: the data leaves Git too.
 * - `resets-schedule`: a schedule is deleted and created again.
 * - `releases-volume`: the claim is deleted, and its volume is retained.
 * - `shortens-retention`: the object's retention rule keeps fewer backups.
 * - `overwrites-data`: the object is a RestoreJob, which replaces an application's data.
 */
export const DELETION_EFFECTS = [
  'loses-data',
  'deletes-data',
  'resets-schedule',
  'releases-volume',
  'shortens-retention',
  'overwrites-data',
] as const;

/** Something that the merge deletes: a claim, a database, backups or the state of a schedule. */
export interface DeletedObject {
  readonly key: ObjectKey;
  readonly target?: string | undefined;
  readonly place?: Place | undefined;
  readonly effect: (typeof DELETION_EFFECTS)[number];
  /** The head still declares the data. */
  readonly isDeclared?: boolean;
  /** False in a race, under a condition, for a RestoreJob that may not run, and for the storage of a chart that is not rendered. */
  readonly isCertain: boolean;
  readonly message: string;
  readonly fix?: string | undefined;
}

export interface DeletionSources {
  readonly outcomes: ReadonlyMap<string, ObjectOutcome>;
  /** The data of the base, with its backups. */
  readonly rows: readonly CoverageRow[];
  readonly isSchedule: (key: ObjectKey) => boolean;
  readonly placeOf: (object: Manifest) => Place | undefined;
}

/** The annotations and labels with which Helm, Flux and Argo CD keep an object. */
const KEEP_MARKS = [
  ['helm.sh/resource-policy', 'keep'],
  ['kustomize.toolkit.fluxcd.io/prune', 'disabled'],
  ['fluxcd.controlplane.io/prune', 'disabled'],
  ['argocd.argoproj.io/sync-options', 'Prune=false'],
] as const;

function hasKeepMark(object: Manifest): boolean {
  return KEEP_MARKS.some(([name, value]) => {
    const options = markOf(object, name).split(',');
    return options.some((option) => option.trim() === value);
  });
}

/** The claims of a StatefulSet outlive it, unless it says otherwise or its Namespace goes too. */
function takesData({ before, deletion }: ObjectOutcome): boolean {
  if (deletion === undefined || before === undefined) return false;
  if (deletion.container?.key.kind === 'Namespace') return true;
  // If nothing says which tool applies the object, the mark of any tool keeps it.
  const isToolUnknown = deletion.by === undefined && before.parent === undefined;
  if (isToolUnknown && hasKeepMark(before)) return false;
  if (before.key.kind !== 'StatefulSet') return true;
  return fieldOf(before, 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted') === 'Delete';
}

/** An object that awaits pruning counts as deleted, because no later commit shows its deletion. */
function withPendingPrune(outcome: ObjectOutcome): ObjectOutcome {
  if (outcome.undeployed?.reason !== 'awaits-prune' || outcome.deletion) return outcome;
  const why = 'it leaves Git, and the next sync with pruning removes it';
  return { ...outcome, deletion: { isCertain: true, why, by: outcome.before?.parent } };
}

/** The outcome of an object that only the base has, if nothing says how the manifests are deployed. */
export function removalOf(object: KubeObject): ObjectOutcome {
  const key = keyOf(object);
  const before: Manifest = {
    key,
    apiVersion: object.apiVersion,
    cluster: '',
    parent: undefined,
    value: object as unknown as JsonObject,
    text: JSON.stringify(object),
    lacksNamespace: false,
    unset: [],
    output: {},
  };
  const deletion = { isCertain: true, why: 'it is removed', by: undefined };
  return { key, cluster: '', before, after: undefined, results: ['deleted'], deletion };
}

function isCertainDeletion({ deletion, condition }: ObjectOutcome): boolean {
  return deletion?.isCertain === true && condition === undefined;
}

function deletionSentence(outcome: ObjectOutcome, subject: string, isCertain: boolean): string {
  const { key, deletion, results, undeployed, condition } = outcome;
  let sentence = `${subject} ${isCertain ? 'is' : 'may be'} deleted`;
  if (deletion?.container) sentence += ` with ${keyText(deletion.container.key)}`;
  if (results[0] === 'recreated') sentence += ' and created again';
  if (condition) sentence += `, if ${condition}`;
  const cause = deletion?.why.replace(`${keyText(key)} `, 'it ');
  sentence += `, because ${cause}`;
  if (!deletion?.isCertain) sentence += '; the result depends on which controller is faster';
  if (isHeld(outcome)) sentence += `; ${undeployed?.message}`;
  return sentence;
}

function backupText({ schedule, obstacle, doubt }: CoveringSchedule): string {
  const caveat = obstacle ?? doubt;
  return caveat === undefined ? keyText(schedule) : `${keyText(schedule)} (${caveat})`;
}

function backupClause({ backups }: CoverageRow): string {
  if (backups.length === 0) return 'no backup of it was found';
  return `its backup: ${listed(backups.map(backupText))}`;
}

/** @param successor the object that the head declares in its place */
function howToKeepData({ deletion, after }: ObjectOutcome, successor: Manifest | undefined): string {
  if (successor && !after)
    return `copy or restore it into the namespace ${successor.key.namespace}, where it starts empty`;
  const protections = deletion?.protections ?? [];
  if (protections.length === 0) return 'revert that part of the change, or plan a restore';
  const changes = protections.join(' and to ');
  const safeOrder = `first merge a separate change to ${changes}, and merge this one after that is applied`;
  return after ? safeOrder : `revert its removal, or ${safeOrder}`;
}

/** The head's copy of the object, or a new object of the same kind and name in another namespace. */
function successorOf(outcome: ObjectOutcome, { outcomes }: DeletionSources): Manifest | undefined {
  const { key, after, deletion } = outcome;
  if (after !== undefined || deletion === undefined) return after;
  const added = [...outcomes.values()].filter(({ before }) => before === undefined);
  return added.find((one) => one.key.name === key.name && one.key.kind === key.kind)?.after;
}

function consequenceOf(
  row: CoverageRow,
  outcome: ObjectOutcome,
  sentence: string,
  successor: Manifest | undefined,
): Pick<DeletedObject, 'effect' | 'message' | 'fix'> {
  if (row.retainedBy) {
    const message = `${sentence}; ${keyText(row.retainedBy)} retains the data`;
    const fix = "clear the claimRef of the released volume, and name it in the new claim's volumeName";
    return { effect: 'releases-volume', message, fix: successor ? fix : undefined };
  }
  return {
    effect: successor ? 'loses-data' : 'deletes-data',
    message: `${sentence}; ${backupClause(row)}`,
    fix: howToKeepData(outcome, successor),
  };
}

function deletedData(row: CoverageRow, sources: DeletionSources): DeletedObject | undefined {
  if (row.state === 'exempt') return undefined;
  const { key } = row;
  const isChart = row.mentionedBy !== undefined;
  const found = sources.outcomes.get(keyId(isChart ? contentsKey(key) : key));
  if (found === undefined) return undefined;
  const outcome = withPendingPrune(found);
  if (!takesData(outcome)) return undefined;
  const isCertain = !isChart && isCertainDeletion(outcome);
  const sentence = deletionSentence(outcome, isChart ? "its chart's storage" : 'it', isCertain);
  const successor = successorOf(found, sources);
  // The contents of an unrendered chart have no place, but its release has one.
  const located = isChart ? successor?.parent : successor;
  return {
    key,
    place: located ? sources.placeOf(located) : row.place,
    isCertain,
    isDeclared: successor !== undefined,
    ...consequenceOf(row, outcome, sentence, successor),
  };
}

function resetSchedule(outcome: ObjectOutcome, sources: DeletionSources): DeletedObject | undefined {
  const { key, after, deletion } = outcome;
  if (!after || !deletion || !sources.isSchedule(key)) return undefined;
  const isCertain = isCertainDeletion(outcome);
  const sentence = deletionSentence(outcome, 'it', isCertain);
  const message = `${sentence}; its status and the runs that it owns are lost`;
  return { key, place: sources.placeOf(after), effect: 'resets-schedule', isCertain, message };
}

/**
 * Git can declare the claim `data-db-0` to bind a certain disk. It is then pruned like any other claim, although the
 * claims that the StatefulSet `db` creates outlive it.
 */
function deletedDataOfRow(row: CoverageRow, sources: DeletionSources): readonly DeletedObject[] {
  const claims = (row.declaredClaims ?? []).flatMap((claim) => deletedData(claim, sources) ?? []);
  // A database can have more instances than its row has claims.
  const isComplete = row.key.kind === 'StatefulSet' && claims.length === row.claims.length;
  const owner = isComplete && claims.length > 0 ? undefined : deletedData(row, sources);
  return owner === undefined ? claims : [owner, ...claims];
}

export function deletedObjects(sources: DeletionSources): readonly DeletedObject[] {
  const volumes = sources.rows.flatMap((row) => deletedDataOfRow(row, sources));
  // A StatefulSet or a chart has one row for each of its volumes.
  const data = distinctBy(volumes, (one) => keyId(one.key));
  const schedules = [...sources.outcomes.values()].flatMap((one) => resetSchedule(one, sources) ?? []);
  return [...data, ...schedules];
}
