import type { OpenedStore } from '#app/session/ports.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { controllerOf, controllerReference } from '#core/object/owner.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { KINDS } from '#kinds.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { runMinutehand } from '#test/support/run-cli.ts';

/** Monday, 2026-06-08T00:00:00Z. */
export const START = 1_780_876_800;
export const [MINUTE, HOUR, DAY] = [60, 3600, 86_400];
export const time = (seconds: number) => formatInstant(instant(seconds));

export interface Fate {
  readonly outcome: 'succeeded' | 'failed';
  readonly seconds: number;
}

/** A run as it really happened. */
export interface TrueRun extends Fate {
  readonly object: KubeObject;
  readonly slot: number;
  readonly startedAt: number;
  state: 'running' | 'finished' | 'cancelled';
}

export interface ClusterOptions {
  /** Decides each run. `nth` counts from 0 for each schedule. */
  readonly fate?: (nth: number, schedule: KubeObject, now: number) => Fate;
  /** The seconds after which a finished run is deleted. */
  readonly ttl?: number;
  /** Lists are too large to read in full. */
  readonly isLarge?: boolean;
  /** The creates that exceed a quota. */
  readonly rejects?: (object: KubeObject) => boolean;
  readonly config?: object;
  readonly sinkUrl?: string;
  readonly readLog?: OpenedStore['readLog'];
  /** Without it, ticks do not notice a gap. */
  readonly openLease?: OpenedStore['openLease'];
}

const JOB_SPEC = {
  template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'x' }] } },
};

/**
 * A cluster in memory. Its controllers finish runs, delete them after a TTL, and start the Jobs of CronJobs that have
 * a `period`, as the built-in controller does.
 */
export function simulatedCluster(schedules: readonly KubeObject[], options: ClusterOptions = {}) {
  const { fate = () => ({ outcome: 'succeeded', seconds: 30 }), ttl = Infinity, config } = options;
  const store = memoryStore({ objects: schedules, now: instant(START) });
  const runs: TrueRun[] = [];
  const reads: string[] = [];
  const pushed: { url: string; body: string }[] = [];
  let now = START;
  const find = (like: KubeObject) =>
    store.objects().find(({ kind, metadata }) => kind === like.kind && metadata.name === like.metadata.name);
  const kindOf = (run: KubeObject) => KINDS.find((one) => one.run.kind === run.kind);
  const ownerUid = (run: KubeObject) =>
    controllerOf(run)?.uid ?? run.metadata.annotations?.['minutehand.dev/owner-uid'];
  const runsOf = ({ metadata }: KubeObject) => runs.filter(({ object }) => ownerUid(object) === metadata.uid);
  const patchStatus = (schedule: KubeObject, fields: JsonObject) =>
    store.edit(keyOf(schedule), (one) => ({ ...one, status: { ...(one.status as JsonObject), ...fields } }));
  const periodOf = ({ metadata }: KubeObject) => Number(metadata.annotations?.['period']);
  const ownerOf = (run: KubeObject) => store.objects().find(({ metadata }) => metadata.uid === ownerUid(run));

  function start(created: KubeObject, slot: number) {
    const owner = ownerOf(created);
    const dated = { ...created, metadata: { ...created.metadata, creationTimestamp: time(now) } };
    const object = kindOf(created).lifecycle.begun(dated, instant(now));
    store.put(object);
    runs.push({ object, slot, startedAt: now, state: 'running', ...fate(runsOf(owner).length, owner, now) });
  }

  function runCronJob(cronJob: KubeObject) {
    const { spec, status = {}, metadata } = cronJob as KubeObject & { spec: JsonObject; status: JsonObject };
    const slot = now - (now % periodOf(cronJob));
    const isHeld =
      spec['concurrencyPolicy'] === 'Forbid' && runsOf(cronJob).some(({ state }) => state === 'running');
    if (slot === START || time(slot) <= String(status['lastScheduleTime'] ?? '') || isHeld || spec['suspend'])
      return;
    if (metadata.annotations?.['stopped']) return;
    const own = {
      name: `${metadata.name}-${slot / 60}`,
      namespace: metadata.namespace ?? '',
      annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': time(slot) },
      ownerReferences: [controllerReference(cronJob)],
    };
    start({ apiVersion: 'batch/v1', kind: 'Job', metadata: own, spec: JOB_SPEC }, slot);
    patchStatus(cronJob, { lastScheduleTime: time(slot) });
  }

  function settle(run: TrueRun) {
    const { object, startedAt, seconds, outcome } = run;
    if (run.state === 'running' && !find(object)) run.state = 'cancelled';
    if (run.state === 'running' && now >= startedAt + seconds) {
      run.state = 'finished';
      store.edit(keyOf(object), (one) => kindOf(one).lifecycle.ended(one, instant(now), outcome));
      const owner = ownerOf(object);
      if (owner && periodOf(owner) && outcome === 'succeeded')
        patchStatus(owner, { lastSuccessfulTime: time(now) });
    }
    if (run.state === 'finished' && now === startedAt + seconds + ttl) store.remove(keyOf(object));
  }

  /** Runs the controllers up to this time. */
  function advanceTo(end: number) {
    const native = () => store.objects().filter(periodOf);
    while (now < end) {
      const ends = runs.flatMap(({ startedAt, seconds }) => [startedAt + seconds, startedAt + seconds + ttl]);
      const slots = native().map((one) => now - (now % periodOf(one)) + periodOf(one));
      now = Math.min(end, ...[...ends, ...slots].filter((at) => at > now));
      runs.forEach(settle);
      native().forEach(runCronJob);
    }
  }

  const sized = options.isLarge ? largeStore(store) : store;
  const opened: OpenedStore = {
    ...sized,
    diagnostics: () => [],
    readLog: options.readLog,
    openLease: options.openLease,
    list: (type, narrowing) => {
      reads.push(`list ${type.plural}${narrowing?.without ? ' that have not succeeded' : ''}`);
      return sized.list(type, narrowing);
    },
    get: (type, key) => {
      reads.push(`get ${type.plural} ${key.name}`);
      return sized.get(type, key);
    },
    create: async (type, object) => {
      if (options.rejects?.(object))
        return { ok: false, failure: { kind: 'forbidden', message: 'exceeded quota' } };
      const existed = find(object);
      try {
        return await sized.create(type, object);
      } finally {
        const slot = object.metadata.annotations?.['minutehand.dev/slot'];
        const created = slot && !existed && find(object);
        if (created) start(created, Date.parse(slot) / 1000);
      }
    },
  };

  const notifications = { sinks: [{ name: 'ops', type: 'webhook', urlEnv: 'HOOK' }], remindAfter: 'never' };
  const command = (...argv: string[]) =>
    runMinutehand([...argv, '--config', 'config.yaml'], {
      env: { HOOK: options.sinkUrl ?? 'http://hook.example/' },
      clock: () => now * 1000,
      readText: async () => JSON.stringify({ lease: 'minutehand/minutehand', notifications, ...config }),
      openCluster: async () => ({ ok: true, store: opened }),
      push: async ({ url, body }) => {
        pushed.push({ url, body: String(body) });
        return { state: 'taken' };
      },
    });

  async function tickAt(at: number, ...flags: string[]) {
    advanceTo(at);
    return command('reconcile', ...flags);
  }

  return {
    store,
    opened,
    runs,
    reads,
    pushed,
    find,
    patchStatus,
    advanceTo,
    command,
    tickAt,
    async ticksAt(times: readonly number[]) {
      for (const at of times) await tickAt(at);
    },
    status: async () => JSON.parse((await command('status', '--history', '-o', 'json')).stdout),
    pages: () => store.objects().filter(({ metadata }) => metadata.name.includes('-history-')),
    /** Such as `firing failing RunFailed`. */
    notifications: () =>
      pushed
        .filter(({ url }) => url.includes('hook'))
        .flatMap(({ body }) =>
          JSON.parse(body).events.map(
            (one: JsonObject) => `${one['status']} ${one['health']} ${one['reason']}`,
          ),
        ),
  };
}

export const PERIODS = {
  '* * * * *': MINUTE,
  '*/5 * * * *': 5 * MINUTE,
  '0 * * * *': HOUR,
  '0 0 * * *': DAY,
};

/** A CronJob that the simulated built-in controller runs. */
export function nativeCronJob(
  name: string,
  schedule: keyof typeof PERIODS,
  spec: JsonObject = {},
  namespace = 'shop',
): KubeObject {
  const annotations = { period: String(PERIODS[schedule]) };
  return {
    apiVersion: 'batch/v1',
    kind: 'CronJob',
    metadata: { name, namespace, uid: `${name}-${namespace}`, creationTimestamp: time(START), annotations },
    spec: { schedule, timeZone: 'Etc/UTC', jobTemplate: { spec: JOB_SPEC }, ...spec },
  };
}

/** `count` times from `first`, `step` seconds apart. */
export function every(step: number, first: number, count: number): number[] {
  return Array.from({ length: count }, (_, index) => first + index * step);
}
