/** Finds and lists the storage in which a Plan keeps its Backups. */

import type { Environment } from '#app/health/sinks/sink.ts';
import type { Session } from '#app/session/load/session.ts';
import { resolveBackupClass } from '#backups/api/backup-class.ts';
import { annotatedParameters, annotatedProblem, withoutJobSettings } from '#backups/api/parameters.ts';
import { applicationOf, looseReference, type TypedReference } from '#backups/api/reference.ts';
import { BACKUP_CLASS, JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { artifactRoot, artifactStore } from '#backups/storage/artifact-uri.ts';
import { isNamedStore, typeOfStore, VOLUME_TYPE } from '#backups/storage/bucket.ts';
import { withFormatOf } from '#backups/storage/formats.ts';
import type { RenderTemplate } from '#core/kind/driver.ts';
import type { Referents } from '#core/model/referents.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyIn } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { textMember, textMembers, valueAt } from '#core/object/value-at.ts';
import { SECRET } from '#kubernetes/api/resources.ts';
import type { StoredFiles } from '#source/backup-storage.ts';
import type { StorageAccess } from '#source/rclone-settings.ts';

/** Where a strategy stores the artifacts of one application. */
export interface StorageLayout {
  /** A URI that ends with a slash. */
  readonly directory: string;
  /** The file extension of artifacts, including the leading dot. */
  readonly extension: string;
  readonly secrets: readonly string[];
}

/** Where a Plan stores its artifacts. */
export interface Destination extends StorageLayout {
  readonly namespace: string;
  readonly plan: string;
  readonly planObject: KubeObject;
  /** Whether the selector matches the Plan. */
  readonly isSelected: boolean;
  /** Another namespace whose records are imported too. */
  readonly fromNamespace?: string | undefined;
  /** The directory is that of `fromNamespace`, so its artifacts never come under retention. */
  readonly isForeign?: boolean;
  readonly className: string;
  readonly applicationRef: TypedReference;
  readonly strategyRef: TypedReference;
  readonly parameters: Readonly<Record<string, string>>;
  /** The parameters for an artifact that the named class has written. The Plan may have used it earlier. */
  readonly parametersFor: (className?: string) => Destination['parameters'];
  /** The parameters that the URI depends on, such as the bucket. */
  readonly storageParameters: Destination['parameters'];
  /** The parameters that the Plan sets, if the strategy allows them. */
  readonly planParameters: Destination['parameters'];
}

/** A placeholder for the segments of a URI that differ between backups. */
const VARYING = '*';
const LAYOUT = /^([^*]*\/)\*[^/]*?(\.[^*/]+)$/;

/** Returns the Secret name templates of the strategy's delete pod, which needs only the storage credentials. */
function secretTemplates(strategy: Json): readonly string[] {
  return [valueAt(strategy, ['deleteTemplate', 'spec', 'containers'])]
    .flat()
    .flatMap((container) => valueAt(container, ['envFrom']))
    .flatMap((source) =>
      isObject(source) && isObject(source.secretRef) && source.secretRef.optional !== true
        ? (textMember(source.secretRef, 'name') ?? [])
        : [],
    );
}

function uriTemplate({ spec = {} }: KubeObject): string {
  return textMember(valueAt(spec, ['artifact']), 'uri') ?? '';
}

interface LayoutContext extends Pick<Destination, 'parameters' | 'namespace'> {
  readonly application: string;
  /** The URI of an existing Backup. The Secrets are then those of its store. */
  readonly storedUri?: string | undefined;
}

/** Returns a problem as text. */
export function storageLayout(
  strategy: KubeObject,
  { parameters, namespace, application, storedUri }: LayoutContext,
  templates: RenderTemplate,
): StorageLayout | string {
  const render = templates({
    Parameters: parameters,
    Release: { Name: application, Namespace: namespace },
    Mode: 'backup',
    BackupJob: { Name: VARYING, UID: VARYING, Namespace: namespace },
    ...(storedUri && { Backup: { Artifact: { URI: storedUri } } }),
  });
  const uri = render(uriTemplate(strategy));
  const [, directory, extension] = LAYOUT.exec(uri.ok ? uri.text.trim() : '') ?? [];
  if (directory === undefined || extension === undefined)
    return `spec.artifact.uri of JobBackupStrategy ${strategy.metadata.name}: ${uri.ok ? "the file name must start with the BackupJob's name and have an extension" : uri.problem}`;
  const secrets = secretTemplates(strategy.spec ?? {})
    .map(render)
    .flatMap((one) => (one.ok ? one.text : []));
  return { directory, extension, secrets };
}

/** Returns a problem as text, and undefined for a Plan of another driver. */
export function backupDestinationOfPlan(
  planObject: KubeObject,
  referents: Referents,
  templates: RenderTemplate,
): Omit<Destination, 'isSelected'> | string | undefined {
  const { name: plan, namespace = '' } = planObject.metadata;
  const { spec = {} } = planObject;
  const applicationRef = applicationOf(looseReference(valueAt(spec, ['applicationRef'])));
  const className = textMember(spec, 'backupClassName') ?? '';
  const resolved = resolveBackupClass(referents.find(BACKUP_CLASS, '', className), applicationRef);
  if (resolved.state !== 'matched')
    return `BackupClass ${className} is missing or has no strategy for ${applicationRef.kind}; apply it first`;
  const { strategyRef } = resolved;
  const parameters = withoutJobSettings(resolved.parameters);
  if (strategyRef.apiGroup !== JOB_DRIVER_GROUP) return undefined;
  const found = referents.find(JOB_BACKUP_STRATEGY, '', strategyRef.name);
  if (found.state !== 'found') return `JobBackupStrategy ${strategyRef.name} does not exist; apply it first`;
  const layout = storageLayout(
    found.object,
    { parameters, namespace, application: applicationRef.name },
    templates,
  );
  if (typeof layout === 'string') return layout;
  const used = new Set(uriTemplate(found.object).match(/(?<=Parameters\.)[\w-]+/g));
  const ofPlan = annotatedParameters(planObject);
  return {
    namespace,
    plan,
    planObject,
    className,
    applicationRef,
    strategyRef,
    parameters,
    parametersFor: (name = className) => {
      const writer = resolveBackupClass(referents.find(BACKUP_CLASS, '', name), applicationRef);
      return writer.state === 'matched' && writer.strategyRef.name === strategyRef.name
        ? withFormatOf(writer.parameters, parameters)
        : parameters;
    },
    storageParameters: Object.fromEntries(Object.entries(parameters).filter(([name]) => used.has(name))),
    planParameters: annotatedProblem(ofPlan, found.object) === undefined ? ofPlan : {},
    ...layout,
  };
}

export async function readSecret(
  { store }: Session,
  namespace: string,
  name: string,
): Promise<Record<string, string>> {
  const read = await store.get(SECRET, keyIn(SECRET, namespace, name));
  if (read.state === 'missing')
    throw new Error(`Secret ${namespace}/${name} does not exist; create it first`);
  if (read.state === 'failed') throw new Error(read.message);
  const data = Object.entries(textMembers(read.object['data'] as Json));
  return Object.fromEntries(data.map(([key, value]) => [key, Buffer.from(value, 'base64').toString()]));
}

export interface StorageOptions {
  /** An rclone path that replaces the root of the bucket or volume. */
  readonly source?: string | undefined;
  readonly env: Environment;
  /** The command deletes files, so a copy of the storage is of no use. */
  readonly deletes?: boolean;
}

const MOUNT_VOLUME = 'rclone cannot reach a volume; mount it, and pass its root with `source`';
const COPY_VOLUME =
  'rclone cannot reach a volume; copy its files to this machine or mount it, and pass that directory with `source`; see "A copy of the volume" in docs/backups/storage.md';

/** Throws an error that gives the cause. */
export async function storageAccess(
  session: Session,
  { directory, namespace, secrets }: Pick<Destination, 'directory' | 'namespace' | 'secrets'>,
  { source, env, deletes }: StorageOptions,
): Promise<StorageAccess> {
  const host = { cwd: session.ports.cwd, env };
  if (source !== undefined)
    return {
      ...host,
      path: source.replace(/\/$/, '') + directory.slice(artifactRoot(directory)?.length),
      secret: undefined,
    };
  const store = artifactStore(directory);
  const backend = typeOfStore(store);
  if (!/^[a-z0-9]+$/.test(backend) || backend === VOLUME_TYPE)
    throw new Error(deletes ? MOUNT_VOLUME : COPY_VOLUME);
  const path = directory.slice(`${store}://`.length);
  const values = await Promise.all(secrets.map((name) => readSecret(session, namespace, name)));
  return {
    ...host,
    path: `:${backend}:${path}`.replace(/\/+/g, '/'),
    secret: Object.assign({}, ...values),
    isNamedStore: isNamedStore(store),
  };
}

/** Throws an error that gives the cause. */
export async function readDestination(
  session: Session,
  destination: Destination,
  options: StorageOptions,
): Promise<StoredFiles> {
  const { readBackupStorage } = await import('#source/backup-storage.ts');
  const { path, secret, ...others } = await storageAccess(session, destination, options);
  return readBackupStorage(path, secret, others);
}
