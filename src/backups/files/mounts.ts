/** Where an application mounts its claim, and where it mounts other volumes into that claim. */

import { mountedDirectory, segmentsOf, volumesOfClaim } from '#backups/database/file-mount.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { itemsAt, textMember } from '#core/object/value-at.ts';
import { podSpecOf } from './claim.ts';

interface Mount {
  readonly names: readonly string[];
  /** The directory of the claim. Undefined for another volume, and if a variable is part of it. */
  readonly source: readonly string[] | undefined;
}

/** The mounts of each container. An init container leaves its mount points on the claim too. */
function mountsByContainer(application: KubeObject, claim: string): readonly (readonly Mount[])[] {
  const volumes = volumesOfClaim(application, claim);
  const mountOf = (one: Json): Mount => {
    const isKnown =
      volumes.includes(textMember(one, 'name') ?? '') && !textMember(one, 'subPathExpr')?.includes('$');
    return {
      names: segmentsOf(textMember(one, 'mountPath') ?? ''),
      source: isKnown ? mountedDirectory(one) : undefined,
    };
  };
  return ['containers', 'initContainers']
    .flatMap((list) => itemsAt(podSpecOf(application), list))
    .map((container) => itemsAt(container, 'volumeMounts').map(mountOf));
}

export function claimMounts(
  application: KubeObject,
  claim: string,
): { mountPath: string; subPath: string }[] {
  return mountsByContainer(application, claim)
    .flat()
    .flatMap(({ names, source }) =>
      source ? { mountPath: `/${names.join('/')}`, subPath: source.join('/') } : [],
    );
}

function isAbove(outer: Mount, inner: Mount): boolean {
  return (
    outer.names.length < inner.names.length && outer.names.every((name, index) => name === inner.names[index])
  );
}

/** The paths, from the root of the claim, at which the container runtime creates an empty file or directory. */
export function mountPoints(application: KubeObject, claim: string): string[] {
  const points = mountsByContainer(application, claim).flatMap((mounts) =>
    mounts.flatMap((inner) => {
      const [outer] = mounts
        .filter((one) => isAbove(one, inner))
        .sort((a, b) => b.names.length - a.names.length);
      if (outer?.source === undefined) return [];
      const point = [...outer.source, ...inner.names.slice(outer.names.length)].join('/');
      // A directory of the claim that is mounted onto itself is data.
      return point === inner.source?.join('/') ? [] : point;
    }),
  );
  return [...new Set(points)];
}
