import { fieldsAt, readPath } from '#api/forecast/paths.ts';
import type { Inventory, ManifestLookup, Requirements } from '#core/kind/backup-rules.ts';
import { textMember } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { memberAt } from '#core/object/value-at.ts';

export const STORAGE_CLASS = resourceType('storage.k8s.io', 'v1', 'StorageClass', 'storageclasses', {
  namespaced: false,
});
export const PERSISTENT_VOLUME = resourceType('', 'v1', 'PersistentVolume', 'persistentvolumes', {
  namespaced: false,
});

export function valuesAt(object: KubeObject, path: string): readonly Json[] {
  return fieldsAt(object, `${path}[]`).map(({ value }) => value);
}

/** Returns a dependency on the Secret that the schedule names at the first of these paths that is set. */
export function secretRequirement(
  schedule: KubeObject,
  { secrets }: ManifestLookup,
  paths: readonly string[],
): Requirements {
  const name = paths.map((path) => readPath(schedule, path)).find(Boolean);
  if (typeof name !== 'string') return {};
  const parts = secrets(name)
    .filter(({ metadata }) => metadata.namespace === schedule.metadata.namespace)
    .map(({ metadata }) => ({ name, namespace: metadata.namespace, content: null }));
  return { secret: { what: `its Secret ${name}`, parts } };
}

export interface Storage {
  readonly className: string | undefined;
  readonly storageClass: KubeObject | undefined;
  readonly volume: KubeObject | undefined;
  /** The CSI driver or provisioner. Empty for a volume without one, and undefined if it is not known. */
  readonly driver: string | undefined;
}

export function storageOf(claim: KubeObject, { find, list }: Inventory): Storage {
  const defaults = list(STORAGE_CLASS).filter(
    ({ metadata }) => metadata.annotations?.['storageclass.kubernetes.io/is-default-class'] === 'true',
  );
  const className =
    textMember(claim.spec, 'storageClassName') ??
    (defaults.length === 1 ? defaults[0]?.metadata.name : undefined);
  const storageClass = find(STORAGE_CLASS, '', className ?? '');
  const volume = find(PERSISTENT_VOLUME, '', textMember(claim.spec, 'volumeName') ?? '');
  const driver = volume
    ? (readPath(volume, 'spec.csi.driver') ?? '')
    : storageClass && readPath(storageClass, 'provisioner');
  return { className, storageClass, volume, driver: driver?.toString() };
}

/** Finds the container of an operator by a word in its image and its subcommand. */
export function findOperator(
  { pods }: Inventory,
  image: string,
  subcommand: string,
): { readonly pod: KubeObject; readonly container: Json; readonly args: readonly string[] } | undefined {
  for (const pod of pods)
    for (const container of valuesAt(pod, 'spec.containers')) {
      if (!textMember(container, 'image')?.includes(image)) continue;
      const args = [memberAt(container, 'command'), memberAt(container, 'args')].flat().map(String);
      if (args.includes(subcommand)) return { pod, container, args };
    }
  return undefined;
}

/** Go's `strconv.ParseBool`, with an error as false. */
export function parseGoBool(text: string): boolean {
  return /^(?:1|t|T|true|True|TRUE)$/.test(text);
}

export function classText(name: string | undefined): string {
  return name ? `StorageClass ${name}` : 'the default StorageClass';
}
