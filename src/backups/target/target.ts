import { SHIPPED_FORMATS, shippedFormat } from '#backups/formats.ts';
import type { Parameters } from '#backups/parameters.ts';
import { isObject, textMember } from '#core/object/canonical.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { capacityOf, memoryOf } from './capacity.ts';
import { clusterSecret, isPostgresCluster } from './cloudnative-pg.ts';
import { engineOf } from './engine.ts';
import { type WorkloadLogin, workloadLogin } from './login.ts';

/** The parameters with which a Plan says how to log in. */
export const CONNECTION_PARAMETERS: readonly string[] = ['secret', 'passwordKey', 'user', 'service', 'port'];

export interface TargetSource {
  readonly application: KubeObject;
  readonly parameters: Parameters;
  readonly strategyName: string;
  /** The PersistentVolumeClaims of the namespace, if they were read. */
  readonly claims?: readonly KubeObject[] | undefined;
}

/** A Plan that names a Secret never falls back to another. */
function workloadFields(login: WorkloadLogin | undefined, { secret }: Parameters): JsonObject {
  if (login === undefined || (secret && secret !== login.secret)) return {};
  return {
    WorkloadSecret: login.secret,
    WorkloadPasswordKey: login.passwordKey ?? null,
    WorkloadUser: isObject(login.user) ? { ...login.user, name: 'WORKLOAD_USER' } : null,
  };
}

/** Resolves how a pod reaches an application's server. This is the template variable `Target`. */
export function resolveTarget({
  application,
  parameters,
  strategyName,
  claims = [],
}: TargetSource): JsonObject {
  const { name } = application.metadata;
  const isCluster = isPostgresCluster(application);
  const format =
    SHIPPED_FORMATS.find((one) => one === parameters['format']) ?? shippedFormat(parameters, 'dump');
  const engine = engineOf(strategyName, parameters, 'dump');
  const isStated = CONNECTION_PARAMETERS.some((one) => parameters[one] !== undefined);
  const headless = textMember(application.spec, 'serviceName');
  const { data, log } = capacityOf(application, claims);
  return {
    BackupSecret: isStated || format ? null : `${name}-backup`,
    Secret: parameters['secret'] || (isCluster ? clusterSecret(application) : name),
    ...workloadFields(workloadLogin(application, engine), parameters),
    Service: isCluster ? `${name}-rw` : name,
    FirstPod: headless && headless !== name ? `${name}-0.${headless}` : null,
    CapacityBytes: data ?? null,
    LogCapacityBytes: log ?? null,
    MemoryBytes: memoryOf(application) ?? null,
  };
}
