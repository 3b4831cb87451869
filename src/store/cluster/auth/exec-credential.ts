import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { kill } from 'node:process';
import { isatty } from 'node:tty';
import { isObject } from '#core/object/canonical.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { textAt } from '#core/object/value-at.ts';
import {
  bearer,
  type ConnectContext,
  ConnectionError,
  type Credentials,
} from '#store/cluster/http/connection.ts';
import type { Exec } from './kubeconfig-schema.ts';
import { checkKeyPair } from './tls-material.ts';
import { redactSecrets } from './without-secrets.ts';

interface Plugin extends Exec {
  readonly command: string;
  /** The name used in messages. */
  readonly what: string;
  /** The value of KUBERNETES_EXEC_INFO. */
  readonly info: string;
  /** The plugin may read standard input. */
  readonly interactive: boolean;
}

/** The limit on a plugin's output, in characters. Credentials are much shorter. */
const MAX_OUTPUT = 1024 * 1024;

const RELAY_MS = 2000;
const [STDIN, STDERR] = [0, 2];

function describeStartError({ code }: NodeJS.ErrnoException, { command, installHint }: Plugin): string {
  if (code !== 'ENOENT') return code === 'EACCES' ? 'is not executable' : `cannot be started (${code})`;
  const fix = /\s/.test(command) && 'put its arguments in args';
  return ['was not found', fix, installHint?.trim().replace(/\s+/g, ' ')].filter(Boolean).join('; ');
}

/** Kills the plugin's process group, or only the plugin if it shares the terminal. */
function killPlugin(child: ChildProcess, detached: boolean): void {
  try {
    if (detached && child.pid !== undefined) kill(-child.pid, 'SIGKILL');
    else child.kill('SIGKILL');
  } catch {
    child.kill('SIGKILL');
  }
  // Surviving grandchildren must not keep this process alive.
  child.stdout?.destroy();
  child.stderr?.destroy();
  child.unref();
}

/** Returns the plugin's standard output. With a user at the terminal, it shares stderr and has no timeout. */
function runPlugin(plugin: Plugin, { env, timeoutMs, stop, onPrompt }: ConnectContext): Promise<string> {
  const { command, args, what, info, interactive } = plugin;
  const detached = !interactive && !isatty(STDERR);
  const own = Object.fromEntries((plugin.env ?? []).map(({ name, value }) => [name, value]));
  const output = { stdout: '', stderr: '' };
  const redact = (text: string): string => redactSecrets(text, [output.stdout, ...Object.values(own)]);
  const { promise, resolve, reject } = Promise.withResolvers<string>();
  const fail = (problem: string): void => reject(new ConnectionError(`${what} ${problem}`));
  let child: ChildProcess | undefined;
  const abort = (problem: string): void => {
    if (child) killPlugin(child, detached);
    fail(problem);
  };
  const onStop = (): void => abort('was killed because Minutehand is shutting down');
  const onTimeout = (): void => abort(`returned no credentials within ${timeoutMs / 1000} s and was killed`);

  async function run(): Promise<void> {
    if (stop.aborted) return onStop();
    child = spawn(command, args ?? [], {
      env: { ...env, ...own, KUBERNETES_EXEC_INFO: info },
      stdio: [interactive ? 'inherit' : 'ignore', 'pipe', detached ? 'pipe' : 'inherit'],
      detached,
      windowsHide: true,
    });
    for (const name of ['stdout', 'stderr'] as const) {
      child[name]?.setEncoding('utf8').on('data', (part: string) => {
        output[name] += part;
        if (output[name].length > MAX_OUTPUT) abort('printed too much output and was killed');
      });
    }
    const [code, signal] = await once(child, 'close');
    if (code === 0) return resolve(output.stdout);
    const how = signal ? `was killed by ${signal}` : `failed with exit code ${code}`;
    fail(output.stderr.trim() ? `${how} and printed: ${redact(output.stderr)}` : how);
  }

  let relayed = 0;
  const relay = setInterval(() => {
    const lines = output.stderr.slice(relayed, output.stderr.lastIndexOf('\n') + 1);
    if (lines) onPrompt?.(`waiting for ${what}: ${redact(lines)}`);
    relayed += lines.length;
  }, RELAY_MS);
  const timer = detached ? setTimeout(onTimeout, timeoutMs) : undefined;
  stop.addEventListener('abort', onStop);
  run().catch((error) => fail(describeStartError(error, plugin)));
  return promise.finally(() => {
    clearTimeout(timer);
    clearInterval(relay);
    stop.removeEventListener('abort', onStop);
  });
}

const VERSIONS = ['client.authentication.k8s.io/v1', 'client.authentication.k8s.io/v1beta1'];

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

/** Validates the output as kubectl does. Returns an error message that never quotes the output. */
function readCredential(output: string, apiVersion: string, owner: string): Credentials | string {
  const answer = parseJson(output);
  if (!isObject(answer) || answer['kind'] !== 'ExecCredential') return 'printed no ExecCredential in JSON';
  if (answer['apiVersion'] !== apiVersion)
    return `printed an ExecCredential whose apiVersion is not ${apiVersion}`;
  const { status } = answer;
  if (!isObject(status)) return 'printed an ExecCredential without a status';
  const text = (name: string): string | undefined => textAt(status, name) || undefined;
  const [token, cert, key] = ['token', 'clientCertificateData', 'clientKeyData'].map(text);
  if ((cert === undefined) !== (key === undefined)) return 'returned only one of client certificate and key';
  if (token === undefined && cert === undefined) return 'returned neither a token nor a client certificate';
  const expiry = text('expirationTimestamp');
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
