import { posix } from 'node:path';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { findKustomizationFile } from './builders/kustomization-file.ts';
import { manifestFiles } from './entry-points.ts';
import type { RenderedVersion } from './targets.ts';
import { NOT_FOR_DEPLOYMENT } from './unused-declarations.ts';

const DATA_KINDS = ['Secret', 'ExternalSecret', 'SealedSecret', 'PersistentVolumeClaim'];
/** Coverage reads these only to see which claims are in use. */
const WORKLOAD = /^(?:Pod|Job|Deployment|DaemonSet|Service|Namespace)$/;

/**
 * Finds the new files with a schedule, or with something that a backup needs, which the kustomization next to them
 * omits. A file that is named in that directory, even in a comment, was left out on purpose.
 */
export function findUnlistedFiles(
  { context: before }: RenderedVersion,
  { context, roots, shown }: RenderedVersion,
): readonly Diagnostic[] {
  const { checkout, workspace } = context;
  const isUsed = (file: string): boolean => roots.some(({ used }) => used.has(file));
  const matters = (kind: string): boolean =>
    DATA_KINDS.includes(kind) ||
    workspace.scheduleTypes.some((type) => type.kind === kind) ||
    (workspace.collect?.includes(kind) === true && !WORKLOAD.test(kind));
  const added = checkout.files.filter(
    (file) => !before.checkout.has(file) && !isUsed(file) && !checkout.isLink(file),
  );
  if (added.length === 0 || !context.follows) return [];
  const manifests = new Set(manifestFiles(context));
  return added.flatMap((file): Diagnostic | [] => {
    const [directory, name] = [posix.dirname(file), posix.basename(file)];
    const kustomization = findKustomizationFile(directory, checkout);
    if (!manifests.has(file) || !kustomization || !isUsed(kustomization) || NOT_FOR_DEPLOYMENT.test(name))
      return [];
    const text = checkout.text(file);
    const kind = text.match(/(?<=^kind: *)\w+/gm)?.find(matters);
    const isNamed = (other: string): boolean =>
      other !== file &&
      manifests.has(other) &&
      checkout
        .text(other)
        .split(/[^\w.-]+/)
        .includes(name);
    const isMoved = (old: string): boolean =>
      posix.basename(old) === name &&
      !checkout.has(old) &&
      !before.checkout.isLink(old) &&
      before.checkout.text(old) === text;
    if (
      kind === undefined ||
      checkout.children(directory).some(isNamed) ||
      before.checkout.files.some(isMoved)
    )
      return [];
    return {
      code: 'UnlistedFile',
      severity: 'warning',
      place: { file: shown(file), line: 1, column: 1 },
      what: `the ${kind} in this new file is not deployed, because ${posix.basename(kustomization)} does not list it`,
      fix: `add ${name} to its resources`,
    };
  });
}
