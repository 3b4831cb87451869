import type { Parameters } from '#backups/api/parameters.ts';
import { SHIPPED_FORMATS, shippedFormat } from '#backups/storage/formats.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { type Address, addressOf } from './address.ts';
import { capacityOf, memoryOf } from './capacity.ts';
import { engineOf, protocolOf, STANDARD_PORTS } from './engine.ts';
import { fileMountOf } from './file-mount.ts';
import { environmentItem, loginTable } from './login-table.ts';
import { type LoginSource, loginsFor } from './logins.ts';
import { clusterSecret, isPostgresCluster } from './operators/cloudnative-pg.ts';
import { operatedServer } from './operators/index.ts';
import { managerDatabase } from './server.ts';
import type { KeySource, WorkloadLogin } from './variables.ts';
import { importedSecrets, workloadLogins } from './workload-login.ts';

/** The parameters with which a Plan says how to log in. */
export const CONNECTION_PARAMETERS: readonly string[] = ['secret', 'passwordKey', 'user', 'service', 'port'];

export interface TargetSource {
  readonly application: KubeObject;
  readonly parameters: Parameters;
  readonly strategyName: string;
  /** The PersistentVolumeClaims of the namespace, if they were read. */
  readonly claims?: readonly KubeObject[] | undefined;
  /** The Services of the namespace, if they were read. */
  readonly services?: readonly KubeObject[] | undefined;
}

/** How a pod finds an application's server and logs in. */
export interface Connection extends LoginSource {
  readonly address: Address;
  /** The optional Secret with the whole connection. */
  readonly backupSecret: string | undefined;
}

function passwordKeyOf({ password, isDeclared }: WorkloadLogin): KeySource | undefined {
  const [source] = password;
  return isDeclared && source?.kind === 'Secret' ? source : undefined;
}

export function connectionOf({
  application,
  parameters,
  strategyName,
  services = [],
}: TargetSource): Connection {
  const { name } = application.metadata;
  const { engine, isShipped } = engineOf(strategyName, parameters, 'dump');
  const serverProtocol = protocolOf(engine);
  const operated = operatedServer(application);
  const stated = operated?.logins ?? workloadLogins(application, serverProtocol, !isShipped);
  const declared = stated.map(passwordKeyOf).find(Boolean);
  const imported =
    serverProtocol === 'other' && isShipped ? [] : importedSecrets(application, serverProtocol);
  const used = operated?.secret ?? declared?.name ?? imported[0];
  // A Plan that names a Secret never falls back to another.
  const named = parameters['secret'];
  const format = SHIPPED_FORMATS.includes(parameters['format'] ?? '') || shippedFormat(parameters, 'dump');
  const isStated = CONNECTION_PARAMETERS.some((one) => parameters[one] !== undefined);
  // A class's own commands choose their default user, whatever their image is.
  const loginProtocol = parameters['dump'] && !format ? 'other' : serverProtocol;
  return {
    protocol: loginProtocol,
    parameters,
    stated,
    secret: named || (isPostgresCluster(application) ? clusterSecret(application) : name),
    workloadSecret: named && named !== used ? undefined : used,
    backupSecret: isStated || format ? undefined : `${name}-backup`,
    address: addressOf({ application, protocol: serverProtocol, parameters, services }),
  };
}

/** The workload's first login, for strategies that choose the keys themselves. */
function workloadFields({ stated, workloadSecret }: Connection): JsonObject {
  if (workloadSecret === undefined) return {};
  const declared = stated.find(passwordKeyOf);
  const [user] = (declared ?? stated.find((one) => one.user.length > 0))?.user ?? [];
  return {
    WorkloadSecret: workloadSecret,
    WorkloadPasswordKey: (declared && passwordKeyOf(declared)?.key) ?? null,
    WorkloadUser: user ? environmentItem('WORKLOAD_USER', user) : null,
  };
}

/** Resolves how a pod reaches an application's server. This is the template variable `Target`. */
export function resolveTarget(source: TargetSource): JsonObject {
  const { application, claims = [] } = source;
  const connection = connectionOf(source);
  const { address, protocol, secret, workloadSecret, backupSecret } = connection;
  const logins = loginTable(loginsFor(connection), [secret, workloadSecret]);
  // The commands of an unknown database have their own default port.
  const hasPort = STANDARD_PORTS[protocol] !== undefined;
  const { data, log } = capacityOf(application, claims);
  return {
    BackupSecret: backupSecret ?? null,
    Secret: secret,
    ...workloadFields(connection),
    Logins: logins.text,
    LoginVariables: logins.variables,
    Service: address.service,
    Port: hasPort ? (address.port ?? null) : null,
    FirstPod: address.firstPod ?? null,
    Pods: address.pods ?? [],
    PodPort: address.podPort ?? null,
    Candidates: address.candidates ?? [],
    ManagerDatabase: managerDatabase(application) ?? null,
    CapacityBytes: data ?? null,
    LogCapacityBytes: log ?? null,
    MountsOnlyFile: fileMountOf(application, source.parameters) === 'file',
    MemoryBytes: memoryOf(application) ?? null,
  };
}
