import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { kill } from 'node:process';
import { isatty } from 'node:tty';
import { ConnectionError } from '#store/cluster/http/connection.ts';
import type { ConnectContext } from './connect-context.ts';
import type { Exec } from './kubeconfig-schema.ts';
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
const STDERR = 2;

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
export function runPlugin(
  plugin: Plugin,
  { env, timeoutMs, stop, onPrompt }: ConnectContext,
): Promise<string> {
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
