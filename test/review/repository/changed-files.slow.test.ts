import { describe, expect, it } from 'vitest';
import { newRepository } from '#test/source/git/repository.ts';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { argo, diffIn, type Files, flux, NOW, release, SOURCE } from './support.ts';

function sides(base: Files, edits: Files): Promise<string> {
  return temporaryFolder({ ...inDirectory('old', base), ...inDirectory('new', { ...base, ...edits }) });
}

async function check(base: Files, edits: Files, guards = 'recommended') {
  const flags = ['--repo', 'new', '--base', 'old', '--fail-on', guards, '-o', 'markdown', ...NOW];
  return runMinutehand(['diff', ...flags], { cwd: await sides(base, edits) });
}

async function compare(base: Files, edits: Files) {
  return diffIn(await sides(base, edits), '--repo', 'new', '--base', 'old');
}

function chart(files: Files, directory = 'chart'): Files {
  return inDirectory(directory, { 'Chart.yaml': 'apiVersion: v2\nname: shop\nversion: 1.0.0\n', ...files });
}

const JOB = cronJob('purge', '0 4 * * *');
const INVALID = JOB.replace(/ +restartPolicy.*\n/, '');
const guarded = (job: string, condition = '.Values.purge.enabled') =>
  `{{- if ${condition} }}\n${job}{{- end }}\n`;
const OPTIONAL = chart({ 'values.yaml': 'purge: {enabled: false}', 'templates/purge.yaml': guarded(JOB) });
const WEB = { 'web/job.yaml': cronJob('web', '0 1 * * *'), 'apps/web.yaml': argo('web', { path: 'web' }) };

describe('a template that is off by default', () => {
  it('a valid edit passes, shows its lines and is no change of a schedule', async () => {
    const edit = { 'chart/templates/purge.yaml': guarded(JOB.replace('Never', 'OnFailure')) };
    const { code, stdout } = await check(OPTIONAL, edit, 'recommended,unresolved');
    expect(code).toBe(0);
    expect(stdout).toMatch(/purge.enabled=true and validated, but does not count as deployed/);
    expect(stdout).toMatch(/^\+ +restartPolicy: OnFailure$/m);
    expect((await compare(OPTIONAL, edit)).found).toEqual(['changed not-rendered']);
  });

  it.each([
    ['if', guarded(INVALID), 'purge: {enabled: false}'],
    ['if not', guarded(INVALID, 'not .Values.purge.off'), 'purge: {"off": true}'],
    ['and, without defaults', guarded(INVALID, 'and .Values.a (eq .Values.mode "cron")'), ''],
    ['else', `{{- if .Values.daemon }}\n{{- else }}\n${INVALID}{{- end }}`, 'daemon: true'],
    [
      'with',
      `{{- with .Values.purge }}\n${guarded(INVALID, '.enabled')}{{- end }}`,
      'purge: {enabled: false}',
    ],
    [
      'range',
      `{{- range $name, $job := .Values.jobs }}\n${guarded(INVALID, '$job.enabled')}{{- end }}`,
      'jobs: {purge: {enabled: false}}',
    ],
  ])('an invalid CronJob behind %s fails', async (_, template, values) => {
    const { code, stdout } = await check(chart({ 'values.yaml': values }), {
      'chart/templates/a.yaml': template,
    });
    expect([code, stdout]).toEqual([3, expect.stringContaining('restartPolicy')]);
  });

  it('an invalid default expression fails', async () => {
    const base = chart({
      'values.yaml': 'purge: {enabled: false, at: "0 4 * * *"}',
      'templates/purge.yaml': guarded(cronJob('purge', '{{ .Values.purge.at }}')),
    });
    const { code, stdout } = await check(base, {
      'chart/values.yaml': 'purge: {enabled: false, at: "0 24 * * *"}',
    });
    expect([code, stdout]).toEqual([3, expect.stringContaining('**Broken**')]);
  });

  it.each([
    [
      'an expression that the installer supplies',
      guarded(cronJob('other', '{{ .Values.purge.at }}')),
      'validated',
    ],
    ['a list that is empty', `{{- range .Values.jobs }}\n${JOB}{{- end }}`, 'not checked'],
    ['a value that it insists on', guarded(`${JOB}{{ fail "no bucket" }}`), 'not checked'],
  ])('a new one with %s passes and is named', async (_, template, word) => {
    const { code, stdout } = await check(OPTIONAL, { 'chart/templates/other.yaml': template });
    expect([code, stdout]).toEqual([0, expect.stringMatching(new RegExp(`other.yaml.*${word}`))]);
  });

  it('a new one that renders malformed YAML fails', async () => {
    const template = guarded(JOB.replace('  jobTemplate', ' jobTemplate'));
    const { code, stdout } = await check(OPTIONAL, { 'chart/templates/other.yaml': template });
    expect([code, stdout]).toEqual([3, expect.stringContaining('YAML parse error')]);
  });

  it.each([
    [
      'an unknown kind',
      'other.yaml',
      guarded(JOB.replace('batch/v1', 'a.example/v1').replace('CronJob', 'Sweep')),
    ],
    ['a named template that nothing calls', '_jobs.tpl', `{{- define "job" }}\n${JOB}{{- end }}`],
  ])('a schedule in %s is named as not checked', async (_, name, template) => {
    const { code, stdout } = await check(OPTIONAL, { [`chart/templates/${name}`]: template });
    expect([code, stdout]).toEqual([0, expect.stringMatching(new RegExp(`${name}.*not checked`))]);
  });

  it('an invalid one fails next to a dependency that renders a CronJob', async () => {
    const base = {
      ...OPTIONAL,
      'chart/Chart.yaml':
        'apiVersion: v2\nname: shop\nversion: 1.0.0\ndependencies: [{name: db, version: 1.0.0, repository: "file://../db"}]',
      'db/Chart.yaml': 'apiVersion: v2\nname: db\nversion: 1.0.0\n',
      'db/templates/dump.yaml': cronJob('dump', '0 1 * * *'),
    };
    expect(await check(base, { 'chart/templates/purge.yaml': guarded(INVALID) })).toMatchObject({ code: 3 });
  });

  it('a new comment is no change', async () => {
    const { found } = await compare(OPTIONAL, {
      'chart/templates/purge.yaml': guarded(`# Hourly: 0 * * * *\n${JOB}`),
    });
    expect(found).toEqual([]);
  });
});

describe('next to Argo CD', () => {
  const addOn = argo('metrics', { repoURL: 'https://charts.example.invalid', chart: 'metrics' });

  it.each([
    ['a chart with an Application for a remote chart', chart({ 'templates/a.yaml': addOn }, 'addons')],
    ['an Application for another directory', WEB],
  ])('with %s, an invalid edit of a chart fails', async (_, others) => {
    const base = { ...others, ...chart({ 'templates/a.yaml': JOB }) };
    const { code, stdout } = await check(base, { 'chart/templates/a.yaml': INVALID });
    expect([code, stdout]).toEqual([3, expect.stringContaining('restartPolicy')]);
  });

  it('if Applications deploy the minority, the other charts are targets', async () => {
    const base = { ...WEB, ...chart({ 'templates/a.yaml': JOB }), ...chart({}, 'other') };
    const { found } = await compare(base, { 'chart/templates/a.yaml': cronJob('purge', '0 5 * * *') });
    expect(found).toEqual(['changed purge']);
  });

  it.each([
    ['an invalid', INVALID, 3],
    ['a valid', cronJob('purge', '0 5 * * *'), 0],
  ])('%s edit of a manifest that nothing deploys is judged', async (_, text, code) => {
    expect(await check({ ...WEB, 'jobs/a.yaml': JOB }, { 'jobs/a.yaml': text })).toMatchObject({ code });
  });
});

describe('a new schedule that nothing deploys', () => {
  const overlay = (name: string) => `nameSuffix: -${name}\nresources: [../../base]`;
  const LIVE = {
    'base/job.yaml': JOB,
    'base/kustomization.yaml': 'resources: [job.yaml]',
    'live/kustomization.yaml': 'resources: [api]\n',
    'live/api/kustomization.yaml': overlay('api'),
  };
  const templated = cronJob('{{ .Values.name }}', '0 4 * * *');

  it.each([
    ['an unlisted overlay', LIVE, { 'live/docs/kustomization.yaml': overlay('docs') }, 'the directory docs'],
    ['an unlisted directory', LIVE, { 'live/docs/job.yaml': JOB }, 'the directory docs'],
    ['a subdirectory without recurse', WEB, { 'web/jobs/purge.yaml': JOB }, 'directory.recurse'],
    ['a misspelled extension', WEB, { 'web/purge.yam': JOB }, 'end its name with .yaml'],
    ['a template outside templates', OPTIONAL, { 'chart/job.yaml': templated }, 'Helm only renders'],
    ['a template with an underscore', OPTIONAL, { 'chart/templates/_job.yaml': templated }, 'rename it'],
    [
      'a key that no template reads',
      OPTIONAL,
      { 'chart/values-prod.yaml': 'purges: {at: "0 4 * * *"}' },
      'reads it',
    ],
  ])('in %s, it fails and is not added', async (_, base, edits, text) => {
    const { code, stdout } = await check(base, edits);
    expect([code, stdout]).toEqual([3, expect.stringContaining(text)]);
    expect(stdout).not.toContain('schedule added');
  });

  it('in a directory outside the path, it is named and passes', async () => {
    const { code, stdout } = await check(WEB, { 'jobs/purge.yaml': JOB });
    expect([code, stdout]).toEqual([0, expect.stringContaining('nothing was found that deploys it')]);
  });

  it.each([
    ['that a comment names', { 'live/kustomization.yaml': 'resources: [api]\n# docs is applied by hand\n' }],
    [
      'that builds on the listed one',
      { 'live/docs/kustomization.yaml': 'nameSuffix: -x\nresources: [../api]' },
    ],
  ])('an overlay %s is a target', async (_, edits) => {
    const { code, stdout } = await check(LIVE, { 'live/docs/kustomization.yaml': overlay('docs'), ...edits });
    expect([code, stdout]).toEqual([0, expect.stringContaining('1 schedule added')]);
  });
});

describe('a build of Applications that fails before and after the change', () => {
  const claim = (name: string) =>
    `apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: ${name}, namespace: shop}\n`;
  const base = {
    'root.yaml': argo('root', { path: 'api/argo' }),
    'api/argo/kustomization.yaml': 'resources: [gone.yaml, api.yaml]',
    'api/argo/api.yaml': argo('api', { path: 'api/live' }),
    'api/live/claim.yaml': claim('cache'),
    'other/claim.yaml': claim('cache'),
  };

  it.each([
    ['api/live', true],
    ['other', false],
  ])('is named for an edit in the directory %s: %s', async (directory, isNamed) => {
    const { stdout } = await check(base, { [`${directory}/claim.yaml`]: claim('renamed') });
    expect(stdout.includes(`${directory}/claim.yaml`)).toBe(isNamed);
    expect(/a build that may deploy it fails: .*gone.yaml does not exist/.test(stdout), stdout).toBe(isNamed);
  });
});

describe('a new schedule in a directory that no Application names', () => {
  it('names the Application of the same change whose path does not exist', async () => {
    const edits = { 'purge/job.yaml': JOB, 'apps/purge.yaml': argo('purge', { path: 'jobs/purge' }) };
    const { code, stdout } = await check(WEB, edits);
    expect([code, stdout]).toEqual([3, expect.stringMatching(/UnlistedFile.*jobs\/purge does not exist/)]);
  });

  it('a syntax error is reported with its line, unless the file is a template', async () => {
    const broken = JOB.replace('spec:\n', 'spec:\n\tsuspend: true\n');
    const line = broken.split('\n').indexOf('\tsuspend: true') + 1;
    const { code, stdout } = await check(WEB, { 'jobs/a.yaml': broken }, 'invalid');
    expect([code, stdout]).toEqual([3, expect.stringMatching(`a.yaml:${line}.*not valid YAML`)]);
    const template = `{% if purge %}\n${JOB}{% endif %}\n`;
    expect(await check(WEB, { 'jobs/a.yaml': template }, 'invalid')).toMatchObject({ code: 0 });
  });
});

describe('a Velero Schedule that nothing deploys, next to an Application for another repository', () => {
  const backup = (namespace: string, more = '') =>
    `apiVersion: velero.io/v1\nkind: Schedule\nmetadata: {name: a, namespace: velero}\nspec:\n  schedule: 0 3 * * *\n${more}  template: {includedNamespaces: [${namespace}]}\n`;
  const others = {
    ...WEB,
    'apps/b.yaml': argo('b', { repoURL: 'https://git.example.invalid/b.git', path: 'b' }),
  };
  const base = { ...others, 'backups/a.yaml': backup('shop') };

  it.each([
    ['another namespace', 'recommended', backup('blog'), 0],
    ['another namespace', 'unresolved-schedule', backup('blog'), 3],
    ['a pause', 'recommended', backup('shop', '  paused: true\n'), 0],
  ])('%s is judged by %s', async (_, guard, text, code) => {
    expect(await check(base, { 'backups/a.yaml': text }, guard)).toMatchObject({ code });
  });

  it.each([
    ['velero', 0],
    ['backups', 3],
  ])('deploying one in the undeclared namespace %s exits with %i', async (namespace, code) => {
    const declared = { ...WEB, 'web/job.yaml': 'apiVersion: v1\nkind: Namespace\nmetadata: {name: web}\n' };
    const text = backup('web').replace('namespace: velero', `namespace: ${namespace}`);
    expect(await check(declared, { 'web/a.yaml': text }, 'invalid')).toMatchObject({ code });
  });

  it('a move to a directory that is deployed passes', async () => {
    const head = { ...others, 'web/a.yaml': backup('shop') };
    const cwd = await temporaryFolder({ ...inDirectory('old', base), ...inDirectory('new', head) });
    const flags = ['--repo', 'new', '--base', 'old', '--fail-on', 'recommended', ...NOW];
    expect(await runMinutehand(['diff', ...flags], { cwd })).toMatchObject({ code: 0 });
  });
});

describe('a kustomization that another file broke before the change', () => {
  const base = {
    'clusters/a/sync.yaml': flux('apps'),
    'apps/kustomization.yaml': 'resources: [job.yaml, missing.yaml]',
    'apps/job.yaml': JOB,
  };

  it.each([
    ['a new time', cronJob('purge', '0 5 * * *'), 0, 'validated'],
    ['a second CronJob', `${JOB}---\n${cronJob('mail', '0 5 * * *')}`, 0, 'validated'],
    ['an invalid CronJob', INVALID, 3, 'restartPolicy'],
    ['a suspension', JOB.replace('spec:\n', 'spec:\n  suspend: true\n'), 0, 'suspend: true'],
  ])('%s is judged by itself', async (_, text, expected, word) => {
    const { code, stdout } = await check(base, { 'apps/job.yaml': text });
    expect([code, stdout]).toEqual([expected, expect.stringContaining(word)]);
  });
});

describe('a CronJob with the apiVersion of an operator', () => {
  const wrong = JOB.replace('batch/v1', 'argoproj.io/v1alpha1');

  it.each([
    ['deployed', wrong],
    ['off', guarded(wrong)],
  ])('fails if it is %s', async (_, template) => {
    const { code, stdout } = await check(OPTIONAL, { 'chart/templates/a.yaml': template });
    expect([code, stdout]).toEqual([3, expect.stringContaining('use apiVersion: batch/v1')]);
  });
});

describe('the values of a chart with a map of jobs', () => {
  const job = cronJob('{{ $name }}', 'CRON').replace(/["']?CRON["']?/, '{{ $job.schedule }}');
  const jobs = `{{- range $name, $job := .Values.jobs }}\n{{- if and $job.schedule (eq (print $.Values.site) (print $.Values.primary)) }}\n---\n${job}{{- end }}\n{{- end }}\n`;
  const base = chart({ 'values.yaml': 'site: a\nprimary: a\njobs: {}\n', 'templates/jobs.yaml': jobs });
  const service = (values: string) => ({
    'services/shop/values.yaml': values,
    'services/shop/prod.yaml': 'site: b\n',
  });

  it.each([
    ['an expression that needs quotes', 'jobs: {purge: {schedule: "*/5 * * * *"}}', 3, 'YAML parse error'],
    ['an invalid name', 'jobs: {purge_all: {schedule: "0 4 * * *"}}', 3, 'InvalidMetadata'],
    ['a valid job', 'jobs: {purge: {schedule: "0 4 * * *"}}', 0, 'touches a schedule'],
  ])('%s is judged, although no environment renders it', async (_, values, expected, word) => {
    const { code, stdout } = await check(base, service(values));
    expect([code, stdout]).toEqual([expected, expect.stringContaining(word)]);
  });

  it('values-base.yaml is an environment if it states its name as the others do', async () => {
    const values = (hour: number) => `name: base\njobs: {purge: {schedule: "0 ${hour} * * *"}}\n`;
    const sites = { ...base, 'chart/values-base.yaml': values(4), 'chart/values-prod.yaml': 'name: prod\n' };
    const { stdout } = await check(sites, { 'chart/values-base.yaml': values(5) });
    expect(stdout).toMatch(/Target: .*base/);
  });
});

it('a finding about an object whose name ends in "secret" has none of its words masked', async () => {
  const custom = 'apiVersion: vault.example/v1\nkind: VaultSecret\nmetadata: {name: pull-secret}\n';
  const { stdout } = await check(WEB, { 'web/pull.yaml': custom });
  expect(stdout).toMatch(/pull-secret - no CRD/);
});

describe('a change that repairs the build', () => {
  const BROKEN = { 'kustomization.yaml': 'resources: [job.yaml]' };

  it('fails for an invalid CronJob', async () => {
    const { code, stdout } = await check(BROKEN, { 'job.yaml': cronJob('x'.repeat(53), '0 4 * * *') });
    expect([code, stdout]).toEqual([3, expect.stringContaining('52 characters')]);
  });

  it.each([
    ['a missing restartPolicy', INVALID, 3, 'restartPolicy'],
    ["an operator's apiVersion", JOB.replace('batch/v1', 'argoproj.io/v1alpha1'), 3, 'batch/v1'],
    ['a valid CronJob', JOB, 0, 'did not build before this change'],
  ])('below a chart of Applications, it validates %s', async (_, job, exitCode, text) => {
    const application = argo('shop', { path: 'shop' });
    const base = {
      ...chart({ 'values-prod.yaml': 'name: prod', 'templates/shop.yaml': application }, 'sites'),
      ...chart({ 'charts/purge/templates/job.yaml': job }, 'shop'),
    };
    const { code, stdout } = await check(base, {
      'shop/charts/purge/Chart.yaml': 'apiVersion: v2\nname: purge\nversion: 1.0.0\n',
    });
    expect([code, stdout]).toEqual([exitCode, expect.stringContaining(text)]);
  });

  it('passes for a valid one, shows it and prints no error', async () => {
    const { code, stdout, stderr } = await check(BROKEN, { 'job.yaml': JOB });
    expect([code, stdout]).toEqual([0, expect.stringMatching(/^\+ +schedule: 0 4/m)]);
    expect(stderr).not.toMatch(/error/i);
  });
});

describe('a new duplicate key in the output of a chart', () => {
  const twice = JOB.replace('spec:\n', 'spec:\n  suspend: true\n  suspend: false\n');
  const FLUX = {
    'clusters/a/sync.yaml': flux('apps'),
    'apps/shop.yaml': release('shop', { chart: { spec: { chart: './chart', sourceRef: SOURCE } } }),
  };

  it.each([
    ['Helm', {}, 'likely-mistake', 'only the last value is used'],
    ['Flux', FLUX, 'invalid', 'Flux rejects the release'],
  ])('with %s, it fails', async (_, others, guard, effect) => {
    const base = { ...others, ...chart({ 'templates/a.yaml': JOB }) };
    const { code, stdout } = await check(base, { 'chart/templates/a.yaml': twice });
    expect([code, stdout]).toEqual([3, expect.stringContaining(effect)]);
    expect(stdout).toContain(guard);
  });

  it('one that was there before passes', async () => {
    const edit = { 'chart/templates/a.yaml': twice.replace('Never', 'OnFailure') };
    expect(await check(chart({ 'templates/a.yaml': twice }), edit)).toMatchObject({ code: 0 });
  });
});

describe('inputs that the repository does not have', () => {
  it('a chart that starts to require a secret passes', async () => {
    const secret =
      'apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData:\n  a: {{ required "no" .Values.token }}';
    const base = chart({ 'templates/a.yaml': JOB });
    expect(await check(base, { 'chart/templates/secret.yaml': secret })).toMatchObject({ code: 0 });
  });

  it.each([
    ['a valid', cronJob('purge', '0 5 * * *'), 0],
    ['an invalid', INVALID, 3],
  ])('in a chart that never renders for lack of a secret, %s edit is judged', async (_, text, code) => {
    const base = chart({ 'templates/a.yaml': JOB, 'templates/secret.yaml': '{{ fail "no password" }}' });
    expect(await check(base, { 'chart/templates/a.yaml': text })).toMatchObject({ code });
  });

  it('an Application that starts or ceases to name another branch passes', async () => {
    const main = { ...WEB, 'db/job.yaml': JOB, 'apps/db.yaml': argo('db', { path: 'db' }) };
    const branch = { ...main, 'apps/web.yaml': argo('web', { path: 'web', targetRevision: 'feature' }) };
    expect([(await check(main, branch)).code, (await check(branch, main)).code]).toEqual([0, 0]);
  });
});

describe('in a clone that was pushed from git init', () => {
  async function pushed() {
    const repository = await newRepository();
    await repository.lay(WEB);
    repository.git('update-ref', 'refs/remotes/origin/main', repository.commit());
    return repository;
  }

  it('a base of origin/HEAD gets the command that creates it', async () => {
    const { cwd } = await pushed();
    const { stderr } = await runMinutehand(['diff', '--repo', '.', '--base', 'git:origin/HEAD...'], { cwd });
    expect(stderr).toContain('git remote set-head origin --auto');
  });

  it('an Application that names the branch at a detached HEAD is followed', async () => {
    const { cwd, git, lay, commit } = await pushed();
    git('checkout', '--quiet', '--detach');
    await lay({
      'apps/web.yaml': argo('web', { path: 'web', targetRevision: 'feature' }),
      'web/job.yaml': cronJob('web', '0 2 * * *'),
    });
    git('update-ref', 'refs/remotes/origin/feature', commit());
    expect((await diffIn(cwd, '--repo', '.', '--base', 'git:origin/main')).found).toEqual(['changed web']);
  });
});
