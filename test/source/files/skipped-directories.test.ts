import { describe, expect, test } from 'vitest';
import { listFiles } from '#source/files/list-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const YAML = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: one, namespace: shop}\n';
const JSON_TEXT = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"one"}}';
const READ = { 'deploy/a.yaml': YAML.replace('one', 'read') };

function one(name: string): string {
  return `a subdirectory of deploy with manifests was not read: ${name}`;
}

describe('the note about subdirectories that were skipped without -R', () => {
  test.each<[string, Readonly<Record<string, string>>, string]>([
    ['a YAML manifest in a subdirectory', { 'deploy/team/b.yaml': YAML }, one('team')],
    [
      'a YAML manifest that starts with a comment',
      { 'deploy/team/b.yml': `# ours\n---\n${YAML}` },
      one('team'),
    ],
    ['a JSON manifest in a subdirectory', { 'deploy/team/b.json': JSON_TEXT }, one('team')],
    ['a manifest in a nested subdirectory', { 'deploy/team/prod/eu/b.yaml': YAML }, one('team')],
    [
      'five subdirectories, of which it names three',
      Object.fromEntries(['e', 'd', 'c', 'b', 'f'].map((name) => [`deploy/${name}/x.yaml`, YAML])),
      '5 subdirectories of deploy with manifests were not read: b, c, d and 2 more',
    ],
  ])('is printed for %s', async (_name, files, what) => {
    const cwd = await temporaryFolder({ ...READ, ...files });
    const { diagnostics } = listFiles({ paths: ['deploy'], recursive: false, cwd });
    const fix = what.startsWith('a ') ? 'add -R to read it' : 'add -R to read them';
    expect(diagnostics).toEqual([{ code: 'FoldersPassed', severity: 'note', what, fix }]);
  });

  test.each<[string, Readonly<Record<string, string>>, boolean]>([
    ['they are read with -R', { 'deploy/team/b.yaml': YAML }, true],
    ['their YAML is not a manifest', { 'deploy/values/b.yaml': 'kind: big\nsize: 3\n' }, false],
    ['their JSON is not a manifest', { 'deploy/expected/plan.json': '{"formatVersion":1}' }, false],
    ['they contain only Markdown', { 'deploy/docs/b.md': YAML }, false],
    ['they are hidden', { 'deploy/.github/b.yaml': YAML }, false],
    [
      'the only one is a state directory',
      { 'deploy/s/meta.json': '{"formatVersion":1,"resourceVersion":7}', 'deploy/s/b.json': JSON_TEXT },
      false,
    ],
    ['they contain only a kustomization', { 'deploy/over/kustomization.yaml': YAML }, false],
    [
      'the parent directory has a kustomization',
      { 'deploy/kustomization.yaml': 'resources: [a.yaml]\n', 'deploy/over/b.yaml': YAML },
      false,
    ],
  ])('is not printed if %s', async (_name, files, recursive) => {
    const cwd = await temporaryFolder({ ...READ, ...files });
    expect(listFiles({ paths: ['deploy'], recursive, cwd }).diagnostics).toEqual([]);
  });

  test('is not printed for a manifest beyond the search limit in a large tree', async () => {
    const many = Array.from({ length: 120 }, (_, index) => [`deploy/d${index + 100}/x.yaml`, 'a: 1\n']);
    const cwd = await temporaryFolder({ ...READ, ...Object.fromEntries(many), 'deploy/z/b.yaml': YAML });
    expect(listFiles({ paths: ['deploy'], recursive: false, cwd }).diagnostics).toEqual([]);
  });

  test('does not change the exit code', async () => {
    const cwd = await temporaryFolder({ ...READ, 'deploy/team/b.yaml': YAML });
    const { code, stdout, stderr } = await runMinutehand(['validate', '-f', 'deploy'], { cwd });
    expect([code, stderr]).toEqual([0, '']);
    expect(stdout).toContain(`note FoldersPassed: ${one('team')}\n  fix:    add -R to read it\n1 note.\n`);
  });
});
