/** Completes the target of a restore with what the Backup's own application says about it. */

import { applicationIn } from '#backups/api/reference.ts';
import { ownServicesOf } from '#backups/database/target.ts';
import type { ContextSource } from '#backups/driver/templates/context.ts';
import { withTargetClaim } from '#backups/files/target-claim.ts';
import { isSuccessor, originalReference } from '#backups/restore/original-application.ts';
import { passwordScope } from '#backups/restore/password-scope.ts';
import type { Live } from '#core/kind/driver.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { type FilesStart, filesConflict } from './files-start.ts';
import { isOfFiles, targetSourceOf } from './target-reads.ts';

export type StartTarget = Omit<ContextSource, 'backup'>;

/** Resolves where a restore writes to. Returns the problem if the user must choose a claim. */
export function restoreTarget(
  start: FilesStart & { readonly plan?: KubeObject | undefined },
  { backup, overrides }: NonNullable<FilesStart['restore']>,
  application: KubeObject,
  live: Live,
): StartTarget | string {
  const sources = { backup, plan: start.plan };
  const reference = originalReference(backup, start.application);
  const original = reference && live.object(reference);
  const hasOtherClaims = isOfFiles(start) && !sameValue(start.application, applicationIn(backup));
  const parameters = hasOtherClaims
    ? withTargetClaim(start.parameters, application, sources, original)
    : start.parameters;
  if (typeof parameters === 'string') return parameters;
  const target = targetSourceOf({ ...start, parameters }, application, live);
  const common = { ...target, overrides, isSuccessor: isSuccessor(sources, start.application, original) };
  if (isOfFiles(start))
    return { ...common, conflict: filesConflict(start, target.parameters, common.isSuccessor) };
  const passwords = passwordScope(sources, start.application, overrides, ownServicesOf(target));
  return { ...common, conflict: start.conflict, passwords };
}
