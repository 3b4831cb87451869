import type { Json, JsonObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { type ObjectField, report } from './field.ts';
import { issueAt } from './issue.ts';
import { byteLength, dnsLabelProblem } from './metadata.ts';
import { escapeForMessage } from './shown-value.ts';

/** The identity of the Job. Checks that need an unknown value are skipped. */
export interface JobContext {
  /** Used as a pod label, and in the host names of an Indexed Job. */
  readonly jobName?: string;
  /** The name for messages, with a placeholder for any unknown part. */
  readonly shownName?: string;
  /** Set for a stored Job. */
  readonly uid?: string;
}

const NAME_PATH = ['metadata', 'name'];
const TEMPLATE_LABELS = ['template', 'metadata', 'labels'];
const MAX_LABEL = 63;

/* The labels that the API server adds to a Job's pod template. */

export const NAME_LABELS = ['job-name', 'batch.kubernetes.io/job-name'];
const UID_LABELS = ['controller-uid', 'batch.kubernetes.io/controller-uid'];

/** Whether a selector label differs from those that the API server would generate. */
export function isOtherLabel(key: string, value: Json | undefined, { jobName, uid }: JobContext): boolean {
  if (NAME_LABELS.includes(key)) return jobName !== undefined && value !== jobName;
  if (UID_LABELS.includes(key)) return jobName !== undefined && value !== uid;
  return true;
}

/** The API server rejects conflicting values instead of overwriting them. */
function checkLabels(spec: ObjectField, shown: string, context: JobContext): void {
  const labels = valueAt(spec.value, TEMPLATE_LABELS);
  const uid = context.uid === undefined ? 'the uid of the Job' : `'${escapeForMessage(context.uid)}'`;
  for (const key of [...NAME_LABELS, ...UID_LABELS]) {
    const value = valueAt(labels, [key]);
    if (typeof value !== 'string' || !isOtherLabel(key, value, context)) continue;
    const detail = `must be ${NAME_LABELS.includes(key) ? `'${escapeForMessage(shown)}'` : uid}`;
    const fix = 'remove the label; the API server sets it for each Job';
    report(spec, [...TEMPLATE_LABELS, key], { kind: 'invalid', detail, fix });
  }
}

/** The host name suffix of the last pod. */
function lastIndex(completions: number): string {
  return `-${completions - 1}`;
}

/** The number of characters that pod host names need after the Job's name. */
export function hostNameSuffixLength({ completionMode, completions }: JsonObject): number {
  const isIndexed = completionMode === 'Indexed' && typeof completions === 'number' && completions > 0;
  return isIndexed ? lastIndex(completions).length : 0;
}

/** A Job's name must be a valid label value. For an Indexed Job, JOB-INDEX must also be a valid host name. */
export function checkJobName(spec: ObjectField, completions: number | undefined, context: JobContext): void {
  const { jobName: name = '', shownName: shown = name } = context;
  if (name === '') return;
  // No labels are generated with a manual selector.
  if (spec.value.manualSelector !== true) {
    if (byteLength(name) > MAX_LABEL) {
      const detail = `must be no more than ${MAX_LABEL} bytes`;
      spec.check.issues.push(issueAt(NAME_PATH, { kind: 'invalid', value: shown, detail }));
    }
    checkLabels(spec, shown, context);
  }
  if (spec.value.completionMode !== 'Indexed' || completions === undefined || completions <= 0) return;
  const end = lastIndex(completions);
  if (dnsLabelProblem(`${name}${end}`) === undefined) return;
  const detail = `will not able to create pod with invalid DNS label: ${escapeForMessage(`${shown}${end}`)}`;
  const fix = 'use a shorter name without dots, or fewer completions';
  spec.check.issues.push(issueAt(NAME_PATH, { kind: 'invalid', value: shown, detail, fix }));
}
