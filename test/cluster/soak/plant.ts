import { PLAN } from '#backups/api/resources.ts';
import type { JsonObject } from '#core/object/object.ts';
import { apiVersionOf, type ResourceType } from '#core/object/resource.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { POLICY as DEFRAG_POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { REPOSITORY, SCHEDULE, POLICY as SNAPSHOT_POLICY } from '#schedules/snapshot-schedule/resources.ts';
import { mapLimited } from '#store/map-concurrently.ts';
import type { Endpoint } from '#test/cluster/support/request.ts';
import { create, createNamespace, SETUP_CONCURRENCY } from '#test/cluster/world/api.ts';
import { secondsOf } from '#test/system/properties/support/expected.ts';
import {
  NAMESPACE,
  policyObject,
  repositoryObject,
  scheduleSpec,
} from '#test/system/properties/support/snapshot/objects.ts';
import { specOf } from '#test/system/properties/support/timetable.ts';
import { CRONS, EXPRESSIONS, type GeneratedSchedules, namespaces } from './authors.ts';
import type { ScheduleModel } from './books/book.ts';
import { cronScheduleModel } from './books/minutely.ts';
import { type PlanTimetable, planModel } from './books/plan.ts';
import { type ScheduleGroup, type ServerMetadata, snapshotScheduleModel } from './books/snapshots.ts';

interface Draft {
  readonly namespace: string;
  readonly name: string;
  readonly labels?: Readonly<Record<string, string>>;
  readonly spec: JsonObject;
}

async function plantObject(server: Endpoint, type: ResourceType, draft: Draft): Promise<ServerMetadata> {
  const { namespace, name, labels = {}, spec } = draft;
  const body = {
    apiVersion: apiVersionOf(type),
    kind: type.kind,
    metadata: { name, namespace, labels },
    spec,
  };
  const { metadata } = await create(server, type, body);
  const { uid = '', creationTimestamp } = metadata as {
    readonly uid?: string;
    readonly creationTimestamp?: string;
  };
  return { uid, created: secondsOf(creationTimestamp) ?? Number.NaN };
}

async function plantMinutely(
  server: Endpoint,
  { timetable, isValid }: GeneratedSchedules['minutely'][number],
): Promise<ScheduleModel> {
  const { kind, namespace, name } = timetable;
  const spec = specOf(timetable) as JsonObject;
  const type = kind === 'CronJob' ? CRON_JOB : DEFRAG_POLICY;
  const { created } = await plantObject(server, type, { namespace, name, spec });
  return cronScheduleModel(timetable, { created, isValid, expressions: EXPRESSIONS });
}

async function plantPlan(server: Endpoint, plan: PlanTimetable): Promise<ScheduleModel> {
  const { namespace, name, when } = plan;
  const prefix = when.zone === 'UTC' ? '' : `CRON_TZ=${when.zone} `;
  const spec = {
    applicationRef: { kind: 'Redis', name: 'sessions' },
    backupClassName: 'nightly',
    schedule: { cron: `${prefix}${when.expression}` },
  };
  const { created } = await plantObject(server, PLAN, { namespace, name, spec });
  return planModel(plan, created);
}

async function plantCell(server: Endpoint, cell: ScheduleGroup): Promise<ScheduleModel> {
  for (const [name, defaults] of cell.defaults) {
    const { spec } = repositoryObject(name, defaults);
    await plantObject(server, REPOSITORY, { namespace: NAMESPACE, name, spec: spec as JsonObject });
  }
  for (const [name, recipe] of cell.recipes) {
    const { spec, metadata } = policyObject(name, recipe);
    const { labels = {} } = metadata;
    await plantObject(server, SNAPSHOT_POLICY, {
      namespace: NAMESPACE,
      name,
      labels,
      spec: spec as JsonObject,
    });
  }
  const born: ServerMetadata[] = [];
  for (const timetable of cell.timetables) {
    const spec = scheduleSpec(timetable) as JsonObject;
    born.push(await plantObject(server, SCHEDULE, { namespace: NAMESPACE, name: timetable.name, spec }));
  }
  return snapshotScheduleModel(cell, born, CRONS);
}

/** Creates all objects on the server, and returns one model per group of related schedules. */
export async function createSchedules(
  server: Endpoint,
  authors: GeneratedSchedules,
): Promise<readonly ScheduleModel[]> {
  for (const namespace of [...namespaces, NAMESPACE]) await createNamespace(server, namespace);
  return [
    ...(await mapLimited(authors.minutely, SETUP_CONCURRENCY, (one) => plantMinutely(server, one))),
    ...(await mapLimited(authors.plans, SETUP_CONCURRENCY, (plan) => plantPlan(server, plan))),
    ...(await mapLimited(authors.cells, SETUP_CONCURRENCY, (cell) => plantCell(server, cell))),
  ];
}
