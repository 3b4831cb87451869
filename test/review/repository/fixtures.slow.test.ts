import { readdirSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { ForecastDocument } from '#core/forecast/forecast-document.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { diffIn, NOW } from './support.ts';

const CASES = resolve('test/fixtures/repositories');

interface Want {
  readonly now: string;
  readonly schedules: readonly { readonly name: string }[];
  readonly unresolved: readonly string[];
}

/** These schedules need a remote chart. One unresolved entry replaces them. */
const NOT_OFFLINE: Readonly<Record<string, readonly string[]>> = {
  'helmrelease-app-template': ['gleaner'],
};

describe.each(readdirSync(CASES))('the fixture repository %s', (name) => {
  const cwd = resolve(CASES, name, 'repo');
  const want: Want = JSON.parse(readFileSync(resolve(CASES, name, 'want.json'), 'utf8'));

  it('has the expected schedules and unresolved inputs', async () => {
    const { code, stdout } = await runMinutehand(['next', '--repo', '.', '--now', want.now, '-o', 'json'], {
      cwd,
    });
    const { schedules, unresolved = [] }: ForecastDocument = JSON.parse(stdout);
    const listed = schedules
      .filter(({ suspended }) => !suspended)
      .map((one) => ({ kind: one.kind, namespace: one.namespace, name: one.name, next: one.slots[0]?.slot }));
    expect(new Set(listed)).toEqual(
      new Set(want.schedules.filter((one) => !NOT_OFFLINE[name]?.includes(one.name))),
    );
    expect(unresolved).toHaveLength(name in NOT_OFFLINE ? 1 : want.unresolved.length);
    const subjects = unresolved.map(({ object, file }) =>
      object ? `${object.namespace}/${object.name}` : file,
    );
    for (const line of want.unresolved) expect(subjects).toContain(/(\S+):/.exec(line)?.[1]);
    expect(code).toBe(0);
  });

  it('passes validate and has no diff against itself', async () => {
    const { code, stdout } = await runMinutehand(['validate', '--repo', '.'], { cwd });
    expect(code, stdout).toBe(0);
    expect(await diffIn(cwd, '--repo', '.', '--base', '../repo', '--detailed-exitcode')).toMatchObject({
      code: 0,
    });
  });
});

it.each([
  ['argo-applicationset-directories', 'removed glaze', 'stops'],
  ['argo-local-chart', 'changed gazette-index', ''],
  ['flux-component-fan-out', 'removed atlas', 'stops'],
  ['flux-file-outside-root', 'changed sort', ''],
  ['flux-generated-kustomization', 'changed feed', ''],
  ['flux-resourceset', 'changed quill', ''],
  ['flux-substitute-from', 'changed bell', ''],
  ['helmrelease-app-template', 'changed remote-chart', 'unresolved'],
  ['helmrelease-remote-chart', 'changed remote-chart', 'unresolved'],
  ['kustomize-json-patch', 'changed live-tally', ''],
  ['kustomize-merge-patch', 'changed sweep', ''],
  ['kustomize-unlisted-file', 'removed ledger-copy', 'stops'],
  ['other-schedule-kinds', 'changed books,changed scans,changed whole', 'stops'],
  ['unchanged-namesakes', '', ''],
])('diff of %s finds "%s"', async (name, change, guard) => {
  const { found, guards } = await diffIn(resolve(CASES, name), '--repo', 'repo', '--base', 'base');
  expect([found.join(), guards.join()]).toEqual([change, guard]);
});

it.each([
  'argo-local-chart',
  'flux-file-outside-root',
  'flux-generated-kustomization',
  'flux-resourceset',
  'flux-substitute-from',
  'helmrelease-app-template',
  'helmrelease-remote-chart',
  'kustomize-json-patch',
  'kustomize-merge-patch',
])('diff -o github annotates the edited line in the fixture %s', async (name) => {
  const cwd = resolve(CASES, name, 'repo');
  const { stdout } = await runMinutehand(
    ['diff', '--repo', '.', '--base', '../base', '-o', 'github', ...NOW],
    { cwd },
  );
  const [, file = '', line] = /file=([^,]+),line=(\d+)/.exec(stdout) ?? [];
  const lineOf = (side: string) =>
    readFileSync(resolve(CASES, name, side, file), 'utf8').split('\n')[Number(line) - 1];
  expect(lineOf('repo'), stdout).not.toBe(lineOf('base'));
});

it.each([['plan'], ['timeline'], ['simulate'], ['explain', 'cronjob/compact']])(
  '%s needs --target if two clusters have a schedule of the same name',
  async (...command) => {
    const argv = [...command, '--repo', resolve(CASES, 'two-clusters-same-name/repo'), ...NOW];
    expect(await runMinutehand(argv)).toMatchObject({
      stdout: '',
      stderr: expect.stringMatching(/clusters\/north\s+clusters\/south/),
    });
    expect(await runMinutehand([...argv, '--target', 'south', '-o', 'json'])).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('T14:00'),
    });
  },
);

it.each(['next', 'plan', 'timeline', 'capture'])(
  '%s builds a kustomization with -k, and suggests --repo for -f',
  async (command) => {
    const cwd = resolve(CASES, 'kustomize-json-patch/repo');
    expect((await runMinutehand([command, '-k', 'overlays/live', '-o', 'json'], { cwd })).stdout).toContain(
      'live-tally',
    );
    const { stdout, stderr } = await runMinutehand([command, '-R', '-f', '.'], { cwd });
    expect(stdout + stderr).toContain('--repo');
  },
);
