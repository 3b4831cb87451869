import type { ForecastSchedule } from '#core/kind/forecast-kind.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { textMember } from '#core/object/value-at.ts';
import { parseJitter } from '#core/time/duration.ts';
import { resourceOf } from '#schedules/operators/forecast/open-record.ts';
import { readPath } from '#schedules/operators/forecast/paths.ts';
import type { ForecastRecord } from '#schedules/operators/forecast/record.ts';

const COMMON = {
  operator: 'Kopiur',
  group: 'kopiur.home-operations.com',
  version: 'v1alpha1',
  dialect: 'kopiur',
  onEdit: true,
  onResume: true,
} as const;
const SUSPEND = [{ path: 'spec.suspend', is: true }];
const DEFAULT_MAINTENANCE = {
  quick: { cron: '0 */6 * * *', jitter: '30m' },
  full: { cron: '0 3 * * *', jitter: '1h' },
};

function maintenanceTiers(parent: string): ForecastRecord['expressions'] {
  return ['quick', 'full'].map((name) => ({
    name,
    cron: `${parent}.${name}.cron`,
    zone: [`${parent}.${name}.timezone`, `${parent}.timezone`],
  }));
}

/** Adds each trigger's jitter, and the repository's defaults for the jitter and the time zone. */
function withTiming(schedule: ForecastSchedule, repository: KubeObject | undefined): ForecastSchedule {
  const defaults = repository && readPath(repository, 'spec.scheduleDefaults');
  const inherited = textMember(defaults, 'timezone');
  // The repository's own check reports an invalid default.
  const defaultSeconds = parseJitter(textMember(defaults, 'jitter') ?? '0');
  const findings = [...schedule.findings];
  const triggers = schedule.triggers.map(({ timing, ...trigger }) => {
    const path = [...timing.expressionPath.slice(0, -1), 'jitter'];
    const jitter = readPath(schedule.object, path.join('.')) ?? null;
    const own = typeof jitter === 'string' ? parseJitter(jitter) : undefined;
    const seconds = jitter === null ? defaultSeconds : own;
    if (jitter !== null && own === undefined) {
      const what = `${path.join('.')} is not a duration`;
      findings.push({ code: 'InvalidField', severity: 'error', path, what, fix: 'use a value such as 30m' });
    }
    const inherits = inherited !== undefined && timing.zonePath === timing.expressionPath;
    return {
      ...trigger,
      timing: { ...timing, jitterSeconds: seconds ?? 0, zone: inherits ? inherited : timing.zone },
    };
  });
  return { ...schedule, triggers, findings };
}

/** The operator turns `spec.maintenance` of a repository into a Maintenance object. */
const REPOSITORY: ForecastRecord = {
  ...COMMON,
  kind: 'Repository',
  plural: 'repositories',
  expressions: maintenanceTiers('spec.maintenance.schedule'),
  suspend: [{ path: 'spec.maintenance.enabled', is: false }],
  withDefaults: (object) => {
    const { spec } = object;
    const maintenance = readPath(object, 'spec.maintenance');
    if (!isObject(spec) || !isObject(maintenance) || maintenance['enabled'] === false) return object;
    const schedule = {
      ...DEFAULT_MAINTENANCE,
      ...(isObject(maintenance['schedule']) && maintenance['schedule']),
    };
    // The uid of the Maintenance seeds the jitter, not that of the repository.
    const { uid: _uid, ...metadata } = object.metadata;
    return { ...object, metadata, spec: { ...spec, maintenance: { schedule } } };
  },
  refine: (schedule) => withTiming(schedule, schedule.object),
};
const CLUSTER_REPOSITORY = {
  ...REPOSITORY,
  kind: 'ClusterRepository',
  plural: 'clusterrepositories',
  namespaced: false,
};

function findRepository({ object }: ForecastSchedule, { referents }: OpenContext): KubeObject | undefined {
  const ref =
    readPath(object, 'spec.sourceRef') ??
    readPath(object, 'spec.repository') ??
    readPath(object, 'spec.repositories[]');
  const type = resourceOf(
    textMember(ref, 'kind') === CLUSTER_REPOSITORY.kind ? CLUSTER_REPOSITORY : REPOSITORY,
  );
  const namespace = textMember(ref, 'namespace') ?? object.metadata.namespace ?? '';
  const found = referents.find(type, type.namespaced ? namespace : '', textMember(ref, 'name') ?? '');
  return found.state === 'found' ? found.object : undefined;
}

function inherit(schedule: ForecastSchedule, context: OpenContext): ForecastSchedule {
  return withTiming(schedule, findRepository(schedule, context));
}

export const KOPIUR_RECORDS: readonly ForecastRecord[] = [
  REPOSITORY,
  CLUSTER_REPOSITORY,
  {
    ...COMMON,
    kind: 'Maintenance',
    plural: 'maintenances',
    expressions: maintenanceTiers('spec.schedule').map((tier) => ({
      ...tier,
      // A full run includes a quick one.
      status: {
        succeeded: `status.${tier.name}.lastRunAt`,
        handled: [`status.${tier.name}.lastHandledAt`, 'status.full.lastRunAt'],
      },
    })),
    onCreate: true,
    refine: (schedule, context) => {
      const repository = findRepository(schedule, context);
      return { ...withTiming(schedule, repository), replaces: repository && keyOf(repository) };
    },
  },
  {
    ...COMMON,
    kind: 'SnapshotPolicy',
    plural: 'snapshotpolicies',
    expressions: ['quick', 'deep'].map((tier) => ({
      name: `${tier} verification`,
      cron: `spec.verification.${tier}.schedule.cron`,
      zone: [`spec.verification.${tier}.schedule.timezone`],
      status: { succeeded: 'status.lastVerified' },
    })),
    suspend: SUSPEND,
    refine: inherit,
  },
  ...[
    { kind: 'RepositoryReplication', plural: 'repositoryreplications' },
    { kind: 'SnapshotReplication', plural: 'snapshotreplications' },
  ].map((names) => ({
    ...COMMON,
    ...names,
    expressions: [
      {
        cron: 'spec.schedule.cron',
        zone: ['spec.schedule.timezone'],
        status: { succeeded: 'status.lastReplicated' },
      },
    ],
    required: true,
    suspend: SUSPEND,
    onCreate: true,
    refine: inherit,
  })),
];
