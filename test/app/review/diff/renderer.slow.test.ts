import { readdirSync, readFileSync } from 'node:fs';
import { chmod, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { CHART, type Files, NOW } from '#test/review/repository/support.ts';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** Commits the base, stages the edits, and then writes the files that only the pipeline has. */
async function change(base: Files, edits: Files, unstaged: Files = {}) {
  const cwd = await temporaryFolder(base);
  const git = execa({ cwd });
  const write = (files: Files) =>
    Promise.all(Object.entries(files).map(([name, text]) => writeFile(join(cwd, name), text)));
  await git`git init --quiet`;
  if ('render.sh' in base) await chmod(join(cwd, 'render.sh'), 0o755);
  await git`git add .`;
  await git`git -c user.name=test -c user.email=test@example.com commit --quiet --message=base`;
  await write(edits);
  await git`git add .`;
  await write(unstaged);
  return async (renderers: string[], ...flags: string[]) => {
    const given = renderers.flatMap((command) => ['--renderer', command]);
    const args = ['diff', '--base', 'git:HEAD', '--fail-on', 'recommended', ...NOW, ...given, ...flags];
    const reports = await temporaryFolder();
    const formats = ['markdown', 'sarif'].flatMap((one) => ['--report', `${one}=${reports}/${one}`]);
    const { code, stdout, stderr } = await runMinutehand([...args, '-o', 'json', ...formats], { cwd });
    const texts = readdirSync(reports).map((file) => readFileSync(join(reports, file), 'utf8'));
    return { ...(stdout && JSON.parse(stdout)), code, stderr, all: [stdout, stderr, ...texts].join() };
  };
}

const helm = (environment: string) => `helm template app chart -f ${environment}.yaml`;
const ENVIRONMENTS = { ...CHART, 'staging.yaml': 'hour: 3', 'production.yaml': 'hour: 4' };

test('each of several renderers is a target, which is named after its own words', async () => {
  const diff = await change(ENVIRONMENTS, { 'production.yaml': 'hour: 2', 'trial.yaml': 'hour: 5' });
  const renderers = ['staging', 'production', 'trial'].map(helm);
  expect(await diff(renderers)).toMatchObject({
    code: 0,
    schedules: [{ change: 'changed', target: 'production.yaml' }],
    unresolved: [
      { reason: 'build-failed', change: 'removed', target: 'trial.yaml' },
      { object: { name: 'app' } },
    ],
  });
  expect(await diff(renderers, '--target', 'staging')).toMatchObject({
    schedules: [],
    totals: { unchanged: 1 },
  });
});

test.each([
  ['hour: 2', 0],
  ['hour: 25', 3],
])(
  'with a base that does not render, the head with "%s" is validated and exits with %i',
  async (values, code) => {
    const diff = await change({ ...CHART, 'production.yaml': 'hour: [' }, { 'production.yaml': values });
    expect(await diff([helm('production')])).toMatchObject({
      code,
      relevant: true,
      all: expect.not.stringContaining('no sign of a schedule'),
    });
  },
);

test('an executable script in the repository renders the base too, so a removed schedule fails', async () => {
  const base = {
    'render.sh': '#!/bin/sh\ncat jobs.txt',
    'jobs.txt': `${cronJob('sweep', '0 3 * * *')}\n---\n${cronJob('dump', '0 4 * * *')}`,
  };
  const diff = await change(base, { 'jobs.txt': cronJob('sweep', '0 3 * * *') });
  expect(await diff(['./render.sh'])).toMatchObject({ code: 3, schedules: [{ change: 'removed' }] });
});

test('a head that does not render exits with 1, and names the target', async () => {
  const diff = await change(ENVIRONMENTS, { 'production.yaml': 'hour: [' });
  expect(await diff(['staging', 'production'].map(helm))).toMatchObject({
    code: 1,
    stderr: expect.stringContaining('target production.yaml'),
  });
});

test('a changed file that no renderer prints is named, and a new one that its kustomization omits fails', async () => {
  const kustomization = { 'kustomization.yaml': 'namePrefix: shop-\nresources: [sweep.yaml]' };
  const base = {
    ...inDirectory('deploy', { ...kustomization, 'sweep.yaml': cronJob('sweep', '0 3 * * *') }),
    'other/report.yaml': cronJob('report', '0 3 * * *'),
  };
  const moved = {
    'deploy/sweep.yaml': cronJob('sweep', '0 2 * * *'),
    'other/report.yaml': cronJob('report', '0 2 * * *'),
  };
  expect(await (await change(base, moved))(['kustomize build deploy'])).toMatchObject({
    code: 0,
    unresolved: [{ file: 'other/report.yaml', message: expect.stringContaining('no renderer prints it') }],
  });
  const added = await change(base, { 'deploy/dump.yaml': cronJob('dump', '0 3 * * *') });
  expect(await added(['kustomize build deploy'])).toMatchObject({
    code: 3,
    broken: [{ code: 'UnlistedFile' }],
  });
});

test.each([
  ['is not in Git', {}, 'the renderer failed on the base'],
  ['the pipeline decrypts in place', { 'private.yaml': 'word: ENC[x]' }, 'send && to (not in Git 1)'],
])('no output has a value from a file that %s', async (_, encrypted, shown) => {
  const container =
    '{name: main, image: task, command: ["send && to {{ .Values.word }}"], env: [{name: TO, value: "{{ .Values.word }}"}]}';
  const template = cronJob('notify', '0 3 * * *').replace(/\{name: main.*\}/, container);
  const diff = await change(
    { ...CHART, ...encrypted },
    { 'chart/templates/notify.yaml': template },
    { 'private.yaml': 'word: Quince41' },
  );
  const { all, relevant } = await diff([helm('private')]);
  expect(relevant).toBe(true);
  expect(all).toContain(shown);
  expect(all).not.toContain('Quince41');
});
