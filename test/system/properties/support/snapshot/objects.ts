import type { Json, KubeObject, OwnerReference } from '#core/object/object.ts';
import { formatInstant, instant } from '#core/time/instant.ts';

/* The settings of the test objects, and the builders for their manifests. */

export const NAMESPACE = 'billing';
export const GROUP = 'kopiur.home-operations.com';
export const SLOT_MARK = 'minutehand.dev/slot';
export const OWNER_MARK = 'minutehand.dev/owner-uid';
export const PRUNED_BY = `${GROUP}/pruned-by`;
export const SCHEDULE_LABEL = `${GROUP}/schedule`;

const API_VERSION = `${GROUP}/v1alpha1`;

/** The settings of a SnapshotSchedule. All of them share one namespace. */
export interface ScheduleSettings {
  readonly name: string;
  /** One policy by name, or all policies with this `tier` label. */
  readonly aim: { readonly policy: string } | { readonly tier: string };
  readonly cron: string;
  readonly zone: string | undefined;
  readonly jitter: string | undefined;
  readonly runOnCreate: boolean;
  readonly suspend: boolean;
  readonly concurrency: 'Allow' | 'Forbid' | 'Replace' | undefined;
  readonly deadline: number | undefined;
  readonly failedLimit: number | undefined;
}

/** A SnapshotPolicy. */
export interface PolicySettings {
  readonly tier: string | undefined;
  readonly suspend: boolean;
  /** Repository names. Each repository gets its own Snapshot. */
  readonly repositories: readonly string[];
  /** One PVC by name, or all PVCs with this `disk` label. */
  readonly source: { readonly claim: string } | { readonly disk: string };
  /** `keepLatest`. Undefined omits the retention block. */
  readonly keep: number | undefined;
}

/** The schedule defaults of a Repository. */
export interface Defaults {
  readonly zone: string | undefined;
  readonly jitter: string | undefined;
}

export function timeText(at: number): string {
  return formatInstant(instant(at));
}

export function without(members: Record<string, Json | undefined>): { readonly [key: string]: Json } {
  const kept = Object.entries(members).filter((entry): entry is [string, Json] => entry[1] !== undefined);
  return Object.fromEntries(kept);
}

export function scheduleSpec(timetable: ScheduleSettings): Json {
  const { aim } = timetable;
  return without({
    ...('policy' in aim
      ? { policyRef: { name: aim.policy } }
      : { policySelector: { matchLabels: { tier: aim.tier } } }),
    schedule: without({
      cron: timetable.cron,
      timezone: timetable.zone,
      jitter: timetable.jitter,
      runOnCreate: timetable.runOnCreate || undefined,
      suspend: timetable.suspend || undefined,
      concurrencyPolicy: timetable.concurrency,
      startingDeadlineSeconds: timetable.deadline,
    }),
    failedJobsHistoryLimit: timetable.failedLimit,
  });
}

function object(
  kind: string,
  name: string,
  more: Partial<KubeObject>,
  labels?: Record<string, string>,
): KubeObject {
  return {
    apiVersion: kind === 'PersistentVolumeClaim' ? 'v1' : API_VERSION,
    kind,
    ...more,
    metadata: {
      name,
      namespace: NAMESPACE,
      uid: `uid-${kind}-${name}`,
      generation: 1,
      ...(labels === undefined ? {} : { labels }),
      ...more.metadata,
    },
  };
}

export function scheduleObject(
  timetable: ScheduleSettings,
  uid: string,
  created: number,
  status?: Json,
): KubeObject {
  const made = object('SnapshotSchedule', timetable.name, { spec: scheduleSpec(timetable) });
  return {
    ...made,
    metadata: { ...made.metadata, uid, creationTimestamp: timeText(created) },
    ...(status === undefined ? {} : { status }),
  };
}

function policySpec({ suspend, repositories, source, keep }: PolicySettings): Json {
  const refs = repositories.map((name): Json => ({ kind: 'Repository', name }));
  const [only] = refs;
  return without({
    ...(refs.length === 1 && only !== undefined ? { repository: only } : { repositories: refs }),
    suspend: suspend || undefined,
    sources: [
      'claim' in source
        ? { pvc: { name: source.claim } }
        : { pvcSelector: { labelSelector: { matchLabels: { disk: source.disk } } } },
    ],
    retention: keep === undefined ? undefined : { keepLatest: keep },
  });
}

export function policyObject(name: string, recipe: PolicySettings): KubeObject {
  const labels = recipe.tier === undefined ? undefined : { tier: recipe.tier };
  return object('SnapshotPolicy', name, { spec: policySpec(recipe) }, labels);
}

export function repositoryObject(name: string, { zone, jitter }: Defaults): KubeObject {
  const scheduleDefaults = without({ timezone: zone, jitter });
  const isEmpty = Object.keys(scheduleDefaults).length === 0;
  return object('Repository', name, { spec: isEmpty ? {} : { scheduleDefaults } });
}

export function claimObject(name: string, disk: string): KubeObject {
  return object('PersistentVolumeClaim', name, {}, { disk });
}

/** The target of one Snapshot in a fan-out. */
export interface Backup {
  readonly claim: string | undefined;
  readonly repository: string | undefined;
}

function runSpec(policy: string, { claim, repository }: Backup): Json {
  const target = { pvc: { namespace: NAMESPACE, name: claim ?? '' } };
  return without({
    policyRef: { name: policy },
    repository:
      repository === undefined ? undefined : { kind: 'Repository', name: repository, namespace: NAMESPACE },
    source: claim === undefined ? undefined : { sourceIndex: 0, target },
  });
}

/** A Snapshot that another client created. */
export interface RunDraft {
  readonly name: string;
  readonly policy: string;
  readonly uid: string;
  readonly created: number;
  /** The schedule that its label names. */
  readonly schedule?: string;
  /** The uid in its owner annotation. */
  readonly owner?: string;
  readonly slot?: number;
  /** The uid of the schedule that controls it. */
  readonly controller?: string;
  /** Its target, if the policy has several. */
  readonly wanted?: Backup;
  readonly status?: Json;
}

function controllerOf({ schedule = '', controller = '' }: RunDraft): OwnerReference {
  return {
    apiVersion: API_VERSION,
    kind: 'SnapshotSchedule',
    name: schedule,
    uid: controller,
    controller: true,
  };
}

export function runObject(draft: RunDraft): KubeObject {
  const origin = draft.schedule === undefined ? 'manual' : 'scheduled';
  const annotations = {
    ...(draft.owner === undefined ? {} : { [OWNER_MARK]: draft.owner }),
    ...(draft.slot === undefined ? {} : { [SLOT_MARK]: timeText(draft.slot) }),
  };
  const made = object(
    'Snapshot',
    draft.name,
    { spec: runSpec(draft.policy, draft.wanted ?? { claim: undefined, repository: undefined }) },
    {
      [`${GROUP}/origin`]: origin,
      [`${GROUP}/config`]: draft.policy,
      ...(draft.schedule === undefined ? {} : { [SCHEDULE_LABEL]: draft.schedule }),
    },
  );
  return {
    ...made,
    metadata: {
      ...made.metadata,
      uid: draft.uid,
      creationTimestamp: timeText(draft.created),
      ...(Object.keys(annotations).length === 0 ? {} : { annotations }),
      ...(draft.controller === undefined ? {} : { ownerReferences: [controllerOf(draft)] }),
    },
    ...(draft.status === undefined ? {} : { status: draft.status }),
  };
}

/** The Job that executes a Snapshot. It has the same name, and the Snapshot controls it. */
export function jobObject(run: KubeObject): KubeObject {
  const { name, namespace = NAMESPACE, uid = '' } = run.metadata;
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name,
      namespace,
      uid: `uid-job-${uid}`,
      ownerReferences: [{ apiVersion: API_VERSION, kind: 'Snapshot', name, uid, controller: true }],
    },
    spec: {},
    status: { active: 1 },
  };
}
