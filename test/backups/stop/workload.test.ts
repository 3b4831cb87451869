import { expect, test } from 'vitest';
import { readWriters } from '#backups/api/stop-annotation.ts';
import { isPodOf, scalerOf, stopAdvice } from '#backups/stop/workload.ts';

const labels = { app: 'wiki' };
const workload = (kind: string, metadata = {}, spec = {}) => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name: 'wiki', namespace: 'shop', ...metadata },
  spec: { replicas: 3, selector: { matchLabels: labels }, template: { metadata: { labels } }, ...spec },
});
const controlledBy = (owner: string | undefined) => {
  const [kind, name] = owner?.split('/') ?? [];
  return owner && { ownerReferences: [{ kind, name, controller: true }] };
};

test.each([
  ['deployment/web', 'Deployment web'],
  [' deploy/web,sts/a.b\nStatefulSet.apps/c ', 'Deployment web, StatefulSet a.b, StatefulSet c'],
  ['', ''],
])('the annotation stop with %j names: %s', (text, expected) => {
  expect(
    readWriters(text)
      .map(({ kind, name }) => `${kind} ${name}`)
      .join(', '),
  ).toBe(expected);
});

test.each([
  'web',
  'cronjob/web',
  'books/deployment/web',
  'deployment/',
  'deployment/--all',
  'deployment/$(id)',
])('the annotation stop with %j is invalid', (text) =>
  expect(() => readWriters(text)).toThrow('deployment/NAME'),
);

test.each([
  ['Deployment', 'ReplicaSet/wiki-5d4f', { injected: 'true' }, true],
  ['Deployment', 'ReplicaSet/wiki-db-5d4f', {}, false],
  ['Deployment', 'ReplicaSet/wiki-5d4f', { app: 'other' }, false],
  ['Deployment', 'StatefulSet/wiki', {}, false],
  ['Deployment', 'Job/wiki-migrate', {}, false],
  ['StatefulSet', 'StatefulSet/wiki', {}, true],
  ['StatefulSet', 'StatefulSet/wiki-db', {}, false],
  ['StatefulSet', 'ReplicaSet/wiki-5d4f', {}, false],
  ['Deployment', undefined, { 'pod-template-hash': '5d4f' }, true],
  ['Deployment', undefined, { component: 'db' }, false],
])(
  'for the %s wiki, a pod of %s with the further labels %j is its own: %s',
  (kind, owner, more, expected) => {
    const pod = { metadata: { name: 'pod', labels: { ...labels, ...more }, ...controlledBy(owner) } };
    expect(isPodOf(workload(kind), pod)).toBe(expected);
  },
);

test.each([
  ['kustomize-controller', undefined, 'Flux'],
  ['helm-controller', undefined, 'Flux'],
  ['argocd-controller', undefined, 'Argo CD'],
  ['keda', undefined, 'KEDA'],
  ['kube-controller-manager', 'Wiki/main', 'a HorizontalPodAutoscaler'],
  ['manager', 'Wiki/main', 'the operator of Wiki main'],
  ['kubectl', 'Wiki/main', 'the client kubectl'],
  [undefined, undefined, 'another client'],
])(
  'replicas of the manager %s, in a workload that %s controls, were set by %s',
  (manager, owner, expected) => {
    const managedFields = [
      { manager: 'helm', fieldsV1: { 'f:spec': { 'f:template': {} } } },
      ...(manager ? [{ manager, fieldsV1: { 'f:spec': { 'f:replicas': {} } } }] : []),
    ];
    expect(scalerOf(workload('Deployment', { managedFields, ...controlledBy(owner) }))).toBe(expected);
  },
);

test.each([
  [{ whenScaled: 'Delete' }, /^(?!.*kubectl).*whenScaled to Retain$/],
  [{ whenScaled: 'Retain', whenDeleted: 'Delete' }, /statefulset\/wiki -n shop --replicas=0.*--replicas=3$/],
])(
  'the advice for a StatefulSet with the retention policy %j matches %s',
  (persistentVolumeClaimRetentionPolicy, expected) => {
    expect(stopAdvice(workload('StatefulSet', {}, { persistentVolumeClaimRetentionPolicy }))).toMatch(
      expected,
    );
  },
);
