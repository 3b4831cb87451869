import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { ClosingLine } from './support/closing-line.ts';

/** Tests that need a program other than Node, or that run a large matrix. */
const SLOW = ['test/{cluster,system/browser,system/pull-request}/**/*.test.ts', 'test/**/*.slow.test.ts'];

/** The pure layers, without their simulations and crash sweeps. */
const UNIT = [
  'test/{core,api,kinds,render,schemas}/**/*.test.ts',
  'test/analysis/!(simulation)/*.test.ts',
  'test/drivers/job/**/!(template-limits).test.ts',
];

const COMMON = {
  root: new URL('..', import.meta.url).pathname,
  pool: 'forks',
  testTimeout: 300_000,
  hookTimeout: 120_000,
  taskTitleValueFormatTruncate: 120,
};

/** Sharing a worker between files avoids loading the sources again for each file. */
const SHARED_WORKER = {
  ...COMMON,
  isolate: false,
  setupFiles: ['test/support/reset-zod.ts', 'test/support/seed-properties.ts'],
};

export default defineConfig({
  test: {
    root: COMMON.root,
    // Many tests wait for a timer or a server, so one extra worker keeps the cores busy.
    maxWorkers: Math.min(availableParallelism() + 1, 8),
    reporters: ['default', new ClosingLine()],
    projects: [
      { test: { ...SHARED_WORKER, name: 'unit', include: UNIT, exclude: SLOW } },
      {
        test: { ...SHARED_WORKER, name: 'fast', include: ['test/**/*.test.ts'], exclude: [...SLOW, ...UNIT] },
      },
      {
        test: {
          ...COMMON,
          name: 'slow',
          include: SLOW,
          setupFiles: ['test/support/seed-properties.ts'],
          // A sequence of Helm revisions takes minutes on a busy machine.
          testTimeout: 600_000,
          // Helm and the API server use less CPU time if they collect garbage less often.
          env: { GOGC: '400' },
        },
      },
    ],
  },
});
