/**
 * Applies each GitOps example to an empty API server, with helm, kustomize and kubectl. The controllers of Flux and
 * Argo CD do not run: this file follows the order that the examples declare, and tries nothing twice. No pod runs.
 */

import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { parse, parseAllDocuments, stringify } from 'yaml';
import { exported, WITH_BACKUPS } from '#test/app/install/export/workspace.ts';
import { findProgram } from '#test/support/find-program.ts';
import { HELM, helmChart } from '#test/support/helm.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { type ApiServer, startApiServer } from './support/api-server.ts';
import { missingReason, readAssets } from './support/assets.ts';
import { mustKubectl } from './support/install-policies.ts';
import { untilPoliciesAreInForce } from './support/policies-in-force.ts';

type Manifest = ReturnType<typeof parse>;

const documentsOf = (text: string): Manifest[] => parseAllDocuments(text).flatMap((one) => one.toJS() ?? []);
const isDeployer = ({ apiVersion }: Manifest): boolean => /fluxcd\.io|argoproj\.io/.test(apiVersion);
const waveOf = ({ metadata }: Manifest): number =>
  Number(metadata.annotations?.['argocd.argoproj.io/sync-wave'] ?? 0);

async function build(example: string, path: string): Promise<Manifest[]> {
  const cwd = await temporaryFolder();
  cpSync(join('examples/gitops', example, path), cwd, { recursive: true });
  await execa('kustomize', ['create', '--autodetect'], { cwd });
  return documentsOf((await execa('kustomize', ['build'], { cwd })).stdout);
}

async function apply(server: ApiServer, objects: readonly Manifest[]): Promise<void> {
  const items = objects.filter((one) => !isDeployer(one));
  if (items.length === 0) return;
  await mustKubectl(server, ['apply', '--server-side', '-f', '-'], { apiVersion: 'v1', kind: 'List', items });
}

async function awaitDefinitions(server: ApiServer): Promise<void> {
  await mustKubectl(server, ['wait', 'crd', '--all', '--for=condition=Established']);
}

async function reconcileFlux(server: ApiServer, path = 'clusters/production'): Promise<void> {
  const objects = await build('flux', path);
  await apply(server, objects);
  for (const { spec } of objects.filter(({ kind }) => kind === 'HelmRelease')) {
    const flags = [`--kubeconfig=${server.kubeconfig}`, `--create-namespace=${spec.install.createNamespace}`];
    await helmChart(
      ['install', spec.releaseName, '-n', spec.targetNamespace, ...flags],
      stringify(spec.values),
    );
    await untilPoliciesAreInForce(server);
    await awaitDefinitions(server);
  }
  const layers = objects.filter(({ kind }) => kind === 'Kustomization');
  const ready = new Set<string>();
  const canStart = ({ metadata, spec: { dependsOn = [] } }: Manifest): boolean =>
    !ready.has(metadata.name) && dependsOn.every(({ name }: Manifest) => ready.has(name));
  for (let next = layers.find(canStart); next; next = layers.find(canStart)) {
    await reconcileFlux(server, next.spec.path);
    ready.add(next.metadata.name);
  }
}

/** Applies the export wave by wave. Argo CD moves a Namespace before its first object, and waits for new CRDs. */
async function syncExport(server: ApiServer, path: string): Promise<void> {
  const cwd = await temporaryFolder(await exported({}, WITH_BACKUPS));
  const objects = documentsOf((await execa('kustomize', ['build', path], { cwd })).stdout);
  await apply(
    server,
    objects.filter(({ kind }) => kind === 'Namespace'),
  );
  for (const wave of [...new Set(objects.map(waveOf))].sort((a, b) => a - b)) {
    const inWave = objects.filter((one) => waveOf(one) === wave);
    await apply(server, inWave);
    if (inWave.some(({ kind }) => kind === 'CustomResourceDefinition')) await awaitDefinitions(server);
  }
}

const ROOT: Manifest = parse(readFileSync('examples/gitops/argo-cd/root.yaml', 'utf8'));

async function syncArgoCd(server: ApiServer, application: Manifest = ROOT): Promise<void> {
  if (application.metadata.name === 'minutehand') return syncExport(server, application.spec.source.path);
  const objects = await build('argo-cd', application.spec.source.path);
  // An Application with unlimited retries outlasts the others of its wave.
  const patienceOf = ({ spec }: Manifest): number => Number(spec?.syncPolicy?.retry?.limit === -1);
  objects.sort((a, b) => waveOf(a) - waveOf(b) || patienceOf(a) - patienceOf(b));
  for (const one of objects) await (isDeployer(one) ? syncArgoCd(server, one) : apply(server, [one]));
}

test.skipIf(!HELM || !findProgram('kustomize') || missingReason(readAssets())).each([
  ['Flux', reconcileFlux],
  ['Argo CD', syncArgoCd],
])(
  'on an empty cluster, the %s example creates a Plan whose Jobs ticks may start (needs helm, kustomize and kube-apiserver)',
  async (_, deploy) => {
    const server = await startApiServer({});
    onTestFinished(() => server.stop());
    await deploy(server);
    const kubectl = (line: string) => mustKubectl(server, line.split(' '));
    const account = await kubectl('get cronjobs -n minutehand -o jsonpath={..serviceAccountName}');
    expect(await kubectl('get plan/db backupclass/postgres -n shop -o name')).toContain('/db\n');
    expect(
      await kubectl(`auth can-i create jobs -n shop --as system:serviceaccount:minutehand:${account}`),
    ).toBe('yes\n');
  },
);
