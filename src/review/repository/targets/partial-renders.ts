/**
 * Decides which releases a diff may compare without their secret values. If a change moves `backup.enabled` into a
 * Secret, for example, such a comparison would show a backup that stops.
 */

import { idOf } from '#review/repository/walk/rendered-object.ts';
import type { PartialRender } from '#review/repository/walk/unresolved-render.ts';
import type { RenderedVersion } from './targets.ts';

const RELEASE_KINDS = ['HelmRelease', 'Application'];

function partialRendersOf({ roots }: RenderedVersion): readonly PartialRender[] {
  return roots.flatMap(({ partialRenders }) => partialRenders);
}

function releaseIds({ roots }: RenderedVersion): ReadonlySet<string> {
  const manifests = roots.flatMap((root) => root.manifests);
  return new Set(manifests.filter(({ key }) => RELEASE_KINDS.includes(key.kind)).map(idOf));
}

/** Empty if the change also adds a release, which may take over the objects with other values. */
function removedReleases(base: RenderedVersion, head: RenderedVersion): readonly string[] {
  const inBase = releaseIds(base);
  const inHead = releaseIds(head);
  if ([...inHead].some((id) => !inBase.has(id))) return [];
  return [...inBase].filter((id) => !inHead.has(id));
}

/** Returns the `omissionId` of each release that the other side has not rendered with the same secret inputs. */
export function unmatchedOmissions([base, head]: readonly RenderedVersion[]): readonly string[] {
  if (base === undefined || head === undefined) return [];
  const inBase = partialRendersOf(base);
  const inHead = partialRendersOf(head);
  // Several clusters can have a release of the same name.
  const baseCopies = Map.groupBy(inBase, ({ omissionId }) => omissionId);
  const headCopies = Map.groupBy(inHead, ({ omissionId }) => omissionId);
  const unmatched = [...inBase, ...inHead].filter(
    ({ omissionId }) => baseCopies.get(omissionId)?.length !== headCopies.get(omissionId)?.length,
  );
  if (unmatched.length === 0) return [];
  // A removed release loses its objects, whatever its values were.
  const removed = removedReleases(base, head);
  return unmatched.filter(({ id }) => !removed.includes(id)).map(({ omissionId }) => omissionId);
}
