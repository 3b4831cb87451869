import type { CoverageRow, CoveringSchedule } from '#analysis/coverage/coverage.ts';
import { fieldOf } from '#analysis/merge/inventory.ts';
import { isHeld, type ObjectOutcome } from '#analysis/merge/outcomes.ts';
import { contentsKey } from '#analysis/merge/unrendered.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey, Place } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';

/** A claim or database that the merge deletes, or a schedule that loses its state. */
export interface DeletedObject {
  readonly key: ObjectKey;
  readonly target?: string | undefined;
  readonly place?: Place | undefined;
  /**
   * - `loses-data`: the head still declares the data.
   * - `deletes-data`: the data leaves Git too.
   * - `resets-schedule`: a schedule is deleted and created again.
   */
  readonly effect: 'loses-data' | 'deletes-data' | 'resets-schedule';
  /** False in a race, and for the storage of a chart that is not rendered. */
  readonly isCertain: boolean;
  readonly message: string;
  readonly fix?: string | undefined;
}

/** The claims of a StatefulSet outlive it, unless it says otherwise or its Namespace goes too. */
function takesData({ before, deletion }: ObjectOutcome): boolean {
  return (
    deletion !== undefined &&
    (before?.key.kind !== 'StatefulSet' ||
      deletion.container?.key.kind === 'Namespace' ||
      fieldOf(before, 'spec.persistentVolumeClaimRetentionPolicy.whenDeleted') === 'Delete')
  );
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

function safeOrder({ deletion }: ObjectOutcome): string {
  return deletion?.protections?.length
    ? `first merge a separate change to ${deletion.protections.join(' and to ')}, and merge this one after that is applied`
    : 'revert that part of the change, or plan a restore';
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
  readonly target: string | undefined;
}

function deletedData(row: CoverageRow, { outcomes, placeOf, target }: DeletionSources): DeletedObject | [] {
  const { key, backups } = row;
  const isChart = row.mentionedBy !== undefined;
  const outcome = outcomes.get(keyId(isChart ? contentsKey(key) : key));
  if (row.state === 'exempt' || outcome === undefined || !takesData(outcome)) return [];
  const isCertain = !isChart && outcome.deletion?.isCertain === true;
  const sentence = deletionSentence(outcome, isChart ? "its chart's storage" : 'it', isCertain);
  const backup =
    backups.length === 0 ? 'no backup of it was found' : `its backup: ${listed(backups.map(backupText))}`;
  const common = { key, target, place: row.place, isCertain, message: `${sentence}; ${backup}` };
  const after = outcome.after ?? namesakeOf(outcome, outcomes);
  if (after === undefined) return { ...common, effect: 'deletes-data' };
  const fix = outcome.after
    ? safeOrder(outcome)
    : `copy or restore it into the namespace ${after.key.namespace}, where it starts empty`;
  return { ...common, place: placeOf((isChart && after.parent) || after), effect: 'loses-data', fix };
}

export function deletedObjects(sources: DeletionSources): readonly DeletedObject[] {
  const { outcomes, rows, isSchedule, placeOf, target } = sources;
  // A StatefulSet or a chart has one row for each of its volumes.
  const found = rows.flatMap((row) => deletedData(row, sources));
  const data = new Map(found.map((one) => [keyId(one.key), one])).values();
  const schedules = [...outcomes.values()].flatMap((one): DeletedObject | [] => {
    const { key, after, deletion } = one;
    if (!after || !deletion || !isSchedule(key)) return [];
    const message = `${deletionSentence(one, 'it', deletion.isCertain)}; its status and the runs that it owns are lost`;
    return {
      key,
      target,
      place: placeOf(after),
      effect: 'resets-schedule',
      isCertain: deletion.isCertain,
      message,
    };
  });
  return [...data, ...schedules];
}
