import { join } from 'node:path';
import { parse } from 'yaml';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant } from '#core/time/instant.ts';
import { restoreJob } from '#test/backups/driver/support/given.ts';
import { nameOf, statusField } from '#test/backups/driver/support/site.ts';
import { modeOf, StorageCluster } from '#test/backups/driver/support/storage-site.ts';
import { type Claims, type Image, runContainers, type Secrets } from '#test/cluster/backups/container.ts';
import { helmChart } from '#test/support/helm.ts';

/** An application named "db" in the namespace "shop", with the documented Plan. */
export interface Setup {
  readonly className: string;
  /** Default: a StatefulSet without a claim. */
  readonly application?: KubeObject;
  /** Further objects, such as claims and pods. */
  readonly objects?: readonly KubeObject[];
  /** The Plan's parameters. */
  readonly parameters?: Record<string, string>;
  /** The pods have no DNS, so the Secret needs the keys host and port. */
  readonly secrets?: Secrets;
  readonly claims?: Claims;
  readonly image?: Image;
  /** Chart values below `backups`. */
  readonly values?: object;
}

export function statefulSet(storage?: string, container: object = {}): KubeObject {
  const claim = { metadata: { name: 'data' }, spec: { resources: { requests: { storage } } } };
  return {
    apiVersion: 'apps/v1',
    kind: 'StatefulSet',
    metadata: { name: 'db', namespace: 'shop' },
    spec: {
      template: { spec: { containers: [{ name: 'server', ...container }] } },
      volumeClaimTemplates: storage ? [claim] : [],
    },
  };
}

const charts = new Map<string, KubeObject[]>();
/** Most objects are the same for all values, and parsing them takes as long as Helm does. */
const documents = new Map<string, KubeObject>();

/** The chart's classes and strategies, with the claim "backups" as their storage. */
export async function chartObjects(values: object = {}): Promise<KubeObject[]> {
  const text = JSON.stringify({ backups: { claim: 'backups', ...values } });
  if (!charts.has(text)) {
    const rendered = await helmChart(['template', '--show-only=templates/backups.yaml', 'minutehand'], text);
    const objects = rendered
      .split(/^---$/m)
      .slice(1)
      .map((one) => documents.getOrInsertComputed(one.trim(), () => parse(one)));
    charts.set(
      text,
      objects.filter(({ kind }) => kind.includes('Backup')),
    );
  }
  return charts.get(text);
}

/** Whether the Job controller would start another pod after this container has failed. */
function isRetried({ spec }, { name, exitCode }): boolean {
  return !spec.podFailurePolicy?.rules.some(
    ({ action, onExitCodes: codes }) =>
      action === 'FailJob' &&
      codes?.containerName === name &&
      codes.values.includes(exitCode) === (codes.operator === 'In'),
  );
}

/** A cluster in memory with the chart's classes. Real ticks create its Jobs, and their containers run on the host. */
export class ChartSite extends StorageCluster {
  setup: Setup;
  storage: string;
  /** The Job and the containers of the latest pod. */
  last;
  #signal: AbortSignal | undefined;
  #count = 0;

  /** @param storage a directory that any user can write to */
  static async open(setup: Setup, storage: string): Promise<ChartSite> {
    const site = new ChartSite();
    site.storage = storage;
    await site.use(setup);
    return site;
  }

  /** Replaces the chart, the application and the Plan's parameters. The Backups stay. */
  async use(setup: Setup): Promise<void> {
    this.setup = setup;
    const { application = statefulSet(), parameters = {}, className } = setup;
    for (const object of [...(await chartObjects(setup.values)), application, ...(setup.objects ?? [])])
      this.put(object);
    const [apiGroup] = application.apiVersion.split('/');
    const applicationRef = { apiGroup, kind: application.kind, name: nameOf(application) };
    const annotations = Object.entries(parameters).map(([key, text]) => [
      `minutehand.dev/parameter.${key}`,
      text,
    ]);
    this.store.edit(keyOf(this.first('Plan')), (old) => ({
      ...old,
      metadata: { ...old.metadata, annotations: Object.fromEntries(annotations) },
      spec: { ...old.spec, applicationRef, backupClassName: className, schedule: { cron: '0 0 * * *' } },
    }));
  }

  protected override async runPod(job) {
    // The storage tests cover the daily check.
    if (modeOf(job) === 'check') return super.runPod(job);
    const { metadata, spec } = job.spec.template;
    const { secrets = {}, claims, image } = this.setup;
    const results = await runContainers(
      { ...spec, annotations: metadata.annotations },
      secrets,
      { ...claims, backups: this.storage },
      {
        ...image,
        hostname: `${nameOf(job)}-abcde`,
        signal: this.#signal,
      },
    );
    this.last = { job, results };
    return results;
  }

  #outcome(kind: string, name: string) {
    const order = this.all(kind).find((one) => nameOf(one) === name);
    return {
      ok: statusField(order, 'phase') === 'Succeeded',
      message: statusField(order, 'conditions', 0, 'message'),
      output: this.last?.results.map(({ output }) => output).join('\n'),
    };
  }

  /** The newest Backup, as `get backups` reads it. */
  newest() {
    return restorePointOf(this.backups().at(-1));
  }

  artifactPath(): string {
    return join(this.storage, this.newest().uri.replace('pvc://backups/', ''));
  }

  /** Runs the Plan's next slot. */
  async take() {
    this.nextDay();
    await this.work();
    return this.#outcome('BackupJob', this.all('BackupJob').map(nameOf).sort().at(-1));
  }

  /** Runs a restore test of the newest Backup. */
  async verify(check = '') {
    this.annotate(this.first('Plan'), { 'verify-check': check });
    this.annotate(this.newest().object, { 'verify-request': formatInstant(this.now) });
    await this.work();
    const { result, message = '' } = this.newest().verification;
    return { ok: result === 'Passed', message };
  }

  #addApplication(name: string) {
    const { apiVersion, kind, spec } = this.setup.application ?? statefulSet();
    this.put({ apiVersion, kind, metadata: { name, namespace: 'shop' }, spec });
    return { apiGroup: apiVersion.split('/')[0], kind, name };
  }

  /** Runs one pod that restores the newest Backup. The signal kills it. The target is a copy of the application. */
  async restoreNewest(parameters: Record<string, string> = {}, signal?: AbortSignal, target?: string) {
    // A recorded Backup remembers the names of its restores, and rejects them the second time.
    const name = `back-${this.now}-${++this.#count}`;
    const spec = {
      backupRef: { name: this.newest().key.name },
      options: { parameters },
      ...(target && { targetApplicationRef: this.#addApplication(target) }),
    };
    const annotations = {
      'minutehand.dev/manual': 'true',
      'minutehand.dev/confirm-restore': this.newest().object.metadata.uid,
    };
    this.put(restoreJob({}, { metadata: { name, annotations }, spec }));
    [this.#signal, this.last] = [signal, undefined];
    await this.work();
    this.#signal = undefined;
    const failed = this.last?.results.find(({ exitCode }) => exitCode !== 0);
    const reported = (word: string) =>
      new RegExp(`^${word}: (.*)`, 'm').exec(this.last?.results.at(-1).message)?.[1];
    return {
      ...this.#outcome('RestoreJob', name),
      outcome: reported('outcome'),
      destination: reported('destination'),
      isRetried: !!failed && isRetried(this.last.job, failed),
    };
  }
}
