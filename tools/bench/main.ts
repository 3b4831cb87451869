import { writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { actionSection } from './action.section.ts';
import { backupsSection } from './backups.section.ts';
import { calendarSections } from './calendars.section.ts';
import { cleanupSection } from './cleanup.section.ts';
import { COMMAND_ROWS, COMMAND_SIZES, COMMAND_STORES, commandsSection } from './commands/commands.section.ts';
import { cronJobsSection, handedOverSection } from './cron-jobs.section.ts';
import { filesSections } from './files.section.ts';
import { healthSection } from './health.section.ts';
import { historySections } from './history.section.ts';
import { inClusterSection } from './in-cluster.section.ts';
import { jobsSection } from './jobs.section.ts';
import { largeMariadbSection, mariadbSection } from './mariadb.section.ts';
import { mongodbSection } from './mongodb.section.ts';
import { NETWORK_ROWS, networkSection } from './network.section.ts';
import { postgresSection } from './postgres.section.ts';
import { postgresPodsSection } from './postgres-pods.section.ts';
import { postgresRestoreSection } from './postgres-restore.section.ts';
import { reconcileSection } from './reconcile.section.ts';
import { repositorySection } from './repository.section.ts';
import { HELM_RELEASES, KUSTOMIZE_APPS } from './repository-worlds.ts';
import { scaleSection } from './scale.section.ts';
import { BUNDLE, type Section } from './section.ts';
import { simulateSection } from './simulate.section.ts';
import { slotSection } from './slot.section.ts';
import { snapshotsSection } from './snapshots.section.ts';
import { startUpSection } from './start-up.section.ts';
import { storedProgramSection } from './stored-program.section.ts';
import { type BenchmarkResult, benchmarkResults, table } from './table.ts';
import { talliesSection } from './tallies.section.ts';
import { tinyBackupSection } from './tiny-backup.section.ts';
import { validateSection } from './validate.section.ts';
import { waitsSection } from './waits.section.ts';

/*
 * node tools/bench/main.ts [--json FILE] [--size SHARE] [--rounds N] [--namespaces N] [--rows A,B] [--baseline BUNDLE] [SECTION...]
 * One table of medians; without names every section runs.
 * --size scales cron-jobs, the default tick of commands, the sections of databases and files, health and the history sections. --rounds applies to action, calendars, validate and the last four, and --namespaces
 * to the history sections. All three apply to backups, --rounds to tiny-backup and the repository sections, and --size to repository-helm.
 * --rows selects rows of network, and --rounds is the number of its idle ticks and status runs.
 * In commands, --rows selects commands by their first word, and --sizes A,B and --stores A,B select the inputs.
 * --baseline also measures another build. CONTRIBUTING.md says in which sections.
 */

const { values, positionals } = parseArgs({
  options: {
    json: { type: 'string' },
    size: { type: 'string', default: '1' },
    rounds: { type: 'string', default: '3' },
    namespaces: { type: 'string' },
    rows: { type: 'string' },
    sizes: { type: 'string' },
    stores: { type: 'string' },
    baseline: { type: 'string' },
  },
  allowPositionals: true,
});
const [size, rounds] = [Number(values.size), Number(values.rounds)];
const baseline = values.baseline === undefined ? undefined : resolve(values.baseline);
const namespaces = values.namespaces === undefined ? undefined : Number(values.namespaces);
if (![size, rounds, namespaces ?? 1].every((value) => value > 0)) {
  console.error('--size, --rounds and --namespaces must be positive numbers');
  process.exit(64);
}

/** The names that a flag selects, in their usual order. Default: all. */
function chosen(flag: 'rows' | 'sizes' | 'stores', known: readonly string[]): readonly string[] {
  const names = values[flag]?.split(',') ?? known;
  if (names.every((name) => known.includes(name))) return known.filter((name) => names.includes(name));
  console.error(`--${flag} must name some of these: ${known.join(',')}`);
  process.exit(64);
}

const selectedRows = chosen('rows', [...new Set([...Object.keys(NETWORK_ROWS), ...COMMAND_ROWS])]);

const SECTIONS: readonly Section[] = [
  slotSection,
  reconcileSection,
  snapshotsSection,
  cronJobsSection(Math.ceil(500 * size)),
  handedOverSection(Math.ceil(500 * size), rounds, baseline),
  ...historySections({ size, rounds, namespaces }, baseline),
  backupsSection({ size, rounds, namespaces, baseline }),
  cleanupSection({ size, rounds, namespaces }),
  ...calendarSections(rounds),
  commandsSection({
    rows: selectedRows,
    sizes: chosen('sizes', COMMAND_SIZES),
    stores: chosen('stores', COMMAND_STORES),
    watched: Math.ceil(10_000 * size),
    rounds,
    baseline,
  }),
  simulateSection(Math.ceil(300 * size), rounds, baseline),
  jobsSection,
  waitsSection,
  startUpSection(baseline),
  inClusterSection(baseline),
  storedProgramSection(baseline),
  networkSection({ rows: selectedRows, rounds, baseline }),
  validateSection(rounds, baseline),
  actionSection(rounds),
  repositorySection('repository', KUSTOMIZE_APPS, 200, rounds, baseline),
  repositorySection('repository-large', KUSTOMIZE_APPS, 2000, rounds, baseline),
  repositorySection('repository-helm', HELM_RELEASES, Math.ceil(500 * size), rounds, baseline),
  postgresSection(size, rounds, baseline),
  postgresRestoreSection(size, rounds, baseline),
  postgresPodsSection(size),
  tinyBackupSection(rounds, baseline),
  mariadbSection(size, rounds, baseline),
  largeMariadbSection('mariadb-large', 1, size, baseline),
  largeMariadbSection('mariadb-four-tables', 4, size, baseline),
  mongodbSection(size, rounds, baseline),
  talliesSection(rounds, baseline),
  ...filesSections(size, rounds, baseline),
  scaleSection(baseline),
  healthSection({ schedules: Math.ceil(10_000 * size), rounds, baseline }),
];

const unknown = positionals.filter((name) => !SECTIONS.some((section) => section.name === name));
if (unknown.length > 0) {
  console.error(
    `no such section: ${unknown.join(', ')}; there are: ${SECTIONS.map((section) => section.name).join(', ')}`,
  );
  process.exit(64);
}

async function runSection(section: Section, name: string, bundle: string): Promise<BenchmarkResult[]> {
  const measurements = await section.run((line) => console.error(`${name}: ${line}`), bundle);
  return benchmarkResults(name, measurements);
}

const rows: BenchmarkResult[] = [];
for (const section of SECTIONS) {
  if (positionals.length > 0 && !positionals.includes(section.name)) continue;
  rows.push(...(await runSection(section, section.name, BUNDLE)));
  if (baseline !== undefined && section.repeatsWithBaseline)
    rows.push(...(await runSection(section, `${section.name}, --baseline`, baseline)));
}
const machine = {
  node: process.version,
  zoneData: process.versions.tz,
  cpu: cpus()[0]?.model ?? 'unknown',
  cores: cpus().length,
};
const unprinted = rows.filter(
  (row) => !SECTIONS.some(({ name, printsTables }) => printsTables && name === row.section),
);
if (unprinted.length > 0) console.log(table(unprinted));
console.log(`\nNode ${machine.node}, zone data ${machine.zoneData}, ${machine.cores} x ${machine.cpu}`);
if (values.json !== undefined) {
  writeFileSync(values.json, `${JSON.stringify({ formatVersion: 1, machine, figures: rows }, null, 2)}\n`);
}
