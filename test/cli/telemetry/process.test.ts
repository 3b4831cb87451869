import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { makeTickDirectory, NOW_FLAG } from './ticking.ts';

const MAIN = sharedBundle();

interface Ended {
  readonly code: number | null;
  readonly signal: string | null;
  readonly stdout: string;
  readonly stderr: string;
}

async function start(more: readonly string[], preload: readonly string[] = []) {
  const cwd = await makeTickDirectory();
  const argv = [...preload, MAIN, 'reconcile', '-f', 'in', '--state', 'state', ...NOW_FLAG, ...more];
  const child = spawn(process.execPath, argv, { cwd, env: { PATH: process.env['PATH'] } });
  const text = { stdout: '', stderr: '' };
  child.stdout.on('data', (piece) => {
    text.stdout += piece;
  });
  child.stderr.on('data', (piece) => {
    text.stderr += piece;
  });
  const ended = once(child, 'close').then(([code, signal]): Ended => ({ code, signal, ...text }));
  return { child, ended };
}

// These tests pass by terminating: a process that waited for such a receiver would hang forever.

test("the process exits with the tick's code even if a receiver hangs", async () => {
  const { url } = await startReceiver('hang');
  const { ended } = await start(['--pushgateway', url, '--ping-fail', url, '--fail-on', 'invalid']);
  const { code, stdout, stderr } = await ended;
  expect(code).toBe(3);
  expect(stdout).toMatch(/changes applied\.\n.*not to a cluster\.\n$/);
  expect(stderr.match(/no response within 2 s\n/g)).toHaveLength(2);
});

test('SIGTERM during a push cancels it immediately', async () => {
  const { url, received } = await startReceiver('hang');
  const { child, ended } = await start(['--ping', url]);
  while (received.length === 0) await new Promise((done) => setTimeout(done, 5));
  child.kill('SIGTERM');
  const { code, stdout, stderr } = await ended;
  expect(code).toBe(0);
  expect(stdout).toMatch(/changes applied\.\n.*not to a cluster\.\n$/);
  expect(stderr).toContain('could not be sent: cancelled before a response arrived\n');
});

/** Simulates a DNS lookup that never completes and cannot be cancelled. */
const HANGING_LOOKUP = `
  import dns from 'node:dns';
  dns.lookup = () => { setInterval(() => {}, 1e6); };
`;

test('the process exits even if a DNS lookup hangs', async () => {
  const preload = ['--import', `data:text/javascript,${encodeURIComponent(HANGING_LOOKUP)}`];
  const { ended } = await start(['--ping', 'http://ping.invalid/'], preload);
  const { code, stdout, stderr } = await ended;
  expect(code).toBe(0);
  expect(stdout).toMatch(/changes applied\.\n.*not to a cluster\.\n$/);
  expect(stderr).toContain('the ping to ping.invalid could not be sent: no response within 2 s\n');
});

test('a process in a pod logs JSON by default', async () => {
  const cwd = await makeTickDirectory();
  const argv = [MAIN, 'reconcile', '-f', 'in', '--state', join(cwd, 'state'), ...NOW_FLAG];
  const child = spawn(process.execPath, argv, {
    cwd,
    env: { PATH: process.env['PATH'], KUBERNETES_SERVICE_HOST: '10.0.0.1', KUBERNETES_SERVICE_PORT: '443' },
  });
  let stdout = '';
  child.stdout.on('data', (piece) => {
    stdout += piece;
  });
  const [code] = await once(child, 'close');
  expect(code).toBe(0);
  const lines = stdout.trimEnd().split('\n');
  expect(lines.map((line) => JSON.parse(line).type).at(-1)).toBe('tick');
});
