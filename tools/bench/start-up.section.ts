import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { peakMemory, race, type TimedCommand } from './race.ts';
import { buildsWith, type Measurement, type Section } from './section.ts';

const RUNS = 200;
const NOW = ['--now', '2026-06-10T03:00:10Z'];

function manifest(index: number): string {
  return `apiVersion: etcd-operator.cozystack.io/v1alpha2
kind: EtcdDefragPolicy
metadata:
  name: nightly-${index}
  namespace: team-a
spec:
  clusterRef:
    name: etcd
  schedule: "${index} 3 * * *"
`;
}

function node(...args: readonly string[]): TimedCommand {
  return { program: process.execPath, args };
}

/**
 * Compares the built program's run time with an empty Node process, with a warm compile cache as in the
 * image.
 */
export const startUpSection = (baseline: string | undefined): Section => ({
  name: 'start-up',
  run: async () => {
    const folder = mkdtempSync(join(tmpdir(), 'minutehand-bench-'));
    for (let index = 0; index < 10; index++) writeFileSync(join(folder, `${index}.yaml`), manifest(index));
    const environment = { ...process.env, NODE_COMPILE_CACHE: join(folder, 'cache') };
    const subjects = [
      { subject: 'node -e 0', racer: node('-e', '0') },
      ...buildsWith(baseline).flatMap(({ bundle, suffix }) => [
        { subject: `version${suffix}`, racer: node(bundle, 'version') },
        {
          subject: `plan, ten schedules in a folder${suffix}`,
          racer: node(bundle, 'plan', '-f', folder, ...NOW),
        },
      ]),
    ];
    const times = await race({ racers: subjects.map(({ racer }) => racer), environment, runs: RUNS });
    const measured = subjects.map(
      ({ subject, racer }, index): Measurement => ({
        scenario: 'start to exit',
        subject,
        runs: times[index] ?? [],
        items: 1,
        note: `at most ${peakMemory(racer, environment).toFixed(0)} MB`,
      }),
    );
    rmSync(folder, { recursive: true });
    return measured;
  },
});
