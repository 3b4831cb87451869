import { writeFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { actionSection } from './action.section.ts';
import { backupsSection } from './backups.section.ts';
import { calendarSections } from './calendars.section.ts';
import { cleanupSection } from './cleanup.section.ts';
import { cronJobsSection } from './cron-jobs.section.ts';
import { diffSection } from './diff.section.ts';
import { healthSection } from './health.section.ts';
import { historySections } from './history.section.ts';
import { inClusterSection } from './in-cluster.section.ts';
import { jobsSection } from './jobs.section.ts';
import { mariadbSection } from './mariadb.section.ts';
import { NETWORK_ROWS, networkSection } from './network.section.ts';
import { oneNamespaceSection } from './one-namespace.section.ts';
import { postgresSection } from './postgres.section.ts';
import { postgresPodsSection } from './postgres-pods.section.ts';
import { postgresRestoreSection } from './postgres-restore.section.ts';
import { reconcileSection } from './reconcile.section.ts';
import { repositorySection } from './repository.section.ts';
import { HELM_RELEASES, KUSTOMIZE_APPS } from './repository-worlds.ts';
import { scaleSection } from './scale.section.ts';
import { BUNDLE, type Section } from './section.ts';
import { slotSection } from './slot.section.ts';
import { snapshotsSection } from './snapshots.section.ts';
import { startUpSection } from './start-up.section.ts';
import { storedProgramSection } from './stored-program.section.ts';
import { type BenchmarkResult, benchmarkResults, table } from './table.ts';
import { talliesSection } from './tallies.section.ts';
import { validateSection } from './validate.section.ts';
import { waitsSection } from './waits.section.ts';

/*
 * node tools/bench/main.ts [--json FILE] [--size SHARE] [--rounds N] [--namespaces N] [--rows A,B] [--baseline BUNDLE] [SECTION...]
 * One table of medians; without names every section runs.
 * --size scales cron-jobs, one-namespace, the sections of databases, health and the history sections. --rounds applies to action, calendars, validate and the last four, and --namespaces
 * to the history sections. All three apply to backups, --rounds to the repository sections, and --size to repository-helm.
 * --rows selects rows of network, and --rounds is the number of its idle ticks and status runs.
 * --baseline also measures another build. docs/development/benchmarks.md says in which sections.
 */

const { values, positionals } = parseArgs({
  options: {
    json: { type: 'string' },
    size: { type: 'string', default: '1' },
    rounds: { type: 'string', default: '3' },
    namespaces: { type: 'string' },
    rows: { type: 'string' },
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
const networkRows = values.rows?.split(',') ?? Object.keys(NETWORK_ROWS);
if (!networkRows.every((row) => Object.hasOwn(NETWORK_ROWS, row))) {
  console.error(`--rows must name some of these: ${Object.keys(NETWORK_ROWS).join(',')}`);
  process.exit(64);
}

const SECTIONS: readonly Section[] = [
  slotSection,
  reconcileSection,
  snapshotsSection,
  cronJobsSection(Math.ceil(500 * size)),
  ...historySections({ size, rounds, namespaces }, baseline),
  backupsSection({ size, rounds, namespaces, baseline }),
  cleanupSection({ size, rounds, namespaces }),
  ...calendarSections(rounds),
  oneNamespaceSection(Math.ceil(10_000 * size), rounds),
  jobsSection,
  waitsSection,
  startUpSection(baseline),
  inClusterSection(baseline),
  storedProgramSection(baseline),
  networkSection({ rows: networkRows, rounds, baseline }),
  diffSection(baseline),
  validateSection(rounds, baseline),
  actionSection(rounds),
  repositorySection('repository', KUSTOMIZE_APPS, 200, rounds, baseline),
  repositorySection('repository-large', KUSTOMIZE_APPS, 2000, rounds, baseline),
  repositorySection('repository-helm', HELM_RELEASES, Math.ceil(500 * size), rounds, baseline),
  postgresSection(size, rounds, baseline),
  postgresRestoreSection(size, rounds, baseline),
  postgresPodsSection(size),
  mariadbSection(size, rounds, baseline),
  talliesSection(rounds, baseline),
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
console.log(table(rows));
console.log(`\nNode ${machine.node}, zone data ${machine.zoneData}, ${machine.cores} x ${machine.cpu}`);
if (values.json !== undefined) {
  writeFileSync(values.json, `${JSON.stringify({ formatVersion: 1, machine, figures: rows }, null, 2)}\n`);
}
