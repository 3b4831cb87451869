import { describe, expect, test } from 'vitest';
import { cronJob, job, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-06-10T03:00:10Z'];
const FORBID = {
  status: { lastScheduleTime: '2026-06-09T03:00:00Z' },
  spec: { concurrencyPolicy: 'Forbid' },
};
const NIGHTLY = cronJob('nightly', FORBID);
const OTHER = cronJob('other', { ...FORBID, metadata: { namespace: 'orchard' } });
const HELD = ['nightly unreadable', 'other fired'];
const ALL_HELD = ['nightly unreadable', 'other unreadable'];

const HEAD = 'apiVersion: batch/v1\nkind: Job\n';
const NAMED = `${HEAD}metadata: {name: run, namespace: harbor}\n`;

interface Reported {
  readonly code: number;
  readonly codes: readonly string[];
  readonly diagnostics: readonly { readonly object?: { readonly name: string } }[];
}

async function reconciled(files: Readonly<Record<string, string>>): Promise<Reported> {
  const cwd = await temporaryFolder({ 'in/a.json': list(NIGHTLY, OTHER), ...files });
  const { code, stdout } = await runMinutehand(['reconcile', '-f', 'in', ...NOW, '-o', 'json'], { cwd });
  const { schedules, diagnostics } = JSON.parse(stdout).changeSet;
  const codes = schedules.map(
    (one: { name: string; verdict: { code: string } }) => `${one.name} ${one.verdict.code}`,
  );
  return { code, codes: codes.sort(), diagnostics };
}

describe('an unusable Job manifest', () => {
  const running = JSON.stringify(job('run', 'nightly', { active: 1 }));
  test.each<readonly [string, Readonly<Record<string, string>>]>([
    [
      'a numeric label value',
      { 'in/b.yaml': `${HEAD}metadata: {name: run, namespace: harbor, labels: {x: 5}}\n` },
    ],
    ['a duplicate definition', { 'in/b.json': running, 'in/c.json': running }],
    ['a duplicate key', { 'in/b.yaml': `${NAMED}spec: {a: 1, a: 2}\n` }],
    ['a duplicate name key', { 'in/b.yaml': `${HEAD}metadata: {namespace: harbor, name: a, name: b}\n` }],
    ['an unknown tag', { 'in/b.yaml': `${NAMED}spec: !x 1\n` }],
    ['an alias without anchor', { 'in/b.yaml': `${NAMED}spec: *none\n` }],
    ['broken syntax', { 'in/b.yaml': `${NAMED}spec: [\n` }],
    ['tab indentation', { 'in/b.yaml': `${NAMED}spec:\n\ta: 1\n` }],
    ['truncated JSON', { 'in/b.json': running.slice(0, -2) }],
    ['truncated JSON after another value', { 'in/b.json': `${list()}\n${running.slice(0, -2)}` }],
    ['a control character', { 'in/b.yaml': `${NAMED}spec: "\u0007"\n` }],
    ['200 levels of nesting', { 'in/b.yaml': `${NAMED}spec: ${'['.repeat(200)}${']'.repeat(200)}\n` }],
    ['an unsupported YAML version', { 'in/b.yaml': `%YAML 3.0\n---\n${NAMED}` }],
    ['SOPS encryption', { 'in/b.yaml': `${NAMED}sops: {mac: x}\n` }],
    [
      'an owner and no name',
      {
        'in/b.yaml': `${HEAD}metadata: {generateName: run-, namespace: harbor, ownerReferences: [{name: nightly}]}\n`,
      },
    ],
    ['no apiVersion', { 'in/b.yaml': 'kind: Job\nmetadata: {name: run, namespace: harbor}\n' }],
    ['a plural kind', { 'in/b.yaml': NAMED.replace('Job', 'Jobs') }],
    ['a lower-case kind', { 'in/b.yaml': NAMED.replace('Job', 'job') }],
    ['no API group', { 'in/b.yaml': NAMED.replace('batch/v1', 'v1') }],
    ['a beta API version', { 'in/b.yaml': NAMED.replace('v1', 'v1beta1') }],
    ['a version that is not served', { 'in/b.yaml': NAMED.replace('v1', 'v2') }],
    [
      'an invalid sibling in its List',
      {
        'in/b.json': list({ kind: 'ConfigMap' }, JSON.parse(running)).replace(
          '"ConfigMap"',
          '"A", "kind": "A"',
        ),
      },
    ],
  ])('with %s blocks only the CronJobs in its namespace', async (_case, files) => {
    const { codes } = await reconciled(files);
    expect(codes).toEqual(HELD);
  });

  test.each([
    ['a numeric namespace', `${HEAD}metadata: {name: run, namespace: 5}\n`],
    ['two namespaces', `${HEAD}metadata: {name: run, namespace: harbor, namespace: shore}\n`],
    ['malformed metadata', `${HEAD}metadata:\n  name: run\n  labels: "\n  namespace: harbor\n`],
  ])('with %s blocks the CronJobs in all namespaces', async (_case, text) => {
    const { codes } = await reconciled({ 'in/b.yaml': text });
    expect(codes).toEqual(ALL_HELD);
  });

  test.each([
    ['without a namespace', `${HEAD}metadata: {name: run}\nspec: !x 1\n`],
    ['whose kind is changed to Pod', NAMED.replace('Job', 'Pod').concat('spec: !x 1\n')],
    ['that is a template without a namespace', `${HEAD}metadata: {name: "{{ .Name }}"}\n`],
    ['with no recognisable kind', 'a: [\n'],
  ])('%s does not block CronJobs in other namespaces', async (_case, text) => {
    const { codes } = await reconciled({ 'in/b.yaml': text });
    expect(codes).toEqual(['nightly fired', 'other fired']);
  });

  test('is named in the diagnostic even if the document is truncated', async () => {
    const { diagnostics } = await reconciled({
      'in/b.json': JSON.stringify(job('run', 'nightly', {})).slice(0, -1),
    });
    expect(diagnostics.map(({ object }) => object?.name)).toContain('run');
  });
});

describe('an object with invalid metadata', () => {
  const broken = (kind: string): string =>
    `apiVersion: batch/v1\nkind: ${kind}\nmetadata: {name: x, namespace: shore, labels: {x: 5}}\n`;

  test.each(['CronJob', 'Job'])('fails the tick if it is a %s', async (kind) => {
    expect((await reconciled({ 'in/b.yaml': broken(kind) })).code).toBe(3);
    const cwd = await temporaryFolder({ 'in/b.yaml': broken(kind) });
    expect((await runMinutehand(['reconcile', '-f', 'in', ...NOW], { cwd })).code).toBe(1);
  });

  test('does not fail the tick if it is a Pod', async () => {
    expect((await reconciled({ 'in/b.yaml': broken('Pod') })).code).toBe(0);
  });
});
