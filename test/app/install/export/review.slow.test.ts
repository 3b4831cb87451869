/** `diff` and `validate` on the repositories that the guides for Flux and Argo CD describe. */

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parse, stringify } from 'yaml';
import { checksumOf } from '#source/program-archive.ts';
import { blocksOf, sectionOf } from '#test/cluster/readme/blocks.ts';
import { findProgram } from '#test/support/find-program.ts';
import { HELM } from '#test/support/helm.ts';
import { bothSides, reusedClone } from '#test/support/reused-clone.ts';
import { exported, readTree, type Tree, WITH_BACKUPS } from './workspace.ts';

const PROGRAM = 'minutehand/program.yaml';
const MAIN = 'minutehand/minutehand.yaml';
const VALUES = 'minutehand/values.yaml';
const HANDED_OVER = readFileSync('test/fixtures/install/handed-over.yaml', 'utf8');

function installSection(guide: string): string {
  const section = sectionOf(readFileSync(`docs/guides/${guide}.md`, 'utf8'), 'Install');
  expect(section).toContain(`minutehand install --export minutehand ${WITH_BACKUPS}\n`);
  return section;
}

function fluxFiles(): Tree {
  const example = readTree(resolve('examples/gitops/flux'));
  return {
    'backups/plan.yaml': example['backups/plan.yaml'],
    'clusters/production/namespaces.yaml': example['clusters/production/namespaces.yaml'],
    'clusters/production/minutehand.yaml': blocksOf(installSection('flux')).find(
      ({ language }) => language === 'yaml',
    ).text,
  };
}

function argoFiles(): Tree {
  installSection('argo-cd');
  return readTree(resolve('examples/gitops/argo-cd'));
}

const inClone = reusedClone();

async function run(line: string, tree: Tree) {
  const { code, stdout, stderr } = await inClone(`${line} --now 2027-03-08T12:00:00Z`, tree);
  return { code, text: (stdout + stderr).replace(/\s+/g, ' ') };
}

const diff = (base: Tree, head: Tree) =>
  run('diff --repo head --base base --fail-on recommended', bothSides(base, head));

const PART = /(?<=": ")[\w+/=]{400,}/g;

/** Keeps only the start of each part of the program, because reading 1.5 MB takes most of a command's time. */
function withShortProgram(tree: Tree): Tree {
  const program = tree[PROGRAM].replace(PART, (part) => part.slice(0, 400));
  const [before, after] = [tree[PROGRAM], program].map((text) => checksumOf(text.match(PART)));
  const renamed = (text: string) =>
    text.replaceAll(before, after).replaceAll(before.slice(0, 12), after.slice(0, 12));
  return { ...tree, [PROGRAM]: renamed(program), [MAIN]: renamed(tree[MAIN]) };
}

const exports = new Map<string, Promise<Tree>>();

/** The guide's export, or the next one after these edits of its values. */
function exportWith(values = ''): Promise<Tree> {
  return exports.getOrInsertComputed(values, async () =>
    values === '' ? exported({}, WITH_BACKUPS) : exported({ ...(await exportWith()), [VALUES]: values }),
  );
}

describe.skipIf(!HELM || !findProgram('kustomize')).each([
  ['Flux', fluxFiles],
  ['Argo CD', argoFiles],
])('an export under %s (needs helm and kustomize)', (_, ownFiles) => {
  const repository = async (values?: string) => ({
    ...withShortProgram(await exportWith(values)),
    ...ownFiles(),
  });

  test('as in the guide, it passes validate --strict', async () => {
    const whole = { ...(await exportWith()), ...ownFiles() };
    expect(await run('validate --strict --repo .', whole)).toMatchObject({ code: 0 });
  });

  test.each([
    ['an empty program.yaml', PROGRAM, /.*/s, '', 'is not in the manifests'],
    ['a changed part', PROGRAM, /(?<="0": ".{99})/, 'AAAA', 'was changed'],
    [
      'a kustomization without the program',
      'minutehand/kustomization.yaml',
      /.*program.*\n/,
      '',
      'is not in',
    ],
  ])('%s fails diff and validate', async (_, file, from, to, problem) => {
    const base = await repository();
    const head = { ...base, [file]: base[file].replace(from, to) };
    const failure = { code: 3, text: expect.stringMatching(`export lacks its program.*${problem}`) };
    expect(await diff(base, head)).toEqual(failure);
    expect(await run('validate --repo .', head)).toEqual(failure);
  });

  test('an edit of values.yaml fails diff and validate until a new export has followed it', async () => {
    const base = await repository();
    const values = base[VALUES].replace('backups/production', 'backups/other');
    const edited = { ...base, [VALUES]: values };
    const failure = {
      code: 3,
      text: expect.stringMatching(/run minutehand install --export \S*minutehand,/),
    };
    expect(await diff(base, edited)).toEqual(failure);
    expect(await run('validate --repo .', edited)).toEqual(failure);
    const renewed = await diff(base, await repository(values));
    expect(renewed).toEqual({ code: 0, text: expect.stringContaining('backups/other') });
    expect(renewed.text).not.toContain('values.yaml');
  });

  test('with workloadNamespaces: ["*"], diff shows the value, and passes a handover in any namespace', async () => {
    const base = await repository();
    const values = stringify({ ...parse(base[VALUES]), workloadNamespaces: ['*'] });
    const head = await repository(values);
    const { code, text } = await diff(base, {
      ...head,
      'backups/payouts.yaml': HANDED_OVER.replace('shop', 'default'),
    });
    expect([code, text]).toEqual([0, expect.stringContaining('workloadNamespaces: shop → *')]);
    expect(text).not.toContain('may not create');
  });

  test('a handover outside workloadNamespaces gets the steps for an export', async () => {
    const base = await repository();
    const head = { ...base, 'backups/payouts.yaml': HANDED_OVER.replace('shop', 'default') };
    const steps =
      "add default to the chart's value workloadNamespaces (edit values.yaml, run minutehand install --export DIR";
    expect((await diff(base, head)).text).toContain(steps);
    expect((await run('validate --repo .', head)).text).toContain(steps);
  });

  test('removing all but kept.yaml while a CronJob is handed over fails diff', async () => {
    const { 'backups/plan.yaml': _, ...rest } = await repository();
    const base = { ...rest, 'backups/payouts.yaml': HANDED_OVER };
    const head = { ...base, 'minutehand/kustomization.yaml': 'resources: [kept.yaml]\n' };
    const text = expect.stringMatching(/payouts.*Minutehand's CronJob is removed/);
    expect(await diff(base, head)).toEqual({ code: 3, text });
  });
});
