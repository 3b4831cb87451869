import { availableParallelism } from 'node:os';
import { defineConfig } from 'vitest/config';
import { FAST, LONG_PARTS, QUICK, SLOW } from './stages.ts';
import { ClosingLine } from './support/closing-line.ts';
import { LongestFirst } from './support/longest-first.ts';
import { Progress } from './support/progress.ts';

// A long run selects the files that depend on test-length.ts, so importing it here would select all of them.
const IS_LONG = process.env['MINUTEHAND_TEST'] === 'long';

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

// A sequence of Helm revisions takes minutes on a busy machine, and a long run has more of them.
const SLOW_TIMEOUT_MS = IS_LONG ? 1_800_000 : 600_000;

const WITH_PROGRAMS = {
  ...COMMON,
  testTimeout: SLOW_TIMEOUT_MS,
  hookTimeout: 600_000,
  // Go programs use less CPU time on one thread, and if they collect garbage less often.
  env: { GOGC: '400', GOMAXPROCS: '1' },
  // Many of these tests wait for a timer or a server, so extra workers keep the cores busy.
  maxWorkers: coresPlus(3),
  sequence: { groupOrder: 1 },
};

/**
 * The bad day's ticks have the deadlines of an installation, so its part runs after the others, with fewer workers. It
 * mostly waits. The properties use that time, because each needs only one thread.
 */
const ENDURANCE = {
  ...COMMON,
  testTimeout: SLOW_TIMEOUT_MS,
  maxWorkers: coresPlus(1),
  sequence: { groupOrder: 2 },
};

function project(name: string, files: ReadonlySet<string>, settings: object) {
  return { test: { ...settings, name, include: [...files].map((file) => `test/${file}`) } };
}

const USUAL_PROJECTS = [
  project('quick', QUICK, COMMON),
  project('fast', FAST, COMMON),
  project('slow', SLOW, WITH_PROGRAMS),
];

const LONG_PROJECTS = [...LONG_PARTS].map(([name, files]) =>
  project(name, files, name === 'endurance' ? ENDURANCE : WITH_PROGRAMS),
);

export default defineConfig({
  test: {
    root: ROOT,
    globalSetup: ['test/support/run-directory.ts'],
    // Each worker loads and optimises the sources again.
    maxWorkers: coresPlus(0),
    sequence: { sequencer: LongestFirst },
    reporters: ['minimal', new ClosingLine(), ...(IS_LONG ? [new Progress()] : [])],
    // `.ci/run` turns this on for `npm test`. A fault in these rules deletes a Backup, or starts a job too early.
    coverage: {
      include: ['src/{core/after,backups/data-loss,backups/retention,backups/driver/cleanup}/**/*.ts'],
      reporter: [['text', { skipFull: true, maxCols: 160 }], 'json'],
      reportsDirectory: 'node_modules/.cache/coverage',
      reportOnFailure: true,
      thresholds: { 100: true },
    },
    projects: IS_LONG ? LONG_PROJECTS : USUAL_PROJECTS,
  },
});
