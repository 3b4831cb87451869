import { readdirSync } from 'node:fs';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { DiffDocument } from '#review/diff/documents/diff-schema.ts';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

type Files = Readonly<Record<string, string>>;

const CASES = 'test/fixtures/repositories';
const NOW = ['--now', '2026-12-02T01:00:00Z'];
const GUARDS = ['--fail-on', 'fires-now,cancels,prunes,invalid,never-fires,stops,unresolved,peak>0'];

async function diff(base: Files, head: Files, ...flags: string[]) {
  const cwd = await temporaryFolder({ ...inDirectory('old', base), ...inDirectory('new', head) });
  const argv = ['diff', '-R', '-f', 'new', '--base', 'old', '-o', 'json', ...NOW, ...GUARDS, ...flags];
  const { code, stdout } = await runMinutehand(argv, { cwd });
  return { code, ...(JSON.parse(stdout) as DiffDocument) };
}

function diffCase(name: string, ...flags: string[]) {
  return runMinutehand([
    'diff',
    '-R',
    '-f',
    `${CASES}/${name}/repo`,
    '--base',
    `${CASES}/${name}/base`,
    ...NOW,
    ...flags,
  ]);
}

const JOB = { 'job.yaml': cronJob('rake', '0 3 * * *') };
const HOOK = 'apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: migrate-}\nspec: {template: {}}\n';
const CONFIG_MAP = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: options}\n';
const UNRELATED: Readonly<Record<string, Files>> = {
  'a hook Job': { 'hook.yaml': HOOK },
  'a SOPS Secret': { 's.yaml': 'apiVersion: v1\nkind: Secret\nmetadata: {name: s}\nsops: {mac: x}\n' },
  'a SOPS file': { 'talos.yaml': 'token: ENC[AES256_GCM,data:x]\nsops: {mac: x}\n' },
  'a chart': {
    'chart/Chart.yaml': 'apiVersion: v2\nname: c\n',
    'chart/templates/job.yaml':
      'apiVersion: batch/v1\nkind: Job\nmetadata:\n  namespace: default\n  name: {{ .Release.Name }}\n',
  },
  'JSON with comments': { '.vscode/settings.json': '{\n  // tabs\n  "a": 2,\n}\n' },
  'a template': { 'node.yaml': 'machine:\n  hostname: {{ .Name }}\n' },
  'a tool configuration': { 'kind.yaml': 'apiVersion: kind.x-k8s.io/v1alpha4\nkind: Cluster\n' },
  'a duplicate ConfigMap name in overlays': {
    'a/c.yaml': CONFIG_MAP,
    'b/c.yaml': CONFIG_MAP,
    'a/kustomization.yaml': 'namespace: a\n',
  },
};
const BROKEN: Readonly<Record<string, Files>> = {
  'a malformed CronJob': { 'bad.yaml': `${cronJob('bad', '0 1 * * *')}  x: [\n` },
  'a malformed Job': { 'run.yaml': 'apiVersion: batch/v1\nkind: Job\nmetadata: {name: run}\nspec: [\n' },
  'a duplicate CronJob': { 'x.yaml': cronJob('twin', '0 1 * * *'), 'y.yaml': cronJob('twin', '0 2 * * *') },
  'a duplicate key': { 'key.yaml': `${cronJob('key', '0 1 * * *')}  schedule: "0 2 * * *"\n` },
  'a managed Job without a name': { 'm.yaml': HOOK.replace('template', 'managedBy: a.b/c, template') },
};

describe('a change that -f does not evaluate', () => {
  it.each([
    ['argo-applicationset-directories', 'argo/set.yaml'],
    ['argo-local-chart', 'charts/errands/values-live.yaml'],
    ['flux-component-fan-out', 'cluster/atlas.yaml'],
    ['flux-generated-kustomization', 'cluster/apps.yaml'],
    ['flux-resourceset', 'cluster/set.yaml'],
    ['flux-substitute-from', 'cluster/settings.yaml'],
    ['helmrelease-app-template', 'apps/release.yaml'],
    ['helmrelease-remote-chart', 'apps/release.yaml'],
    ['kustomize-json-patch', 'overlays/live/kustomization.yaml'],
    ['kustomize-merge-patch', 'overlays/live/time.yaml'],
    ['kustomize-unlisted-file', 'app/kustomization.yaml'],
  ])('is reported as unresolved in the fixture %s', async (name, file) => {
    const { code, stdout } = await diffCase(name, '-o', 'json', ...GUARDS);
    expect(JSON.parse(stdout)).toMatchObject({
      unresolved: [{ file: `${CASES}/${name}/repo/${file}`, change: 'changed' }],
      tripped: [{ guard: 'unresolved' }],
    });
    expect(code).toBe(3);
  });

  it.each(['text', 'yaml', 'sarif', 'junit', 'github'])('appears in %s output', async (format) => {
    const { code, stdout } = await diffCase('kustomize-unlisted-file', '-o', format);
    expect(stdout).toMatch(/unresolved/i);
    expect(stdout).toContain('app/kustomization.yaml');
    expect(stdout).not.toContain('No change');
    expect(code).toBe(0);
  });

  const release = `apiVersion: helm.toolkit.fluxcd.io/v2
kind: HelmRelease
metadata: {name: r, namespace: ns}
spec: # note
  chart: {spec: {version: 1.0.0}}
  values: {image: {tag: one}, when: "0 1 * * *", password: hunter2}
`;
  it.each([
    ['# note', '# other', []],
    ['tag: one', 'tag: two', []],
    ['1.0.0', '1.1.0', [{ versionOnly: true }]],
    ['hunter2', 'hunter3', [{ versionOnly: false, values: [] }]],
    [
      '0 1 *',
      '0 2 *',
      [{ line: 6, values: [{ path: 'spec.values.when', before: '0 1 * * *', after: '0 2 * * *' }] }],
    ],
  ])('classifies the edit from %s to %s', async (from, to, unresolved) => {
    const result = await diff(
      { 'r.yaml': release },
      { 'r.yaml': release.replace(from, to) },
      '--acknowledge',
      'unresolved=ns/r',
    );
    expect(result).toMatchObject({ code: 0, unresolved });
  });

  it.each([
    ['chart/templates/_helpers.tpl', '{{ define "x" }}1{{ end }}', 'not-rendered'],
    ['times.env', 'HOUR=1\n', 'not-rendered'],
    [
      'other.yaml',
      'apiVersion: a.example/v2\nkind: Sweep\nmetadata: {name: s}\nspec: {at: "0 1 * * *"}\n',
      'unsupported-kind',
    ],
    ['.github/ci.yaml', 'on: {schedule: [{cron: "0 1 * * *"}]}\n', undefined],
  ])('classifies an edit of %s', async (file, text, reason) => {
    const rest = {
      ...UNRELATED['a chart'],
      'kustomization.yaml': 'configMapGenerator: [{envs: [times.env]}]\n',
    };
    const { unresolved } = await diff({ ...rest, [file]: text }, { ...rest, [file]: text.replace('1', '2') });
    expect(unresolved.map((one) => one.reason)).toEqual(reason === undefined ? [] : [reason]);
  });
});

describe('a problem on both sides', () => {
  it('trips no guard in the fixture unchanged-namesakes', async () => {
    expect((await diffCase('unchanged-namesakes', ...GUARDS, '--detailed-exitcode')).code).toBe(0);
  });

  it.each(readdirSync(CASES))(
    'gives no difference when the fixture %s is compared with itself',
    async (name) => {
      const path = `${CASES}/${name}/repo`;
      const argv = ['diff', '-R', '-f', path, '--base', `./${path}`, '--detailed-exitcode', ...GUARDS];
      expect((await runMinutehand(argv)).code).toBe(0);
    },
  );

  it('gives no difference when a generated tree is compared with its copy', async () => {
    const parts = [
      JOB,
      ...Object.values(UNRELATED),
      ...Object.values(BROKEN),
      { 'v.yaml': cronJob('v', 'x') },
      { 'README.md': '' },
    ];
    const property = fc.property(fc.subarray(parts, { minLength: 1 }), async (chosen) => {
      const tree: Files = Object.assign({}, ...chosen);
      expect(await diff(tree, tree, '--detailed-exitcode')).toMatchObject({ code: 0, broken: [] });
    });
    await fc.assert(property, { numRuns: 40, examples: parts.map((part): [Files[]] => [[part]]) });
  });
});

describe('other files in the directory', () => {
  it.each(Object.entries(UNRELATED))('%s does not affect a schedule', async (_, files) => {
    const moved = await diff({ ...files, ...JOB }, { ...files, 'job.yaml': cronJob('rake', '0 2 * * *') });
    expect(moved).toMatchObject({ code: 0, totals: { firingsBefore: 7, firingsAfter: 7, firingsMoved: 7 } });
    const cwd = await temporaryFolder({ ...files, ...JOB });
    const { code, stdout } = await runMinutehand(['validate', '-R', '-f', '.', '-o', 'json'], { cwd });
    expect({ code, ...JSON.parse(stdout) }).toMatchObject({
      code: 0,
      counts: { errors: 0, warnings: 0 },
    });
  });

  it.each(Object.entries(BROKEN))('%s is an error unless it is excluded', async (_, files) => {
    const head = { ...JOB, ...inDirectory('drafts', files) };
    expect((await diff(JOB, head)).code).toBe(3);
    for (const glob of ['drafts', './new/drafts/', '**/drafts/*.{yaml,yml}'])
      expect((await diff(JOB, head, '--exclude', glob)).code).toBe(0);
  });

  it('starts a CronJob that shares its file with a hook Job', async () => {
    const due = cronJob('grind', '0 1 * * *').replace(
      'metadata:',
      'metadata:\n  creationTimestamp: "2026-12-02T00:00:00Z"',
    );
    const cwd = await temporaryFolder({ 'in.yaml': `${HOOK}---\n${due}` });
    const { code, stdout } = await runMinutehand(['reconcile', '-f', 'in.yaml', '--state', 'state', ...NOW], {
      cwd,
    });
    expect(stdout).toMatch(/grind-\d+/);
    expect(code).toBe(0);
  });

  it('lists the skipped files with --verbose', async () => {
    const argv = ['next', '-R', '-f', `${CASES}/files-that-are-no-manifests/repo`];
    const [brief, verbose] = [await runMinutehand(argv), await runMinutehand([...argv, '--verbose'])];
    expect([brief, verbose].map(({ code, stderr }) => [code, stderr.match(/FileSkipped/g)?.length])).toEqual([
      [0, 1],
      [0, 4],
    ]);
  });
});
