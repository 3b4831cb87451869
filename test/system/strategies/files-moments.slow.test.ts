/** Backs up imitations of three stores while they are written. Each is intact only as it was at one moment. */
import { once } from 'node:events';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, onTestFinished, test } from 'vitest';
import { RANDOM_FACTOR } from '#test/support/test-length.ts';
import { filesSteps } from './files-steps.ts';
import { describeWith, suiteResources } from './pods.ts';

const PAGES = 8 << 20;

/**
 * `tables` compacts as LevelDB does. `pair` appends a record and then its index. `mapped` writes a counter through mmap
 * to its start and then to its end, which changes no time. A large quiet file lies between the two files of a store.
 *
 * A moment needs a pause in which the dump can read the busy files twice. The pauses start at 20 ms and grow, so that
 * a slow machine also finds a moment within the dump's minute.
 */
const WRITER = `
import itertools, mmap, os, time
for name in ('tables', 'pair', 'mapped'): os.mkdir(name)
def write(path, data, mode='wb'):
  with open(path, mode) as file: file.write(data)
for path in ('tables/LOG', 'pair/filler'):
  write(path, os.urandom(${PAGES}))
  os.utime(path, (0, 0))
write('mapped/pages', os.urandom(${PAGES}))
pages = mmap.mmap(os.open('mapped/pages', os.O_RDWR), 0)
for n in itertools.count(1):
  write(f'tables/{n}.ldb', b'rows')
  write('next', b'%d.ldb' % n)
  os.rename('next', 'tables/MANIFEST')
  if n > 1: os.remove(f'tables/{n - 1}.ldb')
  write('pair/data', b'.', 'ab')
  write('pair/index', b'.', 'ab')
  pages[:4] = n.to_bytes(4, 'big')
  pages[-4:] = n.to_bytes(4, 'big')
  if n == 1: print('ready', flush=True)
  time.sleep(0.02 * 1.02 ** n)`;

describeWith(['tar', 'zstd', 'python3'], 'busy stores', async () => {
  const { directory } = await suiteResources();
  const steps = await filesSteps(directory);

  test.for(Array.from({ length: RANDOM_FACTOR }, (_, index) => index + 1))(
    'each directory is stored as it was at one moment, round %i',
    async () => {
      const claim = await directory();
      const writer = execa('python3', ['-c', WRITER], { cwd: claim, reject: false });
      onTestFinished(async () => {
        writer.kill();
        await writer;
      });
      await Promise.race([once(writer.stdout, 'data'), writer.then(({ stderr }) => expect(stderr).toBe(''))]);
      const { exitCode, message, contents, dump } = await steps.backUp(claim);
      expect(exitCode, message).toBe(0);
      expect(contents).not.toMatch(/uncertain|unchecked/);
      const copy = await directory();
      await execa('tar', ['--zstd', '-xf', dump, '-C', copy]);
      const table = readFileSync(join(copy, 'tables/MANIFEST'), 'utf8');
      expect(existsSync(join(copy, 'tables', table)), table).toBe(true);
      expect([0, 1]).toContain(
        statSync(join(copy, 'pair/data')).size - statSync(join(copy, 'pair/index')).size,
      );
      const pages = readFileSync(join(copy, 'mapped/pages'));
      expect([0, 1]).toContain(pages.readUInt32BE(0) - pages.readUInt32BE(PAGES - 4));
    },
  );
});
