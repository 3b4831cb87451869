import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { blocksOf, sectionOf } from './readme/blocks.ts';
import { type Newcomer, newcomerAt } from './readme/newcomer.ts';
import { type Node, startNode } from './readme/node.ts';
import { mustKubectl } from './support/install-policies.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';

const CONTROLLERS = ['job-controller', 'garbage-collector-controller', 'namespace-controller'];
const POLICY = {
  apiVersion: 'etcd-operator.cozystack.io/v1alpha2',
  kind: 'EtcdDefragPolicy',
  metadata: { name: 'first', namespace: 'default' },
  spec: { clusterRef: { name: 'etcd' }, schedule: '0 3 * * *' },
};

const section = [
  sectionOf(readFileSync('examples/cluster/README.md', 'utf8'), 'Install an overlay'),
  sectionOf(readFileSync('docs/guides/installation.md', 'utf8'), 'Remove the CRDs'),
].join('\n');
const blocks = blocksOf(section).map(({ text }) => text);
const [install, remove, removeCrds, ...otherBlocks] = blocks;

let node: Node;
let newcomer: Newcomer;

const kubectl = async (line: string, input?: object) =>
  mustKubectl(await sharedServer(), line.split(' '), input);
/** The names of all objects of these types, in all namespaces. */
const names = async (types: string) =>
  ((await kubectl(`get ${types} -A -o name`)).match(/\S+/g) ?? []).sort();

test('the guide has no block that this file does not run', () => {
  expect(otherBlocks).toEqual([]);
});

test('no block deletes CRDs by anything but our label', () => {
  const deletes = blocks.join('').match(/(?<=^kubectl delete ).*/gm);
  expect(deletes).toEqual([
    '-k examples/cluster/whole-cluster',
    '-k policies/admission --ignore-not-found',
    'crd -l app.kubernetes.io/part-of=minutehand',
  ]);
});

function define(): void {
  beforeAll(async () => {
    const server = await sharedServer();
    await server.controllerManager(CONTROLLERS);
    newcomer = await newcomerAt(server);
    node = await startNode(server, ['minutehand'], newcomer.images);
  });
  afterAll(() => node?.stop());

  test('an empty cluster gets the CRDs and a CronJob whose tick reads a schedule', async () => {
    expect(await names('crd')).toEqual([]);
    await newcomer.run(install);
    expect(await names('crd')).toHaveLength(13);
    await kubectl('create -f -', POLICY);
    node.startPods();
    await kubectl('create job -n minutehand manual --from=cronjob/minutehand');
    await kubectl('wait -n minutehand job/manual --for=condition=Complete --timeout=3m');
    expect(await kubectl('logs -n minutehand job/manual')).toContain('2 schedules: ');
  });

  test('the uninstall removes the tick, and keeps CRDs and schedules', async () => {
    const crds = await names('crd');
    await newcomer.run(remove);
    // With Kubernetes 1.30, kubectl prints an empty list of policies as <unknown>.
    const left = await names('cronjobs,jobs,pods,validatingadmissionpolicies');
    expect(left.filter((name) => !name.endsWith('list.admissionregistration.k8s.io/<unknown>'))).toEqual([]);
    expect((await names('clusterroles,clusterrolebindings')).join()).not.toContain('minutehand');
    expect(await names('etcddefragpolicies')).toHaveLength(1);
    expect(await names('crd')).toEqual(crds);
  });

  test("removing the CRDs lists ours first and leaves an operator's, also when it is repeated", async () => {
    const theirs = 'customresourcedefinition.apiextensions.k8s.io/snapshots.kopiur.home-operations.com';
    await kubectl(`label ${theirs} app.kubernetes.io/part-of-`);
    const ours = (await names('crd')).filter((name) => name !== theirs);
    const listed = (await newcomer.run(removeCrds)).split('\n').filter((line) => / {2,}\d{4}-/.test(line));
    expect(listed.map((line) => line.split(' ')[0]).sort()).toEqual(ours.map((name) => name.split('/')[1]));
    expect(await names('crd')).toEqual([theirs]);
    expect(await newcomer.run(removeCrds)).toContain('No resources found');
    expect(await names('crd')).toEqual([theirs]);
  });
}

describeOnServer('the kustomize guide', define, { also: ['kube-controller-manager'] });
