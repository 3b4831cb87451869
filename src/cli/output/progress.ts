import type { Io } from '#cli/io.ts';

/** Shorter operations show no progress. */
const DELAY_MS = 1000;
const WIPE = '\r\u001b[K';

export interface ProgressLine {
  readonly update: (done: number, total: number) => void;
  readonly clear: () => void;
}

/** Shows a progress line on stderr, if it is a terminal. */
export function startProgress(io: Io, words: (done: number, total: number) => string): ProgressLine {
  const started = io.clock();
  let shown = false;
  return {
    update: (done, total) => {
      if (!io.stderr.isTerminal || io.clock() - started < DELAY_MS) return;
      shown = true;
      io.stderr.write(`${WIPE}${words(done, total)}`);
    },
    clear: () => {
      if (shown) io.stderr.write(WIPE);
    },
  };
}
