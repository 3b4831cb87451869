/**
 * A cluster in memory with applications that run. Each poll of a command lets one step pass, in which the controllers,
 * a tick, the scheduler and the kubelet act. It throws if files are restored under a running pod of their claim.
 */

import assert from 'node:assert/strict';
import { setImmediate } from 'node:timers/promises';
import { vi } from 'vitest';
import { parameterAnnotations } from '#backups/api/parameters.ts';
import { keyOf } from '#core/object/key.ts';
import { controllerReference } from '#core/object/owner.ts';
import { formatInstant } from '#core/time/instant.ts';
import { readLabelSelector } from '#kubernetes/api/label-selector.ts';
import { backupClass, backupJob, DRIVER_GROUP, GROUP, strategy } from '#test/backups/driver/support/given.ts';
import { BackupCluster, nameOf } from '#test/backups/driver/support/site.ts';
import { modeOf } from '#test/backups/driver/support/storage-site.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { shippedStrategy } from '#tools/gen/strategies.ts';

const namespace = 'shop';
const CLASSES = {
  files: ['command-s3', { format: 'files', image: 'node:26' }],
  postgres: ['postgres-s3', {}],
};
/** The driver trusts the exit code of a dump only if its pod has this script. */
const SCRIPTS = {
  'postgres/dump.sh': '/shared/contents.sh',
  'files/dump.sh': '/shared/contents.sh',
  'shared/contents.sh': '',
};
const STRATEGIES = Object.values(CLASSES).map(([name]) => ({
  ...strategy(),
  metadata: { name },
  spec: { ...shippedStrategy(name), scripts: SCRIPTS },
}));
const ownedBy = (manager: string) => [{ manager, fieldsV1: { 'f:spec': { 'f:replicas': {} } } }];
const claimsOf = (pod) => (pod.volumes ?? []).flatMap((one) => one.persistentVolumeClaim?.claimName ?? []);
const antiAffinityOf = (pod) =>
  pod.affinity?.podAntiAffinity?.requiredDuringSchedulingIgnoredDuringExecution[0];
const isLive = ({ status }) => ['Pending', 'Running'].includes(status.phase);

/** What a dump of each state reports. `lost` has no data, and `unclear` allows no comparison. */
const CONTENTS = {
  postgres: { databases: ['app'], identity: 'old', tallies: ['app=40x6'] },
  files: { identity: 'old', files: { count: 9, sqlite: 0 } },
};

export class ApplicationSite extends BackupCluster {
  /** By the name of a Plan. A restore makes the data `restored`. */
  readonly data: Record<string, 'today' | 'lost' | 'unclear' | 'restored' | 'damaged'> = {};
  /** How the next pod ends, by its mode and Plan, such as `restore a`. */
  readonly failures: Record<string, string> = {};
  /** The stops, starts, backups and restores, in their order. */
  readonly log: string[] = [];
  mayScale = true;
  /** The topology keys with which a pod's anti-affinity is admitted. */
  topologyKeys = ['kubernetes.io/os', 'kubernetes.io/hostname'];

  constructor() {
    super();
    for (const object of this.store.objects()) this.store.remove(keyOf(object));
    for (const object of STRATEGIES) this.put(object);
    for (const [name, [strategyName, parameters]] of Object.entries(CLASSES)) {
      const strategies = ['Deployment', 'StatefulSet'].map((kind) => ({
        application: { apiGroup: 'apps', kind },
        strategyRef: { apiGroup: DRIVER_GROUP, kind: 'JobBackupStrategy', name: strategyName },
        parameters: { bucket: 'backups', ...parameters },
      }));
      this.put({ ...backupClass(), metadata: { name }, spec: { strategies } });
    }
  }

  get(name: string) {
    return this.workloads().find((one) => nameOf(one) === name);
  }

  workloads() {
    return [...this.all('Deployment'), ...this.all('StatefulSet')];
  }

  replicas(name: string): number {
    return this.get(name).spec.replicas;
  }

  patch(object, patch: object): void {
    this.store.edit(keyOf(object), (old) => mergePatched(old, patch));
  }

  scale(name: string, replicas: number, manager = 'kubectl'): void {
    if (this.replicas(name) !== replicas)
      this.patch(this.get(name), { metadata: { managedFields: ownedBy(manager) }, spec: { replicas } });
  }

  /** @param volumes the claim of each volume */
  addWorkload(name: string, volumes: Record<string, string> = {}, more = {}): this {
    const labels = { app: name };
    const spec = {
      containers: [{ name: 'app', volumeMounts: Object.keys(volumes).map((one) => ({ name: one })) }],
      volumes: Object.entries(volumes).map(([one, claimName]) => ({
        name: one,
        persistentVolumeClaim: { claimName },
      })),
    };
    const workload = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name, namespace, managedFields: ownedBy('helm') },
      spec: { replicas: 2, selector: { matchLabels: labels }, template: { metadata: { labels }, spec } },
    };
    this.put(mergePatched(workload, more));
    for (const claim of Object.values(volumes))
      this.put({
        apiVersion: 'v1',
        kind: 'PersistentVolumeClaim',
        metadata: { name: claim, namespace },
        spec: { accessModes: ['ReadWriteOnce'] },
      });
    return this;
  }

  /** Without a claim, the Plan is of a database. */
  addPlan(name: string, application: string, { claim = undefined, stop = undefined } = {}): this {
    const annotations = {
      ...parameterAnnotations(claim ? { dataClaim: claim } : {}),
      ...(stop !== undefined && { 'minutehand.dev/stop': stop }),
    };
    const spec = {
      applicationRef: { apiGroup: 'apps', kind: this.get(application).kind, name: application },
      backupClassName: claim ? 'files' : 'postgres',
      schedule: { cron: '0 0 31 12 *' },
    };
    this.put({
      apiVersion: `${GROUP}/v1alpha1`,
      kind: 'Plan',
      metadata: { name, namespace, annotations },
      spec,
    });
    this.data[name] = 'today';
    return this;
  }

  requestBackup(plan: string, suffix = '1-manual'): void {
    const { schedule: _schedule, ...spec } = this.all('Plan').find((one) => nameOf(one) === plan).spec;
    this.put(
      backupJob({}, { metadata: { name: `${plan}-${suffix}` }, spec: { ...spec, planRef: { name: plan } } }),
    );
  }

  /** Gives each Plan the Backup `PLAN-1-manual`. */
  async backUp(): Promise<this> {
    for (const plan of this.all('Plan')) this.requestBackup(nameOf(plan));
    await this.idle();
    this.log.length = 0;
    return this;
  }

  /** Marks the Backups as imported after a rebuild. */
  rebuild(data: ApplicationSite['data']): this {
    for (const backup of this.all('Backup')) this.annotate(backup, { recovered: formatInstant(this.now) });
    Object.assign(this.data, data);
    return this;
  }

  /** Lets steps pass until no order is open. */
  async idle(): Promise<void> {
    const isOpen = ({ status }) => !['Succeeded', 'Failed'].includes(status?.phase);
    for (
      let steps = 0;
      steps < 3 || [...this.all('BackupJob'), ...this.all('RestoreJob')].some(isOpen);
      steps++
    ) {
      assert(steps < 100, 'an order never ends');
      await this.step();
    }
  }

  /** A deleted pod terminates for one step. A new one waits while a restore repels it. */
  #runWorkload(workload): void {
    const name = `${nameOf(workload)}-0`;
    const { replicas, template } = workload.spec;
    const pod = this.all('Pod').find((one) => nameOf(one) === name);
    if (pod?.metadata.deletionTimestamp) this.store.remove(keyOf(pod));
    else if (pod && replicas === 0)
      this.patch(pod, { metadata: { deletionTimestamp: formatInstant(this.now) } });
    else if (replicas > 0 && pod?.status.phase !== 'Running') {
      const isRepelled = this.all('Pod').some(
        (one) => isLive(one) && one.spec.nodeName && this.#repels(one, template),
      );
      const phase = isRepelled && !template.spec.nodeName ? 'Pending' : 'Running';
      const metadata = {
        ...template.metadata,
        name,
        namespace,
        ownerReferences: [controllerReference(workload)],
      };
      this.put({ apiVersion: 'v1', kind: 'Pod', metadata, spec: template.spec, status: { phase } });
    }
  }

  #repels(pod, other): boolean {
    return readLabelSelector(antiAffinityOf(pod.spec)?.labelSelector, []).matches(other.metadata.labels);
  }

  #planOf(job): string {
    const order = [...this.all('BackupJob'), ...this.all('RestoreJob')].find(
      ({ metadata }) => metadata.uid === job.metadata.ownerReferences[0].uid,
    );
    return order?.spec.planRef?.name ?? order?.spec.backupRef.name.replace(/-\d+-\w+$/, '');
  }

  #endDump(plan: string) {
    const [failure, state] = [this.failures[`backup ${plan}`], this.data[plan]];
    delete this.failures[`backup ${plan}`];
    if (failure || state === 'lost')
      return { name: 'dump', exitCode: failure ? 1 : 66, message: failure ?? '' };
    const contents = CONTENTS[this.all('Plan').find((one) => nameOf(one) === plan).spec.backupClassName];
    const shown = state === 'unclear' ? { ...contents, identity: undefined, tallies: undefined } : contents;
    return {
      name: 'dump',
      exitCode: 0,
      message: JSON.stringify({ sizeBytes: 100, checksum: 'sha256:0', contents: shown }),
    };
  }

  #endRestore(plan: string, pod) {
    const outcome = this.failures[`restore ${plan}`] ?? 'restored';
    delete this.failures[`restore ${plan}`];
    const users = this.all('Pod').filter(
      (one) =>
        one.status.phase === 'Running' &&
        !one.spec.nodeName &&
        claimsOf(one.spec).some((claim) => claimsOf(pod.spec).includes(claim)),
    );
    assert.deepEqual(users.map(nameOf), [], `${plan} was restored under a running pod`);
    if (outcome !== 'unchanged') this.data[plan] = outcome === 'restored' ? outcome : 'damaged';
    return { name: 'restore', exitCode: outcome === 'restored' ? 0 : 1, message: `outcome: ${outcome}\n` };
  }

  #endPod(pod, { name, exitCode, message }): void {
    const containerStatuses = [{ name, state: { terminated: { exitCode, message } } }];
    this.patch(pod, { status: { phase: exitCode === 0 ? 'Succeeded' : 'Failed', containerStatuses } });
  }

  #createPod(job): void {
    const { metadata, spec } = job.spec.template;
    const key = antiAffinityOf(spec)?.topologyKey;
    const name = nameOf(job);
    if (key === undefined || this.topologyKeys.includes(key)) {
      const labels = { ...metadata.labels, 'batch.kubernetes.io/job-name': name };
      const own = { name: `${name}-pod`, namespace, labels, ownerReferences: [controllerReference(job)] };
      this.put({ apiVersion: 'v1', kind: 'Pod', metadata: own, spec, status: { phase: 'Pending' } });
    } else
      this.put({
        apiVersion: 'events.k8s.io/v1',
        kind: 'Event',
        metadata: { name, namespace },
        type: 'Warning',
        reason: 'FailedCreate',
        regarding: { kind: 'Job', name, namespace },
        note: `Error creating: affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey ${key} but only key kubernetes.io/hostname is allowed`,
      });
  }

  #findPod(job) {
    return this.all('Pod').find((one) => nameOf(one) === `${nameOf(job)}-pod`);
  }

  /** A restore's pod is pending for one step, and runs for one. */
  #runRestore(job): void {
    const pod = this.#findPod(job);
    if (this.#planOf(job) === undefined) this.#collect(job, pod);
    else if (pod === undefined) this.#createPod(job);
    else if (pod.status.phase === 'Running') this.#endJob(job);
    else if (!this.all('Pod').some((one) => one.status.phase === 'Running' && this.#repels(pod, one)))
      this.patch(pod, { spec: { nodeName: 'node' }, status: { phase: 'Running' } });
  }

  #endJob(job): void {
    const [mode, plan] = [modeOf(job), this.#planOf(job)];
    if (this.#findPod(job) === undefined) this.#createPod(job);
    const pod = this.#findPod(job);
    const ends = { backup: () => this.#endDump(plan), restore: () => this.#endRestore(plan, pod) };
    const end = ends[mode]?.() ?? { name: mode, exitCode: 0, message: '' };
    if (mode in ends) this.log.push(`${mode} ${plan}`);
    this.#endPod(pod, end);
    const at = formatInstant(this.now);
    const conditions = [
      { type: end.exitCode === 0 ? 'Complete' : 'Failed', status: 'True', lastTransitionTime: at },
    ];
    this.patch(job, { status: { conditions, ...(end.exitCode === 0 && { completionTime: at }) } });
  }

  /** The garbage collector's work after a cancellation. A running pod puts the old data back, unless it is to fail. */
  #collect(job, pod): void {
    this.store.remove(keyOf(job));
    if (pod?.status.phase === 'Running')
      this.#endPod(pod, {
        name: 'restore',
        exitCode: 143,
        message: this.failures['cancel'] ?? 'outcome: unchanged\n',
      });
    else if (pod) this.store.remove(keyOf(pod));
  }

  async step(): Promise<void> {
    for (const workload of this.workloads()) this.#runWorkload(workload);
    for (const job of this.all('Job').filter(({ status }) => status === undefined))
      if (modeOf(job) === 'restore') this.#runRestore(job);
      else this.#endJob(job);
    await this.tick();
  }

  async #mergePatch(_type, key, _uid, patch) {
    const old = this.get(key.name);
    const failed = (kind: string, message: string) => ({ ok: false, failure: { kind, message } });
    if (!this.mayScale) return failed('forbidden', 'deployments.apps is forbidden');
    if ((patch.metadata?.resourceVersion ?? old.metadata.resourceVersion) !== old.metadata.resourceVersion)
      return failed('conflict', 'it has changed');
    this.patch(old, { ...patch, spec: {} });
    if (patch.spec) {
      this.log.push(`${patch.spec.replicas === 0 ? 'stop' : 'start'} ${key.name}`);
      this.scale(key.name, patch.spec.replicas, 'minutehand');
    }
    return { ok: true, object: this.get(key.name) };
  }

  /**
   * Runs a command. As on a cluster, reads fail after an interruption.
   * @param act runs before each step, and can interrupt or kill the command
   */
  async command(line: string, act: (step: number) => unknown = () => {}, run = runMinutehand) {
    let signal: unknown;
    const { store } = this;
    const interruptible =
      (read, failure) =>
      (...args) =>
        signal === 'interrupt' ? Promise.resolve(failure) : read(...args);
    const opened = {
      ...store,
      get: interruptible(store.get, { state: 'failed', message: 'cancelled' }),
      find: interruptible(store.find, { state: 'failed', reason: 'cancelled' }),
      list: interruptible(store.list, { state: 'unreadable', reason: 'cancelled' }),
      listLabelled: interruptible(store.listLabelled, { state: 'unreadable', reason: 'cancelled' }),
      mergePatch: this.#mergePatch.bind(this),
      diagnostics: () => [],
    };
    let result: Awaited<ReturnType<typeof runMinutehand>> | undefined;
    vi.useFakeTimers({ toFake: ['setTimeout'] });
    try {
      const flags = [
        ...(line.includes(' -n ') ? [] : ['-n', namespace]),
        ...(line.includes('--config') ? [] : ['--config', 'c']),
      ];
      const running = run([...line.split(' '), ...flags], {
        clock: () => this.now * 1000,
        readText: async () => 'jobDriver: manage',
        openCluster: async () => ({ ok: true, store: opened }),
        isStopped: () => signal === 'interrupt',
      });
      let hasEnded = false;
      const end = () => {
        hasEnded = true;
      };
      running.then(end, end);
      for (let step = 0; ; step++) {
        do await setImmediate();
        while (!hasEnded && vi.getTimerCount() === 0);
        if (hasEnded) break;
        assert(step < 100, `${line} never ends`);
        signal = signal === 'interrupt' ? signal : await act(step);
        if (signal === 'kill') return { code: 137, stdout: '', stderr: '' };
        await this.step();
        vi.runOnlyPendingTimers();
      }
      result = await running;
    } finally {
      vi.useRealTimers();
    }
    return result;
  }

  /** Runs the command that follows `label` in an output, as a user would paste it. */
  async paste(output: string, label: string) {
    const [, program, line] =
      new RegExp(
        `${label}[^\n]*?(minutehand|kubectl) (.*?(?:--config c|--replicas=\\d+|-n shop(?=[,;\\n])))`,
      ).exec(output) ?? assert.fail(`no "${label}" in ${output}`);
    if (program === 'minutehand') return this.command(`${line} --yes`);
    const [, name, replicas] = /^scale \w+\/(\S+) -n shop --replicas=(\d+)$/.exec(line);
    this.scale(name, Number(replicas));
    return { code: 0, stdout: '', stderr: '' };
  }
}

/** The Deployment `wiki` has the claims `a` and `b`, each with a Plan of that name. */
export const withTwoClaims = (more = {}) =>
  new ApplicationSite()
    .addWorkload('wiki', { a: 'a', b: 'b' }, more)
    .addPlan('a', 'wiki', { claim: 'a' })
    .addPlan('b', 'wiki', { claim: 'b' });

/** `wiki` has the claim of the Plan `files`. It and `worker` write to the database of the Plan `db`. */
export const withDatabase = (stop = 'deployment/wiki, deploy/worker') =>
  new ApplicationSite()
    .addWorkload('wiki', { data: 'uploads' })
    .addWorkload('worker')
    .addWorkload('server', {}, { kind: 'StatefulSet' })
    .addPlan('db', 'server', { stop })
    .addPlan('files', 'wiki', { claim: 'uploads' });
