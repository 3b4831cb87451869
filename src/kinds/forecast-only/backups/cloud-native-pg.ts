import { readPath } from '#api/forecast/paths.ts';
import { type BackupRules, DATABASE, isUncertain, keyIn, type Reservation } from '#core/kind/backup-rules.ts';
import { textMember } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { valuesAt } from './cluster-facts.ts';

/** The operator fails a Backup whose method the Cluster does not configure. */
function methodReservation(schedule: KubeObject, cluster: KubeObject): Reservation {
  if (cluster.metadata.annotations?.['cnpg.io/hibernation'] === 'on')
    return { obstacle: 'the Cluster is hibernated' };
  const method = String(readPath(schedule, 'spec.method') ?? 'barmanObjectStore');
  const plugin = String(readPath(schedule, 'spec.pluginConfiguration.name') ?? 'in spec.pluginConfiguration');
  if (isUncertain([method, plugin])) return { doubt: 'its method has an unknown variable' };
  if (method !== 'plugin')
    return readPath(cluster, `spec.backup.${method}`)
      ? {}
      : { obstacle: `the Cluster has no spec.backup.${method}` };
  const isEnabled = valuesAt(cluster, 'spec.plugins').some(
    (one) => textMember(one, 'name') === plugin && memberAt(one, 'enabled') !== false,
  );
  return isEnabled ? {} : { obstacle: `the Cluster does not enable the plugin ${plugin}` };
}

export const CLOUD_NATIVE_PG_RULES: BackupRules = {
  operator: 'cloudnative-pg',
  storage: {
    kinds: ['ObjectStore'],
    find: (schedule, { ofKind }) => {
      const named = (kind: string, name: unknown): KubeObject | undefined =>
        ofKind(kind).find(
          ({ metadata }) => metadata.namespace === schedule.metadata.namespace && metadata.name === name,
        );
      const cluster = named(DATABASE.kind, readPath(schedule, 'spec.cluster.name'));
      if (cluster === undefined) return undefined;
      // Only the Barman Cloud plugin keeps its storage in another object.
      const plugins = readPath(schedule, 'spec.method') === 'plugin' ? valuesAt(cluster, 'spec.plugins') : [];
      const [name] = plugins.flatMap(
        (one) => textMember(memberAt(one, 'parameters'), 'barmanObjectName') ?? [],
      );
      if (name === undefined) return 'the storage of its Cluster';
      return named('ObjectStore', name) && `the ObjectStore ${name}`;
    },
  },
  types: [],
  sources: (schedule, { find }) => {
    const name = readPath(schedule, 'spec.cluster.name');
    if (typeof name !== 'string') return [];
    const key = keyIn(DATABASE, schedule.metadata.namespace, name);
    const cluster = find(DATABASE, key.namespace, name);
    return [{ key, isNamed: true, ...(cluster && methodReservation(schedule, cluster)) }];
  },
};
