import { describe, expect, test } from 'vitest';
import { VERSION } from '#app/session/version.ts';
import { runExport } from '#test/app/install/export/workspace.ts';
import { HELM } from '#test/support/helm.ts';
import { type Files, inDirectory, releasesWith, unpacked } from './interfaces.ts';
import { run } from './recordings.ts';

const USERS_FILES = ['minutehand/values.yaml', 'minutehand/kustomization.yaml'];

describe.each(releasesWith('export'))('an export of %s', (release) => {
  const files: Files = unpacked(`${release}/export`);
  const validate = (tree: Files) => inDirectory(tree, (cwd) => run('validate --repo minutehand', cwd));

  test.skipIf(!HELM)("is upgraded, and keeps the user's files (needs helm)", async () => {
    const { code, stdout, stderr, tree } = await runExport(files, '-o json');
    expect(code, stderr).toBe(0);
    expect(JSON.parse(stdout)).toMatchObject({ earlierVersion: release, version: VERSION });
    for (const path of USERS_FILES) expect(tree[path]).toBe(files[path]);
    expect(tree['minutehand/minutehand.yaml']).not.toContain(release);
  });

  test('gets a note if it has no checksum of its values, and otherwise fails after an edit of them', async () => {
    const { code, stdout, stderr } = await validate({ ...files, 'minutehand/values.yaml': 'shards: 2' });
    const [expected, text] = release === '0.10.0' ? [0, 'has no checksum'] : [3, 'has changed since'];
    expect([code, (stdout + stderr).replace(/\s+/g, ' ')]).toEqual([expected, expect.stringContaining(text)]);
  });

  test('passes validate, but not without its program', async () => {
    const whole = await validate(files);
    expect(whole.code, whole.stdout + whole.stderr).toBe(0);
    expect((await validate({ ...files, 'minutehand/program.yaml': '' })).code).toBe(3);
  });
});
