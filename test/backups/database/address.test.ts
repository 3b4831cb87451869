import { describe, expect, test } from 'vitest';
import { addressOf } from '#backups/database/address.ts';

const LABELS = { app: 'postgres', instance: 'db' };
const POD_NAME = 'statefulset.kubernetes.io/pod-name';

function workload(kind, { labels = {}, ports = [], ...spec } = {}) {
  const template = {
    metadata: { labels: { ...LABELS, ...labels } },
    spec: { containers: [{ name: 'server', image: 'postgres:17', ports }] },
  };
  const own = { selector: { matchLabels: LABELS }, template, ...spec };
  return { apiVersion: 'apps/v1', kind, metadata: { name: 'db' }, spec: own };
}
const single = workload('Deployment');
const three = workload('StatefulSet', { replicas: 3, serviceName: 'peers' });

function service(name, selector = LABELS, spec = {}) {
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: { name },
    spec: { selector, ports: [{ port: 5432 }], ...spec },
  };
}
const peers = service('peers', LABELS, { clusterIP: 'None' });
const pinned = (name, pod) => service(name, { [POD_NAME]: pod });
const withRole = (name, role) => service(name, { ...LABELS, role });

const address = (application, services, parameters = {}) =>
  addressOf({ application, protocol: 'postgres', parameters, services });

describe('with one pod', () => {
  test.each([
    ['no Service', 'db', []],
    ['one Service of another name', 'ledger', [service('ledger')]],
    ['its own Service and another', 'db', [service('a'), service('db')]],
    ['a headless Service and one with a cluster IP', 'z', [peers, service('z')]],
    ["an exporter's Service", 'z', [service('a', LABELS, { ports: [{ port: 9187 }] }), service('z')]],
    ["another workload's Service", 'z', [service('a', { app: 'postgres', instance: 'other' }), service('z')]],
    [
      'a Service that needs a label that the pods lack',
      'z',
      [service('a', { ...LABELS, tier: 'web' }), service('z')],
    ],
    [
      'its own Service, which may select other workloads',
      'z',
      [service('db', { app: 'postgres' }), service('z')],
    ],
    ['only a Service that may select other workloads', 'wide', [service('wide', { app: 'postgres' })]],
    ['its own Service without a selector', 'db', [service('db', {}), service('a')]],
    [
      'an ExternalName of its own name',
      'db',
      [service('db', {}, { type: 'ExternalName', ports: [] }), service('a')],
    ],
    ['a proxy of its own name', 'db', [service('db', { app: 'pgbouncer' }), service('a')]],
    [
      'a web server of its own name',
      'a',
      [service('db', { app: 'web' }, { ports: [{ port: 80 }] }), service('a')],
    ],
  ])('%s gives the Service %s', (_, expected, services) => {
    const { service: chosen, candidates, pods } = address(single, services);
    expect({ chosen, candidates, pods }).toEqual({ chosen: expected });
  });

  test('two Services that may select different workloads are both candidates', () => {
    const services = [service('b', { app: 'postgres' }), service('a', { instance: 'db' })];
    expect(address(single, services).candidates).toEqual(['a', 'b']);
  });

  test("a StatefulSet whose Service selects other workloads too gives its pod's name", () => {
    const application = workload('StatefulSet', { serviceName: 'peers' });
    const wide = service('peers', { app: 'postgres' }, { clusterIP: 'None' });
    expect(address(application, [wide]).service).toBe('db-0.peers');
  });

  test('a StatefulSet whose Services are unknown has its first pod as a fallback', () => {
    const application = workload('StatefulSet', { serviceName: 'peers', ordinals: { start: 4 } });
    expect(address(application, [])).toEqual({ service: 'db', firstPod: 'db-4.peers' });
  });
});

describe('with three pods', () => {
  const whole = [service('db'), peers];

  test.each([
    ['the role primary', [withRole('a', 'replica'), withRole('z', 'primary')]],
    ['the role master', [withRole('z', 'master')]],
    ['the label isMaster', [service('z', { ...LABELS, isMaster: 'true' })]],
    ['the first pod', [pinned('z', 'db-0'), pinned('a', 'db-1')]],
    ['the first pod, by its index', [service('z', { ...LABELS, 'apps.kubernetes.io/pod-index': '0' })]],
  ])('a Service for %s wins over those for all pods', (_, services) => {
    expect(address(three, [...whole, ...services])).toEqual({ service: 'z', port: 5432 });
  });

  test('after a failover, the Service that is named as the primary is used, whichever pod it selects', () => {
    const services = [...whole, pinned('db-0', 'db-0'), pinned('db-2', 'db-2'), pinned('db-primary', 'db-2')];
    expect(address(three, services).service).toBe('db-primary');
  });

  test('a template with the role that every pod starts with still fits the Service of the master', () => {
    const application = workload('StatefulSet', { replicas: 3, labels: { role: 'slave' } });
    expect(address(application, [withRole('a', 'slave'), withRole('z', 'master')]).service).toBe('z');
  });

  test.each([
    ['no other Service', []],
    ['a Service for the replicas', [withRole('a', 'replica')]],
    ['a Service for each pod', [pinned('db-0', 'db-0'), pinned('db-1', 'db-1')]],
    ['a Service for reading from the first pod', [pinned('db-ro', 'db-0')]],
    ["the primary's Service of another workload", [service('a', { app: 'postgres', role: 'primary' })]],
    ["a Service for another StatefulSet's pod", [pinned('primary', 'db-old-0')]],
  ])('with %s, the pods are asked which is the primary', (_, services) => {
    expect(address(three, [...whole, ...services])).toMatchObject({
      service: 'db',
      pods: ['db-0.peers', 'db-1.peers', 'db-2.peers'],
      podPort: 5432,
    });
  });

  test('two Services for different primaries are both candidates', () => {
    const services = [...whole, pinned('db-primary', 'db-0'), pinned('db-rw', 'db-1')];
    expect(address(three, services).candidates).toEqual(['db-primary', 'db-rw']);
  });
});

describe('the port', () => {
  const unusual = workload('Deployment', { ports: [{ name: 'sql', containerPort: 6000 }] });

  test.each([
    ['a Service that maps another port', 5433, single, { ports: [{ port: 5433, targetPort: 5432 }] }],
    [
      'a Service that also has the standard port',
      5432,
      single,
      {
        ports: [
          { port: 1, targetPort: 5432 },
          { port: 5432, targetPort: 6432 },
        ],
      },
    ],
    ['a named target port', 7000, unusual, { ports: [{ port: 7000, targetPort: 'sql' }] }],
    ['a headless Service', 6000, unusual, { clusterIP: 'None', ports: [{ port: 7000, targetPort: 'sql' }] }],
  ])('of %s is %d, also if the Plan names the Service', (_, port, application, spec) => {
    const services = [service('a', LABELS, spec)];
    expect(address(application, services).port).toBe(port);
    expect(address(application, services, { service: 'a' }).port).toBe(port);
  });
});

test.each([
  [[6543], 6543],
  [[9187, 5432], 5432],
  [[9187, 6543], undefined],
  [[], undefined],
])('an application that is a Service with the ports %j has the port %s', (numbers, port) => {
  const ports = numbers.map((one) => ({ port: one }));
  const hosted = service('orders', {}, { type: 'ExternalName', ports });
  expect(address(hosted, [hosted, service('other')])).toEqual({ service: 'orders', port });
});
