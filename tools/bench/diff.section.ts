import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SCENARIOS, schedules } from './schedules.ts';
import { buildsWith, type Measurement, type Section } from './section.ts';
import { takeTurns } from './turns.ts';

const RUNS = 7;
const UNMEASURED = 2;
const COUNT = 2000;
/** Every tenth schedule is edited between the two trees. */
const EDITED = 10;
const PER_FILE = 50;
const NOW = ['--now', '2026-06-10T03:00:10Z'];

function cronJob(index: number, expression: string, zone: string): string {
  return `apiVersion: batch/v1
kind: CronJob
metadata:
  name: job-${index}
  namespace: team-${index % 40}
spec:
  schedule: "${expression}"
  timeZone: ${zone}
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: busybox:1.37
              args: ["--number", "${index}"]
`;
}

function writeTree(folder: string, offset: number): void {
  mkdirSync(folder);
  const found = schedules(COUNT + COUNT / EDITED, SCENARIOS['40 zones'] ?? []);
  const documents = found.slice(0, COUNT).map(({ expression, zone }, index) => {
    const edited = index % EDITED === 0 && offset > 0 ? found[COUNT + index / EDITED] : undefined;
    return cronJob(index, edited?.expression ?? expression, zone);
  });
  for (let at = 0; at < COUNT; at += PER_FILE)
    writeFileSync(join(folder, `${at}.yaml`), documents.slice(at, at + PER_FILE).join('---\n'));
}

/** Measures a one-week diff of two trees of 2,000 schedules, with a plan of each tree as the baseline. */
export const diffSection = (baseline: string | undefined): Section => ({
  name: 'diff',
  run: async () => {
    const folder = mkdtempSync(join(tmpdir(), 'minutehand-bench-'));
    const base = join(folder, 'base');
    const head = join(folder, 'head');
    writeTree(base, 0);
    writeTree(head, 1);
    const environment = { ...process.env, NODE_COMPILE_CACHE: join(folder, 'cache') };
    const run = (bundle: string, ...argv: readonly string[]): number => {
      const start = performance.now();
      const { status } = spawnSync(process.execPath, [bundle, ...argv, ...NOW], {
        env: environment,
        stdio: ['ignore', 'ignore', 'ignore'],
      });
      if (status !== 0) throw new Error(`${argv.join(' ')} ended with ${status}`);
      return performance.now() - start;
    };
    const results = await takeTurns(buildsWith(baseline), RUNS + UNMEASURED, ({ bundle }) => ({
      plans: run(bundle, 'plan', '-f', base) + run(bundle, 'plan', '-f', head),
      diff: run(bundle, 'diff', '-f', head, '--base', base, '--window', '7d'),
    }));
    rmSync(folder, { recursive: true });
    return results.flatMap(([{ suffix }, samples]): Measurement[] => {
      const measured = samples.slice(UNMEASURED);
      const scenario = `two trees of ${COUNT} schedules, every tenth edited, 7 days${suffix}`;
      return [
        { scenario, subject: 'plan of both trees', runs: measured.map((one) => one.plans), items: 1 },
        { scenario, subject: 'diff', runs: measured.map((one) => one.diff), items: 1 },
      ];
    });
  },
});
