import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import {
  argo,
  CHART,
  diffIn,
  type Files,
  flux,
  manifest,
  NOW,
  release,
} from '#test/review/repository/support.ts';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

async function check(cwd: string, guards = 'recommended', ...flags: string[]) {
  const args = ['diff', '--repo', 'after', '--base', 'before', '--fail-on', guards, ...NOW, ...flags];
  const { code, stdout } = await runMinutehand([...args, '-o', 'json'], { cwd });
  const comment = (await runMinutehand([...args, '-o', 'markdown'], { cwd })).stdout;
  const report = JSON.parse(stdout);
  expect(comment.split('\n')[1].endsWith(' <!-- minutehand:unrelated -->')).toBe(!report.relevant);
  return {
    ...report,
    code,
    comment,
    changes: report.schedules.map(({ change, name }) => `${change} ${name}`),
  };
}

const sides = (base: Files, edits: Files) =>
  temporaryFolder({ ...inDirectory('before', base), ...inDirectory('after', { ...base, ...edits }) });

test.each([
  ['overlay-of-deployed-directory', ['added dump'], true],
  ['move-behind-plugin', ['changed sweep'], true],
  ['image-of-helm-hook', [], false],
  ['empty-project', [], false],
  ['colour-behind-plugin', [], false],
])('the change %s passes with the schedules %j (relevant: %s)', async (name, changes, relevant) => {
  const cwd = resolve('test/fixtures/harmless-changes', name);
  expect(await check(cwd)).toMatchObject({ code: 0, changes, relevant });
});

test.each([
  ['return-from-trial-branch', /1 schedule changed. Not evaluated: 1 change with no sign(?!.*alpha)/s],
  ['unused-template-branch', /Unresolved.*gone.yaml does not exist/],
  ['chart-of-a-pipeline', /touches a schedule.*services\/ledger/s],
  ['moved-entry-point', /## Not evaluated: 1 target that is no longer found.*deploy\/shop/s],
  ['removed-test-values', /weekly-values.yaml is no longer found/],
])('the change %s passes with a comment that matches %s', async (name, comment) => {
  const report = await check(resolve('test/fixtures/harmless-changes', name));
  expect(report).toMatchObject({ code: 0, relevant: true, comment: expect.stringMatching(comment) });
});

test.each(['stops', 'deletes-data', 'unresolved-schedule'])(
  'a target that is no longer found fails the named guard %s',
  async (guard) => {
    const report = await check(resolve('test/fixtures/harmless-changes/moved-entry-point'), guard);
    expect(report.tripped).toMatchObject([{ guard }]);
  },
);

test.each([[[]], [['--target', 'prod']]])(
  'a cluster that a root Application prunes fails with the flags %j',
  async (flags) => {
    const report = await check(resolve('test/fixtures/pruned-cluster'), 'recommended', ...flags);
    expect(report.tripped).toMatchObject([{ guard: 'deletes-data' }]);
  },
);

const job = (image: string) =>
  manifest('batch/v1', 'Job', 'migrate', {
    spec: { template: { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image }] } } },
  });

test('a rejected Job that nothing declared deploys is a note, and fails only the named guard', async () => {
  const cwd = await sides(
    { ...CHART, 'chart/templates/migrate.yaml': job('a') },
    { 'chart/templates/migrate.yaml': job('b') },
  );
  expect(await check(cwd)).toMatchObject({
    code: 0,
    relevant: false,
    broken: [{ severity: 'note' }],
    comment: expect.stringMatching(/\*\*Note\*\*.*rejects the change/),
  });
  expect(await check(cwd, 'recommended,invalid')).toMatchObject({ code: 3, broken: [{ severity: 'error' }] });
});

const JOB = cronJob('a', '0 3 * * *');
const EDIT = { 'app/job.yaml': cronJob('a', '0 2 * * *') };
const MAP = manifest('v1', 'ConfigMap', 'web', {});
const CLAIM = manifest('v1', 'PersistentVolumeClaim', 'data', {});

test.each([
  ['an unchanged schedule', 0, {}],
  ['an edited schedule', 3, EDIT],
])('a Job that Flux rejects next to %s exits with %i', async (_, code, edit) => {
  const base = { 'cluster/app.yaml': flux('app'), 'app/job.yaml': JOB, 'app/migrate.yaml': job('a') };
  const cwd = await sides(base, { 'app/migrate.yaml': job('b'), ...edit });
  expect(await check(cwd)).toMatchObject({ code, relevant: true });
});

const remoteApplication = (project) =>
  argo('app', { path: 'app' }, { project, destination: { name: 'edge', namespace: 'apps' } });

for (const [missing, before, after] of [
  ['dependency', flux('app'), flux('app', { dependsOn: [{ name: 'absent' }] })],
  ['AppProject', remoteApplication('default'), remoteApplication('absent')],
] as const)
  test.each([
    ['a ConfigMap', 0, 'note', MAP],
    ['a schedule', 3, 'error', JOB],
    ['a claim', 3, 'error', CLAIM],
  ])(
    `a missing ${missing} of the owner of %s exits with %i, and can be acknowledged`,
    async (_, code, severity, text) => {
      const cwd = await sides(
        { 'cluster/app.yaml': before, 'app/all.yaml': text },
        { 'cluster/app.yaml': after },
      );
      expect(await check(cwd)).toMatchObject({ code, broken: [{ severity }] });
      expect((await check(cwd, 'invalid', '--acknowledge', 'invalid=flux-system/app')).code).toBe(0);
    },
  );

test.each([
  ['STANDBY', 0],
  ['OTHER', 3],
])(
  'beside an old unset variable STANDBY, a new ConfigMap of a CronJob with the unset %s exits with %i',
  async (name, code) => {
    const settings = (map, variable) =>
      manifest('v1', 'ConfigMap', map, {
        metadata: { name: map, namespace: 'default' },
        data: { value: `\${${variable}}` },
      });
    const base = {
      'cluster/app.yaml': flux('app', { postBuild: { substitute: { A: 'a' } } }),
      'app/job.yaml': JOB.replace('{name: main', '{envFrom: [{configMapRef: {name: new}}], name: main'),
      'app/old.yaml': settings('old', 'STANDBY'),
    };
    const report = await check(await sides(base, { 'app/new.yaml': settings('new', name) }));
    expect(report).toMatchObject({ code, broken: [{ code: 'UnsetVariable' }] });
  },
);

test.each([
  ['v2', false],
  ['v3', true],
])('with the image tag v2, a release variable that changes to %s is relevant: %s', async (name, relevant) => {
  const version = (tag, value) => {
    const container = `{name: main, image: "task:${tag}", env: [{name: RELEASE, value: ${value}}]}`;
    return { 'app/job.yaml': cronJob('a', '0 3 * * *').replace(/\{name: main.*\}/, container) };
  };
  const cwd = await sides({ 'cluster/app.yaml': flux('app'), ...version('v1', 'v1') }, version('v2', name));
  expect(await check(cwd)).toMatchObject({ code: 0, relevant });
});

test('a Compose file next to a chart that does not build gets no comment', async () => {
  const base = {
    'chart/Chart.yaml': 'apiVersion: v2\nname: app',
    'chart/templates/dump.yaml': cronJob('dump', '0 3 * * *'),
    'compose/web.yml': 'services: {web: {restart: always}}',
  };
  const cwd = await sides(base, { 'compose/web.yml': 'services: {web: {restart: on-failure}}' });
  expect(await check(cwd)).toMatchObject({ code: 0, relevant: false });
});

test("a new overlay of a plugin's directory does not stop the schedule in it", async () => {
  const base = {
    'argo/shop.yaml': argo('shop', { path: 'shop', plugin: { name: 'vault' } }),
    'shop/kustomization.yaml': 'resources: [job.yaml]',
    'shop/job.yaml': cronJob('dump', '0 3 * * *'),
    'site/kustomization.yaml': 'resources: [job.yaml]',
    'site/job.yaml': cronJob('crawl', '0 4 * * *'),
  };
  const cwd = await sides(base, { 'trial/kustomization.yaml': 'namePrefix: trial-\nresources: [../shop]' });
  expect(await check(cwd)).toMatchObject({ code: 0, changes: ['added trial-dump'] });
});

const REMOTE = { chart: { spec: { chart: 'app', sourceRef: { kind: 'HelmRepository', name: 'charts' } } } };
const SETTINGS = { schedule: '0 3 * * *', enabled: true, includedNamespaces: ['shop'] };
const INPUTS = {
  'the values of a remote chart': (backup) => ({
    'cluster/app.yaml': flux('app'),
    'app/release.yaml': release('app', { ...REMOTE, values: { backup } }),
  }),
  'the input of a plugin': (backup) => ({
    'argo/app.yaml': argo('app', { path: 'app', plugin: { name: 'vault' } }),
    'app/settings.yaml': JSON.stringify({ backup }),
  }),
  'an unknown kind': (backup) => ({
    'cluster/app.yaml': flux('app'),
    'app/dump.yaml': manifest('example.com/v1', 'Dump', 'dump', { spec: backup }),
  }),
};

for (const [input, filesOf] of Object.entries(INPUTS))
  test.each([{ schedule: '0 25 * * *' }, { enabled: false }, { includedNamespaces: ['other'] }])(
    `in ${input}, the edit %j gets a comment, and fails only unresolved-schedule`,
    async (edit) => {
      const cwd = await sides(filesOf(SETTINGS), filesOf({ ...SETTINGS, ...edit }));
      expect(await check(cwd, 'recommended,unresolved-schedule')).toMatchObject({
        tripped: [{ guard: 'unresolved-schedule' }],
      });
      expect(await check(cwd)).toMatchObject({ code: 0, relevant: true });
    },
  );

test('a new time in Jsonnet passes', async () => {
  const jsonnet = (hour: number) => ({ 'app/main.jsonnet': `cronJob.new('dump', '0 ${hour} * * *')\n` });
  const cwd = await sides({ 'argo/app.yaml': argo('app', { path: 'app' }), ...jsonnet(3) }, jsonnet(2));
  expect(await check(cwd)).toMatchObject({ code: 0, relevant: true });
});

test('an unrendered values file of a chart with a CronJob is relevant', async () => {
  const cwd = await sides(
    { ...CHART, 'chart/overrides.yaml': 'team: a' },
    { 'chart/overrides.yaml': 'team: b' },
  );
  const { code, relevant, comment } = await check(cwd);
  expect([code, relevant]).toEqual([0, true]);
  expect(comment).not.toContain('no sign of a schedule');
  const named = await diffIn(cwd, '--repo', 'after', '--base', 'before', '--fail-on', 'unresolved-schedule');
  expect(named.guards).not.toContain('unresolved-schedule');
});
