import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { HELM } from '#test/support/helm.ts';
import { bothSides, reusedClone } from '#test/support/reused-clone.ts';

type Tree = Record<string, string>;

function readExample(name: string): Tree {
  const cwd = `examples/gitops/${name}`;
  return Object.fromEntries(
    globSync('**/*.yaml', { cwd }).map((file) => [file, readFileSync(`${cwd}/${file}`, 'utf8')]),
  );
}

const inClone = reusedClone();

async function run(command: string, tree: Tree) {
  const { code, stdout } = await inClone(`${command} -o json --now 2027-03-08T12:00:00Z`, tree);
  return { code, ...JSON.parse(stdout) };
}

const diff = (base: Tree, head: Tree) =>
  run('diff --repo head --base base --fail-on recommended', bothSides(base, head));

const layer = (name: string, more = '', source = 'flux-system') => `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: ${name}, namespace: flux-system }
spec: { interval: 1m, path: ./${name}, prune: true, sourceRef: { kind: GitRepository, name: ${source} }, ${more} }
`;
const restore = (backup: string) => `apiVersion: backups.cozystack.io/v1alpha1
kind: RestoreJob
metadata: { name: undo, namespace: shop }
spec: { backupRef: { name: "${backup}" } }
`;

const ROOT = 'clusters/production';
const [FLUX, ARGO] = [readExample('flux'), readExample('argo-cd')];
const { [`${ROOT}/namespaces.yaml`]: NAMESPACE, ...BARE } = FLUX;
const LATE = { ...BARE, 'backups/namespace.yaml': NAMESPACE };
const IN_APPS = { ...BARE, 'apps/namespace.yaml': NAMESPACE };
const CHECK =
  'healthChecks: [{ apiVersion: helm.toolkit.fluxcd.io/v2, kind: HelmRelease, name: minutehand, namespace: flux-system }]';

describe.skipIf(!HELM)('changes to the GitOps examples (needs helm)', () => {
  test.each([
    ['beside the Plan', 1, LATE],
    [
      'behind both the release and the Plan',
      2,
      { ...IN_APPS, [`${ROOT}/apps.yaml`]: layer('apps', 'dependsOn: [{ name: backups }]') },
    ],
    ['in a child of a dependent', 1, { ...IN_APPS, 'backups/apps.yaml': layer('apps') }],
    ['behind a health check', 1, { ...LATE, [`${ROOT}/minutehand.yaml`]: layer('minutehand', CHECK) }],
    [
      'behind a dependency that does not wait',
      0,
      { ...LATE, [`${ROOT}/minutehand.yaml`]: layer('minutehand') },
    ],
    [
      'perhaps in another repository too',
      0,
      { ...LATE, [`${ROOT}/apps.yaml`]: layer('apps', '', 'minutehand') },
    ],
    ['in an independent Kustomization', 0, { ...IN_APPS, [`${ROOT}/apps.yaml`]: layer('apps') }],
    ['as in the example', 0, FLUX],
    ['both first and beside the Plan', 0, { ...FLUX, ...LATE }],
    ['nowhere', 0, BARE],
  ])('a Namespace that is declared %s gives %i warnings of a cycle', async (_, count, tree) => {
    const { code, diagnostics } = await run('validate --repo .', tree);
    const cycles = diagnostics.filter((one: { code: string }) => one.code === 'NamespaceCycle');
    expect([code, cycles.length]).toEqual([0, count]);
  });

  const bootstrap = layer('flux-system').replace('./flux-system', `./${ROOT}`);
  test.each([
    [`${ROOT}/namespaces.yaml`, { ...FLUX, [`${ROOT}/flux-system/gotk-sync.yaml`]: bootstrap }],
    ['applications/namespaces.yaml', ARGO],
  ])('removing %s keeps the Namespace', async (file, base: Tree) => {
    const { [file]: _, ...head } = base;
    expect((await diff(base, head)).objects).toMatchObject([{ kind: 'Namespace', outcome: 'kept' }]);
  });

  const UNDO = restore('db-30070260');
  const holding = (tree: Tree, text = UNDO, file = 'backups/undo.yaml') => ({ ...tree, [file]: text });
  const BACKUPS = `${ROOT}/backups.yaml`;
  const RENAMED = { ...FLUX, [BACKUPS]: FLUX[BACKUPS].replace('name: backups', 'name: plans') };
  const SUBSTITUTED = {
    ...FLUX,
    [BACKUPS]: layer('backups', 'postBuild: { substituteFrom: [{ kind: Secret, name: values }] }'),
  };
  test.each([
    ['added under Flux', ['shop/db-postgresql'], FLUX, holding(FLUX)],
    [
      'added without a namespace under Argo CD',
      ['shop/db-postgresql'],
      ARGO,
      holding(ARGO, UNDO.replace(', namespace: shop', '')),
    ],
    [
      'added with an unknown variable',
      ['unknown application'],
      SUBSTITUTED,
      holding(SUBSTITUTED, restore(`\${BACKUP}`)),
    ],
    ['moved to another file', [], holding(FLUX), holding(FLUX, UNDO, 'backups/old.yaml')],
    ['re-created for the Job driver', [], holding(FLUX), holding(RENAMED)],
    [
      're-created for an unknown driver',
      ['created again'],
      holding(FLUX, restore('x')),
      holding(RENAMED, restore('x')),
    ],
  ])('a RestoreJob that is %s gives the findings %j', async (_, texts, base, head) => {
    const { code, deletions = [] } = await diff(base, head);
    const found = deletions.filter((one: { effect: string }) => one.effect === 'overwrites-data');
    expect(found).toMatchObject(texts.map((text) => ({ message: expect.stringContaining(text) })));
    expect(code).toBe(texts.length > 0 ? 3 : 0);
  });
});
