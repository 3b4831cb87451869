import { type SimState, wakeWatchers } from '#analysis/simulation/state.ts';
import type { OrderStep } from '#core/kind/driver.ts';
import type { OrderApply } from '#core/model/change.ts';
import { typeId } from '#core/model/observed.ts';
import { isObject } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import { deletePod, type Kubelet, removePodFinalizers, type SimulatedOrder, startPod } from './kubelet.ts';

interface WriteContext {
  readonly sim: Omit<SimState, 'orders'>;
  readonly parts: Kubelet;
  readonly order: SimulatedOrder;
  /** The first tick that sees the writes. */
  readonly next: Instant;
}

function annotated(object: KubeObject, { annotations = {} }: OrderApply): KubeObject['metadata'] {
  const { metadata } = object;
  const merged = Object.entries({ ...metadata.annotations, ...annotations });
  const kept = merged.filter((entry): entry is [string, string] => entry[1] !== null);
  const { annotations: _before, ...others } = metadata;
  return kept.length === 0 ? others : { ...others, annotations: Object.fromEntries(kept) };
}

function replaceOrder({ sim, order, next }: WriteContext, change: OrderApply | undefined): void {
  const { cluster: world } = sim;
  const type = typeId(order.type);
  const before = world.run(type, order.id);
  if (before === undefined) return;
  const after =
    change === undefined || !isObject(change.fields)
      ? undefined
      : { ...before, metadata: annotated(before, change), status: change.fields };
  order.status = after?.status ?? before.status;
  wakeWatchers(sim, world.replace(type, before, after), next);
}

function writeStep(place: WriteContext, step: OrderStep, at: Instant): void {
  const { parts, order } = place;
  switch (step.verb) {
    case 'add':
      startPod(parts, order, step.change.object, at);
      break;
    case 'free':
      if (step.change.verb === 'release')
        removePodFinalizers(parts, order, step.change.key.name, step.change.finalizers);
      break;
    case 'remove':
      deletePod(parts, order, step.change.key.name, at);
      break;
    case 'apply':
      replaceOrder(place, step.change);
      break;
    case 'delete':
      replaceOrder(place, undefined);
      break;
    case 'create':
    case 'annotate':
    case 'release':
      // Managed Jobs do not use these steps.
      break;
  }
}

/** Applies an order's steps, assuming that every write succeeds. */
export function applyOrderSteps(
  place: WriteContext,
  steps: readonly OrderStep[],
  at: Instant,
): 'nothing' | 'written' | 'deleted' {
  for (const step of steps) writeStep(place, step, at);
  if (steps.some(({ verb }) => verb === 'delete')) return 'deleted';
  return steps.length === 0 ? 'nothing' : 'written';
}
