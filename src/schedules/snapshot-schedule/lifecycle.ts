import { isObject } from '#core/object/canonical.ts';
import { keyOf } from '#core/object/key.ts';
import { readTime, timeOf } from '#core/object/time-field.ts';
import { valueAt } from '#core/object/value-at.ts';
import type { RunLifecycle, RunQueue } from '#core/run/lifecycle.ts';
import { formatInstant } from '#core/time/instant.ts';
import { ownRepository } from './lanes.ts';
import { policyOf } from './observe.ts';
import { findPolicy, findRepository } from './policy.ts';

const PARKED = { type: 'RepositorySlotAvailable', status: 'False', reason: 'WaitingForSlot' };

/** Kopiur keeps a Snapshot pending while its repository is at `maxConcurrentJobs`. Zero means no limit. */
const queue: RunQueue = {
  poolOf: (run, referents) => {
    const policy = findPolicy(referents, run.metadata.namespace ?? '', policyOf(run) ?? '');
    const repository =
      ownRepository(run) ?? (policy.state === 'found' ? policy.policy.repositories[0] : undefined);
    const found = repository && findRepository(referents, repository);
    if (found?.state !== 'found') return undefined;
    const limit = valueAt(found.object.spec ?? {}, ['concurrency', 'maxConcurrentJobs']);
    return typeof limit === 'number' && limit >= 1
      ? { key: keyOf(found.object), setting: 'maxConcurrentJobs', limit }
      : undefined;
  },
  parked: (run) => ({ ...run, status: { phase: 'Pending', conditions: [PARKED] } }),
  startedAt: ({ status }) => timeOf(readTime(isObject(status) ? status.timing : undefined, 'startTime')),
};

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
