import { applyChangeSet } from '#app/tick/apply/apply.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyText } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { EVENT } from '#core/object/resource.ts';
import type { Reconciliation } from '#core/reconcile/reconcile.ts';
import { Crash, type MemoryStore } from '#test/fakes/memory-store.ts';

/** How to open a fresh copy of the store, and how to decide on it. */
export interface Retry {
  readonly open: () => MemoryStore;
  readonly decide: (store: MemoryStore) => Promise<Reconciliation>;
}

const OTHER_EVERY_TIME = new Set(['uid', 'resourceVersion', 'creationTimestamp']);

/** The state that must be the same after any crash. Events are excluded because a crash can lose them. */
function picture(objects: readonly KubeObject[]): unknown {
  const kept = objects.filter((object) => object.kind !== EVENT.kind);
  return JSON.parse(JSON.stringify(kept, (key, value) => (OTHER_EVERY_TIME.has(key) ? undefined : value)));
}

async function tick(store: MemoryStore, decide: Retry['decide']): Promise<void> {
  try {
    await applyChangeSet(store, await decide(store));
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
  }
}

/** Crashes a tick after each write in turn, and checks that the next tick reaches the fault-free result. */
export async function crashSweep({ open, decide }: Retry): Promise<string[]> {
  const undisturbed = open();
  await tick(undisturbed, decide);
  const wanted = picture(undisturbed.objects());
  const broken: string[] = [];
  for (const [index, write] of undisturbed.writes().entries()) {
    const store = open();
    store.crashAfterWrite(index + 1);
    await tick(store, decide);
    await tick(store, decide);
    if (!sameValue(picture(store.objects()), wanted))
      broken.push(`a crash after ${write.verb} ${keyText(write.key)} does not heal`);
  }
  return broken;
}
