import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json } from '#core/object/object.ts';
import { asObject, valueAt } from '#core/object/value-at.ts';
import {
  isAbsent,
  type ObjectField,
  readObject,
  readStruct,
  report,
  reportInvalid,
  rootObject,
} from './field.ts';
import { type Issue, tooLong, unsupported } from './issue.ts';
import { checkJobName, isOtherLabel, type JobContext } from './job-name.ts';
import { checkPodFailurePolicy, checkSuccessPolicy } from './job-policies.ts';
import { readSelectorField } from './label-selector.ts';
import { byteLength, domainPathProblem } from './metadata.ts';
import { checkPodTemplateField, checkTemplateMetadata } from './pod-template.ts';
import { readBoolean, readChoice, readCount, readText } from './read-scalar.ts';

const MAX_PARALLELISM_INDEXED = 100_000;
const MAX_FAILED_INDEXES = 100_000;
const MANY_COMPLETIONS = 100_000;
const MAX_PARALLELISM_MANY = 10_000;
const MAX_FAILED_INDEXES_MANY = 10_000;
const MAX_MANAGED_BY_LENGTH = 63;
const MODES = ['NonIndexed', 'Indexed'] as const;
const REPLACEMENTS = ['Failed', 'TerminatingOrFailed'] as const;
const RESTART_FIX = 'set Never (each attempt gets a new pod) or OnFailure (containers restart in place)';

/** Counts after defaulting. Invalid values are undefined. */
type Counts = ReturnType<typeof readCounts>;

function readCounts(spec: ObjectField) {
  const counts = {
    parallelism: readCount(spec, 'parallelism', 32),
    completions: readCount(spec, 'completions', 32),
    backoffLimitPerIndex: readCount(spec, 'backoffLimitPerIndex', 32),
    maxFailedIndexes: readCount(spec, 'maxFailedIndexes', 32),
  };
  if (!isAbsent(spec, 'maxFailedIndexes') && isAbsent(spec, 'backoffLimitPerIndex'))
    report(spec, ['backoffLimitPerIndex'], {
      kind: 'required',
      detail: 'when maxFailedIndexes is specified',
    });
  return counts;
}

function checkAtMost(spec: ObjectField, key: string, limit: number, condition: string): void {
  const value = spec.value[key];
  if (typeof value === 'number' && Number.isInteger(value) && value > limit)
    reportInvalid(spec, [key], value, `must be less than or equal to ${limit}${condition}`);
}

/** Above 100,000 completions the lists of indexes in the status could grow too long for etcd. */
function checkManyCompletions(spec: ObjectField): void {
  if (isAbsent(spec, 'maxFailedIndexes')) {
    const detail = `must be specified when completions is above ${MANY_COMPLETIONS}`;
    report(spec, ['maxFailedIndexes'], { kind: 'required', detail });
  }
  const condition = ` when completions are above ${MANY_COMPLETIONS} and used with backoff limit per index`;
  checkAtMost(spec, 'parallelism', MAX_PARALLELISM_MANY, condition);
  checkAtMost(spec, 'maxFailedIndexes', MAX_FAILED_INDEXES_MANY, condition);
}

function checkIndexed(
  spec: ObjectField,
  { completions, maxFailedIndexes, backoffLimitPerIndex }: Counts,
): void {
  if (completions === undefined && isAbsent(spec, 'completions'))
    report(spec, ['completions'], { kind: 'required', detail: 'when completion mode is Indexed' });
  checkAtMost(spec, 'parallelism', MAX_PARALLELISM_INDEXED, ' when completion mode is Indexed');
  if (completions !== undefined && maxFailedIndexes !== undefined && maxFailedIndexes > completions)
    reportInvalid(spec, ['maxFailedIndexes'], maxFailedIndexes, 'must be less than or equal to completions');
  checkAtMost(spec, 'maxFailedIndexes', MAX_FAILED_INDEXES, '');
  if ((completions ?? 0) > MANY_COMPLETIONS && backoffLimitPerIndex !== undefined) checkManyCompletions(spec);
}

function checkNonIndexed(spec: ObjectField, counts: Counts): void {
  for (const key of ['backoffLimitPerIndex', 'maxFailedIndexes'] as const)
    if (counts[key] !== undefined)
      reportInvalid(spec, [key], counts[key], 'requires indexed completion mode');
}

function checkManagedBy(spec: ObjectField, key: string): void {
  const value = readText(spec, key);
  if (value === undefined) return;
  if (value === '') report(spec, [key], { kind: 'required' });
  else reportInvalid(spec, [key], value, domainPathProblem(value));
  if (byteLength(value) > MAX_MANAGED_BY_LENGTH) report(spec, [key], tooLong(MAX_MANAGED_BY_LENGTH));
}

function checkReplacementPolicy(spec: ObjectField, key: string): void {
  readChoice(spec, key, isAbsent(spec, 'podFailurePolicy') ? REPLACEMENTS : ['Failed']);
}

/** Fields that are validated independently. */
const JOB_FIELDS = new Map<string, (spec: ObjectField, key: string) => void>([
  ['activeDeadlineSeconds', (spec, key) => readCount(spec, key, 64)],
  ['backoffLimit', (spec, key) => readCount(spec, key, 32)],
  ['ttlSecondsAfterFinished', (spec, key) => readCount(spec, key, 32)],
  ['suspend', readBoolean],
  ['managedBy', checkManagedBy],
  ['podReplacementPolicy', checkReplacementPolicy],
]);

function checkRestartPolicy(spec: ObjectField, podSpec: ObjectField): void {
  const value = readText(podSpec, 'restartPolicy');
  if (value === '' || value === 'Always' || isAbsent(podSpec, 'restartPolicy')) {
    const detail = 'valid values: "OnFailure", "Never"';
    const fix = isAbsent(spec, 'podFailurePolicy') ? RESTART_FIX : 'set Never, which podFailurePolicy needs';
    report(podSpec, ['restartPolicy'], { kind: 'required', detail, fix });
  } else if (value === 'OnFailure' && !isAbsent(spec, 'podFailurePolicy')) {
    const detail = 'only "Never" is supported when podFailurePolicy is specified';
    report(podSpec, ['restartPolicy'], { kind: 'invalid', value, detail, fix: 'set Never' });
  } else if (value !== undefined && value !== 'OnFailure' && value !== 'Never') {
    report(podSpec, ['restartPolicy'], unsupported(value, ['OnFailure', 'Never']));
  }
}

function checkPolicies(spec: ObjectField, counts: Counts, podSpec: ObjectField | undefined): void {
  const failurePolicy = readObject(spec, 'podFailurePolicy');
  if (failurePolicy !== undefined) checkPodFailurePolicy(failurePolicy, spec, podSpec);
  const successPolicy = readObject(spec, 'successPolicy');
  if (successPolicy === undefined) return;
  if (spec.value.completionMode === 'Indexed') checkSuccessPolicy(successPolicy, counts.completions);
  else report(successPolicy, [], { kind: 'invalid', detail: 'requires indexed completion mode' });
}

/**
 * Checks the rules shared by Jobs and Job templates.
 * @returns the counts, for rules that also need the Job's name
 */
function checkCommon(spec: ObjectField, whenBothAbsent: number | undefined): Counts {
  const read = readCounts(spec);
  const isBare = isAbsent(spec, 'completions') && isAbsent(spec, 'parallelism');
  const counts = isBare ? { ...read, completions: whenBothAbsent } : read;
  // Only the fields that are set are visited, which is faster because most are not.
  for (const key of Object.keys(spec.value)) JOB_FIELDS.get(key)?.(spec, key);
  const mode = readChoice(spec, 'completionMode', MODES);
  if (mode === 'Indexed') checkIndexed(spec, counts);
  else if (mode === 'NonIndexed' || isAbsent(spec, 'completionMode')) checkNonIndexed(spec, counts);
  const template = readStruct(spec, 'template');
  const podSpec = template === undefined ? undefined : checkPodTemplateField(template);
  checkPolicies(spec, counts, podSpec);
  if (podSpec !== undefined) checkRestartPolicy(spec, podSpec);
  return counts;
}

function templateLabels(spec: ObjectField): Readonly<Record<string, string>> {
  const entries = Object.entries(asObject(valueAt(spec.value, ['template', 'metadata', 'labels'])));
  return Object.fromEntries(entries.map(([key, value]) => [key, typeof value === 'string' ? value : '']));
}

function checkJobSelector(spec: ObjectField, context: JobContext): void {
  const isManual = readBoolean(spec, 'manualSelector') === true;
  if (isManual && isAbsent(spec, 'selector')) report(spec, ['selector'], { kind: 'required' });
  const issues = spec.check.issues.length;
  const selector = readObject(spec, 'selector');
  const matches = selector && readSelectorField(selector);
  if (matches === undefined || spec.check.issues.length > issues) return;
  if (isManual && !matches(templateLabels(spec))) {
    const detail = '`selector` does not match template `labels`';
    report(spec, ['template', 'metadata', 'labels'], { kind: 'invalid', detail });
  }
  if (!isManual && namesOtherLabels(spec.value.selector, context)) {
    const fix = 'remove the selector; the API server generates it';
    report(spec, ['selector'], { kind: 'invalid', detail: '`selector` not auto-generated', fix });
  }
}

function namesOtherLabels(selector: Json | undefined, context: JobContext): boolean {
  const labels = valueAt(selector, ['matchLabels']) ?? {};
  return isObject(labels) && Object.entries(labels).some(([key, value]) => isOtherLabel(key, value, context));
}

/** Validates a batch/v1 JobSpec for creation, with the server's defaults applied. */
export function checkJobSpec(spec: Json | undefined, path: FieldPath, context: JobContext): Issue[] {
  const issues: Issue[] = [];
  const root = rootObject(spec, { base: path, issues });
  if (root === undefined) return issues;
  // If completions and parallelism are unset, Jobs default to one completion. Job templates do not.
  const counts = checkCommon(root, 1);
  checkJobSelector(root, context);
  checkJobName(root, counts.completions, context);
  return issues;
}

/**
 * Validates a CronJob's jobTemplate. This includes its metadata, which the server checks only when it creates
 * a Job.
 * @param context enables the checks that depend on the Job's name
 */
export function checkJobTemplate(
  template: Json | undefined,
  path: FieldPath,
  context: JobContext = {},
): Issue[] {
  const issues: Issue[] = [];
  const root = rootObject(template, { base: path, issues });
  if (root === undefined) return issues;
  checkTemplateMetadata(root);
  const spec = readStruct(root, 'spec');
  if (spec === undefined) return issues;
  const counts = checkCommon(spec, undefined);
  if (!isAbsent(spec, 'selector')) {
    const fix = 'remove the selector';
    report(spec, ['selector'], { kind: 'invalid', detail: '`selector` will be auto-generated', fix });
  }
  if (readBoolean(spec, 'manualSelector') === true) {
    report(spec, ['manualSelector'], unsupported(true, ['nil', 'false']));
  }
  checkJobName(spec, counts.completions, context);
  return issues;
}
