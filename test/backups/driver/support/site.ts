import assert from 'node:assert/strict';
import { readHealth } from '#app/health/status/read-health.ts';
import { NO_CONFIG } from '#app/session/config/config.ts';
import { NOT_DECLARED } from '#app/session/load/installation.ts';
import type { ReadMode } from '#app/tick/read-mode.ts';
import type { Settings } from '#core/kind/kind.ts';
import { keyOf } from '#core/object/key.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { withCauseText } from '#test/health/status/support.ts';
import { REGISTRY } from '#test/support/registry.ts';
import { FAULTS } from '#test/system/properties/support/crash-at-write.ts';
import {
  Crash,
  type Fault,
  faultyStore,
  type WriteRequest,
} from '#test/system/properties/support/faulty-store.ts';
import { read, runTick, SETTINGS, type Tick } from '#test/system/properties/support/tick.ts';
import { backupClass, GROUP, restoreJob, strategy } from './given.ts';

/** 2026-01-01T00:30:00Z, a Thursday. */
const START = instant(1_767_227_400);
const DAY = 86_400;

/** Installations use `needed`, in which cleanup can wait for a sweep. `--full` uses `whole`. */
export const READ_MODES = ['whole', 'needed'] as const;

const pod = (uri: string) => ({
  spec: { containers: [{ name: 'main', image: 'mover', args: ['{{ Mode }}', uri] }] },
});
export const nameOf = ({ metadata }: KubeObject) => metadata.name;
export const statusField = ({ status }: KubeObject, ...path: (string | number)[]) =>
  valueAt(status ?? {}, path);

/**
 * A cluster in memory with one daily Plan, and a bucket that its Jobs write to. It throws as soon as a restore is
 * replayed, data in use is deleted, or the bucket and the Backups disagree.
 */
export class BackupCluster {
  store = memoryStore({ now: START });
  now = START;
  settings: Settings = { ...SETTINGS, events: 'off' };
  reading: ReadMode = 'whole';
  readonly bucket = new Set<string>();
  /** The names of the restore Jobs that ran. */
  readonly restored: string[] = [];
  /** The artifact of each test that passed. */
  readonly verified: string[] = [];
  writes = 0;
  fault: { write: number; kind: string } | undefined;
  /** Injects a fault into any write. */
  intercept: ((write: WriteRequest) => Fault | undefined) | undefined;
  #uids = 0;

  /** @param annotations for the Plan, without the `minutehand.dev/` prefix */
  constructor(annotations: Record<string, string> = {}, strategySpec: JsonObject = {}) {
    const stored = pod('{{ Backup.Artifact.URI }}');
    const uri = '{{ BackupJob.Name }}';
    this.put(
      strategy({
        artifact: { uri },
        template: pod(uri),
        restoreTemplate: stored,
        deleteTemplate: stored,
        verifyTemplate: stored,
        ...strategySpec,
      }),
    );
    this.put(backupClass());
    this.put({
      apiVersion: 'apps.cozystack.io/v1alpha1',
      kind: 'Redis',
      metadata: { name: 'sessions', namespace: 'shop' },
    });
    this.put({
      apiVersion: `${GROUP}/v1alpha1`,
      kind: 'Plan',
      metadata: { name: 'nightly', namespace: 'shop' },
      spec: {
        applicationRef: { kind: 'Redis', name: 'sessions' },
        backupClassName: 'silver',
        schedule: { cron: '0 0 * * *' },
      },
    });
    this.annotate(this.first('Plan'), annotations);
  }

  reads(reading: ReadMode): this {
    this.reading = reading;
    return this;
  }

  put(object: KubeObject): void {
    const identity = { uid: `uid-${this.#uids++}`, creationTimestamp: formatInstant(this.now) };
    this.store.put({ ...object, metadata: { ...object.metadata, ...identity } });
  }

  all(kind: string): KubeObject[] {
    return this.store.objects().filter((one) => one.kind === kind);
  }

  first(kind: string): KubeObject {
    return this.all(kind)[0] ?? assert.fail(`no ${kind}`);
  }

  /** The month and day of each Backup. */
  dates(): string[] {
    return this.all('Backup').map(({ spec }) => String(valueAt(spec ?? {}, ['takenAt'])).slice(5, 10));
  }

  annotate(object: KubeObject, values: Record<string, string>): void {
    const added = Object.fromEntries(
      Object.entries(values).map(([key, value]) => [`minutehand.dev/${key}`, value]),
    );
    this.store.edit(keyOf(object), (old) => ({
      ...old,
      metadata: { ...old.metadata, annotations: { ...old.metadata.annotations, ...added } },
    }));
  }

  /** Names the Backup's uid, as the command does. */
  restore(name: string, backup = nameOf(this.first('Backup'))): void {
    const uid = this.all('Backup').find((one) => nameOf(one) === backup)?.metadata.uid;
    this.restoreFromGit(name, backup, uid && { 'minutehand.dev/confirm-restore': uid });
  }

  restoreFromGit(name: string, backup = nameOf(this.first('Backup')), annotations = undefined): void {
    const metadata = { name, ...(annotations && { annotations }) };
    this.put(restoreJob({}, { metadata, spec: { backupRef: { name: backup } } }));
  }

  /** Returns undefined if the tick crashed. */
  async tick(): Promise<Tick | undefined> {
    this.now = instant(this.now + 60);
    const store = faultyStore(this.store, async (write) =>
      this.writes++ === this.fault?.write ? FAULTS[this.fault.kind]?.(write.verb) : this.intercept?.(write),
    );
    try {
      return await runTick(store, this.now, this.settings, this.reading);
    } catch (error) {
      if (error instanceof Crash) return undefined;
      throw error;
    }
  }

  /** Ends all unfinished Jobs. Those of the mode `failing` fail. */
  runJobs(failing?: string): void {
    for (const job of this.all('Job').filter(({ status }) => status === undefined)) {
      const [mode, uri] = valueAt(job.spec ?? {}, ['template', 'spec', 'containers', 0, 'args']) as [
        string,
        string,
      ];
      if (mode === 'restore') {
        assert(this.bucket.has(uri), `${uri} was deleted before its restore`);
        assert(!this.restored.includes(nameOf(job)), `${nameOf(job)} ran twice`);
        this.restored.push(nameOf(job));
      } else if (mode !== failing) this.#write(mode, uri);
      const at = formatInstant(this.now);
      const conditions = [
        { type: mode === failing ? 'Failed' : 'Complete', status: 'True', lastTransitionTime: at },
      ];
      this.store.edit(keyOf(job), (old) => ({
        ...old,
        status: { conditions, ...(mode !== failing && { completionTime: at }) },
      }));
    }
    for (const { metadata } of this.all('Backup'))
      assert(
        this.bucket.has(metadata.name) || metadata.annotations?.['minutehand.dev/deleting'],
        `${metadata.name} has no data`,
      );
  }

  #write(mode: string, uri: string): void {
    if (mode === 'backup') this.bucket.add(uri);
    else if (mode === 'verify') {
      assert(this.bucket.has(uri), `${uri} was deleted before its test`);
      this.verified.push(uri);
    } else {
      assert.notEqual(uri, this.all('Backup').map(nameOf).at(-1), 'the newest Backup was deleted');
      this.bucket.delete(uri);
    }
  }

  /** Runs Jobs and ticks until a tick writes nothing. */
  async settle(failing?: string): Promise<void> {
    for (let ticks = 0; ticks < 30; ticks++) {
      const before = this.writes;
      this.runJobs(failing);
      await this.tick();
      if (this.writes === before) return;
    }
    assert.fail('the ticks never stop writing');
  }

  nextDay(): void {
    this.now = instant((Math.floor(this.now / DAY) + 1) * DAY);
  }

  async days(count: number, failing?: string): Promise<this> {
    for (let day = 0; day < count; day++) {
      this.nextDay();
      await this.settle(failing);
    }
    return this;
  }

  /** Imports everything except Jobs into an empty cluster. */
  migrate(keepStatus: boolean): void {
    const objects = this.store.objects().filter(({ kind }) => kind !== 'Job');
    this.store = memoryStore({ now: this.now });
    for (const {
      status,
      metadata: { ownerReferences: _owners, managedFields: _fields, ...metadata },
      ...rest
    } of objects)
      this.put({ ...rest, metadata, ...(keepStatus && status !== undefined && { status }) });
  }

  /** The Plan's row in `status`. */
  async health() {
    return (await this.healthRows())[0];
  }

  async healthRows() {
    const tick = await read(this.store, this.now, this.settings, 'health');
    const session = {
      store: { ...this.store, diagnostics: () => [] },
      origin: 'cluster',
      ref: { kind: 'capture' },
      ports: REGISTRY,
      config: NO_CONFIG,
      installation: NOT_DECLARED,
      settings: this.settings,
      now: this.now,
    } as const;
    return (await readHealth(session, tick, tick.reconciliation.changeSet)).rows.map(withCauseText);
  }

  orphans(): string[] {
    const known = this.all('Backup').map(nameOf);
    return [...this.bucket].filter((uri) => !known.includes(uri));
  }
}
