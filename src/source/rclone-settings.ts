/** Decides which keys of a namespace's Secret reach the rclone that runs on the user's machine. */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';

export type Settings = Readonly<Record<string, string>>;

/** How to reach one directory of a storage. */
export interface StorageAccess {
  /** An rclone path that ends with a slash. */
  readonly path: string;
  /** The keys of the storage's Secret, or undefined if the user has chosen the path. */
  readonly secret: Settings | undefined;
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
  if (backend === 's3') return !/^(ENV_AUTH|PROFILE|SHARED_CREDENTIALS)/.test(option);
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
    const path = join(directory, name);
    await writeFile(path, `${value}\n`, { mode: 0o600 });
    result[name] = path;
  }
  return result;
}

interface RcloneEnvironment {
  readonly env: Settings;
  /** The settings of this back end that the Secret may not supply. */
  readonly ignored: readonly string[];
}

function checkSettings(backend: string, prefix: string, { env, ignored }: RcloneEnvironment): void {
  if (backend === 's3') return;
  if (!Object.keys(env).some((key) => key.startsWith(prefix))) {
    const wanted = ignored.length > 0 ? ignored.join(', ') : `${prefix}*`;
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

/**
 * Puts the user's own variables over the allowed keys of the Secret. Throws if the back end lacks its settings.
 * @param directory private, for the files that settings contain
 */
export async function rcloneEnvironment(
  path: string,
  secret: Settings | undefined,
  own: Readonly<Record<string, string | undefined>>,
  directory: string,
): Promise<RcloneEnvironment> {
  const backend = /^:(\w+):/.exec(path)?.[1] ?? '';
  const prefix = `RCLONE_${backend.toUpperCase()}_`;
  const offered = Object.entries(secret ?? {}).filter(([key]) => key.startsWith(prefix));
  const allowed = offered.filter(([key]) => isAllowed(backend, key.slice(prefix.length)));
  const ignored = offered.filter((one) => !allowed.includes(one)).map(([key]) => key);
  const defined = Object.entries(own).filter(([, value]) => value !== undefined);
  const env: Record<string, string> = {
    PATH: process.env['PATH'] ?? '',
    RCLONE_SFTP_SHELL_TYPE: 'none',

    ...(await withFiles(Object.fromEntries(allowed), directory)),
    ...(await withFiles(Object.fromEntries(defined) as Settings, directory)),
  };
  if (secret === undefined) return { env, ignored };
  // Without a key or password, rclone would log in to the Secret's host with the user's SSH agent.
  if (env['RCLONE_SFTP_KEY_USE_AGENT'] === undefined) delete env['SSH_AUTH_SOCK'];
  checkSettings(backend, prefix, { env, ignored });
  return { env, ignored };
}
