import { readFileSync } from 'node:fs';
import { expect } from 'vitest';
import { parse } from 'yaml';
import { CRDS, CURRENT, FIRST, type Release, SECOND, testWithHelm } from './release.ts';

/** A CRD of this name as another operator could define it. */
function foreignCrd(group: string, kind: string, plural: string, version = 'v1alpha1') {
  const schema = { openAPIV3Schema: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true } };
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      names: { kind, plural },
      scope: kind === 'BackupClass' ? 'Cluster' : 'Namespaced',
      versions: [{ name: version, served: true, storage: true, schema }],
    },
  };
}

async function createCrds(release: Release, ...crds: object[]) {
  for (const crd of crds) await release.kubectl('create -f -', crd);
  await release.kubectl('wait crd --all --for=condition=Established');
  return release.list(CRDS);
}

const COZYSTACK = [
  foreignCrd('backups.cozystack.io', 'BackupClass', 'backupclasses'),
  foreignCrd('backups.cozystack.io', 'Plan', 'plans'),
  foreignCrd('strategy.backups.cozystack.io', 'Velero', 'veleroes'),
];

testWithHelm(
  'crds.install with --take-ownership, as Flux runs it, adds only the CRDs that no operator provides',
  async (release) => {
    const repository = foreignCrd('kopiur.home-operations.com', 'Repository', 'repositories');
    const cluster = foreignCrd('etcd-operator.cozystack.io', 'EtcdCluster', 'etcdclusters', 'v1alpha2');
    const before = await createCrds(release, ...COZYSTACK, repository, cluster);
    for (const values of [FIRST, SECOND])
      await release.upgrade(`${values}\ncrds: { install: true, backupClass: false }`, '--take-ownership');
    await release.uninstall();
    const after = await release.list(CRDS);
    expect(after).toEqual(expect.arrayContaining(before));
    const added = after.filter(({ metadata }) => metadata.labels).map(({ spec }) => spec.names.plural);
    expect(added).toEqual([
      'clusterrepositories',
      'jobbackupstrategies',
      'snapshotpolicies',
      'snapshots',
      'snapshotschedules',
    ]);
  },
);

testWithHelm(
  "with default values on Cozystack, Helm 3 leaves its CRD, and Helm 4's forced apply is reported",
  async (release, major) => {
    const before = await createCrds(release, ...COZYSTACK);
    if (major === 3) await release.upgrade(FIRST);
    else await expect(release.upgrade(FIRST)).rejects.toThrow('conflict');
    expect(await release.list(CRDS)).toEqual(expect.arrayContaining(before));
    if (major === 4)
      await expect(release.upgrade(FIRST, '--force-conflicts')).rejects.toThrow('set crds.backupClass=false');
  },
);

testWithHelm(
  'after an operator takes a CRD of crds.install over, an upgrade neither overwrites nor deletes it',
  async (release) => {
    const values = 'crds: { install: true, groups: [etcd-operator.cozystack.io] }';
    await release.upgrade(values);
    const theirs = foreignCrd(
      'etcd-operator.cozystack.io',
      'EtcdDefragPolicy',
      'etcddefragpolicies',
      'v1alpha2',
    );
    const annotations = { 'meta.helm.sh/release-name': 'etcd', 'meta.helm.sh/release-namespace': 'etcd' };
    await release.kubectl('replace -f -', { ...theirs, metadata: { ...theirs.metadata, annotations } });
    expect(await release.upgradeAsTold(values, '--take-ownership')).toMatch(
      /^kubectl annotate crd etcddefragpol/,
    );
    const live = (await release.list(CRDS)).find(({ metadata }) => metadata.name === theirs.metadata.name);
    expect(live).toMatchObject({ metadata: { annotations }, spec: { versions: theirs.spec.versions } });
    expect(live.metadata.deletionTimestamp).toBeUndefined();
  },
);

testWithHelm("a user's own class and the CRDs that kubectl created outlast the release", async (release) => {
  await createCrds(release, parse(readFileSync('policies/crd/backups.cozystack.io_backups.yaml', 'utf8')));
  const [before] = await release.list(CRDS);
  await release.deploy(CURRENT, FIRST);
  const own = { kind: 'BackupClass', metadata: { name: 'own' }, spec: { strategies: [] } };
  await release.kubectl('create -f -', { apiVersion: 'backups.cozystack.io/v1alpha1', ...own });
  await release.deploy(CURRENT, SECOND, '--take-ownership');
  await release.helm('uninstall');
  expect(await release.list(CRDS)).toContainEqual(before);
  expect(await release.live()).toEqual({ own: own.spec });
});
