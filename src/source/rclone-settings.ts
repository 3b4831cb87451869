/** Decides which keys of a namespace's Secret reach the rclone that runs on the user's machine. */
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { portForwardAdvice } from './port-forward.ts';
import {
  addressesOfSecret,
  namesOnlyServer,
  type Settings,
  serverOption,
  withoutLogin,
  wouldFindOwnLogin,
} from './rclone-login.ts';

/** How to reach one directory of a storage. */
export interface StorageAccess {
  /** An rclone path that ends with a slash. */
  readonly path: string;
  /** The keys of the storage's Secret, or undefined if the user has chosen the path. */
  readonly secret: Settings | undefined;
  /** Only a Backup names this bucket, and no BackupClass does. */
  readonly isUnknownBucket?: boolean | undefined;
  /** The store is `TYPE-NAME`, so the user's variables `RCLONE_TYPE_*` describe another one. */
  readonly isNamedStore?: boolean | undefined;
  readonly cwd: string;
  readonly env: Readonly<Record<string, string | undefined>>;
}

/** The options that only name a server or log in to it. Others can run a program, or use the caller's files or login. */
const SERVER_AND_LOGIN = new Set([
  ...['ENDPOINT', 'HOST', 'PORT', 'URL', 'REGION', 'VENDOR', 'TLS', 'EXPLICIT_TLS', 'HOST_KEY_ALGORITHMS'],
  ...['ACCOUNT', 'DOMAIN', 'TENANT', 'USER', 'USERNAME', 'CLIENT_ID'],
  ...['KEY', 'KEY_PEM', 'KEY_FILE_PASS', 'PASS', 'PASSWORD', 'CLIENT_SECRET', 'TOKEN', 'BEARER_TOKEN'],
  ...['SAS_URL', 'CONNECTION_STRING', 'SERVICE_ACCOUNT_CREDENTIALS'],
  ...['KEY_FILE_CONTENT', 'KNOWN_HOSTS_FILE_CONTENT', 'SERVICE_ACCOUNT_FILE_CONTENT'],
]);

function isAllowed(backend: string, option: string): boolean {
  if (backend === 's3') return /^(?!ENV_AUTH|PROFILE|SHARED_CREDENTIALS)[A-Z0-9_]+$/.test(option);
  return SERVER_AND_LOGIN.has(option);
}

/** As in the pods, the variable NAME_FILE_CONTENT gives the file for the setting NAME_FILE. */
async function withFiles(settings: Settings, directory: string): Promise<Settings> {
  const result: Record<string, string> = {};
  for (const [key, value] of Object.entries(settings)) {
    const name = /^(RCLONE_\w+_FILE)_CONTENT$/.exec(key)?.[1];
    if (name === undefined) {
      result[key] = value;
      continue;
    }
    if (value.trim() === '') continue;
    await mkdir(directory, { recursive: true });
    const path = join(directory, name);
    await writeFile(path, `${value}\n`, { mode: 0o600 });
    result[name] = path;
  }
  return result;
}

interface RcloneEnvironment {
  readonly env: Settings;
  /** What to add to an error of rclone, if it has reached the server. */
  readonly hints: readonly string[];
  /** What to add if it has not. */
  readonly portForward?: string;
}

/** rclone accepts these names too, but reads only the variables of the short ones. */
const SHORT_NAMES = new Map([
  ['googlecloudstorage', 'gcs'],
  ['oracleobjectstorage', 'oos'],
]);

function backendOf(path: string): string {
  const name = /^:(\w+):/.exec(path)?.[1] ?? '';
  return SHORT_NAMES.get(name) ?? name;
}

function prefixOf(backend: string): string {
  return `RCLONE_${backend.toUpperCase()}_`;
}

/** The variables of one back end, without their prefix. */
function optionsIn(env: Settings, backend: string): Settings {
  const prefix = prefixOf(backend);
  const entries = Object.entries(env).filter(([key]) => key.startsWith(prefix));
  return Object.fromEntries(entries.map(([key, value]) => [key.slice(prefix.length), value]));
}

function defaultSettings(): Settings {
  return { PATH: process.env['PATH'] ?? '', RCLONE_SFTP_SHELL_TYPE: 'none' };
}

interface SecretSettings {
  readonly ofSecret: Settings;
  /** The back end's keys that rclone must not get. */
  readonly ignored: readonly string[];
}

function checkSettings(backend: string, env: Settings, ignored: readonly string[]): void {
  if (backend === 's3') return;
  if (Object.keys(optionsIn(env, backend)).length === 0) {
    const wanted = ignored.length > 0 ? ignored.join(', ') : `${prefixOf(backend)}*`;
    throw new Error(
      `its Secret has no usable setting; set ${wanted} in your environment, or pass \`source\``,
    );
  }
  // Without this file, rclone accepts any server.
  if (backend === 'sftp' && !env['RCLONE_SFTP_KNOWN_HOSTS_FILE'])
    throw new Error(
      'its host key cannot be verified; add RCLONE_SFTP_KNOWN_HOSTS_FILE_CONTENT to its Secret',
    );
}

/** Says why rclone does not get the caller's login, and how to allow it. Undefined if it may have that login. */
function loginRestriction(
  { path, isUnknownBucket }: StorageAccess,
  ofSecret: Settings,
  own: Settings,
): string | undefined {
  const backend = backendOf(path);
  const ownOptions = optionsIn(own, backend);
  const addresses = addressesOfSecret(backend, optionsIn(ofSecret, backend), ownOptions);
  if (addresses.length > 0) {
    const variables = addresses.map((option) => prefixOf(backend) + option).join(' and ');
    return `your own login is never sent to an address from a Secret; to use that login, set ${variables} in your environment`;
  }
  const server = serverOption(backend);
  if (!isUnknownBucket || ownOptions[server]) return undefined;
  return `no BackupClass names this storage, so your own login is not used; to use it, set ${prefixOf(backend)}${server} in your environment, or pass \`source\``;
}

const PASS_SOURCE = 'pass `source` with an rclone path of your own';

/**
 * A named store gets its address and login only from its Secret. Suppose that RCLONE_S3_ENDPOINT names a forwarded port
 * of the store `s3`. With that variable, a deletion in `s3-offsite` would find no files, and remove only the Backup.
 */
function namedStoreEnvironment(
  backend: string,
  { ofSecret, ignored }: SecretSettings,
  own: Settings,
  directory: string,
): RcloneEnvironment {
  const prefix = prefixOf(backend);
  const options = optionsIn(ofSecret, backend);
  const rule = `a named store never gets your own login or your variables ${prefix}*; to use them, ${PASS_SOURCE}`;
  const hasLogin = Object.keys(options).some((option) => !namesOnlyServer(option));
  if (!hasLogin || wouldFindOwnLogin(backend, options))
    throw new Error(`its Secret has no login, and ${rule}`);
  const general = Object.entries(withoutLogin(own, prefix, directory)).filter(
    ([key]) => !key.toUpperCase().startsWith(prefix),
  );
  const env = { ...defaultSettings(), ...ofSecret, ...Object.fromEntries(general) };
  checkSettings(backend, env, ignored);

  const hints: string[] = [];
  if (ignored.length > 0) hints.push(`the Secret's ${ignored.join(', ')} cannot be used on your machine`);
  if (ignored.length > 0 || Object.keys(optionsIn(own, backend)).length > 0) hints.push(rule);
  const portForward = `if only the cluster reaches this server, forward its port, and ${PASS_SOURCE}`;
  return { env, hints, portForward };
}

/**
 * Puts the user's own variables over the allowed keys of the Secret. Throws if the back end lacks its settings.
 * @param directory private, for the files that settings contain
 */
export async function rcloneEnvironment(
  access: StorageAccess,
  directory: string,
): Promise<RcloneEnvironment> {
  const defaults = defaultSettings();
  const defined = Object.entries(access.env).filter(([, value]) => value !== undefined);
  const own = await withFiles(Object.fromEntries(defined) as Settings, join(directory, 'own'));
  if (access.secret === undefined) return { env: { ...defaults, ...own }, hints: [] };

  const backend = backendOf(access.path);
  const prefix = prefixOf(backend);
  const offered = Object.entries(access.secret).filter(([key]) => key.startsWith(prefix));
  const allowed = offered.filter(([key]) => isAllowed(backend, key.slice(prefix.length)));
  const ignored = offered.filter((one) => !allowed.includes(one)).map(([key]) => key);
  const ofSecret = await withFiles(Object.fromEntries(allowed), join(directory, 'secret'));
  if (access.isNamedStore) return namedStoreEnvironment(backend, { ofSecret, ignored }, own, directory);
  checkSettings(backend, { ...defaults, ...ofSecret, ...own }, ignored);

  const restriction = loginRestriction(access, ofSecret, own);
  if (restriction && wouldFindOwnLogin(backend, optionsIn(ofSecret, backend)))
    throw new Error(`its Secret has no login, and ${restriction}`);
  const passed = restriction ? withoutLogin(own, prefix, directory) : own;
  const env = { ...defaults, ...ofSecret, ...passed };

  const hints: string[] = [];
  const unset = ignored.filter((key) => own[key] === undefined);
  if (unset.length > 0) hints.push(`the Secret's ${unset.join(', ')} can only be set in your environment`);
  const isWithheld = Object.keys(own).some((key) => key.startsWith('RCLONE_') && !(key in passed));
  if (restriction && (isWithheld || unset.length > 0)) hints.push(restriction);
  return { env, hints, portForward: portForwardAdvice(backend, prefix, env) };
}
