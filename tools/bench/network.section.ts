/** Measures ticks and `status` behind a proxy that delays each request. */

import { BACKUP } from '#backups/api/resources.ts';
import { instant } from '#core/time/instant.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import {
  addEarlierHours,
  backUpAndTest,
  finishJobs,
  listEverywhere,
} from '#test/cluster/network/finished-work.ts';
import {
  addPlans,
  dailyAt,
  HOUR,
  type Installation,
  installChart,
  type MeasuredRun,
  measureStatus,
  measureTick,
  numbered,
} from '#test/cluster/network/installation.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import { HELM } from '#test/support/helm.ts';
import { summarize } from './process-samples.ts';
import { BUNDLE, buildsWith, type Measurement, median, type NamedBuild, type Section } from './section.ts';
import { takeTurns } from './turns.ts';
import { withServer } from './with-server.ts';

const DELAY_MS = 100;
/**
 * The minutes of the idle ticks, in the order in which rounds use them. In minutes 10 to 13 of each quarter of an hour,
 * a tick also checks the next runs of 50 of the 200 Plans.
 */
const IDLE_MINUTES = [7, 13, 14, ...Array.from({ length: 45 }, (_, index) => 15 + index)];

export const NETWORK_ROWS = {
  start: 'start 100 Plans in 10 namespaces',
  record: 'record their Backups',
  status: 'status -A, 200 namespaces',
  idle: 'idle tick, 200 namespaces',
  day: 'idle tick after a day of 30 hourly tested Plans',
} as const;

type Row = keyof typeof NETWORK_ROWS;

interface NetworkOptions {
  readonly rows: readonly string[];
  readonly rounds: number;
  readonly baseline: string | undefined;
}

type Report = (row: Row, build: NamedBuild, runs: readonly MeasuredRun[], ...remarks: string[]) => void;

function trafficNotes(runs: readonly MeasuredRun[]): readonly string[] {
  const figure = (unit: string, digits: number, of: (run: MeasuredRun) => number): string => {
    const usual = median(runs.map(of)).toFixed(digits);
    const most = Math.max(...runs.map(of)).toFixed(digits);
    return usual === most ? `${usual} ${unit}` : `${usual} ${unit} (at most ${most})`;
  };
  return [
    figure('round trips', 0, (run) => run.roundTrips),
    figure('requests', 0, (run) => run.requests.length),
    figure('MB down', 2, (run) => run.downloaded / 1e6),
    figure('MB up', 2, (run) => run.uploaded / 1e6),
  ];
}

/** These ticks change the cluster, so each build gets its own server and one sample. */
async function measureWrites(
  server: ApiServer,
  build: NamedBuild,
  { rows }: NetworkOptions,
  report: Report,
): Promise<void> {
  const site = await installChart(server);
  const { slot } = site;
  const tickAt = (seconds: number, delayMs = 0): Promise<MeasuredRun> =>
    measureTick(site, { bundle: build.bundle, now: instant(slot + seconds), delayMs });
  await addPlans(site, { namespaces: numbered('team', 10), perNamespace: 10, cron: dailyAt(slot) });
  await tickAt(-60);
  if (rows.includes('start')) {
    const run = await tickAt(0, DELAY_MS);
    report('start', build, [run], `${(await listEverywhere(server, JOB)).length} Jobs`);
  }
  if (!rows.includes('record')) return;
  // Starts the Jobs for which the measured tick had no time.
  await tickAt(60);
  await finishJobs(server, instant(slot + 90));
  const run = await tickAt(120, DELAY_MS);
  report('record', build, [run], `${(await listEverywhere(server, BACKUP)).length} Backups`);
}

/** Runs the ticks that still have work: they write each Plan's status and history, and check the storage of old Backups. */
async function settle(site: Installation, hour: number): Promise<void> {
  for (const minute of [4, 5, 6]) {
    const now = instant(hour + minute * 60);
    await finishJobs(site.server, now);
    await measureTick(site, { bundle: BUNDLE, now });
  }
}

async function measureReads(server: ApiServer, options: NetworkOptions, report: Report): Promise<void> {
  const { rows, rounds, baseline } = options;
  const site = await installChart(server);
  async function compare(row: Row, hour: number, measure: typeof measureTick): Promise<void> {
    if (!rows.includes(row)) return;
    const minutes = IDLE_MINUTES.slice(0, rounds);
    const results = await takeTurns(buildsWith(baseline), minutes.length, ({ bundle }, round) =>
      measure(site, { bundle, now: instant(hour + (minutes[round] ?? 0) * 60), delayMs: DELAY_MS }),
    );
    for (const [build, runs] of results) report(row, build, runs);
  }

  const cron = dailyAt(site.slot + 12 * HOUR);
  await addPlans(site, { namespaces: numbered('team', 200), perNamespace: 1, cron });
  await settle(site, site.slot);
  await compare('status', site.slot, measureStatus);
  await compare('idle', site.slot, measureTick);
  if (!rows.includes('day')) return;

  const later = { ...site, slot: instant(site.slot + HOUR) };
  await addPlans(later, { namespaces: ['mill'], perNamespace: 30, cron: '0 * * * *', isTested: true });
  await backUpAndTest(later, baseline ?? BUNDLE);
  await addEarlierHours(later);
  await settle(later, later.slot);
  await compare('day', later.slot, measureTick);
}

/** Targets: 100 round trips for `start` and `record`, 40 for `status` and 20 for `idle`, and 1 MB for `day`. */
export function networkSection(options: NetworkOptions): Section {
  const wants = (...rows: readonly Row[]): boolean => rows.some((row) => options.rows.includes(row));
  return {
    name: 'network',
    run: async (say) => {
      const reason = HELM ? missingReason(readAssets()) : 'helm is not installed';
      if (reason !== undefined) {
        say(`skipped because ${reason}`);
        return [];
      }
      const measurements: Measurement[] = [];
      const report: Report = (row, { suffix }, runs, ...remarks) => {
        const samples = runs.map(({ milliseconds, usage }) => ({ milliseconds, ...usage }));
        const summary = summarize(samples, ...trafficNotes(runs), ...remarks);
        say(`${row}${suffix}: ${summary.note}`);
        const measured = { scenario: NETWORK_ROWS[row], subject: `minutehand${suffix}`, items: 1 };
        measurements.push({ ...measured, ...summary });
        if (row !== 'status') return;
        const cpu = samples.flatMap((sample) => sample.cpu ?? []);
        measurements.push({ ...measured, scenario: `${measured.scenario}, CPU`, clock: 'cpu', runs: cpu });
      };
      for (const build of wants('start', 'record') ? buildsWith(options.baseline) : [])
        await withServer((server) => measureWrites(server, build, options, report));
      if (wants('status', 'idle', 'day')) await withServer((server) => measureReads(server, options, report));
      return [...Map.groupBy(measurements, ({ scenario }) => scenario).values()].flat();
    },
  };
}
