/**
 * Keeps the caller's login away from an address that the caller has not chosen. A tenant can write the storage's Secret,
 * and can choose a Backup's URI. The options here are named without the prefix `RCLONE_TYPE_`.
 */
import { join } from 'node:path';

export type Settings = Readonly<Record<string, string>>;

/** A Google service account names the server that issues its tokens. */
const ADDRESS = /(ENDPOINT|URL|HOST|PORT|CONNECTION_STRING)$|^SERVICE_ACCOUNT_/;

function isAddress(backend: string, option: string, value: string, own: Settings): boolean {
  if (value === '') return false;
  if (ADDRESS.test(option)) return true;
  // Without an endpoint, a region or an Azure account is part of the host's name.
  if (own['ENDPOINT']) return false;
  if (option === 'ACCOUNT') return backend.startsWith('azure');
  const isRegionOfAws = backend === 's3' && /^[a-z0-9-]+$/.test(value);
  return option === 'REGION' && !isRegionOfAws;
}

/** The option that names a back end's server. */
export function serverOption(backend: string): string {
  if (/^(sftp|ftp|smb)$/.test(backend)) return 'HOST';
  return /^(webdav|http|seafile)$/.test(backend) ? 'URL' : 'ENDPOINT';
}

/** The options by which the Secret decides where requests go, and which the caller has not replaced. */
export function addressesOfSecret(backend: string, secret: Settings, own: Settings): readonly string[] {
  return Object.entries(secret)
    .filter(([option, value]) => own[option] === undefined && isAddress(backend, option, value, own))
    .map(([option]) => option);
}

/** Any other option of the caller may be a login, or lead rclone to one. */
const WITHOUT_LOGIN = new Set([
  ...['ENDPOINT', 'HOST', 'PORT', 'URL', 'REGION', 'PROVIDER', 'VENDOR', 'FORCE_PATH_STYLE', 'SHELL_TYPE'],
  ...['TLS', 'EXPLICIT_TLS', 'NO_CHECK_CERTIFICATE', 'KNOWN_HOSTS_FILE', 'HOST_KEY_ALGORITHMS'],
  ...['HTTP_PROXY', 'SOCKS_PROXY', 'LIST_VERSION', 'VERSION_AT', 'REQUESTER_PAYS', 'HARD_DELETE'],
]);

/** Whether the option says only how to reach a server, and can be no login. */
export function namesOnlyServer(option: string): boolean {
  return WITHOUT_LOGIN.has(option);
}

const GLOBAL_LOGIN = /^RCLONE_(HEADER|CLIENT_|CONFIG|PASSWORD_COMMAND)/;
/** The variables with which rclone starts, and reaches the network. */
const SYSTEM =
  /^(PATH|PATHEXT|LD_LIBRARY_PATH|HOME|SYSTEMROOT|TMPDIR|TE?MP|TZ|XDG_\w+|\w+_PROXY|\w*SSL_CERT_\w+)$/;

function mayHoldLogin(variable: string, prefix: string): boolean {
  // Windows ignores the case of variables.
  const name = variable.toUpperCase();
  if (name.startsWith(prefix)) return !namesOnlyServer(name.slice(prefix.length));
  return name.startsWith('RCLONE_') ? GLOBAL_LOGIN.test(name) : !SYSTEM.test(name);
}

/** @param directory private and without credentials */
export function withoutLogin(env: Settings, prefix: string, directory: string): Settings {
  const kept = Object.entries(env).filter(([name]) => !mayHoldLogin(name, prefix));
  return {
    ...Object.fromEntries(kept),
    RCLONE_CONFIG: '',
    // After an invalid token, gcs looks for the machine's Google login. A missing file ends that search with an error.
    GOOGLE_APPLICATION_CREDENTIALS: join(directory, 'no-login'),
  };
}

/** The back ends that look for the machine's login unless they get one of these options. */
const LOGIN_OPTIONS = new Map<string, readonly string[]>([
  ['gcs', ['SERVICE_ACCOUNT_CREDENTIALS', 'SERVICE_ACCOUNT_FILE', 'TOKEN']],
  ['sftp', ['PASS', 'KEY_PEM', 'KEY_FILE']],
  ['oos', []],
]);

export function wouldFindOwnLogin(backend: string, secret: Settings): boolean {
  return LOGIN_OPTIONS.get(backend)?.every((option) => !secret[option]) ?? false;
}
