import type { ScheduleChanges } from '#core/change/change-set.ts';
import type { CreateChange } from '#core/model/change.ts';
import { typeId } from '#core/model/observed.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import type { DeleteOutcome } from '#core/run/outcome.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { launchRun } from './pools.ts';
import { type SimState, wakeWatchers } from './state.ts';

const DELETED: DeleteOutcome = { state: 'deleted' };

function start(sim: SimState, owner: string, change: CreateChange, tick: Instant): KubeObject {
  const { cluster: world, tickAt } = sim;
  const line = sim.schedules.get(owner);
  const created = world.create(change, tick);
  if (sim.orders?.simulates(created) === true) {
    sim.orders.add({ object: created, type: change.type }, line, tickAt(instant(tick + 1)));
    return created;
  }
  const kind = sim.input.kinds.find(({ run }) => typeId(run) === typeId(change.type));
  if (kind !== undefined)
    launchRun(sim, { kind, run: created, line, seconds: line?.duration?.seconds ?? 0 }, tick);
  return created;
}

/**
 * Applies a schedule's changes, assuming that every write succeeds.
 * @returns whether there were any changes
 */
export function applyScheduleChanges(
  sim: SimState,
  reconciliation: Reconciliation,
  schedule: ScheduleChanges,
  tick: Instant,
): boolean {
  const { cluster: world } = sim;
  const owner = keyId(schedule.key);
  const next = sim.tickAt(instant(tick + 1));
  const made: KubeObject[] = [];
  let victims = 0;
  let wrote = false;
  for (const change of schedule.changes) {
    if (change.verb === 'event') continue;
    wrote = true;
    if (change.verb === 'create') made.push(start(sim, owner, change, tick));
    if (change.verb === 'delete' && change.reason === 'Replaced') victims += 1;
    if (change.verb === 'delete' || change.verb === 'annotate') {
      wakeWatchers(sim, world.apply(change), next);
      sim.orders?.wake(keyId(change.key), tick);
    }
  }
  if (!wrote) return false;
  const settlement = reconciliation.settleWith(schedule, {
    creates: made.map((object) => ({ state: 'created', object })),
    victims: Array.from({ length: victims }, () => DELETED),
  });
  if (settlement?.status !== undefined) world.apply(settlement.status);
  return true;
}
