import { globSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { keyText } from '#core/object/key.ts';
import { diffIn } from '#test/review/repository/support.ts';
import { inDirectory } from '#test/support/repository-files.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const read = (file: string) => parse(readFileSync(file, 'utf8'));
const present = (files: object) =>
  Object.fromEntries(Object.entries(files).filter(([, text]) => text !== null));
const nameOf = ({ kind, namespace = '', name }) =>
  keyText({ group: '', kind, namespace: namespace ?? '', name });

const merges = globSync('test/fixtures/observed/*/[!_]*.yaml')
  .sort()
  .map((file) => ({ ...read(file), file, name: `${basename(dirname(file))}/${basename(file, '.yaml')}` }));

/** Where the diff differs from the recording. None of these misses a deletion. */
const KNOWN_DIFFERENCES = {
  // No manifest shows whether the cluster has a CRD, or whether a Job succeeds. The diff states that condition.
  'argo-cd/add-resource-without-crd': ['failed: [Application argocd/shop], guards: []'],
  'argo-cd/add-failing-hook': ['failed: [Application argocd/shop], guards: []'],
  'flux/fail-job-in-waiting-dependency': [
    'failed: [Kustomization flux-system/apps,Kustomization flux-system/infra], guards: []',
  ],
  // An owner that is left behind or suspended keeps a failed status. Its objects are predicted correctly.
  'argo-cd/set-remove-directory-with-create-update': ['failed: [Application argocd/shop], guards: []'],
  'flux/suspend-dependent-and-remove-claim': ['failed: [Kustomization flux-system/apps], guards: []'],
  // The crds directory of a HelmRelease's chart is not rendered.
  'flux/helm-remove-release-with-crd-and-hook': [
    'CustomResourceDefinition queues.example.com was kept, not unchanged',
  ],
  // Flux drops the unknown field, so the applied object is the same as before.
  'flux/misspell-field-in-deployment': ['Deployment shop/web was held, not created,updated'],
};

/** The words of the recordings for an outcome of the diff. */
function observedAs(outcome: string, afterwards: string | undefined) {
  if (outcome === 'applied') return ['created', 'updated'];
  if (outcome !== 'held') return [outcome];
  return afterwards === 'applied' ? ['held'] : ['held', 'kept', 'unchanged'];
}

test.for(merges)(
  '$name: diff predicts what the real controllers did',
  async ({ name, file, base, head, observed }) => {
    const before = { ...read(join(dirname(file), '_common.yaml')).base, ...base };
    const cwd = await temporaryFolder({
      ...inDirectory('old', present(before)),
      ...inDirectory('new', present({ ...before, ...head })),
    });
    const {
      objects = [],
      blocked = [],
      unresolved,
      guards,
    } = await diffIn(cwd, '--repo', 'new', '--base', 'old');

    const predicted = new Map(
      objects.map((one) => [
        nameOf(one),
        [one.outcome, ...one.otherwise].flatMap((word) => observedAs(word, one.afterwards)),
      ]),
    );
    // The objects of a build that fails are not known, and Flux leaves them as they are.
    const unlisted = unresolved.length > 0 ? ['unchanged', 'held', 'kept'] : ['unchanged'];
    const wrong = [...new Set([...predicted.keys(), ...Object.keys(observed.objects ?? {})])]
      .map((name) => ({
        name,
        real: observed.objects?.[name] ?? ['unchanged'],
        diff: predicted.get(name) ?? unlisted,
      }))
      .filter(({ real, diff }) => !real.every((word) => diff.includes(word)))
      .map(({ name, real, diff }) => `${name} was ${real}, not ${diff}`);
    const failed = observed.failed ?? [];
    if ((guards.includes('invalid') || blocked.length > 0) !== failed.length > 0)
      wrong.push(`failed: [${failed}], guards: [${guards}]`);
    wrong.push(
      ...blocked
        .map(nameOf)
        .filter((name) => !failed.includes(name))
        .map((name) => `${name} did not fail`),
    );
    expect(wrong).toEqual(KNOWN_DIFFERENCES[name] ?? []);
  },
);
