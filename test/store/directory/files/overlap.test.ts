import { mkdir, symlink } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { manifestOverlapProblem } from '#store/directory/files/prepare-state.ts';
import { nodeFileSystem } from '#store/directory/files/state-files.ts';
import { memoryFiles } from '#test/fakes/memory-files.ts';
import { openOn, STATE } from '#test/store/directory/support.ts';
import { CRON_JOB } from '#test/store/fixtures.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

describe('overlap of the state directory with manifest paths', () => {
  const SAME = 'manifests are read from the same directory';
  test.each([
    ['is found for the same directory', 'deploy', ['deploy'], SAME],
    ['is found for the same directory by another path', './deploy/../deploy/', ['deploy'], SAME],
    ['is found through a symlink', 'link', ['deploy'], SAME],
    ['is found for a manifest directory inside the state', '.', ['deploy'], '/deploy'],
    ['is found for a manifest file inside the state', 'deploy', ['deploy/a.yaml'], '/deploy/a.yaml'],
    ['is found for one of several paths', 'deploy', ['other', 'deploy/a.yaml'], '/deploy/a.yaml'],
    ['is found for paths that do not exist yet', 'new', ['new/a'], '/new/a'],
    ['is found for a missing directory under a symlink', 'link/new', ['deploy/new'], SAME],
    ['is not found for a state inside the manifest directory', 'deploy/state', ['deploy'], undefined],
    ['is not found for a sibling with the same prefix', 'deploy', ['deploy-2'], undefined],
    ['is not found without manifest paths', 'deploy', [], undefined],
  ])('%s (state: %s)', async (_case, state, sources, what) => {
    const cwd = await temporaryFolder({ 'deploy/a.yaml': '' });
    await mkdir(join(cwd, 'other'));
    await symlink('deploy', join(cwd, 'link'));
    const paths = sources.map((path) => join(cwd, path));
    const found = await manifestOverlapProblem(nodeFileSystem, join(cwd, state), paths);
    if (what === undefined) expect(found).toBeUndefined();
    else expect(found).toContain(what);
  });

  test('makes prepare fail before anything is created', async () => {
    const disk = memoryFiles();
    const store = await openOn(disk, [], { sources: [STATE] });
    expect(await store.prepare()).toMatchObject({
      ok: false,
      diagnostic: {
        code: 'StateUnusable',
        what: `The state directory ${STATE} cannot be used: manifests are read from the same directory.`,
        fix: 'pass --state a directory that contains no manifests',
      },
    });
    expect(await store.list(CRON_JOB)).toMatchObject({ state: 'unreadable' });
    expect(disk.texts().size).toBe(0);
  });
});
