import { describe, expect, test } from 'vitest';
import {
  authorizedInstallation,
  binding,
  dailySchedule,
  installation,
  storedBackups,
} from '#test/support/installation.ts';
import { cronJob, job, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const TOKYO = { defaults: { timeZone: 'Asia/Tokyo' } };
/** It has run at 06:00 in Tokyo, and is due again only in UTC. */
const INVOICE = {
  ...dailySchedule('CronJob', 6, { name: 'invoice', namespace: 'shop' }),
  status: { lastScheduleTime: '2027-01-11T21:00:00Z' },
};

const authorized = (namespace: string, config: object) => authorizedInstallation(config, { namespace });
const run = (line: string, objects: object[], forbidden = '') =>
  runOnFakeCluster(line, [INVOICE, ...objects], { forbidden, files: { 'empty.yaml': '{}' } });

describe('a one-shot reconcile', () => {
  test.each([
    ['the usual installation', installation(TOKYO), 'minutehand'],
    ['an installation in another namespace', authorized('ops', TOKYO), 'ops'],
    [
      "a tenant's imitation beside it",
      [...installation(TOKYO), ...installation({}, { namespace: 'shop' })],
      'minutehand',
    ],
    ['an imitation in the usual namespace', [...authorized('ops', TOKYO), ...installation({})], 'ops'],
    [
      'two installations, of which one covers -n',
      [...authorized('a', { namespaces: ['wiki'] }), ...authorized('b', TOKYO)],
      'b',
    ],
  ])(
    "with %s uses the ticks' time zone, and names its source only with --verbose",
    async (_, objects, namespace) => {
      const stderr = expect.stringContaining(
        `note: using the configuration in the ConfigMap ${namespace}/minutehand\n`,
      );
      expect(await run('reconcile -n shop --verbose', objects)).toMatchObject({ code: 0, jobs: [], stderr });
      expect((await run('status -n shop', objects)).stderr).not.toContain('using the');
    },
  );

  test.each([
    ['no installation', '', [], ''],
    ['a role that cannot read ConfigMaps', '', installation(TOKYO), 'configmaps'],
    ['--config beside an invalid installation', ' --config empty.yaml', installation({ cronJob: 7 }), ''],
  ])('with %s starts the run', async (_, flags, objects, forbidden) => {
    expect(await run(`reconcile${flags}`, objects, forbidden)).toMatchObject({
      code: 0,
      jobs: [expect.any(String)],
    });
  });

  test.each([
    ['minutehand', []],
    ['minutehand-1', [{ name: 'MINUTEHAND_SHARDS', value: '2' }]],
  ])('starts nothing while a tick holds the Lease %s', async (name, env) => {
    const lease = {
      apiVersion: 'coordination.k8s.io/v1',
      kind: 'Lease',
      metadata: { name, namespace: 'minutehand', labels: { 'app.kubernetes.io/managed-by': 'minutehand' } },
      spec: {
        holderIdentity: 'tick',
        leaseDurationSeconds: 60,
        renewTime: new Date().toISOString().replace('Z', '000Z'),
      },
    };
    const result = await run('reconcile', [
      ...installation({ lease: 'minutehand/minutehand' }, { env }),
      lease,
    ]);
    expect(result).toMatchObject({
      code: 1,
      jobs: [],
      stderr: expect.stringContaining(`${name} is held by tick`),
    });
  });

  test("sends none of the installation's pings and notifications, and stores no state for them", async () => {
    const { code, pushes, writes } = await run(
      'reconcile',
      installation({
        lease: 'minutehand/minutehand',
        telemetry: { ping: 'https://ping.example/a', pushgateway: 'https://push.example', health: true },
        notifications: { sinks: [{ name: 'ops', type: 'webhook', urlEnv: 'HOOK' }] },
      }),
    );
    expect([code, pushes, writes.filter(({ body }) => /notifications|history/.test(body))]).toEqual([
      0,
      [],
      [],
    ]);
  });

  test.each([
    [false, 1],
    [true, 0],
  ])('with suspend: %s on the installed CronJob makes %i deletes', async (suspend, deletes) => {
    const { writes } = await run('reconcile -n harbor --full', [
      ...installation({ cronJob: 'manage' }, { suspend }),
      cronJob('old', { spec: { successfulJobsHistoryLimit: 0 } }),
      job('old-29000000', 'old', { conditions: [{ type: 'Complete', status: 'True' }] }),
    ]);
    expect(writes.filter(({ method }) => method === 'DELETE')).toHaveLength(deletes);
  });
});

const PLANTED = installation({ cronJob: 'manage', lease: 'kube-system/other' }, { namespace: 'shop' });

describe.each([
  'reconcile',
  'run cronjob/invoice',
  'backfill cronjob/invoice --from 2027-01-11T00:00:00Z',
  'adopt --all',
])('%s', (line) => {
  test.each([
    ['is invalid', installation({ cronJob: 7 })],
    ['several installations', [...authorized('minutehand', {}), ...authorized('ops', {})]],
    ['no ClusterRoleBinding', [...PLANTED, binding('shop', 'minutehand-read')]],
  ])('writes nothing, and asks for --config after "%s"', async (problem, objects) => {
    const stderr = expect.stringMatching(new RegExp(`${problem}.*--config`, 's'));
    expect(await run(line, objects)).toMatchObject({ code: 64, writes: [], stderr });
  });
});

test('suspend works while the installed configuration is invalid', async () => {
  expect(await run('suspend cronjob/invoice', installation({ cronJob: 7 }))).toMatchObject({
    code: 0,
    writes: [expect.anything()],
  });
});

test("backfill takes its slots from the ticks' time zone", async () => {
  const { jobs } = await run(
    'backfill cronjob/invoice --from 2027-01-10T00:00:00Z --to 2027-01-10T23:00:00Z',
    installation(TOKYO),
  );
  expect(jobs).toEqual([`invoice-${Date.parse('2027-01-10T21:00:00Z') / 60_000}`]);
});

test.each([
  ['an administrator', '', 'using the default configuration'],
  [
    'a user who cannot check it',
    'clusterrolebindings',
    'using the configuration in the ConfigMap shop/minutehand, but',
  ],
])('plan warns %s of an installation without a ClusterRoleBinding', async (_, forbidden, source) => {
  expect((await run('plan', PLANTED, forbidden)).stderr).toContain(`warning: ${source}`);
});

test('-n puts a manifest without a namespace in that namespace, so diff finds its mistake', async () => {
  const at = (hour: number) => list(dailySchedule('CronJob', hour, { name: 'digest' }));
  const cwd = await temporaryFolder({ 'a.json': at(3), 'b.json': at(25) });
  const result = await runMinutehand(
    'diff -n blog -f b.json --base a.json --fail-on recommended'.split(' '),
    { cwd },
  );
  expect(result).toMatchObject({ code: 3, stdout: expect.stringContaining('CronJob blog/digest') });
});

test.each([
  [false, /This starts to delete the data of 1 Backup\./],
  [true, /^(?!.*DeleteStarted).*nothing is deleted, because its CronJob is suspended/s],
])('with suspend: %s and an expired Backup, plan prints %s', async (suspend, expected) => {
  const stored = storedBackups();
  const installed = installation({ jobDriver: 'manage', plan: { retention: 'latest=1' } }, { suspend });
  const { stdout, stderr } = await runMinutehand(['plan', '-f', '-', '--now', '2027-01-01T00:30:00Z'], {
    stdin: list(...stored, ...installed),
  });
  expect(stdout + stderr).toMatch(expected);
});

test('status fails a handed-over schedule while the installed configuration is invalid', async () => {
  const result = await run('status -n shop --fail-on unhealthy -o json', installation({ cronJob: 7 }));
  expect(result).toMatchObject({ code: 3, stdout: expect.stringContaining('stops every tick') });
});

describe("with cronJob: manage, Minutehand's own CronJob", () => {
  const installed = installation({ cronJob: 'manage' }).map((one) => ({
    ...one,
    metadata: { ...one.metadata, creationTimestamp: '2027-01-12T05:00:00Z' },
  }));

  test('gets no Job from reconcile', async () => {
    expect(await run('reconcile', installed)).toMatchObject({
      code: 0,
      jobs: [expect.stringMatching(/^invoice-/)],
    });
  });

  test('still has its runs in simulate', async () => {
    const { stdout } = await run('simulate cronjob/minutehand --for 10m', installed);
    expect(stdout).toMatch(/^1\d runs started/m);
  });

  test('cannot be adopted', async () => {
    const stderr = expect.stringContaining('starts the ticks');
    expect(await run('adopt cronjob/minutehand', installed)).toMatchObject({ code: 64, writes: [], stderr });
  });
});
