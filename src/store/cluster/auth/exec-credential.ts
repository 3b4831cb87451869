import { isatty } from 'node:tty';
import { isObject } from '#core/object/canonical.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { ConnectionError, type Credentials } from '#store/cluster/http/connection.ts';
import { bearer } from '#store/cluster/http/header-text.ts';
import type { ConnectContext } from './connect-context.ts';
import type { Exec } from './kubeconfig-schema.ts';
import { runPlugin } from './run-plugin.ts';
import { checkKeyPair } from './tls-material.ts';

const VERSIONS = ['client.authentication.k8s.io/v1', 'client.authentication.k8s.io/v1beta1'];

const STDIN = 0;

/** Shows only the first word, because misplaced arguments may be secret. */
function plainName(command: string): string {
  const [first = ''] = command.split(/\s/, 1);
  return JSON.stringify(first === command ? command : `${first} …`);
}

function isInteractive({ interactiveMode }: Exec, what: string): boolean {
  const mode = interactiveMode ?? 'IfAvailable';
  if (mode === 'Always' && !isatty(STDIN)) {
    throw new ConnectionError(`${what} needs user input (interactiveMode: Always), but there is no terminal`);
  }
  return mode !== 'Never' && isatty(STDIN);
}

function textOf(value: unknown): string | undefined {
  return typeof value === 'string' && value !== '' ? value : undefined;
}

/** Validates the output as kubectl does. Returns an error message that never quotes the output. */
function readCredential(output: string, apiVersion: string, owner: string): Credentials | string {
  const answer = parseJson(output);
  if (!isObject(answer) || answer['kind'] !== 'ExecCredential') return 'printed no ExecCredential in JSON';
  if (answer['apiVersion'] !== apiVersion)
    return `printed an ExecCredential whose apiVersion is not ${apiVersion}`;
  const { status } = answer;
  if (!isObject(status)) return 'printed an ExecCredential without a status';
  const [token, cert, key] = ['token', 'clientCertificateData', 'clientKeyData'].map((name) =>
    textOf(status[name]),
  );
  if ((cert === undefined) !== (key === undefined)) return 'returned only one of client certificate and key';
  if (token === undefined && cert === undefined) return 'returned neither a token nor a client certificate';
  const expiry = textOf(status['expirationTimestamp']);
  const expires = expiry === undefined ? undefined : Date.parse(expiry);
  if (Number.isNaN(expires)) return 'returned an invalid expirationTimestamp';
  const tls = cert && key ? { cert: Buffer.from(cert), key: Buffer.from(key) } : {};
  checkKeyPair(tls, `the clientCertificateData of ${owner}`, `the clientKeyData of ${owner}`);
  const headers = token ? { Authorization: bearer(token, `the token from the plugin of ${owner}`) } : {};
  return { tls, headers, expires };
}

/**
 * Runs the credential plugin of a kubeconfig, by the protocol of client.authentication.k8s.io.
 * @param cluster passed to the plugin if `provideClusterInfo` is set
 * @throws ConnectionError
 */
export async function execCredential(
  exec: Exec,
  owner: string,
  cluster: object,
  context: ConnectContext,
): Promise<Credentials> {
  const { command, apiVersion } = exec;
  if (!command) throw new ConnectionError(`${owner} has an exec without a command`);
  const what = `the plugin ${plainName(command)} of ${owner}`;
  if (!apiVersion || !VERSIONS.includes(apiVersion)) {
    throw new ConnectionError(`${what} must have apiVersion ${VERSIONS.join(' or ')}`);
  }
  const interactive = isInteractive(exec, what);
  const spec = { interactive, ...(exec.provideClusterInfo ? { cluster } : {}) };
  const info = JSON.stringify({ apiVersion, kind: 'ExecCredential', spec });
  const output = await runPlugin({ ...exec, command, what, info, interactive }, context);
  const credential = readCredential(output, apiVersion, owner);
  if (typeof credential === 'string') throw new ConnectionError(`${what} ${credential}`);
  return credential;
}
