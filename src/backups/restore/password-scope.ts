/** Decides whether a restore may get the password hashes of its Backup. A copy for staging must not accept them. */

import { annotatedParameters, type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';

/** Only the pod sees the rest: the Backup's original namespace, and the server that it reaches. */
export interface PasswordScope {
  /** The target is the Backup's application, or the one that its Plan names today. */
  readonly isOwnApplication: boolean;
  /** The restore names its own Secret, which can lead to another server. */
  readonly hasOtherSecret: boolean;
}

/** @param ownServices those that are known to lead to the target's own server */
export function passwordScope(
  { backup, plan }: { readonly backup: KubeObject; readonly plan?: KubeObject | undefined },
  target: Application,
  overrides: Parameters,
  ownServices: readonly string[] = [],
): PasswordScope {
  const isOfPlan = plan !== undefined && sameValue(target, applicationIn(plan));
  const usual = isOfPlan ? annotatedParameters(plan) : recordedParameters(backup);
  const isChanged = (name: string): boolean => name in overrides && overrides[name] !== usual[name];
  const isOwn = isOfPlan || sameValue(target, applicationIn(backup));
  const hasOtherServer = isChanged('service') && !ownServices.includes(overrides['service'] ?? '');
  return {
    isOwnApplication: isOwn && !hasOtherServer && !isChanged('port'),
    hasOtherSecret: isChanged('secret'),
  };
}
