import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setTimeout as sleep } from 'node:timers/promises';
import { onTestFinished } from 'vitest';
import { deadAddress } from './receiver.ts';

export const PUSHGATEWAY = 'prometheus-pushgateway';

async function isReady(url: string): Promise<boolean> {
  try {
    return (await fetch(`${url}/-/ready`)).ok;
  } catch {
    return false;
  }
}

/** Runs a Pushgateway or Prometheus on loopback until the test ends. Returns its URL. */
export async function startMetricsServer(program: string, ...flags: string[]): Promise<string> {
  const url = await deadAddress();
  const child = spawn(program, [`--web.listen-address=${new URL(url).host}`, ...flags], { stdio: 'ignore' });
  onTestFinished(async () => {
    child.kill('SIGKILL');
    await once(child, 'close');
  });
  while (!(await isReady(url))) {
    if (child.exitCode !== null) throw new Error(`${program} ended with ${child.exitCode}`);
    await sleep(50);
  }
  return url;
}
