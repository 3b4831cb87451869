import type { Diagnostic } from '#core/model/diagnostic.ts';
import { namesText, whyPruningIsUnsafe } from './remove-orphans.ts';
import type { Session } from './session.ts';

const NAMED = 3;

/** Returns advice for objects without a manifest, or undefined if another diagnostic covers them. */
function remedy(session: Session): string | undefined {
  const obstacle = whyPruningIsUnsafe(session);
  if (session.orphanRemoval === undefined)
    return session.complete
      ? 'restore the manifests, or run `reconcile --prune` to remove these objects and their runs'
      : undefined;
  return obstacle === undefined
    ? undefined
    : `nothing ${session.orphanRemoval.isDry ? 'would be' : 'was'} pruned, because ${obstacle}`;
}

/** Builds one note for all listed objects whose manifest was removed. */
export function removedManifestsNote(session: Session): Diagnostic | undefined {
  const keys = [...session.gone.values()].flat();
  const fix = remedy(session);
  if (keys.length === 0 || fix === undefined) return undefined;
  const subject = keys.length === 1 ? 'one stored object' : `${keys.length} stored objects`;
  const verb = keys.length === 1 ? 'has' : 'have';
  return {
    code: 'ManifestGone',
    severity: 'note',
    what: `${subject} ${verb} no manifest any more: ${namesText(keys, NAMED)}`,
    why: 'an object without a manifest is not reconciled, and its state is kept',
    fix,
  };
}
