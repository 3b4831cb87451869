import type { JsonObject, KubeObject } from '#core/object/object.ts';

/** A handed-over CronJob of the group `db`, unless a field says otherwise. Times are `HH:MM`. */
export interface MemberSketch {
  readonly name: string;
  readonly cron: string;
  readonly plan?: boolean;
  /** The built-in controller runs it. */
  readonly native?: boolean;
  /** The selector `shown=yes` leaves it out. */
  readonly hidden?: boolean;
  readonly group?: string;
  /** The recorded slot. */
  readonly last?: string;
  readonly run?: { readonly at: string; readonly end?: string; readonly manual?: boolean };
  readonly spec?: JsonObject;
  /** Without the prefix `minutehand.dev/`. */
  readonly annotations?: Readonly<Record<string, string>>;
}

const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'app:1' }] } };
const BACKUP = {
  applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' },
  backupClassName: 'dump',
};

function prefixed(annotations: Readonly<Record<string, string>>): Record<string, string> {
  return Object.fromEntries(
    Object.entries(annotations).map(([key, value]) => [`minutehand.dev/${key}`, value]),
  );
}

function scheduleOf(sketch: MemberSketch, namespace: string, day: string): KubeObject {
  const { name, cron, plan, native, hidden, group = 'db', last, spec, annotations } = sketch;
  const handover = plan || native ? {} : { scheduler: 'minutehand' };
  return {
    apiVersion: plan ? 'backups.cozystack.io/v1alpha1' : 'batch/v1',
    kind: plan ? 'Plan' : 'CronJob',
    metadata: {
      name,
      namespace,
      uid: `${name}-${namespace}`,
      labels: { shown: hidden ? 'no' : 'yes' },
      creationTimestamp: `${day}T00:00:00Z`,
      annotations: prefixed({ 'concurrency-group': group, ...handover, ...annotations }),
    },
    spec: plan
      ? { ...BACKUP, schedule: { cron }, ...spec }
      : {
          schedule: cron,
          timeZone: 'Etc/UTC',
          suspend: !native,
          jobTemplate: { spec: { template } },
          ...spec,
        },
    ...(last && { status: { lastScheduleTime: `${day}T${last}:00Z` } }),
  };
}

function runOf({ plan, native, run }: MemberSketch, schedule: KubeObject, day: string): KubeObject {
  const { apiVersion, kind } = schedule;
  const { name, namespace, uid } = schedule.metadata;
  const time = `${day}T${run.at}:00Z`;
  const metadata = {
    name: `${name}-${run.manual ? 'manual' : Date.parse(time) / 60_000}`,
    namespace,
    uid: `${uid}-run`,
    creationTimestamp: time,
    annotations: native
      ? {}
      : prefixed({ 'owner-uid': uid, ...(run.manual ? { manual: 'true' } : { slot: time }) }),
    ownerReferences: [{ apiVersion, kind, name, uid, controller: true }],
  };
  if (plan) {
    const status = { phase: run.end ?? 'Running', startedAt: time };
    return { apiVersion, kind: 'BackupJob', metadata, spec: { ...BACKUP, planRef: { name } }, status };
  }
  const conditions = run.end ? [{ type: run.end, status: 'True', lastTransitionTime: time }] : [];
  return { apiVersion, kind: 'Job', metadata, spec: { template }, status: { startTime: time, conditions } };
}

/** The schedules and their runs. The schedules were created at the start of the day. */
export function memberObjects(
  members: readonly MemberSketch[],
  namespace = 'shop',
  day = '2027-03-02',
): KubeObject[] {
  return members.flatMap((sketch) => {
    const schedule = scheduleOf(sketch, namespace, day);
    return sketch.run ? [schedule, runOf(sketch, schedule, day)] : [schedule];
  });
}
