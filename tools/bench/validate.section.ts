import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { ValidateDocument } from '#app/review/validate/validate.ts';
import { preload } from '#test/support/preload.ts';
import { buildsWith, type Measurement, type Section } from './section.ts';
import { takeTurns } from './turns.ts';

const COUNTS = [1000, 10_000];
/** One in this many CronJobs misspells a declared Secret. The others name one that is kept outside Git. */
const JOBS_PER_TYPO = 10;
const REPORT_CPU = preload(`
  import { writeSync } from 'node:fs';
  process.on('exit', () => writeSync(3, JSON.stringify(process.cpuUsage())));
`);

function secretAndCronJob(index: number): string {
  const needed = index % JOBS_PER_TYPO === 0 ? `app-${index}-logni` : `app-${index}-external`;
  return `---
apiVersion: v1
kind: Secret
metadata:
  name: app-${index}-login
  namespace: shop
---
apiVersion: batch/v1
kind: CronJob
metadata:
  name: job-${index}
  namespace: shop
spec:
  schedule: "${index % 60} 3 * * *"
  jobTemplate:
    spec:
      template:
        spec:
          restartPolicy: Never
          containers:
            - name: main
              image: registry.example/task:1
              envFrom:
                - secretRef:
                    name: ${needed}
`;
}

/** Returns the CPU milliseconds of one run. Throws unless it reports exactly the typos. */
function validate(bundle: string, file: string, count: number): number {
  const args = [...REPORT_CPU, bundle, 'validate', '-f', file, '-o', 'json'];
  const { status, stdout, stderr, output } = spawnSync(process.execPath, args, {
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    stdio: ['ignore', 'pipe', 'pipe', 'pipe'],
  });
  if (status !== 0) throw new Error(`validate exited with ${status}: ${stderr}`);
  const { counts }: ValidateDocument = JSON.parse(stdout);
  if (counts.warnings !== count / JOBS_PER_TYPO) throw new Error(`validate gave ${counts.warnings} warnings`);
  const { user, system }: NodeJS.CpuUsage = JSON.parse(output[3] ?? '');
  return (user + system) / 1000;
}

async function measure(
  directory: string,
  rounds: number,
  baseline: string | undefined,
): Promise<readonly Measurement[]> {
  const subjects = COUNTS.flatMap((count) => {
    const file = join(directory, `${count}.yaml`);
    writeFileSync(file, Array.from({ length: count }, (_, index) => secretAndCronJob(index)).join(''));
    return buildsWith(baseline).map((build) => ({ ...build, count, file }));
  });
  const results = await takeTurns(subjects, rounds, ({ bundle, file, count }) =>
    validate(bundle, file, count),
  );
  return results.map(([{ count, suffix }, runs]) => ({
    scenario: 'undeclared Secrets',
    subject: `${count} Secrets and CronJobs${suffix}`,
    items: 1,
    clock: 'cpu',
    runs,
  }));
}

/** Target: ten times the Secrets and CronJobs take at most 12 times the CPU time. */
export const validateSection = (rounds: number, baseline: string | undefined): Section => ({
  name: 'validate',
  run: () => {
    const directory = mkdtempSync(join(tmpdir(), 'minutehand-bench-'));
    return measure(directory, rounds, baseline).finally(() => rmSync(directory, { recursive: true }));
  },
});
