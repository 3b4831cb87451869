import { expect, test } from 'vitest';
import { cronJob } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const APPS = `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: apps, namespace: flux-system }
spec:
  interval: 10m
  path: ./apps
  prune: true
  sourceRef: { kind: GitRepository, name: flux-system }
  postBuild: { substitute: { REGION: eu } }
`;
const JOB = JSON.stringify(cronJob('report'));

/** Returns the comment for a Flux repository whose only application file gets this text. */
async function comment(text: string, flux = ''): Promise<string> {
  const cwd = await temporaryFolder({
    'base/cluster/apps.yaml': APPS,
    'base/apps/all.yaml': JOB,
    'base/apps/flux.yaml': flux,
    'head/apps/flux.yaml': flux,
    'head/cluster/apps.yaml': APPS,
    'head/apps/all.yaml': text,
  });
  const argv = ['diff', '--repo', 'head', '--base', 'base', '--fail-on', 'recommended', '-o', 'markdown'];
  return (await runMinutehand(argv, { cwd })).stdout;
}

test.each([
  ['2.7.0', '1 manifest has a likely mistake'],
  ['2.9.0', '1 manifest is invalid'],
])('a new variable that nothing sets is reported once under Flux %s: %s', async (version, finding) => {
  const flux = `apiVersion: fluxcd.controlplane.io/v1
kind: FluxInstance
metadata: { name: flux, namespace: flux-system }
spec: { distribution: { version: ${version}, registry: ghcr.io/fluxcd } }`;
  const text = await comment(JOB.replace('"image"', `"args":["echo \${HOME}"],"image"`), flux);
  expect(text).toContain(`## Check failed: ${finding}\n`);
  expect(text.replace(/<details.*/s, '').match(/nothing sets/g)).toHaveLength(1);
});

test('a misspelled forecast-only kind is invalid, and the comment suggests the right one', async () => {
  const typo = `apiVersion: velero.io/v1\nkind: schedule\nmetadata: { name: a, namespace: velero }\nspec: { schedule: "0 2 * * *" }`;
  expect(await comment(`${JOB}\n---\n${typo}\n`)).toMatch(
    /## Check failed: 1 manifest is invalid\n.*use kind: Schedule/s,
  );
});

test('a failed build is reported once, without a trailer that cannot make the check pass', async () => {
  const text = await comment('a: [');
  expect(text).toContain('## Check failed: 1 manifest is invalid\n');
  expect(text.match(/kustomize failed/g)).toHaveLength(1);
  expect(text).not.toContain('Minutehand-Acknowledge');
});

const VOLSYNC_CRD = `apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: replicationsources.volsync.backube }
spec:
  group: volsync.backube
  scope: Namespaced
  names: { kind: ReplicationSource, plural: replicationsources }
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            spec:
              type: object
              x-kubernetes-preserve-unknown-fields: true
              properties:
                rclone: { type: object, properties: { copyMethod: { type: string, enum: [Clone, Snapshot] } } }`;

test.each([
  ['without', ''],
  ['with', VOLSYNC_CRD],
])('an unknown copyMethod is reported once in a repository %s the CRD', async (_, crd) => {
  const source = `apiVersion: volsync.backube/v1alpha1
kind: ReplicationSource
metadata: { name: data, namespace: default }
spec: { trigger: { schedule: "0 2 * * *" }, rclone: { copyMethod: Copy } }`;
  const text = await comment(`${JOB}\n---\n${source}\n`, crd);
  expect(text).toContain('## Check failed: 1 manifest is invalid');
  expect(text.replace(/<details.*/s, '').match(/copyMethod/g)).toHaveLength(1);
});
