import { expect, test } from 'vitest';
import {
  cronJobOf,
  inNamespace,
  LOOK_ALIKES,
  namespaceOf,
  STOPPING_CHANGES,
} from '#test/support/stopping-changes.ts';
import { clusterWith } from './cluster.ts';

const NOW = '2027-01-12T06:00:20Z';
const AFTER_SUCCESS = '2027-01-12T05:00:00Z';
const HEALTHY = 'Succeeded: the last run succeeded';
const STATUS = { lastScheduleTime: '2027-01-12T03:00:00Z', lastSuccessfulTime: '2027-01-12T03:01:00Z' };
const WITH_ACCOUNT = { pod: { serviceAccountName: 'runner' } };
const minute = (count: number) => new Date(Date.parse(NOW) + count * 60_000).toISOString();
const createdAt = (creationTimestamp: string) => (one) => ({
  ...one,
  metadata: { ...one.metadata, creationTimestamp },
});
const working = (name: string, situation) => ({ ...cronJobOf(name, situation), status: STATUS });

function changed(name: string, situation, at = AFTER_SUCCESS) {
  const others = [namespaceOf(name, situation.level), ...inNamespace(name, situation.after)];
  return [working(name, situation), ...others.map(createdAt(at))];
}

test.each(STOPPING_CHANGES)(
  'after a success, %s makes a CronJob misconfigured: %s',
  async (name, message, situation) => {
    const before = await clusterWith([working(name, situation), ...inNamespace(name, situation.before)]);
    expect((await before.status(NOW))[name]).toBe(HEALTHY);
    const after = await clusterWith(changed(name, situation));
    const row = (await after.status(NOW))[name];
    expect(row).toMatch(/^Misconfigured/);
    expect(row).toContain(message);
  },
);

test.each([
  ['a node without the label', {}, {}, "Misconfigured: no node matches its pod's nodeSelector disk=ssd"],
  ['a K3s node without the label', {}, { providerID: 'k3s://a' }, 'Misconfigured'],
  ['a node with the label', { disk: 'ssd' }, {}, HEALTHY],
  ["a cloud provider's node without the label", {}, { providerID: 'aws:///eu-west-1a/i-1' }, HEALTHY],
])('a CronJob with a nodeSelector and %s has the expected health', async (_, labels, spec, expected) => {
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'a', labels }, spec };
  const cluster = await clusterWith([working('a', { pod: { nodeSelector: { disk: 'ssd' } } }), node]);
  expect((await cluster.status(NOW))['a']).toContain(expected);
  expect((await cluster.tick(NOW)).health).toEqual({ a: expected === HEALTHY ? 'healthy' : 'invalid' });
});

test('CronJobs that only look broken stay healthy', async () => {
  const cluster = await clusterWith(LOOK_ALIKES.flatMap(([name, situation]) => changed(name, situation)));
  expect(await cluster.status(NOW)).toEqual(Object.fromEntries(LOOK_ALIKES.map(([name]) => [name, HEALTHY])));
});

test.each([
  ['restricted', 'Succeeded'],
  ['quota-needs-limits', 'Succeeded'],
  ['sub-path-renamed', 'Succeeded'],
  ['variable-key-renamed', 'Misconfigured'],
  ['quota-without-pods', 'Misconfigured'],
])('a success after the change %s leaves the reason %s', async (name, reason) => {
  const [, , situation] = STOPPING_CHANGES.find(([one]) => one === name);
  const cluster = await clusterWith(changed(name, situation, '2027-01-12T02:00:00Z'));
  expect((await cluster.status(NOW))[name]).toMatch(new RegExp(`^${reason}:`));
});

test('a quota under which a run has succeeded raises no alarm when it is written again', async () => {
  const [name, , situation] = STOPPING_CHANGES.find(([one]) => one === 'quota-needs-limits');
  const [cronJob, ...others] = changed(name, situation, '2027-01-11T00:00:00Z');
  const before = { lastScheduleTime: '2027-01-11T03:00:00Z', lastSuccessfulTime: '2027-01-11T03:01:00Z' };
  const cluster = await clusterWith([{ ...cronJob, status: before }, ...others]);
  await cluster.tick('2027-01-12T02:58:05Z');
  const stored = cluster.server.objects().find(({ kind }) => kind === 'CronJob');
  cluster.server.put({ ...stored, status: STATUS });
  cluster.server.put(createdAt(AFTER_SUCCESS)(others.at(-1)));
  expect((await cluster.tick(NOW)).health).toEqual({ [name]: 'healthy' });
  expect((await cluster.status(NOW))[name]).toBe(HEALTHY);
});

test.each([
  [
    'is being deleted',
    { metadata: { deletionTimestamp: AFTER_SUCCESS, finalizers: ['kubernetes.io/pvc-protection'] } },
  ],
  ['has lost its volume', { status: { phase: 'Lost' } }],
])('a claim that %s stops a CronJob', async (message, fields) => {
  const [name, , situation] = STOPPING_CHANGES.find(([one]) => one === 'claim-deleted');
  const [claim] = inNamespace(name, situation.before);
  const broken = { ...claim, ...fields, metadata: { ...claim.metadata, ...fields.metadata } };
  const cluster = await clusterWith([working(name, situation), broken]);
  expect((await cluster.status(NOW))[name]).toContain(`PersistentVolumeClaim data ${message}`);
});

test('status names a missing Secret, and a tick does not ask for it', async () => {
  const containers = [{ name: 'main', image: 'app', envFrom: [{ secretRef: { name: 'login' } }] }];
  const cluster = await clusterWith([working('report', { pod: { containers } })]);
  expect((await cluster.status(NOW))['report']).toContain('there is no Secret login');
  const { requests, health } = await cluster.tick(NOW);
  expect(health).toEqual({ report: 'healthy' });
  expect(requests.filter(({ path }) => path.includes('secrets'))).toEqual([]);
});

test('a suspended CronJob, or one whose objects cannot be read, is not misconfigured', async () => {
  const paused = working('paused', WITH_ACCOUNT);
  const open = await clusterWith([{ ...paused, spec: { ...paused.spec, suspend: true } }]);
  expect((await open.status(NOW))['paused']).toMatch(/^Suspended/);
  const closed = await clusterWith([working('hidden', WITH_ACCOUNT)], { forbidden: ['serviceaccounts'] });
  expect((await closed.status(NOW))['hidden']).toBe(HEALTHY);
});

/** 120 CronJobs in four namespaces, which share one ServiceAccount each. */
async function manyCronJobs() {
  const namespaces = ['a', 'b', 'c', 'd'];
  const accounts = namespaces.map((namespace) => ({
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'runner', namespace },
  }));
  const cronJobs = Array.from({ length: 120 }, (_, index) => ({
    ...working('', WITH_ACCOUNT),
    metadata: { name: `job-${index}`, namespace: namespaces[index % 4] },
  }));
  const cluster = await clusterWith([...accounts, ...cronJobs]);
  await cluster.tick(NOW);
  const removeAccount = () =>
    cluster.server.remove({ group: '', kind: 'ServiceAccount', namespace: 'd', name: 'runner' });
  return { ...cluster, accounts, removeAccount };
}

const count = (health: object, state: string) => Object.values(health).filter((one) => one === state).length;

test('of 15 idle ticks, three check next runs, and each reads a shared object once', async () => {
  const cluster = await manyCronJobs();
  const reads: string[][] = [];
  for (let index = 1; index <= 15; index++) {
    const { requests, health } = await cluster.tick(minute(index));
    expect(count(health, 'healthy')).toBe(120);
    reads.push(
      requests
        .map(({ path }) => path)
        .filter((path) => /accounts|quotas|limitranges|namespaces\/\w$/.test(path)),
    );
  }
  expect(reads.filter(({ length }) => length > 0)).toHaveLength(3);
  for (const paths of reads) expect(paths).toEqual([...new Set(paths)]);
});

test('ticks find a deleted ServiceAccount within 15 minutes, and its return at once', async () => {
  const cluster = await manyCronJobs();
  cluster.removeAccount();
  for (let index = 1; index < 15; index++) await cluster.tick(minute(index));
  expect(count((await cluster.tick(minute(15))).health, 'invalid')).toBe(30);
  cluster.server.put(cluster.accounts[3]);
  expect(count((await cluster.tick(minute(16))).health, 'healthy')).toBe(120);
});

test('the three ticks before a slot find a ServiceAccount that was deleted just before them', async () => {
  const cluster = await manyCronJobs();
  cluster.removeAccount();
  await cluster.tick('2027-01-13T02:57:05Z');
  await cluster.tick('2027-01-13T02:58:05Z');
  expect(count((await cluster.tick('2027-01-13T02:59:05Z')).health, 'invalid')).toBe(30);
});

test('a tick with eight namespaces asks once for each kind that the cluster lacks', async () => {
  const namespaces = [...'abcdefgh'];
  const cluster = await clusterWith(
    namespaces.map((name) => working(name, {})),
    { config: { namespaces } },
  );
  await cluster.tick(NOW);
  const { requests } = await cluster.tick(minute(1));
  const absent = requests
    .filter(({ status, path }) => status === 404 && path.startsWith('/apis/'))
    .map(({ path }) => path.replace(/namespaces\/\w\//, ''));
  expect(absent).toContain('/apis/velero.io/v1/schedules');
  expect(absent).toEqual([...new Set(absent)]);
});
