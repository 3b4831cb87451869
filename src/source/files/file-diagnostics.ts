import type { Diagnostic } from '#core/model/diagnostic.ts';
import { PIPE_HINT } from '#core/object/piped-in.ts';
import type { Fault } from '#source/text/problem.ts';

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'does not exist',
  EACCES: 'cannot be read: permission denied',
  EPERM: 'cannot be read: permission denied',
  ELOOP: 'is a symbolic link loop',
  ENOTDIR: 'has a parent that is not a directory',
  EISDIR: 'is a directory',
  ENAMETOOLONG: 'exceeds the maximum name length',
  EMFILE: 'could not be opened: too many open files',
  EFTYPE: 'is not a regular file',
  EFBIG: 'is too large',
  ESUBMODULE: 'is a submodule: its files are in another repository',
};

/** Returns the system error code, or else the whole error as a string. */
function codeOf(error: unknown): string {
  return error instanceof Error && 'code' in error && typeof error.code === 'string'
    ? error.code
    : String(error);
}

const NOT_READ = 'its objects are unknown, so missing objects are not treated as removed';

const REMEDIES: Readonly<Record<string, string>> = {
  ENOENT: 'check the path; relative paths start at the working directory',
  EACCES: 'grant this user read permission',
  EPERM: 'grant this user read permission',
  ELOOP: 'specify the target file',
  ENOTDIR: 'check the path: one of its components is a file',
  ENAMETOOLONG: 'shorten the path',
  EMFILE: 'raise the limit of open files (ulimit -n)',
  ESUBMODULE: 'specify directories outside the submodule, or compare checked-out directories',
};

function fixFor(shown: string, code: string, remedy = REMEDIES[code]): string {
  if (code === 'ENOENT' && shown.includes('*')) {
    return 'remove the quotes so that the shell expands the pattern, or specify the directory with -R';
  }
  return /^https?:\/\//.test(shown)
    ? `URLs are not supported; use \`curl -sSfL ${shown} ${PIPE_HINT}\``
    : (remedy ?? 'check the file, and the volume that it is on');
}

/** Converts a file system error to a diagnostic. */
export function unreadable(shown: string, error: unknown): Diagnostic {
  const code = codeOf(error);
  const what = `${shown} ${REASONS[code] ?? `cannot be read (${code})`}`;
  return {
    code: 'FileUnreadable',
    severity: 'error',
    what,
    why: NOT_READ,
    fix: fixFor(shown, code),
  };
}

/** Distinguishes a missing path from an unreadable one. */
export function isNotFoundError(error: unknown): boolean {
  return ['ENOENT', 'ENOTDIR'].includes(codeOf(error));
}

/** @param remedy the fix, unless the path looks like a glob or URL */
export function missingPathDiagnostic(shown: string, remedy?: string): Diagnostic {
  const fix = fixFor(shown, 'ENOENT', remedy);
  return { code: 'FileUnreadable', severity: 'error', what: `${shown} does not exist`, why: NOT_READ, fix };
}

/** Without a line, the diagnostic has no position and its message names the file. */
export function fileDiagnostic(
  file: string,
  fault: Fault,
  severity: Diagnostic['severity'] = 'error',
  line?: number,
): Diagnostic {
  return { ...fault, severity, ...(line === undefined ? {} : { place: { file, line, column: 1 } }) };
}
