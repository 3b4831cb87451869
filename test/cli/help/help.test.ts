import { readFile } from 'node:fs/promises';
import { describe, expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';

const REPOSITORY = [
  '--repo DIR',
  '--entry PATH',
  '--target NAME',
  '--renderer COMMAND',
  '--fetch',
  '--checkout URL=DIR',
  '--cache-dir DIR',
];
const INPUT = [
  '-f, --filename PATH',
  '-R, --recursive',
  '-k, --kustomize DIR',
  '--exclude GLOB',
  '--verbose',
];
const CLUSTER = ['--kubeconfig FILE', '--context NAME', '--cluster NAME', '--user NAME', '--as NAME'];
const SELECTION = ['-n, --namespace NAME', '-A, --all-namespaces', '-l, --selector LABELS'];
const DECISION = ['--state DIR', '--now TIME', '--grace DURATION', '--dst safe', '--config FILE'];
const STORED = ['--state DIR', '--now TIME', '--config FILE'];
const BUDGET = ['--max-creates N', '--max-creates-per-lane N', '--max-deletes N', '--fail-on invalid|failed'];
const SHARD = '--shard I/N';
const READING = ['--full', '--events on|off'];
const OUTPUT = ['-o, --output text|json|yaml', '--no-color'];
const LIST_OUTPUT = ['-o, --output text|json|yaml|name|wide', '--no-headers', '--no-color'];
const FROM = '--from FILE';
const HELP = ['-h, --help'];

/** Every flag of each command. */
const VERBS: Readonly<Record<string, readonly string[]>> = {
  reconcile: [
    ...INPUT,
    ...CLUSTER,
    ...SELECTION,
    ...DECISION,
    ...BUDGET,
    ...READING,
    SHARD,
    ...OUTPUT,
    '--dry-run client|server',
    '--plan FILE',
    '--extra',
    '--plan-max-age DURATION',
    '--lease NAMESPACE/NAME',
    '--log-format auto|text|json',
    '--pushgateway URL',
    '--ping URL',
    '--ping-fail URL',
    '--health',
    '--rejected-writes fail|report',
    '--prune',
    ...HELP,
  ],
  plan: [
    ...INPUT,
    ...REPOSITORY,
    FROM,
    ...CLUSTER,
    ...SELECTION,
    ...DECISION,
    ...BUDGET,
    ...READING,
    SHARD,
    ...OUTPUT,
    '--detailed-exitcode',
    ...HELP,
  ],
  next: [
    ...INPUT,
    ...REPOSITORY,
    FROM,
    ...CLUSTER,
    ...SELECTION,
    ...DECISION,
    ...LIST_OUTPUT,
    '--timezone ZONE',
    '--count N',
    '--for DURATION',
    ...HELP,
  ],
  explain: [
    ...INPUT,
    ...REPOSITORY,
    FROM,
    ...CLUSTER,
    ...SELECTION,
    ...DECISION,
    ...OUTPUT,
    '--history',
    ...HELP,
  ],
  simulate: [
    ...INPUT,
    ...REPOSITORY,
    ...CLUSTER,
    ...SELECTION,
    ...DECISION,
    '--max-creates N',
    '--max-creates-per-lane N',
    '--max-deletes N',
    '-o, --output text|json|yaml|wide',
    '--no-color',
    '--from FILE',
    '--for DURATION',
    '--duration [KIND=]DURATION',
    '--pod [JOB[/INDEXES]=]DURATION[:CODE],…',
    '--outcome succeeded|failed',
    '--tick-offset DURATION',
    ...HELP,
  ],
  diff: [
    ...INPUT,
    ...REPOSITORY,
    '--base SIDE',
    '--head SIDE',
    '--statuses FROM',
    '--trailers-from REVISION',
    '--window DURATION',
    '--policies PATH',
    '--validate strict|warn',
    '--prune',
    '--fail-on GUARDS',
    '--acknowledge GUARDS',
    '--detailed-exitcode',
    ...CLUSTER,
    ...SELECTION,
    ...DECISION,
    '-o, --output FORMAT',
    '--report FORMAT=FILE',
    '--comment-id ID',
    '--comment-limit N',
    '--full-report TEXT',
    '--no-color',
    ...HELP,
  ],
  timeline: [
    ...INPUT,
    ...REPOSITORY,
    FROM,
    ...CLUSTER,
    ...SELECTION,
    ...DECISION,
    '-o, --output text|svg|html|json',
    '--no-color',
    '--start TIME',
    '--window DURATION',
    '--timezone ZONE',
    ...HELP,
  ],
  get: [
    '--application KIND/NAME',
    '--plan NAME',
    '--detailed-exitcode',
    ...INPUT,
    ...CLUSTER,
    '-n, --namespace NAME',
    '-A, --all-namespaces',
    ...STORED,
    ...LIST_OUTPUT,
    ...HELP,
  ],
  logs: [
    '--tail N',
    '--follow',
    '-c, --container NAME',
    ...INPUT,
    ...CLUSTER,
    '-n, --namespace NAME',
    '-A, --all-namespaces',
    ...STORED,
    '--no-color',
    ...HELP,
  ],
  run: [
    '--env KEY=VALUE',
    '--arg VALUE',
    '-c, --container NAME',
    '--follow',
    '--wait DURATION',
    '--despite-running',
    '--dry-run client|server',
    ...INPUT,
    ...CLUSTER,
    '-n, --namespace NAME',
    '-A, --all-namespaces',
    '-l, --selector LABELS',
    ...STORED,
    ...OUTPUT,
    ...HELP,
  ],
  backfill: [
    '--despite-exclusion',
    '--repeat',
    '--wait DURATION',
    '--from TIME',
    '--to TIME',
    '--max-creates N',
    '--despite-running',
    '--dry-run client|server',
    ...INPUT,
    ...CLUSTER,
    '-n, --namespace NAME',
    ...DECISION,
    ...OUTPUT,
    ...HELP,
  ],
  suspend: [
    '--all',
    '--dry-run client|server',
    ...INPUT,
    ...CLUSTER,
    '-n, --namespace NAME',
    '-A, --all-namespaces',
    '-l, --selector LABELS',
    ...DECISION,
    ...OUTPUT,
    ...HELP,
  ],
  resume: [
    '--dry-run client|server',
    ...INPUT,
    ...CLUSTER,
    '-n, --namespace NAME',
    '-A, --all-namespaces',
    '-l, --selector LABELS',
    ...DECISION,
    ...OUTPUT,
    ...HELP,
  ],
  validate: [
    ...INPUT,
    ...REPOSITORY,
    '-o, --output text|json|yaml|sarif|junit|github',
    '--no-color',
    '--report FORMAT=FILE',
    '--policies PATH',
    '--validate strict|warn',
    '--strict',
    '--config FILE',
    '--grace DURATION',
    '--now TIME',
    ...HELP,
  ],
  capture: [
    ...INPUT,
    ...CLUSTER,
    ...SELECTION,
    ...DECISION,
    '--max-creates N',
    '--max-creates-per-lane N',
    '--max-deletes N',
    '-o, --output yaml|json',
    '--no-color',
    ...HELP,
  ],
  completion: HELP,
  version: ['-o, --output text|json|yaml', ...HELP],
};

function flagsIn(help: string): readonly string[] {
  const rows = help.split('\n').filter((row) => /^ {2}(?:-[A-Za-z], | {4})--/.test(row));
  return rows.map((row) => row.trim().split(/ {3,}/)[0] ?? '');
}

describe('help', () => {
  test.each(Object.entries(VERBS))(
    'of %s lists its flags with the values that they take',
    async (verb, flags) => {
      const { code, stdout, stderr } = await runMinutehand([verb, '--help']);
      expect({ code, stderr }).toEqual({ code: 0, stderr: '' });
      expect(stdout).toContain(`\n\nUsage: minutehand ${verb}`);
      expect([...flagsIn(stdout)].sort()).toEqual([...flags].sort());
    },
  );

  test.each([
    'reconcile',
    'plan',
    'diff',
    'next',
    'timeline',
    'explain',
    'get',
    'run',
    'backfill',
    'suspend',
    'resume',
    'adopt',
    'validate',
    'capture',
    'completion',
    'version',
  ])('of %s lists its exit codes', async (verb) => {
    const { stdout } = await runMinutehand([verb, '-h']);
    expect(stdout).toContain('Exit codes:\n  0   ');
    expect(stdout).toContain('\n  64  invalid command line or configuration\n');
  });

  test.each(['plan', 'next', 'simulate', 'explain'])('of %s says when to add --state', async (verb) => {
    const { stdout } = await runMinutehand([verb, '--help']);
    expect(stdout.replaceAll('\n', ' ')).toMatch(/With -f, add --state to/);
  });

  test.each(['next', 'simulate', 'explain', 'adopt', 'backfill', 'suspend', 'resume'])(
    'of %s documents exit code 1 for a name that is not found',
    async (verb) => {
      const { stdout } = await runMinutehand([verb, '--help']);
      expect(stdout).toMatch(/^ {2}1 {3}.*not found/m);
    },
  );

  test('without a command lists every command', async () => {
    const { code, stdout } = await runMinutehand([]);
    expect(code).toBe(0);
    for (const verb of Object.keys(VERBS)) expect(stdout).toMatch(new RegExp(`^ {2}${verb} {3,}\\S`, 'm'));
  });

  test('without a command fits 80 columns, and has an example for each common task', async () => {
    const { stdout } = await runMinutehand([], { terminal: { stdout: true, columns: 80 } });
    expect(stdout.split('\n').filter((line) => line.length > 80)).toEqual([]);
    for (const start of ['status -A', 'diff --repo', 'run plan/', 'restore plan/', 'reconcile'])
      expect(stdout).toContain(`  minutehand ${start}`);
  });

  test('is the same for `help COMMAND` and `COMMAND --help`', async () => {
    expect(await runMinutehand(['help', 'plan'])).toEqual(await runMinutehand(['plan', '--help']));
  });

  test('has no line over 100 characters', async () => {
    for (const argv of [[], ...Object.keys(VERBS).map((verb) => [verb])]) {
      const { stdout } = await runMinutehand([...argv, '--help']);
      expect(stdout.split('\n').filter((line) => line.length > 100)).toEqual([]);
    }
  });
});

describe('version', () => {
  test('matches package.json', async () => {
    const { version } = JSON.parse(await readFile('package.json', 'utf8'));
    expect((await runMinutehand(['version'])).stdout).toContain(`minutehand ${version} (`);
  });

  const runtime = { node: '24.0.0', timeZoneData: '2026c', platform: 'linux/x64' };

  test('prints the program, Node, time zone data and platform with -o json', async () => {
    const { stdout } = await runMinutehand(['version', '-o', 'json'], { runtime });
    expect(JSON.parse(stdout)).toEqual({ version: '0.13.0', ...runtime });
  });

  test('prints one line by default, and YAML with -o yaml', async () => {
    expect((await runMinutehand(['--version'], { runtime })).stdout).toBe(
      'minutehand 0.13.0 (Node 24.0.0, time zone data 2026c, linux/x64)\n',
    );
    expect((await runMinutehand(['version', '-oyaml'], { runtime })).stdout).toBe(
      'version: "0.13.0"\nnode: "24.0.0"\ntimeZoneData: "2026c"\nplatform: "linux/x64"\n',
    );
  });
});
