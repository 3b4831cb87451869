import type { MemoryStore } from '#test/fakes/memory-store.ts';
import { runMinutehand } from './run-cli.ts';

/** Runs a command with a store in memory as its cluster. */
export function runOnStore(line: string, store: MemoryStore, now: string, io = {}) {
  return runMinutehand(line.split(' '), {
    clock: () => Date.parse(now),
    openCluster: async () => ({ ok: true, store: { ...store, diagnostics: () => [] } }),
    ...io,
  });
}
