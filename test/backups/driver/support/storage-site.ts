import assert from 'node:assert/strict';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { controllerReference } from '#core/object/owner.ts';
import { isSweepDue } from '#core/read-plan/sweep.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { shippedStrategy } from '#tools/gen/strategies.ts';
import { backupClass, backupJob } from './given.ts';
import { BackupCluster, nameOf, statusField } from './site.ts';

/** The actual state of an artifact in storage. */
export interface Artifact {
  passphrase: string;
  damage?: 'missing' | 'truncated' | 'deleted';
}
type PodResult = { name: string; exitCode: number; message: string }[];

export const SHIPPED = shippedStrategy('postgres-volume');
const withoutScript = (key: string, value: unknown) => (key === 'scripts' ? {} : value);
export const modeOf = (job) => job.metadata.labels['jobdriver.backups.cozystack.io/mode'];
export const containersOf = ({ spec }) => [
  ...(spec.template.spec.initContainers ?? []),
  ...spec.template.spec.containers,
];
/** The variables of all containers of a Job. */
export const variablesOf = (job) =>
  Object.fromEntries(
    containersOf(job).flatMap(({ env = [] }) => env.map(({ name, value }) => [name, value])),
  );

/**
 * A cluster in memory with a shipped strategy, and a model of its containers and storage. The Plan has no slot within
 * the test, so each backup is manual. It throws as soon as a Job deletes the last artifact that could be restored.
 */
export class StorageCluster extends BackupCluster {
  readonly artifacts = new Map<string, Artifact>();
  /** The mode of each Job that ran. */
  readonly ran: string[] = [];
  passphrase = 'first';
  isReachable = true;
  /** The next delete pod is killed after it has removed the dump. */
  killsDeletion = false;
  #count = 0;

  constructor(
    annotations: Record<string, string> = {},
    spec = JSON.parse(JSON.stringify(SHIPPED, withoutScript)),
  ) {
    super(annotations, spec);
    this.setParameters({ claim: 'backups' });
    this.store.edit(keyOf(this.first('Plan')), (old) => ({
      ...old,
      spec: { ...(old.spec as object), schedule: { cron: '0 0 31 12 *' } },
    }));
  }

  setParameters(parameters: Record<string, string>): void {
    this.put(backupClass({ parameters }));
  }

  requestBackup(): void {
    const number = ++this.#count;
    const metadata = {
      name: `nightly-${number}-manual`,
      uid: `${number}`.padStart(8, '0'),
      creationTimestamp: formatInstant(this.now),
    };
    this.store.put(backupJob({}, { metadata }));
  }

  async backUp(count = 1): Promise<this> {
    for (let done = 0; done < count; done++) {
      this.requestBackup();
      await this.work();
    }
    return this;
  }

  /** Oldest first. */
  backups(): KubeObject[] {
    return this.all('Backup').sort((a, b) => nameOf(a).localeCompare(nameOf(b), 'en', { numeric: true }));
  }

  async damage(backup: KubeObject, damage: Artifact['damage']): Promise<void> {
    const artifact = this.artifacts.get(String(statusField(backup, 'artifact', 'uri')));
    if (artifact && artifact.damage !== 'deleted') artifact.damage = damage;
  }

  /** The letter with which a check reports the artifact. */
  stateOf(uri: unknown): string {
    const artifact = this.artifacts.get(String(uri));
    if (artifact?.damage === 'truncated') return 'C';
    if (artifact === undefined || artifact.damage) return 'M';
    return artifact.passphrase === this.passphrase ? 'P' : 'U';
  }

  /** The Backups whose data could be restored with the current Secrets. */
  restorable(): KubeObject[] {
    return this.backups().filter((one) => this.stateOf(statusField(one, 'artifact', 'uri')) === 'P');
  }

  /** Simulates the storage containers. */
  protected async runPod(job: KubeObject): Promise<PodResult> {
    const { URI, ARTIFACTS = '' } = variablesOf(job);
    const listed = ARTIFACTS.split('\n').flatMap((line) => line.split(' ').slice(3));
    const end = (exitCode: number, message: string) => [
      { name: modeOf(job) === 'restore' ? 'download' : 'storage', exitCode, message },
    ];
    const loss = (uri: string) =>
      ({
        M: `The artifact ${uri} does not exist.`,
        C: `The artifact ${uri} is truncated.`,
        U: `The passphrase does not decrypt ${uri}. Add it.`,
      })[this.stateOf(uri)];
    if (!this.isReachable) return end(1, `Cannot list ${URI ?? listed[0]}: permission denied.`);
    switch (modeOf(job)) {
      case 'backup':
        return end(0, '{"sizeBytes":100,"checksum":"sha256:0"}');
      case 'check':
        return end(0, JSON.stringify({ artifacts: listed.map((uri) => this.stateOf(uri)).join('') }));
      case 'delete': {
        const refusal = listed.map(loss).find(Boolean);
        return refusal
          ? end(1, `${refusal}${this.stateOf(URI) === 'M' ? '' : ' Nothing was deleted.'}`)
          : end(0, '');
      }
      default:
        return end(loss(URI) ? 1 : 0, loss(URI) ?? '');
    }
  }

  async #runJob(job: KubeObject): Promise<void> {
    const [mode, { URI }] = [modeOf(job), variablesOf(job)];
    this.ran.push(mode);
    let results = await this.runPod(job);
    let succeeded = results.every(({ exitCode }) => exitCode === 0);
    if (succeeded && mode === 'backup') this.artifacts.set(URI, { passphrase: this.passphrase });
    if (succeeded && mode === 'delete') {
      const wasRestorable = this.stateOf(URI) === 'P';
      this.artifacts.set(URI, { passphrase: '', damage: 'deleted' });
      assert(
        !wasRestorable || this.restorable().length > 0,
        `${nameOf(job)} deleted the last restorable Backup`,
      );
      if (this.killsDeletion)
        [results, succeeded] = [[{ name: 'delete', exitCode: 137, message: '' }], false];
      this.killsDeletion = false;
    }
    const { name, namespace, uid } = job.metadata;
    const at = formatInstant(this.now);
    this.put({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: {
        name: `${name}-${uid}`,
        namespace,
        labels: { ...job.spec.template.metadata.labels, 'batch.kubernetes.io/job-name': name },
        ownerReferences: [controllerReference(job)],
      },
      status: {
        phase: succeeded ? 'Succeeded' : 'Failed',
        containerStatuses: results.map(({ name, exitCode, message }) => ({
          name,
          state: { terminated: { exitCode, message } },
        })),
      },
    });
    const conditions = [{ type: succeeded ? 'Complete' : 'Failed', status: 'True', lastTransitionTime: at }];
    this.store.edit(keyOf(job), (old) => ({
      ...old,
      status: { conditions, ...(succeeded && { completionTime: at }) },
    }));
  }

  async runPods(): Promise<void> {
    for (const job of this.all('Job').filter(({ status }) => status === undefined)) await this.#runJob(job);
  }

  /** Runs pods and ticks until a tick writes nothing. */
  async work(): Promise<void> {
    for (let ticks = 0; ticks < 30; ticks++) {
      const before = this.writes;
      await this.runPods();
      await this.tick();
      if (this.writes === before) return;
    }
    assert.fail('the ticks never stop writing');
  }

  /** Lets time pass, with ticks in each hourly sweep and at the end. */
  async hours(count: number): Promise<this> {
    const end = this.now + count * 3600;
    while (this.now < end) {
      do this.now = instant(this.now + 60);
      while (this.now < end && !isSweepDue('shop', instant(this.now + 60)));
      await this.work();
    }
    return this;
  }
}
