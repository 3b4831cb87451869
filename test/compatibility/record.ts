/**
 * Records the last release in RELEASES: `node test/compatibility/record.ts BUILT_CHECKOUT`.
 * Write values.yaml yourself, and changes.yaml if `diff` has new fields or guards. Put the result of
 * `helm package` into test/fixtures/released-charts.
 * Never record to make the test pass.
 */

import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { registerHooks } from 'node:module';
import { join, relative, resolve } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import { brotliCompressSync } from 'node:zlib';
import { stringify } from 'yaml';
import { PATH } from '#test/cluster/backups/services.ts';
import { recordBackEnds } from './back-ends.ts';
import { recordCalendars } from './calendars.ts';
import { chartFacts } from './chart.ts';
import { recordChatAlerts } from './chat-alerts.ts';
import { diffFacts } from './diffs.ts';
import { manifestsIn, recordExamples } from './examples.ts';
import { commandFacts, recordFlags } from './flags.ts';
import { recordHistory } from './history.ts';
import {
  type Facts,
  FIXTURES,
  type Files,
  fixtureFacts,
  helpFacts,
  INPUT,
  inDirectory,
  nameFacts,
  RELEASED,
  RELEASES,
  type Run,
  readAll,
  released,
  releasedFixture,
  storedFacts,
} from './interfaces.ts';
import { recordNotifications } from './notifications.ts';
import { recordProgram } from './program.ts';
import { recordBackups } from './record-backups.ts';
import { recordContents } from './record-contents.ts';
import { recordIdentities } from './record-identities.ts';
import { recordMongodb } from './record-mongodb.ts';
import { recordMysql } from './record-mysql.ts';
import { recordRestores } from './record-restores.ts';
import { recordScheduling } from './record-scheduling.ts';
import { recordSummary } from './summary.ts';

const CONFIG = 'cronJob: manage\nsnapshotPolicy: {retention: manage}\n';
const EVERY_SETTING = `${CONFIG}etcdDefragPolicy: manage
snapshotSchedule: observe
backupPlan: "off"
jobDriver: manage
managedJobs: manage
plan: {startingDeadlineSeconds: 600}
namespaces: [vault-a]
selector: tier!=test
events: "on"
lease: minutehand/minutehand
defaults: {timeZone: Europe/Berlin, grace: 90s, dst: safe}
budgets: {maxCreates: 10, maxCreatesPerLane: 2, maxDeletes: 10}
retries: {budget: 10s, timeout: 5s}
telemetry:
  logFormat: text
  pushgateway: https://push.invalid
  ping: https://ping.invalid/ok
  pingFail: https://ping.invalid/fail
`;

// The checkout's test helpers import vitest, and a second copy of it fails to load.
registerHooks({
  resolve: (specifier, context, next) =>
    next(specifier, specifier === 'vitest' ? { ...context, parentURL: import.meta.url } : context),
});

const root = resolve(process.argv[2] ?? '');
const { runMinutehand } = await import(join(root, 'test/support/run-cli.ts'));
/** Runs the checkout's code in this process, because a recording has several hundred commands. */
const run: Run = (line, cwd) => {
  const argv = line.split(' ').map((word) => (word === 'kubeconfig' ? resolve(cwd, word) : word));
  return runMinutehand(argv, { cwd, env: { PATH, HOME: cwd } });
};

const [previous = '', release = ''] = RELEASES.slice(-2);
const directory = join(RELEASED, release);
const earlier = (name: string) => RELEASES.slice(0, -1).flatMap((one) => released(`${one}/${name}`) ?? []);
mkdirSync(directory, { recursive: true });

function added(facts: Facts, known: Facts[]): Facts {
  return Object.fromEntries(
    Object.entries(facts)
      .map(
        ([topic, all]) =>
          [topic, all.filter((fact) => !known.some((one) => one[topic]?.includes(fact)))] as const,
      )
      .filter(([, rest]) => rest.length > 0),
  );
}

function save(name: string, value: unknown): void {
  writeFileSync(join(directory, `${name}.yaml`), stringify(value, { lineWidth: 0 }));
}

function pack(name: string, value: unknown): void {
  writeFileSync(join(directory, `${name}.json.br`), brotliCompressSync(JSON.stringify(value)));
}

/** For recordings of real servers, to which each run would give other times, uids and checksums. */
async function packOnce(name: string, record: () => Promise<unknown>): Promise<void> {
  if (!existsSync(join(directory, `${name}.json.br`))) pack(name, await record());
}

await packOnce('mariadb', () => recordMysql(root, 'mariadb', "the application's user"));
await packOnce('mysql', () => recordMysql(root, 'mysql', 'the administrator'));
await packOnce('contents', () => recordContents(root));
await packOnce('back-ends', () => recordBackEnds(root));
await packOnce('restores', () => recordRestores(root));
await packOnce('mongodb', () => recordMongodb(root));
await packOnce('identities', () => recordIdentities(root));
pack('program', recordProgram(root));
pack('strategies', manifestsIn(join(root, 'examples/strategies')));
pack('examples', await recordExamples(run, root));
const { simulatedCluster } = await import(join(root, 'test/app/history/cluster.ts'));
save('history', await recordHistory(simulatedCluster));
pack('chat-alerts', await recordChatAlerts(simulatedCluster));
pack('summary', await recordSummary(simulatedCluster));
save('calendars', await recordCalendars(run));
pack('scheduling', await recordScheduling(run));

const { DIAGNOSTIC_HELP } = await import(join(root, 'src/core/model/diagnostic-help.ts'));
save('names', added({ ...nameFacts(root), codes: Object.keys(DIAGNOSTIC_HELP) }, earlier('names')));
const commands = await helpFacts(run, root);
save('commands', added(commands, earlier('commands')));
save('chart', added(await chartFacts(root, release), earlier('chart')));
const notifications = await recordNotifications(run);
if (!isDeepStrictEqual(notifications, earlier('notifications').at(-1))) save('notifications', notifications);
// Each run would give other uids and checksums.
if (!existsSync(join(directory, 'bucket.tar.gz'))) await recordBackups(root, directory);

for (const name of Object.keys(FIXTURES)) {
  const example = join(root, 'examples', name);
  const { now } = JSON.parse(readAll(example, 'expected/plan.json'));
  const files: Files = { 'config.yaml': CONFIG };
  if (name === 'etcd-defrag') files['every-setting.yaml'] = EVERY_SETTING;
  for (const file of readdirSync(example).filter((entry) => entry.endsWith('.yaml'))) {
    const manifest = readAll(example, file).replace(/^ *#.*\n/gm, '');
    files[`manifests/${file}`] = manifest;
    files[`base/${file}`] = manifest.replace(/(schedule|cron): .+/, '$1: "5 5 * * *"');
  }
  await inDirectory(files, async (cwd) => {
    const flags = `${INPUT} --state state --now ${now}`;
    files['plan.json'] = (await run(`plan ${flags} -o json`, cwd)).stdout;
    files['capture.yaml'] = (await run(`capture ${flags}`, cwd)).stdout;
    await run(`reconcile ${flags}`, cwd);
    for (const entry of readdirSync(join(cwd, 'state'), { recursive: true, withFileTypes: true })) {
      const path = join(entry.parentPath, entry.name);
      if (entry.isFile()) files[relative(cwd, path)] = readFileSync(path, 'utf8');
    }
  });
  const fixture = { now, files };
  const before = releasedFixture(previous, name);
  save(name, {
    now,
    files: Object.fromEntries(Object.entries(files).filter(([path, text]) => before.files[path] !== text)),
    unchanged: Object.keys(files).filter((path) => before.files[path] === files[path]),
    stored: await storedFacts(run, fixture),
  });
  // All facts, not only the added ones, because `npm test` replays only the latest release.
  pack(`${name}-output`, await fixtureFacts(run, name, fixture));
}
if (released(`${release}/changes`)) save('diffs', await diffFacts(run, release));
save('output', added(await commandFacts(run), earlier('output')));
save('flags', await recordFlags(run, commands, Object.assign({}, ...earlier('flags'))));
