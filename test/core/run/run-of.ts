import type { Run } from '#core/run/phase.ts';

/** Returns a running run with this name and the given overrides. */
export function runOf(name: string, more: Partial<Run> = {}): Run {
  return {
    object: {
      apiVersion: 'test/v1',
      kind: 'Run',
      metadata: { name, namespace: 'space', uid: `uid-${name}` },
    },
    phase: 'running',
    phaseText: 'Running',
    terminating: false,
    manual: false,
    ...more,
  };
}
