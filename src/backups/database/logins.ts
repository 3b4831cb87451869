/**
 * Lists the logins that a pod tries. The pod takes the first whose user and password exist, because only the pod can
 * read the Secrets. The order is:
 *
 * 1. The logins in the Plan's Secret, in the order of `SECRET_ORDER`:
 *    - `named`: the user under a key such as `username`, with the key `password`
 *    - `administrator`: the engine's administrator, with a key such as `postgres-password`
 *    - `unnamed`: the key `password`, for the Plan's user or the administrator
 *    The `stated` logins, which the workload's variables describe, go among them as `orderWithStated` says.
 * 2. The same three in the server's own Secret, if that is another one.
 * 3. The password that the restore's Secret or the class gives, or none if the engine allows that.
 *
 * If the Plan names a `passwordKey`, steps 1 and 2 each try only that key.
 */

import { listItems } from '#backups/api/parameter-lists.ts';
import type { Parameters } from '#backups/api/parameters.ts';
import type { Protocol } from './engine.ts';
import { type Source, textSource, type WorkloadLogin } from './variables.ts';

export interface Login {
  /** The Secret with the password, which may also have the address and a CA. */
  readonly secret: string | undefined;
  /** In both lists, the first source that has a value counts. An empty text makes the value optional. */
  readonly user: readonly Source[];
  readonly password: readonly (Source | PodVariable)[];
}

/** A variable that the backup's pod may have. */
export interface PodVariable {
  readonly kind: 'Variable';
  readonly name: string;
}

export interface LoginSource {
  readonly protocol: Protocol;
  readonly parameters: Parameters;
  /** The Secret that the Plan names, or the default one. */
  readonly secret: string;
  /** The Secret that the server itself uses. */
  readonly workloadSecret: string | undefined;
  readonly stated: readonly WorkloadLogin[];
}

type LoginKind = 'named' | 'administrator' | 'unnamed' | 'stated';

const USUAL_ORDER: readonly LoginKind[] = ['named', 'administrator', 'unnamed'];
const SECRET_ORDER: Readonly<Record<Protocol, readonly LoginKind[]>> = {
  postgres: USUAL_ORDER,
  // The user beside root usually has the rights for only one database.
  mysql: ['administrator', 'named', 'unnamed'],
  redis: USUAL_ORDER,
  mongodb: USUAL_ORDER,
  other: USUAL_ORDER,
};

/** The keys that Secrets usually have. */
interface UsualKeys {
  /** Empty if the engine has no administrator. */
  readonly administrator: string;
  readonly administratorPassword: readonly string[];
  readonly user: readonly string[];
  readonly password: readonly string[];
}

const USER_KEYS = ['username', 'user', 'POSTGRES_USER', 'PGUSER'];
const USUAL_KEYS: Readonly<Record<Protocol, UsualKeys>> = {
  postgres: {
    administrator: 'postgres',
    administratorPassword: ['postgres-password'],
    user: USER_KEYS,
    password: ['password', 'POSTGRES_PASSWORD', 'PGPASSWORD'],
  },
  mysql: {
    administrator: 'root',
    administratorPassword: [
      'mariadb-root-password',
      'mysql-root-password',
      'MARIADB_ROOT_PASSWORD',
      'MYSQL_ROOT_PASSWORD',
    ],
    user: ['username', 'user', 'MARIADB_USER', 'MYSQL_USER'],
    password: ['password', 'mariadb-password', 'mysql-password', 'MARIADB_PASSWORD', 'MYSQL_PASSWORD'],
  },
  redis: {
    administrator: '',
    administratorPassword: [],
    user: USER_KEYS,
    password: ['redis-password', 'valkey-password', 'password', 'REDIS_PASSWORD', 'VALKEY_PASSWORD'],
  },
  mongodb: {
    administrator: 'root',
    administratorPassword: ['mongodb-root-password'],
    user: ['MONGO_INITDB_ROOT_USERNAME', 'username', 'user'],
    password: ['MONGO_INITDB_ROOT_PASSWORD', 'password'],
  },
  other: { administrator: '', administratorPassword: [], user: USER_KEYS, password: ['password'] },
};

/** Redis and MongoDB allow connections without a password by default. */
export const needsPassword = (protocol: Protocol): boolean => protocol === 'postgres' || protocol === 'mysql';

const NOTHING = textSource('');

const keysIn = (name: string, keys: readonly string[]): readonly Source[] =>
  keys.map((key) => ({ kind: 'Secret', name, key }));

const secretOf = (source: Source): string | undefined => (source.kind === 'Secret' ? source.name : undefined);

function readsSecret({ password }: WorkloadLogin, secret: string): boolean {
  return password.some((one) => secretOf(one) === secret);
}

function readsKey(sources: readonly Source[], secret: string, key: string): boolean {
  return sources.some((one) => one.kind === 'Secret' && one.name === secret && one.key === key);
}

/** The user that the Plan names. Kubernetes would expand an unescaped `$` in it. */
function planUser({ parameters: { user } }: LoginSource): Source | undefined {
  return user ? textSource(user.split('$').join('$$')) : undefined;
}

/** The user if neither the Secret nor the workload names one. */
function defaultUser(source: LoginSource): Source {
  const { administrator } = USUAL_KEYS[source.protocol];
  return administrator ? textSource(administrator) : (planUser(source) ?? NOTHING);
}

/** The workload's own logins. A Plan that names a Secret never falls back to another. */
function statedLogins(source: LoginSource): readonly Login[] {
  const { stated, parameters } = source;
  const logins = stated.flatMap((login): readonly Login[] => {
    const user = [...login.user, defaultUser(source)];
    if (login.password.length === 0) return [{ secret: undefined, user, password: [NOTHING] }];
    const bySecret = Map.groupBy(login.password, secretOf);
    return [...bySecret].map(([secret, password]) => ({ secret, user, password }));
  });
  const named = parameters['secret'];
  return named ? logins.filter(({ secret }) => secret === named || secret === undefined) : logins;
}

/** A Secret that the server does not use may be that of another one, whose user does not apply to Redis. */
function userKeys(secret: string, source: LoginSource): readonly Source[] {
  if (source.protocol === 'redis' && secret !== source.secret) return [];
  return keysIn(secret, USUAL_KEYS[source.protocol].user);
}

/** The administrator's usual keys. The workload knows better than the name of a key whose password it is. */
function administratorLogin(secret: string, source: LoginSource): Login {
  const withOwnUser = source.stated.filter(({ user }) => user.length > 0);
  const keys = USUAL_KEYS[source.protocol].administratorPassword.filter(
    (key) => !withOwnUser.some((login) => readsKey(login.password, secret, key)),
  );
  return { secret, user: [defaultUser(source)], password: keysIn(secret, keys) };
}

/** The user that a Secret names. If it is that of the workload's preferred login, so is the password. */
function namedLogin(secret: string, source: LoginSource): Login {
  const usual = USUAL_KEYS[source.protocol];
  const [first] = source.stated;
  const isSameUser = first?.isDeclared && usual.user.some((key) => readsKey(first.user, secret, key));
  const own = isSameUser ? first.password.filter((one) => secretOf(one) === secret) : [];
  return { secret, user: userKeys(secret, source), password: [...own, ...keysIn(secret, usual.password)] };
}

/** A password without a user is that of the Plan's user, or else of the administrator. */
function unnamedLogin(secret: string, source: LoginSource): Login {
  const password = keysIn(secret, USUAL_KEYS[source.protocol].password);
  return { secret, user: [planUser(source) ?? defaultUser(source)], password };
}

/** The login with the key that the Plan names. */
function loginWithKey(secret: string, keys: readonly string[], source: LoginSource): Login {
  const { protocol, stated } = source;
  const password = keysIn(secret, keys);
  const named = planUser(source);
  if (named) return { secret, user: [named], password };
  const owner = stated.find((login) => keys.some((key) => readsKey(login.password, secret, key)));
  if (protocol === 'mysql') return { secret, user: [...(owner?.user ?? []), defaultUser(source)], password };
  const { user = [] } = owner ?? stated.find((login) => readsSecret(login, secret)) ?? {};
  return { secret, user: [...userKeys(secret, source), ...user, defaultUser(source)], password };
}

/** The last resort: the restore Secret or the class gives the password, or the engine can run without one. */
function loginWithoutKey(source: LoginSource): Login {
  const { protocol, parameters, secret } = source;
  const named = planUser(source);
  const user = named ? [named] : [...userKeys(secret, source), defaultUser(source)];
  const isOptional = !needsPassword(protocol) && !parameters['passwordKey'];
  const given: PodVariable = { kind: 'Variable', name: 'DB_PASSWORD' };
  return { secret, user, password: isOptional ? [given, NOTHING] : [given] };
}

/** The order for the Plan's Secret. */
function orderWithStated(source: LoginSource): readonly LoginKind[] {
  const { protocol, parameters, secret, stated } = source;
  const order = SECRET_ORDER[protocol];
  // An application's user of MongoDB usually exists only in its own database, so the server's administrator is first.
  if (protocol === 'mongodb' && !parameters['secret']) return ['stated', ...order];
  // In a Secret that the server reads, its variables say whose password a key is. Redis has no variable for a user.
  const isExplained = stated.some((login) => readsSecret(login, secret));
  const isOtherUser = USUAL_KEYS[protocol].administrator === '' && planUser(source) !== undefined;
  if (isExplained && !isOtherUser) return order.toSpliced(order.indexOf('unnamed'), 0, 'stated');
  return [...order, 'stated'];
}

const LOGINS_BY_KIND: Readonly<
  Record<LoginKind, (secret: string, source: LoginSource) => Login | readonly Login[]>
> = {
  named: namedLogin,
  administrator: administratorLogin,
  unnamed: unnamedLogin,
  stated: (_, source) => statedLogins(source),
};

function loginsIn(secret: string, source: LoginSource): readonly Login[] {
  const { passwordKey } = source.parameters;
  if (passwordKey) return [loginWithKey(secret, listItems(passwordKey), source)];
  const order = secret === source.secret ? orderWithStated(source) : SECRET_ORDER[source.protocol];
  return order.flatMap((kind) => LOGINS_BY_KIND[kind](secret, source));
}

/** Lists the possible logins, the preferred one first. The pod skips those of another user than the Plan names. */
export function loginsFor(source: LoginSource): readonly Login[] {
  const secrets = [...new Set([source.secret, source.workloadSecret || source.secret])];
  const logins = [...secrets.flatMap((secret) => loginsIn(secret, source)), loginWithoutKey(source)];
  return logins.filter(({ user, password }) => user.length > 0 && password.length > 0);
}
