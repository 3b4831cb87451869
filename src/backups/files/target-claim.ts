/** Finds the claim of another application that takes the place of a Backup's claim. */

import { annotatedParameters, type Parameters, recordedParameters } from '#backups/api/parameters.ts';
import { isOfSameApplication } from '#backups/api/plan-backups.ts';
import { type Application, applicationIn } from '#backups/api/reference.ts';
import { volumesOfClaim } from '#backups/database/file-mount.ts';
import type { LiveObject } from '#core/kind/driver.ts';
import type { KubeObject } from '#core/object/object.ts';
import { listed } from '#core/text/plural.ts';
import { writtenClaims } from './claim.ts';

interface ClaimSource {
  /** The Backup's application. */
  readonly reference: Application;
  /** Undefined if it no longer exists, or could not be read. */
  readonly object: KubeObject | undefined;
  /** Undefined if neither the Backup nor its Plan names it. */
  readonly claim: string | undefined;
}

/** Splits the name of a claim that a StatefulSet has made from a template. */
function templatePartsOf(claim: string, workload: string): { volume: string; ordinal: string } | undefined {
  const [, stem = '', ordinal = ''] = /^(.*)-(\d+)$/.exec(claim) ?? [];
  return stem.endsWith(`-${workload}`) ? { volume: stem.slice(0, -workload.length - 1), ordinal } : undefined;
}

/**
 * Chooses the target's claim whose volume has the same name as in the original. A target's only claim is taken under
 * any name, unless the original has several: that claim may then be meant for another Backup.
 */
function claimOfTarget(
  target: KubeObject,
  source: ClaimSource,
): { readonly claim: string | undefined } | { readonly problem: string } {
  const claims = writtenClaims(target);
  const originals = source.object ? writtenClaims(source.object) : [];
  const from = source.claim ?? (originals.length === 1 ? originals[0] : undefined) ?? '';
  const template = templatePartsOf(from, source.reference.name);
  // Without the workload, only a claim from a template shows the name of its volume.
  const names = source.object ? volumesOfClaim(source.object, from) : [template?.volume ?? []].flat();
  const hasName = (claim: string): boolean =>
    volumesOfClaim(target, claim).some((one) => names.includes(one));
  // A stopped StatefulSet does not list the claims of its further replicas.
  const sameReplica = template ? [`${template.volume}-${target.metadata.name}-${template.ordinal}`] : [];
  const claim = [...sameReplica, ...claims].find((one) => one === from || hasName(one));
  if (claim !== undefined || claims.length === 0) return { claim };
  if (claims.length === 1 && originals.length <= 1) return { claim: claims[0] };
  const volume = names[0] === undefined ? 'the volume of the Backup' : `the volume ${names[0]}`;
  return {
    problem: `no claim of ${target.kind} ${target.metadata.name} matches ${volume}; choose among ${listed(claims, 8)} with --parameter dataClaim=CLAIM`,
  };
}

/**
 * Adds the claim to the parameters of a restore into another application, unless they name one.
 * @returns the problem, if the user must choose
 */
export function withTargetClaim(
  parameters: Parameters,
  target: KubeObject,
  { backup, plan }: { readonly backup: KubeObject; readonly plan?: KubeObject | undefined },
  original: LiveObject | undefined,
): Parameters | string {
  if (parameters['dataClaim']?.trim()) return parameters;
  // An imported Backup may not have recorded its Plan's parameters.
  const ofPlan = plan && isOfSameApplication(plan, backup) ? annotatedParameters(plan) : {};
  const chosen = claimOfTarget(target, {
    reference: applicationIn(backup),
    object: original?.state === 'found' ? original.object : undefined,
    claim: { ...ofPlan, ...recordedParameters(backup) }['dataClaim']?.trim(),
  });
  if ('problem' in chosen) return chosen.problem;
  return chosen.claim === undefined ? parameters : { ...parameters, dataClaim: chosen.claim };
}
