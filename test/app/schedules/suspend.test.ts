import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { parse } from 'yaml';
import { keyOf } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { SCHEDULE } from '#schedules/snapshot-schedule/resources.ts';
import { serializeMeta } from '#store/directory/files/meta.ts';
import { serializeState } from '#store/directory/files/state-object.ts';
import { objectPath } from '#store/directory/files/state-path.ts';
import { failure } from '#test/fakes/api-server/answer.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { CRON_JOB, cronJob } from '#test/store/fixtures.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-06-10T03:00:20Z'];

/** A CronJob that exists only in the state directory and has no manifest. */
function inState(spec: Readonly<Record<string, Json>> = {}, version = '7'): KubeObject {
  const base = cronJob('shop', 'nightly');
  return {
    ...base,
    metadata: {
      ...base.metadata,
      uid: 'uid-nightly',
      resourceVersion: version,
      generation: 1,
      creationTimestamp: '2026-06-01T12:00:00Z',
    },
    spec: { ...(base.spec as Readonly<Record<string, Json>>), ...spec },
  };
}

const OTHER = `apiVersion: etcd-operator.cozystack.io/v1alpha2
kind: EtcdDefragPolicy
metadata: {name: main, namespace: shop, creationTimestamp: "2026-06-10T02:00:00Z"}
spec: {schedule: "0 4 * * *", clusterRef: {name: etcd}}
---
apiVersion: backups.cozystack.io/v1alpha1
kind: Plan
metadata: {name: db, namespace: shop}
spec:
  applicationRef: {kind: Postgres, name: db}
  backupClassName: daily
  schedule: {type: cron, cron: "0 2 * * *"}
`;

async function directoryWith(object: KubeObject): Promise<string> {
  return temporaryFolder({
    'manifests/others.yaml': OTHER,
    [`state/${objectPath(keyOf(object))}`]: serializeState({ object, origin: 'store' }),
    'state/meta.json': serializeMeta(100),
  });
}

function minutehand(cwd: string, ...argv: readonly string[]): Promise<CliResult> {
  return runMinutehand([...argv, '-f', 'manifests', '--state', 'state', ...NOW], { cwd });
}

async function stored(cwd: string): Promise<KubeObject> {
  return JSON.parse(await readFile(join(cwd, 'state', objectPath(keyOf(inState()))), 'utf8'));
}

describe('suspend and resume in a state directory', () => {
  test('suspend updates a schedule that has no manifest, and ticks then skip it', async () => {
    const cwd = await directoryWith(inState());
    expect(await minutehand(cwd, 'suspend', 'cj/nightly')).toEqual({
      code: 0,
      stderr: '',
      stdout:
        'CronJob shop/nightly was suspended: no new runs start until minutehand resume, and active runs continue. ' +
        'The latest missed slot runs when it is resumed, if its deadline allows.\n',
    });
    const { spec, metadata } = await stored(cwd);
    expect([spec, metadata.generation]).toEqual([{ ...(inState().spec as object), suspend: true }, 2]);
    const tick = await minutehand(cwd, 'reconcile', '-o', 'json');
    expect(tick.code).toBe(0);
    expect(JSON.parse(tick.stdout).changeSet.counts).toMatchObject({
      creates: 0,
      verdicts: { suspended: 1 },
    });
    expect((await minutehand(cwd, 'suspend', 'cj/nightly')).stdout).toBe(
      'CronJob shop/nightly is already suspended: nothing was written.\n',
    );
  });

  test('suspend and resume annotate a Plan', async () => {
    const plan = { ...parse(OTHER.split('---')[1] ?? ''), metadata: inState().metadata };
    const cwd = await directoryWith(plan);
    for (const [command, count] of [
      ['suspend', 1],
      ['resume', undefined],
    ] as const) {
      expect((await minutehand(cwd, command, 'plan/nightly')).code).toBe(0);
      expect(JSON.parse((await minutehand(cwd, 'plan', '-o', 'json')).stdout).counts.verdicts.suspended).toBe(
        count,
      );
    }
  });

  test('resume previews the slot that will fire, and the next tick fires it', async () => {
    const cwd = await directoryWith(inState({ suspend: true }));
    const dry = await minutehand(cwd, 'resume', 'cronjob/nightly', '--dry-run=client');
    expect(dry.code).toBe(0);
    expect(dry.stdout).toContain(
      'CronJob shop/nightly would be resumed.\nA tick at Wed 2026-06-10 03:00:20 UTC does this:\n\nfired  CronJob shop/nightly (SuccessfulCreate)\n',
    );
    expect(dry.stdout).toMatch(/create +Job shop\/nightly-29684340/);
    expect(dry.stdout.endsWith('\nThis was a dry run: nothing was written.\n')).toBe(true);
    expect((await stored(cwd)).metadata.resourceVersion).toBe('7');

    const done = await minutehand(cwd, 'resume', 'cronjob/nightly');
    expect(done.stdout).toBe(
      dry.stdout
        .replace('This was a dry run: nothing was written.\n', '')
        .replace('would be resumed', 'was resumed'),
    );
    expect((await stored(cwd)).spec).toMatchObject({ suspend: false });
    const tick = await minutehand(cwd, 'reconcile', '-o', 'json');
    const { schedules } = JSON.parse(tick.stdout).changeSet;
    const fired = schedules.find(({ name }: { name: string }) => name === 'nightly');
    expect(fired.verdict.code).toBe('fired');
    expect(fired.changes[0].object.name).toBe('nightly-29684340');
    const again = await minutehand(cwd, 'resume', 'cronjob/nightly');
    expect(again).toEqual({
      code: 0,
      stderr: '',
      stdout: 'CronJob shop/nightly is not suspended: nothing was written.\n',
    });
  });

  test('resume previews no run if no slot is due', async () => {
    const cwd = await directoryWith(inState({ suspend: true, schedule: '0 9 11 6 *' }));
    const { stdout } = await minutehand(cwd, 'resume', 'cronjob/nightly');
    expect(stdout).toContain('was resumed.\nNext run: Thu 2026-06-11 09:00 UTC');
    expect(stdout).not.toContain('create');
  });

  test('resume -o json includes the change set of the next tick', async () => {
    const cwd = await directoryWith(inState({ suspend: true }));
    const { stdout } = await minutehand(cwd, 'resume', 'cj', 'nightly', '-o', 'json', '--dry-run=client');
    const document = JSON.parse(stdout);
    expect(document).toMatchObject({
      formatVersion: 1,
      apiVersion: 'batch/v1',
      kind: 'CronJob',
      name: 'nightly',
      namespace: 'shop',
      suspended: false,
      outcome: 'client',
    });
    expect(document.effect.schedules).toHaveLength(1);
    expect(document.effect.counts).toMatchObject({ schedules: 1, creates: 1 });
  });

  test('an invalid schedule can be suspended', async () => {
    const cwd = await directoryWith(inState({ schedule: '61 * * * *' }));
    expect((await minutehand(cwd, 'suspend', 'cj/nightly')).code).toBe(0);
    expect((await stored(cwd)).spec).toMatchObject({ suspend: true });
    const { code, stdout } = await minutehand(cwd, 'resume', 'cj/nightly', '--dry-run=client');
    expect([code, stdout.includes('invalid  CronJob shop/nightly')]).toEqual([0, true]);
  });

  test('resume rejects a schedule defined in a manifest, but a dry run still previews the effect', async () => {
    const manifest = (suspend: boolean): string => `apiVersion: batch/v1
kind: CronJob
metadata: {name: nightly, namespace: shop, creationTimestamp: "2026-06-01T12:00:00Z"}
spec:
  schedule: "0 3 * * *"
  suspend: ${suspend}
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: main, image: report}]}}}}
`;
    const cwd = await temporaryFolder({ 'manifests/a.yaml': manifest(true) });
    const way =
      'error: CronJob shop/nightly is defined in manifests/a.yaml:5: set spec.suspend: false there, or remove it\n';
    const rejected = await minutehand(cwd, 'resume', 'cj/nightly');
    expect([rejected.code, rejected.stdout, rejected.stderr.startsWith(way)]).toEqual([1, '', true]);
    const dry = await minutehand(cwd, 'resume', 'cj/nightly', '--dry-run=client');
    expect([dry.code, dry.stderr.startsWith(way)]).toEqual([1, true]);
    expect(dry.stdout).toContain('create        Job shop/nightly-29684340\n');
    expect(dry.stdout).toMatch(/\nThis was a dry run: .*would be rejected\.\n$/);
    const data = await minutehand(cwd, 'resume', 'cj/nightly', '--dry-run=client', '-o', 'json');
    expect(JSON.parse(data.stdout)).toMatchObject({ outcome: 'refused', effect: { counts: { creates: 1 } } });
    // The edit that the error suggests resumes the schedule.
    await writeFile(join(cwd, 'manifests/a.yaml'), manifest(false));
    const tick = await minutehand(cwd, 'reconcile', '-o', 'json');
    expect(JSON.parse(tick.stdout).changeSet.counts.creates).toBe(1);
  });

  test('a schedule whose manifest was removed gives exit 1 and a ManifestGone note', async () => {
    const cwd = await temporaryFolder({
      'manifests/others.yaml': OTHER,
      'more/a.yaml': OTHER.replace('main', 'gone').split('---')[0] ?? '',
    });
    await runMinutehand(['reconcile', '-f', 'manifests', '-f', 'more', '--state', 'state', ...NOW], { cwd });
    for (const verb of ['suspend', 'resume', 'explain', 'run']) {
      const { code, stderr } = await minutehand(cwd, verb, 'etcddefragpolicy/gone');
      expect(code).toBe(1);
      expect(stderr).toContain(
        'note ManifestGone: one stored object has no manifest any more: EtcdDefragPolicy shop/gone\n',
      );
    }
  });

  test.each<[readonly string[], number, string]>([
    [
      ['suspend', 'etcddefragpolicy/main'],
      1,
      'EtcdDefragPolicy shop/main is defined in manifests/others.yaml:4: set spec.suspend: true there',
    ],
    [['suspend', 'plan/db'], 1, 'set the annotation minutehand.dev/suspend: "true" there'],
    [['suspend', 'cj/nightl'], 1, 'did you mean nightly?'],
    [['suspend', 'job/nightly'], 64, 'is not a schedule'],
    [['suspend', 'cj/nightly', '--dry-run=server'], 64, 'requires a cluster'],
  ])('%j is rejected and writes nothing', async (argv, code, message) => {
    const cwd = await directoryWith(inState());
    const result = await minutehand(cwd, ...argv);
    expect(result.code).toBe(code);
    expect(result.stderr).toContain(message);
    expect((await stored(cwd)).metadata.resourceVersion).toBe('7');
  });
});

describe('suspend and resume on a cluster', () => {
  let server: FakeApiServer;
  beforeAll(async () => {
    server = await fakeApiServer({ kinds: [CRON_JOB, JOB, POLICY, SCHEDULE] });
  });
  beforeEach(() => {
    server.configure({ isForbidden: () => false, admit: () => undefined });
    server.reset([
      cronJob('shop', 'nightly'),
      {
        apiVersion: 'kopiur.home-operations.com/v1alpha1',
        kind: 'SnapshotSchedule',
        metadata: { name: 'mail', namespace: 'shop' },
        spec: { policyRef: { name: 'mail' }, schedule: { cron: '0 3 * * *' } },
      },
    ]);
  });
  afterAll(() => server.close());

  async function onCluster(...argv: readonly string[]): Promise<CliResult> {
    const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url) });
    return runMinutehand([...argv, '--kubeconfig', `${cwd}/kubeconfig`, '-n', 'shop', ...NOW], { cwd });
  }
  function patches(): readonly unknown[] {
    const sent = server.requests().filter(({ method }) => method === 'PATCH');
    return sent.map(({ path, query, body }) => [path, query['dryRun'], JSON.parse(body)]);
  }

  test('patch only the suspend field, with UID and resourceVersion preconditions', async () => {
    const before = server.objects().find(({ kind }) => kind === 'SnapshotSchedule');
    const { code, stdout } = await onCluster('suspend', 'kopiasched/mail');
    expect(code).toBe(0);
    expect(stdout).toContain('Slots that pass while it is suspended do not run later.');
    expect(patches()).toEqual([
      [
        '/apis/kopiur.home-operations.com/v1alpha1/namespaces/shop/snapshotschedules/mail',
        undefined,
        [
          { op: 'test', path: '/metadata/uid', value: before?.metadata.uid },
          { op: 'test', path: '/metadata/resourceVersion', value: before?.metadata.resourceVersion },
          { op: 'add', path: '/spec/schedule/suspend', value: true },
        ],
      ],
    ]);
    expect((await onCluster('resume', 'kopiasched/mail')).code).toBe(0);
    const after = server.objects().find(({ kind }) => kind === 'SnapshotSchedule');
    expect(after?.spec).toMatchObject({ schedule: { cron: '0 3 * * *', suspend: false } });
  });

  test('send no patch in a client dry run, and store nothing in a server dry run', async () => {
    expect((await onCluster('suspend', 'cj/nightly', '--dry-run=client')).stdout).toContain(
      'would be suspended',
    );
    expect(patches()).toEqual([]);
    const { code, stdout } = await onCluster('suspend', 'cj/nightly', '--dry-run=server');
    expect([code, stdout.includes('the server checked it and stored nothing')]).toEqual([0, true]);
    expect(patches()).toMatchObject([[expect.anything(), 'All', expect.anything()]]);
    expect(server.objects()[0]?.spec).not.toHaveProperty('suspend');
  });

  describe('with several schedules', () => {
    function labelled(namespace: string, name: string, spec = {}) {
      const base = cronJob(namespace, name);
      const metadata = { ...base.metadata, labels: { app: 'billing' } };
      return { ...base, metadata, spec: { ...(base.spec as object), ...spec } };
    }
    const suspended = () =>
      server
        .objects()
        .filter(({ spec }) => spec?.suspend === true)
        .map(({ metadata }) => `${metadata.namespace}/${metadata.name}`);
    async function inAnyNamespace(...argv: readonly string[]) {
      const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url) });
      return runMinutehand([...argv, '--kubeconfig', `${cwd}/kubeconfig`, ...NOW], { cwd });
    }
    beforeEach(() => {
      server.reset([
        labelled('shop', 'a'),
        labelled('shop', 'b'),
        cronJob('shop', 'c'),
        labelled('wiki', 'd'),
      ]);
    });

    test.each([
      ['cj a c -n shop', ['shop/a', 'shop/c']],
      ['cj/a cronjob/c cj/a -n shop', ['shop/a', 'shop/c']],
      ['-l app=billing -n shop', ['shop/a', 'shop/b']],
      ['cronjobs -l app=billing -A', ['shop/a', 'shop/b', 'wiki/d']],
    ])('suspend %s suspends %j, and resume undoes it', async (line, names) => {
      const first = await inAnyNamespace('suspend', ...line.split(' '), '-o', 'json');
      expect([first.code, suspended()]).toEqual([0, names]);
      expect(JSON.parse(first.stdout)).toMatchObject({
        schedules: names.map(() => ({ outcome: 'done' })),
        failed: [],
      });
      const second = await inAnyNamespace('resume', ...line.split(' '));
      expect([second.code, suspended()]).toEqual([0, []]);
      expect(second.stdout.match(/was resumed/g)).toHaveLength(names.length);
    });

    test.each([
      ['cj a nope -n shop', 1, 'no CronJob named nope'],
      ['-l app=none -n shop', 1, 'no schedule matches'],
      ['etcddefragpolicies -l app=billing -n shop', 1, 'no schedule matches'],
      ['--all', 64, '--all needs -n NAMESPACE or -A'],
      ['cj/a --all -n shop', 64, '--all cannot be used with names'],
      ['--all -n empty', 1, 'no schedule to suspend'],
      ['-l app=billing', 64, 'needs -n NAMESPACE or -A'],
      ['-l app=billing -n shop --dry-run=client', 0, ''],
    ])('suspend %s exits with %i and writes nothing', async (line, code, message) => {
      const result = await inAnyNamespace('suspend', ...line.split(' '));
      expect(result).toMatchObject({ code, stderr: expect.stringContaining(message) });
      expect(patches()).toEqual([]);
    });

    test.each(['--all', 'cronjobs --all'])(
      'suspend %s -n shop suspends only that namespace',
      async (line) => {
        const { code } = await inAnyNamespace('suspend', ...line.split(' '), '-n', 'shop');
        expect([code, suspended()]).toEqual([0, ['shop/a', 'shop/b', 'shop/c']]);
      },
    );

    test("--all leaves out Minutehand's CronJob, and its resume commands wake no parked schedule", async () => {
      const own = cronJob('shop', 'ticks');
      server.reset([
        labelled('shop', 'a'),
        labelled('shop', 'parked', { suspend: true }),
        labelled('wiki', 'parked'),
        { ...own, metadata: { ...own.metadata, labels: { 'app.kubernetes.io/name': 'minutehand' } } },
      ]);
      const { code, stdout } = await inAnyNamespace('suspend', '--all', '-A');
      expect([code, suspended()]).toEqual([0, ['shop/a', 'shop/parked', 'wiki/parked']]);
      for (const line of stdout.match(/(?<=^ {2}minutehand ).*/gm) ?? [])
        await runMinutehand(line.split(' '));
      expect(suspended()).toEqual(['shop/parked']);
    });

    test('resume --all is rejected', async () => {
      expect((await onCluster('resume', '--all')).code).toBe(64);
    });

    test('a dry run names each schedule, and says once that nothing was written', async () => {
      const { stdout } = await onCluster('suspend', 'cj', 'a', 'b', '--dry-run=client');
      expect(stdout).toMatch(
        /^CronJob shop\/a would be.*\nCronJob shop\/b would be.*\nThis was a dry run.*\n$/,
      );
    });

    test('a forbidden patch gives exit code 3 and stops no other schedule', async () => {
      server.configure({ isForbidden: ({ verb, namespace }) => verb === 'patch' && namespace === 'shop' });
      const { code, stdout, stderr } = await inAnyNamespace(
        'suspend',
        '-l',
        'app=billing',
        '-A',
        '-o',
        'json',
      );
      expect([code, suspended()]).toEqual([3, ['wiki/d']]);
      expect(JSON.parse(stdout).failed).toMatchObject([{ name: 'a' }, { name: 'b' }]);
      expect(stderr).toContain('CronJob shop/a: nothing was written');
    });

    test('-l exits with 3 if the schedules of one kind cannot be listed', async () => {
      server.configure({ isForbidden: ({ resource }) => resource === POLICY.plural });
      const { code, stderr } = await onCluster('suspend', '-l', 'app=billing');
      expect([code, suspended()]).toEqual([3, ['shop/a', 'shop/b']]);
      expect(stderr).toContain(`${POLICY.plural} could not be read`);
    });

    test('a schedule that was already suspended is named in a warning', async () => {
      server.reset([labelled('shop', 'a'), labelled('shop', 'b', { suspend: true })]);
      const { code, stderr } = await onCluster('suspend', '-l', 'app=billing');
      expect([code, stderr]).toEqual([0, expect.stringContaining('were already suspended: CronJob shop/b')]);
    });
  });

  test('exit 3 and name the missing permission if the patch is forbidden', async () => {
    server.configure({ isForbidden: ({ verb }) => verb === 'patch' });
    const { code, stdout, stderr } = await onCluster('suspend', 'cj/nightly');
    expect([code, stdout]).toEqual([3, '']);
    expect(stderr).toContain('error: nothing was written: ');
    expect(stderr).toContain('to patch cronjobs; the roles in policies/rbac do not grant it');
  });

  test('exit 3 if the object changed after it was read', async () => {
    server.configure({
      admit: ({ access }) => {
        if (access.verb !== 'patch') return undefined;
        return failure({
          code: 422,
          message: 'the server rejected our request due to an error in our request',
        });
      },
    });
    const { code, stderr } = await onCluster('suspend', 'cj/nightly');
    expect([code, stderr.includes('it changed since it was read')]).toEqual([3, true]);
  });
});
