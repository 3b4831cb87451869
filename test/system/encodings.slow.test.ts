/** Each reader gives the same result for a file as Windows saves it, and for the clean file. */

import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { execa } from 'execa';
import { describe, expect, test } from 'vitest';
import { readTree } from '#test/app/install/export/workspace.ts';
import { argo, flux, NOW } from '#test/review/repository/support.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { HELM } from '#test/support/helm.ts';
import { cronJob } from '#test/support/repository-files.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const withCrlf = (text: string) => text.replaceAll('\n', '\r\n');
const utf16 = (text: string) => Buffer.from(`\uFEFF${withCrlf(text)}`, 'utf16le');
const COMMENT = '# Rechnungen für Wien\n';

const FORMS = {
  'UTF-16LE with CRLF': utf16,
  'UTF-16BE': (text: string) => utf16(text).swap16(),
  'UTF-8 with a byte order mark and CRLF': (text: string) => Buffer.from(`\uFEFF${withCrlf(text)}`),
  'Windows-1252': (text: string) => Buffer.from(text, 'latin1'),
};

const JOB = cronJob('invoices', '0 1 * * *');
const JOBS = `${COMMENT}${JOB}---\n${cronJob('reminders', '0 2 * * *')}`;
const PLAN = ['-f', 'job.yaml', '--config', 'config.yaml', '--state', 'state', ...NOW];
const MANAGED = { 'job.yaml': JOB, 'config.yaml': 'cronJob: manage\n' };
const NEXT = ['next', '--repo', '.', ...NOW];

/** The working directory is the same in each run, so that the outputs have the same paths. */
async function run(cwd: string, files: Record<string, string | Buffer>, args: string[]) {
  rmSync(cwd, { recursive: true });
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(cwd, name)), { recursive: true });
    writeFileSync(join(cwd, name), content);
  }
  const env = {
    XDG_CACHE_HOME: await temporaryFolder(),
    PATH: `${dirname(HELM ?? '.')}:${process.env.PATH}`,
  };
  const options = { cwd, env, input: files['-'] ?? '', reject: false };
  const { exitCode, stdout, stderr } = await execa(process.execPath, [sharedBundle(), ...args], options);
  return { exitCode, stdout, output: stdout + stderr, exported: readTree(cwd)['minutehand/minutehand.yaml'] };
}

async function expectSameResults(name: string, text: string, others: object, args: string[], part: string) {
  const cwd = await temporaryFolder();
  const clean = await run(cwd, { ...others, [name]: text }, args);
  expect(clean.exported ?? clean.output).toContain(part);
  for (const [form, save] of Object.entries(FORMS))
    expect.soft(await run(cwd, { ...others, [name]: save(text) }, args), form).toEqual(clean);
}

test.each([
  ['a manifest in a directory', 'in/jobs.yaml', JOBS, {}, ['next', '-f', 'in', ...NOW], 'reminders'],
  ['a manifest on standard input', '-', JOBS, {}, ['next', '-f', '-', ...NOW], 'reminders'],
  ['a configuration', 'config.yaml', `${COMMENT}cronJob: 7\n`, MANAGED, ['plan', ...PLAN], 'cronJob: 7'],
  [
    'a kubeconfig',
    'kubeconfig',
    `${COMMENT}apiVersion: v1\nkind: Config\ncurrent-context: absent\ncontexts: []\n`,
    {},
    ['status', '--kubeconfig', 'kubeconfig'],
    'absent',
  ],
  [
    "a manifest in Argo CD's directory",
    'app/jobs.yaml',
    JOBS,
    { 'a.yaml': argo('a', { path: 'app' }) },
    NEXT,
    'reminders',
  ],
  [
    'an Application',
    'a.yaml',
    COMMENT + argo('a', { path: 'app' }),
    { 'app/jobs.yaml': JOBS },
    NEXT,
    'reminders',
  ],
])('%s is read in every form', (_, ...row) => expectSameResults(...row));

test.each(['plan.json', '-'])('a saved plan is read from %s in every form', async (name) => {
  const { stdout } = await run(await temporaryFolder(), MANAGED, ['plan', ...PLAN, '-o', 'json']);
  await expectSameResults(name, stdout, MANAGED, ['reconcile', ...PLAN, '--plan', name], 'invoices');
});

describe.skipIf(!HELM)('with helm and kustomize', () => {
  const CLUSTER = { 'cluster/all.yaml': flux('app') };
  const LISTED = { ...CLUSTER, 'app/kustomization.yaml': 'resources: [jobs.yaml]\n', 'app/jobs.yaml': JOBS };

  test.each([
    [
      'a kustomization',
      'app/kustomization.yaml',
      `${COMMENT}resources:\n- jobs.yaml\n`,
      LISTED,
      NEXT,
      'reminders',
    ],
    [
      "an export's values",
      'minutehand/values.yaml',
      `${COMMENT}workloadNamespaces:\n- invoicing\nhandover: [cronJob]\n`,
      {},
      ['install', '--export', 'minutehand'],
      'invoicing',
    ],
  ])('%s is read in every form', (_, ...row) => expectSameResults(...row));

  test('kustomize gets its resources unchanged, so a file on which Flux would fail is reported', async () => {
    const files = { ...LISTED, 'app/jobs.yaml': FORMS['Windows-1252'](JOBS) };
    const { exitCode, output } = await run(await temporaryFolder(), files, NEXT);
    expect([exitCode, output]).toEqual([1, expect.stringMatching(/BuildFailed.*app\/jobs.yaml.*UTF-8/)]);
  });
});
