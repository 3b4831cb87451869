/** A cluster in memory that reports each new run, and whose ticks can be killed at any write. */

import type { OpenedStore } from '#app/session/ports.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject, ObjectKey } from '#core/object/object.ts';
import { controllerOf, controllerReference } from '#core/object/owner.ts';
import { KINDS } from '#kinds.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { largeStore } from '#test/fakes/large-store.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { utcText } from './sketch.ts';

export interface Kill {
  readonly afterWrites: number;
  /** The tick survives if it gets as far as releasing its Lease. */
  readonly isBeforeRelease: boolean;
}

interface ClusterOptions {
  readonly manifests: readonly KubeObject[];
  readonly now: () => number;
  /** Lists are too large to read in full. */
  readonly isLarge: boolean;
  /** Called with each run that Minutehand has created. */
  readonly onRun: (run: KubeObject) => void;
}

const WRITES = [
  'create',
  'mergePatch',
  'applyStatus',
  'annotate',
  'delete',
  'removeFinalizers',
  'setSpecField',
] as const;
const KILLED = { ok: false, failure: { kind: 'transient', message: 'the tick was killed' } };
const GONE = { ok: false, failure: { kind: 'notFound', message: 'not found' } };
/** An apply leaves the annotations that ticks write. */
const KEPT_ANNOTATION = /\/(next-slot|after-result|last-.*|consecutive-failures)$/;

function lifecycleOf({ kind }: KubeObject) {
  return KINDS.find(({ run }) => run.kind === kind).lifecycle;
}

function appliedAt(manifest: KubeObject, seconds: number): KubeObject {
  const marks = (fields: object) => Object.fromEntries(Object.keys(fields).map((key) => [`f:${key}`, {}]));
  const fieldsV1 = {
    'f:metadata': { 'f:annotations': marks(manifest.metadata.annotations) },
    'f:spec': marks(manifest.spec),
  };
  const managedFields = [{ manager: 'git', operation: 'Apply', time: utcText(seconds), fieldsV1 }];
  return { ...manifest, metadata: { ...manifest.metadata, managedFields } };
}

export function slotCluster({ manifests, now, isLarge, onRun }: ClusterOptions) {
  const store = memoryStore({ objects: manifests.map((one) => appliedAt(one, now())), now: now() });
  const sized = isLarge ? largeStore(store) : store;
  const completedTicks = new Map<string, number>();
  let kill: Kill | undefined;
  let writesLeft = Infinity;

  function mayWrite(): boolean {
    writesLeft -= 1;
    return writesLeft >= 0;
  }

  function find({ kind, metadata }: KubeObject): KubeObject | undefined {
    return store.objects().find((one) => one.kind === kind && one.metadata.name === metadata.name);
  }

  function begin(run: KubeObject): KubeObject {
    const dated = { ...run, metadata: { ...run.metadata, creationTimestamp: utcText(now()) } };
    store.put(lifecycleOf(run).begun(dated, now()));
    return find(run);
  }

  async function create(type, object: KubeObject) {
    const result = await sized.create(type, object);
    if (!result.ok || !['Job', 'BackupJob'].includes(object.kind)) return result;
    const run = begin(result.object);
    onRun(run);
    return { ...result, object: run };
  }

  function openLease({ name }: { name: string }) {
    const at = completedTicks.get(name);
    const release = async (completed: number | undefined) => {
      if (!mayWrite()) return { ok: true };
      if (completed !== undefined) completedTicks.set(name, completed);
      if (kill?.isBeforeRelease) writesLeft = Infinity;
      return { ok: true };
    };
    const recorded = at === undefined ? { state: 'none' } : { state: 'at', at };
    const lease = { recorded, release, isLost: () => false, renewIfDue: async () => {} };
    return { description: name, take: async () => ({ state: 'taken', lease }) };
  }

  /** Without this verb, ticks would not protect a run from its time to live until its slot is recorded. */
  async function mergePatch(_type, key: ObjectKey, uid: string, patch: JsonObject) {
    const named = { kind: key.kind, metadata: { name: key.name } };
    if (find(named)?.metadata.uid !== uid) return GONE;
    store.edit(key, (old) => mergePatched(old, patch));
    return { ok: true, object: find(named) };
  }

  const alive = { ...sized, create, mergePatch };
  const opened: OpenedStore = { ...alive, openLease, diagnostics: () => [] };
  for (const verb of WRITES) opened[verb] = async (...write) => (mayWrite() ? alive[verb](...write) : KILLED);

  function patchStatus(schedule: KubeObject, fields: JsonObject): void {
    store.edit(keyOf(schedule), (old) => ({ ...old, status: { ...old.status, ...fields } }));
  }

  return {
    patchStatus,
    exists: (run: KubeObject): boolean => find(run)?.metadata.uid === run.metadata.uid,
    /** Ticks raise the time to live of a run until its slot is recorded. */
    ttlOf: (run: KubeObject): number | undefined => find(run)?.spec.ttlSecondsAfterFinished,
    isControlled: (run: KubeObject): boolean => controllerOf(find(run)) !== undefined,
    remove: (run: KubeObject): void => store.remove(keyOf(run)),

    /** Simulates ticks that would have changed nothing. */
    skipTicksUpTo(seconds: number): void {
      for (const name of completedTicks.keys()) completedTicks.set(name, seconds);
    },

    async command(argv: readonly string[], plannedKill?: Kill) {
      kill = plannedKill;
      writesLeft = kill?.afterWrites ?? Infinity;
      const result = await runMinutehand([...argv], {
        clock: () => now() * 1000,
        openCluster: async () => ({ ok: true, store: opened }),
      });
      return { ...result, wasKilled: writesLeft < 0 };
    },

    apply(manifest: KubeObject): void {
      const { spec, metadata } = appliedAt(manifest, now());
      store.edit(keyOf(manifest), (old) => {
        const kept = Object.entries(old.metadata.annotations).filter(([key]) => KEPT_ANNOTATION.test(key));
        const annotations = { ...Object.fromEntries(kept), ...metadata.annotations };
        const others = old.metadata.managedFields.filter(({ manager }) => manager !== 'git');
        const managedFields = [...metadata.managedFields, ...others];
        return { ...old, spec, metadata: { ...old.metadata, annotations, managedFields } };
      });
    },

    /** Starts a Job as the built-in controller does. */
    startNativeJob(cronJob: KubeObject): KubeObject {
      const metadata = {
        name: `${cronJob.metadata.name}-${now() / 60}`,
        namespace: cronJob.metadata.namespace,
        annotations: { 'batch.kubernetes.io/cronjob-scheduled-timestamp': utcText(now()) },
        ownerReferences: [controllerReference(cronJob)],
      };
      patchStatus(cronJob, { lastScheduleTime: utcText(now()) });
      return begin({ apiVersion: 'batch/v1', kind: 'Job', metadata, spec: cronJob.spec.jobTemplate.spec });
    },

    finish(run: KubeObject, hasSucceeded: boolean): void {
      store.edit(keyOf(run), (old) =>
        lifecycleOf(old).ended(old, now(), hasSucceeded ? 'succeeded' : 'failed'),
      );
    },
  };
}
