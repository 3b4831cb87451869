/** Reads the logins with which a workload starts its server. */

import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, textAt } from '#core/object/value-at.ts';
import type { Protocol } from './engine.ts';
import { containersIn, serverContainer } from './server.ts';
import { serverImage } from './server-image.ts';
import {
  isDeclared,
  nameOf,
  type PodContainer,
  type Source,
  sourcesOf,
  textOf,
  textSource,
  type WorkloadLogin,
} from './variables.ts';

interface Variables {
  readonly passwords: readonly string[];
  readonly users?: readonly string[];
}

const POSTGRES_USERS = ['POSTGRES_USER', 'POSTGRES_USERNAME', 'POSTGRESQL_USER', 'POSTGRESQL_USERNAME'];

/** The variables of the official, Bitnami, Red Hat, Spilo and Patroni images. */
const VARIABLES: Readonly<Record<Protocol, readonly Variables[]>> = {
  postgres: [
    { passwords: ['POSTGRES_PASSWORD', 'POSTGRESQL_PASSWORD'], users: POSTGRES_USERS },
    {
      passwords: [
        'POSTGRES_POSTGRES_PASSWORD',
        'POSTGRESQL_POSTGRES_PASSWORD',
        'POSTGRES_ADMIN_PASSWORD',
        'POSTGRESQL_ADMIN_PASSWORD',
      ],
    },
    {
      passwords: ['PGPASSWORD_SUPERUSER', 'PATRONI_SUPERUSER_PASSWORD'],
      users: ['PGUSER_SUPERUSER', 'PATRONI_SUPERUSER_USERNAME'],
    },
  ],
  mysql: [
    {
      passwords: [
        'MARIADB_ROOT_PASSWORD',
        'MYSQL_ROOT_PASSWORD',
        'MARIADB_MASTER_ROOT_PASSWORD',
        'MYSQL_MASTER_ROOT_PASSWORD',
      ],
    },
    { passwords: ['MARIADB_PASSWORD', 'MYSQL_PASSWORD'], users: ['MARIADB_USER', 'MYSQL_USER'] },
  ],
  redis: [{ passwords: ['REDIS_PASSWORD', 'VALKEY_PASSWORD'] }],
  mongodb: [
    { passwords: ['MONGO_INITDB_ROOT_PASSWORD'], users: ['MONGO_INITDB_ROOT_USERNAME'] },
    { passwords: ['MONGODB_INITDB_ROOT_PASSWORD'], users: ['MONGODB_INITDB_ROOT_USERNAME'] },
    { passwords: ['MONGODB_ROOT_PASSWORD'], users: ['MONGODB_ROOT_USER'] },
  ],
  other: [],
};

/** The variables with which an image starts a server that needs no password, and the values that say so. */
const WITHOUT_PASSWORD: Partial<Record<Protocol, Readonly<Record<string, RegExp>>>> = {
  postgres: { POSTGRES_HOST_AUTH_METHOD: /^trust$/, ALLOW_EMPTY_PASSWORD: /^(yes|true|1)$/i },
  mysql: {
    MYSQL_ALLOW_EMPTY_PASSWORD: /./,
    MARIADB_ALLOW_EMPTY_ROOT_PASSWORD: /./,
    ALLOW_EMPTY_PASSWORD: /^(yes|true|1)$/i,
  },
};

/** An unknown database's variables, such as `ARANGO_ROOT_PASSWORD`. */
function rootVariables(containers: readonly PodContainer[]): Variables {
  const items = containers.flatMap(({ container }) => itemsAt(container, 'env'));
  const names = [...new Set(items.map((one) => nameOf(one).replace(/_FILE$/, '')))];
  return {
    passwords: names.filter((name) => name.endsWith('_ROOT_PASSWORD')),
    users: names.filter((name) => /_ROOT_USER(NAME)?$/.test(name)),
  };
}

/** If `env` has one of the variables, the others are not looked for in `envFrom`. */
function sourcesOfAny(variables: readonly string[], within: PodContainer): readonly Source[] {
  const declared = variables.filter((one) => isDeclared(one, within));
  return (declared.length > 0 ? declared : variables).flatMap((one) => sourcesOf(one, within));
}

function loginFrom(
  { passwords, users = [] }: Variables,
  containers: readonly PodContainer[],
  server: PodContainer,
): WorkloadLogin | undefined {
  const declaring = [server, ...containers].find((one) => passwords.some((name) => isDeclared(name, one)));
  const within = declaring ?? server;
  const password = sourcesOfAny(passwords, within);
  if (password.length === 0) return undefined;
  return { user: sourcesOfAny(users, within), password, isDeclared: declaring !== undefined };
}

/** A password that `env` declares comes before one that may be imported, and among those the administrator's. */
function loginsFrom(
  variables: readonly Variables[],
  containers: readonly PodContainer[],
  server: PodContainer,
): readonly WorkloadLogin[] {
  const from = (some: readonly Variables[]): readonly WorkloadLogin[] =>
    some.flatMap((one) => loginFrom(one, containers, server) ?? []);
  const administrators = variables.filter(({ users }) => users === undefined);
  const others = variables.filter(({ users }) => users !== undefined);
  const declared = from([...administrators, ...others]).filter((one) => one.isDeclared);
  const imported = from(variables).filter((one) => !one.isDeclared);
  return [...declared, ...imported];
}

const isText = (item: Json): item is string => typeof item === 'string';

/** The official Redis and Valkey images have no variable for the password, so workloads pass it as an option. */
function passwordOption(container: Json): string | undefined {
  const words = [...itemsAt(container, 'command'), ...itemsAt(container, 'args')].filter(isText);
  return /--requirepass\s+["']?([^\s"']+)/.exec(words.join(' '))?.[1];
}

function optionLogin(server: PodContainer): WorkloadLogin | undefined {
  const word = passwordOption(server.container);
  if (word === undefined) return undefined;
  const variable = /^\$[({]?(\w+)[)}]?$/.exec(word)?.[1];
  if (variable === undefined && word.includes('$')) return undefined;
  const password = variable === undefined ? [textSource(word)] : sourcesOf(variable, server);
  return password.length > 0 ? { user: [], password, isDeclared: true } : undefined;
}

const PASSWORD_VARIABLE = /(^|_)(AUTH|PASS|PASSWORD)$/;
const PASSWORD_FILES = ['default-password', 'redis-password', 'valkey-password', 'password', 'auth'];

/**
 * A chart that writes the password into Redis's configuration gives it to the pod under a name of its own. Trying such
 * a value is harmless, because it goes only to the server that has it, and a server without a password says so.
 */
function configuredLogin({ container, pod }: PodContainer): WorkloadLogin | undefined {
  if (serverImage(textAt(container, 'image') ?? '')?.engine !== 'redis') return undefined;
  const variables = [container, ...itemsAt(pod, 'initContainers')].flatMap((one) => {
    const names = itemsAt(one, 'env').map(nameOf);
    const likely = names.filter((name) => PASSWORD_VARIABLE.test(name) && !name.includes('SENTINEL'));
    return likely.flatMap((name) => sourcesOf(name, { container: one, pod }));
  });
  const secrets = itemsAt(pod, 'volumes').flatMap((one) => textAt(one, 'secret', 'secretName') ?? []);
  const files = secrets.flatMap((name) =>
    PASSWORD_FILES.map((key): Source => ({ kind: 'Secret', name, key })),
  );
  const password = [...variables.filter(({ kind }) => kind === 'Secret'), ...files];
  return password.length > 0 ? { user: [], password, isDeclared: false } : undefined;
}

function openLogin(protocol: Protocol, server: PodContainer): WorkloadLogin | undefined {
  const switches = Object.entries(WITHOUT_PASSWORD[protocol] ?? {});
  if (!switches.some(([variable, on]) => on.test(textOf(variable, server) ?? ''))) return undefined;
  const user = protocol === 'postgres' ? sourcesOfAny(POSTGRES_USERS, server) : [];
  return { user, password: [], isDeclared: true };
}

/**
 * Lists the logins that a workload gives its server, the preferred one first.
 * @param isOwnClass the class has its own commands, so its database may be one that is not known here
 */
export function workloadLogins(
  application: KubeObject,
  protocol: Protocol,
  isOwnClass: boolean,
): readonly WorkloadLogin[] {
  const containers = containersIn(application);
  const server = serverContainer(application, protocol);
  if (server === undefined) return [];
  const variables = [...VARIABLES[protocol], ...(isOwnClass ? [rootVariables(containers)] : [])];
  const logins = [
    protocol === 'redis' ? optionLogin(server) : undefined,
    ...loginsFrom(variables, containers, server),
    openLogin(protocol, server),
  ];
  const known = logins.filter((one) => one !== undefined);
  const isUnstated = protocol === 'redis' && !known.some((one) => one.isDeclared);
  const configured = isUnstated ? configuredLogin(server) : undefined;
  return configured ? [...known, configured] : known;
}

/** The passwords of database servers that are written in a workload itself. */
export function literalPasswords(workload: KubeObject): readonly string[] {
  const protocols = ['postgres', 'mysql', 'redis', 'mongodb'] as const;
  const logins = protocols.flatMap((protocol) => workloadLogins(workload, protocol, true));
  return logins.flatMap(({ password }) => password).flatMap((one) => (one.kind === 'Text' ? one.text : []));
}

/** The variables whose values decide how a backup reaches a server. */
const DECIDING_VARIABLES = new Set([
  ...Object.values(VARIABLES).flatMap((all) =>
    all.flatMap(({ passwords, users = [] }) => [...passwords, ...users]),
  ),
  ...Object.values(WITHOUT_PASSWORD).flatMap(Object.keys),
  'PGVERSION',
  'REPMGR_DATABASE',
]);

function decidesLogin(variable: Json): boolean {
  const name = nameOf(variable).replace(/_FILE$/, '');
  const value = textAt(variable, 'value');
  // Masking covers only a text under a name that ends in PASSWORD.
  if (value === undefined || name === 'PGPASSWORD_SUPERUSER') return false;
  const isReference = /^\$\(\w+\)$/.test(value);
  return isReference || DECIDING_VARIABLES.has(name) || /_ROOT_(PASSWORD|USER(NAME)?)$/.test(name);
}

/** Gives a copy of a workload without inputs those that its logins depend on. Their passwords must be masked. */
export function withLoginInputs(blank: KubeObject, masked: KubeObject): KubeObject {
  const copy = structuredClone(blank);
  const originals = containersIn(masked);
  for (const [index, { container }] of containersIn(copy).entries()) {
    const original = originals[index]?.container ?? null;
    const [variables, word] = [itemsAt(original, 'env'), passwordOption(original)];
    const env = itemsAt(container, 'env').map((item, at) =>
      decidesLogin(variables[at] ?? null) ? variables[at] : item,
    );
    const args = [...itemsAt(container, 'args'), `--requirepass ${word}`];
    Object.assign(container ?? {}, env.length > 0 && { env }, word !== undefined && { args });
  }
  return copy;
}

/** The Secrets that the server's container imports as a whole. */
export function importedSecrets(application: KubeObject, protocol: Protocol): readonly string[] {
  const server = serverContainer(application, protocol);
  return itemsAt(server?.container, 'envFrom').flatMap((one) => textAt(one, 'secretRef', 'name') ?? []);
}
