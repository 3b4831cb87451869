import type { CoverageRow, CoveringSchedule } from '#analysis/coverage/coverage.ts';
import { fieldOf } from '#analysis/merge/inventory.ts';
import { isHeld, type ObjectOutcome } from '#analysis/merge/outcomes.ts';
import { contentsKey } from '#analysis/merge/unrendered.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyOf, keyText } from '#core/object/key.ts';
import type { JsonObject, KubeObject, ObjectKey, Place } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';

/**
 * - `loses-data`: the head still declares the data.
 * - `deletes-data`: the data leaves Git too.
 * - `resets-schedule`: a schedule is deleted and created again.
 * - `releases-volume`: the claim is deleted, and its volume is retained.
 * - `shortens-retention`: the object's retention rule keeps fewer backups.
 */
export const DELETION_EFFECTS = [
  'loses-data',
  'deletes-data',
  'resets-schedule',
  'releases-volume',
  'shortens-retention',
] as const;

/** Something that the merge deletes: a claim, a database, backups or the state of a schedule. */
export interface DeletedObject {
  readonly key: ObjectKey;
  readonly target?: string | undefined;
  readonly place?: Place | undefined;
  readonly effect: (typeof DELETION_EFFECTS)[number];
  /** The head still declares the data. */
  readonly isDeclared?: boolean;
  /** False in a race, and for the storage of a chart that is not rendered. */
  readonly isCertain: boolean;
  readonly message: string;
  readonly fix?: string | undefined;
}

/** A mark that keeps an object, whichever tool applies it. */
const KEEP_MARK = /resource-policy\W+keep|\/prune\W+disabled|Prune=false/;

/** The claims of a StatefulSet outlive it, unless it says otherwise or its Namespace goes too. */
function takesData({ before, deletion }: ObjectOutcome): boolean {
  if (deletion === undefined || before === undefined) return false;
  if (deletion.container?.key.kind === 'Namespace') return true;
  if (deletion.by === undefined && !before.parent && KEEP_MARK.test(before.text)) return false;
  return (
    before.key.kind !== 'StatefulSet' ||
    fieldOf(before, 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted') === 'Delete'
  );
}

/** An object that awaits pruning counts as deleted, because no later commit shows its deletion. */
function withPendingPrune(outcome: ObjectOutcome): ObjectOutcome {
  if (outcome.undeployed?.reason !== 'awaits-prune' || outcome.deletion) return outcome;
  const why = 'it leaves Git, and the next sync with pruning removes it';
  return { ...outcome, deletion: { isCertain: true, why, by: outcome.before?.parent } };
}

/** The outcome of an object that only the base has, if nothing says how the manifests are deployed. */
export function removalOf(object: KubeObject): ObjectOutcome {
  const [key, value] = [keyOf(object), object as unknown as JsonObject];
  const unowned = { cluster: '', parent: undefined, lacksNamespace: false, unset: [], output: {} };
  const before = { ...unowned, key, apiVersion: object.apiVersion, value, text: JSON.stringify(value) };
  const deletion = { isCertain: true, why: 'it is removed', by: undefined };
  return { key, cluster: '', before, after: undefined, results: ['deleted'], deletion };
}

function deletionSentence(
  { key, deletion, results, undeployed, condition }: ObjectOutcome,
  subject: string,
  isCertain: boolean,
): string {
  const through = deletion?.container ? ` with ${keyText(deletion.container.key)}` : '';
  const again = results[0] === 'recreated' ? ' and created again' : '';
  const race = deletion?.isCertain ? '' : '; the result depends on which controller is faster';
  const delay = isHeld({ undeployed }) ? `; ${undeployed?.message}` : '';
  const proviso = condition ? `, if ${condition}` : '';
  return `${subject} ${isCertain ? 'is' : 'may be'} deleted${through}${again}${proviso}, because ${deletion?.why.replace(`${keyText(key)} `, 'it ')}${race}${delay}`;
}

function backupText({ schedule, obstacle, doubt }: CoveringSchedule): string {
  const caveat = obstacle ?? doubt;
  return caveat === undefined ? keyText(schedule) : `${keyText(schedule)} (${caveat})`;
}

function safeOrder({ deletion, after }: ObjectOutcome): string {
  if (!deletion?.protections?.length) return 'revert that part of the change, or plan a restore';
  return `${after ? '' : 'revert its removal, or '}first merge a separate change to ${deletion.protections.join(' and to ')}, and merge this one after that is applied`;
}

/** The head's new object of the same kind and name in another namespace. */
function namesakeOf({ key }: ObjectOutcome, outcomes: DeletionSources['outcomes']): Manifest | undefined {
  return [...outcomes.values()].find(
    (one) => !one.before && one.key.name === key.name && one.key.kind === key.kind,
  )?.after;
}

export interface DeletionSources {
  readonly outcomes: ReadonlyMap<string, ObjectOutcome>;
  /** The data of the base, with its backups. */
  readonly rows: readonly CoverageRow[];
  readonly isSchedule: (key: ObjectKey) => boolean;
  readonly placeOf: (object: Manifest) => Place | undefined;
}

/** @param after the object that the head declares in its place */
function consequenceOf(
  { backups, retainedBy }: CoverageRow,
  outcome: ObjectOutcome,
  sentence: string,
  after: Manifest | undefined,
): Pick<DeletedObject, 'effect' | 'message' | 'fix'> {
  if (retainedBy) {
    const message = `${sentence}; ${keyText(retainedBy)} retains the data`;
    const fix = "clear the claimRef of the released volume, and name it in the new claim's volumeName";
    return { effect: 'releases-volume', message, fix: after && fix };
  }
  const backup =
    backups.length === 0 ? 'no backup of it was found' : `its backup: ${listed(backups.map(backupText))}`;
  const fix =
    after && !outcome.after
      ? `copy or restore it into the namespace ${after.key.namespace}, where it starts empty`
      : safeOrder(outcome);
  return { effect: after ? 'loses-data' : 'deletes-data', message: `${sentence}; ${backup}`, fix };
}

function deletedData(row: CoverageRow, { outcomes, placeOf }: DeletionSources): DeletedObject | [] {
  const { key } = row;
  const isChart = row.mentionedBy !== undefined;
  const found = outcomes.get(keyId(isChart ? contentsKey(key) : key));
  const outcome = found && withPendingPrune(found);
  if (row.state === 'exempt' || outcome === undefined || !takesData(outcome)) return [];
  const isCertain = !isChart && outcome.deletion?.isCertain === true;
  const sentence = deletionSentence(outcome, isChart ? "its chart's storage" : 'it', isCertain);
  const after = outcome.after ?? (outcome === found ? namesakeOf(outcome, outcomes) : undefined);
  const place = after ? placeOf((isChart && after.parent) || after) : row.place;
  return {
    key,
    place,
    isCertain,
    isDeclared: after !== undefined,
    ...consequenceOf(row, outcome, sentence, after),
  };
}

export function deletedObjects(sources: DeletionSources): readonly DeletedObject[] {
  const { outcomes, rows, isSchedule, placeOf } = sources;
  // A StatefulSet or a chart has one row for each of its volumes.
  const found = rows.flatMap((row) => deletedData(row, sources));
  const data = distinctBy(found, (one) => keyId(one.key));
  const schedules = [...outcomes.values()].flatMap((one): DeletedObject | [] => {
    const { key, after, deletion } = one;
    if (!after || !deletion || !isSchedule(key)) return [];
    const message = `${deletionSentence(one, 'it', deletion.isCertain)}; its status and the runs that it owns are lost`;
    return {
      key,
      place: placeOf(after),
      effect: 'resets-schedule',
      isCertain: deletion.isCertain,
      message,
    };
  });
  return [...data, ...schedules];
}
