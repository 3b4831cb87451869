import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import {
  argo,
  CHART,
  diff,
  type Files,
  flux,
  NOW,
  release,
  SOURCE,
} from '#test/review/repository/support.ts';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const object = (apiVersion: string, kind: string, name: string, rest: object = {}, metadata: object = {}) =>
  `---\n${stringify({ apiVersion, kind, metadata: { name, namespace: 'default', ...metadata }, ...rest })}`;
const STORAGE = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
const claim = (metadata: object = {}) =>
  object('v1', 'PersistentVolumeClaim', 'data', { spec: STORAGE }, metadata);
const configMap = (data: object, metadata: object = {}) =>
  object('v1', 'ConfigMap', 'vars', { data }, metadata);
const variables = (data: object) => configMap(data, { namespace: 'flux-system' });
const job = (image: string, more: object = {}) =>
  object('batch/v1', 'Job', 'migrate', {
    spec: { ...more, template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image }] } } },
  });
const statefulSet = (more: object = {}) =>
  object('apps/v1', 'StatefulSet', 'db', {
    spec: {
      ...more,
      selector: { matchLabels: { app: 'db' } },
      template: { metadata: { labels: { app: 'db' } }, spec: { containers: [{ name: 'db', image: 'db' }] } },
      volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: STORAGE }],
    },
  });
const BACKUP = object('volsync.backube/v1alpha1', 'ReplicationSource', 'data', {
  spec: { sourcePVC: 'data', trigger: { schedule: '0 2 * * *' }, restic: { repository: 'restic' } },
});
const remoteChart = (values: object) =>
  release('wiki', {
    chart: { spec: { chart: 'wiki', sourceRef: { kind: 'HelmRepository', name: 'charts' } } },
    values,
  });

const localChart = (name: string) =>
  release(name, { chart: { spec: { chart: 'chart', sourceRef: SOURCE } } });

const JOB = cronJob('job', '0 1 * * *');
const EDIT = { 'app/job.yaml': cronJob('job', '0 0 * * *') };
const app = (spec: object = {}, name = 'app'): Files => ({
  'index/app.yaml': flux(name, { path: 'app', ...spec }),
});
const repository = (files: Files, spec: object = {}): Files => ({
  'cluster/ks.yaml': flux('index'),
  ...app(spec),
  'app/job.yaml': JOB,
  ...files,
});
const RENAME = app({}, 'shop');
const recommended = (base: Files, edits: Files, ...flags: string[]) =>
  diff(base, edits, '--fail-on', 'recommended', ...flags);

test.each<readonly [string, Files, Files, effect: string | undefined]>([
  ['a Kustomization with a claim is renamed', repository({ 'app/data.yaml': claim() }), RENAME, 'loses-data'],
  [
    'it is renamed after prune: false',
    repository({ 'app/data.yaml': claim() }, { prune: false }),
    RENAME,
    undefined,
  ],
  [
    'its claim is exempt from backups',
    repository({ 'app/data.yaml': claim({ annotations: { 'minutehand.dev/backup': 'exempt' } }) }),
    RENAME,
    undefined,
  ],
  [
    'it has a StatefulSet, whose claims outlive it',
    repository({ 'app/db.yaml': statefulSet() }),
    RENAME,
    undefined,
  ],
  [
    'its StatefulSet deletes its claims',
    repository({
      'app/db.yaml': statefulSet({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } }),
    }),
    RENAME,
    'loses-data',
  ],
  [
    'it has an unrendered chart with storage',
    repository({ 'app/wiki.yaml': remoteChart({ persistence: { size: '1Gi' } }) }),
    RENAME,
    'loses-data',
  ],
  [
    'that chart retains its claim',
    repository({ 'app/wiki.yaml': remoteChart({ persistence: { size: '1Gi', retain: true } }) }),
    RENAME,
    undefined,
  ],
  [
    'a claim is removed from Git',
    repository({ 'app/data.yaml': claim() }),
    { 'app/data.yaml': '' },
    'deletes-data',
  ],
  [
    'its line leaves the kustomization, and its file stays',
    repository({ 'app/data.yaml': claim(), 'app/kustomization.yaml': 'resources: [job.yaml, data.yaml]' }),
    { 'app/kustomization.yaml': 'resources: [job.yaml]' },
    'deletes-data',
  ],
  [
    'a release is renamed whose chart names its claim after it',
    repository({
      ...CHART,
      'chart/templates/data.yaml': claim({ name: '{{ .Release.Name }}' }),
      'app/r.yaml': localChart('old'),
    }),
    { 'app/r.yaml': localChart('new') },
    'deletes-data',
  ],
  [
    'Argo CD prunes a removed claim only in a manual sync',
    {
      'root.yaml': argo('app', { path: 'app' }, { syncPolicy: {} }),
      'app/job.yaml': JOB,
      'app/data.yaml': claim(),
    },
    { 'app/data.yaml': '' },
    'deletes-data',
  ],
  [
    'a claim moves into a component that the same commit adds to the Kustomization',
    repository({ 'app/data.yaml': claim() }),
    {
      ...app({ components: ['../storage'] }),
      'app/data.yaml': '',
      'storage/data.yaml': claim(),
      'storage/kustomization.yaml':
        'apiVersion: kustomize.config.k8s.io/v1alpha1\nkind: Component\nresources: [data.yaml]',
    },
    'loses-data',
  ],
  [
    'a claim moves to another namespace',
    repository({ 'app/data.yaml': claim() }),
    app({ targetNamespace: 'kube-public' }),
    'loses-data',
  ],
])(
  'loses-data matches data that Git still declares, and deletes-data other data: %s',
  async (_, base, edits, effect) => {
    const { deletions = [], guards } = await recommended(base, edits);
    const effects = deletions.map((one) => one.effect).filter((one) => one !== 'resets-schedule');
    const expected = effect ? [effect] : [];
    expect([effects, guards.filter((name) => name.endsWith('-data'))]).toEqual([expected, expected]);
  },
);

test('a re-created claim with a retained volume matches loses-data only if that guard is named', async () => {
  const volume = object(
    'v1',
    'PersistentVolume',
    'disk',
    { spec: { claimRef: { namespace: 'default', name: 'data' } } },
    { namespace: undefined },
  );
  const base = repository({ 'app/data.yaml': claim(), 'index/volume.yaml': volume });
  const cwd = await temporaryFolder({
    ...inDirectory('old', base),
    ...inDirectory('new', { ...base, ...RENAME }),
  });
  const codeWith = async (guard: string) =>
    (await runMinutehand(['diff', '--repo', 'new', '--base', 'old', '--fail-on', guard, ...NOW], { cwd }))
      .code;
  expect([await codeWith('recommended'), await codeWith('loses-data')]).toEqual([0, 3]);
});

test('a claim whose directory becomes the base of two overlays is not deleted', async () => {
  const base = { 'app/data.yaml': claim(), 'app/kustomization.yaml': 'resources: [data.yaml]' };
  const overlay = (name: string): Files => ({
    [`${name}/kustomization.yaml`]: `namespace: ${name}\nresources: [../app]`,
  });
  expect((await recommended(base, { ...overlay('prod'), ...overlay('stage') })).guards).toEqual([]);
});

test('the report of a renamed Kustomization names the backup and the safe order of commits', async () => {
  const base = repository({ 'app/data.yaml': claim() + BACKUP });
  const cwd = await temporaryFolder({
    ...inDirectory('old', base),
    ...inDirectory('new', { ...base, ...RENAME }),
  });
  const run = (...flags: string[]) =>
    runMinutehand(['diff', '--repo', 'new', '--base', 'old', '--fail-on', 'loses-data', ...NOW, ...flags], {
      cwd,
    });
  const { code, stdout } = await run('-o', 'markdown');
  expect(code).toBe(3);
  expect(stdout).toContain('## Check failed: 1 volume or database loses its data');
  expect(stdout).toContain('its backup: ReplicationSource default/data');
  expect(stdout).toContain(
    'first merge a separate change to set prune: false on Kustomization flux-system/app, and',
  );
  expect((await run('--acknowledge', 'loses-data=default/data')).code).toBe(0);
});

test('the advice for a renamed Application with its own Namespace makes the rename pass', async () => {
  const spec = {
    syncPolicy: { automated: { prune: true } },
    ignoreDifferences: [{ kind: 'PersistentVolumeClaim', jsonPointers: ['/spec/volumeName'] }],
  };
  const index = (name: string, finalizers: string) => ({
    'index/app.yaml': argo(name, { path: 'app' }, spec).replace(
      'metadata:',
      `metadata:\n  finalizers: [${finalizers}]`,
    ),
  });
  const FINALIZER = 'resources-finalizer.argocd.argoproj.io';
  const base = {
    'root.yaml': argo('index', { path: 'index' }, spec),
    'app/all.yaml': object('v1', 'Namespace', 'shop') + claim({ namespace: 'shop' }),
  };
  const unsafe = await recommended({ ...base, ...index('app', FINALIZER) }, index('shop', FINALIZER));
  expect(unsafe.deletions).toMatchObject([
    {
      message: expect.stringContaining('and created again'),
      fix: expect.stringContaining(
        `to remove the finalizer ${FINALIZER} from Application flux-system/app, and merge`,
      ),
    },
  ]);
  expect((await recommended({ ...base, ...index('app', '') }, index('shop', FINALIZER))).guards).toEqual([]);
});

test('a schedule that is edited and re-created has no run on merge', async () => {
  const { totals, deletions } = await recommended(repository({}), { ...RENAME, ...EDIT });
  expect([totals.firesNow, deletions]).toMatchObject([0, [{ effect: 'resets-schedule', certain: true }]]);
});

const withCron = (schedule: string): Files => ({ 'app/wiki.yaml': remoteChart({ cronjob: { schedule } }) });

test.each<readonly [string, Files, guards: string, matches: boolean]>([
  ['a new unrendered release', {}, 'recommended', false],
  ['a new unrendered release', {}, 'recommended,unresolved-schedule', true],
  ['an existing unrendered release', withCron('0 1 * * *'), 'recommended', false],
  ['an existing unrendered release', withCron('0 1 * * *'), 'recommended,unresolved-schedule', true],
])(
  'a valid cron expression in %s matches unresolved-schedule only if the guard is named',
  async (_, base, guards, matches) => {
    const cwd = await temporaryFolder({
      ...inDirectory('old', repository(base)),
      ...inDirectory('new', repository(withCron('0 2 * * *'))),
    });
    const { stdout } = await runMinutehand(
      ['diff', '--repo', 'new', '--base', 'old', '--fail-on', guards, '-o', 'json', ...NOW],
      { cwd },
    );
    const { unresolved, tripped } = JSON.parse(stdout);
    expect(unresolved).toMatchObject([{ touchesSchedule: true }]);
    expect(tripped.some(({ guard }) => guard === 'unresolved-schedule')).toBe(matches);
  },
);

const READS = { postBuild: { substituteFrom: [{ kind: 'ConfigMap', name: 'vars' }] } };
const SUBSTITUTES = { postBuild: { substitute: { A: 'a' } } };
// biome-ignore lint/suspicious/noTemplateCurlyInString: a shell variable
const SCRIPT = { 'app/script.yaml': configMap({ run: 'echo ${TARGET}' }) };
const other = (spec: object): Files => ({ 'index/other.yaml': flux('other', spec), 'other/empty.yaml': '' });

test.each<readonly [string, Files, Files, message: string]>([
  ['a new Kustomization has no prune', repository({}), other({ prune: undefined }), 'spec.prune: Required'],
  ['it has no interval', repository({}), other({ interval: undefined }), 'spec.interval: Required'],
  ['it has interval: 1d', repository({}), other({ interval: '1d' }), 'must be a duration'],
  ['it has dependOn', repository({}), other({ dependOn: [] }), 'did you mean dependsOn?'],
  [
    'a variable is a number',
    repository({}),
    app({ postBuild: { substitute: { HOUR: 5 } } }),
    'substitute.HOUR',
  ],
  [
    'a HelmRelease has a chart and a chartRef',
    repository({ ...CHART }),
    {
      'app/r.yaml': release('r', {
        chart: { spec: { chart: 'chart', sourceRef: SOURCE } },
        chartRef: { kind: 'HelmChart', name: 'c' },
      }),
    },
    'may not be set together with chart',
  ],
  [
    'the image of a Job changes',
    repository({ 'app/m.yaml': job('a') }),
    { 'app/m.yaml': job('b') },
    'spec.template',
  ],
  [
    'a ConfigMap has no namespace',
    repository({}),
    { 'app/c.yaml': configMap({}, { namespace: undefined }) },
    'without a namespace',
  ],
  ['a script has an unset variable', repository({}, SUBSTITUTES), SCRIPT, 'nothing sets'],
  [
    'a ConfigMap of variables has a number',
    repository({ 'index/v.yaml': variables({}) }, READS),
    { 'index/v.yaml': variables({ HOUR: 5 }) },
    'data.HOUR',
  ],
  [
    'a variable name has a dash',
    repository({ 'index/v.yaml': variables({}) }, READS),
    { 'index/v.yaml': variables({ 'a-b': 'c' }) },
    'variable name a-b',
  ],
  [
    'that ConfigMap is removed',
    repository({ 'index/v.yaml': variables({}) }, READS),
    { 'index/v.yaml': '' },
    'which is removed',
  ],
  [
    'a Kustomization needs a ConfigMap of its own',
    repository({}),
    { ...app(READS), 'app/v.yaml': variables({}) },
    'cannot be created before it',
  ],
  [
    'two Kustomizations depend on each other',
    repository(other({ dependsOn: [{ name: 'app' }] })),
    app({ dependsOn: [{ name: 'other' }] }),
    'break the cycle',
  ],
  [
    'a kustomization under Flux has helmCharts',
    repository({}),
    { 'app/kustomization.yaml': 'resources: [job.yaml]\nhelmCharts: [{name: chart}]' },
    'Flux runs kustomize without Helm',
  ],
  [
    'an Application has a string for a boolean',
    {
      'root.yaml': argo('index', { path: 'index' }),
      'index/app.yaml': argo('app', { path: 'app' }),
      'app/job.yaml': JOB,
    },
    {
      'index/app.yaml': argo('app', { path: 'app' }, { syncPolicy: { automated: { prune: 'yes please' } } }),
    },
    'spec.syncPolicy.automated.prune',
  ],
])('invalid matches when %s', async (_, base, edits, message) => {
  const { guards, broken } = await recommended(base, edits);
  expect(guards).toContain('invalid');
  expect(broken.map(({ what, fix }) => `${what}; ${fix}`).join('\n')).toContain(message);
});

test.each<readonly [string, Files, Files, ...flags: string[]]>([
  [
    'force replaces a Job',
    repository({ 'app/m.yaml': job('a') }, { force: true }),
    { 'app/m.yaml': job('b') },
  ],
  [
    'force replaces a managed Job',
    repository({ 'app/m.yaml': job('a', { managedBy: 'minutehand.dev/job-controller' }) }, { force: true }),
    { 'app/m.yaml': job('b', { managedBy: 'minutehand.dev/job-controller' }) },
  ],
  [
    'a Job with a time to live changes',
    repository({ 'app/m.yaml': job('a', { ttlSecondsAfterFinished: 60 }) }),
    { 'app/m.yaml': job('b', { ttlSecondsAfterFinished: 60 }) },
  ],
  [
    'an earlier commit created the ConfigMap of variables',
    repository({ 'app/v.yaml': variables({}) }),
    app(READS),
  ],
  ['an unknown field is allowed by a flag', repository({}), other({ newField: 1 }), '--validate=warn'],
  [
    'the base has the same error',
    repository(other({ interval: '1d' })),
    other({ interval: '1d', wait: true }),
  ],
  [
    'a script has an unset variable, and the repository installs Flux 2.6',
    repository(
      {
        'index/flux.yaml': object('fluxcd.controlplane.io/v1', 'FluxInstance', 'flux', {
          spec: { distribution: { version: '2.6.4' } },
        }),
      },
      SUBSTITUTES,
    ),
    SCRIPT,
  ],
])('invalid does not match when %s', async (_, base, edits, ...flags) => {
  expect((await diff(base, edits, ...flags)).guards).not.toContain('invalid');
});

test('recommended passes an edit of a generated ConfigMap whose unset variable is not new', async () => {
  const generated = (text: string): Files => ({
    'app/kustomization.yaml': `namespace: default\nconfigMapGenerator: [{name: board, literals: ['a=\${SOURCE} ${text}']}]`,
  });
  expect((await recommended(repository({}, SUBSTITUTES), generated('one'))).guards).toContain('invalid');
  expect((await recommended(repository(generated('one'), SUBSTITUTES), generated('two'))).guards).toEqual([]);
});

test('a rejected object holds back the schedule next to it, and fails diff only with a guard', async () => {
  const edits = { 'app/m.yaml': job('b'), ...EDIT };
  const { schedules, blocked, totals, code } = await diff(
    repository({ 'app/m.yaml': job('a') }),
    edits,
    '--acknowledge',
    'invalid=default/migrate',
  );
  expect([schedules[0]?.undeployed?.reason, totals.firesNow, code]).toEqual(['blocked', 0, 0]);
  expect(blocked).toMatchObject([{ kind: 'Kustomization', name: 'app' }]);
});

test('validate reports an unset variable and an invalid Flux object, but no escaped variable', async () => {
  // biome-ignore lint/suspicious/noTemplateCurlyInString: Flux variables
  const values = { script: 'dump ${table} ${A} $${ESCAPED}' };
  const files = repository(
    { 'app/wiki.yaml': remoteChart(values), ...other({ interval: '1d' }) },
    SUBSTITUTES,
  );
  const { code, stdout } = await runMinutehand(['validate', '--repo', '.', '-o', 'json'], {
    cwd: await temporaryFolder(files),
  });
  const found = JSON.parse(stdout).diagnostics.filter(({ severity }) => severity !== 'note');
  expect([code, found]).toMatchObject([
    3,
    [
      { code: 'InvalidField', severity: 'error', what: expect.stringContaining('spec.interval') },
      { code: 'UnsetVariable', severity: 'warning', what: expect.stringContaining('{table}') },
    ],
  ]);
});

test('the heading of a failed check also counts a claim that leaves Git with its backup', async () => {
  const cwd = await temporaryFolder({
    ...inDirectory('old', repository({ 'app/data.yaml': claim() + BACKUP })),
    ...inDirectory('new', repository({ 'app/data.yaml': configMap({}) })),
  });
  const argv = ['diff', '--repo', 'new', '--base', 'old', '--fail-on', 'stops', '-o', 'markdown', ...NOW];
  expect((await runMinutehand(argv, { cwd })).stdout).toContain(
    '## Check failed: 1 schedule stops running; 1 volume or database is deleted\n',
  );
});
