/** Plans in several namespaces on a cluster in memory, whose writes can hang in simulated time. */

import { setImmediate as nextTurn } from 'node:timers/promises';
import { vi } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { backupClass, GROUP, strategy } from '#test/backups/driver/support/given.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

const SLOT_MS = Date.parse('2026-01-01T03:00:00Z');
export const WEBHOOK_ERROR = 'failed calling webhook "gate.example.test": context deadline exceeded';

const template = { spec: { containers: [{ name: 'main', image: 'mover' }] } };
const CONFIG = {
  jobDriver: 'manage',
  lease: 'minutehand/minutehand',
  telemetry: { health: true },
  notifications: { sinks: [{ name: 'team', type: 'webhook', urlEnv: 'HOOK' }] },
};

export function plansIn(namespace: string, count: number, annotations = {}) {
  return Array.from({ length: count }, (_, index) => `db-${index}`).flatMap((name) => [
    { apiVersion: 'apps.cozystack.io/v1alpha1', kind: 'Redis', metadata: { name, namespace } },
    {
      apiVersion: `${GROUP}/v1alpha1`,
      kind: 'Plan',
      metadata: { name, namespace, annotations },
      spec: {
        applicationRef: { kind: 'Redis', name },
        backupClassName: 'silver',
        schedule: { cron: '0 3 * * *' },
      },
    },
  ]);
}

/** Advances the timers while a command runs. Loading a module takes no simulated time unless a write is waiting. */
async function inSimulatedTime(startMs: number, isWaiting: () => boolean, command) {
  vi.useFakeTimers({
    now: startMs,
    toFake: ['setTimeout', 'clearTimeout', 'setInterval', 'clearInterval', 'Date'],
  });
  try {
    let hasEnded = false;
    const running = command().finally(() => {
      hasEnded = true;
    });
    while (!hasEnded) {
      await nextTurn();
      if (isWaiting()) vi.advanceTimersByTime(20);
    }
    return { ...(await running), seconds: (Date.now() - startMs) / 1000 };
  } finally {
    vi.useRealTimers();
  }
}

export function badDayWorld(objects: object[], budgets = {}) {
  const shared = [
    strategy({ template, verifyTemplate: template, artifact: { uri: '{{ BackupJob.Name }}' } }),
    backupClass(),
  ];
  const memory = memoryStore({ objects: [...shared, ...objects], writesAtOnce: 20 });
  const config = JSON.stringify({
    ...CONFIG,
    budgets: { cleanupTime: '40s', healthTime: '46s', ...budgets },
  });
  let waiting = 0;

  async function admit(verb, key, write) {
    const { seconds, isAllowed } = world.webhook({ verb, ...key }) || {};
    if (seconds !== undefined) {
      waiting += 1;
      world.delayed += 1;
      await new Promise((resolve) => setTimeout(resolve, seconds * 1000));
      waiting -= 1;
      if (!isAllowed) return { ok: false, failure: { kind: 'transient', message: WEBHOOK_ERROR } };
    }
    if (verb === 'create' && key.kind === 'Job')
      world.starts.push({ ...key, second: (Date.now() % 60_000) / 1000 });
    return write();
  }

  /** The clock of the store stands still. */
  async function create(type, object) {
    const result = await memory.create(type, object);
    if (!result.ok) return result;
    const creationTimestamp = `${new Date().toISOString().slice(0, 19)}Z`;
    memory.edit(keyOf(object), (one) => ({ ...one, metadata: { ...one.metadata, creationTimestamp } }));
    return { ok: true, object: (await memory.get(type, keyOf(object))).object };
  }

  const store = {
    ...memory,
    diagnostics: () => [],
    create: (type, object) => admit('create', keyOf(object), () => create(type, object)),
    applyStatus: (type, key, ...rest) => admit('status', key, () => memory.applyStatus(type, key, ...rest)),
  };
  const io = {
    env: { HOOK: 'http://127.0.0.1/' },
    clock: () => Date.now(),
    readText: async () => config,
    openCluster: async () => ({ ok: true, store }),
    push: async ({ body }) => {
      world.alerts.push(String(body));
      return { state: 'taken' };
    },
  };
  const world = {
    memory,
    env: io.env,
    /** Returns how many seconds a write takes, and whether it is allowed then. */
    webhook: (_write) => undefined,
    /** The number of writes that reached the webhook. */
    delayed: 0,
    /** The Jobs, each with the second of its tick in which it was created. */
    starts: [],
    alerts: [],
    all: (kind: string, namespace: string) =>
      memory.objects().filter((one) => one.kind === kind && one.metadata.namespace === namespace),
    /** Runs a command so many minutes after the slot. */
    run(line: string, minute: number) {
      waiting = 0;
      const command = () => runMinutehand([...line.split(' '), '--config', 'config.yaml'], io);
      return inSimulatedTime(SLOT_MS + minute * 60_000, () => waiting > 0, command);
    },
  };
  return world;
}
