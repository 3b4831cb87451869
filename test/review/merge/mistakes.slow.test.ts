import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import {
  argo,
  diff,
  type Files,
  flux,
  manifest,
  NOW,
  next,
  release,
} from '#test/review/repository/support.ts';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const claim = (name: string) =>
  manifest('v1', 'PersistentVolumeClaim', name, {
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } },
  });
const secret = (name: string) => manifest('v1', 'Secret', name, {});
const chart = (values: object) =>
  release('wiki', {
    chart: { spec: { chart: 'app', sourceRef: { kind: 'HelmRepository', name: 'charts' } } },
    values,
  });
const mounting = (existingClaim: string, more: object = {}) =>
  chart({ persistence: { data: { existingClaim, ...more } } });
const pod = (more: object = {}) => ({
  spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'dump', ...more }] },
});
const dump = (secretRef: object) =>
  manifest('batch/v1', 'CronJob', 'dump', {
    spec: { schedule: '0 1 * * *', jobTemplate: { spec: { template: pod({ envFrom: [{ secretRef }] }) } } },
  });
const app = (text: string): Files => ({ 'app/all.yaml': text });
const repository = (files: Files, spec: object = {}): Files => ({
  'cluster/ks.yaml': flux('app', spec),
  ...files,
});
const recommended = (base: Files, edits: Files, ...flags: string[]) =>
  diff(base, edits, '--fail-on', 'recommended', ...flags);

async function report(base: Files, edits: Files, ...flags: string[]) {
  const cwd = await temporaryFolder({
    ...inDirectory('old', base),
    ...inDirectory('new', { ...base, ...edits }),
  });
  return runMinutehand(
    ['diff', '--repo', 'new', '--base', 'old', '--fail-on', 'recommended', ...NOW, ...flags],
    { cwd },
  );
}

const [DATA, LOGIN] = [claim('data'), secret('dump-login')];

test.each<readonly [string, string, string, string | undefined]>([
  [
    'a release mounts an undeclared claim',
    DATA + chart({}),
    DATA + mounting('uploads'),
    'nothing in the repository declares',
  ],
  ['a release mounts a declared claim', DATA + chart({}), DATA + mounting('data'), undefined],
  ['the mount is disabled', DATA + chart({}), DATA + mounting('uploads', { enabled: false }), undefined],
  [
    'the base mounts the claim too',
    DATA + mounting('uploads'),
    DATA + mounting('uploads', { readOnly: true }),
    undefined,
  ],
  ['the repository declares no claims', chart({}), mounting('uploads'), undefined],
  [
    'a mounted claim is renamed',
    DATA + mounting('data'),
    claim('files') + mounting('data'),
    'this change removes',
  ],
  [
    'the Secret of a CronJob is removed',
    LOGIN + dump({ name: 'dump-login' }),
    dump({ name: 'dump-login' }),
    'this change removes',
  ],
  [
    'an optional Secret is removed',
    LOGIN + dump({ name: 'dump-login', optional: true }),
    dump({ name: 'dump-login', optional: true }),
    undefined,
  ],
  [
    'a new CronJob misspells its Secret',
    LOGIN,
    LOGIN + dump({ name: 'dump-logn' }),
    'nothing in the repository declares',
  ],
  ["a new CronJob uses an operator's Secret", LOGIN, LOGIN + dump({ name: 'postgres-app' }), undefined],
])('MissingReference when %s', async (_, before, after, what) => {
  const { broken, schedules, guards } = await recommended(
    repository(app(before), { patches: [] }),
    app(after),
  );
  const found = [...broken, ...schedules.flatMap((one) => one.broken)].filter(
    ({ code }) => code === 'MissingReference',
  );
  expect(found).toMatchObject(what ? [{ what: expect.stringContaining(what) }] : []);
  expect(guards.includes('likely-mistake')).toBe(what !== undefined);
});

const LISTED = repository({ ...app(DATA), 'app/kustomization.yaml': 'resources:\n- all.yaml\n' });

test.each<readonly [string, Files, string[]]>([
  ['a Secret', { 'app/login.yaml': LOGIN }, ['likely-mistake']],
  ['a CronJob', { 'app/job.yaml': cronJob('job', '0 1 * * *') }, ['likely-mistake']],
  [
    'a Secret that a comment names',
    { 'app/login.yaml': LOGIN, 'app/kustomization.yaml': 'resources:\n- all.yaml\n# - login.yaml\n' },
    [],
  ],
  ['an example of a Secret', { 'app/login.example.yaml': LOGIN }, []],
])('recommended for a new unlisted file with %s', async (_, edits, guards) => {
  const cwd = await temporaryFolder({
    ...inDirectory('old', LISTED),
    ...inDirectory('new', { ...LISTED, ...edits }),
  });
  const { stdout } = await runMinutehand(
    ['diff', '--repo', 'new', '--base', 'old', '--fail-on', 'recommended', '-o', 'json', ...NOW],
    { cwd },
  );
  const { tripped, broken } = JSON.parse(stdout);
  expect(tripped).toMatchObject(guards.map((guard) => ({ guard })));
  expect(broken).toMatchObject(guards.map(() => ({ code: 'UnlistedFile' })));
});

const FROM_SECRET = { postBuild: { substituteFrom: [{ kind: 'Secret', name: 'vars' }] } };
const zoned = (schedule: string) =>
  cronJob('job', schedule).replace('spec:\n', `spec:\n  timeZone: \${ZONE}\n`);

test.each<readonly [string, string, string, boolean]>([
  ['an unknown expression becomes invalid', cronJob('job', `\${CRON}`), cronJob('job', '0 25 * * *'), true],
  ['an unknown expression becomes valid', cronJob('job', `\${CRON}`), cronJob('job', '0 2 * * *'), false],
  [
    'a new schedule has an unknown zone and an invalid expression',
    DATA,
    DATA + `---\n${zoned('0 25 * * *')}`,
    true,
  ],
  [
    'a new schedule has an unknown zone and a valid expression',
    DATA,
    DATA + `---\n${zoned('0 2 * * *')}`,
    false,
  ],
])('the guard invalid when %s', async (_, before, after, isInvalid) => {
  const { guards } = await recommended(repository(app(before), FROM_SECRET), app(after));
  expect(guards.includes('invalid')).toBe(isInvalid);
});

test('an edit that the API server rejects is invalid, and does not stop the schedule', async () => {
  const { guards, schedules } = await recommended(
    repository(app(cronJob('job', '0 1 * * *'))),
    app(cronJob('job', '0 25 * * *')),
  );
  expect(guards).toEqual(['invalid']);
  expect(schedules).toMatchObject([{ undeployed: { reason: 'blocked' }, firings: { before: 7, after: 7 } }]);
});

test('next leaves out a schedule with ssa: Ignore, and says why', async () => {
  const ignored = cronJob('job', '0 1 * * *').replace(
    'metadata:\n',
    'metadata:\n  annotations: {kustomize.toolkit.fluxcd.io/ssa: Ignore}\n',
  );
  const { found, stderr } = await next(repository(app(ignored)), '--verbose');
  expect(found).toEqual([]);
  expect(stderr).toContain('so it is not deployed');
});

test('a cause that five backups share is stated once', async () => {
  const backups = ['a', 'b', 'c', 'd', 'e']
    .map(
      (name) =>
        claim(name) +
        manifest('volsync.backube/v1alpha1', 'ReplicationSource', name, {
          spec: { sourcePVC: name, trigger: { schedule: '0 2 * * *' }, restic: { repository: 'restic' } },
        }),
    )
    .join('');
  const { stdout } = await report(
    repository(app(backups + secret('restic'))),
    app(backups),
    '-o',
    'markdown',
  );
  expect(stdout.match(/its Secret restic is removed/g)).toHaveLength(1);
  expect(stdout).toContain('The same cause affects 4 more');
});

test('an Application that changes from the server of a registered cluster to its name changes no object', async () => {
  const server = 'https://edge.example.invalid';
  const labels = { 'argocd.argoproj.io/secret-type': 'cluster' };
  const to = (destination: object): Files => ({
    'argo/app.yaml': argo('shop', { path: 'app' }, { destination: { namespace: 'shop', ...destination } }),
  });
  const base = {
    ...to({ server }),
    ...app(cronJob('job', '0 1 * * *')),
    'secrets/edge.yaml': stringify({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: 'edge', labels },
      stringData: { name: 'north', server },
    }),
  };
  expect((await recommended(base, to({ name: 'north' }))).found).toEqual([]);
  expect((await next(base, '--target', 'edge.example.invalid')).found).toEqual(['shop/job 01:00']);
});

test('the report says that an edit behind a PreSync Job depends on its success', async () => {
  const metadata = { name: 'migrate', annotations: { 'argocd.argoproj.io/hook': 'PreSync' } };
  const base = {
    'argo/app.yaml': argo('shop', { path: 'app' }, { syncPolicy: { automated: {} } }),
    'app/hook.yaml': manifest('batch/v1', 'Job', 'migrate', { metadata, spec: { template: pod() } }),
    ...app(cronJob('job', '0 1 * * *')),
  };
  const { stdout } = await report(base, app(cronJob('job', '0 0 * * *')));
  expect(stdout).toContain('the change is applied only if Job apps/migrate succeeds');
});

const SETTINGS = manifest('v1', 'ConfigMap', 'settings', { data: { port: '80' } });
const clusters = (second: string): Files => ({
  'clusters/east/flux-system/ks.yaml': flux('east'),
  'clusters/west/flux-system/ks.yaml': flux('west'),
  'east/job.yaml': cronJob('job', '0 1 * * *'),
  'west/all.yaml': second,
});

test('a rejected object in a second cluster without schedules is reported, and can be acknowledged', async () => {
  const edit = { 'west/all.yaml': SETTINGS.replace('"80"', '80') };
  expect((await recommended(clusters(SETTINGS), edit)).guards).toEqual(['invalid']);
  const { code, stderr } = await report(
    clusters(SETTINGS),
    edit,
    '--acknowledge',
    'invalid=flux-system/settings',
  );
  expect([code, stderr]).toEqual([0, expect.not.stringContaining('matches no changed')]);
});

test('a schedule in one cluster and a deletion in another each name their cluster', async () => {
  const { stdout } = await report(clusters(SETTINGS + DATA), {
    'west/all.yaml': SETTINGS,
    'east/job.yaml': cronJob('job', '0 0 * * *'),
  });
  expect(stdout).toMatch(/PVC flux-system\/data in west[\s\S]*CronJob default\/job in east/);
});

test('against merged clusters, a rejected object of the second one is located in its file', async () => {
  const edit = { 'west/all.yaml': SETTINGS.replace('"80"', '80') };
  const state = await temporaryFolder({});
  const { stdout, stderr } = await report(clusters(SETTINGS), edit, '--state', state, '-o', 'json');
  expect(JSON.parse(stdout || '{}').broken, stderr).toMatchObject([{ place: { file: 'new/west/all.yaml' } }]);
});

test('the Markdown report says that a failed build cannot be acknowledged', async () => {
  const { stdout } = await report(
    LISTED,
    { 'app/kustomization.yaml': 'resources: [absent.yaml]' },
    '-o',
    'markdown',
  );
  expect(stdout).toContain('cannot be acknowledged');
});

test.each([
  ['a misspelled claim', 'wiki-dumsp', ['likely-mistake']],
  ['a claim that may be declared elsewhere', 'archive', []],
])('without Flux or Argo CD, a CronJob that mounts %s matches %j', async (_, name, guards) => {
  const job = (claimName: string) => {
    const template = {
      spec: { ...pod().spec, volumes: [{ name: 'v', persistentVolumeClaim: { claimName } }] },
    };
    const spec = { schedule: '0 1 * * *', jobTemplate: { spec: { template } } };
    return app(claim('wiki-dumps') + manifest('batch/v1', 'CronJob', 'dump', { spec }));
  };
  expect((await recommended(job('wiki-dumps'), job(name))).guards).toEqual(guards);
});
