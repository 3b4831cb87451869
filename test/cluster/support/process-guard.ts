import type { ChildProcess } from 'node:child_process';
import { spawn } from 'node:child_process';
import { Socket } from 'node:net';

/**
 * Each input line lists the live process ids. At the end of input, the script kills them and removes the
 * directory. The input ends however the parent dies, even by SIGKILL.
 */
const SCRIPT = `
pids=
while read -r line; do pids=$line; done
kill -9 $pids 2>/dev/null
rm -rf "$1" || { sleep 1; rm -rf "$1"; }
`;

export interface ProcessGuard {
  /** Kills the child when this process ends, unless it has already exited. */
  watch(child: ChildProcess): void;
  /** Stops the guard after the caller has cleaned up. */
  release(): void;
}

export function guardProcesses(folder: string): ProcessGuard {
  // Detached, so that Ctrl-C does not kill the guard before it has cleaned up.
  const guard = spawn('/bin/sh', ['-c', SCRIPT, 'guard', folder], {
    detached: true,
    stdio: ['pipe', 'ignore', 'ignore'],
  });
  guard.unref();
  if (guard.stdin instanceof Socket) guard.stdin.unref();
  const living = new Set<number>();
  const tell = () => guard.stdin.write(`${[...living].join(' ')}\n`);
  guard.stdin.on('error', () => {});
  return {
    watch: (child) => {
      const { pid } = child;
      if (pid === undefined) return;
      living.add(pid);
      tell();
      // The pid may be reused by an unrelated process, so it must not be killed later.
      child.once('exit', () => {
        living.delete(pid);
        tell();
      });
    },
    release: () => {
      guard.kill('SIGKILL');
    },
  };
}
