import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { parse, parseAllDocuments, stringify } from 'yaml';
import { findProgram } from '#test/support/find-program.ts';
import { HELM, helmChart, renderedObjects } from '#test/support/helm.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const read = (path: string) => readFileSync(path, 'utf8');
const documentsOf = (text: string) => parseAllDocuments(text).flatMap((document) => document.toJS() ?? []);

const BACKUPS = 'backups: { bucket: backups }';
const OURS = [
  'backups.cozystack.io/v1alpha1/BackupClass',
  'jobdriver.backups.cozystack.io/v1alpha1/JobBackupStrategy',
];
const COZYSTACK = ['backups.cozystack.io/v1alpha1/Plan', 'strategy.backups.cozystack.io/v1alpha1'];
const KOPIUR = ['Repository', 'Restore'].map((kind) => `kopiur.home-operations.com/v1alpha1/${kind}`);
const ETCD = ['etcd-operator.cozystack.io/v1alpha2/EtcdCluster'];

const template = (values: string, apis: readonly string[], ...flags: string[]) =>
  helmChart(['template', 'minutehand', `--api-versions=${apis.join(',')}`, ...flags], values);
/** Argo CD names each served kind, cannot look objects up, and applies crds/ with the templates. */
const asArgoCd = (values: string, apis: readonly string[] = []) =>
  template(values, ['apps/v1/Deployment', ...apis], '--include-crds');
/** Helm on a cluster, also in Flux, lists subresources too. */
const asHelm = (values: string, ...flags: string[]) =>
  template(values, ['apps/v1/Deployment', 'apps/v1/Scale'], ...flags);

const crdsIn = (text: string) =>
  renderedObjects(text, 'CustomResourceDefinition').map(({ metadata, spec }) => ({
    ...metadata,
    plural: spec.names.plural,
  }));

describe.skipIf(!HELM)('the chart under each deployer (needs helm)', () => {
  test.skipIf(!findProgram('kustomize'))(
    "a first release with backups passes kustomize, as Flux's post-renderer requires",
    async () => {
      const directory = await temporaryFolder();
      writeFileSync(join(directory, 'all.yaml'), await asHelm(BACKUPS));
      writeFileSync(join(directory, 'kustomization.yaml'), 'resources: [all.yaml]');
      const { stdout } = await execa('kustomize', ['build', directory]);
      expect(stdout).toContain('kind: BackupClass');
      expect(stdout).not.toContain('helm.sh/hook');
    },
  );

  test('the same values give the same objects under Helm, and under Argo CD before and after a sync', async () => {
    const first = await asArgoCd(BACKUPS);
    expect(await asHelm(BACKUPS, '--include-crds')).toBe(first);
    expect(await asArgoCd(BACKUPS, OURS)).toBe(first);
  });

  test.each([
    ['', [], 'backupclasses jobbackupstrategies'],
    ['rbac: { create: false }', [], ''],
    ['crds: { backupClass: false, jobBackupStrategy: false }', [], ''],
    [BACKUPS, [], 'backupclasses backupjobs backups jobbackupstrategies plans restorejobs'],
    [
      `${BACKUPS}\nrbac: { create: false }`,
      [],
      'backupclasses backupjobs backups jobbackupstrategies plans restorejobs',
    ],
    [`${BACKUPS}\ncrds: { backupClass: false }`, COZYSTACK, 'jobbackupstrategies'],
    [
      'crds: { install: true, backupClass: false }',
      [...COZYSTACK, ...KOPIUR],
      'etcddefragpolicies etcddefrags jobbackupstrategies',
    ],
    [
      'crds: { install: true, backupClass: false }',
      [...COZYSTACK, ...KOPIUR, ...ETCD],
      'jobbackupstrategies',
    ],
  ])('under Argo CD, %j beside %j gives these CRDs once, all kept: %s', async (values, apis, plurals) => {
    const crds = crdsIn(await asArgoCd(values, apis));
    expect(
      crds
        .map(({ plural }) => plural)
        .sort()
        .join(' '),
    ).toBe(plurals);
    for (const { annotations } of crds)
      expect(annotations).toEqual({
        'helm.sh/resource-policy': 'keep',
        'argocd.argoproj.io/compare-options': 'IgnoreExtraneous',
        'argocd.argoproj.io/sync-options': 'Delete=false,Prune=false',
        'kustomize.toolkit.fluxcd.io/prune': 'disabled',
      });
  });

  test.each(['', BACKUPS, 'crds: { install: true }'])(
    'under Argo CD on Cozystack, %j fails and names the value',
    (values) => expect(asArgoCd(values, COZYSTACK)).rejects.toThrow('set crds.backupClass=false'),
  );

  test.each([
    [[], true],
    [['helm.toolkit.fluxcd.io/v2'], false],
  ])(
    "beside the APIs %j, the uninstall check asks for its pod's log, on which Flux panics: %s",
    async (apis, asks) => {
      const pod = await template('handover: [cronJob]', apis, '--show-only=templates/uninstall-check.yaml');
      expect(pod.includes('helm.sh/hook-output-log-policy')).toBe(asks);
    },
  );

  test('in the examples, a failing release holds back a fix in Git only for a limited time', () => {
    // Argo CD retries with the values of the first attempt. Flux waits for the whole interval by default.
    const application = parse(read('examples/gitops/argo-cd/applications/minutehand.yaml'));
    const kustomization = parse(read('examples/gitops/flux/clusters/production/minutehand.yaml'));
    expect(application.spec.syncPolicy.retry).toBeUndefined();
    expect(kustomization.spec).toMatchObject({ wait: true, timeout: '2m' });
  });

  test('the Flux and Argo CD examples give the same release, with the class of their Plan', async () => {
    const [, release] = documentsOf(read('examples/gitops/flux/minutehand/release.yaml'));
    const application = parse(read('examples/argo-cd/chart-application.yaml'));
    expect(parse(application.spec.source.helm.values)).toEqual(release.spec.values);
    const objects = renderedObjects(await asArgoCd(stringify(release.spec.values)), 'BackupClass');
    for (const example of ['flux', 'argo-cd']) {
      const plan = parse(read(`examples/gitops/${example}/backups/plan.yaml`));
      expect(objects.map(({ kind, metadata }) => `${kind} ${metadata.name}`)).toContain(
        `BackupClass ${plan.spec.backupClassName}`,
      );
      expect(release.spec.values.workloadNamespaces).toContain(plan.metadata.namespace);
    }
  });
});
