import { BackupSpec } from '#backups/backup.ts';
import { resolveBackupClass } from '#backups/backup-class.ts';
import { annotatedParameters, effectiveParameters } from '#backups/parameters.ts';
import { type Application, applicationOf, TypedReference } from '#backups/reference.ts';
import {
  BACKUP,
  BACKUP_CLASS,
  BACKUP_JOB,
  RESTORE_JOB,
  type StrategyMode,
  TEMPLATE_FIELDS,
} from '#backups/resources.ts';
import { RestoreJobSpec, RestoreOptions, targetOf } from '#backups/restore-job.ts';
import { typeForLookup } from '#core/checks/absent-referent.ts';
import type { FollowInput } from '#core/kind/driver.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import type { Json, JsonObject, KubeObject, SourcedObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import { artifactContext, type ContextSource, sourceOf, templateContext } from '#drivers/job/context.ts';
import { BACKUP_ORDER, type OrderKindInfo, orderOf, RESTORE_ORDER } from '#drivers/job/order.ts';
import { parameterSources } from '#drivers/job/parameter-sources.ts';
import { JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP } from '#drivers/job/resources.ts';

export interface SampleOrder {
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

function findApplication(
  { apiGroup: group, kind, name }: Application,
  namespace: string,
  { referents }: FollowInput,
): KubeObject | undefined {
  const found = referents.find(typeForLookup({ group, kind }), namespace, name);
  return found.state === 'found' ? found.object : undefined;
}

/** Returns undefined if the application is not in the manifests. */
function trialOrder(
  source: SourcedObject,
  sort: OrderKindInfo,
  parts: Parts,
  input: FollowInput,
): SampleOrder | undefined {
  const { object } = source;
  const application = findApplication(parts.application, object.metadata.namespace ?? '', input);
  if (application === undefined) return undefined;
  const order = orderOf(sort, source, input);
  return {
    mode: sort.mode,
    text: keyText(keyOf(object)),
    context: templateContext(order, { ...parts, application }),
  };
}

function isOurs({ apiGroup, kind, name }: TypedReference, strategy: KubeObject): boolean {
  return (
    apiGroup === JOB_DRIVER_GROUP && kind === JOB_BACKUP_STRATEGY.kind && name === strategy.metadata.name
  );
}

/** Reads the application and BackupClass from a Plan or BackupJob spec. */
function askedOf(spec: Json): { readonly application: Application; readonly className: string } | undefined {
  if (!isObject(spec)) return undefined;
  const reference = TypedReference.safeParse(spec['applicationRef']);
  const className = spec['backupClassName'];
  if (!reference.success || typeof className !== 'string') return undefined;
  return { application: applicationOf(reference.data), className };
}

/** Returns a sample backup, and a sample for each of the strategy's other templates. */
function ordersOfBackup(
  source: SourcedObject,
  strategy: KubeObject,
  input: FollowInput,
): readonly (SampleOrder | undefined)[] {
  const asked = askedOf(withoutNulls(source.object.spec ?? {}));
  if (asked === undefined) return [];
  const { application, className } = asked;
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
          check: { Check: { Artifacts: '' } },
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
  const order = RestoreJobSpec.safeParse(withoutNulls(source.object.spec ?? {}));
  if (!order.success) return [];
  const { namespace = '' } = source.object.metadata;
  const { name } = order.data.backupRef;
  const found = input.referents.find(BACKUP, namespace, name);
  const backup =
    found.state === 'found' ? BackupSpec.safeParse(withoutNulls(found.object.spec ?? {})) : undefined;
  if (found.state !== 'found' || backup?.success !== true || !isOurs(backup.data.strategyRef, strategy))
    return [];
  const overrides = RestoreOptions.safeParse(order.data.options).data?.parameters;
  const sources = parameterSources(found.object, strategy, input.referents);
  const parts = {
    application: targetOf(backup.data.applicationRef, order.data.targetApplicationRef),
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
