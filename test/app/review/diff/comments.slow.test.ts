import { readdirSync, readFileSync } from 'node:fs';
import { join, relative } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Parser, parseAllDocuments } from 'yaml';
import type { DiffDocument } from '#review/diff/documents/diff-schema.ts';
import { type Files, manifest, NOW, release } from '#test/review/repository/support.ts';
import { HELM } from '#test/support/helm.ts';
import { cronJob } from '#test/support/repository-files.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { SEED } from '#test/support/seed.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { changeNames, loadChange, runChange } from './diff-case.ts';

const REPOSITORIES = 'test/fixtures/repositories';

/** Each of these would change a verdict if it were not a comment. */
const COMMENTS = [
  '# annotations: {helm.sh/resource-policy: keep}',
  '  #   kustomize.toolkit.fluxcd.io/prune: disabled',
  '# argocd.argoproj.io/sync-options: Prune=false',
  '    # retain: true',
  '  # schedule: "*/5 * * * *"',
  '# @daily',
  '# kind: CronJob',
  '#kind: Application',
  '# kind: HelmRelease',
  '# apiVersion: kustomize.toolkit.fluxcd.io/v1',
  '  # suspend: true',
  '  # namespace: elsewhere',
  '      # secretRef: {name: absent}',
  '# managedBy: minutehand.dev/job',
  '# minutehand.dev/acknowledge: stops',
];

/** The offsets of the line starts that are outside of every scalar. */
function safeOffsets(text: string): number[] {
  const offsets = [0];
  // The scalars of a file that this parser rejects are not known.
  if (parseAllDocuments(text).some(({ errors }) => errors.length > 0)) return offsets;
  JSON.stringify([...new Parser().parse(text)], (_, token) => {
    if (token?.type === 'newline') offsets.push(token.offset + token.source.length);
    return token?.type === 'block-scalar' ? undefined : token;
  });
  return offsets.sort((a, b) => b - a);
}

/** The choices repeat, so a file that is equal on both sides stays equal. */
function withComments(text: string, choices: readonly number[]): string {
  return safeOffsets(text).reduce((result, offset, index) => {
    const comment = COMMENTS[choices[index % choices.length] ?? 0];
    return comment === undefined ? result : `${result.slice(0, offset)}${comment}\n${result.slice(offset)}`;
  }, text);
}

const CHOICES = fc.array(fc.nat(COMMENTS.length * 2), { minLength: 37, maxLength: 37 });
const ONCE = { numRuns: 1, endOnFailure: true, plugins: [fc.unbiased()] };

/** Leaves out the positions, which comments move. */
function verdictOf({ code, stdout }: CliResult) {
  const report: DiffDocument = JSON.parse(stdout);
  return {
    code,
    totals: report.totals,
    tripped: report.tripped.map(({ guard }) => guard),
    changes: [...report.schedules, ...report.referents].map((one) => [
      one.name,
      one.change,
      one.broken.length,
    ]),
    broken: report.broken.map((one) => one.code),
    unresolved: report.unresolved.map(({ change, reason }) => [change, reason]),
    deletions: report.deletions?.map(({ effect }) => effect),
  };
}

/** The seed differs between fixtures, so one run of each tries many placements. */
function seeded(index: number) {
  return { ...ONCE, seed: SEED + index };
}

test.each(changeNames().map((name, index) => [name, index] as const))(
  'comments change no verdict in the diff fixture %s',
  async (name, index) => {
    const loaded = loadChange(name);
    const change = { ...loaded, args: [...(loaded.args ?? []), '-o', 'json'] };
    const expected = verdictOf(await runChange(change));
    const property = fc.property(CHOICES, async (choices) => {
      const [base, head] = [withComments(change.base, choices), withComments(change.head, choices)];
      expect(verdictOf(await runChange({ ...change, base, head }))).toEqual(expected);
    });
    await fc.assert(property, seeded(index));
  },
);

function filesOf(directory: string): Files {
  const entries = readdirSync(directory, { recursive: true, withFileTypes: true }).filter((one) =>
    one.isFile(),
  );
  const paths = entries.map(({ parentPath, name }) => join(parentPath, name));
  return Object.fromEntries(paths.map((path) => [relative(directory, path), readFileSync(path, 'utf8')]));
}

async function repositoryVerdict(files: Files) {
  // A fixture without a base is compared with an empty one.
  const cwd = await temporaryFolder({ 'base/README.md': '', ...files });
  const argv = ['diff', '--repo', 'repo', '--base', 'base', '--fail-on', 'recommended', '-o', 'json', ...NOW];
  return verdictOf(await runMinutehand(argv, { cwd }));
}

test.for(readdirSync(REPOSITORIES).map((name, index) => [name, index] as const))(
  'comments change no verdict in the repository %s',
  async ([name, index], { skip }) => {
    const files = filesOf(join(REPOSITORIES, name));
    const hasChart = Object.keys(files).some((file) => file.endsWith('/Chart.yaml'));
    skip(hasChart && !HELM, 'needs helm');

    const expected = await repositoryVerdict(files);
    // A template is not YAML, so a comment in it may end up inside a value.
    const isYaml = (file: string) => /\.ya?ml$/.test(file) && !file.includes('/templates/');
    const property = fc.property(CHOICES, async (choices) => {
      const entries = Object.entries(files).map(([file, text]) => [
        file,
        isYaml(file) ? withComments(text, choices) : text,
      ]);
      expect(await repositoryVerdict(Object.fromEntries(entries))).toEqual(expected);
    });
    await fc.assert(property, seeded(index));
  },
);

test('comments never hide the deletion of a claim, or of the storage of a chart', async () => {
  const claim = manifest('v1', 'PersistentVolumeClaim', 'uploads', { spec: {} });
  const wiki = release('wiki', {
    chart: { spec: { chart: 'app', sourceRef: { kind: 'HelmRepository', name: 'charts' } } },
    values: { persistence: { uploads: { size: '50Gi' } } },
  });
  const job = cronJob('job', '0 1 * * *');
  const property = fc.property(CHOICES, async (choices) => {
    const data = withComments(claim + wiki, choices);
    const files = { 'base/job.yaml': job, 'base/data.yaml': data, 'repo/job.yaml': job };
    expect((await repositoryVerdict(files)).deletions).toEqual(['deletes-data', 'deletes-data']);
  });
  await fc.assert(property, { ...ONCE, numRuns: 10 });
});
