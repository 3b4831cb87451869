import type { BackupCaveat, KeepRule } from '#core/kind/backup-rules.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM, resourceType } from '#core/object/resource.ts';
import { readPath } from '#schedules/operators/forecast/paths.ts';
import type { BackupDeclaration } from '#schedules/operators/references/declaration.ts';
import {
  orDefault,
  parseCalendarAge,
  periodPaths,
  readKeepRule,
} from '#schedules/operators/references/keep-rule.ts';
import type { ReferenceRule } from '#schedules/operators/references/resolve.ts';

const VOLUME_SNAPSHOT = resourceType('snapshot.storage.k8s.io', 'v1', 'VolumeSnapshot', 'volumesnapshots');

/** A widely used fork adds the mover `kopia`. */
const VERSIONED_MOVERS = ['restic', 'kopia'];
const MIRRORS = ['rsync', 'rsyncTLS', 'rclone', 'syncthing'];

function moverCaveat(source: KubeObject): BackupCaveat {
  const movers = [...VERSIONED_MOVERS, ...MIRRORS, 'external'].filter((name) =>
    readPath(source, `spec.${name}`),
  );
  const [mover = ''] = movers;
  if (movers.length !== 1) return { obstacle: 'it needs exactly one mover, such as restic' };
  if (VERSIONED_MOVERS.includes(mover)) return {};
  return {
    doubt: MIRRORS.includes(mover)
      ? `${mover} makes a mirror without earlier versions`
      : 'its mover is external',
  };
}

function moverReferences(mover: string): readonly ReferenceRule[] {
  const at = (field: string): string => `spec.${mover}.${field}`;
  const copies = (...is: string[]) => [{ path: at('copyMethod'), is }];
  return [
    { role: 'secret', path: at('repository') },
    { role: 'secret', path: at('customCA.secretName') },
    { role: 'snapshotClass', path: at('volumeSnapshotClassName'), when: copies('Snapshot') },
    { role: 'storageClass', path: at('storageClassName'), when: copies('Snapshot', 'Clone') },
    { role: 'storageClass', path: at('cacheStorageClassName') },
    {
      role: 'location',
      kind: CLAIM.kind,
      path: at('moverVolumes[].volumeSource.persistentVolumeClaim.claimName'),
    },
  ];
}

/** Kopia's global policy, which supplies each limit that a source omits. */
const KOPIA_DEFAULTS = {
  keepLatest: 10,
  keepHourly: 48,
  keepDaily: 7,
  keepWeekly: 4,
  keepMonthly: 24,
  keepAnnual: 3,
};

function keeps(source: KubeObject): KeepRule | undefined {
  const mover = VERSIONED_MOVERS.find((name) => readPath(source, `spec.${name}`));
  const at = (field: string): string => `spec.${mover}.retain.${field}`;
  const paths = { ...periodPaths(at), latest: at(mover === 'kopia' ? 'latest' : 'last'), age: at('within') };
  const rule = mover === undefined ? undefined : readKeepRule(source, paths, parseCalendarAge);
  return mover === 'kopia' ? rule && { ...KOPIA_DEFAULTS, ...rule } : orDefault(rule, { keepLatest: 1 });
}

export const VOLSYNC_BACKUP: BackupDeclaration = {
  keeps,
  references: [
    { role: 'source', path: 'spec.sourcePVC' },
    { role: 'operator', program: 'volsync' },
    ...VERSIONED_MOVERS.flatMap(moverReferences),
    { role: 'secret', path: 'spec.rclone.rcloneConfig' },
  ],
  // The repository has no object. A mover starts only when the snapshot of its claim is ready.
  storage: {
    types: [],
    staging: { type: VOLUME_SNAPSHOT, errorOf: (one) => readPath(one, 'status.error.message')?.toString() },
  },
  // An application may use the other claim of a ReplicationDestination.
  scratchOwners: [
    { kind: 'ReplicationSource' },
    { kind: 'KopiaMaintenance' },
    { kind: 'ReplicationDestination', suffix: '-cache' },
  ],
  sources: (source, _, named) => named.map((one) => ({ ...one, ...moverCaveat(source) })),
};
