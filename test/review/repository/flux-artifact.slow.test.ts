import { mkdir, rename, symlink } from 'node:fs/promises';
import { basename, dirname, join, relative } from 'node:path';
import { expect, test } from 'vitest';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import {
  argo,
  CHART,
  claim,
  diffIn,
  type Files,
  flux,
  manifest,
  REPO_URL,
  release,
  review,
  SOURCE,
} from './support.ts';

const source = (spec: object = {}): string =>
  manifest('source.toolkit.fluxcd.io/v1', 'GitRepository', 'flux-system', {
    spec: { interval: '1m', url: REPO_URL, ...spec },
  });

const FLUX: Files = {
  ...CHART,
  'chart/templates/claim.yaml': claim('uploads'),
  'cluster/source.yaml': source(),
  'cluster/sync.yaml': flux('flux-system', { path: './cluster', patches: [] }),
  'cluster/app.yaml': flux('app'),
  'cluster/listed.yaml': flux('listed'),
  'app/claim.yaml': claim('cache'),
  'app/release.yaml': release('r', {
    chart: { spec: { chart: './chart', reconcileStrategy: 'Revision', sourceRef: SOURCE } },
  }),
  'listed/kustomization.yaml': 'resources: [job.yaml]',
  'listed/job.yaml': cronJob('job', '0 1 * * *'),
};

/** Returns the guards of a change that writes files, and then replaces a path with a link to its new place. */
async function guardsOf(base: Files, edits: Files, linked?: string, ...flags: string[]) {
  const cwd = await temporaryFolder({
    ...inDirectory('old', base),
    ...inDirectory('new', { ...base, ...edits }),
  });
  if (linked !== undefined) {
    const [link, target] = [join(cwd, 'new', linked), join(cwd, 'new/common', basename(linked))];
    await mkdir(dirname(target));
    await rename(link, target);
    await symlink(relative(dirname(link), target), link);
  }
  const { guards, found } = await diffIn(cwd, '--repo=new', '--base=old', '--fail-on=recommended', ...flags);
  const recommended = guards.filter((one) => one !== 'unresolved').sort();
  return { guards: recommended, found };
}

test.each([
  ['a manifest', 'app/claim.yaml', ['deletes-data']],
  ["a chart's template", 'chart/templates/claim.yaml', ['deletes-data']],
  ['a Flux Kustomization', 'cluster/app.yaml', ['deletes-data', 'stops']],
  ['the path of a Kustomization', 'app', ['invalid']],
  ['a chart', 'chart', ['invalid']],
  ['a listed resource', 'listed/job.yaml', ['invalid']],
])('Flux does not see %s that becomes a link', async (_name, path, guards) => {
  expect(await guardsOf(FLUX, {}, path)).toMatchObject({ guards });
});

test('Flux does not see a link in a named entry point', async () => {
  const { guards } = await guardsOf(FLUX, {}, 'cluster/app.yaml', '--entry=cluster');
  expect(guards).toContain('deletes-data');
});

test('a new CronJob that is a link is not added', async () => {
  const { found } = await guardsOf(FLUX, { 'app/new.yaml': cronJob('new', '0 2 * * *') }, 'app/new.yaml');
  expect(found).not.toContain('added new');
});

test.each([
  ['the file of a claim', 'app/claim.yaml', []],
  ['an Application in a named entry point', 'cluster/app.yaml', ['--entry=cluster']],
])('Argo CD follows a link to %s', async (_name, path, flags) => {
  const app = argo('app', { path: 'app' }, { syncPolicy: { automated: { prune: true } } });
  const base = { 'cluster/app.yaml': app, 'cluster/.sops.yaml': 'a: b', 'app/claim.yaml': claim('cache') };
  expect(await guardsOf(base, {}, path, ...flags)).toMatchObject({ guards: [] });
});

test.each<[string, Files, string[]]>([
  ["a chart's template", { 'chart/.sourceignore': 'claim.yaml\r\n' }, ['deletes-data']],
  [
    'a manifest, in spec.ignore',
    { 'cluster/source.yaml': source({ ignore: '/app/claim.yaml' }) },
    ['deletes-data'],
  ],
  [
    "a Kustomization in the cluster's directory, in spec.ignore",
    { 'cluster/source.yaml': source({ ignore: '/cluster/app.yaml' }) },
    ['deletes-data', 'stops'],
  ],
  ['a file that a later line includes again', { '.sourceignore': '/app/\n!/app/*.yaml' }, []],
  [
    'a file that a deeper file includes again',
    { '.sourceignore': 'claim.*', 'app/.sourceignore': '!*', 'chart/.sourceignore': '!templates/' },
    [],
  ],
  ['all but the deployed directories', { '.sourceignore': '/*\n!/cluster/\n!/app\n!/listed\n!/chart' }, []],
  ['a file of an included directory', { '.sourceignore': '/*\n!/*/\n/app/claim.yaml' }, ['deletes-data']],
])('a change that ignores %s', async (_name, edits, guards) => {
  expect(await guardsOf(FLUX, edits)).toMatchObject({ guards });
});

test.each<[string, Files, string[]]>([
  ['fails the build by default', {}, ['invalid']],
  ['is in the archive once the source has a pattern of its own', { '.sourceignore': '*.md' }, []],
])('an image in a ConfigMap %s', async (_name, more, guards) => {
  const edits = {
    'listed/kustomization.yaml':
      'resources: [job.yaml]\nconfigMapGenerator: [{name: a, namespace: a, files: [a.png]}]',
    'listed/a.png': 'image',
  };
  expect(await guardsOf({ ...FLUX, ...more }, edits)).toMatchObject({ guards });
});

const sparse = (...sparseCheckout: string[]): Files => ({
  'cluster/source.yaml': source({ sparseCheckout }),
});
const NESTED = { ...FLUX, 'app/wiki/a.yaml': claim('wiki'), 'app/wiki-2/a.yaml': claim('second') };
const OTHERS = ['cluster', './chart', 'listed/', 'app/release.yaml', 'app/claim.yaml'];

test.each<[string, Files, string[]]>([
  ['lists all deployed directories', sparse('cluster', 'app', 'listed', 'chart'), []],
  ['leaves out a claim', sparse(...OTHERS, 'app/wiki-2'), ['deletes-data']],
  ['has a prefix of another directory', sparse(...OTHERS, 'app/wiki'), []],
  ['leaves out a chart', sparse('cluster', 'app', 'listed'), ['invalid']],
  ['lists a missing directory', sparse('cluster', 'app', 'listed', 'chart', 'gone'), ['invalid']],
  ['leaves out .sourceignore', { ...sparse(...OTHERS, 'app'), '.sourceignore': 'claim.yaml' }, []],
])('a sparseCheckout that %s', async (_name, edits, guards) => {
  expect(await guardsOf(NESTED, edits)).toMatchObject({ guards });
});

test('validate does not say that it checked nothing after it has found a failed build', async () => {
  const cwd = await temporaryFolder({ ...FLUX, ...sparse('cluster', 'typo') });
  const { stdout } = await runMinutehand(['validate', '--repo=.'], { cwd });
  expect(stdout).toMatch(/BuildFailed.*\nNo schedule was checked: none was rendered/s);
});

const including = (toPath?: string): Files => ({
  'cluster/source.yaml': source({ include: [{ repository: { name: 'shared' }, toPath }] }),
});
const REFERRING = {
  ...including(),
  'app/kustomization.yaml': 'resources: [claim.yaml, release.yaml, ../shared/base]',
};

test.each<[string, Files]>([
  ['a kustomization lists', REFERRING],
  ['a Kustomization finds without a list', including('./app/vendor/shared')],
  ['is the path of a Kustomization', { ...including(), 'cluster/shared.yaml': flux('shared') }],
])('an included directory that %s is unresolved', async (_name, edits) => {
  const { guards, found } = await guardsOf(FLUX, edits);
  expect([guards, found]).toEqual([[], ['added other-repository']]);
});

const VENDORED = { ...FLUX, ...including('./app/vendor/shared') };

test.each([
  ['loses', VENDORED, FLUX],
  ['gains', FLUX, VENDORED],
])('a Kustomization that %s an included directory stays, and is unresolved', async (verb, base, head) => {
  const { guards, comment } = await review(base, head, 'unresolved');
  expect([guards, await comment()]).toEqual([
    ['unresolved'],
    expect.stringContaining(`${verb} files that were not read`),
  ]);
});

test("the cluster's own directory can list an included directory", async () => {
  const base = {
    'cluster/flux-system/source.yaml': source(),
    'cluster/flux-system/sync.yaml': flux('flux-system', { path: './cluster', patches: [] }),
    'cluster/flux-system/kustomization.yaml': 'resources: [source.yaml, sync.yaml]',
    'cluster/kustomization.yaml': 'resources: [flux-system]',
  };
  const { guards, found } = await guardsOf(base, {
    'cluster/flux-system/source.yaml': including()['cluster/source.yaml'],
    'cluster/kustomization.yaml': 'resources: [flux-system, ../shared]',
  });
  expect([guards, new Set(found)]).toEqual([[], new Set(['added other-repository'])]);
});

test('a claim that is deleted beside an included directory fails', async () => {
  const edits = { 'app/kustomization.yaml': 'resources: [release.yaml, ../shared/base]' };
  expect(await guardsOf({ ...FLUX, ...REFERRING }, edits)).toMatchObject({ guards: ['deletes-data'] });
});
