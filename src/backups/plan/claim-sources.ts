/** What a Plan protects if it backs up the files of a claim. */

import type { Parameters } from '#backups/api/parameters.ts';
import { filesProblem, withFilesLocation, writtenClaims } from '#backups/files/claim.ts';
import type { BackupCaveat, BackupSource, Inventory } from '#core/kind/backup-rules.ts';
import { keyIn } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';

/** No object shows what else is on the claim, so the Plan neither protects it nor counts for nothing. */
export function pathCaveat(path = ''): BackupCaveat {
  if (/^[./\s]*$/.test(path)) return {};
  const doubt = `it backs up only the path ${path}; the class files can back up the whole claim`;
  return { doubt, isUnlikely: true };
}

/** The pod of a backup mounts the root of the claim, and ends. */
function isWrittenOutside(claim: KubeObject, path: string, inventory: Inventory): boolean {
  return inventory
    .mountsOf(claim)
    .filter(({ pod }) => !pod.metadata.ownerReferences?.some(({ kind }) => kind === 'Job'))
    .filter(({ path: mountPath, isReadOnly }) => mountPath !== undefined && !isReadOnly)
    .some(({ subPath }) => !`${subPath}/`.replace(/^\.\//, '').startsWith(`${path}/`));
}

/** The sources of a Plan of the class `files`. Its default path counts as the whole claim, unless another is written. */
export function filesSources(
  parameters: Parameters,
  workload: KubeObject,
  inventory: Inventory,
): readonly BackupSource[] {
  const { namespace = '' } = workload.metadata;
  const { dataClaim, path = '' } = withFilesLocation(parameters, workload);
  if (!dataClaim) {
    const obstacle = filesProblem(parameters, workload);
    return writtenClaims(workload).map((name) => ({ key: keyIn(CLAIM, namespace, name), obstacle }));
  }
  const claim = inventory.find(CLAIM, namespace, dataClaim);
  const isPartial = parameters['path']?.trim() || (claim && isWrittenOutside(claim, path, inventory));
  return [{ key: keyIn(CLAIM, namespace, dataClaim), isNamed: true, ...(isPartial && pathCaveat(path)) }];
}
