import { mkdtemp, readdir, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as z from 'zod/mini';
import { runProgram } from './run-program.ts';

/** The files of one directory, by name. Only records and checksum files have their text. */
export type StoredFiles = ReadonlyMap<
  string,
  { readonly sizeBytes: number; readonly text?: string | undefined }
>;

const Listing = z.array(z.object({ Name: z.string(), Size: z.number() }));
const LIMITS = { timeoutMs: 600_000, mostBytes: 256 * 1024 * 1024 };
const FLAGS = ['--retries=1', '--low-level-retries=3', '--contimeout=10s', '--use-server-modtime', '--quiet'];
/** rclone would compare each file with its ETag, which is not an MD5 sum in a bucket that KMS encrypts. */
const RECORDS = ['--include=/*.{json,sha256}', '--max-size=64K', '--transfers=16', '--ignore-checksum'];

/** Allows only S3 account settings from a Secret, so that it cannot run programs or select the caller's credentials. */
function isStorageSetting([key]: readonly [string, string]): boolean {
  return /^RCLONE_S3_(?!ENV_AUTH|PROFILE|SHARED_CREDENTIALS)/.test(key);
}

/** Reads a directory with rclone. Throws an error that gives the cause. */
export async function readBackupStorage(
  path: string,
  secret: Readonly<Record<string, string>>,
  { cwd, env: own }: { readonly cwd: string; readonly env: Readonly<Record<string, string | undefined>> },
): Promise<StoredFiles> {
  const env = Object.fromEntries([
    ['PATH', process.env['PATH']],
    ...Object.entries(secret).filter(isStorageSetting),
    ...Object.entries(own).filter(([, value]) => value !== undefined),
  ]);
  async function rclone(...args: readonly string[]): Promise<string> {
    const end = await runProgram('rclone', [...FLAGS, ...args], { ...LIMITS, cwd, env, extendEnv: false });
    if (end.ok) return new TextDecoder().decode(end.stdout);
    if (end.reason === 'absent')
      throw new Error('rclone is not on the PATH; install it from https://rclone.org');
    const last = new TextDecoder().decode(end.stderr).trim().split('\n').at(-1);
    throw new Error(last?.replace(/^[\d/: ]+(NOTICE: )?/, '') || end.message);
  }
  const files = Listing.parse(
    JSON.parse(await rclone('lsjson', '--files-only', '--no-modtime', '--no-mimetype', '--', path)),
  );
  const copy = await mkdtemp(join(tmpdir(), 'minutehand-records-'));
  try {
    await rclone('copy', ...RECORDS, '--', path, copy);
    const texts = new Map<string, string>();
    for (const name of await readdir(copy)) texts.set(name, await readFile(join(copy, name), 'utf8'));
    return new Map(files.map(({ Name, Size }) => [Name, { sizeBytes: Size, text: texts.get(Name) }]));
  } finally {
    await rm(copy, { recursive: true, force: true });
  }
}
