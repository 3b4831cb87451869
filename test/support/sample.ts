import { matchesGlob } from 'node:path';
import type { RunnerTask } from 'vitest';

export const LEFT_OUT = 'not in the sample';

/** In these files, a sample runs every nth test. Their tests must not depend on each other. */
const STRIDES: Readonly<Record<string, number>> = {
  'analysis/simulation/oracle.slow': 5,
  'app/history/truth.slow': 2,
  'cluster/backups/{every-engine,lost-backups}': 2,
  'cluster/chart-life/chart-life': 4,
  'store/cluster/{faults,read/reads}.slow': 4,
  'system/properties/{clock-change,crash,needed-reading}.slow': 2,
  'system/pull-request/pull-request': 3,
  'system/strategies/{back-ends,postgres*,redis*,s3-servers,storage}.slow': 3,
  'system/strategies/contract/{mariadb,postgres,redis,replicated,sqlite,tls}.slow': 3,
  'system/strategies/contract/mysql.slow': 5,
  'system/strategies/layouts/layouts.slow': 3,
  'tools/build/install.slow': 2,
};

/** The round trip of each backup class, as each role. */
const ALWAYS = /^1, 3, 4: /;

function testsOf(task: RunnerTask): RunnerTask[] {
  return task.type === 'suite' ? task.tasks.flatMap(testsOf) : [task];
}

/** Consecutive seeds select different tests, so five of them cover all. */
export function isInSample(test: RunnerTask, seed: number): boolean {
  const [, stride] =
    Object.entries(STRIDES).find(([glob]) => matchesGlob(test.file.name, `test/${glob}.test.ts`)) ?? [];
  if (stride === undefined || ALWAYS.test(test.name)) return true;
  return testsOf(test.file).indexOf(test) % stride === seed % stride;
}
