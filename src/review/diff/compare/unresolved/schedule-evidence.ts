/**
 * Decides whether a change that could not be evaluated shows a sign of touching a schedule. It does if the input can
 * be deployed, and an edited value is a schedule, includes one, or sets when it runs or what it selects.
 */

import {
  isRepositoryError,
  isSchedulingAnnotation,
  isTimingLeaf,
  type JsonLeaf,
  leavesOf,
  type UnresolvedInput,
} from '#core/model/unresolved.ts';
import { looksLikeCron } from '#core/text/cron-pattern.ts';
import { type LeafEdit, withLines } from './content-edits.ts';

const SCHEDULE_KEY = /(?:cron|schedule)s?(?:Expression|Spec)?(?:\]\.value)?$/i;
/** The value of a dependency that is named like a schedule, such as `node-cron`. */
const VERSION = /^[\^~<>=v ]*\d+\.\d/;
const SCHEDULE_KIND = /Cron[A-Z]|Schedule|^(?:ReplicationSource|RecurringJob|Plan|EtcdDefragPolicy)$/;
/** Words that name scheduled work in Helm values and in file names. */
const SCHEDULE_WORD = /(?<![a-z])cron|[a-z]Cron|[sS]chedule(?![rR])|[bB]ackup|volsync|kopiur|k8up|velero/;
/** Values that turn a block of settings on or off, or that decide which of its slots run. */
const SWITCH =
  /(?:^|\.)(?:enabled?|disabled?|create|concurrencyPolicy|startingDeadlineSeconds)(?:\]\.value)?$/;
const INCLUDE = /(?:^|\.)(?:resources|components|bases|valueFiles|valuesFiles)\[\d+\]$/;
/** Keys that decide which data a schedule reads, and where it stores the copy. */
const SELECTION = /(?:in|ex)clude|selector|namespaces|claim|pvc|location|snapshotVolumes|FsBackup|^groups/i;
/** Settings of a pod or of its monitoring, which use the same words. */
const POD_SETTING =
  /(?:^|\.)(?:env|\w*containers|nodeSelector|affinity|topology\w+|\w+Monitor|networkPolicy)\b/i;

function marksSchedule({ label, value }: JsonLeaf): boolean {
  if (looksLikeCron(value) || isSchedulingAnnotation(label)) return true;
  // An application's own setting only counts if it is a cron expression.
  if (typeof value !== 'string' || value === '' || VERSION.test(value) || /\.env[.[]/.test(label))
    return false;
  if (/(?:^|\.)kind$/.test(label)) return SCHEDULE_KIND.test(value);
  return SCHEDULE_KEY.test(label) || (/(?:^|\.)type$/.test(label) && /^cronjob$/i.test(value));
}

/** Returns the label without its file name, so that words in the file's path do not count as evidence. */
function keyPath({ label, path: [first] }: JsonLeaf): string {
  return typeof first === 'string' && /[./]/.test(first) ? label.slice(first.length) : label;
}

/** Returns the value's keys below each block that has a cron expression, such as `a.` for `a.trigger.schedule`. */
function keysInScheduleBlocks({ label }: JsonLeaf, marks: readonly JsonLeaf[]): readonly string[] {
  return marks
    .filter((mark) => looksLikeCron(mark.value) && !POD_SETTING.test(keyPath(mark)))
    .map((mark) => mark.label.replace(/(?:\b(?:schedule|trigger)\.)?[^.]*$/, ''))
    .filter((block) => label.startsWith(block))
    .map((block) => label.slice(block.length));
}

function includesSchedule({ label, value }: JsonLeaf, marks: readonly JsonLeaf[]): boolean {
  if (!INCLUDE.test(label)) return false;
  const name = String(value).replace(/^[./]+|\?.*/g, '');
  return SCHEDULE_WORD.test(name) || marks.some(({ path }) => `/${path[0]}/`.includes(`/${name}/`));
}

function setsTiming(leaf: JsonLeaf, marks: readonly JsonLeaf[]): boolean {
  const { label } = leaf;
  if (!isTimingLeaf(leaf) && !SWITCH.test(label)) return false;
  const block = label.replace(/[^.]*$/, '');
  return (
    SCHEDULE_WORD.test(keyPath(leaf)) ||
    /\/spec\/suspend\]/.test(label) ||
    marks.some(
      (mark) =>
        mark.label.startsWith(block) ||
        (isTimingLeaf(leaf) && label.includes('spec.') && mark.label.endsWith('.kind')),
    )
  );
}

function setsSelection(leaf: JsonLeaf, marks: readonly JsonLeaf[]): boolean {
  return keysInScheduleBlocks(leaf, marks).some((keys) => SELECTION.test(keys) && !POD_SETTING.test(keys));
}

function isEvidence(leaf: JsonLeaf, marks: readonly JsonLeaf[]): boolean {
  return [marksSchedule, includesSchedule, setsTiming, setsSelection].some((test) => test(leaf, marks));
}

/** Whether a listed resource only has another index, because a neighbour was added or removed. */
function isShifted({ label, value }: JsonLeaf, edits: readonly LeafEdit[]): boolean {
  const list = label.replace(/\d+\]$/, '');
  const isIn = (side: 0 | 1): boolean =>
    edits.some((edit) => edit[side]?.value === value && edit[side]?.label.startsWith(list));
  return /\b(?:resources|bases)\[$/.test(list) && isIn(0) && isIn(1);
}

/** The schedules of an evaluated object are forecast, so only the timing that others inherit from it is open. */
function isInherited(leaf: JsonLeaf, marks: readonly JsonLeaf[]): boolean {
  return isTimingLeaf(leaf) && keysInScheduleBlocks(leaf, marks).length === 0;
}

function marksIn(sides: readonly (UnresolvedInput | undefined)[]): readonly JsonLeaf[] {
  const leaves = sides.flatMap((side) => (side === undefined ? [] : leavesOf(side.content)));
  return leaves.flatMap(withLines).filter(marksSchedule);
}

/** Puts the edits that concern a schedule first, so that a shortened list still has them. */
export function evidenceFirst(
  before: UnresolvedInput,
  after: UnresolvedInput,
  edits: readonly LeafEdit[],
): readonly LeafEdit[] {
  const marks = marksIn([before, after]);
  const { evident = [], others = [] } = Object.groupBy(edits, (edit) =>
    edit.some((leaf) => leaf !== undefined && isEvidence(leaf, marks)) ? 'evident' : 'others',
  );
  return [...evident, ...others];
}

/** Whether a value such as `backup.enabled` is turned on or off. Any other value under such a key may be secret. */
export function isSwitchEdit(edit: LeafEdit): boolean {
  const isSwitch = ({ label, value }: JsonLeaf): boolean =>
    SWITCH.test(label) && /^(?:true|false)$/.test(String(value)) && !label.includes('stringData');
  return edit.every((leaf) => leaf === undefined || isSwitch(leaf));
}

/**
 * Whether an unevaluated change shows evidence of affecting a schedule.
 * @param edits the changed values, without images and compute resources
 */
export function touchesSchedule(
  before: UnresolvedInput | undefined,
  after: UnresolvedInput | undefined,
  edits: readonly LeafEdit[],
): boolean {
  const { use, holdsSchedule, reason } = after ?? before ?? {};
  // A file that nothing deploys matters only if its author may have forgotten to list it.
  if (use === 'optional' || (use === 'unused' && after === undefined)) return false;
  // A change that repairs a failed build must not trip the guard.
  if (after === undefined && holdsSchedule && reason && isRepositoryError({ reason })) return false;
  const sides = [before, after].filter((one) => one !== undefined);
  if (sides.some((one) => one.holdsSchedule)) return true;
  const marks = marksIn(sides);
  // Any input of a ResourceSet can affect any part of its template, including a schedule.
  if (marks.length > 0 && sides.some((one) => one.reason === 'resource-set')) return true;
  const test = use === 'referent' ? isInherited : isEvidence;
  const leaves = edits.flat().filter((leaf) => leaf !== undefined);
  return leaves.some((leaf) => !isShifted(leaf, edits) && test(leaf, marks));
}
