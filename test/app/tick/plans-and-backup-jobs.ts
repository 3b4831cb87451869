import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { type Instant, instant, parseInstant } from '#core/time/instant.ts';

const VERSION = 'backups.cozystack.io/v1alpha1';
/** A time at which no namespace in these tests is swept. */
export const NOW = parseInstant('2026-06-10T03:00:10Z') as Instant;
export const SLOT = instant(NOW - 10);
export const DAY = 86_400;
export const YESTERDAY = '2026-06-09T03:00:00Z';
export const TODAY = '2026-06-10T03:00:00Z';
const APPLICATION = { kind: 'Redis', name: 'sessions' };

export function plan(namespace: string, last?: string, more: JsonObject = {}): KubeObject {
  return {
    apiVersion: VERSION,
    kind: 'Plan',
    metadata: {
      name: 'nightly',
      namespace,
      uid: `plan-${namespace}`,
      creationTimestamp: '2026-06-01T00:00:00Z',
      ...more,
    },
    spec: {
      applicationRef: APPLICATION,
      backupClassName: 'daily',
      schedule: { type: 'cron', cron: '0 3 * * *' },
    },
    ...(last === undefined ? {} : { status: { lastScheduleTime: last } }),
  };
}

interface Ordered {
  readonly phase?: string;
  readonly owner?: 'plan' | 'other';
  readonly metadata?: JsonObject;
}

export function backupJob(
  namespace: string,
  name: string,
  { phase, owner, metadata }: Ordered = {},
): KubeObject {
  const uid = owner === 'plan' ? `plan-${namespace}` : 'somebody';
  const reference = { apiVersion: VERSION, kind: 'Plan', name: 'nightly', uid, controller: true };
  return {
    apiVersion: VERSION,
    kind: 'BackupJob',
    metadata: {
      name,
      namespace,
      uid: `uid-${namespace}-${name}`,
      creationTimestamp: '2026-06-09T03:00:01Z',
      ...(owner === undefined ? {} : { ownerReferences: [reference] }),
      ...metadata,
    },
    spec: { backupClassName: 'daily', applicationRef: APPLICATION },
    ...(phase === undefined ? {} : { status: { phase } }),
  };
}

export const BACKUP_CLASS: KubeObject = {
  apiVersion: VERSION,
  kind: 'BackupClass',
  metadata: { name: 'daily', uid: 'class' },
  spec: { strategies: [] },
};
