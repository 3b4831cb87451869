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

interface Explanation {
  readonly cause: string;
  readonly fix: string;
}

const EXPLANATIONS: ReadonlyMap<string, Explanation> = new Map([
  [
    'ENOSPC',
    {
      cause: 'the volume is full',
      fix: 'free space on the volume, or choose another directory with --state',
    },
  ],
  [
    'EDQUOT',
    { cause: 'the disk quota is used up', fix: 'raise the quota, or choose another directory with --state' },
  ],
  [
    'EROFS',
    {
      cause: 'the file system is read-only',
      fix: 'mount it writable, or choose another directory with --state',
    },
  ],
  [
    'EACCES',
    { cause: 'permission denied', fix: 'give this user read and write access to the whole state directory' },
  ],
  [
    'EPERM',
    {
      cause: 'the operation is not permitted',
      fix: 'give this user read and write access to the whole state directory; the volume must support hard links',
    },
  ],
  [
    'EMFILE',
    { cause: 'this process has too many open files', fix: 'raise the limit of open files (ulimit -n)' },
  ],
  [
    'ENFILE',
    { cause: 'the machine has too many open files', fix: 'raise the limit of open files of the machine' },
  ],
  [
    'ENOENT',
    {
      cause: 'it does not exist',
      fix: 'check whether another process removes files from the state directory',
    },
  ],
  [
    'ENOTDIR',
    {
      cause: 'expected a directory but found a file',
      fix: 'pass a directory to --state, or move the file away',
    },
  ],
  ['EISDIR', { cause: 'expected a file but found a directory', fix: 'move that directory away' }],
  [
    'EFTYPE',
    {
      cause: 'it is a device, socket or named pipe, not a file',
      fix: 'remove it, and restore the file from a backup',
    },
  ],
  [
    'ENXIO',
    { cause: 'it is a socket or a device, not a file', fix: 'remove it, and restore the file from a backup' },
  ],
  ['EFBIG', { cause: 'it is larger than 16 MiB', fix: 'restore the file from a backup' }],
  ['ELOOP', { cause: 'it is a symbolic link loop', fix: 'restore the file from a backup' }],
  [
    'ENOLINK',
    {
      cause: 'it is a broken symbolic link',
      fix: 'restore the link target, or restore the file from a backup',
    },
  ],
  ['EEXIST', { cause: 'the path already exists', fix: 'move it away' }],
  ['EILSEQ', { cause: 'it is not UTF-8 text', fix: 'restore the file from a backup' }],
  ['EIO', { cause: 'the disk reports an error', fix: 'check the disk' }],
  [
    'ENOTSUP',
    {
      cause: 'the file system does not support it',
      fix: 'the state directory needs a file system with hard links',
    },
  ],
  [
    'EOPNOTSUPP',
    {
      cause: 'the file system does not support it',
      fix: 'the state directory needs a file system with hard links',
    },
  ],
]);

export function explainFileError(code: string): Explanation {
  return (
    EXPLANATIONS.get(code) ?? {
      cause: `system error ${code}`,
      fix: 'check the volume of the state directory',
    }
  );
}

const FORBIDDEN: ReadonlySet<string> = new Set(['EROFS', 'EACCES', 'EPERM']);

/** Whether the error persists until permissions are changed. */
export function isPermissionError(code: string): boolean {
  return FORBIDDEN.has(code);
}
