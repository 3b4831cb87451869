import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { argo, diffIn, type Files, flux, NOW, release } from '#test/review/repository/support.ts';
import { inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const object = (kind: string, name: string, rest: object = {}, apiVersion = 'v1', namespace = 'shop') =>
  `---\n${stringify({ apiVersion, kind, metadata: { name, namespace }, ...rest })}`;
const account = (name: string, namespace?: string) => object('ServiceAccount', name, {}, 'v1', namespace);
const configMap = (name: string, data: object = { bucket: 'exports' }) => object('ConfigMap', name, { data });
const external = (spec: object) => object('ExternalSecret', 'login', { spec }, 'external-secrets.io/v1');

function job(pod: object = {}, container: object = {}, name = 'export') {
  const containers = [{ name: 'main', image: 'tools', ...container }];
  const template = { spec: { restartPolicy: 'Never', containers, ...pod } };
  return object(
    'CronJob',
    name,
    { spec: { schedule: '0 2 * * *', jobTemplate: { spec: { template } } } },
    'batch/v1',
  );
}

const runsAs = (serviceAccountName: string, name?: string) => job({ serviceAccountName }, {}, name);
const loads = (name: string, jobName?: string) => job({}, { envFrom: [{ configMapRef: { name } }] }, jobName);
const reads = (field: string, selector: object) =>
  job({}, { env: [{ name: 'A', valueFrom: { [field]: selector } }] });
const mounts = (name: string, subPath: string) =>
  job(
    { volumes: [{ name: 'v', configMap: { name } }] },
    { volumeMounts: [{ name: 'v', mountPath: '/a', subPath }] },
  );
const runs = (command: string[], name: string) =>
  job(
    { volumes: [{ name: 'v', configMap: { name } }] },
    { command, volumeMounts: [{ name: 'v', mountPath: '/scripts' }] },
  );
const workflow = (workflowSpec: object) =>
  object(
    'CronWorkflow',
    'flow',
    { spec: { schedules: ['0 2 * * *'], workflowSpec } },
    'argoproj.io/v1alpha1',
  );

const BUCKET = reads('configMapKeyRef', { name: 'settings', key: 'bucket' });
const PASSWORD = reads('secretKeyRef', { name: 'login', key: 'password' });
const USER = { data: [{ secretKey: 'user', remoteRef: { key: 'db' } }] };
const TEMPLATE = object('WorkflowTemplate', 'steps', { spec: {} }, 'argoproj.io/v1alpha1');
const FLOW = workflow({ workflowTemplateRef: { name: 'steps' } });
const ACCOUNTS = account('mailer') + runsAs('mailer', 'mail') + account('pruner') + runsAs('pruner', 'prune');

const sides = (base: Files, head: Files) =>
  temporaryFolder({ ...inDirectory('old', base), ...inDirectory('new', head) });

async function compare(base: Files, head: Files) {
  const result = await diffIn(
    await sides(base, head),
    '--repo',
    'new',
    '--base',
    'old',
    '--fail-on',
    'recommended',
  );
  const missing = result.broken.filter(({ code }) => code === 'MissingReference');
  return { ...result, missing: missing.map(({ what, fix }) => `${what}; ${fix}`) };
}

async function comment(base: Files, head: Files) {
  const argv = ['diff', '--repo', 'new', '--base', 'old', '-o', 'markdown', ...NOW];
  return (await runMinutehand(argv, { cwd: await sides(base, head) })).stdout;
}

const plain = (text: string): Files => ({ 'deploy/all.yaml': job({}, {}, 'other') + text });

test.each([
  [
    'its ServiceAccount is removed',
    account('janitor') + runsAs('janitor'),
    runsAs('janitor'),
    'ServiceAccount janitor, which this change removes',
  ],
  [
    'its ConfigMap is renamed',
    configMap('settings') + BUCKET,
    configMap('options') + BUCKET,
    'ConfigMap settings, which this change removes',
  ],
  [
    'its key is renamed',
    configMap('settings') + BUCKET,
    configMap('settings', { bucketName: 'a' }) + BUCKET,
    'the key bucket, which the ConfigMap settings does not have',
  ],
  [
    'its subPath is no key',
    '',
    configMap('scripts', { 'run.sh': 'a' }) + mounts('scripts', 'runs.sh'),
    'empty directory; did you mean run.sh?',
  ],
  [
    'the script that it runs is renamed',
    configMap('scripts', { 'run.sh': 'a' }) + runs(['/bin/sh', '/scripts/run.sh'], 'scripts'),
    configMap('scripts', { 'start.sh': 'a' }) + runs(['/bin/sh', '/scripts/run.sh'], 'scripts'),
    'the command runs /scripts/run.sh, which would not exist',
  ],
  [
    'a SOPS Secret lacks its key',
    '',
    object('Secret', 'login', { stringData: { user: 'ENC[a]' }, sops: { version: '3' } }) + PASSWORD,
    'use one of user',
  ],
  [
    'a SealedSecret lacks its key',
    '',
    object('SealedSecret', 'login', { spec: { encryptedData: { user: 'a' } } }, 'bitnami.com/v1alpha1') +
      PASSWORD,
    'the key password',
  ],
  ['an ExternalSecret lacks its key', external(USER), external(USER) + PASSWORD, 'the key password'],
  [
    'its ServiceAccount is in another namespace',
    account('janitor', 'ops'),
    account('janitor', 'ops') + runsAs('janitor'),
    'only in the namespace ops',
  ],
  [
    'it misspells its ConfigMap',
    configMap('settings'),
    configMap('settings') + loads('setings'),
    'did you mean settings?',
  ],
  [
    'it leaves out a prefix',
    configMap('shop-env'),
    configMap('shop-env') + loads('env', 'shop-export'),
    'did you mean shop-env?',
  ],
  [
    'it leaves out a hash',
    configMap('env-7h2m9bk5tc'),
    configMap('env-7h2m9bk5tc') + loads('env'),
    'did you mean env-7h2m9bk5tc?',
  ],
  [
    'its ConfigMap is added under another name',
    '',
    configMap('export-settings') + loads('export-env'),
    'did you mean export-settings?',
  ],
  [
    'an unused ServiceAccount has a related name',
    account('archive-writer'),
    account('archive-writer') + runsAs('storage-writer'),
    'did you mean archive-writer?',
  ],
  [
    'only its ServiceAccount is undeclared',
    ACCOUNTS,
    ACCOUNTS + runsAs('janitor'),
    'unlike the accounts of other pods',
  ],
  [
    'its WorkflowTemplate is removed',
    TEMPLATE + FLOW,
    FLOW,
    'WorkflowTemplate steps, which this change removes',
  ],
])('a schedule is a likely mistake if %s', async (_, before, after, text) => {
  const { missing, guards } = await compare(plain(before), plain(after));
  expect(missing).toEqual([expect.stringContaining(text)]);
  expect(guards).toEqual(['likely-mistake']);
});

test.each([
  ['nothing ever declared its ConfigMap', '', loads('cluster-info')],
  [
    'another pod has an undeclared account too',
    ACCOUNTS + runsAs('cloud', 'sync'),
    ACCOUNTS + runsAs('cloud', 'sync') + runsAs('janitor'),
  ],
  [
    'another pod runs as the ServiceAccount with a related name',
    account('archive-writer') + runsAs('archive-writer', 'archive'),
    account('archive-writer') + runsAs('archive-writer', 'archive') + runsAs('storage-writer'),
  ],
  [
    'the base lacks its key too',
    configMap('settings', { a: '1' }) + BUCKET,
    configMap('settings', { a: '2' }) + BUCKET,
  ],
  [
    'its key is optional',
    '',
    configMap('settings') + reads('configMapKeyRef', { name: 'settings', key: 'b', optional: true }),
  ],
  [
    'an ExternalSecret has dataFrom',
    '',
    external({ ...USER, dataFrom: [{ extract: { key: 'db' } }] }) + PASSWORD,
  ],
  [
    'an ExternalSecret merges its keys',
    '',
    external({ ...USER, target: { creationPolicy: 'Merge' } }) + PASSWORD,
  ],
  [
    'a template adds its key',
    '',
    external({ ...USER, target: { template: { data: { password: 'a' } } } }) + PASSWORD,
  ],
  ['its Secret is declared empty', '', object('Secret', 'login') + PASSWORD],
  [
    'an ExternalSecret replaces its Secret',
    object('Secret', 'login') + PASSWORD,
    external({ dataFrom: [{}] }) + PASSWORD,
  ],
  [
    'its ConfigMap differs from another in a number',
    configMap('shard-1'),
    configMap('shard-1') + loads('shard-2'),
  ],
])('a schedule has no missing reference if %s', async (_, before, after) => {
  expect((await compare(plain(before), plain(after))).missing).toEqual([]);
});

const RESTARTER = account('wiki-restarter');

test.each([
  ['the change adds an unused one', '', {}, 1],
  ['the unused one is old', RESTARTER, {}, 0],
  ['the chart uses the added one', '', { serviceAccount: { name: 'wiki-restarter' } }, 0],
])('an account that is named like a remote chart, when %s', async (_, before, valuesObject, count) => {
  const destination = { server: 'https://kubernetes.default.svc', namespace: 'shop' };
  const chart = { repoURL: 'https://charts.example.invalid', chart: 'wiki', targetRevision: '1.0.0' };
  const applications = {
    'argo/jobs.yaml': argo('jobs', { path: 'deploy' }, { destination }),
    'argo/wiki.yaml': argo('wiki', { ...chart, helm: { valuesObject } }, { destination }),
  };
  const base = { ...applications, ...plain(before) };
  const { missing } = await compare(base, { ...applications, ...plain(RESTARTER + runsAs('wiki-server')) });
  expect(missing).toHaveLength(count);
});

test.each([
  ['another namespace', 'wiki', 1],
  ['its namespace', 'shop', 0],
])('a misspelled account, while a chart for %s lacks its values file', async (_, namespace, count) => {
  const server = 'https://kubernetes.default.svc';
  const source = { path: 'wiki', helm: { valueFiles: ['absent.yaml'] } };
  const base = {
    'argo/jobs.yaml': argo('jobs', { path: 'deploy' }, { destination: { server, namespace: 'shop' } }),
    'argo/wiki.yaml': argo('wiki', source, { destination: { server, namespace } }),
    'wiki/Chart.yaml': 'apiVersion: v2\nname: wiki\nversion: 1.0.0\n',
    ...plain(account('janitor')),
  };
  const { missing } = await compare(base, { ...base, ...plain(account('janitor') + runsAs('janiter')) });
  expect(missing).toHaveLength(count);
});

test('a ServiceAccount that moves to another overlay is not missing', async () => {
  const overlays = (jobs: string, access: string): Files => ({
    'jobs/kustomization.yaml': 'resources: [all.yaml]\n',
    'jobs/all.yaml': runsAs('janitor') + jobs,
    'access/kustomization.yaml': 'resources: [all.yaml]\n',
    'access/all.yaml': job({}, {}, 'audit') + access,
  });
  expect((await compare(overlays(account('janitor'), ''), overlays('', account('janitor')))).missing).toEqual(
    [],
  );
});

test('a ConfigMap in a file that the kustomization omits is missing', async () => {
  const base = {
    'app/kustomization.yaml': 'resources: [job.yaml]\n',
    'app/env.yaml': configMap('env'),
    'app/job.yaml': job(),
  };
  const { missing } = await compare(base, { ...base, 'app/job.yaml': loads('env') });
  expect(missing).toEqual([expect.stringContaining('declared only in app/env.yaml')]);
});

test('a ConfigMap whose template is switched off is missing', async () => {
  const named = (text: string) => text.replace('NAME', '{{ .Release.Name }}-env');
  const base = inDirectory('chart', {
    'Chart.yaml': 'apiVersion: v2\nname: chart\nversion: 1.0.0\n',
    'values.yaml': 'web: false\n',
    'templates/env.yaml': `{{- if .Values.web }}\n${named(configMap('NAME'))}{{- end }}\n`,
    'templates/job.yaml': job(),
  });
  const { missing } = await compare(base, { ...base, 'chart/templates/job.yaml': named(loads('NAME')) });
  expect(missing).toEqual([expect.stringContaining('chart/templates/env.yaml does not render')]);
});

test('validate reports a missing key, but not an undeclared object', async () => {
  const cwd = await temporaryFolder(
    plain(configMap('settings', { a: '1' }) + BUCKET + runsAs('janitor', 'tidy')),
  );
  const { stdout } = await runMinutehand(['validate', '--repo', '.'], { cwd });
  expect(stdout).toContain('the key bucket');
  expect(stdout).not.toContain('janitor');
});

test.each([
  ['is misspelled', account('janitor'), 'janitro', true],
  ['is in another namespace', account('janitor', 'ops'), 'janitor', true],
  ['is the only undeclared one', ACCOUNTS, 'janitor', true],
  ['may be outside Git', '', 'janitor', false],
])(
  'under Flux, diff, validate and coverage agree on a ServiceAccount that %s',
  async (_, existing, name, isMistake) => {
    const accessModes = ['ReadWriteOnce'];
    const added = runsAs(name);
    const metadata = {
      name: 'data',
      namespace: 'shop',
      annotations: { 'minutehand.dev/backup': 'cronjob/export' },
    };
    const spec = { accessModes, resources: { requests: { storage: '1Gi' } } };
    const data = object('PersistentVolumeClaim', 'data', { metadata, spec });
    const repository = (text: string): Files => ({
      'clusters/prod/apps.yaml': flux('apps', { patches: [] }),
      'apps/all.yaml': text,
    });
    const [base, head] = [repository(data + existing), repository(data + existing + added)];
    const cwd = await temporaryFolder(head);
    const outputs = [(await compare(base, head)).missing.join()];
    for (const command of ['validate', 'coverage'])
      outputs.push((await runMinutehand([command, '--repo', '.', '-o', 'json', ...NOW], { cwd })).stdout);
    const reports = outputs.map((text) => text.includes(`it needs the ServiceAccount ${name}`));
    expect(reports).toEqual([isMistake, isMistake, isMistake]);
  },
);

test('the comment shows the changed lines of a generated script, but not of a Secret or an unused ConfigMap', async () => {
  const generated = (word: string): Files => ({
    'app/kustomization.yaml': stringify({
      namespace: 'shop',
      resources: ['job.yaml'],
      configMapGenerator: [
        { name: 'scripts', files: ['run.sh'] },
        { name: 'web', literals: [`unused=${word}`] },
      ],
      secretGenerator: [{ name: 'login', literals: [`hidden=${word}`] }],
    }),
    'app/run.sh': `set -e\nexport-orders --${word}\n`,
    'app/job.yaml':
      mounts('scripts', 'run.sh') + job({}, { envFrom: [{ secretRef: { name: 'login' } }] }, 'mail'),
  });
  const text = await comment(generated('daily'), generated('weekly'));
  expect(text).toMatch(/^- +export-orders --daily\n\+ +export-orders --weekly$/m);
  expect(text).not.toMatch(/hidden|unused/);
});

const CLAIM = 'apiVersion: v1\nkind: PersistentVolumeClaim\nspec: {}\nmetadata:\n  name: uploads\n';

test.each([
  ['in an annotation', '  annotations: {helm.sh/resource-policy: keep}\n', []],
  [
    'among sync options',
    '  annotations: {argocd.argoproj.io/sync-options: "Delete=false, Prune=false"}\n',
    [],
  ],
  ['in a comment', '  # annotations: {helm.sh/resource-policy: keep}\n', ['deletes-data']],
  ['in the text of a note', '  annotations: {note: "we dropped Prune=false"}\n', ['deletes-data']],
])('removing a claim with a keep mark %s matches %j', async (_, mark, guards) => {
  const head = plain('');
  expect((await compare({ ...head, 'deploy/claim.yaml': CLAIM + mark }, head)).guards).toEqual(guards);
});

test.each([
  ['one of two volumes', false, true],
  ['both volumes', true, false],
])('removing an unrendered chart that retains %s', async (_, retain, isDeleted) => {
  const head = { 'cluster/ks.yaml': flux('app'), 'app/job.yaml': job() };
  const wiki = release('wiki', {
    chart: { spec: { chart: 'app', sourceRef: { kind: 'HelmRepository', name: 'charts' } } },
    values: { persistence: { config: { size: '1Gi', retain: true }, uploads: { size: '50Gi', retain } } },
  });
  const { guards } = await compare({ ...head, 'app/wiki.yaml': wiki }, head);
  expect(guards.includes('deletes-data')).toBe(isDeleted);
});
