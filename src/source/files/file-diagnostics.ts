import type { Diagnostic } from '#core/model/diagnostic.ts';
import { PIPE_HINT } from '#core/object/placeholder.ts';

const EXPLANATIONS: Readonly<Record<string, readonly [reason: string, remedy?: string]>> = {
  ENOENT: ['does not exist', 'check the path; relative paths start at the working directory'],
  EACCES: ['cannot be read: permission denied', 'grant this user read permission'],
  EPERM: ['cannot be read: permission denied', 'grant this user read permission'],
  ELOOP: ['is a symbolic link loop', 'specify the target file'],
  ENOTDIR: ['has a parent that is not a directory', 'check the path: one of its components is a file'],
  EISDIR: ['is a directory'],
  ENAMETOOLONG: ['exceeds the maximum name length', 'shorten the path'],
  EMFILE: ['could not be opened: too many open files', 'raise the limit of open files (ulimit -n)'],
  EFTYPE: ['is not a regular file'],
  EFBIG: ['is too large'],
  ESUBMODULE: [
    'is a submodule: its files are in another repository',
    'specify directories outside the submodule, or compare checked-out directories',
  ],
};

/** Returns the system error code, or else the whole error as a string. */
function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string'
    ? error.code
    : String(error);
}

function patternOrUrlFix(shown: string, code: string): string | undefined {
  if (code === 'ENOENT' && shown.includes('*'))
    return 'remove the quotes so that the shell expands the pattern, or specify the directory with -R';
  if (!/^https?:\/\//.test(shown)) return undefined;
  return `URLs are not supported; use \`curl -sSfL ${shown} ${PIPE_HINT}\``;
}

function diagnosticOf(shown: string, code: string, remedy?: string): Diagnostic {
  const [reason, usual] = EXPLANATIONS[code] ?? [`cannot be read (${code})`];
  const why = 'its objects are unknown, so missing objects are not treated as removed';
  const fix =
    patternOrUrlFix(shown, code) ?? remedy ?? usual ?? 'check the file, and the volume that it is on';
  return { code: 'FileUnreadable', severity: 'error', what: `${shown} ${reason}`, why, fix };
}

/** Converts a file system error to a diagnostic. */
export function unreadable(shown: string, error: unknown): Diagnostic {
  return diagnosticOf(shown, codeOf(error));
}

/** @param remedy the fix, unless the path looks like a glob or URL */
export function missingPathDiagnostic(shown: string, remedy?: string): Diagnostic {
  return diagnosticOf(shown, 'ENOENT', remedy);
}

/** Distinguishes a missing path from an unreadable one. */
export function isNotFoundError(error: unknown): boolean {
  return ['ENOENT', 'ENOTDIR'].includes(codeOf(error));
}

export function isTooLargeError(error: unknown): boolean {
  return codeOf(error) === 'EFBIG';
}
