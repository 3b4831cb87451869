import { spawn } from 'node:child_process';
import { mkdtempDisposable, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { endOf, TELL_USAGE } from '#test/cluster/support/tick-process.ts';
import { calendarSchedule } from '#test/support/calendars.ts';
import { buildsWith, type Measurement, type Section } from './section.ts';
import { takeTurns } from './turns.ts';

const NOW = '2027-02-01T00:00:30Z';

/** A tenth run every few minutes, a fifth hourly, and the others daily or weekly. */
function expressionOf(index: number): string {
  const variant = Math.floor(index / 10);
  const place = index % 10;
  if (place === 0) return `*/${[5, 10, 15][variant % 3]} * * * *`;
  if (place <= 2) return `${(variant % 6) * 10} * * * *`;
  return `${(variant % 4) * 15} ${place} * * ${place === 9 ? variant % 7 : '*'}`;
}

/** Kubernetes runs half of them. Some have a policy, or a calendar with `H`, whose slots depend on the name. */
function cronJobOf(index: number): object {
  const isHandedOver = Math.floor(index / 30) % 2 === 0;
  const cron = isHandedOver && index % 50 === 3 ? 'H H(0-5) * * *' : undefined;
  return calendarSchedule({
    name: `job-${index}`,
    namespace: `team-${index % 12}`,
    schedule: expressionOf(index),
    keys: isHandedOver ? { cron } : { scheduler: undefined },
    spec: { suspend: isHandedOver, concurrencyPolicy: index % 10 <= 1 ? 'Forbid' : 'Allow' },
  });
}

async function simulate(bundle: string, file: string): Promise<{ cpu: number; stdout: string }> {
  const args = [...TELL_USAGE, bundle, 'simulate', '-f', file, '--now', NOW, '-o', 'json'];
  const child = spawn(process.execPath, args, { stdio: ['ignore', 'pipe', 'pipe', 'pipe'] });
  const { code, usage, stdout, stderr } = await endOf(child, performance.now());
  if (code !== 0 || usage === undefined) throw new Error(`simulate exited with ${code}: ${stderr}`);
  return { cpu: usage.cpu, stdout };
}

/** Target: at most a quarter of the CPU time of 0.11.0, as `--baseline`, with the same result. */
export const simulateSection = (count: number, rounds: number, baseline: string | undefined): Section => ({
  name: 'simulate',
  run: async (): Promise<Measurement[]> => {
    await using directory = await mkdtempDisposable(join(tmpdir(), 'minutehand-bench-'));
    const file = join(directory.path, 'cron-jobs.json');
    const items = Array.from({ length: count }, (_, index) => cronJobOf(index));
    await writeFile(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items }));
    const results = await takeTurns(buildsWith(baseline).toReversed(), rounds, ({ bundle }) =>
      simulate(bundle, file),
    );
    const outputs = new Set(results.flatMap(([, samples]) => samples.map(({ stdout }) => stdout)));
    if (outputs.size > 1) throw new Error('the results of simulate differ');
    return results.map(([{ suffix }, samples]) => ({
      scenario: `simulate of ${count} mixed CronJobs for 30 days`,
      subject: `minutehand${suffix}`,
      items: count,
      clock: 'cpu',
      runs: samples.map(({ cpu }) => cpu),
    }));
  },
});
