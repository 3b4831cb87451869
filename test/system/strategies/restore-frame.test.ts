import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { until } from '#test/cluster/support/until.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { SCRIPTS } from '#tools/gen/scripts.ts';

/** The supervisor notes when it has handled the signal, so that the commit can outlast that. */
const restoreWith = (call: string) => `set -eu
. "\${0%/*}/../shared/restore-frame.sh"
kill() { command kill "$@"; if [ "$1" = -CONT ]; then : >handled; fi; }
resolve_destination() { :; }
check_destination() { :; }
commit() {
  : >begun
  until [ -e may-end ]; do sleep 0.05; done
  stage restored
}
load_backup() {
  stage partly-changed
  ${call}
}
run_restore`;

// The frame finds its processes in /proc.
test.skipIf(process.platform !== 'linux').each([
  ['uninterrupted commit', 'The target was restored.'],
  ['commit', 'The target may be partly restored.'],
])('a cancellation during "%s" reports: %s', async (call, sentence) => {
  const cwd = await temporaryFolder();
  const log = join(cwd, 'message');
  const options = { cwd, env: { TERMINATION_LOG: log }, reject: false };
  const restore = execa('sh', ['-c', restoreWith(call), join(SCRIPTS, 'shared/restore.sh')], options);
  const appears = (file: string) => until(file, () => existsSync(join(cwd, file)) || undefined);
  try {
    await appears('begun');
    process.kill(restore.pid, 'SIGTERM');
    await appears('handled');
  } finally {
    writeFileSync(join(cwd, 'may-end'), '');
  }
  await restore;
  expect(readFileSync(log, 'utf8')).toContain(sentence);
});
