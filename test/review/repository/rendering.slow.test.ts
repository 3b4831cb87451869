// biome-ignore-all lint/suspicious/noTemplateCurlyInString: Flux variables
import { expect, it } from 'vitest';
import { cronJob } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { KUSTOMIZE_CASES, RELEASE_CASES } from './helm-values.ts';
import { argo, CHART, type Files, flux, manifest, next, REPO_URL, release, SOURCE } from './support.ts';

type Case = readonly [about: string, files: Files, found: readonly string[]];

const JOB = cronJob('job', '0 1 * * *');
const APP = { 'app/job.yaml': JOB };
const VARIABLE_APP = { 'app/job.yaml': cronJob('job', '0 ${HOUR:=2} * * *') };
const MOVE = {
  target: { kind: 'CronJob' },
  patch: '- {op: replace, path: /spec/schedule, value: "0 9 * * *"}',
};
const LOCAL_CHART = { chart: { spec: { chart: './chart', sourceRef: SOURCE } } };

const cluster = (...documents: string[]): Files => ({ 'cluster/all.yaml': documents.join('') });
const from = (kind: string, more = {}) => ({
  postBuild: { substituteFrom: [{ kind, name: 'vars' }], ...more },
});
const data = (kind: string, values: object): string => manifest('v1', kind, 'vars', { data: values });
const kopiur = (kind: string, spec: object): string =>
  manifest('kopiur.home-operations.com/v1alpha1', kind, 'k', { spec });

function applicationSet(generator: object, path: string, namespace: string, more = {}): Files {
  const template = {
    metadata: { name: namespace },
    spec: { source: { repoURL: REPO_URL, path }, destination: { namespace } },
  };
  return {
    ...APP,
    'sets/set.yaml': manifest('argoproj.io/v1alpha1', 'ApplicationSet', 'set', {
      spec: { generators: [generator], template, ...more },
    }),
  };
}

const SCHEDULE_CHART = {
  ...CHART,
  'chart/templates/job.yaml': cronJob('job', '{{ .Values.cron | default "0 8 * * *" }}'),
};
const cronFrom = (cron: string, more = {}): Files => ({
  ...SCHEDULE_CHART,
  ...cluster(flux('app')),
  'app/all.yaml':
    data('ConfigMap', { cron }) +
    release('r', {
      ...LOCAL_CHART,
      valuesFrom: [{ kind: 'ConfigMap', name: 'vars', valuesKey: 'cron', targetPath: 'cron', ...more }],
    }),
});
const withValuesFiles = (...valuesFiles: string[]): Files => ({
  ...SCHEDULE_CHART,
  ...cluster(flux('app')),
  'chart/values.yaml': 'cron: 0 1 * * *',
  'other.yaml': 'unused: true',
  'app/r.yaml': release('r', { chart: { spec: { ...LOCAL_CHART.chart.spec, valuesFiles } } }),
});

const FLUX: readonly Case[] = [
  [
    'does not split a literal valuesFrom value at commas',
    cronFrom('0 4,16 * * *', { literal: true }),
    ['flux-system/job 04:00'],
  ],
  ['strips the quotes around a value', cronFrom('"0 4 * * *"'), ['flux-system/job 04:00']],
  ["replaces the chart's values with valuesFiles", withValuesFiles('other.yaml'), ['flux-system/job 08:00']],
  [
    "keeps the chart's values if they are listed",
    withValuesFiles('chart/values.yaml', 'other.yaml'),
    ['flux-system/job 01:00'],
  ],
  [
    'cannot build a kustomization that .sourceignore leaves out',
    {
      ...APP,
      'app/kustomization.yaml': 'resources: [job.yaml]',
      '.sourceignore': '/*\n!/cluster',
      ...cluster(flux('app')),
    },
    ['build-failed'],
  ],
  [
    'replaces the prefix of a kustomization',
    {
      ...APP,
      'app/kustomization.yaml': 'namePrefix: a-\nresources: [job.yaml]',
      ...cluster(flux('app', { namePrefix: 'b-' })),
    },
    ['default/b-job 01:00'],
  ],
  ['accepts an empty directory', { 'app/README.md': '', ...cluster(flux('app')) }, []],
  [
    'obeys .sourceignore',
    { ...APP, 'app/old.yaml': 'no: manifest', '.sourceignore': 'old.yaml', ...cluster(flux('app')) },
    ['default/job 01:00'],
  ],
  [
    'includes a path below an ignored directory',
    { 'k/app/job.yaml': JOB, '.sourceignore': '/*\n!/k/app/\n', ...cluster(flux('app', { path: 'k/app' })) },
    ['default/job 01:00'],
  ],
  [
    'fails on a missing component',
    { ...APP, ...cluster(flux('app', { components: ['../x'] })) },
    ['build-failed'],
  ],
  [
    'can ignore a missing component',
    { ...APP, ...cluster(flux('app', { components: ['../x'], ignoreMissingComponents: true })) },
    ['default/job 01:00'],
  ],
  [
    'starts at the bootstrapped directory only',
    { ...APP, ...cluster(flux('flux-system', { path: 'cluster' })), 'attic/x/ks.yaml': flux('app') },
    [],
  ],
  [
    'starts at the sync path of a FluxInstance',
    {
      ...APP,
      'other/job.yaml': JOB,
      'i.yaml': manifest('fluxcd.controlplane.io/v1', 'FluxInstance', 'flux', {
        spec: { sync: { path: 'app' } },
      }),
    },
    ['default/job 01:00'],
  ],
  [
    'substitutes from a ConfigMap of a sibling Kustomization',
    {
      ...VARIABLE_APP,
      'config/vars.yaml': data('ConfigMap', { HOUR: '5' }),
      ...cluster(flux('app', from('ConfigMap')), flux('config')),
    },
    ['default/job 05:00'],
  ],
  [
    'does not trust a default next to an absent Secret',
    { ...VARIABLE_APP, ...cluster(flux('app', from('Secret'))) },
    ['unknown-variable'],
  ],
  [
    'trusts a default if the Secret has only other keys',
    { ...VARIABLE_APP, ...cluster(flux('app', from('Secret')), data('Secret', { OTHER: 'eA==' })) },
    ['default/job 02:00'],
  ],
  [
    'lets inline variables win',
    { ...VARIABLE_APP, ...cluster(flux('app', from('Secret', { substitute: { HOUR: '6' } }))) },
    ['default/job 06:00'],
  ],
  [
    'lists a schedule whose pod uses a Secret value',
    {
      'app/job.yaml': JOB.replace('registry.example', '${REGISTRY}'),
      ...cluster(flux('app', from('Secret'))),
    },
    ['default/job 01:00'],
  ],
  [
    'does not list a schedule whose inherited zone is unknown',
    {
      'app/k.yaml':
        kopiur('Repository', { scheduleDefaults: { timezone: '${TZ}' } }) +
        kopiur('SnapshotPolicy', { repository: { name: 'k' } }) +
        kopiur('SnapshotSchedule', { policyRef: { name: 'k' }, schedule: { cron: '0 1 * * *' } }),
      ...cluster(flux('app', from('Secret'))),
    },
    Array(3).fill('unknown-variable'),
  ],
  [
    'does not read the path of another source',
    {
      ...APP,
      'index/ks.yaml': flux('app', { sourceRef: { kind: 'GitRepository', name: 'vendor' } }),
      ...cluster(flux('index')),
    },
    ['other-repository'],
  ],
  [
    'follows an ArtifactGenerator',
    {
      ...APP,
      ...cluster(
        flux('a', { path: './x', sourceRef: { kind: 'ExternalArtifact', name: 'a' } }),
        manifest('source.extensions.fluxcd.io/v1beta1', 'ArtifactGenerator', 'g', {
          spec: {
            sources: [{ alias: 'r', ...SOURCE }],
            artifacts: [{ name: 'a', copy: [{ from: '@r/app/**', to: '@artifact/x/' }] }],
          },
        }),
      ),
    },
    ['default/job 01:00'],
  ],
  [
    'merges the values of a HelmRelease',
    {
      ...CHART,
      ...cluster(
        data('ConfigMap', { 'values.yaml': 'hour: 3\nminute: 3', m: '7' }),
        release('r', {
          ...LOCAL_CHART,
          targetNamespace: 't',
          values: { hour: 4, minute: 4 },
          valuesFrom: [
            { kind: 'ConfigMap', name: 'vars' },
            { kind: 'ConfigMap', name: 'vars', valuesKey: 'm', targetPath: 'minute' },
          ],
        }),
      ),
    },
    ['t/t-r 04:07'],
  ],
  [
    'runs post-renderers',
    {
      ...CHART,
      ...cluster(release('r', { ...LOCAL_CHART, postRenderers: [{ kustomize: { patches: [MOVE] } }] })),
    },
    ['flux-system/r 09:00'],
  ],
  [
    'does not guess values from a Secret',
    { ...CHART, ...cluster(release('r', { ...LOCAL_CHART, valuesFrom: [{ kind: 'Secret', name: 's' }] })) },
    ['unknown-values'],
  ],
];

const NESTED = { ...APP, 'app/a/b/deep.yaml': cronJob('deep', '0 2 * * *') };
const LIST = { list: { elements: [{ env: 'a' }, { env: 'b' }] } };
const PATCHED = {
  ...APP,
  'app/kustomization.yaml': JSON.stringify({ resources: ['job.yaml'], patches: [MOVE] }),
};
const goTemplate = (namespace: string, goTemplateOptions: string[] = []): Files =>
  applicationSet({ list: { elements: [{ team: 'Big_Shop' }] } }, 'app', namespace, {
    goTemplate: true,
    goTemplateOptions,
  });

const ARGO: readonly Case[] = [
  ...(
    [
      [{ include: '**/*.yaml' }, ['apps/deep 02:00']],
      [{ exclude: '**/job.yaml', include: 'job.yaml' }, ['apps/job 01:00']],
      [{ include: '{job.yaml}' }, ['apps/job 01:00']],
      [{ include: './job.yaml' }, []],
    ] as const
  ).map(
    ([globs, found]): Case => [
      `selects files with ${JSON.stringify(globs)}`,
      { ...NESTED, ...cluster(argo('a', { path: 'app', directory: { recurse: true, ...globs } })) },
      found,
    ],
  ),
  [
    'ignores options that are all empty',
    {
      ...PATCHED,
      ...cluster(
        argo('a', { path: 'app', directory: { recurse: false, jsonnet: {} }, helm: { valueFiles: [] } }),
      ),
    },
    ['apps/job 09:00'],
  ],
  [
    'prefers a kustomization to a chart',
    { ...PATCHED, 'app/Chart.yaml': CHART['chart/Chart.yaml'], ...cluster(argo('a', { path: 'app' })) },
    ['apps/job 09:00'],
  ],
  [
    'takes an object from the last source that has it',
    {
      ...APP,
      'late/job.yaml': cronJob('job', '0 6 * * *'),
      ...cluster(argo('a', {}, { sources: ['app', 'late'].map((path) => ({ repoURL: REPO_URL, path })) })),
    },
    ['apps/job 06:00'],
  ],
  [
    'reads an OCI source as a chart',
    cluster(
      argo('a', { repoURL: 'oci://charts.example.invalid/team/report', path: '.', targetRevision: '1.0.0' }),
    ),
    ['remote-chart'],
  ],
  ['supports the template function normalize', goTemplate('{{ .team | normalize }}'), ['big-shop/job 01:00']],
  ['lets default fill in a missing key', goTemplate('{{ .name | default "x" }}'), ['x/job 01:00']],
  [
    'fails on a missing key with missingkey=error',
    goTemplate('{{ .name | default "x" }}', ['missingkey=error']),
    // Nothing deploys the directory, so its manifests are read as they are.
    ['default/job 01:00', 'build-failed'],
  ],
  [
    'allows a key guarded by hasKey with missingkey=error',
    goTemplate('{{ if hasKey . "name" }}{{ .name }}{{ else }}x{{ end }}', ['missingkey=error']),
    ['x/job 01:00'],
  ],
  [
    'gives a fallback overlay the destination namespace',
    {
      ...applicationSet({ clusters: {} }, 'app/{{name}}', 'fixed'),
      'app/a/kustomization.yaml': 'resources: [../job.yaml]',
    },
    ['fixed/job 01:00', 'generator'],
  ],
  [
    'does not guess a templated destination namespace',
    {
      ...applicationSet({ clusters: {} }, 'app', '{{name}}'),
      'app/kustomization.yaml': 'resources: [job.yaml]',
    },
    ['unknown-variable', 'generator'],
  ],
  [
    'reports a missing directory',
    { ...APP, ...cluster(argo('a', { path: 'app' }), argo('b', { path: 'gone' })) },
    ['apps/job 01:00', 'missing-path'],
  ],
  ['does not recurse by default', { ...NESTED, ...cluster(argo('a', { path: 'app' })) }, ['apps/job 01:00']],
  [
    'lets exclude win over include',
    {
      ...NESTED,
      ...cluster(
        argo('a', { path: 'app', directory: { recurse: true, include: '{*.yaml,*.yml}', exclude: 'job.*' } }),
      ),
    },
    ['apps/deep 02:00'],
  ],
  [
    'follows an app of apps once',
    { ...APP, 'a/child.yaml': argo('child', { path: 'app' }), 'z/z/top.yaml': argo('top', { path: 'a' }) },
    ['apps/job 01:00'],
  ],
  [
    'terminates if an Application manages itself',
    { ...APP, ...cluster(argo('self', { path: 'cluster' }), argo('a', { path: 'app' })) },
    ['apps/job 01:00'],
  ],
  [
    'applies the kustomize options of an Application',
    {
      ...APP,
      'app/kustomization.yaml': 'resources: [job.yaml]',
      ...cluster(
        argo('a', { path: 'app', kustomize: { namespace: 'k', patches: [MOVE], images: ['a=b:1'] } }),
      ),
    },
    ['k/job 09:00'],
  ],
  [
    'replaces values with valuesObject, and lets parameters win',
    {
      ...CHART,
      ...cluster(
        argo('a', {
          path: 'chart',
          helm: {
            values: 'minute: 5',
            valuesObject: { hour: 2 },
            parameters: [{ name: 'hour', value: '3' }],
          },
        }),
      ),
    },
    ['apps/a 03:00'],
  ],
  [
    'reads values from another source',
    {
      ...CHART,
      'v.yaml': 'hour: 8',
      ...cluster(
        argo(
          'a',
          {},
          {
            sources: [
              { repoURL: REPO_URL, path: 'chart', helm: { valueFiles: ['$v/v.yaml'] } },
              { repoURL: REPO_URL, ref: 'v' },
            ],
          },
        ),
      ),
    },
    ['apps/a 08:00'],
  ],
  [
    'renders local dependencies without the remote ones',
    {
      ...CHART,
      'top/Chart.yaml':
        'apiVersion: v2\nname: top\nversion: 1.0.0\ndependencies: [{name: chart, version: 1.0.0, repository: "file://../chart"}, {name: x, version: 1.0.0, repository: "oci://example.invalid"}]',
      ...cluster(argo('a', { path: 'top' })),
    },
    ['apps/a 01:00', 'remote-chart'],
  ],
  [
    'does not read a tagged revision from the working tree',
    { ...APP, ...cluster(argo('a', { path: 'app' }), argo('b', { path: 'app', targetRevision: 'v1' })) },
    ['apps/job 01:00', 'other-repository'],
  ],
  [
    'keeps destination clusters apart',
    {
      ...APP,
      ...cluster(...['x', 'y1'].map((name) => argo(name, { path: 'app' }, { destination: { name } }))),
    },
    ['default/job 01:00', 'default/job 01:00'],
  ],
  [
    'renders an app-of-apps chart per environment',
    {
      ...CHART,
      'top/Chart.yaml': CHART['chart/Chart.yaml'] ?? '',
      'top/values-a.yaml': 'env: a',
      'top/values-b.yaml': 'env: b',
      'top/templates/app.yaml': argo('{{ .Values.env }}', { path: 'chart' }),
    },
    ['apps/a 01:00', 'apps/b 01:00'],
  ],
  [
    'expands a list generator with a selector',
    applicationSet({ ...LIST, selector: { matchLabels: { env: 'b' } } }, 'app', '{{env}}'),
    ['b/job 01:00'],
  ],
  [
    'expands a matrix generator',
    applicationSet(
      { matrix: { generators: [LIST, { git: { repoURL: REPO_URL, directories: [{ path: 'ap*' }] } }] } },
      '{{path}}',
      '{{env}}-{{path[0]}}',
    ),
    ['a-app/job 01:00', 'b-app/job 01:00'],
  ],
  [
    'expands a merge generator',
    applicationSet(
      {
        merge: {
          mergeKeys: ['env'],
          generators: [
            { list: { elements: [{ env: 'a', to: 'x' }] } },
            { list: { elements: [{ env: 'a', to: 'z' }] } },
          ],
        },
      },
      'app',
      '{{to}}',
    ),
    ['z/job 01:00'],
  ],
  [
    'evaluates Go templates over Git files',
    {
      ...applicationSet(
        { git: { repoURL: REPO_URL, files: [{ path: 'envs/**/c.json' }] } },
        'app',
        '{{ .team | lower }}-{{ index .path.segments 1 }}',
        { goTemplate: true },
      ),
      'envs/eu/c.json': '{"team": "RED"}',
    },
    ['red-eu/job 01:00'],
  ],
  [
    'falls back to overlays for a cluster generator',
    {
      ...applicationSet({ clusters: {} }, 'app', '{{name}}'),
      'app/kustomization.yaml': 'namespace: o\nresources: [job.yaml]',
    },
    ['o/job 01:00', 'generator'],
  ],
];

const KUSTOMIZE: readonly Case[] = [
  [
    'builds the rest if a component patches a remote base',
    {
      ...APP,
      'c/p.yaml': cronJob('far', '0 5 * * *'),
      'c/kustomization.yaml': 'kind: Component\npatches: [{path: p.yaml}]',
      'app/kustomization.yaml': 'resources: [job.yaml, "https://example.invalid/a/b"]\ncomponents: [../c]',
    },
    ['default/job 01:00', 'remote-base'],
  ],
  [
    'builds the rest if a patched base is remote',
    {
      ...APP,
      'app/p.yaml': cronJob('far', '0 5 * * *'),
      'app/kustomization.yaml':
        'resources: [job.yaml, "https://example.invalid/a/b"]\npatches: [{path: p.yaml}]',
    },
    ['default/job 01:00', 'remote-base'],
  ],
  [
    'inflates a local chart',
    {
      ...CHART,
      'app/kustomization.yaml':
        'namespace: h\nhelmGlobals: {chartHome: ..}\nhelmCharts: [{name: chart, releaseName: r, valuesInline: {hour: 4}}]',
    },
    ['h/r 04:00'],
  ],
  [
    'passes API versions and the Kubernetes version to a chart',
    {
      ...CHART,
      'chart/templates/job.yaml': cronJob(
        'job',
        '0 {{ if .Capabilities.APIVersions.Has "a.example/v1" }}{{ .Capabilities.KubeVersion.Minor }}{{ end }} * * *',
      ),
      'app/kustomization.yaml':
        'namespace: h\nhelmGlobals: {chartHome: ..}\nhelmCharts: [{name: chart, apiVersions: [a.example/v1], kubeVersion: 1.21.0}]',
    },
    ['h/job 21:00'],
  ],
  [
    'runs built-in transformers',
    {
      ...APP,
      'app/p.yaml': MOVE.patch,
      'app/t.yaml': manifest('builtin', 'PatchTransformer', 't', { path: 'p.yaml', target: MOVE.target }),
      'app/kustomization.yaml': 'bases: [job.yaml]\ntransformers: [t.yaml]',
    },
    ['default/job 09:00'],
  ],
  ['renders a chart that nothing installs', CHART, ['default/chart 01:00']],
];

for (const [tool, cases] of Object.entries({ Flux: FLUX, 'Argo CD': ARGO, kustomize: KUSTOMIZE }))
  it.each(cases)(`${tool}: %s`, async (_, files, want) => {
    const { found, unresolved } = await next(files);
    expect(found, JSON.stringify(unresolved)).toEqual(want);
  });

it('entry points come from --entry or else from the configuration', async () => {
  const files = { ...APP, ...CHART, 'config.yaml': 'repository: {entries: [chart]}' };
  expect((await next(files, '--config', 'config.yaml')).found).toEqual(['default/chart 01:00']);
  expect((await next(files, '--config', 'config.yaml', '--entry', 'app')).found).toEqual([
    'default/job 01:00',
  ]);
  expect((await next(files, '--entry', 'ap')).code).toBe(1);
});

const MONITOR = manifest('monitoring.coreos.com/v1', 'ServiceMonitor', 'm', {});
const MONITOR_CRD = manifest('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'm', {
  spec: { group: 'monitoring.coreos.com', names: { kind: 'ServiceMonitor' }, versions: [{ name: 'v1' }] },
});

it.each([
  ['a CRD', { 'app/m.yaml': MONITOR_CRD }, '{}', '01:00'],
  ['a manifest', { 'app/m.yaml': MONITOR }, '{}', '01:00'],
  ['the configuration', {}, '{apiVersions: [monitoring.coreos.com/v1/ServiceMonitor]}', '01:00'],
  ['its own template only', { 'chart/templates/m.yaml': MONITOR }, '{}', '02:00'],
])(
  'a chart gets the expected Capabilities for an API version found in %s',
  async (_name, files, repository, time) => {
    const hour =
      '{{ .Capabilities.APIVersions.Has "monitoring.coreos.com/v1/ServiceMonitor" | ternary 1 2 }}';
    const all = {
      ...CHART,
      ...cluster(flux('app')),
      ...files,
      'chart/templates/job.yaml': cronJob('job', `0 ${hour} * * *`),
      'app/r.yaml': release('r', LOCAL_CHART),
      'config.yaml': `repository: ${repository}`,
    };
    expect((await next(all, '--config', 'config.yaml')).found).toEqual([`flux-system/job ${time}`]);
  },
);

it.each([
  ['${day}', { postBuild: { substitute: { A: 'b' } } }, ['unset-variable']],
  ['$${day} ${A} ${B:=c}', { postBuild: { substitute: { A: 'b' } } }, []],
  ['${day}', from('Secret'), []],
  ['${day}', {}, []],
])('a script with %s under %j is reported as %j', async (script, spec, reasons) => {
  const job = JOB.replace('task:1"', () => `task:1", command: [sh, -c, "echo ${script}"]`);
  const { found } = await next({ 'app/job.yaml': job, ...cluster(flux('app', spec)) });
  expect(found).toEqual(['default/job 01:00', ...reasons]);
});

it.each([
  ['left out', []],
  [
    'needed by a patch',
    [
      {
        patch: manifest('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'm', {
          spec: { scope: 'Cluster' },
        }),
      },
    ],
  ],
])('a large CRD next to a schedule does not break the build when it is %s', async (_, patches) => {
  const files = {
    'kustomization.yaml': JSON.stringify({ resources: ['all.yaml'], patches }),
    'all.yaml': `${MONITOR_CRD}  description: ${'x'.repeat(1_000_000)}\n---\n${JOB}`,
  };
  expect((await next(files)).found).toEqual(['default/job 01:00']);
});

it('validate prints the fix of a repeated warning only once', async () => {
  const manual = (name: string): string => `${cronJob(name, '0 0 31 2 *')}  suspend: true\n`;
  const cwd = await temporaryFolder({
    'a.yaml': manual('a'),
    'b.yaml': manual('b'),
  });
  const { stdout } = await runMinutehand(['validate', '--repo', '.'], { cwd });
  expect([stdout.match(/NeverFires/g)?.length, stdout.match(/fix:/g)?.length]).toEqual([2, 1]);
});

it.each([...RELEASE_CASES, ...KUSTOMIZE_CASES])('Helm value precedence in %s', async (_name, files) => {
  expect((await next(files)).found).toEqual([expect.stringMatching(/\/r 07:00$/)]);
});
