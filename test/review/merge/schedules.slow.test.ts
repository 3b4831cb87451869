import { expect, it } from 'vitest';
import { stringify } from 'yaml';
import {
  argo,
  CHART,
  diff,
  type Files,
  flux,
  manifest,
  next,
  REPO_URL,
  release,
  SOURCE,
} from '#test/review/repository/support.ts';
import { cronJob } from '#test/support/repository-files.ts';

const JOB = cronJob('job', '0 1 * * *');
const annotated = (annotations: object): string =>
  JOB.replace('metadata:', `metadata:\n  annotations: ${JSON.stringify(annotations)}`);
const PRUNING = { syncPolicy: { automated: { prune: true, allowEmpty: true } } };
const FINALIZER = 'metadata:\n  finalizers: [resources-finalizer.argocd.argoproj.io]';

/** An entry point deploys `index`, which deploys `app`, which deploys the CronJob. */
const viaFlux = (app: object, index: object = {}): Files => ({
  'cluster/ks.yaml': flux('index', index),
  'index/app.yaml': flux('app', app),
  'app/job.yaml': JOB,
});
const viaArgo = (app: object, index: object = PRUNING, metadata = 'metadata:'): Files => ({
  'cluster/root.yaml': argo('index', { path: 'index' }, index),
  'index/app.yaml': argo('app', { path: 'app' }, app).replace('metadata:', metadata),
  'app/job.yaml': JOB,
});
const viaChart = (chart: object, spec: object = {}): Files => ({
  ...CHART,
  'cluster/ks.yaml': flux('index'),
  'index/r.yaml': release('job', {
    chart: { spec: { chart: './chart', sourceRef: SOURCE, ...chart } },
    ...spec,
  }),
});

const viaSet = (names: readonly string[]): Files => ({
  'cluster/root.yaml': argo('index', { path: 'index' }, PRUNING),
  'index/set.yaml': manifest('argoproj.io/v1alpha1', 'ApplicationSet', 'set', {
    spec: {
      syncPolicy: { applicationsSync: 'create-update' },
      generators: [{ list: { elements: ['empty', ...names].map((name) => ({ name })) } }],
      template: {
        metadata: { name: '{{name}}' },
        spec: { source: { repoURL: REPO_URL, path: '{{name}}' }, destination: { namespace: 'apps' } },
      },
    },
  }),
  'app/job.yaml': JOB,
  'empty/nothing.yaml': '',
});
const skipping = (name: string, value: string): readonly [Files, Files] => {
  const text = annotated({ [`kustomize.toolkit.fluxcd.io/${name}`]: value });
  return [
    { ...viaFlux({}), 'app/job.yaml': text },
    { 'app/job.yaml': text.replace('0 1 * * *', '0 0 * * *') },
  ];
};

const NO_JOB = { 'app/job.yaml': '' };
const NO_APP = { 'index/app.yaml': '' };
const MOVED = { 'app/job.yaml': cronJob('job', '0 0 * * *') };
const CHART_EDIT = { 'chart/values.yaml': 'minute: 0\nhour: 0\n' };

it.each<readonly [string, Files, Files, reason: string | undefined, firingsAfter: number, guards: string]>([
  ['Flux prunes', viaFlux({ prune: true }), NO_JOB, undefined, 0, 'stops'],
  ['Flux does not prune', viaFlux({ prune: false }), NO_JOB, 'not-pruned', 7, ''],
  [
    'pruning is turned on in the same change',
    viaFlux({ prune: false }),
    { ...viaFlux({ prune: true }), ...NO_JOB },
    undefined,
    0,
    'stops',
  ],
  ['a deleted Kustomization does not prune', viaFlux({ prune: false }), NO_APP, 'not-pruned', 7, ''],
  [
    'a deleted Kustomization has deletionPolicy: Delete',
    viaFlux({ prune: false, deletionPolicy: 'Delete' }),
    NO_APP,
    undefined,
    0,
    'stops',
  ],
  [
    'a deleted Kustomization has deletionPolicy: Orphan',
    viaFlux({ prune: true, deletionPolicy: 'Orphan' }),
    NO_APP,
    'not-pruned',
    7,
    '',
  ],
  [
    'a Kustomization is deleted while suspended',
    viaFlux({ prune: true, suspend: true }),
    NO_APP,
    'not-pruned',
    7,
    '',
  ],
  [
    'the parent Kustomization does not prune',
    viaFlux({ prune: true }, { prune: false }),
    NO_APP,
    'not-pruned',
    7,
    '',
  ],
  [
    'an annotation disables pruning',
    {
      ...viaFlux({ prune: true }),
      'app/job.yaml': annotated({ 'kustomize.toolkit.fluxcd.io/prune': 'disabled' }),
    },
    NO_JOB,
    'not-pruned',
    7,
    '',
  ],
  [
    'Helm keeps it',
    { ...viaChart({}), 'chart/templates/job.yaml': annotated({ 'helm.sh/resource-policy': 'keep' }) },
    { 'index/r.yaml': '' },
    'not-pruned',
    7,
    '',
  ],
  [
    'pruning is turned off in the same change',
    viaFlux({}),
    { ...viaFlux({ prune: false }), ...NO_JOB },
    undefined,
    0,
    'stops',
  ],
  [
    'it is a hook of a Helm chart',
    { ...viaChart({}), 'chart/templates/job.yaml': annotated({ 'helm.sh/hook': 'post-install' }) },
    { 'index/r.yaml': '' },
    'not-pruned',
    7,
    '',
  ],
  [
    'the Application has the sync option Prune=false',
    viaArgo({ syncPolicy: { ...PRUNING.syncPolicy, syncOptions: ['Prune=false'] } }),
    NO_JOB,
    'not-pruned',
    7,
    '',
  ],
  [
    'its Application is deleted and it has the Helm resource policy keep',
    { ...viaArgo({}, PRUNING, FINALIZER), 'app/job.yaml': annotated({ 'helm.sh/resource-policy': 'keep' }) },
    NO_APP,
    'not-pruned',
    7,
    '',
  ],
  ['its ApplicationSet only creates and updates', viaSet(['app']), viaSet([]), 'not-pruned', 7, ''],
  ['Argo CD prunes', viaArgo(PRUNING), NO_JOB, undefined, 0, 'stops'],
  [
    'Argo CD syncs without pruning',
    viaArgo({ syncPolicy: { automated: {} } }),
    NO_JOB,
    'awaits-prune',
    7,
    'stops',
  ],
  [
    'a sync option disables pruning',
    { ...viaArgo(PRUNING), 'app/job.yaml': annotated({ 'argocd.argoproj.io/sync-options': 'Prune=false' }) },
    NO_JOB,
    'not-pruned',
    7,
    '',
  ],
  ['a deleted Application has no finalizer', viaArgo(PRUNING), NO_APP, 'not-pruned', 7, ''],
  ['a deleted Application has the finalizer', viaArgo({}, PRUNING, FINALIZER), NO_APP, undefined, 0, 'stops'],
])(
  'diff predicts whether a schedule removed from Git stops when %s',
  async (_, base, edits, reason, firingsAfter, guards) => {
    const result = await diff(base, edits);
    expect([result.found, result.schedules[0]?.undeployed?.reason]).toEqual([['removed job'], reason]);
    expect([result.totals.firingsAfter, result.guards.join()]).toEqual([firingsAfter, guards]);
  },
);

it('diff counts the firings of a renamed schedule twice if Flux does not prune', async () => {
  const { totals } = await diff(viaFlux({ prune: false }), { 'app/job.yaml': cronJob('new', '0 1 * * *') });
  expect(totals).toMatchObject({ added: 1, removed: 1, firingsBefore: 7, firingsAfter: 14 });
});

const MOVE = {
  patches: [
    {
      target: { kind: 'CronJob' },
      patch: stringify([{ op: 'add', path: '/spec/schedule', value: '0 0 * * *' }]),
    },
  ],
  targetNamespace: 'default',
};

it.each<readonly [string, Files, Files, reason: string | undefined, firesNow: number]>([
  ['its Kustomization is suspended', viaFlux({ suspend: true }), MOVED, 'suspended', 0],
  [
    'its Kustomization is resumed with it',
    viaFlux({ suspend: true }),
    { ...viaFlux({}), ...MOVED },
    undefined,
    1,
  ],
  ['only the parent Kustomization is suspended', viaFlux({}, { suspend: true }), MOVED, undefined, 1],
  [
    'the edit is a patch that the suspended parent delivers',
    viaFlux({}, { suspend: true }),
    viaFlux(MOVE, { suspend: true }),
    'suspended',
    0,
  ],
  [
    'its HelmRelease is suspended',
    viaChart({}, { suspend: true }),
    viaChart({}, { suspend: true, values: { hour: 0 } }),
    'suspended',
    0,
  ],
  [
    'its Kustomization is suspended in the same change',
    viaFlux({}),
    { ...viaFlux({ suspend: true }), ...MOVED },
    undefined,
    1,
  ],
  [
    'a dependency is suspended',
    {
      ...viaFlux({ dependsOn: [{ name: 'store' }] }),
      'index/store.yaml': flux('store', { suspend: true }),
      'store/empty.yaml': '',
    },
    MOVED,
    'suspended',
    0,
  ],
  ['it has reconcile: disabled', ...skipping('reconcile', 'disabled'), 'skipped', 0],
  ['it has ssa: IfNotPresent', ...skipping('ssa', 'IfNotPresent'), 'skipped', 0],
  ['it has ssa: Ignore', ...skipping('ssa', 'Ignore'), 'skipped', 0],
  ['it has ssa: Merge', ...skipping('ssa', 'Merge'), undefined, 1],
  [
    'its Kustomization ignores the field',
    viaFlux({ ignore: [{ paths: ['/spec/schedule'] }] }),
    MOVED,
    'skipped',
    0,
  ],
  ['its Application is synced by hand', viaArgo({}), MOVED, 'awaits-sync', 1],
  ['the chart version stays', viaChart({}), CHART_EDIT, 'chart-version', 0],
  [
    'the chart version changes',
    viaChart({}),
    { ...CHART_EDIT, 'chart/Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.1\n' },
    undefined,
    1,
  ],
  ['the chart follows revisions', viaChart({ reconcileStrategy: 'Revision' }), CHART_EDIT, undefined, 1],
  ['only the values change', viaChart({}), viaChart({}, { values: { hour: 0 } }), undefined, 1],
  [
    'the values and the chart change',
    viaChart({}),
    { ...viaChart({}, { values: { minute: '0' } }), ...CHART_EDIT },
    'partly-deployed',
    1,
  ],
])(
  'diff predicts whether an edit to a schedule is deployed when %s',
  async (_, base, edits, reason, firesNow) => {
    const { found, schedules, totals } = await diff(base, edits);
    expect([found, schedules[0]?.undeployed?.reason, totals.firesNow]).toEqual([
      ['changed job'],
      reason,
      firesNow,
    ]);
  },
);

it.each<readonly [string, object, string]>([
  ['a schedule without a namespace', { patches: [] }, 'Flux rejects an object without a namespace'],
  ['components that are no list', { components: '../backup' }, 'spec.components must be a list'],
  [
    'variables that are no map',
    { postBuild: { substitute: ['A=b'] } },
    'spec.postBuild.substitute must be a map',
  ],
])('reports %s as a failed build', async (_, spec, message) => {
  const { schedules, unresolved } = await next(viaFlux(spec));
  expect([schedules, unresolved]).toMatchObject([
    [],
    [{ reason: 'build-failed', message: expect.stringContaining(message) }],
  ]);
});

const waitsFor = (name: string, index: object = {}): Files => ({
  ...viaFlux({ dependsOn: [{ name }] }, { prune: true, ...index }),
  'index/store.yaml': flux('store'),
  'store/empty.yaml': '',
});
const SET = manifest('fluxcd.controlplane.io/v1', 'ResourceSet', 'set', {
  spec: { inputsFrom: [{ name: 'pull-requests' }] },
});
const NO_STORE = { 'index/store.yaml': '' };

it.each<readonly [string, Files, Files, findings: string[], guards: string]>([
  ['is removed', waitsFor('store'), NO_STORE, ['error'], 'invalid'],
  ['is removed with its dependent', waitsFor('store'), { ...NO_STORE, ...NO_APP }, [], 'stops'],
  ['is never pruned', waitsFor('store', { prune: false }), NO_STORE, [], ''],
  [
    'is misspelled next to a ResourceSet',
    { ...waitsFor('store'), 'store/empty.yaml': SET },
    viaFlux({ dependsOn: [{ name: 'stroe' }] }, { prune: true }),
    ['error'],
    'invalid',
  ],
  ['is misspelled', waitsFor('store'), waitsFor('stor'), ['error'], 'invalid'],
  [
    'may come from a ResourceSet',
    {
      ...waitsFor('store'),
      'store/empty.yaml': SET,
    },
    viaFlux({ dependsOn: [{ name: 'new' }] }, { prune: true }),
    ['warning'],
    '',
  ],
  [
    'is a misspelled source',
    viaFlux({}),
    viaFlux({ sourceRef: { ...SOURCE, name: 'flux-sytem' } }),
    ['error'],
    'invalid,unresolved',
  ],
  ['was always outside of the repository', waitsFor('outside'), MOVED, [], ''],
])('diff gives the expected findings when a Flux dependency %s', async (_, base, edits, findings, guards) => {
  const result = await diff(base, edits);
  const reported = result.broken.filter(({ what }) =>
    what.includes('Flux does not apply Kustomization flux-system/app'),
  );
  expect([reported.map(({ severity }) => severity), result.guards.join()]).toEqual([findings, guards]);
});

it('diff prints a build warning only for the change that causes it', async () => {
  const base = viaArgo(PRUNING);
  const broken = { 'index/other.yaml': argo('other', { path: 'absent' }) };
  expect((await diff(base, broken)).stderr).toContain('absent');
  expect((await diff({ ...base, ...broken }, MOVED)).stderr).not.toContain('absent');
});
