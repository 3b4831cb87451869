import type { Settings } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import type { Instant } from '#core/time/instant.ts';
import type { Store } from '#store/port.ts';
import { memoryFiles } from '#test/fakes/memory-files.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { openOn } from '#test/store/directory/support.ts';
import { Crash, type Fault, type FaultyStore, faultyStore, type Write } from './faulty-store.ts';
import { interleaved } from './interleaved.ts';
import { runTick, SETTINGS } from './tick.ts';
import { RETRIED } from './write-trouble.ts';

/** Storage that successive processes can open. */
export interface ReopenableStore {
  readonly open: (now: Instant) => Promise<Store>;
  /** Wraps the store that a tick uses. */
  readonly between?: (store: Store) => Store;
}

export function inMemory(objects: readonly KubeObject[], now: Instant): ReopenableStore {
  const store = memoryStore({ objects, now });
  return { open: async () => store };
}

/** A store with concurrent writes, whose order depends on the seed. */
export function withReorderedWrites(
  objects: readonly KubeObject[],
  now: Instant,
  seed: number,
): ReopenableStore {
  const store = memoryStore({ objects, now, writesAtOnce: 4 });
  return { open: async () => store, between: (faulty) => interleaved(faulty, seed) };
}

export function inDirectory(objects: readonly KubeObject[]): ReopenableStore {
  const disk = memoryFiles();
  const clock = { now: 0 };
  return {
    open: (now) => {
      clock.now = now * 1000;
      // The previous process is known to be dead, so its lock does not block.
      return openOn(disk, objects, { now, clock: () => clock.now, isDead: () => true });
    },
  };
}

/** The faults that can hit a write. The keys appear in test titles. */
export const FAULTS: Readonly<Record<string, (verb: Write['verb']) => Fault>> = {
  'dies before': () => ({ state: 'crashBefore' }),
  'dies after': () => ({ state: 'crash' }),
  'loses the response to': () => ({ state: 'loseReply', kind: 'transient' }),
  'gets a conflict when it retries': (verb) => ({
    state: 'loseReply',
    kind: RETRIED[verb],
  }),
  'gets an error for': () => ({ state: 'refuse', kind: 'transient' }),
};

interface TickOptions extends Pick<ReopenableStore, 'between'> {
  readonly settings?: Settings;
}

/** Runs one tick, optionally with a fault or crash at one write. */
export async function tickWith(
  store: Store,
  now: Instant,
  faultAt?: { readonly write: number; readonly fault: string },
  { settings = SETTINGS, between = (one) => one }: TickOptions = {},
): Promise<FaultyStore> {
  const faulty = faultyStore(store, async ({ verb }, index) =>
    index === faultAt?.write ? FAULTS[faultAt.fault]?.(verb) : undefined,
  );
  try {
    await runTick(between(faulty), now, settings);
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
  }
  return faulty;
}
