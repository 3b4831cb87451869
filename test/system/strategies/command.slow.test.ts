import { readdir } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { locate, PATH } from '#test/cluster/backups/services.ts';
import { describeWith, suiteResources } from './pods.ts';
import { fails, passes, podsOf } from './stored-dumps.ts';

const strategy = 'command-s3';

describeWith(['busybox'], 'the command strategy', async () => {
  const { directory } = await suiteResources();
  const busybox = await directory();
  await execa(locate('busybox') ?? '', ['--install', '-s', busybox]);
  const site = async (parameters, image = {}) => {
    const stored = await directory();
    return {
      stored,
      ...podsOf({
        strategy,
        parameters: { image: 'any', ...parameters },
        secrets: {},
        directory: stored,
        image,
      }),
    };
  };

  test.for([
    ['echo half; echo broken >&2; exit 3', 'The dump command exited with 3: broken.'],
    ['false; echo data', 'exited with 1'],
    ['true', 'printed nothing'],
    ['', 'The BackupClass has no parameter dump'],
  ])('the dump command "%s" stores nothing, and fails with "%s"', async ([dump, message]) => {
    const pods = await site({ dump }, { path: busybox });
    expect(await pods.backUp()).toMatchObject(fails(message));
    expect(await readdir(pods.stored)).toEqual([]);
  });

  test.for([
    ['bash', PATH],
    ['BusyBox', busybox],
  ])('in %s, a failure inside a pipeline fails the dump', async ([, path]) => {
    expect(await (await site({ dump: '{ echo half; exit 2; } | gzip' }, { path })).backUp()).toMatchObject(
      fails('exited with 2'),
    );
  });

  test('the parameter database is rejected unless the restore command reads it', async () => {
    const pods = await site({ dump: 'echo data', restore: 'echo DATABASE $DATABASES' }, { path: busybox });
    await pods.backUp();
    expect(await pods.restore({ database: 'shop' })).toMatchObject(fails('cannot select a database'));
    expect(await pods.restore({ database: 'shop', restore: '[ "$DATABASE" = shop ]' })).toMatchObject(
      passes(),
    );
  });

  test('a restore is called not atomic before it starts and after it fails, unless the class says that it is', async () => {
    const pods = await site({
      dump: 'echo "$$ data"; echo "warning: odd" >&2',
      restore: 'grep data; exit 1',
    });
    expect((await pods.backUp()).message).toMatch(/^note: A restore is not atomic.*\nwarning: odd\n$/);
    expect(await pods.restore()).toMatchObject(fails('may be partly restored'));
    expect(await pods.restore({ atomic: 'true' })).toMatchObject(fails('The target was not changed.'));
    expect(await pods.verify(), 'no test command').toMatchObject(fails('has no parameter test'));
  });
});
