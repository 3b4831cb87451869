/** Runs each flag of each command, and records how the result differs from the same line without it. */
import { cpSync, readdirSync } from 'node:fs';
import { type RequestListener, request } from 'node:http';
import { join } from 'node:path';
import { parse, parseAllDocuments } from 'yaml';
import { typesOf } from '#core/kind/types-of.ts';
import { lazy } from '#core/object/lazy.ts';
import type { KubeObject } from '#core/object/object.ts';
import { CLAIM, EVENT, LEASE, STATEFUL_SET } from '#core/object/resource.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { REGISTRY } from '#test/support/registry.ts';
import {
  type Facts,
  type Files,
  inDirectory,
  jsonFacts,
  RELEASED,
  type Run,
  readAll,
  released,
  unpacked,
  valueFacts,
  withServer,
} from './interfaces.ts';
import { FINISHED_RUN, logAt } from './logs.ts';

const [etcd, restore, job] = ['etcd-defrag', 'restore', 'indexed-job'].map(released);
const cronJob = (name: string, schedule = '0 * * * *', more = '') => `apiVersion: batch/v1
kind: CronJob
metadata: {name: ${name}, namespace: shop, labels: {app: ${name}}, creationTimestamp: "2026-11-28T00:00:00Z"}
spec:
  schedule: "${schedule}"
  jobTemplate: {spec: {template: {spec: {restartPolicy: Never, containers: [{name: a, image: a}]}}}}
  ${more}
`;
const MANIFESTS: Files = {
  'in/policies.yaml': etcd.files['manifests/policies.yaml'],
  'in/runs.yaml': etcd.files['manifests/runs.yaml'],
  'in/backups.yaml': restore.files['manifests/backups.yaml'],
  'in/dump.yaml': cronJob('dump'),
};
const FILES: Files = {
  ...etcd.files,
  ...MANIFESTS,
  'in/more/report.yaml': cronJob('report'),
  'jobs.yaml': job.files['manifests/jobs.yaml'],
  'invalid.yaml': cronJob('dump', 'never'),
  'typo.yaml': cronJob('dump', '0 * * * *', 'suspended: true'),
  'frozen.yaml': cronJob('dump').replace('labels:', 'annotations: {minutehand.dev/except: "* 3 * * *"}, $&'),
  'succeeded.yaml': `${cronJob('dump')}status: {lastScheduleTime: "2026-11-29T01:00:00Z", lastSuccessfulTime: "2026-11-29T01:05:00Z"}`,
  'berlin.yaml': cronJob('dump', '30 2 * * *', 'timeZone: Europe/Berlin'),
  'deny.yaml': `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: deny}
spec:
  matchConstraints: {resourceRules: [{apiGroups: [batch], apiVersions: [v1], operations: ["*"], resources: [cronjobs]}]}
  validations: [{expression: "false"}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: deny}
spec: {policyName: deny, validationActions: [Deny]}
`,
  'claim.yaml':
    'apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: uploads, namespace: shop}\nspec: {}\n',
  'off.yaml': 'cronJob: "off"\n',
  'repo/a/kustomization.yaml': 'resources: [dump.yaml]\n',
  'repo/a/dump.yaml': cronJob('dump', '5 * * * *'),
  'repo/b/kustomization.yaml': 'resources: [report.yaml]\n',
  'repo/b/report.yaml': cronJob('report'),
};

/** The commands that were added after a7072dc9 need Plans, strategies and Backups with records. */
const SITE = join(RELEASED, '0.2.0-56adae44');
const strategies = lazy(() => unpacked('interfaces/strategies'));

/** A released strategy as JSON. Its scripts would take most of each command's time, and no flag depends on them. */
function withoutScripts(file: string): string {
  const strategy = parse(strategies()[file]);
  for (const name of Object.keys(strategy.spec.scripts ?? {})) strategy.spec.scripts[name] = ':';
  return JSON.stringify(strategy);
}

const siteWith = (read: (file: string) => string): Files => ({
  'in/site.yaml': readAll(SITE, 'strategies/statefulsets.yaml'),
  'in/postgres.yaml': read('postgres-s3.yaml'),
  'in/redis.yaml': read('redis-s3.yaml'),
  'in/backups.yaml': readAll(SITE, 'backups.yaml'),
});
const wholeSite = lazy(() => siteWith((file) => strategies()[file]));
const shortSite = lazy(() => siteWith(withoutScripts));

const parsed = new Map<string, KubeObject[]>();
const objectsOf = (text: string): KubeObject[] =>
  structuredClone(parsed.getOrInsertComputed(text, () => parseAllDocuments(text).map((one) => one.toJS())));

const SINKS =
  'notifications: {sinks: [{name: a, type: webhook, urlFile: hook}, {name: b, type: slack, urlFile: hook}]}';

/** Leaves out sentences, and values that vary or that grow with a new diagnostic, rule or event. */
const UNSTABLE =
  /= .*\s|uid|^\.applied\.|counts\.unchanged|version =|Ms =|duration|\.(rules|place|requests|runtime|tool|time|tick)\b|\.(events|warnings|notes) =|diagnostics\[\]\.(?!code)|[0-9a-f]{10}|127\.0\.0\.1|minutehand-test-/i;

/** Without `--now`, as with `--wait`, times and ages depend on the day of the run. */
const OF_THE_CLOCK = /Seconds = |= \d{4}-\d\d-\d\dT/;

function printedFacts(stdout: string): string[] {
  const markup = /<(svg|html|testsuites)\b|<!--.*?-->|^::\w+|^\| *:?--/m.exec(stdout);
  const logLines = stdout.match(/^(\[\w+\] )?\w+-line-\d$/gm);
  if (logLines !== null) return logLines.map((line) => `prints ${line.replace(' ', '')}`);
  if (/^\{\n/.test(stdout)) return ['prints JSON', ...valueFacts(JSON.parse(stdout))];
  if (/^\{"/.test(stdout)) return ['prints JSON lines'];
  if (/^(formatVersion|apiVersion):/m.test(stdout)) return ['prints YAML', ...valueFacts(parse(stdout))];
  return markup === null ? [] : [`prints ${markup[0]}`];
}

/** The exit code, requests, new files and printed values of a line. `URL` stands for a server on loopback, and `BUCKET` for a copy of the recorded bucket. */
export async function lineFacts(
  run: Run,
  line: string,
  describe = printedFacts,
  siteFiles = shortSite,
): Promise<string[]> {
  const site = /^(coverage|verify|import|restore|download|delete) /.test(line)
    ? { ...siteFiles() }
    : undefined;
  // An import must find the Backups missing.
  if (site && line.startsWith('import')) site['in/backups.yaml'] = '';
  const objects = line.includes('--kubeconfig') ? Object.values(site ?? MANIFESTS).flatMap(objectsOf) : [];
  const isLogs = line.startsWith('logs ');
  const api = await fakeApiServer({
    kinds: [
      ...typesOf(REGISTRY.kinds, REGISTRY.drivers),
      EVENT,
      LEASE,
      ...(site ? [CLAIM, STATEFUL_SET] : []),
      ...(isLogs ? [POD] : []),
    ],
    objects: isLogs ? FINISHED_RUN : objects,
  });
  const sent = new Set<string>();
  const front: RequestListener = (incoming, response) => {
    const { url = '', method, headers } = incoming;
    const [, prefix, path] = /^\/(\w+)(.*)/.exec(url) ?? [];
    sent.add(`requests /${prefix} as ${headers['impersonate-user'] ?? 'itself'}`);
    if (prefix === 'hook') return void response.end();
    if (url.includes('/log?')) return void response.end(logAt(url));
    if (method !== 'GET') sent.add(url.includes('dryRun=All') ? 'sends a dry run' : 'sends a write');
    if (url.includes('/leases')) sent.add('requests a Lease');
    incoming.pipe(
      request(api.url + path, { method, headers }, (answer) =>
        answer.pipe(response.writeHead(answer.statusCode ?? 500, answer.headers)),
      ),
    );
  };
  return withServer(front, (url) => {
    const kubeconfig = JSON.stringify({
      'current-context': 'main',
      contexts: ['main', 'other'].map((name) => ({ name, context: { cluster: name } })),
      clusters: ['main', 'other'].map((name) => ({ name, cluster: { server: `${url}/${name}` } })),
      users: [{ name: 'other', user: { as: 'other' } }],
    });
    return inDirectory(
      {
        ...FILES,
        ...site,
        kubeconfig,
        'data.yaml': readAll(SITE, 'data.yaml'),
        hook: `${url}/hook`,
        'sinks.yaml': SINKS,
      },
      async (cwd) => {
        if (line.includes('BUCKET')) cpSync(join(SITE, 'bucket'), join(cwd, 'bucket'), { recursive: true });
        const before = readdirSync(cwd);
        const { code, stdout } = await run(
          line
            .replace('URL', `${url}/hook`)
            .replace('BUCKET', join(cwd, 'bucket'))
            .replace(' kubeconfig', ` ${join(cwd, 'kubeconfig')}`),
          cwd,
        );
        const created = readdirSync(cwd).filter(
          (name) => !before.includes(name) && !/^\.(cache|config)$/.test(name),
        );
        const varies = (fact: string) =>
          UNSTABLE.test(fact) || (!line.includes('--now') && OF_THE_CLOCK.test(fact));
        const printed = describe(stdout).filter((fact) => describe !== printedFacts || !varies(fact));
        return [`exit ${code}`, ...sent, ...created.map((name) => `creates ${name}`), ...printed];
      },
    );
  }).finally(api.close);
}

/** An hour after the site's newest Backups. */
const SITE_NOW = '--now 2026-12-26T21:00:00Z';

const ARGUMENTS: Readonly<Record<string, string>> = {
  diff: '--base base',
  explain: 'cj/dump',
  get: 'backups',
  run: 'cj/dump',
  backfill: 'cj/dump --from 2026-11-29T00:00:00Z',
  simulate: '--for 2h',
  suspend: 'cj/dump',
  resume: 'etcddefragpolicy/monthly-full',
  mute: 'cj/dump --for 1h',
  adopt: 'etcddefragpolicy/nightly',
  verify: 'backup/sessions-29971680',
  import: 'backups --source BUCKET',
  download: `plan/sessions --before 2026-12-26T18:00:00Z --source BUCKET ${SITE_NOW}`,
  delete: `backup/sessions-29971680 --namespace shop --source BUCKET --yes ${SITE_NOW}`,
  notify: 'test --config sinks.yaml',
  restore: `plan/orders --yes ${SITE_NOW}`,
  logs: 'cj/dump',
};
const CLUSTER = '--kubeconfig kubeconfig';
const RESET = 'cj/dump --reset-anchor';
const SUMMARY = 'summary --dry-run --config sinks.yaml';
const SAVED = '-f manifests --config config.yaml';

/** The fields that the commands without a fixture print. */
export async function commandFacts(run: Run): Promise<Facts> {
  const facts: Facts = {};
  for (const line of [
    'coverage -f data.yaml',
    `coverage ${CLUSTER}`,
    `verify ${ARGUMENTS['verify']} -n shop ${CLUSTER}`,
    `import ${ARGUMENTS['import']} ${CLUSTER}`,
    `notify ${ARGUMENTS['notify']}`,
    `restore plan/orders backup/sessions-29971680 -n shop --yes --without-undo ${CLUSTER}`,
    `restore --all -A --yes --without-undo ${CLUSTER}`,
    `restore --lost -A --yes --without-undo ${CLUSTER}`,
    `download backup/sessions-29971680 --source BUCKET ${CLUSTER}`,
    `delete backup/sessions-29971680 -n shop --source BUCKET --yes ${CLUSTER}`,
    `suspend -l app=dump -n shop ${CLUSTER}`,
    `mute cj/dump --for 1h ${CLUSTER}`,
    `run -l app=dump -n shop ${CLUSTER}`,
    `resume etcddefragpolicy monthly-full nightly -n vault-a ${CLUSTER}`,
  ]) {
    const now = line.startsWith('notify') ? '' : ` ${SITE_NOW}`;
    facts[line] = await lineFacts(
      run,
      `${line}${now} -o json`,
      (stdout) => jsonFacts(JSON.parse(stdout)),
      wholeSite,
    );
  }
  return facts;
}

/** For each flag: its values, the input on which it has an effect, and other arguments than the usual ones. */
const USES: Readonly<Record<string, readonly [values: string, input?: string, args?: string]>> = {
  '--filename': ['in/more', '-f in'],
  '--kustomize': ['repo/a', ''],
  '--exclude': ['**/dump.yaml'],
  '--from': ['capture.yaml', ''],
  '--repo': ['repo/a', ''],
  '--entry': ['b', '--repo repo'],
  '--target': ['b', '--repo repo'],
  '--renderer': ['cat<b/report.yaml', '--repo repo'],
  '--fetch': ['', '--repo repo/a'],
  '--cache-dir': ['cache', '--repo repo/a'],
  '--kubeconfig': ['kubeconfig', ''],
  '--context': ['other', CLUSTER],
  '--cluster': ['other', CLUSTER],
  '--user': ['other', CLUSTER],
  '--as': ['ada', CLUSTER],
  '--full': ['', CLUSTER],
  '--lease': ['shop/tick', CLUSTER],
  '--dry-run': ['client server', `${CLUSTER} --config config.yaml`],
  '--namespace': ['vault-a'],
  '--all-namespaces': ['', `${CLUSTER} -n shop`],
  '--selector': ['app=dump'],
  '--state': ['state', '-f in'],
  '--now': ['2026-11-30T07:00:20Z'],
  '--grace': ['5s'],
  '--dst': ['safe', '-f berlin.yaml --now 2027-03-28T01:00:20Z'],
  '--config': ['off.yaml'],
  '--events': ['off'],
  '--shard': ['1/2'],
  '--max-creates': ['1', '-f in --config config.yaml'],
  '--max-creates-per-lane': ['0'],
  '--max-deletes': ['0'],
  '--plan': ['plan.json', `${SAVED} --now 2026-11-29T03:05:00Z`],
  '--plan-max-age': ['2h', `${SAVED} --plan plan.json --now 2026-11-29T04:00:00Z`],
  '--fail-on': ['invalid', '-f invalid.yaml'],
  '--log-format': ['json', '-f in -o text'],
  '--pushgateway': ['URL'],
  '--health': ['', '-f in --pushgateway URL'],
  '--ping': ['URL'],
  '--ping-fail': ['URL', '-f invalid.yaml --fail-on invalid'],
  '--base': ['repo/a'],
  '--head': ['repo/a', ''],
  '--statuses': ['capture.yaml'],
  '--window': ['2d'],
  '--validate': ['warn', '-f typo.yaml'],
  '--strict': ['', '-f typo.yaml --validate warn'],
  '--policies': ['deny.yaml'],
  '--acknowledge': ['invalid', '-f invalid.yaml --fail-on invalid'],
  '--report': ['sarif=report.sarif'],
  '--comment-id': ['prod', '-f in -o markdown'],
  '--comment-limit': ['4000', '-f in -o markdown'],
  '--full-report': ['artifacts', '-f in -o markdown'],
  '--count': ['7'],
  '--for': ['3h'],
  '--start': ['2026-12-10T00:00:00Z'],
  '--timezone': ['Asia/Tokyo'],
  '--duration': ['CronJob=90m'],
  '--pod': ['shards/2=1m:42', '-f jobs.yaml --now 2026-11-30T12:01:05Z'],
  '--outcome': ['failed'],
  '--tick-offset': ['40s'],
  '--application': ['Redis/other'],
  '--to': ['2026-11-29T01:00:00Z'],
  '--all': ['', CLUSTER, ''],
  'reconcile --prune': ['', '-f in/dump.yaml --state state'],
  'diff --prune': ['', `-f in/dump.yaml ${CLUSTER}`, '--base cluster'],
  'diff --kustomize': ['repo/a', '', '--base repo/b'],
  'diff --renderer': ['cat<b/report.yaml', '--repo repo', '--base repo'],
  'adopt --selector': ['app=dump', CLUSTER, '--all'],
  'diff --output': ['yaml markdown sarif junit github', '-f invalid.yaml'],
  'validate --output': ['yaml sarif junit github', '-f invalid.yaml'],
  'status --fail-on': ['unhealthy unknown', '-f invalid.yaml'],
  'explain --from': ['capture.yaml', '', 'etcddefragpolicy/quota'],
  'get --plan': ['other'],
  'run --despite-running': ['', '-f in', 'etcddefragpolicy/quota'],
  'backfill --despite-running': ['', '-f in', 'etcddefragpolicy/quota --from 2026-11-29T02:00:00Z'],
  'backfill --from': ['2026-11-28T22:00:00Z'],
  '--checkout': ['https://git.invalid/other=repo/b', '--repo repo/a'],
  '--rejected-writes': ['report fail'],
  '--wait': ['1s', CLUSTER],
  'verify --parameter': ['bucket=backups'],
  '--trailers-from': ['HEAD'],
  '--sink': ['b'],
  '--source': ['BUCKET', CLUSTER, 'backups --source missing'],
  'coverage --fail-on': ['unprotected unknown missing-source', '-f data.yaml'],
  'coverage --selector': ['app=none'],
  'diff --fail-on': ['unresolved-schedule unprotected', '-f claim.yaml', '--base data.yaml'],
  'get --detailed-exitcode': ['', '-f in', 'handovers'],
  'verify --namespace': ['shop other'],
  'import --config': ['config.yaml'],
  'notify --config': ['sinks.yaml', '', 'test'],
  'import --writer': ['none 0123abcd'],
  'import --from-namespace': ['staging', `${CLUSTER} -n shop`],
  'adopt --filename': ['in/more', '-f in', RESET],
  'adopt --kustomize': ['repo/a', '', RESET],
  'adopt --state': ['state', '-f in', RESET],
  'suspend --all': ['', CLUSTER, '-n shop'],
  'backfill --wait': ['1s', `${CLUSTER} --config config.yaml --now ${etcd.now}`],
  'suspend --selector': ['app=dump', CLUSTER, '-n shop'],
  'resume --selector': ['app=dump', CLUSTER, '-n shop'],
  'suspend --all-namespaces': ['', CLUSTER, '-l app=dump'],
  'resume --all-namespaces': ['', CLUSTER, '-l app=dump'],
  'mute --for': ['2h 0'],
  'mute --until': ['2026-12-01T00:00:00Z', CLUSTER, 'cj/dump'],
  'mute --all': ['', CLUSTER, '-n shop --for 1h'],
  'mute --selector': ['app=dump', CLUSTER, '-n shop --for 1h'],
  'mute --all-namespaces': ['', CLUSTER, '-l app=dump --for 1h'],
  'run --selector': ['app=dump', CLUSTER, '-n shop'],
  'run --all-namespaces': ['', CLUSTER, '-l app=dump'],
  'coverage --suggest': ['', '-f data.yaml'],
  'restore --all': ['', CLUSTER, `-n shop --yes ${SITE_NOW}`],
  'restore --all-namespaces': ['', CLUSTER, `--all --yes ${SITE_NOW}`],
  'restore --before': ['2026-12-26T18:00:00Z', '-f in', `plan/sessions --yes ${SITE_NOW}`],
  'restore --name': ['undo'],
  'restore --namespace': ['shop other'],
  'restore --now': ['2026-12-26T22:00:00Z'],
  'restore --parameter': ['bucket=backups'],
  'restore --target': ['StatefulSet/sessions'],
  'restore --wait': ['1s', CLUSTER, 'backup/orders-29971920 --name undo --yes'],
  'restore --writer': ['none 0123abcd'],
  'restore --lost': ['', CLUSTER, `-n shop --yes ${SITE_NOW}`],
  'restore --backup-first': ['', `${CLUSTER} --dry-run=client`],
  'restore --without-undo': ['', `${CLUSTER} --dry-run=client`],
  'download --before': ['2026-12-26T18:00:00Z 2026-12-25T00:00:00Z'],
  'download --namespace': ['shop other'],
  'download --now': ['2026-12-26T22:00:00Z'],
  'download --source': ['BUCKET missing'],
  'download --to': ['copy.rdb'],
  'download --writer': ['none 0123abcd'],
  'delete --namespace': ['shop other'],
  'delete --now': ['2026-12-26T22:00:00Z'],
  'delete --plan': ['sessions', CLUSTER, `backups -n shop --source BUCKET --yes ${SITE_NOW}`],
  'delete --source': ['BUCKET missing'],
  'delete --yes': ['', CLUSTER, `backup/sessions-29971680 -n shop --source BUCKET ${SITE_NOW}`],
  'restore --yes': ['', CLUSTER, `plan/orders ${SITE_NOW}`],
  'backfill --despite-exclusion': ['', '-f frozen.yaml'],
  'backfill --repeat': ['', '-f succeeded.yaml'],
  'run --env': ['DAY=monday'],
  'run --arg': ['monday'],
  'run --container': ['a other', '-f in', 'cj/dump --env DAY=monday'],
  'run --follow': ['', CLUSTER, 'cj/dump --wait 1s'],
  'logs --tail': ['1', CLUSTER],
  'logs --follow': ['', CLUSTER],
  'logs --container': ['upload', CLUSTER],
  'logs --namespace': ['shop other', CLUSTER],
  'notify --dry-run': ['', '-f in', 'summary --config sinks.yaml'],
  'notify --filename': ['in/more', '-f in', SUMMARY],
};

/** Returns a line without the flag, followed by one line for each of its values. */
function linesFor(command: string, flag: string, help: readonly string[]): string[] {
  const listed = help.flatMap((fact) => (fact.startsWith(`${flag}=`) ? fact.slice(flag.length + 1) : []));
  const isOfSummary = command === 'notify' && !/^--(sink|config|output|no-color)$/.test(flag);
  const hasInput = isOfSummary || !/version|notify/.test(command);
  const usual = /adopt|suspend|resume|mute|import|download|delete/.test(command)
    ? CLUSTER
    : hasInput
      ? '-f in'
      : '';
  const [values, input = usual, args = isOfSummary ? SUMMARY : (ARGUMENTS[command] ?? '')] = USES[
    `${command} ${flag}`
  ] ??
    USES[flag] ?? [listed.join(' ')];
  const line = (source: string, given: string): string => {
    const isLiveDiff = args === ARGUMENTS['diff'] && (source + given).includes(CLUSTER);
    const rest = `${isLiveDiff ? '-f in --base cluster' : args} ${source}`;
    const kept = given === '' ? rest : rest.replace(new RegExp(`${flag} \\S+`), '');
    const typed = `${command} ${kept} ${given}`;
    // No tick runs on the fake server, so nothing would take an undo Backup.
    const waitsForUndo =
      command === 'restore' && typed.includes(CLUSTER) && !/--(dry-run|without-undo)/.test(typed);
    const words = waitsForUndo ? typed.replace('--yes', '--yes --without-undo') : typed;
    const now = hasInput && help.includes('--now') && !/--(now|wait)/.test(words) ? `--now ${etcd.now}` : '';
    const output = help.includes('--output') && !/ (-o|--output) /.test(words) ? '-o json' : '';
    return `${words} ${now} ${output}`.trim().replace(/ +/g, ' ');
  };
  // A line without input would look for the user's cluster.
  return [
    line(input || (hasInput ? '-f missing' : ''), ''),
    ...values.split(' ').map((value) => line(input, `${flag} ${value}`)),
  ];
}

/** Keeps the exit code, a few facts that the flag adds, and a few that it removes, which start with `not`. */
export async function recordFlags(run: Run, commands: Facts): Promise<Facts> {
  const results: Facts = {};
  const recorded: Facts = {};
  const only = (facts: string[], others: string[]) =>
    facts
      .slice(1)
      .filter((fact) => !others.includes(fact))
      .sort((a, b) => a.length - b.length);
  // The flags of install need Helm and a real server, so test/cluster/install/released.test.ts uses them.
  const offline = Object.entries(commands).filter(([command]) => command !== 'install');
  for (const [command, help] of offline)
    for (const flag of help.filter((fact) => /^--(?!help)[\w-]+$/.test(fact))) {
      const [plain = '', ...lines] = linesFor(command, flag, help);
      for (const line of lines) {
        results[plain] ??= await lineFacts(run, plain);
        const facts = await lineFacts(run, line);
        const removed = only(results[plain], facts).map((fact) => `not ${fact}`);
        recorded[line] = [
          ...facts.slice(0, 1),
          ...[...only(facts, results[plain]).slice(0, 2), ...removed].slice(0, 3),
        ];
      }
    }
  return recorded;
}
