import { describe, expect, onTestFinished, test } from 'vitest';
import { POD, SECRET } from '#kubernetes/api/resources.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { binding, INSTALLED_TYPES, installation } from '#test/support/installation.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const SINKS = [
  { name: 'ops', type: 'slack', urlEnv: 'OPS' },
  { name: 'dev', type: 'teams', urlEnv: 'DEV' },
  { name: 'pager', type: 'webhook', urlEnv: 'PAGER' },
];
const OPS = { name: 'OPS', valueFrom: { secretKeyRef: { name: 'chat', key: 'url' } } };
const installed = (options = {}) =>
  installation({ notifications: { sinks: SINKS } }, { env: [OPS], ...options });
const secret = (data) => ({
  apiVersion: 'v1',
  kind: 'Secret',
  metadata: { name: 'chat', namespace: 'minutehand' },
  data,
});
const ended = (exitCode: number, message = '') => ({ terminated: { exitCode, message } });

/** Each new Job gets a running pod whose container has this state. */
async function clusterWith(objects: object[], state: object = ended(0), forbidden = '') {
  const jobs = [];
  const server = await fakeApiServer({
    kinds: [...INSTALLED_TYPES.filter(({ kind }) => kind !== 'Pod'), POD, SECRET],
    objects,
    isForbidden: ({ verb, resource }) => `${verb} ${resource}` === forbidden,
    admit({ access, object }) {
      if (access.verb !== 'create') return;
      jobs.push(object);
      const { name, namespace } = object.metadata;
      const metadata = { name: `${name}-abcde`, namespace, labels: { 'batch.kubernetes.io/job-name': name } };
      const status = { phase: 'Running', containerStatuses: [{ name: 'tick', state }] };
      server.put({ apiVersion: 'v1', kind: 'Pod', metadata, spec: object.spec.template.spec, status });
    },
  });
  onTestFinished(() => server.close());
  const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url) });
  const env = { KUBECONFIG: `${cwd}/kubeconfig` };
  return {
    cwd,
    jobs,
    run: (flags = '', io = {}) =>
      runMinutehand(`notify test ${flags}`.trim().split(' '), { cwd, env, ...io }),
    leftJobs: () => server.objects().filter(({ kind }) => kind === 'Job'),
  };
}

describe('notify test without --in-cluster', () => {
  test('names the sinks and a command with the same flags, and creates no Job', async () => {
    const { run, jobs, cwd } = await clusterWith(installed());
    const { code, stderr } = await run(`--sink dev --kubeconfig ${cwd}/kubeconfig`);
    expect([code, jobs]).toEqual([64, []]);
    expect(stderr).toContain(
      `dev (teams) from there, run minutehand notify test --in-cluster --sink dev --kubeconfig ${cwd}/kubeconfig\n`,
    );
    expect(stderr).not.toContain('helm test');
  });

  test("also names helm test for the chart's installation", async () => {
    const [configMap, cronJob] = installed();
    const labels = { 'app.kubernetes.io/managed-by': 'Helm', 'app.kubernetes.io/instance': 'ticks' };
    const { run } = await clusterWith([
      { ...configMap, metadata: { ...configMap.metadata, labels } },
      cronJob,
    ]);
    expect((await run()).stderr).toContain('helm test ticks -n minutehand --logs');
  });
});

describe('notify test --in-cluster', () => {
  test.each([
    ['', ['--sink', 'ops', '--sink', 'dev', '--sink', 'pager'], 3],
    ['--sink dev', ['--sink', 'dev'], 1],
    ['--sink dev --sink ops --sink dev', ['--sink', 'dev', '--sink', 'ops'], 2],
  ])('with "%s" passes %j to one Job, reports %i sinks, and deletes the Job', async (flags, args, count) => {
    const { run, jobs, leftJobs } = await clusterWith(installed({ args: ['--ping=https://ping.example'] }));
    const { code, stdout } = await run(`--in-cluster ${flags}`);
    expect([code, stdout.match(/: sent$/gm).length, jobs.length, leftJobs()]).toEqual([0, count, 1, []]);
    const [{ metadata, spec }] = jobs;
    expect(metadata.ownerReferences).toBeUndefined();
    expect(spec).toMatchObject({ backoffLimit: 0, activeDeadlineSeconds: 310, ttlSecondsAfterFinished: 60 });
    expect(spec.template.spec.containers).toMatchObject([
      { args: ['notify', 'test', '--config', '/config/config.yaml', ...args], env: [OPS] },
    ]);
  });

  test.each([
    ['the response was 404: no_service', [secret({ url: 'eA==' })], /404: no_service; check that the URL/],
    ['the response was 302', [secret({ url: 'eA==' })], /302; check that the URL is complete/],
    ['ENOTFOUND', [secret({ url: 'eA==' })], /ENOTFOUND; DNS did not resolve/],
    ['ECONNREFUSED', [secret({ url: 'eA==' })], /ECONNREFUSED; .*network policies/],
    ['SELF_SIGNED_CERT_IN_CHAIN', [secret({ url: 'eA==' })], /caBundle/],
    ['the variable OPS is missing', [], /the Secret minutehand\/chat does not exist/],
    ['the variable OPS is missing', [secret({ other: 'eA==' })], /has no URL in the key url/],
  ])(
    'with the error "%s" of one sink and the Secrets %j exits with 3 and says %s',
    async (error, secrets, cause) => {
      const output = `ops (slack): failed: ${error}\ndev (teams): sent\npager (webhook): sent\n`;
      const { run, leftJobs } = await clusterWith([...installed(), ...secrets], ended(3, output));
      const { code, stdout } = await run('--in-cluster -o json');
      expect([code, leftJobs()]).toEqual([3, []]);
      expect(JSON.parse(stdout).sinks.map(({ error }) => error)).toEqual([
        expect.stringMatching(cause),
        null,
        null,
      ]);
    },
  );

  test.each([
    [ended(64, 'error: unknown flag'), 'exited with 64: error: unknown flag'],
    [{ waiting: { reason: 'ImagePullBackOff' } }, 'cannot start: ImagePullBackOff'],
    [{ running: {} }, 'has not ended within 1 s'],
  ])('with the container state %j exits with 1, says "%s", and deletes the Job', async (state, cause) => {
    const { run, leftJobs } = await clusterWith(installed(), state);
    const { code, stdout } = await run('--in-cluster --sink dev --wait 1s');
    expect([code, stdout, leftJobs()]).toEqual([1, expect.stringContaining(cause), []]);
  });

  test('deletes the Job after a signal', async () => {
    const { run, jobs, leftJobs } = await clusterWith(installed(), { running: {} });
    const { code, stdout } = await run('--in-cluster --sink dev', { isStopped: () => jobs.length > 0 });
    expect([code, stdout, jobs.length, leftJobs()]).toEqual([
      1,
      expect.stringContaining('interrupted'),
      1,
      [],
    ]);
  });

  test.each([
    ['create jobs', 1, /did not admit the test: .*forbidden/],
    ['delete jobs', 0, /was not deleted: .*Kubernetes removes it/],
  ])('without the permission to %s exits with %i and says %s', async (forbidden, expected, text) => {
    const { run } = await clusterWith(installed(), ended(0), forbidden);
    const { code, stdout, stderr } = await run('--in-cluster');
    expect([code, stdout + stderr]).toEqual([expected, expect.stringMatching(text)]);
  });

  test('creates no Job from a CronJob that starts a shell', async () => {
    const [configMap, cronJob] = installed();
    cronJob.spec.jobTemplate.spec.template.spec.containers[0].command = ['sh', '-c', 'minutehand reconcile'];
    const { run, jobs } = await clusterWith([configMap, cronJob]);
    const { code, stdout } = await run('--in-cluster');
    expect([code, stdout, jobs]).toEqual([1, expect.stringContaining('must start minutehand directly'), []]);
  });

  const TWO = [...installed(), ...installed({ namespace: 'shop' }), binding('minutehand'), binding('shop')];

  test('with -n tests the installation in that namespace', async () => {
    const { run, jobs } = await clusterWith(TWO);
    expect((await run('--in-cluster -n shop')).code).toBe(0);
    expect(jobs.map(({ metadata }) => metadata.namespace)).toEqual(['shop']);
  });

  test.each([
    ['', 'there are several installations', TWO],
    ['', 'no ClusterRoleBinding shows', installed({ namespace: 'shop' })],
    ['', 'no installation was found', []],
    ['', 'minutehand/minutehand has no sink', installation({})],
    ['-n shop', 'the namespace shop has no installation', installed()],
    ['--sink other', 'use one of ops, dev, pager', installed()],
    ['--wait 0s', '--wait must be longer than 0s', installed()],
    ['--config config.yaml', '--in-cluster cannot be used with --config', installed()],
  ])('with "%s" exits with 64 and says "%s"', async (flags, problem, objects) => {
    const { run, jobs } = await clusterWith(objects);
    const { code, stderr } = await run(`--in-cluster ${flags}`);
    expect([code, stderr, jobs]).toEqual([64, expect.stringContaining(problem), []]);
  });
});

test.each([
  ['--in-cluster', '--in-cluster applies only to notify test'],
  ['-n shop', '--namespace applies only to notify test'],
  ['--sink a --sink b', '--sink is given twice'],
])('notify summary %s exits with 64 and says "%s"', async (flags, problem) => {
  const { code, stderr } = await runMinutehand(['notify', 'summary', ...flags.split(' ')]);
  expect([code, stderr]).toEqual([64, expect.stringContaining(problem)]);
});
