import { chmod } from 'node:fs/promises';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { SCRIPTS } from '#tools/gen/scripts.ts';

test.each([
  [1024, 0, 512],
  [1024, 9000, 512],
  [1100, 9000, 512],
  [768, 9000, 256],
  [512, 9000, 128],
  [8192, 9000, 4096],
  [8192, 256, 1024],
])(
  "a limit of %i MiB and %i MiB of data give MariaDB's test a buffer pool of %i MiB",
  async (limit, data, pool) => {
    const script = `. "$0"
    pod_memory() { echo ${limit * 2 ** 20}; }
    indexed() { echo ${data * 2 ** 20} shop; }
    buffer_pool_size`;
    const { stdout } = await execa('bash', ['-ec', script, `${SCRIPTS}/mysql/test-server.sh`]);
    expect(Number(stdout)).toBe(pool);
  },
);

// The real failure depends on the kernel.
test("MongoDB's test starts mongod without the image's GLIBC_TUNABLES", async () => {
  const cwd = await temporaryFolder({ mongod: '#!/bin/sh\necho "tunables: [$GLIBC_TUNABLES]"\n' });
  await chmod(`${cwd}/mongod`, 0o755);
  const env = { PATH: `${cwd}:/usr/bin:/bin`, GLIBC_TUNABLES: 'glibc.pthread.rseq=0' };
  const { stderr } = await execa('bash', ['-e', `${SCRIPTS}/mongodb/test.sh`], { cwd, env, reject: false });
  expect(stderr).toContain('tunables: []');
});
