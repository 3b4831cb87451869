import type { JsonObject } from '#core/object/object.ts';
import { type JobOverrides, TEMPLATE_IMMUTABLE, type UpdateCase } from './job-update-row.ts';

/** Volume sources, each with its required fields and its defaults. */
const SPELLED_OUT: readonly (readonly [source: string, given: JsonObject, anyway: JsonObject])[] = [
  ['persistentVolumeClaim', { claimName: 'a' }, { readOnly: false }],
  ['nfs', { server: 'a', path: '/' }, { readOnly: false }],
  ['glusterfs', { endpoints: 'a', path: 'a' }, { readOnly: false }],
  ['cephfs', { monitors: ['a'] }, { readOnly: false }],
  ['fc', { wwids: ['a'] }, { readOnly: false }],
  ['azureFile', { secretName: 'a', shareName: 'a' }, { readOnly: false }],
  ['flexVolume', { driver: 'a/b' }, { readOnly: false, options: {} }],
  ['csi', { driver: 'a.b' }, { volumeAttributes: {} }],
  ['gcePersistentDisk', { pdName: 'a' }, { readOnly: false, partition: 0 }],
  ['awsElasticBlockStore', { volumeID: 'a' }, { readOnly: false, partition: 0 }],
  [
    'azureDisk',
    { diskName: 'a', diskURI: 'https://blob/a' },
    { readOnly: false, cachingMode: 'ReadWrite', fsType: 'ext4', kind: 'Shared' },
  ],
  [
    'iscsi',
    { targetPortal: '10.0.0.1', iqn: 'iqn.2001-04.com.example:a', lun: 0 },
    { readOnly: false, iscsiInterface: 'default', chapAuthDiscovery: false, chapAuthSession: false },
  ],
  [
    'rbd',
    { monitors: ['a'], image: 'a' },
    { readOnly: false, pool: 'rbd', user: 'admin', keyring: '/etc/ceph/keyring' },
  ],
  [
    'scaleIO',
    { gateway: 'a', system: 'a', volumeName: 'a', secretRef: { name: 'a' } },
    { readOnly: false, sslEnabled: false, storageMode: 'ThinProvisioned', fsType: 'xfs' },
  ],
  ['image', { reference: 'busybox:1.37' }, { pullPolicy: 'IfNotPresent' }],
];

const volumeOf = (source: string, fields: JsonObject): JobOverrides => ({
  pod: { volumes: [{ name: 'a', [source]: fields }] },
});

export const VOLUME_ROWS: readonly UpdateCase[] = [
  ...SPELLED_OUT.map(
    ([source, given, anyway]): UpdateCase => [
      `setting the defaults of a volume of type ${source}`,
      volumeOf(source, given),
      volumeOf(source, { ...given, ...anyway }),
    ],
  ),
  [
    'making a PVC volume read-only',
    volumeOf('persistentVolumeClaim', { claimName: 'a' }),
    volumeOf('persistentVolumeClaim', { claimName: 'a', readOnly: true }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'setting readOnly: false on a CSI volume',
    volumeOf('csi', { driver: 'a.b' }),
    volumeOf('csi', { driver: 'a.b', readOnly: false }),
    [TEMPLATE_IMMUTABLE],
  ],
  [
    'setting the default pull policy of an untagged image volume',
    volumeOf('image', { reference: 'busybox' }),
    volumeOf('image', { reference: 'busybox', pullPolicy: 'Always' }),
  ],
  [
    'changing the pull policy of an image volume',
    volumeOf('image', { reference: 'busybox:1.37' }),
    volumeOf('image', { reference: 'busybox:1.37', pullPolicy: 'Always' }),
    [TEMPLATE_IMMUTABLE],
  ],
];
