import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { helmChart } from '#test/support/helm.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { describeWith } from '#test/system/strategies/pods.ts';
import { allScripts } from '#tools/gen/scripts.ts';

const FLUX = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: backups, namespace: flux-system }
spec:
  interval: 10m
  path: ./backups
  prune: true
  sourceRef: { kind: GitRepository, name: flux-system }
  postBuild: { substitute: { CLUSTER: prod } }`;

const render = (values: string, ...flags: string[]) =>
  helmChart(['template', 'minutehand', ...flags], values);
const objectsOf = async (values: string, ...flags: string[]) =>
  parseAllDocuments(await render(values, ...flags)).map((one) => one.toJS());

async function underFlux(text: string) {
  const cwd = await temporaryFolder({ 'cluster/backups.yaml': FLUX, 'backups/all.yaml': text });
  return runMinutehand(['validate', '--repo', '.'], { cwd });
}

describeWith(['helm', 'kustomize'], 'the shipped strategies and classes', () => {
  const examples = ['postgres-s3', 'redis-s3', 'command-s3', 'commands']
    .map((name) => readFileSync(`examples/strategies/${name}.yaml`, 'utf8'))
    .join('\n---\n');

  test("the examples and the chart's objects are valid under Flux's substitution", async () => {
    for (const text of [
      examples,
      await render('backups: { bucket: b }', '--show-only=templates/backups.yaml'),
    ])
      expect(await underFlux(text)).toMatchObject({
        code: 0,
        stdout: expect.not.stringMatching(/error|warning/),
      });
  });

  test("a copy with its own scripts needs their annotation, and the build's error names it", async () => {
    const own = Object.entries(allScripts()).filter(([path]) => /^(postgres|shared|storage)\//.test(path));
    const copy = examples.replace(
      /scripts: \{.*/,
      () => `scripts: ${JSON.stringify(Object.fromEntries(own))}`,
    );
    expect(await underFlux(copy)).toMatchObject({ code: 0, stdout: expect.not.stringMatching(/warning/) });
    const { code, stdout } = await underFlux(copy.replaceAll('substitute: disabled', 'other: x'));
    expect([code, stdout]).toEqual([
      3,
      expect.stringContaining('kustomize.toolkit.fluxcd.io/substitute: disabled'),
    ]);
  });

  test('on OpenShift, pods name no user unless their class sets one, and leave /etc/passwd to the runtime', async () => {
    const objects = await objectsOf(
      'backups: { bucket: b, classes: { sqlite: { pods: { securityContext: { runAsUser: 7 } } } } }',
      '--api-versions=security.openshift.io/v1',
    );
    const contextOf = (name: string) => {
      const [{ parameters }] = objects.find((one) => one?.metadata.name === name).spec.strategies;
      return JSON.parse(parameters['minutehand.dev/job']).pod.securityContext;
    };
    expect(['mysql', 'sqlite'].map(contextOf)).toEqual([
      { runAsUser: null, fsGroup: null },
      { runAsUser: 7 },
    ]);
    expect(JSON.stringify(objects.find((one) => one?.kind === 'CronJob'))).not.toMatch(/runAs(User|Group)/);
    const { verifyTemplate } = objects.find((one) => one?.metadata.name === 'postgres-s3').spec;
    expect(JSON.stringify(verifyTemplate)).not.toContain('/etc/passwd');
  });

  test('a claim and a work volume give a class for the volume strategy, whose pods request no disk', async () => {
    const objects = await objectsOf(
      'backups: { claim: dumps, pods: { workVolume: { ephemeral: { volumeClaimTemplate: {} } } } }',
    );
    const [{ strategyRef, parameters }] = objects.find((one) => one?.metadata.name === 'postgres-16').spec
      .strategies;
    expect([strategyRef.name, parameters.claim]).toEqual(['postgres-volume', 'dumps']);
    expect(JSON.parse(parameters['minutehand.dev/job'])).toMatchObject({
      pod: { volumes: [{ name: 'work', ephemeral: {} }] },
      container: { resources: { requests: { 'ephemeral-storage': null } } },
    });
  });

  const withClass = (destination: string, bucket: string) =>
    `backups: { ${destination}, classes: { far: { type: redis, image: i, parameters: { bucket: "${bucket}" } } } }`;

  test.each([
    ['bucket: b', 's3-offsite:vault', 'redis-s3', 'redis-s3'],
    ['claim: c', 's3-offsite:vault', 'redis-s3', 'redis-volume'],
    ['claim: c', 'sftp-site-2:/srv/backups', 'redis-s3', 'redis-volume'],
    ['claim: c', 'my-vault/live', 'redis-s3', 'redis-volume'],
    ['claim: c', 'sftp:/srv/backups', 'redis-s3', 'redis-volume'],
    ['bucket: "s3-main:vault"', 'vault', 'redis-s3', 'redis-s3'],
  ])(
    'with %s, a class with the bucket %s gets %s, and the others %s',
    async (destination, bucket, own, others) => {
      const objects = await objectsOf(withClass(destination, bucket), '--show-only=templates/backups.yaml');
      const [far, redis] = ['far', 'redis'].map(
        (name) => objects.find((one) => one?.metadata.name === name).spec.strategies[0],
      );
      expect([far.strategyRef.name, redis.strategyRef.name]).toEqual([own, others]);
      expect([far.parameters.bucket, 'claim' in far.parameters]).toEqual([bucket, false]);
    },
  );

  test('without a bucket or claim for all classes, only a class with its own bucket is installed', async () => {
    const objects = await objectsOf(withClass('bucket: ""', 'vault'));
    const classes = objects.filter((one) => one?.kind === 'BackupClass');
    expect(classes.map(({ metadata }) => metadata.name)).toEqual(['far']);
    expect(objects.some((one) => one?.metadata.name === 'redis-s3')).toBe(true);
  });

  test("a class without an image takes that of the class named after its type, or else the chart's", async () => {
    const classes = {
      postgres: { image: 'mirror.example/postgres:{version}', defaultVersion: 16 },
      redis: null,
      mysql: { enabled: false },
      mariadb: { type: 'mysql', image: 'mysql:9' },
      mongodb: false,
      ...Object.fromEntries(
        ['postgres', 'redis', 'mysql', 'mariadb', 'mongodb', 'sqlite'].map((type) => [
          `far-${type}`,
          { type },
        ]),
      ),
      older: { type: 'postgres', defaultVersion: 15 },
    };
    const objects = await objectsOf(JSON.stringify({ backups: { bucket: 'b', classes } }));
    const parameters = Object.fromEntries(
      objects
        .filter((one) => one?.kind === 'BackupClass')
        .map(({ metadata, spec }) => [metadata.name, spec.strategies[0].parameters]),
    );
    expect(parameters).toMatchObject({
      'far-postgres': { image: 'mirror.example/postgres:16', imagePattern: classes.postgres.image },
      'far-redis': { image: 'docker.io/library/redis:8' },
      'far-mysql': { image: 'docker.io/library/mysql:8.4' },
      'far-mariadb': { image: 'docker.io/library/mariadb:11.4' },
      'far-mongodb': { image: 'docker.io/library/mongo:8' },
      'far-sqlite': parameters.sqlite,
      older: { image: 'mirror.example/postgres:15' },
    });
  });

  test.each([
    ['backups: { bucket: b, classes: { own: { type: command } } }', 'own in backups.classes has no image'],
    [
      withClass('claim: c', 's3_offsite:vault'),
      'class far in backups.classes is invalid; write TYPE-NAME:PATH',
    ],
    [withClass('claim: c', 'S3-Offsite:vault'), 'write TYPE-NAME:PATH'],
    [withClass('bucket: b', 's3-offsite://vault'), 'write TYPE-NAME:PATH'],
    [withClass('bucket: b', 's3-:vault'), 'write TYPE-NAME:PATH'],
    [withClass('bucket: b', 'local-x:/srv'), 'has the type local, which is no remote storage'],
    [withClass('claim: c', 'crypt-x:vault'), 'has the type crypt'],
    ['backups: { bucket: b, claim: c }', 'both set'],
    ['backups: { bucket: b }\nconfig: { jobDriver: "off" }', 'backups need the Job driver'],
    ['backups: { bucket: b, pods: { nodeselector: {} } }', 'nodeselector'],
  ])('the values %j are rejected with "%s"', async (values, message) => {
    await expect(render(values)).rejects.toThrow(message);
  });
});
