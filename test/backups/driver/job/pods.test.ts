import { describe, expect, test } from 'vitest';
import { hasScript } from '#backups/driver/job/pod-settings.ts';
import { strategyFindings } from '#backups/driver/strategy.ts';
import { keyOf } from '#core/object/key.ts';
import {
  backup,
  backupClass,
  backupJob,
  createdObject,
  lastStatus,
  planOrder,
  restoreJob,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { BackupCluster, nameOf, statusField } from '#test/backups/driver/support/site.ts';
import {
  containersOf,
  modeOf,
  SHIPPED,
  StorageCluster,
  variablesOf,
} from '#test/backups/driver/support/storage-site.ts';

const JOB = 'minutehand.dev/job';
const pod = (container = {}, more = {}) => ({
  spec: { containers: [{ name: 'main', image: 'mover', ...container }], ...more },
});
const start = (spec, parameters = {}) =>
  planOrder({ objects: [backupJob(), backupClass({ parameters }), strategy(spec)] });
const jobOf = (spec, parameters = {}) => createdObject(start(spec, parameters), 'Job').spec;
const lastJob = (site, mode) => site.all('Job').findLast((job) => modeOf(job) === mode);

describe('the fields of a pod', () => {
  const defaults = {
    pod: { priorityClassName: 'low', hostname: '{{ Mode }}', volumes: [{ name: 'work', emptyDir: {} }] },
    container: { resources: { requests: { cpu: '1', memory: '1Gi' } } },
  };

  test('the template wins over the defaults, and the BackupClass over both', () => {
    const template = pod(
      { resources: { requests: { cpu: '2' } } },
      { priorityClassName: 'high', initContainers: [{ name: 'first', image: 'x' }] },
    );
    const work = { name: 'work', persistentVolumeClaim: { claimName: 'large' } };
    const settings = {
      activeDeadlineSeconds: 60,
      pod: { volumes: [work], hostname: null },
      container: { resources: { requests: { memory: '4Gi' } } },
    };
    expect(
      jobOf({ template, defaults, activeDeadlineSeconds: 5 }, { [JOB]: JSON.stringify(settings) }),
    ).toEqual({
      backoffLimit: 2,
      activeDeadlineSeconds: 60,
      template: {
        metadata: expect.anything(),
        spec: {
          priorityClassName: 'high',
          restartPolicy: 'Never',
          volumes: [work],
          initContainers: [
            { name: 'first', image: 'x', resources: { requests: { cpu: '1', memory: '4Gi' } } },
          ],
          containers: [
            { name: 'main', image: 'mover', resources: { requests: { cpu: '2', memory: '4Gi' } } },
          ],
        },
      },
    });
  });

  test.each([
    ['nodeSelector: a', 'it is not a JSON object'],
    ['{"resources":{}}', 'its fields are metadata, pod, container, activeDeadlineSeconds'],
  ])('the class settings %s fail the backup with "%s"', (text, message) => {
    expect(lastStatus(start({}, { [JOB]: text }))).toMatchObject({
      phase: 'Failed',
      message: expect.stringContaining(message),
    });
  });

  test('$json gives a number or an object, and an empty result leaves the field or item out', () => {
    const spec = {
      securityContext: { runAsUser: { $json: '{{ Parameters.user }}' }, fsGroup: { $json: ' ' } },
      volumes: [
        { $json: '{% if Parameters.claim %}{}{% endif %}' },
        { $json: '{"name": {{ Mode | json }}}' },
      ],
    };
    const { securityContext, volumes } = jobOf({ template: pod({}, spec) }, { user: '26' }).template.spec;
    expect([securityContext, volumes]).toEqual([{ runAsUser: 26 }, [{ name: 'backup' }]]);
    expect(strategyFindings(strategy({ template: pod({}, spec) }))).toEqual([]);
  });

  test('$json that is not JSON fails the backup and names the field', () => {
    expect(lastStatus(start({ template: pod({}, { hostname: { $json: 'a' } }) })).message).toContain(
      'spec.template.spec.hostname: $json does not render to JSON',
    );
  });

  test('a pod gets the scripts that it names and those that they source, without rendering them', () => {
    const scripts = { 'a.sh': '. /scripts/b.sh', 'b.sh': 'echo {{ $$', 'unused.sh': ':' };
    const { metadata, spec } = jobOf({
      scripts,
      template: pod({ command: ['sh', '/scripts/a.sh'] }),
    }).template;
    const files = spec.volumes[0].downwardAPI.items.map(({ path, fieldRef }) => [
      path,
      metadata.annotations[fieldRef.fieldPath.split("'")[1]],
    ]);
    expect(Object.fromEntries(files)).toEqual({ 'a.sh': scripts['a.sh'], 'b.sh': scripts['b.sh'] });
    expect(spec.containers[0].volumeMounts).toEqual([
      { name: spec.volumes[0].name, mountPath: '/scripts', readOnly: true },
    ]);
  });

  test('scripts with one name in different directories get their own paths and valid annotation keys', () => {
    const scripts = { 'a/run.sh': '. /scripts/b/run.sh', 'b/run.sh': 'echo b', 'c/run.sh': ':' };
    const { metadata, spec } = jobOf({
      scripts,
      template: pod({ command: ['sh', '/scripts/a/run.sh'] }),
    }).template;
    const [a, b] = ['a', 'b'].map((name) => `${name}.scripts.jobdriver.backups.cozystack.io/run.sh`);
    expect(metadata.annotations).toEqual({ [a]: scripts['a/run.sh'], [b]: scripts['b/run.sh'] });
    expect(spec.volumes[0].downwardAPI.items).toEqual([
      { path: 'a/run.sh', fieldRef: { fieldPath: `metadata.annotations['${a}']` } },
      { path: 'b/run.sh', fieldRef: { fieldPath: `metadata.annotations['${b}']` } },
    ]);
  });

  test.each([
    ['storage/survey.sh', true],
    ['survey.sh', true],
    ['storage/own-survey.sh', false],
  ])('a Job with the script %s has survey.sh: %s', (path, expected) => {
    const spec = jobOf({ scripts: { [path]: ':' }, template: pod({ command: ['sh', `/scripts/${path}`] }) });
    expect(hasScript({ spec }, 'survey.sh')).toBe(expected);
  });

  test('a Backup cannot supply the settings of its restore', () => {
    const forged = JSON.stringify({ pod: { serviceAccountName: 'admin' } });
    const driverMetadata = { [`jobdriver.backups.cozystack.io/parameter/${JOB}`]: forged };
    const objects = [
      backup(undefined, { spec: { driverMetadata } }),
      backupClass(),
      strategy({ template: pod() }),
    ];
    const job = createdObject(planOrder({ objects: [...objects, restoreJob()] }), 'Job');
    expect(JSON.stringify(job)).not.toContain('admin');
    const overriding = restoreJob(
      {},
      { spec: { backupRef: { name: 'nightly-1' }, options: { parameters: { [JOB]: forged } } } },
    );
    expect(lastStatus(planOrder({ objects: [...objects, overriding] })).phase).toBe('Failed');
  });

  test("a restore uses the class's settings of today, which the Backup does not record", async () => {
    const site = new StorageCluster();
    const account = (serviceAccountName) =>
      site.setParameters({ claim: 'backups', [JOB]: JSON.stringify({ pod: { serviceAccountName } }) });
    account('earlier');
    await site.backUp();
    account('today');
    site.restore('undo');
    await site.work();
    expect(JSON.stringify(site.first('Backup'))).not.toContain('earlier');
    expect(
      ['backup', 'restore'].map((mode) => lastJob(site, mode).spec.template.spec.serviceAccountName),
    ).toEqual(['earlier', 'today']);
  });

  test('the pods of a shipped strategy request disk by the size of the Backup', async () => {
    class Large extends StorageCluster {
      async runPod(job) {
        const message = JSON.stringify({ sizeBytes: 2 ** 30, dataBytes: 5 * 2 ** 30 });
        return modeOf(job) === 'backup' ? [{ name: 'upload', exitCode: 0, message }] : super.runPod(job);
      }
    }
    const site = await new Large({ verify: 'each' }).backUp();
    const first = lastJob(site, 'backup');
    await site.backUp();
    site.restore('undo');
    await site.work();
    const disk = (job) =>
      containersOf(job)
        .map((one) => one.resources.requests['ephemeral-storage'])
        .find(Boolean);
    expect([first, lastJob(site, 'backup')].map(disk)).toEqual(['256Mi', '1536Mi']);
    expect(['restore', 'verify'].map((mode) => disk(lastJob(site, mode)))).toEqual(['2112Mi', '12672Mi']);
  });
});

describe("a Plan's parameters", () => {
  const secretOf = (site, mode) => variablesOf(lastJob(site, mode)).SECRET;

  test.each(['image', 'dump', 'claim', 'bucket', 'encryptionSecret', 'job'])(
    'a Plan that sets %s gets no Job, and its status names the annotation',
    async (name) => {
      const site = await new BackupCluster({ [`parameter.${name}`]: 'mine' }, SHIPPED).days(1);
      const message = `does not allow the annotation minutehand.dev/parameter.${name}`;
      expect(site.all('Job')).toEqual([]);
      expect(statusField(site.first('BackupJob'), 'message')).toContain(message);
      expect(JSON.stringify(await site.health())).toContain(message);
    },
  );

  test('a misspelled parameter fails the backup and suggests the right one', async () => {
    const site = await new BackupCluster({ 'parameter.excludeRow': 'log' }, SHIPPED).days(1);
    expect(statusField(site.first('BackupJob'), 'message')).toContain('did you mean excludeRows?');
  });

  test('a parameter does not stop retention', async () => {
    const site = new BackupCluster(
      { 'parameter.secret': 'a', retention: 'latest=1' },
      { planParameters: ['secret'] },
    );
    expect((await site.days(3)).all('Backup')).toHaveLength(1);
  });

  test("a restore uses the Plan's Secret of today, and the recorded one once the Plan is gone", async () => {
    const site = await new StorageCluster({ 'parameter.secret': 'earlier' }).backUp();
    site.annotate(site.first('Plan'), { 'parameter.secret': 'today' });
    site.restore('first');
    await site.work();
    expect([secretOf(site, 'backup'), secretOf(site, 'restore')]).toEqual(['earlier', 'today']);
    site.store.remove(keyOf(site.first('Plan')));
    site.restore('second');
    await site.work();
    expect(secretOf(site, 'restore')).toBe('earlier');
  });

  test("a restore into another application never connects through the Plan's Secret or Service", async () => {
    const site = await new StorageCluster({
      'parameter.secret': 'live',
      'parameter.service': 'live',
    }).backUp();
    site.put({ ...site.first('Redis'), metadata: { name: 'staging', namespace: 'shop' } });
    const spec = {
      backupRef: { name: nameOf(site.first('Backup')) },
      targetApplicationRef: { kind: 'Redis', name: 'staging' },
    };
    site.put(restoreJob({}, { spec }));
    await site.work();
    expect(variablesOf(lastJob(site, 'restore'))).toMatchObject({
      SECRET: 'staging',
      SERVICE: 'staging',
      PLAN_SERVICE: '',
    });
  });
});

test.each([
  [{}, 'db-app'],
  [{ bootstrap: { initdb: { secret: { name: 'owner' } } } }, 'owner'],
  [{ bootstrap: { recovery: { secret: { name: 'recovered' } } } }, 'recovered'],
  [{ enableSuperuserAccess: true }, 'db-superuser'],
  [{ enableSuperuserAccess: true, superuserSecret: { name: 'root' } }, 'root'],
  [{ enableSuperuserAccess: false, superuserSecret: { name: 'root' } }, 'db-app'],
])('a CloudNativePG Cluster with the spec %j is backed up through the Secret %s', (spec, SECRET) => {
  const object = { apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', metadata: { name: 'db' }, spec };
  const objects = [backupJob(), backupClass({ parameters: { claim: 'backups' } }), strategy(SHIPPED)];
  const job = createdObject(planOrder({ objects, live: { state: 'found', object } }), 'Job');
  expect(variablesOf(job)).toMatchObject({ SECRET, SERVICE: 'db-rw' });
  expect(job.spec.template.spec.volumes).toContainEqual({
    name: 'secret',
    secret: { secretName: SECRET, optional: true },
  });
});

test('a Backup whose pod vanished before a tick read its report leaves the health unknown', async () => {
  const site = new StorageCluster({}, SHIPPED);
  site.requestBackup();
  await site.tick();
  await site.runPods();
  site.store.remove(keyOf(site.first('Pod')));
  await site.work();
  expect(await site.health()).toMatchObject({
    state: 'unknown',
    warnings: [expect.stringContaining('before its report was read')],
  });
});
