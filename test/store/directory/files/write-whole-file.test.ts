import { mkdir, readdir, readFile, readlink, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { writeFileAtomically } from '#store/directory/files/write-whole-file.ts';
import { type FileFault, memoryFiles } from '#test/fakes/memory-files.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

describe('writeWholeFile', () => {
  test('creates a file, or replaces its whole content', async () => {
    const directory = await temporaryFolder({ 'old.txt': 'a long old text' });
    await writeFileAtomically(join(directory, 'new.txt'), 'new 日本\n');
    await writeFileAtomically(join(directory, 'old.txt'), 'short');
    expect(await readFile(join(directory, 'new.txt'), 'utf8')).toBe('new 日本\n');
    expect(await readFile(join(directory, 'old.txt'), 'utf8')).toBe('short');
    expect((await readdir(directory)).sort()).toEqual(['new.txt', 'old.txt']);
  });

  test('replaces a symlink without modifying its target', async () => {
    const directory = await temporaryFolder({ 'precious.txt': 'mine' });
    await symlink('precious.txt', join(directory, 'out.txt'));
    await writeFileAtomically(join(directory, 'out.txt'), 'report');
    expect(await readFile(join(directory, 'precious.txt'), 'utf8')).toBe('mine');
    expect(await readFile(join(directory, 'out.txt'), 'utf8')).toBe('report');
    await expect(readlink(join(directory, 'out.txt'))).rejects.toMatchObject({ code: 'EINVAL' });
  });

  test('rejects a directory, a device and a missing parent', async () => {
    const directory = await temporaryFolder({ file: '' });
    await mkdir(join(directory, 'out'));
    await writeFile(join(directory, 'out', 'a'), '');
    await expect(writeFileAtomically(join(directory, 'out'), 'x')).rejects.toMatchObject({ code: 'EFTYPE' });
    await expect(writeFileAtomically('/dev/null', 'x')).rejects.toMatchObject({ code: 'EFTYPE' });
    await expect(writeFileAtomically(join(directory, 'no', 'such'), 'x')).rejects.toMatchObject({
      code: 'ENOENT',
    });
    await expect(writeFileAtomically(join(directory, 'file', 'x'), 'x')).rejects.toMatchObject({
      code: 'ENOTDIR',
    });
    expect((await readdir(directory)).sort()).toEqual(['file', 'out']);
  });
});

describe('an interrupted writeWholeFile', () => {
  const PATH = '/minutehand-report/out.txt';

  async function attempt(fault: (verb: string) => FileFault): Promise<string | undefined> {
    const first = memoryFiles();
    await first.files.createDirectory('/minutehand-report');
    await first.files.syncDirectory('/');
    await writeFileAtomically(PATH, 'old', first.files);
    await first.files.syncDirectory('/minutehand-report');
    const disk = first.restart('cut', ({ verb }) => fault(verb));
    await writeFileAtomically(PATH, 'the new text', disk.files).catch(() => {});
    return disk.restart('torn').texts().get(PATH);
  }

  test.each(['before', 'within'] as const)(
    'keeps the old text after a power cut %s the write',
    async (moment) => {
      expect(await attempt((verb) => (verb === 'writeNew' ? moment : undefined))).toBe('old');
    },
  );

  test('leaves the complete old or new text after a power cut at the rename', async () => {
    expect(await attempt((verb) => (verb === 'rename' ? 'before' : undefined))).toBe('old');
    expect(['old', 'the new text']).toContain(
      await attempt((verb) => (verb === 'rename' ? 'after' : undefined)),
    );
  });

  test('throws ENOSPC on a full disk, and leaves only the old file', async () => {
    const disk = memoryFiles((operation) =>
      operation.verb === 'rename' && operation.nth > 5 ? { code: 'ENOSPC' } : undefined,
    );
    await disk.files.createDirectory('/minutehand-report');
    await writeFileAtomically(PATH, 'old', disk.files);
    await disk.files.syncDirectory('/');
    await disk.files.syncDirectory('/');
    await expect(writeFileAtomically(PATH, 'new', disk.files)).rejects.toMatchObject({ code: 'ENOSPC' });
    expect([...disk.texts()]).toEqual([[PATH, 'old']]);
  });
});
