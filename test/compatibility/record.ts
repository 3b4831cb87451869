/** Records a release: `node test/compatibility/record.ts BUILT_CHECKOUT`. Never record to make the test pass. */
import { execFile } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { stringify } from 'yaml';
import { chartFacts } from './chart.ts';
import { recordFlags } from './flags.ts';
import {
  type Facts,
  FIXTURES,
  type Files,
  fixtureFacts,
  helpFacts,
  INPUT,
  inDirectory,
  nameFacts,
  type Run,
  readAll,
  released,
  storedFacts,
} from './interfaces.ts';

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

const root = resolve(process.argv[2] ?? '');
const run: Run = (line, cwd) =>
  new Promise((done) => {
    const argv = [join(root, 'dist/minutehand.mjs'), ...line.split(' ')];
    execFile(
      process.execPath,
      argv,
      { cwd, env: { PATH: process.env['PATH'], HOME: cwd }, maxBuffer: 2 ** 26 },
      (error, stdout, stderr) => done({ code: Number(error?.code ?? 0), stdout, stderr }),
    );
  });

const { version } = JSON.parse(readAll(root, 'package.json'));
const directory = join(import.meta.dirname, 'released', version);
mkdirSync(directory, { recursive: true });

function added(facts: Facts, earlier: Facts): Facts {
  return Object.fromEntries(
    Object.entries(facts)
      .map(([topic, all]) => [topic, all.filter((fact) => !earlier[topic]?.includes(fact))] as const)
      .filter(([, rest]) => rest.length > 0),
  );
}

function save(name: string, value: unknown): void {
  writeFileSync(join(directory, `${name}.yaml`), stringify(value, { lineWidth: 0 }));
}

const codes = readAll(root, 'src/**/*.ts')
  .match(/type DiagnosticCode =[^;]*/)?.[0]
  .match(/(?<=')\w+(?=')/g);
save('names', added({ ...nameFacts(root), codes: codes ?? [] }, released('names')));
const commands = await helpFacts(run, root);
save('commands', added(commands, released('commands')));
save('chart', await chartFacts(root));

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
  const first = released(name);
  save(name, {
    now,
    files: Object.fromEntries(Object.entries(files).filter(([path, text]) => first.files[path] !== text)),
    unchanged: Object.keys(files).filter((path) => first.files[path] === files[path]),
    stored: await storedFacts(run, fixture),
    output: added(await fixtureFacts(run, name, fixture), first.output),
  });
}
save('flags', await recordFlags(run, commands));
