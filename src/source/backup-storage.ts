import { mkdir, readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import * as z from 'zod/mini';
import { maskText, newMask } from '#core/mask/mask.ts';
import { decodeText } from '#core/text/decode-text.ts';
import { type Rclone, runRclone, withRclone } from './rclone.ts';
import type { StorageAccess } from './rclone-settings.ts';

/** The files of one directory, by name. Only records and checksum files have their text, or else an error. */
export type StoredFiles = ReadonlyMap<
  string,
  { readonly sizeBytes: number; readonly text?: string | undefined; readonly error?: string }
>;

const Listing = z.array(z.object({ Name: z.string(), Size: z.number() }));
/** rclone would compare each file with its ETag, which is not an MD5 sum in a bucket that KMS encrypts. */
const RECORDS = ['--include=/*.{json,sha256}', '--max-size=64K', '--transfers=16', '--ignore-checksum'];

const NOT_FOUND = /directory not found$/;

/** A file server has no directory for a namespace before its first backup. The one above must exist. */
async function listFiles(rclone: Rclone, path: string): Promise<z.infer<typeof Listing>> {
  try {
    const text = await runRclone(rclone, [
      'lsjson',
      '--files-only',
      '--no-modtime',
      '--no-mimetype',
      '--',
      path,
    ]);
    return Listing.parse(JSON.parse(text.toString()));
  } catch (error) {
    const parent = /^(:.*\/)[^/]+\/$/.exec(path)?.[1];
    if (parent === undefined || !NOT_FOUND.test((error as Error).message)) throw error;
    await runRclone(rclone, ['lsf', '--dirs-only', '--', parent]);
    return [];
  }
}

async function readFiles(rclone: Rclone, path: string, copy: string): Promise<StoredFiles> {
  const files = await listFiles(rclone, path);
  if (files.length === 0) return new Map();
  // rclone continues after a file that it cannot read, such as one in an archive tier.
  const failure = await runRclone(rclone, ['copy', ...RECORDS, '--', path, copy]).then(
    () => undefined,
    (error: Error) => error,
  );
  const texts = new Map<string, string>();
  for (const name of await readdir(copy)) texts.set(name, decodeText(await readFile(join(copy, name))));
  if (failure && texts.size === 0) throw failure;
  const error =
    failure &&
    maskText(failure.message.replace(/^Failed to copy( with .*?last error was)?: /, ''), newMask());
  return new Map(
    files.map(({ Name, Size }) => {
      const text = texts.get(Name);
      return [Name, { sizeBytes: Size, text, ...(error && text === undefined && { error }) }];
    }),
  );
}

/** Reads a directory with its records. Throws an error that gives the cause. */
export function readBackupStorage(
  path: string,
  secret: StorageAccess['secret'],
  others: Omit<StorageAccess, 'path' | 'secret'>,
): Promise<StoredFiles> {
  return withRclone({ ...others, path, secret }, async (rclone, temporary) => {
    const copy = join(temporary, 'records');
    await mkdir(copy);
    return readFiles(rclone, path, copy);
  });
}

/** A listed directory. rclone reads a missing object as an empty one, so only a listing shows what exists. */
export interface StorageDirectory {
  readonly access: StorageAccess;
  readonly sizes: ReadonlyMap<string, number>;
  /** Returns undefined for a file that was not listed. */
  readonly readText: (file: string) => Promise<string | undefined>;
  readonly remove: (file: string) => Promise<unknown>;
  readonly listAgain: () => Promise<StorageDirectory>;
}

export async function openStorageDirectory(access: StorageAccess): Promise<StorageDirectory> {
  const files = await withRclone(access, (rclone) => listFiles(rclone, access.path));
  const sizes = new Map(files.map(({ Name, Size }) => [Name, Size]));
  const run = (verb: string, file: string): Promise<Buffer> =>
    withRclone(access, (rclone) => runRclone(rclone, [verb, '--', access.path + file]));
  return {
    access,
    sizes,
    readText: async (file) => (sizes.has(file) ? String(await run('cat', file)) : undefined),
    remove: (file) => run('deletefile', file),
    listAgain: () => openStorageDirectory(access),
  };
}
