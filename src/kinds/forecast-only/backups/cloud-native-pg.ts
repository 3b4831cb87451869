import { readPath } from '#api/forecast/paths.ts';
import {
  type BackupCaveat,
  type BackupRules,
  DATABASE,
  isUncertain,
  keyIn,
  type ManifestLookup,
  type Requirements,
  toDependency,
} from '#core/kind/backup-rules.ts';
import { textMember } from '#core/object/canonical.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { valuesAt } from './cluster-facts.ts';

const BARMAN = 'barman-cloud.cloudnative-pg.io';

function pluginOf(cluster: KubeObject, name: string): Json | undefined {
  return valuesAt(cluster, 'spec.plugins').find(
    (one) => textMember(one, 'name') === name && memberAt(one, 'enabled') !== false,
  );
}

function objectStoreOf(cluster: KubeObject): string | undefined {
  return textMember(memberAt(pluginOf(cluster, BARMAN), 'parameters'), 'barmanObjectName');
}

/** Checks that the Cluster configures the schedule's backup method. Otherwise the operator fails the Backup. */
function methodCaveat(schedule: KubeObject, cluster: KubeObject): BackupCaveat {
  if (cluster.metadata.annotations?.['cnpg.io/hibernation'] === 'on')
    return { obstacle: 'the Cluster is hibernated' };
  const method = String(readPath(schedule, 'spec.method') ?? 'barmanObjectStore');
  const plugin = String(readPath(schedule, 'spec.pluginConfiguration.name') ?? 'in spec.pluginConfiguration');
  if (isUncertain([method, plugin])) return { doubt: 'its method has an unknown variable' };
  if (method !== 'plugin')
    return readPath(cluster, `spec.backup.${method}`)
      ? {}
      : { obstacle: `the Cluster has no spec.backup.${method}` };
  const settings = pluginOf(cluster, plugin);
  if (settings === undefined) return { obstacle: `the Cluster does not enable the plugin ${plugin}` };
  return plugin === BARMAN && objectStoreOf(cluster) === undefined
    ? { doubt: `the plugin ${plugin} has no parameter barmanObjectName` }
    : {};
}

function requirements(schedule: KubeObject, { ofKind, program }: ManifestLookup): Requirements {
  const named = (kind: string, name: unknown): readonly KubeObject[] =>
    ofKind(kind).filter(
      ({ metadata }) => metadata.namespace === schedule.metadata.namespace && metadata.name === name,
    );
  const [cluster] = named(DATABASE.kind, readPath(schedule, 'spec.cluster.name'));
  if (cluster === undefined) return {};
  const store = readPath(schedule, 'spec.method') === 'plugin' && objectStoreOf(cluster);
  if (!store)
    return { settings: { parts: [toDependency(cluster, readPath(cluster, 'spec.backup') ?? null)] } };
  return {
    plugin: { what: `the plugin ${BARMAN}`, parts: program('plugin-barman-cloud') },
    store: {
      what: `its ObjectStore ${store}`,
      parts: named('ObjectStore', store).map((one) => toDependency(one)),
    },
  };
}

export const CLOUD_NATIVE_PG_RULES: BackupRules = {
  operator: 'cloudnative-pg',
  needs: { kinds: ['ObjectStore'], of: requirements },
  types: [],
  sources: (schedule, { find }) => {
    const name = readPath(schedule, 'spec.cluster.name');
    if (typeof name !== 'string') return [];
    const key = keyIn(DATABASE, schedule.metadata.namespace, name);
    const cluster = find(DATABASE, key.namespace, name);
    return [{ key, isNamed: true, ...(cluster && methodCaveat(schedule, cluster)) }];
  },
};
