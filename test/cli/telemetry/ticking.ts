import { cronJob, list, policy } from '#test/support/manifests.ts';
import { type CliOverrides, type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const DUE = { status: { lastScheduleTime: '2026-06-09T03:00:00Z' } };
export const NOW = '2026-06-10T03:00:10Z';
export const NOW_FLAG = ['--now', NOW];

/** Four schedules: one that fires, one that waits, one that has expired and one that is invalid. */
const MANIFESTS = list(
  policy('fires', DUE),
  cronJob('waits', { status: { lastScheduleTime: '2026-06-10T03:00:00Z' } }),
  policy('too-late', {
    status: { lastScheduleTime: '2026-06-09T02:00:00Z' },
    spec: { schedule: '0 2 * * *', startingDeadlineSeconds: 60 },
  }),
  cronJob('broken', { spec: { schedule: 'every day' } }),
);

/** Creates a temporary directory with the manifests in `in`. */
export function makeTickDirectory(files: Readonly<Record<string, string>> = {}): Promise<string> {
  return temporaryFolder({ 'in/a.json': MANIFESTS, ...files });
}

export function tick(cwd: string, more: readonly string[] = [], io: CliOverrides = {}): Promise<CliResult> {
  return runMinutehand(['reconcile', '-f', 'in', '--state', 'state', ...NOW_FLAG, ...more], { cwd, ...io });
}

/** Runs a tick in a new temporary directory. */
export async function freshTick(more: readonly string[] = [], io: CliOverrides = {}): Promise<CliResult> {
  return tick(await makeTickDirectory(), more, io);
}
