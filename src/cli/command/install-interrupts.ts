/** Handles Ctrl-C during `install`, and tells the user whether the cluster may have changed. */

import { notice } from '#app/session/result.ts';
import type { Io } from '#cli/io.ts';
import { printNotice } from '#cli/output/stderr.ts';

const UNCHANGED = 'the command was interrupted, and nothing was changed; to continue, repeat the command';
const STOPPING = 'stopping after the current step; press Ctrl-C again to end at once';
const ABANDONED =
  'the command was interrupted, and may have changed some objects; repeat the command, which continues or prints the way back';

export interface Interrupts {
  readonly isStopped: () => boolean;
  /** From now on, the first signal only asks the command to stop, so that Helm can record the release's status. */
  readonly startWriting: () => void;
}

/**
 * Before the first write, Ctrl-C ends the process at once. After it, only a second Ctrl-C does.
 *
 * `install` uses this in place of `io.isStopped`, whose signal also cancels requests to the cluster. After Ctrl-C, the
 * command must still read the cluster to say how to undo the change.
 */
export function watchInterrupts(io: Io): Interrupts {
  let isWriting = false;
  let isStopped = false;
  io.onSignal?.(() => {
    const isSecondSignal = isStopped;
    const mustEnd = !isWriting || isSecondSignal;
    const ending = notice(isWriting ? ABANDONED : UNCHANGED, 'error');
    isStopped = true;
    // Start a new line, because the current one has a prompt or the terminal's ^C.
    if (io.stderr.isTerminal) io.stderr.write('\n');
    printNotice(io, mustEnd ? ending : notice(STOPPING));
    return mustEnd ? 'end' : 'continue';
  });
  return {
    isStopped: () => isStopped,
    startWriting() {
      isWriting = true;
    },
  };
}
