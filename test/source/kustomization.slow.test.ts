import { execFileSync } from 'node:child_process';
import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type KustomizationRequest, readKustomization } from '#source/kustomization.ts';
import type { Manifests } from '#source/manifests.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { cronJob } from './support.ts';

const OVERLAY = {
  'base/kustomization.yaml': 'resources: [a.yaml]\n',
  'base/a.yaml': `${cronJob('a')}spec:\n  schedule: "0 3 * * *"\n  suspend: true\n`,
  'prod/kustomization.yaml': 'resources: [../base]\nnamespace: live\nnamePrefix: prod-\n',
};

/** Writes shell scripts to a directory and returns a PATH with only that directory. */
async function programs(
  scripts: Readonly<Record<string, string>>,
): Promise<Readonly<Record<string, string>>> {
  const folder = await temporaryFolder(
    Object.fromEntries(Object.entries(scripts).map(([name, body]) => [name, `#!/bin/sh\n${body}\n`])),
  );
  for (const name of Object.keys(scripts)) await chmod(join(folder, name), 0o755);
  return { PATH: folder };
}

async function built(
  scripts: Readonly<Record<string, string>>,
  request: Partial<KustomizationRequest> = {},
): Promise<Manifests> {
  const cwd = await temporaryFolder(OVERLAY);
  return readKustomization({ dir: 'prod', cwd, env: await programs(scripts), ...request });
}

function hasKubectl(): boolean {
  try {
    execFileSync('kubectl', ['kustomize', '--help'], { stdio: 'ignore' });
    return true;
  } catch {
    return false;
  }
}

describe('a kustomization', () => {
  it('is built with the real kubectl, which applies its namespace and prefix', async ({ skip }) => {
    if (!hasKubectl()) skip('kubectl is not on the PATH');
    const cwd = await temporaryFolder(OVERLAY);
    const { objects, diagnostics, complete } = await readKustomization({ dir: 'prod', cwd });
    expect({ diagnostics, complete }).toEqual({ diagnostics: [], complete: true });
    expect(objects.map(({ object }) => [object.metadata.namespace, object.metadata.name])).toEqual([
      ['live', 'prod-a'],
    ]);
    expect(objects[0]?.object.spec).toEqual({ schedule: '0 3 * * *', suspend: true });
  });

  it('that is broken is reported with the error of the real kubectl', async ({ skip }) => {
    if (!hasKubectl()) skip('kubectl is not on the PATH');
    const cwd = await temporaryFolder({ 'prod/kustomization.yaml': 'resources: [gone.yaml]\n' });
    const { diagnostics, complete } = await readKustomization({ dir: 'prod', cwd });
    expect(complete).toBe(false);
    expect(diagnostics).toMatchObject([{ code: 'BuildFailed', severity: 'error' }]);
    expect(diagnostics[0]?.what).toMatch(/`k.* prod` failed: .*gone\.yaml/);
    expect(diagnostics[0]?.what).not.toContain('\n');
  });

  it('is built with kustomize if it is installed, using the path as given', async () => {
    const kustomize = `echo "# $PWD $*"; echo 'kind: A'; echo 'apiVersion: v1'; echo "metadata: {name: $2}"`;
    const { objects } = await built({ kustomize, kubectl: 'exit 1' });
    expect(objects.map(({ object }) => object.metadata.name)).toEqual(['prod']);
    expect(objects[0]?.placeOf?.(['metadata'])).toMatchObject({ file: 'kustomize build prod', line: 4 });
  });

  it('is built with kubectl if kustomize is not installed', async () => {
    const kubectl = `[ "$1" = kustomize ] && echo 'kind: A
apiVersion: v1
metadata: {name: x}'`;
    const { objects } = await built({ kubectl });
    expect(objects[0]?.placeOf?.([])).toMatchObject({ file: 'kubectl kustomize prod' });
  });

  it('is an error if neither kustomize nor kubectl is installed', async () => {
    expect((await built({})).diagnostics).toMatchObject([
      { code: 'BuildFailed', what: 'prod cannot be built: neither kustomize nor kubectl is on the PATH' },
    ]);
  });

  it('in a directory that starts with a dash is not passed as an option', async () => {
    const cwd = await temporaryFolder({ '--enable-helm/kustomization.yaml': '' });
    const kustomize = `echo "{kind: A, apiVersion: v1, metadata: {name: '$2'}}"`;
    const { objects } = await built({ kustomize }, { cwd, dir: '--enable-helm' });
    expect(objects.map(({ object }) => object.metadata.name)).toEqual(['./--enable-helm']);
  });

  it.each([
    ['gone', 'gone is not a directory', /^specify the directory/],
    ['prod/kustomization.yaml', 'prod/kustomization.yaml is not a directory', /^specify the directory/],
    [
      'https://example.org/x',
      'https://example.org/x is not a directory',
      /^only local directories can be built/,
    ],
  ])('at %s is rejected before a builder starts', async (dir, what, fix) => {
    const { diagnostics } = await built({ kustomize: 'echo "kind: A"' }, { dir });
    expect(diagnostics).toMatchObject([{ code: 'BuildFailed', what, fix: expect.stringMatching(fix) }]);
  });

  it.each([
    ['gone', ['gone']],
    ['prod/kustomization.yaml/below', ['prod/kustomization.yaml/below']],
    ['prod/kustomization.yaml', []],
    ['https://example.org/x', []],
  ])('at %s with mayBeAbsent gives the absent paths %j', async (dir, want) => {
    const { diagnostics, complete, absent } = await built({}, { dir, mayBeAbsent: true });
    expect(absent).toEqual(want);
    expect({ complete, told: diagnostics.length }).toEqual({
      complete: want.length > 0,
      told: want.length > 0 ? 0 : 1,
    });
  });
});

describe('a failing kustomize build', () => {
  it('returns no objects, and its stderr is reported on one truncated line', async () => {
    const kustomize = `echo "kind: A
apiVersion: v1
metadata: {name: x}"
echo "first" >&2; echo "  second" >&2
i=0; while [ $i -lt 200 ]; do echo "line $i ............" >&2; i=$((i + 1)); done; exit 3`;
    const { objects, diagnostics, complete } = await built({ kustomize });
    expect({ objects, complete }).toEqual({ objects: [], complete: false });
    expect(diagnostics[0]?.what).toMatch(/^`kustomize build prod` failed: ….*; line 199 \.+$/);
    expect(diagnostics[0]?.what.length).toBeLessThan(1100);
  });

  it('is stopped when its output exceeds the limit', async () => {
    const { objects, diagnostics } = await built({
      kustomize:
        'while :; do echo "kind: AAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAAA"; done',
    });
    expect(objects).toEqual([]);
    expect(diagnostics).toMatchObject([
      { code: 'LimitExceeded', what: '`kustomize build prod` prints more than 16777216 bytes' },
    ]);
  });

  it('is stopped at the timeout', async () => {
    const kustomize = 'while :; do :; done';
    const { diagnostics } = await built({ kustomize }, { timeoutMs: 500 });
    expect(diagnostics).toMatchObject([
      { code: 'BuildFailed', what: '`kustomize build prod` did not finish within 0.5 seconds' },
    ]);
  });

  it('with invalid YAML output is reported with the line', async () => {
    const { objects, diagnostics } = await built({
      kustomize: 'echo "kind: A"; echo "apiVersion: v1"; echo "metadata: {name: a, name: b}"',
    });
    expect(objects).toEqual([]);
    expect(diagnostics).toMatchObject([
      { code: 'DuplicateKey', place: { file: 'kustomize build prod', line: 3 } },
    ]);
  });
});
