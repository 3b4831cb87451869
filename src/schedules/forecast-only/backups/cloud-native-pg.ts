import {
  type BackupCaveat,
  type BackupRecord,
  isUncertain,
  KEEP_ALL,
  type KeepRule,
} from '#core/kind/backup-rules.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import { readPath, timeAt } from '#schedules/operators/forecast/paths.ts';
import type { BackupDeclaration } from '#schedules/operators/references/declaration.ts';
import { orDefault, parseCalendarAge, readKeepRule } from '#schedules/operators/references/keep-rule.ts';
import type { OutageRule } from '#schedules/operators/references/outage.ts';
import type { ReferenceRule } from '#schedules/operators/references/resolve.ts';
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

/** A base backup in an object store cannot be restored without its WAL. */
const ARCHIVING: OutageRule = {
  tests: [{ path: 'status.conditions[]', has: { type: 'ContinuousArchiving', status: 'False' } }],
  message: [],
  problem: 'cannot archive its WAL',
  unless: [{ path: 'spec.method', is: 'volumeSnapshot' }],
};

const BY_PLUGIN = [{ path: 'spec.pluginConfiguration.name', is: BARMAN }];
const NO_PLUGIN = [{ path: 'spec.method', is: ['barmanObjectStore', 'volumeSnapshot'] }];

/** A Cluster and an ObjectStore configure Barman with the same fields. */
function barmanReferences(
  kind: string,
  at: string,
  more: Partial<ReferenceRule> = {},
): readonly ReferenceRule[] {
  const secrets = ['s3Credentials[]', 'azureCredentials[]', 'googleCredentials[]', 'endpointCA'];
  return [
    ...secrets.map((field) => ({ role: 'secret', path: `${at}.${field}.name` }) as const),
    { role: 'endpoint', path: `${at}.endpointURL` } as const,
  ].map((rule) => ({ ...rule, in: [kind], ...more }));
}

function readBackup(backup: KubeObject, { metadata }: KubeObject): BackupRecord | undefined {
  const isOwn = backup.metadata.labels?.['cnpg.io/scheduled-backup'] === metadata.name;
  const at = timeAt(backup, 'status.stoppedAt');
  if (!isOwn || !at || readPath(backup, 'status.phase') !== 'completed') return undefined;
  return { at, includes: (cluster) => cluster.metadata.name === readPath(backup, 'spec.cluster.name') };
}

/** The policy of a Cluster applies only to its own object store, and not to that of the plugin. */
function keeps(object: KubeObject): KeepRule | undefined {
  const isStore = object.kind === 'ObjectStore';
  if (!isStore && !readPath(object, 'spec.backup.barmanObjectStore')) return undefined;
  const age = isStore ? 'spec.retentionPolicy' : 'spec.backup.retentionPolicy';
  return orDefault(readKeepRule(object, { age }, parseCalendarAge), KEEP_ALL);
}

export const CLOUD_NATIVE_PG_BACKUP: BackupDeclaration = {
  keeps,
  database: {
    kind: 'Cluster',
    plural: 'clusters',
    claimName: '{name}-1',
    claimLabels: { 'cnpg.io/cluster': '{name}' },
    storageClass: 'spec.storage.storageClass',
    claimSpec: 'spec.storage.pvcTemplate',
  },
  references: [
    { role: 'source', path: 'spec.cluster.name', outage: ARCHIVING },
    { role: 'operator', program: 'cloudnative-pg' },
    {
      role: 'agent',
      program: 'plugin-barman-cloud',
      what: `plugin ${BARMAN}`,
      when: BY_PLUGIN,
      unless: NO_PLUGIN,
    },
    {
      role: 'location',
      in: ['Cluster'],
      path: 'spec.plugins[].parameters.barmanObjectName',
      group: 'barmancloud.cnpg.io',
      kind: 'ObjectStore',
      when: BY_PLUGIN,
      unless: NO_PLUGIN,
    },
    ...barmanReferences('ObjectStore', 'spec.configuration'),
    ...barmanReferences('Cluster', 'spec.backup.barmanObjectStore', {
      unless: [{ path: 'spec.method', is: ['plugin', 'volumeSnapshot'] }],
    }),
    {
      role: 'snapshotClass',
      in: ['Cluster'],
      path: 'spec.backup.volumeSnapshot.className',
      when: [{ path: 'spec.method', is: 'volumeSnapshot' }],
    },
  ],
  storage: {
    types: [
      resourceType('postgresql.cnpg.io', 'v1', 'Cluster', 'clusters'),
      resourceType('barmancloud.cnpg.io', 'v1', 'ObjectStore', 'objectstores'),
    ],
  },
  records: { type: resourceType('postgresql.cnpg.io', 'v1', 'Backup', 'backups'), read: readBackup },
  sources: (schedule, { declared }, named) =>
    named.map((source) => {
      const { namespace, name } = source.key;
      const cluster = declared(source.key)?.find(
        ({ metadata }) => metadata.namespace === namespace && metadata.name === name,
      );
      return { ...source, ...(cluster && methodCaveat(schedule, cluster)) };
    }),
};
