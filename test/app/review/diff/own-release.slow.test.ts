import { globSync, readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { HELM } from '#test/support/helm.ts';
import { bothSides, reusedClone } from '#test/support/reused-clone.ts';

type Tree = Record<string, string>;

const FIXTURES = 'test/fixtures/own-release';

function readTree(name: string): Tree {
  const files = globSync('**/*.yaml', { cwd: `${FIXTURES}/${name}` });
  return Object.fromEntries(files.map((file) => [file, readFileSync(`${FIXTURES}/${name}/${file}`, 'utf8')]));
}

function edited(tree: Tree, file: string, from: string | RegExp, to: string): Tree {
  const text = tree[file].replace(from, to);
  expect(text).not.toBe(tree[file]);
  return { ...tree, [file]: text };
}

const inClone = reusedClone();

async function diff(base: Tree, head: Tree): Promise<{ code: number; text: string }> {
  const line = 'diff --repo head --base base --fail-on recommended --now 2027-01-12T12:20:00Z';
  const { code, stdout, stderr } = await inClone(line, bothSides(base, head));
  return { code, text: (stdout + stderr).replace(/\s+/g, ' ') };
}

describe.skipIf(!HELM)("a pull request to Minutehand's release (needs helm)", () => {
  test('an unknown flag in extraArgs exits with 3', async () => {
    const base = readTree('flux');
    const head = edited(base, 'infra/minutehand.yaml', 'extraArgs: []', 'extraArgs: [--log-level=debug]');
    expect(await diff(base, head)).toEqual({
      code: 3,
      text: expect.stringContaining('unknown flag --log-level'),
    });
  });

  test("cronJob: manage exits with 0, although ticks may not create Jobs in the release's namespace", async () => {
    const base = readTree('argo-cd');
    const head = edited(base, 'argocd/minutehand.yaml', /^( *)config:$/m, '$&\n$1  cronJob: manage');
    expect(await diff(base, head)).toEqual({ code: 0, text: expect.stringContaining('+ cronJob: manage') });
  });

  test("removing a Plan's class exits with 3, and suggests no class of another version", async () => {
    const example = readTree('../../../examples/gitops/flux');
    const base = edited(example, 'backups/plan.yaml', 'ClassName: postgres', 'ClassName: postgres-17');
    const disabled = 'backups/production, classes: { postgres-17: { enabled: false } }';
    const { code, text } = await diff(
      base,
      edited(base, 'minutehand/release.yaml', 'backups/production', disabled),
    );
    expect([code, text]).toEqual([3, expect.stringContaining('BackupClass postgres-17')]);
    expect(text).not.toContain('did you mean');
  });

  const RELEASE = 'clusters/prod/minutehand.yaml';
  const PLAN = readFileSync(`${FIXTURES}/plan.yaml`, 'utf8');
  const CLASS =
    'apiVersion: backups.cozystack.io/v1alpha1\nkind: BackupClass\nmetadata: { name: own }\nspec: { strategies: [] }\n';
  const layer = (name: string, dependsOn = '') => ({
    [`clusters/prod/${name}.yaml`]: `apiVersion: kustomize.toolkit.fluxcd.io/v1
kind: Kustomization
metadata: { name: ${name}, namespace: flux-system }
spec: { interval: 1m, path: ./${name}, prune: true, sourceRef: { kind: GitRepository, name: flux-system }, dependsOn: [${dependsOn}] }
`,
  });
  const plain = readTree('one-kustomization');
  const { [RELEASE]: release, ...bare } = plain;
  const withBackups = `${release}    backups: { bucket: backups/production }\n    workloadNamespaces: [shop]\n`;
  const enabled = { ...plain, [RELEASE]: withBackups };

  test.each([
    [
      'backups and a Plan in one Kustomization',
      'Plan',
      plain,
      { ...enabled, 'clusters/prod/plan.yaml': PLAN },
    ],
    [
      'the release and a BackupClass in one Kustomization',
      'BackupClass',
      bare,
      { ...enabled, 'clusters/prod/class.yaml': CLASS },
    ],
    [
      "a Plan in a Kustomization that the release's depends on",
      'Plan',
      bare,
      {
        ...bare,
        ...layer('apps'),
        ...layer('infra', '{ name: apps }'),
        'apps/plan.yaml': PLAN,
        'infra/release.yaml': withBackups,
      },
    ],
    [
      'a Plan beside a release that has backups',
      undefined,
      enabled,
      { ...enabled, 'clusters/prod/plan.yaml': PLAN },
    ],
    [
      'backups, and a Plan in a second Kustomization',
      undefined,
      plain,
      { ...enabled, ...layer('apps', '{ name: flux-system }'), 'apps/plan.yaml': PLAN },
    ],
  ])('adding %s warns about the CRD for: %s', async (_, kind, base, head) => {
    const { text } = await diff(base, head);
    expect(text).toMatch(/added (Plan shop\/db|BackupClass own)/);
    expect(/has yet to install the CRD for (\w+).*dependsOn/.exec(text)?.[1]).toBe(kind);
  });

  test('adding a BackupClass beside a release whose chart has the CRD in a crds directory warns', async () => {
    const chart = {
      'charts/minutehand/Chart.yaml': 'apiVersion: v2\nname: minutehand\nversion: 1.0.0\n',
      'charts/minutehand/templates/account.yaml':
        'apiVersion: v1\nkind: ServiceAccount\nmetadata: { name: ticks }\n',
      'charts/minutehand/crds/classes.yaml': readFileSync(
        'policies/crd/backups.cozystack.io_backupclasses.yaml',
        'utf8',
      ),
    };
    const local = release.replace(
      'kind: GitRepository, name: minutehand',
      'kind: GitRepository, name: flux-system',
    );
    const installed = { ...bare, ...chart, [RELEASE]: local };
    const head = { ...installed, 'clusters/prod/class.yaml': CLASS };
    expect((await diff({ ...bare, ...chart }, head)).text).toContain(
      'has yet to install the CRD for BackupClass',
    );
    expect((await diff(installed, head)).text).not.toContain('CRD');
  });
});
