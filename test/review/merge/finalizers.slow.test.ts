import { expect, test } from 'vitest';
import { argo, claim, type Files, manifest, REPO_URL, review } from '#test/review/repository/support.ts';

const FINALIZER = 'resources-finalizer.argocd.argoproj.io';
const AUTOMATED = { syncPolicy: { automated: { prune: true } } };
const OTHER = manifest('v1', 'ConfigMap', 'settings', {});

function application(finalizer: string): string {
  const text = argo('app', { path: 'app' }, AUTOMATED);
  return text.replace('metadata:', `metadata:\n  finalizers: [${finalizer}]`);
}

function applicationSet(finalizers: readonly string[], preserveResourcesOnDeletion = false): string {
  const source = { repoURL: REPO_URL, path: 'app' };
  const spec = {
    generators: [{ list: { elements: [{ name: 'app' }] } }],
    syncPolicy: { preserveResourcesOnDeletion },
    template: {
      metadata: { name: '{{name}}', finalizers },
      spec: { project: 'default', source, destination: { namespace: 'apps' }, ...AUTOMATED },
    },
  };
  return manifest('argoproj.io/v1alpha1', 'ApplicationSet', 'apps', { spec });
}

function underRoot(owner: string): Files {
  return {
    'root.yaml': argo('index', { path: 'index' }, AUTOMATED),
    'index/all.yaml': OTHER + owner,
    ...(owner && { 'app/data.yaml': claim('data') }),
  };
}

const REMOVE = `remove the finalizer ${FINALIZER} from the template of ApplicationSet flux-system/apps`;
const PRESERVE = 'set syncPolicy.preserveResourcesOnDeletion: true on ApplicationSet flux-system/apps';

test.each<[string, owner: string, steps: string]>([
  [
    'an Application with the background finalizer',
    application(`${FINALIZER}/background`),
    `remove the finalizer ${FINALIZER}/background from Application flux-system/app`,
  ],
  ['an ApplicationSet without finalizers', applicationSet([]), PRESERVE],
  ['an ApplicationSet with one in its template', applicationSet([FINALIZER]), `${REMOVE} and to ${PRESERVE}`],
  ['such an ApplicationSet that preserves resources', applicationSet([FINALIZER], true), REMOVE],
])('the advice for removing %s names the finalizers that it has', async (_, owner, steps) => {
  const { deletions } = await review(underRoot(owner), underRoot(''));
  expect(deletions).toMatchObject([
    { fix: expect.stringContaining(`separate change to ${steps}, and merge`) },
  ]);
});

test.each([
  ['a finalizer that Argo CD does not know', application(`${FINALIZER}/orphan`)],
  ['an ApplicationSet that has followed the advice', applicationSet([], true)],
])('removing an Application with %s deletes no data', async (_, owner) => {
  const { deletions = [] } = await review(underRoot(owner), underRoot(''));
  expect(deletions).toEqual([]);
});

test('for an outermost Application without a finalizer, the advice is an annotation that makes the check pass', async () => {
  const other = { 'argo/other.yaml': argo('other', { path: 'other' }), 'other/all.yaml': OTHER };
  const base = (data: string): Files => ({
    ...other,
    'argo/app.yaml': application(''),
    'app/data.yaml': data,
  });
  const option = 'argocd.argoproj.io/sync-options: Delete=false';
  const unsafe = await review(base(claim('data')), other);
  expect(unsafe.deletions).toMatchObject([{ fix: expect.stringContaining(option) }]);
  expect(await unsafe.comment()).not.toContain('finalizer');
  const kept = claim('data').replace('metadata:', `metadata:\n  annotations: {${option}}`);
  expect((await review(base(kept), other)).guards).toEqual([]);
});
