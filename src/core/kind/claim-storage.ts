import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import type { Inventory } from './backup-rules.ts';

export const STORAGE_CLASS = resourceType('storage.k8s.io', 'v1', 'StorageClass', 'storageclasses', {
  namespaced: false,
});
export const PERSISTENT_VOLUME = resourceType('', 'v1', 'PersistentVolume', 'persistentvolumes', {
  namespaced: false,
});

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
  const isReserved = ({ spec }: KubeObject): boolean =>
    (['namespace', 'name'] as const).every(
      (field) => textMember(memberAt(spec, 'claimRef'), field) === claim.metadata[field],
    );
  const name = textMember(claim.spec, 'volumeName');
  const volume = name ? find(PERSISTENT_VOLUME, '', name) : list(PERSISTENT_VOLUME).find(isReserved);
  const driver = volume
    ? (textMember(memberAt(volume.spec, 'csi'), 'driver') ?? '')
    : textMember(storageClass as Json, 'provisioner');
  return { className, storageClass, volume, driver };
}

/** Returns the volume or class that keeps the data of a deleted claim. A declared volume does so by default. */
export function retainerOf(claim: KubeObject, inventory: Inventory): KubeObject | undefined {
  const { volume, storageClass } = storageOf(claim, inventory);
  const policy = volume
    ? (textMember(volume.spec, 'persistentVolumeReclaimPolicy') ?? 'Retain')
    : textMember(storageClass as Json, 'reclaimPolicy');
  return policy === 'Retain' ? (volume ?? storageClass) : undefined;
}
