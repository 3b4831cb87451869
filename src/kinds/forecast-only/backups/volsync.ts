import { readPath } from '#api/forecast/paths.ts';
import { type BackupCaveat, type BackupRules, CLAIM, keyIn } from '#core/kind/backup-rules.ts';
import type { KubeObject } from '#core/object/object.ts';
import { secretRequirement } from './cluster-facts.ts';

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

export const VOLSYNC_RULES: BackupRules = {
  operator: 'volsync',
  needs: {
    kinds: [],
    of: (source, declared) =>
      secretRequirement(
        source,
        declared,
        VERSIONED_MOVERS.map((mover) => `spec.${mover}.repository`),
      ),
  },
  types: [],
  sources: (source) => {
    const name = readPath(source, 'spec.sourcePVC');
    if (typeof name !== 'string') return [];
    return [{ key: keyIn(CLAIM, source.metadata.namespace, name), isNamed: true, ...moverCaveat(source) }];
  },
};
