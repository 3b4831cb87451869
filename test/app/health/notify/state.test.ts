import { expect, test } from 'vitest';
import { MAX_ALERT_STATE_BYTES, openState } from '#app/health/notify/state.ts';
import { keyId } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import { advanceAlerts } from '#health/notify/alerts.ts';
import type { HealthObservation } from '#health/notify/observation.ts';
import type { Store } from '#store/port.ts';

const NOW = instant(1_800_000_000);
const LEASE = { namespace: 'minutehand', name: 'state' };

function brokenSchedules(nameLength: number): ReadonlyMap<string, HealthObservation> {
  const health = { health: 'overdue', reason: 'SlotNotStarted', message: '"語'.repeat(200) } as const;
  return new Map(
    Array.from({ length: 10_000 }, (_, index) => {
      const name = String(index).padEnd(nameLength, 'n');
      const key = { group: 'batch', kind: 'CronJob', namespace: name, name };
      return [keyId(key), { key, ...health, labels: {}, isMuted: false }];
    }),
  );
}

test.each([
  [1, 1],
  [1, 63],
  [20, 1],
])(
  'the largest state of %i sinks, with names of %i characters, fits in an annotation',
  async (count, length) => {
    const view = {
      now: NOW,
      alertAfter: 0,
      isRouted: () => true,
      covers: () => true,
      bytes: MAX_ALERT_STATE_BYTES / count,
    };
    const opened = advanceAlerts([], { ...view, observations: brokenSchedules(length) }).alerts;
    const alerts = opened.map((alert) => ({
      ...alert,
      ending: 'recovered' as const,
      at: NOW,
      announcedAt: NOW,
      hasChanged: true,
    }));
    const sink = {
      alerts,
      pauses: Object.fromEntries(Array.from({ length: 512 / count }, (_, index) => [4e9 + index, NOW])),
      remindedAt: NOW,
      overflow: { count: 10_000, at: NOW },
      failingSince: NOW,
      retryAt: NOW,
      reportedGap: NOW,
    };
    const sinks = new Map(Array.from({ length: count }, (_, index) => [String(index).padEnd(63, 's'), sink]));
    let stored: KubeObject | undefined;
    const store: Pick<Store, 'get' | 'create'> = {
      get: async () => (stored ? { state: 'found', object: stored } : { state: 'missing' }),
      create: async (_, object) => {
        stored = object;
        return { ok: true, object };
      },
    };
    await (await openState(store as Store, LEASE)).save({ sinks });
    const size = Buffer.byteLength(Object.entries(stored?.metadata.annotations ?? {}).join());
    expect(size).toBeGreaterThan(200 * 1024);
    expect(size).toBeLessThan(256 * 1024);
    expect((await openState(store as Store, LEASE)).state.sinks).toMatchObject(sinks);
  },
);
