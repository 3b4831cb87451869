import { argv, stdout } from 'node:process';
import { newLockHolderId } from '#store/directory/files/holder.ts';
import type { StateFiles } from '#store/directory/files/state-files.ts';
import { nodeFileSystem } from '#store/directory/files/state-files.ts';
import { runTick } from '#test/store/directory/process/run-tick.ts';

/**
 * Prints one character before each file operation, so that the parent can choose when to kill the process.
 */
function audible(files: StateFiles): StateFiles {
  function say<A extends readonly unknown[], R>(run: (...args: A) => Promise<R>): (...args: A) => Promise<R> {
    return (...args) => {
      stdout.write('.');
      return run(...args);
    };
  }
  return {
    read: say(files.read),
    realPath: say(files.realPath),
    list: say(files.list),
    writeNew: say(files.writeNew),
    rename: say(files.rename),
    link: say(files.link),
    remove: say(files.remove),
    createDirectory: say(files.createDirectory),
    syncDirectory: say(files.syncDirectory),
  };
}

const state = argv[2] ?? '';
for (;;) await runTick({ state, holder: newLockHolderId(), files: audible(nodeFileSystem) });
