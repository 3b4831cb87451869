/** Turns the declaration of a backup kind, built in or configured, into its rules. */

import type {
  BackupReference,
  BackupRules,
  BackupSource,
  DatabaseKind,
  Inventory,
} from '#core/kind/backup-rules.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM, type ResourceType, resourceType } from '#core/object/resource.ts';
import { readPath } from '#schedules/operators/forecast/paths.ts';
import type { BackupSettings } from '#schedules/operators/forecast/record.ts';
import { orDefault, readKeepRule } from './keep-rule.ts';
import { SECRET_GENERATORS, type Target } from './providers.ts';
import { type ReferenceRule, resolveReferences } from './resolve.ts';

export interface BackupDeclaration
  extends Pick<BackupSettings, 'database' | 'retention'>,
    Partial<
      Pick<
        BackupRules,
        'types' | 'isClusterWide' | 'trigger' | 'scratchOwners' | 'storage' | 'records' | 'keeps'
      >
    > {
  readonly references: ReferenceRule[];
  /** Adds the sources that paths cannot express, such as selections, and the caveats of the named ones. */
  readonly sources?: (
    schedule: KubeObject,
    inventory: Inventory,
    named: readonly BackupSource[],
  ) => readonly BackupSource[];
}

type Home = Pick<ResourceType, 'group' | 'version'>;

const DEFAULT_TARGETS: Partial<Record<BackupReference['role'], Target>> = {
  secret: { group: '', kind: 'Secret' },
  endpoint: { group: '', kind: 'Service' },
  storageClass: { group: 'storage.k8s.io', kind: 'StorageClass', namespaced: false },
  snapshotClass: { group: 'snapshot.storage.k8s.io', kind: 'VolumeSnapshotClass', namespaced: false },
};

/** An ExternalSecret creates its Secret only if its store exists. */
const SECRET_STORE: ReferenceRule = {
  role: 'secret',
  in: ['ExternalSecret'],
  path: 'spec.secretStoreRef',
  group: 'external-secrets.io',
  kind: 'SecretStore',
};

function databaseKindOf(home: Home, settings: NonNullable<BackupSettings['database']>): DatabaseKind {
  const { group = home.group, version = home.version, kind, plural, claimName, claimLabels = {} } = settings;
  const labelsOf = (name: string): readonly (readonly [string, string])[] =>
    Object.entries(claimLabels).map(([label, value]) => [label, value.replace('{name}', name)]);
  const withoutOrdinal = (name: string): string => name.replace(/-\d+$/, '-');
  return {
    resource: resourceType(group, version, kind, plural),
    firstClaim: (database) => {
      const { namespace = '', name } = database.metadata;
      const template = readPath(database, settings.claimSpec);
      const storageClassName = readPath(database, settings.storageClass);
      return {
        apiVersion: 'v1',
        kind: CLAIM.kind,
        metadata: {
          namespace,
          name: claimName.replace('{name}', name),
          labels: Object.fromEntries(labelsOf(name)),
        },
        spec: {
          accessModes: ['ReadWriteOnce'],
          ...(isObject(template) && template),
          ...(storageClassName !== undefined && { storageClassName }),
        },
      };
    },
    // The name is too ambiguous for an operator that labels its claims.
    owns: ({ name }, { metadata }) =>
      settings.claimLabels
        ? labelsOf(name).every(([label, value]) => metadata.labels?.[label] === value)
        : withoutOrdinal(metadata.name) === withoutOrdinal(claimName.replace('{name}', name)),
  };
}

/** Returns the claims of a database that is not in the manifests, and may be created elsewhere. */
function claimsWithout(
  database: DatabaseKind | undefined,
  references: readonly BackupReference[],
  { isLive, list }: Inventory,
): readonly BackupSource[] {
  return references.flatMap(({ role, state, key, what }) =>
    role === 'source' && state === 'absent' && key && !isLive
      ? list(CLAIM, key.namespace)
          .filter((claim) => database?.owns(key, claim))
          .map((claim) => ({ key: keyOf(claim), doubt: `${what} is not in the manifests` }))
      : [],
  );
}

function kindsOf({ kind, text }: Target): readonly string[] {
  if (kind === undefined) return [];
  return text === undefined ? [kind, `Cluster${kind}`] : [`${kind}/${text}`];
}

/** The fields directly below `spec` in which a schedule itself names its data. */
function sourceFieldsOf(rules: readonly ReferenceRule[]): readonly string[] {
  const own = rules.filter((rule) => rule.role === 'source' && rule.in === undefined);
  const fields = own.map(({ path = '' }) => /^spec\.([^.[]+)/.exec(path)?.[1]);
  return fields.filter((field) => field !== undefined);
}

export function backupRulesOf(home: Home, declaration: BackupDeclaration): BackupRules {
  const { types = [], isClusterWide, trigger, scratchOwners, storage, records, sources } = declaration;
  const { retention = {}, keeps = (object) => orDefault(readKeepRule(object, retention), undefined) } =
    declaration;
  const database = declaration.database && databaseKindOf(home, declaration.database);
  const rules = [...declaration.references, SECRET_STORE].map((rule): ReferenceRule => {
    if (rule.kind !== undefined) return { group: rule.kind === CLAIM.kind ? '' : home.group, ...rule };
    const { group, kind } = database?.resource ?? CLAIM;
    return { ...(rule.role === 'source' ? { group, kind } : DEFAULT_TARGETS[rule.role]), ...rule };
  });
  const targets = [...rules, ...rules.flatMap(({ or = [] }) => or), ...SECRET_GENERATORS];
  return {
    types,
    isClusterWide,
    trigger,
    scratchOwners,
    storage,
    records,
    keeps,
    sourceFields: sourceFieldsOf(rules),
    database,
    operator: rules.find(({ role }) => role === 'operator')?.program,
    referencedKinds: ['Namespace', 'Service', ...targets.flatMap(kindsOf)],
    references: (schedule, inventory) => resolveReferences(rules, schedule, inventory),
    sources: (schedule, inventory, references) => {
      const named = references.flatMap(({ role, key, obstacle }) =>
        role === 'source' && key ? { key, isNamed: true, obstacle } : [],
      );
      return (
        sources?.(schedule, inventory, named) ?? [...named, ...claimsWithout(database, references, inventory)]
      );
    },
  };
}
