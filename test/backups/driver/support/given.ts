import { JOB_DRIVER } from '#backups/driver/index.ts';
import { renderTemplate } from '#backups/driver/templates/template.ts';
import { checkContextOf } from '#core/change/check-facts.ts';
import { checkOrderChanges } from '#core/change/check-order.ts';
import type { LiveObject, OrderInput, OrderPlan, Wants } from '#core/kind/driver.ts';
import type { Settings } from '#core/kind/kind.ts';
import { type Listing, typeId } from '#core/model/observed.ts';
import { observedOf, type ReferentList, referentsOf } from '#core/model/referents.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { orderChanges } from '#core/reconcile/orders.ts';
import { parseInstant } from '#core/time/instant.ts';

const NOW = '2026-11-29T03:00:30Z';
/** Thirty minutes and one second before NOW. */
export const LONG_AGO = '2026-11-29T02:30:29Z';
export const GROUP = 'backups.cozystack.io';
export const DRIVER_GROUP = 'jobdriver.backups.cozystack.io';

const SETTINGS: Settings = { graceSeconds: 90, defaultTimeZone: 'UTC', writers: {}, retention: {} };

const STRATEGY_REF = { apiGroup: DRIVER_GROUP, kind: 'JobBackupStrategy', name: 'dump' };
export const PINNED = { parameters: { bucket: 'silver' }, strategyRef: STRATEGY_REF };

type Metadata = Partial<KubeObject['metadata']>;

export function backupJob(
  status: JsonObject = {},
  more: { metadata?: Metadata; spec?: Json } = {},
): KubeObject {
  return {
    apiVersion: `${GROUP}/v1alpha1`,
    kind: 'BackupJob',
    metadata: {
      name: 'nightly-1',
      namespace: 'shop',
      uid: 'uid-order',
      resourceVersion: '7',
      creationTimestamp: '2026-11-29T03:00:00Z',
      ...more.metadata,
    },
    spec: more.spec ?? {
      planRef: { name: 'nightly' },
      applicationRef: { kind: 'Redis', name: 'sessions' },
      backupClassName: 'silver',
    },
    status,
  };
}

export function restoreJob(
  status: JsonObject = {},
  more: { metadata?: Metadata; spec?: Json } = {},
): KubeObject {
  return {
    apiVersion: `${GROUP}/v1alpha1`,
    kind: 'RestoreJob',
    metadata: {
      name: 'back',
      namespace: 'shop',
      uid: 'uid-restore',
      resourceVersion: '9',
      creationTimestamp: '2026-11-29T03:00:00Z',
      ...more.metadata,
    },
    spec: more.spec ?? { backupRef: { name: 'nightly-1' } },
    status,
  };
}

export function backupClass(entry: JsonObject = {}): KubeObject {
  const strategy = {
    application: { kind: 'Redis' },
    strategyRef: STRATEGY_REF,
    parameters: { bucket: 'silver' },
    ...entry,
  };
  return {
    apiVersion: `${GROUP}/v1alpha1`,
    kind: 'BackupClass',
    metadata: { name: 'silver', uid: 'uid-class' },
    spec: { strategies: [strategy] },
  };
}

export function strategy(more: JsonObject = {}): KubeObject {
  return {
    apiVersion: `${DRIVER_GROUP}/v1alpha1`,
    kind: 'JobBackupStrategy',
    metadata: { name: 'dump', uid: 'uid-strategy' },
    spec: {
      template: {
        metadata: { labels: { tier: '{{ Mode }}' } },
        spec: {
          containers: [
            {
              name: 'mover',
              image: 'registry.example.net/mover:1',
              args: ['--host={{ Release.Name }}', '--bucket={{ Parameters.bucket }}'],
            },
          ],
        },
      },
      ...more,
    },
  };
}

export function batchJob(
  status: JsonObject = {},
  more: { metadata?: Metadata; owner?: string; pinned?: string; name?: string } = {},
): KubeObject {
  const owner = more.owner ?? 'uid-order';
  return {
    apiVersion: 'batch/v1',
    kind: 'Job',
    metadata: {
      name: more.name ?? 'nightly-1-backup',
      namespace: 'shop',
      uid: 'uid-job',
      annotations: { 'minutehand.dev/pinned-strategy': more.pinned ?? JSON.stringify(PINNED) },
      ownerReferences: [
        {
          apiVersion: `${GROUP}/v1alpha1`,
          kind: 'BackupJob',
          name: 'nightly-1',
          uid: owner,
          controller: true,
        },
      ],
      ...more.metadata,
    },
    spec: {},
    status,
  };
}

export function jobEnd(type: 'Complete' | 'Failed', more: JsonObject = {}): JsonObject {
  const at = '2026-11-29T03:00:20Z';
  const condition = { type, status: 'True', lastTransitionTime: at, ...more };
  return { conditions: [condition], ...(type === 'Complete' ? { completionTime: at } : {}) };
}

export function backup(
  status: JsonObject = { phase: 'Ready' },
  more: { metadata?: Metadata; spec?: JsonObject } = {},
): KubeObject {
  return {
    apiVersion: `${GROUP}/v1alpha1`,
    kind: 'Backup',
    metadata: {
      name: 'nightly-1',
      namespace: 'shop',
      uid: 'uid-backup',
      resourceVersion: '11',
      annotations: { 'minutehand.dev/owner-uid': 'uid-order' },
      ...more.metadata,
    },
    spec: {
      applicationRef: { kind: 'Redis', name: 'sessions' },
      strategyRef: STRATEGY_REF,
      takenAt: '2026-11-29T03:00:20Z',
      driverMetadata: { [`${DRIVER_GROUP}/parameter/bucket`]: 'silver', 'other.example.org/key': 'x' },
      ...more.spec,
    },
    status,
  };
}

const REDIS: KubeObject = {
  apiVersion: 'apps.cozystack.io/v1alpha1',
  kind: 'Redis',
  metadata: { name: 'sessions', namespace: 'shop' },
};

export interface DriverCase {
  readonly objects: readonly KubeObject[];
  readonly live?: LiveObject;
  readonly pods?: ReferentList;
  readonly now?: string;
  readonly writer?: 'manage' | 'observe';
  /** `group/Kind` of lists that could not be read. */
  readonly unreadable?: readonly string[];
}

export function inputOf({ objects, live, pods, now = NOW, writer, unreadable = [] }: DriverCase): OrderInput {
  const at = parseInstant(now);
  if (at === undefined) throw new Error(`${now} is no time`);
  const observed = new Map<string, Listing>(observedOf(objects.map((object) => ({ object }))));
  for (const id of unreadable) observed.set(id, { state: 'unreadable', reason: 'forbidden' });
  return {
    observed,
    referents: referentsOf(observed),
    settings: writer === undefined ? SETTINGS : { ...SETTINGS, writers: { 'job-driver': writer } },
    now: at,
    live: {
      object: () => live ?? { state: 'found', object: REDIS },
      labelled: () => pods ?? { state: 'read', objects: [] },
    },
    render: renderTemplate,
  };
}

/** Returns the plan for the only BackupJob or RestoreJob. Throws if it fails the self-check. */
export function planOrder(given: DriverCase): OrderPlan {
  const input = inputOf(given);
  const works = JOB_DRIVER.works(input).filter(({ type }) => typeId(type) !== `${GROUP}/Backup`);
  const [work, ...others] = works;
  if (work === undefined || others.length > 0) throw new Error(`${works.length} orders`);
  const { observed, settings, now } = input;
  const changes = orderChanges({ driver: JOB_DRIVER, work }, new Set(), now);
  const problems = checkOrderChanges(
    changes,
    checkContextOf({ observed, settings, kinds: [], drivers: [JOB_DRIVER] }),
  );
  if (problems.length > 0) throw new Error(problems.join('; '));
  return work;
}

export function extraReadsOf(given: DriverCase): Wants {
  return JOB_DRIVER.wants(inputOf(given));
}

/** Formats each step as one line: the created object, or the phase and reason of a status write. */
export function linesOf({ steps }: OrderPlan): readonly string[] {
  // The scenarios and recovery tests cover the annotations.
  return steps
    .filter(({ verb }) => verb !== 'annotate')
    .map((step) => {
      if (step.verb === 'release') return `release ${step.finalizers.join(' ')}`;
      const { key } = step.change;
      if (step.verb === 'create') return `create ${key.kind} ${key.name}`;
      if (step.verb === 'apply') return `status ${key.kind} ${statusLine(step.change.fields)}`;
      return `${step.verb} ${key.kind} ${key.name}`;
    });
}

function statusLine(fields: JsonObject): string {
  const conditions = Array.isArray(fields.conditions) ? (fields.conditions as readonly JsonObject[]) : [];
  const [ready] = conditions.filter(({ type }) => type === 'Ready');
  return [fields.phase, ready?.reason].filter((part) => part !== undefined).join(' ');
}

/** Returns the status that the last step writes. */
export function lastStatus({ steps }: OrderPlan): JsonObject {
  const step = steps.at(-1);
  if (step?.verb !== 'apply') throw new Error('no status is written last');
  return step.change.fields;
}

/** Returns the created object of this kind. */
export function createdObject({ steps }: OrderPlan, kind: string): KubeObject {
  const [object] = steps.flatMap((step) =>
    step.verb === 'create' && step.change.key.kind === kind ? [step.change.object] : [],
  );
  if (object === undefined) throw new Error(`no ${kind} is made`);
  return object;
}

/** Returns the status of a BackupJob or RestoreJob whose Job was created. */
export function jobCreatedStatus(name = 'nightly-1-backup'): JsonObject {
  return {
    phase: 'Running',
    startedAt: '2026-11-29T03:00:05Z',
    conditions: [
      {
        type: 'Ready',
        status: 'False',
        reason: 'JobCreated',
        message: `Job ${name} was created`,
        lastTransitionTime: '2026-11-29T03:00:05Z',
      },
    ],
  };
}
