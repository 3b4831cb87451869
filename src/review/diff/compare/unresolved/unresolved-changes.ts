import {
  isRepositoryError,
  isTimingLeaf,
  type JsonLeaf,
  leavesOf,
  type Scalar,
  toUnresolved,
  type Unresolved,
  type UnresolvedInput,
} from '#core/model/unresolved.ts';
import { isObject, sameValue } from '#core/object/canonical.ts';
import { compareText, keyText } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';
import { type ManifestEdit, manifestEdit } from '#review/diff/compare/fields/manifest-edit.ts';
import { contentEdits, type LeafEdit } from './content-edits.ts';
import { lostStorage } from './lost-storage.ts';
import { withMovedFiles } from './moved-inputs.ts';
import { pairInputs } from './pair-inputs.ts';
import { evidenceFirst, isSwitchEdit, touchesSchedule } from './schedule-evidence.ts';

export interface ValueChange {
  readonly path: string;
  readonly before?: Scalar;
  readonly after?: Scalar;
}

export interface UnresolvedChange extends Unresolved {
  /** `unknown`: the base is a cluster, which has no files to compare with. */
  readonly change: 'added' | 'removed' | 'changed' | 'unknown';
  /** Only a chart version or a source revision differs. */
  readonly versionOnly: boolean;
  /** The cron expressions and related fields that differ. */
  readonly values: readonly ValueChange[];
  /** The values such as `backup.enabled` that differ, if the entry exists on both sides. */
  readonly switches?: readonly ValueChange[];
  /** The labels of the storage blocks that its values lose. */
  readonly lostStorage?: readonly string[];
  /** It needs a remote chart that is not available. */
  readonly lacksChart?: boolean;
  /** `--fetch` tried to download that chart. */
  readonly isDownloadFailed?: boolean;
  /** It is a release that was rendered and compared without its secret values. */
  readonly isPartlyRendered?: boolean;
  /** The keys that differ, if the entry exists on both sides. Those that concern a schedule come first. */
  readonly keys: readonly string[];
  /** There is evidence that the change touches a schedule. */
  readonly touchesSchedule: boolean;
  /** The object is on both sides, and one of them renders it. */
  readonly isRenderedOnOtherSide?: boolean;
  /** The object is on both sides, and only this part of its build is added or removed. */
  readonly isPartOfKeptObject?: boolean;
  /** It edits the values of a local chart that has a schedule, or repairs a build that has one. */
  readonly feedsSchedule?: boolean;
  /** It was validated, and no build depends on it. It is listed to show its lines, and matches no guard. */
  readonly isOnlyListed?: boolean;
  /** A build that fails may be the one that deploys it. */
  readonly isBehindFailedBuild?: boolean;
  /** It is such a manifest or a lost target, and declares data. */
  readonly holdsData?: boolean;
  /** Set for a schedule that is not forecast, because of its kind or because nothing deploys it. */
  readonly edit?: ManifestEdit;
}

const IMAGE =
  /(?:image|imageTag|imageName|images?(?:\[[^\]]*\])?\.(?:tag|digest|repository|registry|newTag|newName))$/i;
const RESOURCES = /\.resources\.(?:requests|limits)\.(?:cpu|memory|ephemeral-storage)$/;
const VERSION = /(?:^|\.)(?:version|appVersion|targetRevision|tag|digest|semver|commit)$/;

export function isContainerChange([before, after]: LeafEdit): boolean {
  const label = (after ?? before)?.label ?? '';
  return IMAGE.test(label) || RESOURCES.test(label);
}

function isVersionBump([before, after]: LeafEdit): boolean {
  if (before === undefined || after === undefined) return false;
  const unpinned = ({ value }: JsonLeaf): string =>
    String(value).replace(
      /(?<=[?&](?:ref|version)=)[^&]+|(?<=\/)(?:v?\d+\.\d+[\w.-]*|[\da-f]{40})(?=\/)/g,
      '',
    );
  return VERSION.test(after.label) || unpinned(before) === unpinned(after);
}

function toValueChange([before, after]: LeafEdit, file: string): ValueChange {
  const { label = '', path: [first] = [] } = after ?? before ?? {};
  const isInFile = typeof first === 'string' && first.includes('.') && file.endsWith(first);
  return {
    path: isInFile ? label.slice(first.length).replace(/^\./, '') || label : label,
    ...(before === undefined ? {} : { before: before.value }),
    ...(after === undefined ? {} : { after: after.value }),
  };
}

/** A file with several documents is a list. If it has only one on the other side, that becomes a list too. */
function withListsOfDocuments(
  input: UnresolvedInput | undefined,
  other: UnresolvedInput | undefined,
): Json | undefined {
  const [own, theirs] = [input?.content, other?.content];
  if (!isObject(own) || !isObject(theirs)) return own;
  const entries = Object.entries(own).map(([key, value]) => {
    const documents = theirs[key];
    const isSingle =
      /\.ya?ml$/.test(key) && isObject(value) && Array.isArray(documents) && documents.length > 1;
    return [key, isSingle ? [value] : value];
  });
  return Object.fromEntries(entries);
}

/** Lists the empty maps and lists. They have no leaves to compare, but they can override a chart's defaults. */
function emptiesOf(input: UnresolvedInput | undefined): string {
  return (JSON.stringify(input?.content)?.match(/"[^"]*":(?:\{\}|\[\])/g) ?? []).toSorted().join();
}

function relevantEdits(
  before: UnresolvedInput | undefined,
  after: UnresolvedInput | undefined,
): readonly LeafEdit[] {
  const edits = contentEdits(withListsOfDocuments(before, after), withListsOfDocuments(after, before)).filter(
    (edit) => !isContainerChange(edit),
  );
  if (before && after) return edits;
  // An entry on only one side is no evidence that its shared variables or the files of its failed build changed.
  if ([before, after].some((one) => one?.reason === 'build-failed' && one.holdsSchedule)) return [];
  return edits.filter(([a, b]) => (a ?? b)?.path[0] !== 'ConfigMaps');
}

function keysOf(edits: readonly LeafEdit[], file: string): readonly string[] {
  return [...new Set(edits.map((edit) => toValueChange(edit, file).path))];
}

/** Other inputs, such as a chart's values, are not objects, and can have secrets under any name. */
function editOf(
  before: UnresolvedInput | undefined,
  after: UnresolvedInput | undefined,
): Pick<UnresolvedChange, 'edit'> {
  if (after?.reason !== 'unsupported-kind') return {};
  return { edit: manifestEdit(before?.content, after.content) };
}

/** A file that nothing deploys has no storage to lose. */
function lostStorageOf(
  before: UnresolvedInput | undefined,
  after: UnresolvedInput | undefined,
): readonly string[] {
  if (before === undefined || after === undefined || after.use !== undefined) return [];
  return lostStorage(before.content, after.content);
}

function declaresClaim({ content }: UnresolvedInput): boolean {
  return leavesOf(content).some(
    ({ label, value }) => value === 'PersistentVolumeClaim' || label.includes('volumeClaimTemplates'),
  );
}

function entryOf(
  input: UnresolvedInput,
): Unresolved &
  Pick<UnresolvedChange, 'isBehindFailedBuild' | 'holdsData' | 'feedsSchedule' | 'isPartOfKeptObject'> {
  return {
    ...toUnresolved(input),
    ...(input.isPartOfKeptObject && { isPartOfKeptObject: true }),
    ...(input.isBehindFailedBuild && { isBehindFailedBuild: true, holdsData: declaresClaim(input) }),
    ...(input.isRenderedOnOtherSide &&
      input.holdsSchedule &&
      isRepositoryError(input) && { feedsSchedule: true }),
  };
}

function changeOf(
  before: UnresolvedInput | undefined,
  after: UnresolvedInput | undefined,
): UnresolvedChange[] {
  const input = after ?? before;
  if (input === undefined) return [];
  const isSameReason = before?.reason === after?.reason;
  if (isSameReason && sameValue(before?.content, after?.content)) return [];
  const pairs = relevantEdits(before, after);
  if (isSameReason && pairs.length === 0 && emptiesOf(before) === emptiesOf(after)) return [];
  const timing = pairs.filter((pair) => pair.some((leaf) => leaf !== undefined && isTimingLeaf(leaf)));
  const edited = (timing[0] ?? pairs[0])?.[1];
  const entry = entryOf(input);
  const { file, line } = (before && edited && input.placeOf?.(edited.path)) ?? entry;
  const changed = before && after ? evidenceFirst(before, after, pairs) : [];
  const oneSided = before === undefined ? 'added' : 'removed';
  return [
    {
      ...entry,
      file,
      line,
      change: before && after ? 'changed' : oneSided,
      versionOnly: isSameReason && pairs.length > 0 && pairs.every(isVersionBump),
      values: timing.map((pair) => toValueChange(pair, file)),
      switches: changed.filter(isSwitchEdit).map((pair) => toValueChange(pair, file)),
      lostStorage: lostStorageOf(before, after),
      lacksChart: input.chart !== undefined,
      keys: keysOf(changed, file),
      touchesSchedule: touchesSchedule(before, after, pairs),
      isRenderedOnOtherSide: input.isRenderedOnOtherSide === true,
      ...editOf(before, after),
    },
  ];
}

export function byEvidence(a: UnresolvedChange, b: UnresolvedChange): number {
  const rank = (one: UnresolvedChange): number => Number(one.touchesSchedule) + Number(one.values.length > 0);
  return rank(b) - rank(a);
}

/**
 * The unresolved entries that differ between two sides, those that touch a schedule first.
 * Container images and compute resources do not count, because they cannot move a schedule.
 * @param base undefined if the base is a cluster
 */
export function unresolvedChanges(
  base: readonly UnresolvedInput[] | undefined,
  head: readonly UnresolvedInput[],
): readonly UnresolvedChange[] {
  const [before, after] = [Map.groupBy(base ?? [], ({ id }) => id), Map.groupBy(head, ({ id }) => id)];
  const changes = [...new Set([...after.keys(), ...before.keys()])].sort(compareText).flatMap((id) => {
    const pairs = pairInputs(before.get(id) ?? [], after.get(id) ?? []);
    return pairs.flatMap(([old, fresh]) => changeOf(withMovedFiles(old, fresh), fresh));
  });
  if (base === undefined)
    return changes.map(({ edit: _, ...one }) => ({
      ...one,
      change: 'unknown',
      values: [],
      touchesSchedule: false,
    }));
  return changes.sort(byEvidence);
}

function breaksBuild({ reason, change }: UnresolvedChange): boolean {
  return change === 'added' && (reason === 'build-failed' || reason === 'missing-path');
}

function subjectOf({ object, file, target }: UnresolvedChange): string {
  const input = file === '-' ? 'the repository' : 'file';
  return `${object === undefined ? input : keyText(object)}${target === undefined ? '' : ` in ${target}`}`;
}

function changeText({ change, isPartOfKeptObject }: UnresolvedChange): string {
  if (change === 'unknown') return 'not compared';
  if (!isPartOfKeptObject) return change;
  return change === 'removed'
    ? 'loses files that were not read, and may delete their objects'
    : 'gains files that were not read';
}

export function unresolvedSentence(one: UnresolvedChange, all: readonly UnresolvedChange[]): string {
  const { message, change, reason } = one;
  if (reason === 'target-not-found') return message;
  const subject = subjectOf(one);
  // For these reasons, `change` refers to the failure. The object itself may exist on both sides.
  if (reason === 'build-failed' || reason === 'missing-path') {
    if (change === 'added') return `${subject} does not build: ${message}`;
    if (change === 'removed') return `${subject} did not build before this change: ${message}`;
  }
  if (one.isRenderedOnOtherSide)
    return `${subject} ${change === 'added' ? 'is no longer rendered' : 'was not rendered before this change'}: ${message}`;
  if (change === 'removed' && all.some(breaksBuild))
    return `${subject} is removed, or hidden by the failed build: ${message}`;
  return `${subject} ${changeText(one)}: ${message}`;
}

export function valueChangeText({ path, before, after }: ValueChange): string {
  const shown = (value: Scalar | undefined): string =>
    value === undefined ? '(not set)' : JSON.stringify(value).slice(0, 200);
  return `${path}: ${shown(before)} → ${shown(after)}`;
}
