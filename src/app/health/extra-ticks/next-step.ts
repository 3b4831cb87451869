/** Asks the engine whether a tick has something to do for an order, and which CronJob's tick. It writes nothing. */

import type { Config } from '#app/session/config/config.ts';
import { readShard } from '#app/session/config/parsers.ts';
import { settingsOf } from '#app/session/config/settings.ts';
import { CRON_JOB } from '#app/session/load/cluster-installation.ts';
import { type FoundInstallation, mountedConfigMaps } from '#app/session/load/installation.ts';
import { objectsIn } from '#app/session/load/list.ts';
import { foundIn } from '#app/session/load/releases.ts';
import { coversNamespace, selectionOf } from '#app/session/load/select.ts';
import { installationOf, type Session } from '#app/session/load/session.ts';
import { ordersOnly } from '#app/tick/extra-tick.ts';
import { decideTick } from '#app/tick/tick.ts';
import type { OrderChanges } from '#core/change/change-set.ts';
import { typesOf } from '#core/kind/types-of.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { scalarTextsAt } from '#core/object/value-at.ts';
import type { Shard } from '#core/reconcile/shard.ts';
import { instant } from '#core/time/instant.ts';
import { TICK_LABELS, tickContainer } from '#kubernetes/api/tick-cron-job.ts';
import { isActive } from './extra-job.ts';

export interface NextStep {
  /** Stays the same until a tick has done the step. */
  readonly id: string;
  /** The step records the order's result. */
  readonly isLast: boolean;
  /** Undefined if the caller may not read it, as a tenant. */
  readonly cronJob: KubeObject | undefined;
}

/** A doubtful installation may be a tenant's, whose pod the caller must not start. */
export async function readTrustedInstallations(session: Session): Promise<readonly FoundInstallation[]> {
  const installation = await installationOf(session);
  return 'doubt' in installation && installation.doubt !== undefined ? [] : foundIn(installation);
}

/** Reads the CronJobs again, because an administrator may suspend or upgrade them during a long wait. */
async function readActiveCronJobs(
  { store }: Session,
  { name, cronJob, tenant, suspended }: FoundInstallation,
): Promise<readonly NextStep['cronJob'][]> {
  if (cronJob === undefined) return tenant && !suspended ? [undefined] : [];
  const { namespace = '' } = cronJob.metadata;
  const listing = await store.listLabelled({ type: CRON_JOB, namespace, labels: TICK_LABELS });
  return objectsIn(listing).filter((one) => mountedConfigMaps(one).includes(name) && isActive(one));
}

/** The chart's one CronJob runs all shards. With `--shard`, each has a CronJob of its own. */
function shardOf(cronJob: KubeObject | undefined): Shard | undefined {
  const args = scalarTextsAt(tickContainer(cronJob), 'args').join(' ');
  const text = /(?:^| )--shard[= ](\S+)/.exec(args)?.[1];
  try {
    return text === undefined ? undefined : readShard(text);
  } catch {
    // The index comes from a variable of the pod.
    return undefined;
  }
}

function stepIdOf({ key: own, state, changes }: OrderChanges): string | undefined {
  const writes = changes.filter(({ verb }) => verb !== 'event');
  if (writes.length === 0) return undefined;
  // A failed attempt changes the order's status, and so the status writes of the next one.
  const targets = writes.filter(({ verb }) => verb !== 'apply' && verb !== 'annotate');
  return [keyId(own), state, ...targets.map(({ verb, key }) => `${verb} ${keyId(key)}`)].join();
}

/** An order that waits, as in the queue, also advances when another one starts or ends. */
function nextStepOf(
  order: KubeObject,
  works: readonly OrderChanges[],
): Omit<NextStep, 'cronJob'> | undefined {
  const own = works.find(({ key }) => keyId(key) === keyId(keyOf(order)));
  if (own === undefined) return undefined;
  const isWaiting = own.state === 'pending' || own.state === 'waiting';
  const ahead = works.filter(({ state }) => isWaiting && ['started', 'succeeded', 'failed'].includes(state));
  const id = [own, ...ahead].map(stepIdOf).find((one) => one !== undefined);
  return id === undefined ? undefined : { id, isLast: own.state === 'succeeded' || own.state === 'failed' };
}

type Decide = (order: KubeObject) => Promise<readonly OrderChanges[]>;

/** Returns a function that decides as an extra tick would. Orders of one driver and namespace share a decision. */
function decider({ ports, store }: Session, config: Config, shard: Shard | undefined): Decide {
  const decisions = new Map<string, ReturnType<Decide>>();
  const { settings, kinds, drivers: enabled } = settingsOf(ports, {}, 'cluster', config);
  return async (order) => {
    const drivers = enabled.filter(
      ({ id, orders }) => settings.writers[id] !== 'observe' && orders.some((type) => isOfType(order, type)),
    );
    if (drivers.length === 0) return [];
    // The places in the queue are shared by all namespaces.
    const namespace = settings.maxRunningBackups === undefined ? order.metadata.namespace : undefined;
    const id = [namespace, ...drivers.map((driver) => driver.id)].join();
    const decision =
      decisions.get(id) ??
      decideTick(store, {
        kinds,
        drivers,
        settings,
        shard,
        selection: selectionOf({ namespace }, config),
        now: instant(ports.clock() / 1000),
        reading: 'needed',
        postponedSweeps: new Set(),
        reads: namespace
          ? { local: { types: typesOf(kinds, drivers), namespaces: [namespace] } }
          : { clusterWide: drivers.flatMap(({ orders }) => orders) },
        ...ordersOnly({ kinds, drivers }),
      }).then(({ reconciliation }) => reconciliation.changeSet.works);
    decisions.set(id, decision);
    return decision;
  };
}

async function stepsUnder(
  session: Session,
  installation: FoundInstallation,
  orders: readonly KubeObject[],
): Promise<readonly (readonly [KubeObject, NextStep])[]> {
  const covered = orders.filter((one) => coversNamespace(installation.config, keyOf(one).namespace));
  if (covered.length === 0) return [];
  const steps: [KubeObject, NextStep][] = [];
  for (const cronJob of await readActiveCronJobs(session, installation)) {
    const decide = decider(session, installation.config, shardOf(cronJob));
    for (const order of covered) {
      const step = nextStepOf(order, await decide(order));
      if (step !== undefined) steps.push([order, { ...step, cronJob }]);
    }
  }
  return steps;
}

/** Finds the orders whose next step is a tick's. The first installation wins where several overlap. */
export async function findSteps(
  session: Session,
  installations: readonly FoundInstallation[],
  orders: readonly KubeObject[],
): Promise<ReadonlyMap<KubeObject, NextStep>> {
  const steps = await Promise.all(installations.map((one) => stepsUnder(session, one, orders)));
  return new Map(steps.flat().reverse());
}
