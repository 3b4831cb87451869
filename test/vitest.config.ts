import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { ClosingLine } from './support/closing-line.ts';

/** Tests that need a program other than Node, or that run a large matrix. */
const SLOW = ['test/{cluster,system/browser,system/pull-request}/**/*.test.ts', 'test/**/*.slow.test.ts'];

const COMMON = {
  root: new URL('..', import.meta.url).pathname,
  pool: 'forks',
  testTimeout: 300_000,
  hookTimeout: 120_000,
  taskTitleValueFormatTruncate: 120,
};

export default defineConfig({
  test: {
    root: COMMON.root,
    // Many tests wait for a timer or a server, so one extra worker keeps the cores busy.
    maxWorkers: Math.min(availableParallelism() + 1, 8),
    reporters: ['default', new ClosingLine()],
    projects: [
      // Sharing a worker between files avoids loading the sources again for each file.
      {
        test: {
          ...COMMON,
          name: 'fast',
          include: ['test/**/*.test.ts'],
          exclude: SLOW,
          isolate: false,
          setupFiles: ['test/support/reset-zod.ts', 'test/support/seed-properties.ts'],
        },
      },
      { test: { ...COMMON, name: 'slow', include: SLOW, setupFiles: ['test/support/seed-properties.ts'] } },
    ],
  },
});
