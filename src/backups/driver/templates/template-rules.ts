import { type StrategyMode, TEMPLATE_FIELDS } from '#backups/api/resources.ts';
import { withSettings } from '#backups/driver/job/pod-settings.ts';
import { BACKUP_ORDER, RESTORE_ORDER } from '#backups/driver/order/order.ts';
import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { type Issue, issueFinding } from '#kubernetes/api/issue.ts';
import { type JobContext, NAME_LABELS } from '#kubernetes/api/job-name.ts';
import { checkJobSpec } from '#kubernetes/api/job-template.ts';
import { isTemplate, jsonTemplateOf } from './render-template.ts';

/** Replaces template expressions during validation. It is valid in most fields. */
const PLACEHOLDER = 'x';
const EXPRESSION = /\{\{[\s\S]*?\}\}|\{%[\s\S]*?%\}/g;

interface JobNaming {
  readonly jobSuffix: string;
  readonly contextName: string;
}

function filled(value: Json): Json {
  if (typeof value === 'string') return value.replaceAll(EXPRESSION, PLACEHOLDER);
  if (Array.isArray(value)) return value.map(filled);
  if (!isObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([key, member = null]) => [key, filled(member)]));
}

/** Leaves out the `$json` values, whose shape is unknown. */
function withoutJson(value: Json): Json {
  const isKnown = (member: Json = null): boolean => jsonTemplateOf(member) === undefined;
  if (Array.isArray(value)) return value.filter(isKnown).map(withoutJson);
  if (!isObject(value)) return value;
  const known = Object.entries(value).filter(([, member]) => isKnown(member));
  return Object.fromEntries(known.map(([key, member = null]) => [key, withoutJson(member)]));
}

/** The driver defaults restartPolicy to Never. */
function withRestartPolicy(template: JsonObject): JsonObject {
  const spec = isObject(template.spec) ? template.spec : undefined;
  const { restartPolicy = '' } = spec ?? {};
  return spec === undefined || restartPolicy !== ''
    ? template
    : { ...template, spec: { ...spec, restartPolicy: 'Never' } };
}

/** Whether the value, or its set of allowed values, depends on rendering. */
function isOpen(template: Json, path: FieldPath): boolean {
  const value = valueAt(template, path);
  if (typeof value === 'string' && isTemplate(value)) return true;
  const volumes = valueAt(template, ['spec', 'volumes']);
  return path.includes('volumeMounts') && isTemplate(JSON.stringify(volumes ?? null));
}

/** Only the suffix of the Job name is known, so any job-name label with that suffix is accepted. */
function jobContext(template: JsonObject, sorts: readonly [JobNaming, ...JobNaming[]]): JobContext {
  const labels = NAME_LABELS.map((key) => valueAt(template, ['metadata', 'labels', key]));
  const fitting = labels.find(
    (value) => typeof value === 'string' && sorts.some(({ jobSuffix }) => value.endsWith(jobSuffix)),
  );
  const [{ jobSuffix, contextName }] = sorts;
  const jobName = typeof fitting === 'string' ? fitting : `${PLACEHOLDER}${jobSuffix}`;
  return { jobName, shownName: `${contextName.toUpperCase()}${jobSuffix}` };
}

function templateFindings(
  spec: JsonObject,
  field: string,
  sorts: readonly [JobNaming, ...JobNaming[]],
): readonly Finding[] {
  if (!isObject(spec[field])) return [];
  const template = withSettings(withoutJson(spec[field]), withoutJson(spec['defaults'] ?? {}));
  const job = { template: withRestartPolicy(filled(template) as JsonObject) };
  return checkJobSpec(job, [], jobContext(template, sorts))
    .filter(({ path }) => path[0] === 'template' && !isOpen(template, path.slice(1)))
    .map((issue): Issue => ({ ...issue, path: ['spec', field, ...issue.path.slice(1)] }))
    .map(issueFinding);
}

/** Applies the API server's pod validation to the fields that do not depend on rendering. */
export function templateRuleFindings(spec: JsonObject): readonly Finding[] {
  const isForBoth = spec['restoreTemplate'] === undefined || spec['restoreTemplate'] === null;
  const namings: Record<StrategyMode, readonly [JobNaming, ...JobNaming[]]> = {
    backup: isForBoth ? [BACKUP_ORDER, RESTORE_ORDER] : [BACKUP_ORDER],
    restore: [RESTORE_ORDER],
    delete: [{ jobSuffix: '-delete', contextName: 'Backup' }],
    check: [{ jobSuffix: '-check', contextName: 'Backup' }],
    verify: [{ jobSuffix: '-verify', contextName: 'Backup' }],
  };
  return Object.entries(TEMPLATE_FIELDS).flatMap(([mode, field]) =>
    templateFindings(spec, field, namings[mode as StrategyMode]),
  );
}
