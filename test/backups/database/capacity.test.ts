import { expect, test } from 'vitest';
import { capacityOf } from '#backups/database/capacity.ts';
import { resolveTarget } from '#backups/database/target.ts';

const GI = 2 ** 30;
const request = (storage) => ({ resources: { requests: { storage } } });
const cluster = (spec) => ({
  apiVersion: 'postgresql.cnpg.io/v1',
  kind: 'Cluster',
  metadata: { name: 'db' },
  spec,
});
const workload = (kind, mounts, more, pod = {}) => {
  const volumeMounts = Object.entries(mounts).map(([name, mountPath]) => ({ name, mountPath }));
  const template = { spec: { containers: [{ image: 'any', volumeMounts }], ...pod } };
  return { apiVersion: 'apps/v1', kind, metadata: { name: 'db' }, spec: { template, ...more } };
};
const statefulSet = (sizes, mounts = {}) =>
  workload('StatefulSet', mounts, {
    volumeClaimTemplates: Object.entries(sizes).map(([name, size]) => ({
      metadata: { name },
      spec: request(size),
    })),
  });
const deployment = (path) =>
  workload(
    'Deployment',
    { files: path },
    {},
    { volumes: [{ name: 'files', persistentVolumeClaim: { claimName: 'own' } }] },
  );
const CLAIMS = [
  { metadata: { name: 'own' }, spec: request('3Gi') },
  { metadata: { name: 'grown-db-0' }, spec: request('9Gi'), status: { capacity: { storage: '5Gi' } } },
];

test.each([
  ['a Cluster', { data: GI }, cluster({ storage: { size: '1Gi' } })],
  [
    'a Cluster with a WAL volume',
    { data: 2e9, log: GI / 2 },
    cluster({ storage: { pvcTemplate: request('2G') }, walStorage: { size: '0.5Gi' } }),
  ],
  ['a StatefulSet with one template', { data: GI }, statefulSet({ any: '1Gi' })],
  ['a StatefulSet whose claim is being enlarged', { data: 5 * GI }, statefulSet({ grown: '1Gi' })],
  [
    'a StatefulSet with a volume for dumps',
    { data: GI },
    statefulSet({ a: '50Gi', b: '1Gi' }, { a: '/mysql-backups', b: '/var/lib/mysql' }),
  ],
  ['a StatefulSet with two unexplained volumes', {}, statefulSet({ a: '1Gi', b: '2Gi' })],
  ['a StatefulSet with an invalid size', {}, statefulSet({ a: 'large' })],
  ["a server's Deployment", { data: 3 * GI }, deployment('/var/lib/postgresql/data')],
  ["a client's Deployment", {}, deployment('/uploads')],
])('%s has the capacity %j', (_, expected, application) => {
  expect(capacityOf(application, CLAIMS)).toEqual(expected);
});

const limited = (image, memory) => ({ image, resources: { limits: { memory } } });
const withContainers = (...containers) => workload('StatefulSet', {}, {}, { containers });

test.each([
  ['a server with a memory limit', { MemoryBytes: GI }, withContainers(limited('redis:8', '1Gi'))],
  [
    'a server whose exporter has the only memory limit',
    { MemoryBytes: null },
    withContainers(limited('redis-exporter:1', '1Gi'), { image: 'redis:8' }),
  ],
  [
    'a Cluster with a WAL volume',
    { CapacityBytes: 2 * GI, LogCapacityBytes: GI },
    cluster({ storage: { size: '2Gi' }, walStorage: { size: '1Gi' } }),
  ],
])('for %s, a template gets %j', (_, expected, application) => {
  expect(resolveTarget({ application, parameters: {}, strategyName: 'own' })).toMatchObject(expected);
});
