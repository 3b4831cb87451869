/** A real application that runs as a process, with a directory as its claim. It listens only on loopback. */

import { chmod, mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { CLAIM } from '#test/cluster/backups/guide.ts';
import { UNPRIVILEGED } from '#test/cluster/backups/services.ts';
import type { StartedProcess } from '#test/cluster/support/started-process.ts';
import { until } from '#test/cluster/support/until.ts';

export const USERS = ['alice', 'bob'];
export const passwordOf = (user: string) => `${user}-Passw0rd`;
export const basicAuth = (user: string) => `Basic ${btoa(`${user}:${passwordOf(user)}`)}`;
/** The content of an item, which any later reader can compute. */
export const contentOf = (user: string, title: string) => `${title} of ${user} `.repeat(500).trim();

/** What a user can do. Each call logs in with the password. */
export interface Client {
  readonly register: (user: string) => Promise<unknown>;
  readonly write: (user: string, title: string) => Promise<unknown>;
  /** Returns the titles of the user's items, and fails unless each has its content. */
  readonly read: (user: string) => Promise<string[]>;
}

/** Returns a function that sends a request, and fails for an error status. */
export function httpClient(port: number) {
  return async (
    method: string,
    path: string,
    authorization?: string,
    body?: object | string,
    headers = {},
  ) => {
    const isJson = body?.constructor === Object;
    const response = await fetch(`http://127.0.0.1:${port}${path}`, {
      method,
      headers: {
        ...(authorization && { authorization }),
        ...(isJson && { 'content-type': 'application/json' }),
        ...headers,
      },
      body: isJson ? JSON.stringify(body) : body,
    });
    const text = await response.text();
    if (!response.ok) throw new Error(`${method} ${path}: ${response.status} ${text}`);
    return response.headers.get('content-type')?.includes('json') ? JSON.parse(text) : text;
  };
}

/** The applications' user may be unable to enter the directory of the original. */
export async function readableCopy(original: string, resources): Promise<string> {
  const copy = join(await resources.directory(), 'program');
  await execa('cp', ['-alT', original, copy]).catch(() => execa('cp', ['-aT', original, copy]));
  return copy;
}

/** The arguments of `env` that run a program as the applications' user. */
export const asApplication = (home: string, ...words: string[]) => [
  ...['-i', '-C', home, 'PATH=/usr/bin:/bin', `HOME=${home}`, 'USER=nobody'],
  ...UNPRIVILEGED,
  ...words,
];

function manifestsOf(name: string, image: string) {
  const labels = { app: name };
  const claimName = `${name}-data`;
  const pod = {
    securityContext: { runAsUser: 65534, runAsGroup: 65534 },
    containers: [{ name, image, volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName } }],
  };
  const spec = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: pod } };
  return [
    { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name: claimName }, spec: CLAIM },
    { apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name }, spec },
  ];
}

interface Definition {
  readonly name: string;
  readonly image: string;
  /** Does what the image's entry point does, and returns the server's command. */
  readonly prepare: (data: string) => Promise<string[]>;
  readonly probe: () => Promise<unknown>;
}

export async function deployment({ name, image, prepare, probe }: Definition, resources) {
  const data = join(await resources.directory(), 'data');
  let running: StartedProcess | undefined;
  async function newVolume() {
    await rm(data, { recursive: true, force: true });
    await mkdir(data);
    await chmod(data, 0o777);
  }
  async function start() {
    running = await resources.start('env', asApplication(data, ...(await prepare(data))));
    const ask = async () => {
      if (!running.isRunning()) throw new Error(`${name} has ended: ${await running.log()}`);
      return probe().catch(() => undefined);
    };
    await until(`${name} answers`, ask, 180_000);
  }
  await newVolume();
  return { name, data, objects: manifestsOf(name, image), newVolume, start, stop: () => running?.stop() };
}
