/** Finds out how an application mounts the SQLite file that a Plan names. */

import type { Parameters } from '#backups/api/parameters.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, memberAt, textAt, textMember, valueAt } from '#core/object/value-at.ts';

/**
 * - `directory`: the pod sees the file and the logs beside it.
 * - `file`: a container mounts only the file, so its write-ahead log is in that container.
 * - `elsewhere`: the pod mounts only other directories of the claim.
 * - `none`: the pod does not mount the claim.
 */
export type FileMount = 'directory' | 'file' | 'elsewhere' | 'none';

export function segmentsOf(path: string): readonly string[] {
  return path.split('/').filter((one) => one !== '' && one !== '.');
}

/** The names in a mount's path on its volume, up to a variable, which can stand for any name. */
export function mountedDirectory(mount: Json): readonly string[] {
  const own = segmentsOf(textMember(mount, 'subPath') || (textMember(mount, 'subPathExpr') ?? ''));
  const known = own.findIndex((one) => one.includes('$'));
  return known < 0 ? own : own.slice(0, known);
}

function mountOf(mount: Json, path: string): FileMount {
  const file = segmentsOf(path);
  const start = mountedDirectory(mount);
  if (start.some((one, index) => one !== file[index])) return 'elsewhere';
  if (start.length < file.length) return 'directory';
  // A reader writes no log.
  return memberAt(mount, 'readOnly') === true ? 'elsewhere' : 'file';
}

/** An init container counts only as a sidecar, because another one has ended before the application starts. */
export function runningContainers(pod: Json | undefined): readonly Json[] {
  const sidecars = itemsAt(pod, 'initContainers').filter(
    (one) => memberAt(one, 'restartPolicy') === 'Always',
  );
  return [...itemsAt(pod, 'containers'), ...sidecars];
}

function fileMountIn(containers: readonly ClaimMounts[], path: string): FileMount {
  const byContainer = containers.map(({ mounts }) => mounts.map((one) => mountOf(one, path)));
  // A sidecar that sees the directory does not see another container's log either.
  if (byContainer.some((own) => own.includes('file') && !own.includes('directory'))) return 'file';
  const all = byContainer.flat();
  if (all.includes('directory')) return 'directory';
  return all.length > 0 ? 'elsewhere' : 'none';
}

/** The names under which a workload mounts a claim. */
export function volumesOfClaim({ metadata, spec }: KubeObject, claim: string): readonly string[] {
  const named = itemsAt(spec, 'template', 'spec', 'volumes')
    .filter((one) => textAt(one, 'persistentVolumeClaim', 'claimName') === claim)
    .map((one) => textMember(one, 'name') ?? '');
  const templates = itemsAt(spec, 'volumeClaimTemplates')
    .map((one) => textAt(one, 'metadata', 'name') ?? '')
    .filter((name) => /^(.*)-\d+$/.exec(claim)?.[1] === `${name}-${metadata.name}`);
  return [...named, ...templates];
}

export interface ClaimMounts {
  readonly container: Json;
  readonly mounts: readonly Json[];
}

/** Each container that runs with the application, and its mounts of a claim. */
export function claimMountsOf(application: KubeObject, claim: string): readonly ClaimMounts[] {
  const volumes = volumesOfClaim(application, claim);
  return runningContainers(valueAt(application.spec, ['template', 'spec'])).map((container) => ({
    container,
    mounts: itemsAt(container, 'volumeMounts').filter((one) =>
      volumes.includes(textMember(one, 'name') ?? ''),
    ),
  }));
}

/** Undefined if the parameters name no file, or if the application has no pod template. */
export function fileMountOf(application: KubeObject, { dataClaim, path }: Parameters): FileMount | undefined {
  const containers = dataClaim ? claimMountsOf(application, dataClaim) : [];
  return path && containers.length > 0 ? fileMountIn(containers, path) : undefined;
}
