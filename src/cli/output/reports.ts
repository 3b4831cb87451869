import type { ReportRequest } from '#cli/args/report-flag.ts';
import type { Io } from '#cli/io.ts';
import { normalizedPath } from '#render/diagnostics/repository-path.ts';
import { escapeText } from '#render/text/escape-text.ts';

/** One lazy renderer per format. */
export type Renderers<Format extends string> = Readonly<Record<Format, () => string | Promise<string>>>;

const REASONS: Readonly<Record<string, string>> = {
  ENOENT: 'its directory does not exist',
  ENOTDIR: 'part of the path is not a directory',
  EACCES: 'permission denied',
  EPERM: 'permission denied',
  EROFS: 'the file system is read-only',
  ENOSPC: 'the disk is full',
  EDQUOT: 'the disk quota is exceeded',
  ENAMETOOLONG: 'the file name is too long',
  EFTYPE: 'the path is not a regular file',
};

function reasonOf(error: unknown): string {
  const code = error instanceof Error && 'code' in error ? String(error.code) : String(error);
  return REASONS[code] ?? code;
}

/**
 * Writes each report, and prints an error for each failure. Never overwrites `inputs`.
 * @returns whether all reports were written
 */
export async function writeReports<Format extends string>(
  requests: readonly ReportRequest<Format>[],
  renderers: Renderers<Format>,
  io: Pick<Io, 'stderr' | 'writeText' | 'cwd'>,
  inputs: Iterable<string> = [],
): Promise<boolean> {
  const written = new Set<string>();
  // Different spellings of one path must compare equal.
  const placeOf = (path: string): string =>
    normalizedPath(path.startsWith('/') ? path : `${io.cwd}/${path}`) ?? '';
  const read = new Set([...inputs].map(placeOf));
  let complete = true;
  const fail = ({ format, path }: ReportRequest, reason: string): void => {
    complete = false;
    io.stderr.write(
      `error: the report ${format}=${escapeText(path)} was not written: ${escapeText(reason)}\n`,
    );
  };
  for (const request of requests) {
    const place = placeOf(request.path);
    if (read.has(place)) fail(request, 'it would overwrite an input file');
    else if (written.has(place)) fail(request, 'another report uses the same file');
    else {
      written.add(place);
      const text = await renderers[request.format]();
      await io.writeText(request.path, text).catch((error: unknown) => fail(request, reasonOf(error)));
    }
  }
  return complete;
}
