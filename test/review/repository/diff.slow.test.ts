import { execFileSync } from 'node:child_process';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { argo, CHART, diff, diffIn, type Files, flux, manifest, next, REPO_URL, release } from './support.ts';

const JOB = cronJob('job', '0 1 * * *');
const MOVED = { 'app/job.yaml': cronJob('job', '0 2 * * *') };
const BASE = {
  'cluster/ks.yaml': flux('index'),
  'index/kustomization.yaml': 'resources: [app.yaml]',
  'index/app.yaml': flux('app'),
  'app/kustomization.yaml': 'resources: [job.yaml]',
  'app/job.yaml': JOB,
};
const ARGO_BASE = {
  ...BASE,
  'cluster/ks.yaml': argo('index', { path: 'index' }),
  'index/app.yaml': argo('app', { path: 'app' }),
};

for (const [tool, base] of Object.entries({ Flux: BASE, 'Argo CD': ARGO_BASE }))
  it.each<readonly [string, Files, string, string]>([
    [
      'an app that is no longer listed stops',
      { 'index/kustomization.yaml': 'resources: []' },
      'removed job',
      'stops',
    ],
    [
      'a broken build removes nothing',
      { 'index/kustomization.yaml': 'resources: [typo.yaml]' },
      'added build-failed',
      'invalid,unresolved',
    ],
    [
      'a new file that nothing lists is pointed out',
      { 'app/new.yaml': cronJob('new', '0 3 * * *') },
      'added not-rendered',
      'unresolved',
    ],
    ['an image bump is no change', { 'app/job.yaml': JOB.replace('task:1', 'task:2') }, '', ''],
    [
      'an invalid schedule is an error',
      { 'app/job.yaml': cronJob('job', '0 25 * * *') },
      'changed job',
      'invalid',
    ],
  ])(`${tool}: %s`, async (_, edits, change, guard) => {
    const { found, guards } = await diff(base, edits);
    expect([found.join(), guards.join()]).toEqual([change, guard]);
  });

it('diff ignores a build that fails on both sides, unless its files change', async () => {
  const broken = {
    ...BASE,
    'app/kustomization.yaml': 'resources: [job.yaml, job2.yaml]',
    'app/job2.yaml': JOB,
  };
  expect(await diff(broken, {})).toMatchObject({ code: 0, found: [] });
  expect(await diff(broken, MOVED)).toMatchObject({
    guards: ['unresolved'],
    unresolved: [
      { file: 'new/app/job.yaml', line: 6, values: [{ before: '0 1 * * *', after: '0 2 * * *' }] },
    ],
  });
});

it('diff shows a patch to a remote base once, however many overlays use it', async () => {
  const base = {
    'app/kustomization.yaml':
      'resources: ["https://example.invalid/a/b?ref=v1"]\npatches: [{path: job.yaml}]',
    'app/job.yaml': JOB,
    'a/kustomization.yaml': 'resources: [../app]',
    'b/kustomization.yaml': 'resources: [../app]',
  };
  expect((await diff(base, MOVED)).unresolved).toMatchObject([
    { reason: 'remote-base', values: [{ after: '0 2 * * *' }] },
  ]);
  const bumped = { 'app/kustomization.yaml': base['app/kustomization.yaml'].replace('v1', 'v2') };
  expect((await diff(base, bumped)).unresolved).toMatchObject([{ versionOnly: true }]);
});

it('diff names the cluster of each change, and --target selects one', async () => {
  const base = { 'clusters/a/ks.yaml': flux('app'), 'clusters/b/ks.yaml': flux('app'), 'app/job.yaml': JOB };
  expect(await diff(base, MOVED)).toMatchObject({
    schedules: [{ target: 'clusters/a' }, { target: 'clusters/b' }],
    totals: { firingsMoved: 14 },
    peaks: [{ after: { starts: 1 } }],
  });
  expect((await diff(base, MOVED, '--target', 'b')).schedules).toMatchObject([{ target: 'clusters/b' }]);
});

it.each([[[]], [['--renderer', 'cat app/job.yaml']]])(
  'diff compares with a Git revision without changing the clone (flags: %j)',
  async (flags) => {
    const cwd = await temporaryFolder(inDirectory('fleet', BASE));
    const git = (...args: string[]): string =>
      execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid', ...args], {
        cwd,
        encoding: 'utf8',
      });
    for (const args of [
      ['init', '-q'],
      ['add', '.'],
      ['commit', '-qm', 'base'],
    ])
      git(...args);
    writeFileSync(join(cwd, 'fleet/app/job.yaml'), MOVED['app/job.yaml']);
    expect((await diffIn(cwd, '--repo', 'fleet', '--base', 'git:HEAD', ...flags)).found).toEqual([
      'changed job',
    ]);
    expect(git('status', '--porcelain', '--ignored', 'fleet')).toBe(' M fleet/app/job.yaml\n');
  },
);

it.each(['cat app/job.yaml; exit 1', 'true'])(
  'next --repo fails if the custom renderer is "%s"',
  async (command) => {
    expect(await next(BASE, '--renderer', command)).toMatchObject({ code: 1, found: [] });
  },
);

const CHARTS_URL = 'https://charts.example.invalid';
const APP = `source: {repoURL: &url ${REPO_URL}, path: chart}, destination: {namespace: apps}`;

function wrapperChart(dependency: string, values: string): Files {
  return inDirectory('wrapper', {
    'Chart.yaml': `apiVersion: v2\nname: wrapper\nversion: 1.0.0\ndependencies: [{name: ${dependency}, version: 2.0.0, repository: ${CHARTS_URL}}]`,
    'values.yaml': `${dependency}:\n  ${values}`,
  });
}

it.each<readonly [string, Files]>([
  ['a map', { 'apps.yaml': `applications: {job: {${APP}}}` }],
  ['a list', { 'apps.yaml': `applications: [{name: job, ${APP}}]` }],
  [
    'an ApplicationSet in a wrapper chart',
    wrapperChart(
      'argocd-apps',
      `applicationsets: {root: {generators: [{list: {elements: [{app: job}]}}], template: {metadata: {name: '{{app}}'}, spec: {${APP}}}}}`,
    ),
  ],
])('diff follows Applications that argocd-apps values define as %s', async (_, files) => {
  expect(await diff({ ...CHART, ...files }, { 'chart/values.yaml': 'minute: 0\nhour: 2' })).toMatchObject({
    found: ['changed job'],
    schedules: [{ namespace: 'apps' }],
  });
});

it('diff renders overlays that an unavailable argocd-apps release may deploy', async () => {
  const apps = argo('apps', { repoURL: CHARTS_URL, chart: 'argocd-apps', targetRevision: '2.0.0' });
  expect((await diff({ ...ARGO_BASE, 'index/app.yaml': apps }, MOVED)).found).toEqual(['changed job']);
});

it.each([
  ['backup: true', ['changed remote-chart']],
  ['backup: false\n  resources: {limits: {memory: 1Gi}}', []],
])(
  'diff compares the values of a wrapper chart whose dependency is unavailable: %j',
  async (values, expected) => {
    const chart = (text: string): Files => wrapperChart('db', `image: db\n  ${text}`);
    expect((await diff(chart('backup: false'), chart(values))).found).toEqual(expected);
  },
);

it.each([
  ['0 1 * * *', []],
  ['0 2 * * *', [{ values: [{ before: '0 1 * * *', after: '0 2 * * *' }] }]],
])(
  'diff compares a moved ResourceSetInputProvider by its content (schedule: %s)',
  async (after, expected) => {
    const api = 'fluxcd.controlplane.io/v1';
    const provider = (schedule: string): string =>
      manifest(api, 'ResourceSetInputProvider', 'inputs', { spec: { defaultValues: { schedule } } });
    const base = {
      'cluster/ks.yaml': flux('app'),
      'app/set.yaml': manifest(api, 'ResourceSet', 'set', { spec: { inputsFrom: [{ name: 'inputs' }] } }),
      'app/a/inputs.yaml': provider('0 1 * * *'),
    };
    const { unresolved } = await diff(base, {
      'app/a/inputs.yaml': '',
      'app/b/inputs.yaml': provider(after),
    });
    expect(unresolved).toMatchObject(expected);
  },
);

it('diff does not treat an empty `status: {}` as run history', async () => {
  expect((await diff(BASE, { 'app/job.yaml': `${JOB}\nstatus: {}\n` })).basis).toBe('assumed');
});

it.each([
  ['http://gitea.example.invalid:3000/ops/fleet', 'apps/job 01:00'],
  ['http://gitea.example.invalid:3000/ops/other', 'other-repository'],
  ['https://git.example.invalid/fork/fleet', 'other-repository'],
])(
  'an Application is followed only if its URL is a mirror of this repository: %s',
  async (repoURL, expected) => {
    const { found } = await next({ ...ARGO_BASE, 'index/app.yaml': argo('app', { repoURL, path: 'app' }) });
    expect(found).toEqual([expected]);
  },
);

it('diff reports a changed values file of a source whose URL is not recognized', async () => {
  const sources = [
    {
      repoURL: 'https://charts.example.invalid',
      chart: 'db',
      targetRevision: '1.0.0',
      helm: { valueFiles: ['$values/env/prod.yaml'] },
    },
    { repoURL: 'git@work:team/fleet.git', ref: 'values' },
  ];
  const base = { 'argo/app.yaml': argo('db', {}, { sources }), 'env/prod.yaml': 'backup: {enabled: true}' };
  expect((await diff(base, { 'env/prod.yaml': 'backup: {enabled: false}' })).guards).toEqual(['unresolved']);
});

it('diff notices a change below an Application whose parent cannot be built offline', async () => {
  const base = {
    ...ARGO_BASE,
    'index/kustomization.yaml': JSON.stringify({
      resources: ['https://example.invalid/argo//manifests', 'app.yaml'],
      configMapGenerator: [{ name: 'argocd-cm', behavior: 'merge', literals: ['a=b'] }],
    }),
  };
  expect((await diff(base, { 'app/kustomization.yaml': 'resources: []' })).code).toBe(3);
});

it('git:main... compares with the merge base, so a branch that is behind removes nothing', async () => {
  const cwd = await temporaryFolder({ 'job.yaml': JOB });
  const git = (line: string) =>
    execFileSync(
      'git',
      ['-c', 'user.name=test', '-c', 'user.email=test@example.invalid', ...line.split(' ')],
      { cwd, stdio: 'pipe' },
    );
  for (const line of ['init -b main', 'add .', 'commit -m base', 'branch topic']) git(line);
  writeFileSync(join(cwd, 'later.yaml'), cronJob('later', '0 3 * * *'));
  for (const line of ['add .', 'commit -m later', 'checkout topic']) git(line);
  const found = async (base: string) => (await diffIn(cwd, '--repo', '.', '--base', base)).found;
  expect([await found('git:main'), await found('git:main...')]).toEqual([['removed later'], []]);
});

const REMOTE_RELEASE = (values: string): Files => ({
  'cluster/ks.yaml': flux('app'),
  'app/release.yaml': `${release('web', { chartRef: { kind: 'OCIRepository', name: 'web' } })}  values: ${values}\n`,
});

it.each([
  ['{logLevel: debug, backup: {enabled: true}}', ['unresolved']],
  ['{logLevel: info, backup: {enabled: false}}', ['unresolved', 'unresolved-schedule']],
  ['{backup: {"enabled": true},   logLevel: info} # quieter', []],
])('changing the values of an unavailable chart to %s trips the guards %j', async (values, guards) => {
  const base = REMOTE_RELEASE('{logLevel: info, backup: {enabled: true}}');
  expect((await diff(base, REMOTE_RELEASE(values), '--fail-on', 'unresolved-schedule')).guards).toEqual(
    guards,
  );
});

const FAILING_INDEX = { 'index/kustomization.yaml': 'resources: [app.yaml, typo.yaml]' };

it.each<readonly [string, Files, Files, readonly string[]]>([
  [
    'an unlisted file below a failed build',
    FAILING_INDEX,
    { 'app/kustomization.yaml': 'resources: []' },
    ['changed not-rendered'],
  ],
  [
    'a comment below a failed build',
    FAILING_INDEX,
    { 'app/kustomization.yaml': '# jobs\nresources:\n- job.yaml' },
    [],
  ],
  [
    'a Service below a failed build',
    FAILING_INDEX,
    { 'app/web.yaml': manifest('v1', 'Service', 'web', {}) },
    [],
  ],
  [
    'an unused kustomization if every build finished',
    {},
    { 'attic/kustomization.yaml': 'resources: []' },
    [],
  ],
  ['test data', {}, { 'ci/testdata/app.yaml': argo('test', { path: 'ci/testdata' }) + JOB }, []],
])('diff reports only possible schedule changes, given %s', async (_, files, edits, expected) => {
  expect((await diff({ ...BASE, ...files }, edits)).found).toEqual(expected);
});

it.each([
  ['has commented it out', '# - ./old.yaml', false],
  ['has commented out another file', '# - ./very-old.yaml', true],
])(
  'with an unfollowed Application, deleting a schedule whose kustomization %s gives the expected guard',
  async (_, line, matches) => {
    const base = {
      ...ARGO_BASE,
      'cluster/other.yaml': argo('other', { path: 'other', plugin: { name: 'custom' } }),
      'other/input.txt': 'text',
      'app/kustomization.yaml': `resources:\n- job.yaml\n${line}\n`,
    };
    const cwd = await temporaryFolder({
      ...inDirectory('old', { ...base, 'app/old.yaml': cronJob('old', '0 3 * * *') }),
      ...inDirectory('new', base),
    });
    const { guards } = await diffIn(
      cwd,
      '--repo',
      'new',
      '--base',
      'old',
      '--fail-on',
      'unresolved-schedule',
    );
    expect(guards.includes('unresolved-schedule')).toBe(matches);
  },
);

it('a change that repairs a build passes --fail-on unresolved-schedule', async () => {
  const { guards } = await diff({ ...BASE, ...FAILING_INDEX }, BASE, '--fail-on', 'unresolved-schedule');
  expect(guards).toEqual(['unresolved']);
});

it('the build cache is not used for changed input, and a corrupt cache is ignored', async () => {
  const cwd = await temporaryFolder({ ...inDirectory('old', BASE), ...inDirectory('new', BASE) });
  const found = async () => (await diffIn(cwd, '--repo', 'new', '--base', 'old')).found;
  expect(await found()).toEqual([]);
  writeFileSync(join(cwd, 'new/app/job.yaml'), MOVED['app/job.yaml']);
  expect(await found()).toEqual(['changed job']);
  const [file] = globSync(join(cwd, '.cache/results/*'));
  writeFileSync(file, readFileSync(file, 'utf8').replaceAll('"kind"', '\0').slice(0, -9));
  expect(await found()).toEqual(['changed job']);
});

const SERVICE = manifest('v1', 'Service', 'web', { spec: { type: 'ClusterIP' } });

it.each([
  [
    'conflict markers',
    `${SERVICE}<<<<<<< HEAD\n  a: b\n=======\n  a: c\n>>>>>>> topic\n`,
    ['invalid', 'unresolved'],
  ],
  ['a wrong indentation', `${SERVICE} ports: []\n`, ['invalid', 'unresolved']],
  ['nothing that looks like a manifest', 'a: b\n c: d', []],
])(
  'diff trips the expected guards for a non-schedule file with %s in an Argo CD directory',
  async (_, text, guards) => {
    const base = { 'root.yaml': argo('app', { path: 'app' }), 'app/job.yaml': JOB, 'app/web.yaml': SERVICE };
    expect(await diff(base, { 'app/web.yaml': text })).toMatchObject({ guards, schedules: [] });
  },
);

it.each([
  [{}, ['invalid', 'stops']],
  [{ 'kustomize.toolkit.fluxcd.io/prune': 'disabled' }, []],
])('diff trips the expected guards on removing a Namespace with the labels %j', async (labels, guards) => {
  const namespace = JSON.stringify({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: 'default', labels },
  });
  const base = { 'cluster/ks.yaml': flux('app'), 'app/job.yaml': JOB, 'app/namespace.yaml': namespace };
  expect((await diff(base, { 'app/namespace.yaml': '' })).guards).toEqual(guards);
});

it('a build fails if .sourceignore excludes its base', async () => {
  const base = {
    ...BASE,
    'app/kustomization.yaml': 'resources: [../shared/job.yaml]',
    'shared/job.yaml': JOB,
  };
  expect((await diff(base, { '.sourceignore': '/shared' })).guards).toContain('invalid');
});

it('a field whose value comes from a Secret variable is not reported as invalid', async () => {
  const postBuild = { substituteFrom: [{ kind: 'Secret', name: 'vars' }] };
  const base = { 'cluster/ks.yaml': flux('app', { postBuild }), 'app/job.yaml': JOB };
  const withPath = (path: string): Files => ({
    'app/job.yaml': `${JOB}          volumes: [{name: nas, nfs: {server: nas, path: "${path}"}}]\n`,
  });
  expect((await diff(base, withPath(`\${NAS_PATH}`))).guards).toEqual([]);
  expect((await diff(base, withPath('relative'))).guards).toEqual(['invalid']);
});
