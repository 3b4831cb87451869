import { expect, it } from 'vitest';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { argo, diffIn, type Files, flux, manifest, next, release } from './support.ts';

const KOPIUR = 'kopiur.home-operations.com/v1alpha1';
const FLUX: Files = { 'cluster/sync.yaml': flux('flux-system', { path: './cluster' }) + flux('apps') };
const LISTED: Files = {
  ...FLUX,
  'apps/kustomization.yaml': 'resources: [report.yaml]\n',
  'apps/report.yaml': cronJob('report', '0 1 * * *'),
};
const UNLISTED: Files = { ...LISTED, 'apps/old.yaml': cronJob('old', '0 2 * * *') };

function remote(values: object): string {
  const sourceRef = { kind: 'HelmRepository', name: 'charts' };
  const spec = { url: 'https://charts.example.invalid' };
  return (
    manifest('source.toolkit.fluxcd.io/v1', 'HelmRepository', 'charts', { spec }) +
    release('uploads', { chart: { spec: { chart: 'web', version: '1.0.0', sourceRef } }, values })
  );
}

function jsonnet(cron: string): Files {
  return {
    'argocd/shop.yaml': argo('shop', { path: 'shop' }),
    'shop/main.jsonnet': "[(import 'report.libsonnet').report]\n",
    'shop/report.libsonnet': `local jobs = import 'jobs.libsonnet';\n{ report: jobs.cronJob('report', '${cron}') }\n`,
  };
}

function policy(more: object): Files {
  const spec = { repository: { name: 'vault' }, sources: [{ pvc: { name: 'uploads' } }], ...more };
  return {
    ...FLUX,
    'apps/release.yaml': remote({ digest: { schedule: '0 8 * * *' }, existingClaim: 'uploads' }),
    'apps/policy.yaml': manifest(KOPIUR, 'SnapshotPolicy', 'uploads', { spec }),
  };
}

function velero(includedNamespaces: readonly string[]): Files {
  const nightly = { schedule: '0 2 * * *', template: { includedNamespaces } };
  return { ...FLUX, 'apps/velero.yaml': remote({ schedules: { nightly } }) };
}

const ADDS = 'resources: [backup.yaml]';
const PATCHES = `patches: [{target: {kind: CronJob}, patch: '[{op: add, path: /spec/schedule, value: "0 4 * * *"}]'}]`;

function besideChart(components: string, component: string): Files {
  return {
    'argocd/shop.yaml': argo('shop', { path: 'shop' }),
    'shop/kustomization.yaml': `helmCharts: [{name: web, version: 1.0.0, repo: https://charts.example.invalid}]\ncomponents: [${components && `../${components}`}]\n`,
    'backup/kustomization.yaml': `apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\n${component}\n`,
    'backup/backup.yaml': cronJob('backup', '0 2 * * *'),
  };
}

it.each<readonly [string, boolean, Files, Files]>([
  ['a cron expression in a Jsonnet call', true, jsonnet('0 3 * * *'), jsonnet('0 3 31 2 *')],
  ["the namespaces of a remote chart's schedule", true, velero(['shop', 'wiki']), velero(['wiki'])],
  [
    'a component that adds a schedule next to a remote chart',
    false,
    besideChart('', ADDS),
    besideChart('backup', ADDS),
  ],
  [
    'a component that patches the schedules of a remote chart',
    true,
    besideChart('', PATCHES),
    besideChart('backup', PATCHES),
  ],
  ['a new file that no kustomization lists', true, LISTED, UNLISTED],
  ['the deletion of a file that no kustomization lists', false, UNLISTED, LISTED],
  [
    'a new component without users',
    false,
    LISTED,
    {
      ...LISTED,
      'backup/kustomization.yaml': 'kind: Component\nresources: [job.yaml]\n',
      'backup/job.yaml': cronJob('backup', '0 2 * * *'),
    },
  ],
  [
    "a policy's own cron expression, next to a remote chart",
    false,
    policy({}),
    policy({ verification: { deep: { schedule: { cron: '0 5 * * 0' } } } }),
  ],
  ['the suspension of a policy that a remote chart may use', true, policy({}), policy({ suspend: true })],
])('%s touches a schedule: %s', async (_, expected, before, after) => {
  const cwd = await temporaryFolder({ ...inDirectory('old', before), ...inDirectory('new', after) });
  const { unresolved } = await diffIn(cwd, '--repo', 'new', '--base', 'old');
  expect(unresolved.map(({ touchesSchedule }) => touchesSchedule)).toEqual([expected]);
});

it('variables that a patch gives the bootstrapped Kustomization resolve the path of its child', async () => {
  const patch = '- {op: add, path: /spec/postBuild, value: {substitute: {STAGE: prod}}}';
  const { found } = await next({
    'cluster/flux-system/sync.yaml': flux('flux-system', { path: './cluster' }),
    'cluster/flux-system/kustomization.yaml': JSON.stringify({
      resources: ['sync.yaml'],
      patches: [{ target: { name: 'flux-system' }, patch }],
    }),
    'cluster/apps.yaml': flux('apps', { path: `./apps/\${STAGE}` }),
    'apps/prod/report.yaml': cronJob('report', '0 3 * * *'),
  });
  expect(found).toEqual(['default/report 03:00']);
});
