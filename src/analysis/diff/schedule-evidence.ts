/** Decides whether a change that could not be evaluated shows a sign of touching a schedule. */
import {
  isRepositoryError,
  isTimingLeaf,
  type JsonLeaf,
  leavesOf,
  looksLikeCron,
  type UnresolvedInput,
} from '#core/model/unresolved.ts';
import { type LeafEdit, withLines } from './content-edits.ts';

const SCHEDULE_KEY = /(?:cron|schedule)s?(?:Expression|Spec)?(?:\]\.value)?$/i;
const SCHEDULE_KIND = /Cron[A-Z]|Schedule|^(?:ReplicationSource|RecurringJob|Plan|EtcdDefragPolicy)$/;
/** Words that name scheduled work in Helm values and in file names. */
const SCHEDULE_WORD = /(?<![a-z])cron|[a-z]Cron|[sS]chedule(?![rR])|[bB]ackup|volsync|kopiur|k8up|velero/;
/** Values that turn a block of settings on or off, or that decide which of its slots run. */
const SWITCH = /(?:^|\.)(?:enabled?|disabled?|create|concurrencyPolicy|startingDeadlineSeconds)$/;
const INCLUDE = /(?:^|\.)(?:resources|components|bases|valueFiles|valuesFiles)\[\d+\]$/;

function marksSchedule({ label, value }: JsonLeaf): boolean {
  if (looksLikeCron(value)) return true;
  // An application's own setting only counts if it is a cron expression.
  if (typeof value !== 'string' || value === '' || /\.env[.[]/.test(label)) return false;
  if (/(?:^|\.)kind$/.test(label)) return SCHEDULE_KIND.test(value);
  return SCHEDULE_KEY.test(label) || (/(?:^|\.)type$/.test(label) && /^cronjob$/i.test(value));
}

/** Returns the label without its file name, so that words in the file's path do not count as evidence. */
function keyPath({ label, path: [first] }: JsonLeaf): string {
  return typeof first === 'string' && /[./]/.test(first) ? label.slice(first.length) : label;
}

function isEvidence(leaf: JsonLeaf, marks: readonly JsonLeaf[]): boolean {
  const { label, value } = leaf;
  if (marksSchedule(leaf)) return true;
  if (INCLUDE.test(label)) {
    const name = String(value).replace(/^[./]+|\?.*/g, '');
    return SCHEDULE_WORD.test(name) || marks.some(({ path }) => `/${path[0]}/`.includes(`/${name}/`));
  }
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

/**
 * Whether an unevaluated change shows evidence of affecting a schedule.
 * @param edits the changed values, without images and compute resources
 */
export function touchesSchedule(
  before: UnresolvedInput | undefined,
  after: UnresolvedInput | undefined,
  edits: readonly LeafEdit[],
): boolean {
  // A change that repairs a failed build must not trip the guard.
  if (after === undefined && before?.holdsSchedule && isRepositoryError(before)) return false;
  const sides = [before, after].filter((one) => one !== undefined);
  if (sides.some(({ holdsSchedule }) => holdsSchedule)) return true;
  const marks = sides.flatMap(({ content }) => leavesOf(content).flatMap(withLines)).filter(marksSchedule);
  // Any input of a ResourceSet can affect any part of its template, including a schedule.
  if (marks.length > 0 && sides.some(({ reason }) => reason === 'resource-set')) return true;
  return edits.some((edit) => edit.some((leaf) => leaf !== undefined && isEvidence(leaf, marks)));
}
