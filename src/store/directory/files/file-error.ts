import type { KubeObject } from '#core/object/object.ts';
import type { FailureKind, WriteFailure, WriteResult } from '#store/port.ts';

/** Returns the code of a file system error, such as `ENOENT`, or undefined for other errors. */
export function codeOf(error: unknown): string | undefined {
  if (!(error instanceof Error) || !('code' in error)) return undefined;
  return typeof error.code === 'string' ? error.code : undefined;
}

/** A `catch` handler that gives undefined for a missing file, and rethrows other errors. */
export function ignoreMissing(error: unknown): undefined {
  if (codeOf(error) !== 'ENOENT') throw error;
}

/** A `catch` handler that ignores file system errors, and rethrows other errors. */
export function ignoreFileError(error: unknown): undefined {
  if (codeOf(error) === undefined) throw error;
}

export function fileError(code: string, path: string): Error {
  return Object.assign(new Error(`${code}: ${path}`), { code, path });
}

const RESTORE = 'restore the file from a backup';
const GRANT_ACCESS = 'give this user read and write access to the whole state directory';
const NEEDS_LINKS = 'the state directory needs a file system with hard links';

const EXPLANATIONS: Readonly<Record<string, readonly [cause: string, fix: string]>> = {
  ENOSPC: ['the volume is full', 'free space on the volume, or choose another directory with --state'],
  EDQUOT: ['the disk quota is used up', 'raise the quota, or choose another directory with --state'],
  EROFS: ['the file system is read-only', 'mount it writable, or choose another directory with --state'],
  EACCES: ['permission denied', GRANT_ACCESS],
  EPERM: ['the operation is not permitted', `${GRANT_ACCESS}; the volume must support hard links`],
  EMFILE: ['this process has too many open files', 'raise the limit of open files (ulimit -n)'],
  ENFILE: ['the machine has too many open files', 'raise the limit of open files of the machine'],
  ENOENT: ['it does not exist', 'check whether another process removes files from the state directory'],
  ENOTDIR: ['expected a directory but found a file', 'pass a directory to --state, or move the file away'],
  EISDIR: ['expected a file but found a directory', 'move that directory away'],
  EFTYPE: ['it is a device, socket or named pipe, not a file', `remove it, and ${RESTORE}`],
  ENXIO: ['it is a socket or a device, not a file', `remove it, and ${RESTORE}`],
  EFBIG: ['it is larger than 16 MiB', RESTORE],
  ELOOP: ['it is a symbolic link loop', RESTORE],
  ENOLINK: ['it is a broken symbolic link', `restore the link target, or ${RESTORE}`],
  EEXIST: ['the path already exists', 'move it away'],
  EIO: ['the disk reports an error', 'check the disk'],
  ENOTSUP: ['the file system does not support it', NEEDS_LINKS],
  EOPNOTSUPP: ['the file system does not support it', NEEDS_LINKS],
};

export function explainFileError(code: string): { readonly cause: string; readonly fix: string } {
  const [cause, fix] = EXPLANATIONS[code] ?? [
    `system error ${code}`,
    'check the volume of the state directory',
  ];
  return { cause, fix };
}

function asSentence(text: string): string {
  const whole = text.charAt(0).toUpperCase() + text.slice(1);
  return whole.endsWith('.') ? whole : `${whole}.`;
}

/** Carries a `WriteFailure` up to the store's public methods. */
export class StoreFailure extends Error {
  readonly failure: WriteFailure;
  /** The message without the fix. */
  readonly what: string;
  /** Also included in the message. */
  readonly fix: string | undefined;
  /** The underlying file system error. */
  readonly reason: string;

  constructor(kind: FailureKind, what: string, fix?: string, reason = what) {
    super(fix === undefined ? what : `${what} ${asSentence(fix)}`);
    this.failure = { kind, message: this.message };
    this.what = what;
    this.fix = fix;
    this.reason = reason;
  }
}

type FileVerb = 'read' | 'write' | 'remove';

export function fileFailure(path: string, verb: FileVerb, code: string): StoreFailure {
  const { cause, fix } = explainFileError(code);
  // These errors persist until permissions are changed.
  const kind = ['EROFS', 'EACCES', 'EPERM'].includes(code) ? 'forbidden' : 'transient';
  return new StoreFailure(kind, `Cannot ${verb} ${path}: ${cause}.`, fix, cause);
}

/** Converts file system errors to a `StoreFailure` that names the file. */
export async function onFile<T>(path: string, verb: FileVerb, run: () => Promise<T>): Promise<T> {
  try {
    return await run();
  } catch (error) {
    const code = codeOf(error);
    if (code === undefined) throw error;
    throw fileFailure(path, verb, code);
  }
}

/** Returns the written object, or a `StoreFailure`, as a result. Rethrows other errors. */
export async function catchStoreFailure(run: () => Promise<KubeObject>): Promise<WriteResult> {
  try {
    return { ok: true, object: await run() };
  } catch (error) {
    if (error instanceof StoreFailure) return { ok: false, failure: error.failure };
    throw error;
  }
}
