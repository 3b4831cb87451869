import { statSync } from 'node:fs';
import { readFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { renderJson } from '#backups/driver/templates/render-template.ts';
import type { Io } from '#cli/io.ts';
import { runCli } from '#cli/run.ts';
import { sendPush } from '#net/push.ts';
import { openCluster } from '#store/cluster/open-cluster.ts';
import { newLockHolderId } from '#store/directory/files/holder.ts';
import { writeFileAtomically } from '#store/directory/files/write-whole-file.ts';
import { openDirectoryStore } from '#store/directory/open-directory-store.ts';
import { REGISTRY } from './registry.ts';

export interface CliResult {
  readonly code: number;
  readonly stdout: string;
  readonly stderr: string;
}

export type CliOverrides = Partial<Omit<Io, 'stdout' | 'stderr'>> & {
  readonly stdin?: string;
  readonly terminal?: { readonly stdout?: boolean; readonly stderr?: boolean; readonly columns?: number };
};

const ROOT = resolve(import.meta.dirname, '..', '..');

/** Runs a command in this process on real files. The working directory defaults to the repository root. */
export async function runMinutehand(argv: readonly string[], world: CliOverrides = {}): Promise<CliResult> {
  const { stdin, terminal = {}, ...given } = world;
  const text = { stdout: '', stderr: '' };
  const cwd = given.cwd ?? ROOT;
  const output = (name: 'stdout' | 'stderr'): Io['stdout'] => ({
    write: (piece) => {
      text[name] += piece;
    },
    isTerminal: terminal[name] === true,
    ...(terminal.columns === undefined ? {} : { columns: terminal.columns }),
  });
  const io: Io = {
    ...REGISTRY,
    stdout: output('stdout'),
    stderr: output('stderr'),
    env: {},
    // A path below a file cannot be written, so nothing is cached in the fixtures.
    cacheDir: resolve(`${cwd}/`.startsWith(`${ROOT}/`) ? import.meta.filename : cwd, '.cache'),
    cwd,
    runtime: {
      node: process.versions.node,
      timeZoneData: process.versions['tz'] ?? '',
      platform: 'test/none',
    },
    clock: Date.now,
    isStopped: () => false,
    readStdin: async () => new TextEncoder().encode(stdin ?? ''),
    readText: (path) => readFile(resolve(cwd, path), 'utf8'),
    writeText: (path, text) => writeFileAtomically(resolve(cwd, path), text),
    isDirectory: async (path) =>
      statSync(resolve(cwd, path), { throwIfNoEntry: false })?.isDirectory() === true,
    renderJson,
    holder: async () => newLockHolderId(),
    openCluster: (request) => openCluster(request, { env: given.env ?? {}, clock: Date.now }),
    openStore: (request) =>
      openDirectoryStore({ ...request, cwd, holder: newLockHolderId(), clock: Date.now }),
    push: (request) => sendPush(request, new AbortController().signal, given.env),
    ...given,
  };
  const code = await runCli(argv, io);
  return { code, ...text };
}

/** Removes the note that names the source of the configuration, which commands on a cluster print. */
export function withoutSource(stderr: string): string {
  return stderr.replace(/^note: using the (default )?configuration.*\n/m, '');
}
