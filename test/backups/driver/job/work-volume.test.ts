import { describe, expect, test } from 'vitest';
import { RESTORED_AT_ANNOTATION } from '#backups/api/annotations.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { podCause } from '#kubernetes/pods/pod-cause.ts';
import {
  backupClass,
  backupJob,
  createdObject,
  planOrder,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { statusField } from '#test/backups/driver/support/site.ts';
import { containersOf, modeOf, SHIPPED, StorageCluster } from '#test/backups/driver/support/storage-site.ts';

const GIB = 2 ** 30;
const CLAIMING = { workStorageClass: 'fast' };

const workOf = (job) => job.spec.template.spec.volumes.find(({ name }) => name === 'work');
const claimOf = (job) => workOf(job).ephemeral?.volumeClaimTemplate.spec.resources?.requests.storage;
const requestsOf = (job) =>
  containersOf(job).flatMap((one) => one.resources?.requests?.['ephemeral-storage'] ?? []);

/** Each Backup has 4 GiB, and 20 GiB once it is loaded. */
class Site extends StorageCluster {
  jobs = [];
  failure: string | undefined;
  failingMode: string | undefined;

  constructor(settings, annotations = {}) {
    super(annotations);
    this.setParameters({ claim: 'backups', 'minutehand.dev/job': JSON.stringify(settings) });
  }

  async runPod(job) {
    this.jobs.push(job);
    if (modeOf(job) === this.failingMode) return [{ name: 'main', exitCode: 1, message: 'wrong login' }];
    if (modeOf(job) !== 'backup') return super.runPod(job);
    if (this.failure) return [{ name: 'dump', exitCode: 1, message: this.failure }];
    const message = JSON.stringify({ sizeBytes: 4 * GIB, dataBytes: 20 * GIB, checksum: 'sha256:0' });
    return [{ name: 'upload', exitCode: 0, message }];
  }

  last(mode: string) {
    return this.jobs.findLast((job) => modeOf(job) === mode);
  }

  async runEveryMode() {
    await this.backUp(3);
    this.restore('undo', this.backups().at(-1).metadata.name);
    await this.work();
    return this.hours(25);
  }
}

const EVERY_MODE = { verify: 'each', retention: 'latest=1' };

describe('with workStorageClass', () => {
  test('a backup, a restore and a test claim more than they would request, and checks and deletions claim nothing', async () => {
    const onNode = await new Site({}, EVERY_MODE).runEveryMode();
    const site = await new Site(CLAIMING, EVERY_MODE).runEveryMode();
    for (const mode of ['backup', 'restore', 'verify']) {
      const requested = Number.parseInt(requestsOf(onNode.last(mode))[0], 10) / 1024;
      expect(claimOf(site.last(mode))).toBe(`${Math.ceil(1.5 * requested + 1)}Gi`);
      expect(workOf(site.last(mode)).ephemeral.volumeClaimTemplate.spec.storageClassName).toBe('fast');
    }
    expect([workOf(site.last('check')), workOf(site.last('delete'))]).toEqual([
      { name: 'work', emptyDir: {} },
      { name: 'work', emptyDir: {} },
    ]);
    expect(site.jobs.flatMap(requestsOf)).toEqual([]);
  });

  test('each recorded success deletes its Job and so its claim, and no Job runs twice', async () => {
    const site = await new Site(CLAIMING, { verify: 'each' }).backUp();
    site.restore('undo');
    await site.work();
    expect(site.ran.filter((mode) => mode !== 'check')).toEqual(['backup', 'verify', 'restore']);
    expect(site.all('Job').filter(claimOf)).toEqual([]);
    expect(statusField(site.first('RestoreJob'), 'phase')).toBe('Succeeded');
    expect(site.first('Backup').metadata.annotations).toHaveProperty([RESTORED_AT_ANNOTATION]);
  });

  test.each([
    ['backup', 'BackupJob'],
    ['verify', 'Backup'],
    ['restore', 'RestoreJob'],
  ])('a failed %s Job is deleted, and its %s has the cause without a log command', async (mode, kind) => {
    const site = new Site(CLAIMING, { verify: 'each' });
    site.failingMode = mode;
    await site.backUp();
    if (mode === 'restore') site.restore('undo');
    await site.work();
    expect(site.ran.filter((one) => one === mode)).toHaveLength(1);
    expect(site.all('Job').filter(claimOf)).toEqual([]);
    expect(JSON.stringify(site.first(kind))).toContain('wrong login');
    expect(JSON.stringify(site.first(kind))).not.toContain('kubectl logs');
  });

  test('a failed Job that an interrupted tick has left is deleted when the next backup starts', async () => {
    const site = new Site(CLAIMING);
    site.failingMode = 'backup';
    site.intercept = ({ verb }) => (verb === 'delete' ? { state: 'crashBefore' } : undefined);
    await site.backUp();
    expect(site.all('Job').filter(claimOf)).toHaveLength(1);
    site.intercept = undefined;
    await site.backUp();
    expect(site.all('Job').filter(claimOf)).toEqual([]);
  });

  test.each([
    [{}, '50Gi'],
    [{ 'parameter.capacity': '600Gi' }, '600Gi'],
  ])('the first backup of a Plan with %j claims %s', async (annotations, size) => {
    const site = await new Site(CLAIMING, annotations).backUp();
    expect(claimOf(site.last('backup'))).toBe(size);
  });

  test.each([
    ['pg_dump: error: could not write to output file: No space left on device', true],
    ['password authentication failed', false],
  ])(
    'after the failure "%s", the next backup claims the size of the server: %s',
    async (failure, isRaised) => {
      const site = await new Site(CLAIMING, { 'parameter.capacity': '600Gi' }).backUp(2);
      const usual = claimOf(site.last('backup'));
      site.failure = failure;
      await site.backUp();
      site.failure = undefined;
      await site.backUp();
      expect(claimOf(site.last('backup'))).toBe(isRaised ? '600Gi' : usual);
      await site.backUp();
      expect(claimOf(site.last('backup'))).toBe(usual);
    },
  );

  test('a stated request for ephemeral-storage is the size of the claim', async () => {
    const container = { resources: { requests: { 'ephemeral-storage': '7Gi' } } };
    const site = await new Site({ ...CLAIMING, container }, EVERY_MODE).runEveryMode();
    expect(['backup', 'verify', 'check'].map((mode) => claimOf(site.last(mode)))).toEqual([
      '7Gi',
      '7Gi',
      undefined,
    ]);
    expect(site.jobs.flatMap(requestsOf)).toEqual([]);
  });

  test('a pod without an fsGroup keeps its emptyDir, because it could not write to a new volume', async () => {
    const site = await new Site({ ...CLAIMING, pod: { securityContext: { fsGroup: null } } }).backUp();
    expect(workOf(site.last('backup'))).toEqual({ name: 'work', emptyDir: {} });
  });
});

test('of the shipped Jobs, only a test and a restore have a failure policy, which counts evictions', async () => {
  const site = await new Site({}, EVERY_MODE).runEveryMode();
  const firstAction = (mode: string) => site.last(mode).spec.podFailurePolicy?.rules[0].action;
  expect(['backup', 'check', 'delete'].map(firstAction)).toEqual([undefined, undefined, undefined]);
  expect(['verify', 'restore'].map(firstAction)).toEqual(['Count', 'Count']);
});

test('a fixed work volume of 1 TiB is claimed by a backup, and not by a check or a deletion', async () => {
  const ephemeral = { volumeClaimTemplate: { spec: { resources: { requests: { storage: '1Ti' } } } } };
  const site = await new Site({ pod: { volumes: [{ name: 'work', ephemeral }] } }, EVERY_MODE).runEveryMode();
  expect(['backup', 'check', 'delete'].map((mode) => claimOf(site.last(mode)))).toEqual([
    '1Ti',
    undefined,
    undefined,
  ]);
});

describe("the cause of a backup's pod", () => {
  const causeOf = (settings, status) => {
    const parameters = { claim: 'backups', 'minutehand.dev/job': JSON.stringify(settings) };
    const work = planOrder({ objects: [backupJob(), backupClass({ parameters }), strategy(SHIPPED)] });
    const { metadata } = createdObject(work, 'Job').spec.template;
    return causeText(
      podCause({ apiVersion: 'v1', kind: 'Pod', metadata: { ...metadata, name: 'pod' }, status }).cause,
    );
  };
  const evicted = (message) => ({ phase: 'Failed', reason: 'Evicted', message });
  const unscheduled = (message) => ({
    phase: 'Pending',
    conditions: [{ type: 'PodScheduled', status: 'False', reason: 'Unschedulable', message }],
  });
  const failed = (message) => ({
    phase: 'Failed',
    initContainerStatuses: [{ name: 'dump', state: { terminated: { exitCode: 1, message } } }],
  });

  test.each([
    [evicted('The node was low on resource: ephemeral-storage. Threshold quantity: 2139512454.'), true],
    [evicted('Pod ephemeral local storage usage exceeds the total limit of containers 1Gi.'), true],
    [unscheduled('0/3 nodes are available: 3 Insufficient ephemeral-storage.'), true],
    [
      unscheduled(
        '0/1 nodes are available: 1 node(s) had untolerated taint {node.kubernetes.io/disk-pressure: }.',
      ),
      true,
    ],
    [failed('gzip: stdout: No space left on device'), true],
    [evicted('The node was low on resource: memory.'), false],
    [unscheduled('0/3 nodes are available: 3 Insufficient cpu.'), false],
  ])('with the status %j names workStorageClass: %s', (status, isNamed) => {
    expect(causeOf({}, status).includes('backups.pods.workStorageClass')).toBe(isNamed);
  });

  test('with a full claim names the value that sets its size', () => {
    expect(causeOf(CLAIMING, failed('No space left on device'))).toMatch(
      /resources.requests.ephemeral-storage$/,
    );
  });
});
