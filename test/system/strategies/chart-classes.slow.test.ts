import { expect, test } from 'vitest';
import { backup, backupJob, restoreJob } from '#test/backups/driver/support/given.ts';
import { variablesOf } from '#test/backups/driver/support/storage-site.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { chartObjects, statefulSet } from './contract/site.ts';
import { describeWith } from './pods.ts';

const metadata = { name: 'db', namespace: 'shop' };
const referenceTo = ({ apiVersion, kind }) => ({ apiGroup: apiVersion.split('/')[0], kind, name: 'db' });
const annotated = (parameters) =>
  Object.fromEntries(
    Object.entries(parameters).map(([key, text]) => [`minutehand.dev/parameter.${key}`, text]),
  );
const cluster = (spec) => ({ apiVersion: 'postgresql.cnpg.io/v1', kind: 'Cluster', metadata, spec });
const run = async (line, objects, values = {}) =>
  runOnObjects(line.split(' '), [...(await chartObjects(values)), ...objects], {
    now: '2026-11-29T03:00:30Z',
  });
const jobIn = ({ json }) =>
  json.works.flatMap(({ changes }) => changes).find(({ body }) => body?.kind === 'Job')?.body;

describeWith(['helm'], "the chart's classes", () => {
  const selector = { matchLabels: { app: 'wiki' } };
  function sqliteBackup(securityContext, ofClass = {}, replicas = 1) {
    const application = { ...statefulSet(undefined, { securityContext }), status: { replicas } };
    application.spec.selector = selector;
    const spec = { applicationRef: referenceTo(application), backupClassName: 'sqlite' };
    const order = backupJob(
      {},
      { metadata: { annotations: annotated({ dataClaim: 'data', path: 'a.db' }) }, spec },
    );
    return run('plan', [application, order], { classes: { sqlite: { pods: { securityContext: ofClass } } } });
  }

  test.each([
    [{}, {}, 999],
    [{ runAsUser: 1000 }, {}, 1000],
    [{ runAsUser: 0 }, {}, 0],
    [{}, { runAsUser: 0 }, 0],
  ])(
    'with %j on the application and %j on the class, a SQLite pod can start as user %i',
    async (own, ofClass, runAsUser) => {
      const { securityContext } = jobIn(await sqliteBackup(own, ofClass)).spec.template.spec;
      expect(securityContext).toMatchObject({ runAsUser, runAsNonRoot: runAsUser !== 0 });
      expect(securityContext).not.toHaveProperty('fsGroup');
    },
  );

  test('a class that requires runAsNonRoot refuses a root application, and names the setting', async () => {
    const result = await sqliteBackup({ runAsUser: 0 }, { runAsNonRoot: true });
    expect(result.json.works).toMatchObject([
      { state: 'failed', detail: expect.stringContaining('runAsNonRoot') },
    ]);
  });

  test("a SQLite pod runs on the application's node, unless the application is scaled to zero", async () => {
    const affinity = async (replicas) =>
      jobIn(await sqliteBackup({}, {}, replicas)).spec.template.spec.affinity;
    expect((await affinity(1)).podAffinity.requiredDuringSchedulingIgnoredDuringExecution).toMatchObject([
      { labelSelector: selector },
    ]);
    expect(await affinity(0)).toBeUndefined();
  });

  test("each setting of backups.pods reaches a backup's pod, and a class's own setting wins", async () => {
    const pods = {
      serviceAccountName: 'backups',
      nodeSelector: { pool: 'general', disk: 'ssd' },
      tolerations: [{ key: 'batch', operator: 'Exists' }],
      affinity: { podAntiAffinity: {} },
      priorityClassName: 'urgent',
      imagePullSecrets: [{ name: 'registry' }],
      securityContext: { runAsUser: 1234 },
    };
    const application = statefulSet();
    const spec = { applicationRef: referenceTo(application), backupClassName: 'postgres-17' };
    const classes = { 'postgres-17': { pods: { nodeSelector: { pool: 'large' } } } };
    const job = jobIn(await run('plan', [application, backupJob({}, { spec })], { pods, classes }));
    expect(job.spec.template.spec).toMatchObject({
      ...pods,
      nodeSelector: { pool: 'large', disk: 'ssd', 'kubernetes.io/os': 'linux' },
    });
  });

  const stored = (application) => {
    const strategyRef = { ...backup().spec.strategyRef, name: 'postgres-volume' };
    return [
      application,
      backup(undefined, { spec: { applicationRef: referenceTo(application), strategyRef } }),
    ];
  };
  const claim = {
    apiVersion: 'v1',
    kind: 'PersistentVolumeClaim',
    metadata: { ...metadata, name: 'data-db-0' },
    spec: { resources: { requests: { storage: '3G' } } },
  };

  test.each([
    ['a Cluster of 90Gi', '96636764160', stored(cluster({ storage: { size: '90Gi' } }))],
    ['a StatefulSet with an enlarged claim', '3000000000', [...stored(statefulSet('1Gi')), claim]],
  ])('a restore into %s gets the capacity %s', async (_, bytes, objects) => {
    const order = restoreJob({}, { metadata: { annotations: { 'minutehand.dev/manual': 'true' } } });
    expect(variablesOf(jobIn(await run('plan', [...objects, order]))).DECLARED_CAPACITY).toBe(bytes);
  });

  test.each([
    [undefined, '', true],
    [undefined, ' --parameter capacity=1Gi', false],
    ['1Gi', '', false],
  ])('with the claim %s, "restore%s" first warns of an unknown capacity: %s', async (size, flags, warns) => {
    const { code, stderr } = await run(
      `restore backup/nightly-1 --yes --dry-run=client${flags}`,
      stored(statefulSet(size)),
    );
    expect([code, /^warning: the capacity .*--parameter capacity/.test(stderr)], stderr).toEqual([0, warns]);
  });

  test.each([
    [{}, {}, 'unknown'],
    [{ enableSuperuserAccess: true }, {}, 'protected'],
    [{ bootstrap: { initdb: { database: 'wiki' } } }, {}, 'protected'],
    [{}, { databases: 'app' }, 'protected'],
    [{}, { secret: 'db-app' }, 'unknown'],
    [{}, { secret: 'db-backup' }, 'protected'],
  ])('a Cluster with %j, the Database wiki and the parameters %j is %s', async (spec, parameters, state) => {
    const database = { ...cluster({ name: 'wiki', cluster: { name: 'db' } }), kind: 'Database' };
    const plan = {
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'Plan',
      metadata: { ...metadata, annotations: annotated(parameters) },
      spec: {
        applicationRef: referenceTo(cluster(spec)),
        backupClassName: 'postgres-17',
        schedule: { cron: '0 3 * * *' },
      },
    };
    const { stdout } = await run('coverage -o text', [cluster(spec), database, plan]);
    expect([/^(\w+) +Cluster/m.exec(stdout)?.[1], stdout.includes('wiki')], stdout).toEqual([
      state,
      state === 'unknown',
    ]);
  });
});
