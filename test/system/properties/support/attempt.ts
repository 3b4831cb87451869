import type { Store } from '#store/port.ts';
import { Crash, type Fault, type FaultyStore, faultyStore, type WriteRequest } from './faulty-store.ts';
import type { Tick } from './tick.ts';

export interface Attempt {
  /** Absent where the process died. */
  readonly tick: Tick | undefined;
  readonly faulty: FaultyStore;
  /** Whether a fault or a concurrent edit occurred. */
  readonly disturbed: boolean;
}

export interface Disturbance {
  /** @returns whether another client acted just before the write */
  readonly meddle: (write: WriteRequest, index: number) => boolean;
  readonly faultFor: (write: WriteRequest, index: number) => Fault | undefined;
}

/** Runs one tick with injected faults. */
export async function attempt(
  store: Store,
  { meddle, faultFor }: Disturbance,
  tick: (store: Store) => Promise<Tick>,
): Promise<Attempt> {
  let disturbed = false;
  const faulty = faultyStore(store, async (write, index) => {
    const fault = faultFor(write, index);
    if (meddle(write, index)) disturbed = true;
    if (fault !== undefined) disturbed = true;
    return fault;
  });
  try {
    return { tick: await tick(faulty), faulty, disturbed };
  } catch (error) {
    if (!(error instanceof Crash)) throw error;
    return { tick: undefined, faulty, disturbed };
  }
}
