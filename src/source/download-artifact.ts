/** Fetches, verifies and decrypts a dump, as the chart's storage/download.sh does in a pod. */
import { createHash } from 'node:crypto';
import { lstat, mkdtemp, rename, rm, stat, writeFile } from 'node:fs/promises';
import { dirname, join, resolve } from 'node:path';
import { type Rclone, runRclone, streamFile, withRclone } from './rclone.ts';
import type { StorageAccess } from './rclone-settings.ts';

export interface ArtifactDownload {
  readonly access: StorageAccess;
  readonly file: string;
  /** The checksum of the artifact before decryption. */
  readonly checksum: string;
  /** An absolute path. */
  readonly target: string;
  /** Called only for an encrypted artifact. `advice` is for the case that none decrypts it. */
  readonly passphrases: () => Promise<{ readonly values: readonly string[]; readonly advice: string }>;
  readonly onProgress: (bytes: number) => void;
  readonly isStopped: () => boolean;
}

export interface DownloadedDump {
  readonly sizeBytes: number;
  readonly wasEncrypted: boolean;
  /** The dump's first bytes, which show its format. */
  readonly head: string;
}

const ENCRYPTED = 'RCLONE\0\0';
/** The encryption header and the first block, which is authenticated by itself. */
const FIRST_BLOCK = 65_584;
const CRYPT = ':crypt,remote=.,filename_encryption=off,suffix=none:';
const PRIVATE = { mode: 0o600, flag: 'wx', flush: true } as const;

function existsError(path: string): Error {
  return new Error(`${path} already exists; move it, or choose another path with \`to\``);
}

/** Returns the absolute path of a new file. If `to` is a directory, the file gets `name`. */
export async function freeTarget(cwd: string, to: string, name: string): Promise<string> {
  const isDirectory = async (path: string): Promise<boolean> =>
    (await stat(path).catch(() => undefined))?.isDirectory() === true;
  const given = resolve(cwd, to);
  const target = to.endsWith('/') || (await isDirectory(given)) ? join(given, name) : given;
  if (!(await isDirectory(dirname(target))))
    throw new Error(`the directory ${dirname(target)} does not exist; create it first`);
  if (await lstat(target).catch(() => undefined)) throw existsError(target);
  return target;
}

/** Finds the passphrase of the file `head`. The user's own RCLONE_CRYPT_* variables must not weaken the check. */
async function findCrypt({ passphrases }: ArtifactDownload, storage: Rclone, cwd: string): Promise<Rclone> {
  const others = Object.entries(storage.env).filter(([name]) => !name.startsWith('RCLONE_'));
  const env = { ...Object.fromEntries(others), RCLONE_CONFIG: '' };
  const { values, advice } = await passphrases();
  for (const passphrase of values) {
    const obscured = await runRclone({ cwd, env }, ['obscure', '-'], `${passphrase}\n`);
    const crypt = { cwd, env: { ...env, RCLONE_CRYPT_PASSWORD: obscured.toString().trim() } };
    const decrypted = await runRclone(crypt, ['cat', `${CRYPT}head`]).catch(() => undefined);
    if (decrypted !== undefined) return crypt;
  }
  throw new Error(advice);
}

async function* verified(
  chunks: AsyncIterable<Uint8Array>,
  { checksum, onProgress }: ArtifactDownload,
): AsyncGenerator<Uint8Array> {
  const hash = createHash('sha256');
  let bytes = 0;
  for await (const chunk of chunks) {
    hash.update(chunk);
    bytes += chunk.length;
    onProgress(bytes);
    yield chunk;
  }
  if (`sha256:${hash.digest('hex')}` !== checksum)
    throw new Error(
      'its artifact does not match its checksum: it was damaged or overwritten; use another Backup',
    );
}

/** Leaves the file `dump` in the directory. A missing passphrase shows before the long transfer. */
async function fetchInto(
  directory: string,
  download: ArtifactDownload,
  rclone: Rclone,
  signal: AbortSignal,
): Promise<DownloadedDump> {
  const path = download.access.path + download.file;
  const dump = join(directory, 'dump');
  const firstBlock = await runRclone(rclone, ['cat', `--count=${FIRST_BLOCK}`, '--', path]);
  await writeFile(join(directory, 'head'), firstBlock);
  const wasEncrypted = firstBlock.toString('latin1').startsWith(ENCRYPTED);
  const crypt = wasEncrypted ? await findCrypt(download, rclone, directory) : undefined;
  const stored = verified(streamFile(rclone, path, signal), download);
  await writeFile(crypt ? join(directory, 'stored') : dump, stored, PRIVATE);
  if (crypt) await writeFile(dump, streamFile(crypt, `${CRYPT}stored`, signal), PRIVATE);
  const head = crypt ? await runRclone(crypt, ['cat', `${CRYPT}head`]) : firstBlock;
  const { size } = await stat(dump);
  return { sizeBytes: size, wasEncrypted, head: head.toString('latin1') };
}

/** A rename would replace a file that has appeared meanwhile, and not every file system has hard links. */
async function publish(dump: string, target: string): Promise<void> {
  await writeFile(target, '', PRIVATE).catch((error: NodeJS.ErrnoException) => {
    throw error.code === 'EEXIST' ? existsError(target) : error;
  });
  await rename(dump, target).catch(async (error: Error) => {
    await rm(target);
    throw error;
  });
}

/** Writes the whole dump or nothing. Throws an error that gives the cause. */
export async function downloadArtifact(download: ArtifactDownload): Promise<DownloadedDump> {
  const stop = new AbortController();
  const poll = (): void => {
    if (download.isStopped()) stop.abort();
  };
  // Until the first poll, a signal ends the process without any clean-up.
  poll();
  const directory = await mkdtemp(join(dirname(download.target), '.minutehand-download-'));
  const timer = setInterval(poll, 100);
  try {
    const dump = await withRclone(download.access, (rclone) =>
      fetchInto(directory, download, rclone, stop.signal),
    );
    await publish(join(directory, 'dump'), download.target);
    return dump;
  } finally {
    clearInterval(timer);
    await rm(directory, { recursive: true, force: true });
  }
}
