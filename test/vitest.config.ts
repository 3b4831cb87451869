import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { ClosingLine } from './support/closing-line.ts';
import { LongestFirst } from './support/longest-first.ts';

/** Tests that need a program other than Node, or that run a large matrix. */
const SLOW = ['test/{cluster,system/browser,system/pull-request}/**/*.test.ts', 'test/**/*.slow.test.ts'];

/**
 * The bad day's ticks have the deadlines of an installation, so it runs after the other slow tests. It mostly waits.
 * The properties use that time, because each needs only one thread.
 */
const LAST = ['test/cluster/bad-day/*.test.ts', 'test/system/properties/*.slow.test.ts'];

/**
 * Slow tests for which `.ci/run` has no time. Only `npm run test:long` runs them. Most repeat a tested behaviour with
 * further images, servers or recordings.
 */
const LONG = [
  'test/review/merge/observed.slow.test.ts',
  'test/cluster/backups/{every-engine,lost-backups,round-trip,three-steps}.test.ts',
  'test/cluster/built-in-controller.test.ts',
  'test/cluster/soak/soak.test.ts',
  'test/system/strategies/{postgres,redis}-images.slow.test.ts',
  'test/system/strategies/s3-servers.slow.test.ts',
];

/** The pure layers, without their simulations and crash sweeps. */
const UNIT = [
  'test/{core,backups,health,render}/**/*.test.ts',
  'test/kubernetes/api/**/*.test.ts',
  'test/schedules/*.test.ts',
  'test/{schedules,review,explain}/!(managed-job|repository|simulation)/**/*.test.ts',
];

const ROOT = new URL('..', import.meta.url).pathname;

const coresPlus = (extra: number) => Math.min(availableParallelism() + extra, 8);

const COMMON = {
  root: ROOT,
  pool: 'forks',
  // Sharing a worker between files avoids loading the sources again for each file.
  isolate: false,
  // Node runs the sources faster than Vite's module runner does, and no test mocks a module.
  experimental: { viteModuleRunner: false, nodeLoader: false },
  setupFiles: [
    'test/support/record-cpu-time.ts',
    'test/support/reset-zod.ts',
    'test/support/seed-properties.ts',
  ],
  testTimeout: 300_000,
  hookTimeout: 120_000,
  taskTitleValueFormatTruncate: 120,
};

const WITH_PROGRAMS = {
  ...COMMON,
  // A sequence of Helm revisions takes minutes on a busy machine.
  testTimeout: 600_000,
  hookTimeout: 600_000,
  // Go programs use less CPU time on one thread, and if they collect garbage less often.
  env: { GOGC: '400', GOMAXPROCS: '1' },
  // Many of these tests wait for a timer or a server, so extra workers keep the cores busy.
  maxWorkers: coresPlus(3),
  sequence: { groupOrder: 1 },
};

export default defineConfig({
  test: {
    root: ROOT,
    globalSetup: ['test/support/run-directory.ts'],
    // Each worker loads and optimises the sources again.
    maxWorkers: coresPlus(1),
    sequence: { sequencer: LongestFirst },
    reporters: ['minimal', new ClosingLine()],
    projects: [
      { test: { ...COMMON, name: 'unit', include: UNIT, exclude: SLOW } },
      { test: { ...COMMON, name: 'fast', include: ['test/**/*.test.ts'], exclude: [...SLOW, ...UNIT] } },
      { test: { ...WITH_PROGRAMS, name: 'slow', include: SLOW, exclude: [...LAST, ...LONG] } },
      { test: { ...WITH_PROGRAMS, name: 'long', include: LONG } },
      {
        test: {
          ...COMMON,
          name: 'last',
          include: LAST,
          testTimeout: 600_000,
          maxWorkers: coresPlus(1),
          sequence: { groupOrder: 2 },
        },
      },
    ],
  },
});
