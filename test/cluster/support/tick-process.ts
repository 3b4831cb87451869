import { type ChildProcess, spawn } from 'node:child_process';
import type { Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { formatInstant, type Instant } from '#core/time/instant.ts';
import { type FaultProxy, nthWrite } from '#test/support/fault-proxy.ts';
import { preload, WITH_PEAK } from '#test/support/preload.ts';
import { until } from './until.ts';

/** The bundle and the settings with which ticks are started. */
export interface Ticker {
  readonly bundle: string;
  readonly kubeconfig: string;
  readonly config?: string;
  /** Default: reconcile. */
  readonly command?: string;
}

export interface Usage {
  /** Peak memory in megabytes. */
  readonly peak: number;
  /** CPU time in milliseconds, which depends little on other load. */
  readonly cpu: number;
}

export interface TickEnd {
  /** Undefined if a signal ended the process. */
  readonly code: number | undefined;
  readonly milliseconds: number;
  /** Undefined if the process was killed. */
  readonly usage: Usage | undefined;
  readonly stdout: string;
  readonly stderr: string;
}

export interface TickProcess {
  readonly ended: Promise<TickEnd>;
  /** Kills the process abruptly, as an eviction or node failure would. */
  kill(): void;
}

/** Makes the process report its resource usage on a normal exit. */
export const TELL_USAGE = preload(`${WITH_PEAK}
  process.on('exit', () => {
    const { userCPUTime, systemCPUTime } = process.resourceUsage();
    writeSync(3, JSON.stringify({ peak: peak() / 1024, cpu: (userCPUTime + systemCPUTime) / 1000 }));
  });
`);

function readUsage(told: string): Usage | undefined {
  return told === '' ? undefined : (JSON.parse(told) as Usage);
}

export async function endOf(child: ChildProcess, start: number): Promise<TickEnd> {
  const [stdin, out, error, told] = child.stdio;
  if (stdin !== null || out === null || error === null) throw new Error('a tick has other streams');
  const texts = Promise.all([text(out as Readable), text(error), text(told as Readable)]);
  const code = await new Promise<number | null>((resolve, reject) => {
    child.on('error', reject);
    child.on('exit', resolve);
  });
  const [stdout, stderr, usage] = await texts;
  return {
    code: code ?? undefined,
    milliseconds: performance.now() - start,
    usage: readUsage(usage),
    stdout,
    stderr,
  };
}

/** The flag of the image and the chart, and the heap that Node chooses under the chart's memory limit of 512 MiB. */
export const TICK_HEAP = ['--max-semi-space-size=4', '--max-old-space-size=256'];

/** Starts one tick as a child process. */
export function startTick(
  { bundle, kubeconfig, config, command = 'reconcile' }: Ticker,
  now: Instant,
  more: readonly string[] = [],
): TickProcess {
  const configured = config === undefined ? [] : ['--config', config];
  const flags = ['--kubeconfig', kubeconfig, ...configured, '--now', formatInstant(now), ...more];
  // The summary's pod is a copy of the tick's.
  const nodeFlags = ['reconcile', 'notify'].includes(command) ? TICK_HEAP : [];
  const start = performance.now();
  const child = spawn(process.execPath, [...nodeFlags, ...TELL_USAGE, bundle, command, ...flags], {
    env: { ...process.env, NO_COLOR: '1' },
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  return { ended: endOf(child, start), kill: () => void child.kill('SIGKILL') };
}

/** Sends SIGKILL once the server has applied the given write. Returns false if the tick made fewer writes. */
export async function killTick(
  ticker: Ticker,
  proxy: FaultProxy,
  now: Instant,
  write: number,
): Promise<boolean> {
  proxy.set([{ when: nthWrite(write), fault: { fault: 'hang', forwarded: true }, repeat: 'all' }]);
  const tick = startTick(ticker, now);
  let hasEnded = false;
  const ended = tick.ended.finally(() => {
    hasEnded = true;
  });
  await until('the write', () => hasEnded || proxy.met() > 0 || undefined);
  tick.kill();
  const { code } = await ended;
  await proxy.idle();
  proxy.set([]);
  return code === undefined;
}
