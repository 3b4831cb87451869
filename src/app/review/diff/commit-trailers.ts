/** Reads the commit trailers that acknowledge the guards of `diff`. */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { readTrailers, type Trailers } from '#review/diff/guards/trailers.ts';
import type { DiffRequest } from './request.ts';
import { revisionOf, type SideSource } from './side.ts';

export interface CommitTrailers extends Trailers {
  /** Reasons why a trailer may have been missed. They matter only if a guard trips. */
  readonly gaps: readonly Diagnostic[];
}

const SHALLOW: Diagnostic = {
  code: 'InvalidTrailer',
  severity: 'warning',
  what: 'the clone is shallow, so only its last commit was searched for acknowledgements',
  fix: 'fetch the whole history with git fetch --unshallow',
};

/** Reads the acknowledgements in the commits between the sides. There are none unless the base is a revision. */
export async function readCommitTrailers(
  base: SideSource,
  head: SideSource,
  { ports, options }: DiffRequest,
): Promise<CommitTrailers> {
  const from = revisionOf(base);
  if (from === undefined) return { acknowledgements: [], problems: [], gaps: [] };
  const { readCommitRange } = await import('#source/git/commit-range.ts');
  const place = { cwd: ports.cwd, dir: base.kind === 'repository' ? base.dir : '.' };
  const tips = [revisionOf(head) ?? 'HEAD', options.trailersFrom ?? []].flat();
  const ranges = await Promise.all(tips.map((tip) => readCommitRange(from, tip, place)));
  const commits = ranges.flatMap((range) => ('fault' in range ? [] : range.commits));
  return {
    ...readTrailers(distinctBy(commits, (one) => one.commit)),
    gaps: ranges.flatMap((range): readonly Diagnostic[] => {
      if ('fault' in range)
        return [
          { ...range.fault, severity: 'warning', what: `commit trailers were not read: ${range.fault.what}` },
        ];
      return range.isCut ? [SHALLOW] : [];
    }),
  };
}
