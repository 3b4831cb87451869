import * as z from 'zod/mini';
import { BackupSpec } from '#backups/api/backup.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { annotatedParameters, effectiveParameters, parameterSources } from '#backups/api/parameters.ts';
import { type Application, applicationOf, TypedReference } from '#backups/api/reference.ts';
import {
  BACKUP,
  BACKUP_CLASS,
  BACKUP_JOB,
  JOB_BACKUP_STRATEGY,
  JOB_DRIVER_GROUP,
  RESTORE_JOB,
  type StrategyMode,
  TEMPLATE_FIELDS,
} from '#backups/api/resources.ts';
import { RestoreJobSpec, RestoreOptions, targetOf } from '#backups/api/restore-job.ts';
import { BACKUP_ORDER, type OrderKindInfo, orderOf, RESTORE_ORDER } from '#backups/driver/order/order.ts';
import { typeForLookup } from '#core/checks/absent-referent.ts';
import type { FollowInput, RenderTemplate } from '#core/kind/driver.ts';
import type { Finding } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { FieldPath, Json, JsonObject, KubeObject, SourcedObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { parseSpec } from '#kubernetes/api/zod-findings.ts';
import { artifactContext, type ContextSource, sourceOf, templateContext } from './context.ts';
import { isTemplate, MAX_DEPTH, MAX_TEMPLATES } from './render-template.ts';

interface SampleOrder {
  readonly mode: StrategyMode;
  /** The order's name in messages. */
  readonly text: string;
  readonly context: JsonObject;
}

/** More samples rarely find more errors. */
const MAX_ORDERS = 50;
const SAMPLE_ARTIFACT = { URI: 's3://bucket/key', Checksum: 'sha256:0', SizeBytes: 1 };

interface Parts extends Omit<ContextSource, 'application'> {
  readonly application: Application;
}

/** Returns undefined if the application is not in the manifests. */
function trialOrder(
  source: SourcedObject,
  kindInfo: OrderKindInfo,
  parts: Parts,
  input: FollowInput,
): SampleOrder | undefined {
  const { object } = source;
  const { apiGroup: group, kind, name } = parts.application;
  const found = input.referents.find(typeForLookup({ group, kind }), object.metadata.namespace ?? '', name);
  if (found.state !== 'found') return undefined;
  const context = templateContext(orderOf(kindInfo, source, input), { ...parts, application: found.object });
  return { mode: kindInfo.mode, text: keyText(keyOf(object)), context };
}

function isOurs({ apiGroup, kind, name }: TypedReference, strategy: KubeObject): boolean {
  return (
    apiGroup === JOB_DRIVER_GROUP && kind === JOB_BACKUP_STRATEGY.kind && name === strategy.metadata.name
  );
}

/** The fields that Plans and BackupJobs share. */
const BackupRequest = z.object({ applicationRef: TypedReference, backupClassName: z.string() });

/** Returns a sample backup, and a sample for each of the strategy's other templates. */
function ordersOfBackup(
  source: SourcedObject,
  strategy: KubeObject,
  input: FollowInput,
): readonly (SampleOrder | undefined)[] {
  const { spec: asked } = parseSpec(BackupRequest, source.object);
  if (asked === undefined) return [];
  const application = applicationOf(asked.applicationRef);
  const className = asked.backupClassName;
  const resolution = resolveBackupClass(input.referents.find(BACKUP_CLASS, '', className), application);
  if (resolution.state !== 'matched' || !isOurs(resolution.strategyRef, strategy)) return [];
  const parameters = { ...resolution.parameters, ...annotatedParameters(source.object) };
  const parts = { application, parameters, strategyName: strategy.metadata.name };
  const backup = trialOrder(source, BACKUP_ORDER, { ...parts, backup: undefined }, input);
  const spec = isObject(strategy.spec) ? strategy.spec : {};
  const { restoreTemplate, artifact } = spec;
  const { name, namespace = '' } = source.object.metadata;
  const from = { name, namespace, application, ...(isObject(artifact) && { artifact: SAMPLE_ARTIFACT }) };
  const text = keyText(keyOf(source.object));
  return [
    backup,
    isObject(restoreTemplate)
      ? trialOrder(source, RESTORE_ORDER, { ...parts, backup: from }, input)
      : undefined,
    ...(['delete', 'verify', 'check'] as const)
      .filter((mode) => isObject(spec[TEMPLATE_FIELDS[mode]]))
      .map((mode) => {
        const context = artifactContext(mode, from, parameters);
        const Replacement = { ...(context['Backup'] as JsonObject), Parameters: parameters, Artifacts: '' };
        const own = {
          delete: { Replacement },
          verify: { Verify: { Check: '' } },
          check: { Check: { Artifacts: '', Writer: '' } },
        };
        return { mode, text, context: { ...context, ...own[mode] } };
      }),
  ];
}

function ordersOfRestore(
  source: SourcedObject,
  strategy: KubeObject,
  input: FollowInput,
): readonly (SampleOrder | undefined)[] {
  const { spec: order } = parseSpec(RestoreJobSpec, source.object);
  if (order === undefined) return [];
  const found = input.referents.find(BACKUP, source.object.metadata.namespace ?? '', order.backupRef.name);
  if (found.state !== 'found') return [];
  const { spec: backup } = parseSpec(BackupSpec, found.object);
  if (backup === undefined || !isOurs(backup.strategyRef, strategy)) return [];
  const overrides = RestoreOptions.safeParse(order.options).data?.parameters;
  const sources = parameterSources(found.object, strategy, input.referents);
  const parts = {
    application: targetOf(backup.applicationRef, order.targetApplicationRef),
    parameters: typeof sources === 'string' ? {} : effectiveParameters(sources, overrides),
    strategyName: strategy.metadata.name,
    overrides,
    backup: sourceOf(found.object),
  };
  return [trialOrder(source, RESTORE_ORDER, parts, input)];
}

/** Returns samples for the Plans and orders that use a strategy and whose application is in the manifests. */
export function sampleOrders(strategy: KubeObject, input: FollowInput): readonly SampleOrder[] {
  const apiVersion = apiVersionOf(BACKUP_JOB);
  const found = input.objects
    .filter(({ object }) => object.apiVersion === apiVersion)
    .flatMap((source) =>
      source.object.kind === RESTORE_JOB.kind
        ? ordersOfRestore(source, strategy, input)
        : ordersOfBackup(source, strategy, input),
    );
  return found.filter((order) => order !== undefined).slice(0, MAX_ORDERS);
}

interface Text {
  readonly path: FieldPath;
  readonly text: string;
}

function textsIn(value: Json | undefined, path: FieldPath): readonly Text[] {
  if (typeof value === 'string') return isTemplate(value) ? [{ path, text: value }] : [];
  if (path.length > MAX_DEPTH) return [];
  if (Array.isArray(value)) return value.flatMap((item: Json, index) => textsIn(item, [...path, index]));
  if (!isObject(value)) return [];
  return Object.entries(value).flatMap(([key, member]) => textsIn(member, [...path, key]));
}

function textsFor(spec: JsonObject, mode: SampleOrder['mode']): readonly Text[] {
  const own = TEMPLATE_FIELDS[mode];
  const fields = mode === 'backup' ? [own, 'artifact'] : [isObject(spec[own]) ? own : 'template'];
  return [...fields, 'defaults'].flatMap((field) => textsIn(spec[field], ['spec', field]));
}

/** Suggests the closest defined variable. */
function meant(variable: string, context: JsonObject): string | undefined {
  const [last = '', ...holders] = variable.split('.').reverse();
  let holder: Json | undefined = context;
  for (const key of holders.reverse()) holder = isObject(holder) ? holder[key] : undefined;
  const nearest = isObject(holder) ? nearestName(last, Object.keys(holder)) : undefined;
  return nearest === undefined ? undefined : [...variable.split('.').slice(0, -1), nearest].join('.');
}

function undefinedFinding(path: FieldPath, variable: string, order: SampleOrder): Finding {
  const fix = meant(variable, order.context);
  return {
    code: 'TemplateFails',
    // The live application may have fields that its manifest lacks.
    severity: variable.startsWith('Application.') ? 'warning' : 'error',
    path,
    what: `the template uses ${variable.slice(0, 80)}, which is undefined for ${order.text}`,
    why: 'an undefined variable fails the backup or restore',
    ...(fix === undefined ? {} : { fix: `did you mean ${fix}?` }),
  };
}

function renderFinding(
  { path, text }: Text,
  order: SampleOrder,
  render: ReturnType<RenderTemplate>,
): readonly Finding[] {
  const rendered = render(text);
  if (rendered.ok) return [];
  const variable = rendered.undefinedVariable;
  if (variable !== undefined) return [undefinedFinding(path, variable, order)];
  const what = `the template fails for ${order.text}: ${rendered.problem}`;
  return [{ code: 'TemplateFails', severity: 'error', path, what }];
}

function syntaxFinding({ path, text }: Text, { syntaxProblem }: FollowInput): readonly Finding[] {
  const problem = syntaxProblem(text);
  if (problem === undefined) return [];
  return [{ code: 'TemplateFails', severity: 'error', path, what: `invalid template syntax: ${problem}` }];
}

/** Parses a strategy's templates and renders them, as a tick would, for each order in the manifests that uses it. */
export function trialFindings(strategy: KubeObject, input: FollowInput): readonly Finding[] {
  if (!isObject(strategy.spec)) return [];
  const { spec } = strategy;
  const all = textsIn({ ...spec, scripts: null }, ['spec']);
  const unreadable = all.slice(0, MAX_TEMPLATES).flatMap((text) => syntaxFinding(text, input));
  const tried = sampleOrders(strategy, input).flatMap((order) => {
    const render = input.render(order.context);
    const texts = textsFor(spec, order.mode).slice(0, MAX_TEMPLATES);
    return texts.flatMap((text) => renderFinding(text, order, render));
  });
  const byField = Map.groupBy([...unreadable, ...tried], ({ path }) => path.join('\0'));
  return [...byField.values()].flatMap((findings) => findings.slice(0, 1));
}
