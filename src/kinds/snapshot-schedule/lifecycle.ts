import { isObject } from '#core/object/canonical.ts';
import type { RunLifecycle } from '#core/run/lifecycle.ts';
import { formatInstant } from '#core/time/instant.ts';
import { queue } from './queue.ts';

/** Simulates Kopiur's status writes. A failed Snapshot has no stored data. */
export const lifecycle: RunLifecycle = {
  queue,
  begun: (run, at) => ({ ...run, status: { phase: 'Running', timing: { startTime: formatInstant(at) } } }),
  ended: (run, at, end) => {
    const status = isObject(run.status) ? run.status : {};
    const timing = isObject(status.timing) ? status.timing : {};
    return {
      ...run,
      status: {
        ...status,
        phase: end === 'succeeded' ? 'Succeeded' : 'Failed',
        ...(end === 'succeeded' ? { snapshot: { kopiaSnapshotID: 'simulated' } } : {}),
        timing: { ...timing, endTime: formatInstant(at) },
      },
    };
  },
};
