import { describe, expect, test } from 'vitest';
import { cronJob, list, policy } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** Each command line with the first line of its error. */
const ROWS: readonly (readonly [readonly string[], string])[] = [
  [['plan', '--foo'], 'error: unknown flag --foo'],
  [['plan', '--bogus'], 'error: unknown flag --bogus'],
  [['plan', '--bogus=1'], 'error: unknown flag --bogus'],
  ...['--dry-run', '--dry-run=client'].map((flag): readonly [readonly string[], string] => [
    ['plan', '-f', '.', flag],
    'error: unknown flag --dry-run; use minutehand plan to preview a tick',
  ]),
  [
    ['reconcile', '-f', '.', '--dry-run'],
    'error: --dry-run needs a value: use --dry-run=client or --dry-run=server',
  ],
  [
    ['reconcile', '-f', '.', '--dry-run', 'yes'],
    'error: --dry-run cannot be "yes": use one of client, server',
  ],
  [
    ['reconcile', '-f', '.', '--dry-run=server'],
    'error: --dry-run=server requires a cluster: with manifests, use --dry-run=client',
  ],
  [
    ['reconcile', '-f', '.', '--kubeconfig', '/home/me/.kube/config'],
    'error: --kubeconfig cannot be used with -f or -k',
  ],
  [['plan', '-f', '.', '--context', 'prod'], 'error: --context cannot be used with -f or -k'],
  [
    ['validate', '-f', '.', '--kubeconfig', 'x'],
    'error: unknown flag --kubeconfig; this command does not connect to a cluster',
  ],
  [
    ['plan', '-f', '.', '--prune'],
    'error: unknown flag --prune; preview pruning with minutehand reconcile -f PATH --prune --dry-run=client',
  ],
  [['plan', '--state', 'state'], 'error: --state requires manifests: add -f PATH'],
  [
    ['reconcile', '--prune', '--kubeconfig', 'x'],
    'error: --prune requires -f: it only applies to a state directory',
  ],
  [
    ['plan', '--kubeconfig', 'nowhere.yaml'],
    "error: the kubeconfig nowhere.yaml cannot be read: ENOENT: no such file or directory, open 'nowhere.yaml'",
  ],
  [['plan', '--filenam', 'a'], 'error: unknown flag --filenam; did you mean --filename?'],
  [['plan', '--fille', 'a'], 'error: unknown flag --fille; did you mean --filename (-f)?'],
  [['diff', '--files=a'], 'error: unknown flag --files; did you mean --filename (-f)?'],
  [['version', '--file', 'a'], 'error: unknown flag --file'],
  [
    ['capture', 'extra'],
    'error: unexpected argument "extra": this command takes none; did you mean -f extra?',
  ],
  [['plan', '--constructor', 'a'], 'error: unknown flag --constructor'],
  [['plan', '--toString'], 'error: unknown flag --toString'],
  [['plan', '-x'], 'error: unknown flag -x'],
  [['plan', '-f'], 'error: --filename needs a value'],
  [['plan', '-f', ''], 'error: --filename: "" must not be empty'],
  [['plan', '-f', '.', '-n', ''], 'error: --namespace: "" must not be empty'],
  ...['Team_A', 'a.b', '-a', `a${'b'.repeat(63)}`].map((name): readonly [readonly string[], string] => [
    ['plan', '-f', '.', `--namespace=${name}`],
    `error: --namespace: "${name}" is not a valid namespace: use at most 63 lower-case letters, digits and -, with a letter or digit at both ends`,
  ]),
  [
    ['next', '--kubeconfig', 'x', '-n', 'shop,team-a'],
    'error: --namespace: "shop,team-a" is not a valid namespace: to select several, set `namespaces: [a, b]` in the configuration',
  ],
  [
    ['plan', 'manifests'],
    'error: unexpected argument "manifests": this command takes none; did you mean -f manifests?',
  ],
  [
    ['plan', '-f', '.', '--now', 'noon'],
    'error: --now: "noon" is not a time such as 2026-11-29, "2026-11-29 03:00", 2026-11-29T03:00:00Z or "2h ago"',
  ],
  [
    ['plan', '-f', '.', '--now', '2026-12-01 24:15'],
    'error: --now: "2026-12-01 24:15" has a time of day that does not exist: use 00:00 to 23:59',
  ],
  [
    ['plan', '-f', '.', '--now='],
    'error: --now: "" is not a time such as 2026-11-29, "2026-11-29 03:00", 2026-11-29T03:00:00Z or "2h ago"',
  ],
  [
    ['plan', '-f', '.', '--now', '2026-02-30T00:00:00Z'],
    'error: --now: "2026-02-30T00:00:00Z" has a day that does not exist',
  ],
  [['next', '-f', '.', '--for', '7'], 'error: --for: "7" has no unit: use 7m, 7h or 7d, or 7s for seconds'],
  [['plan', '-f', '.', '--grace', '90x'], 'error: --grace: "90x" is not a duration such as 90s, 1h30m or 7d'],
  [['plan', '-f', '.', '--grace', '1y'], 'error: --grace: "1y" is not a duration such as 90s, 1h30m or 7d'],
  [['plan', '-f', '.', '--grace', '-5s'], 'error: --grace: "-5s" is not a duration such as 90s, 1h30m or 7d'],
  [
    ['plan', '-f', '.', '--grace', '100000h'],
    'error: --grace: "100000h" is too long: the maximum is 3650d (ten years)',
  ],
  [
    ['plan', '-f', '.', '--max-creates', '-1'],
    'error: --max-creates: "-1" is not a whole number from 0 to 1000000',
  ],
  [
    ['plan', '-f', '.', '--max-deletes', '1.5'],
    'error: --max-deletes: "1.5" is not a whole number from 0 to 1000000',
  ],
  [['plan', '-f', '.', '-oxml'], 'error: --output cannot be "xml": use one of text, json, yaml'],
  [['plan', '-f', '.', '--dst', 'clean'], 'error: --dst cannot be "clean": use safe'],
  [['plan', '-f', '.', '--fail-on', 'held'], 'error: --fail-on cannot be "held": use one of invalid, failed'],
  [
    ['plan', '-f', '.', '-l', 'app in web'],
    `error: --selector: "app in web" is not a valid label selector: unable to parse requirement: found 'web', expected: '('; example: app=web,tier in (a,b),!legacy`,
  ],
  [
    ['plan', '-f', '.', '--state', 'a', '--state', 'b'],
    'error: --state is given twice, with "a" and "b": keep one',
  ],
  [
    ['plan', '-f', '.', '--state', 'a\u001b[31m', '--now', '\u202Ex'],
    'error: --now: "\\u202ex" is not a time such as 2026-11-29, "2026-11-29 03:00", 2026-11-29T03:00:00Z or "2h ago"',
  ],
  [['simulate', '-f', '.', '--for', '732d'], 'error: --for: "732d" must be between 1m and 731d (two years)'],
  [
    ['simulate', '-f', '.', '--for', '3651d'],
    'error: --for: "3651d" must be between 1m and 731d (two years)',
  ],
  [['timeline', '-f', '.', '--window', '3651d'], 'error: --window: "3651d" is too long: the maximum is 35d'],
  [['next', '-f', '.', '--count', '0'], 'error: --count: "0" is not a whole number from 1 to 1000000'],
  [
    ['next', '-f', '.', '--for', 'tomorrow'],
    'error: --for: "tomorrow" is not a duration such as 90s, 1h30m or 7d',
  ],
  [['explain', '-f', '.'], 'error: KIND/NAME is missing'],
  [
    ['explain', 'nightly', '-f', '.'],
    'error: "nightly" is not an object reference: use KIND/NAME, such as cronjob/nightly',
  ],
  [
    ['explain', 'cj/a/b', '-f', '.'],
    'error: "cj/a/b" is not an object reference: use KIND/NAME, such as cronjob/nightly',
  ],
  [
    ['explain', '15 4 * * 1-5', '-f', '.'],
    'error: "15 4 * * 1-5" is not an object reference: use KIND/NAME, such as cronjob/nightly, or explain an expression with minutehand next',
  ],
  [['explain', 'cj', 'a', 'b', '-f', '.'], 'error: unexpected argument "b" after 2 others: use KIND/NAME'],
  [
    ['explain', 'cronjbo/a', '-f', '.'],
    'error: "cronjbo" is not a kind that explain supports: did you mean cronjob?',
  ],
  [
    ['explain', 'deployment/a', '-f', '.'],
    'error: "deployment" is not a kind that explain supports: use one of etcddefragpolicy.etcd-operator.cozystack.io, cronjob.batch, snapshotschedule.kopiur.home-operations.com, plan.backups.cozystack.io, schedule.velero.io, scheduledbackup.postgresql.cnpg.io, cronworkflow.argoproj.io, replicationsource.volsync.backube, kopiamaintenance.volsync.backube, schedule.k8up.io, recurringjob.longhorn.io, repository.kopiur.home-operations.com, clusterrepository.kopiur.home-operations.com, maintenance.kopiur.home-operations.com, snapshotpolicy.kopiur.home-operations.com, repositoryreplication.kopiur.home-operations.com, snapshotreplication.kopiur.home-operations.com, backupjob.backups.cozystack.io, restorejob.backups.cozystack.io, backup.backups.cozystack.io, job.batch',
  ],
  [
    ['explain', 'etcddefrag/a', '-f', '.'],
    'error: "etcddefrag" is a run, not a schedule: specify its etcddefragpolicy',
  ],
  [
    ['explain', 'cronjobs.apps/a', '-f', '.'],
    'error: "cronjobs.apps" is not a kind that explain supports: use one of etcddefragpolicy.etcd-operator.cozystack.io, cronjob.batch, snapshotschedule.kopiur.home-operations.com, plan.backups.cozystack.io, schedule.velero.io, scheduledbackup.postgresql.cnpg.io, cronworkflow.argoproj.io, replicationsource.volsync.backube, kopiamaintenance.volsync.backube, schedule.k8up.io, recurringjob.longhorn.io, repository.kopiur.home-operations.com, clusterrepository.kopiur.home-operations.com, maintenance.kopiur.home-operations.com, snapshotpolicy.kopiur.home-operations.com, repositoryreplication.kopiur.home-operations.com, snapshotreplication.kopiur.home-operations.com, backupjob.backups.cozystack.io, restorejob.backups.cozystack.io, backup.backups.cozystack.io, job.batch',
  ],
  [
    ['suspend', 'job/shards', '-f', '.'],
    'error: "job" is not a schedule: specify the cronjob that created it, if any; minutehand explain job/NAME shows its state',
  ],
  [
    ['next', 'backupjob/a', '-f', '.'],
    'error: "backupjob" is not a schedule: specify the plan that created it, if any; minutehand explain backupjob/NAME shows its state',
  ],
  [
    ['resume', 'restorejob/a', '-f', '.'],
    'error: "restorejob" is not a schedule: minutehand explain restorejob/NAME shows its state',
  ],
  [
    ['explain', 'snapshot/a', '-f', '.'],
    'error: "snapshot" is a run, not a schedule: specify its snapshotschedule',
  ],
  [['completion', 'nushell'], 'error: "nushell" is not a supported shell: use one of bash, zsh, fish'],
  [
    ['adopt', 'cj/a', '-f', '.'],
    'error: adopt reads manifests and state directories only with --reset-anchor',
  ],
  [['version', '-f', '.'], 'error: unknown flag --filename; this command does not read manifests'],
  [['completion'], 'error: one of bash, zsh, fish is missing'],
  [['completion', 'bash', 'zsh'], 'error: unexpected argument "zsh": this command takes only one'],
  [['pln'], 'error: unknown command "pln"; did you mean plan?'],
  [['constructor'], 'error: unknown command "constructor"'],
  [['version', 'now'], 'error: unexpected argument "now": this command takes none'],
];

describe('usage errors', () => {
  test.each(ROWS)('%j exits 64 with a specific message', async (argv, wanted) => {
    const { code, stdout, stderr } = await runMinutehand(argv);
    expect(stderr.split('\n')[0]).toBe(wanted);
    expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
  });

  test('validate without -f says how to pass manifests', async () => {
    const { code, stderr } = await runMinutehand(['validate']);
    expect(code).toBe(64);
    expect(stderr).toBe(
      'error: no manifests specified: use minutehand validate -f PATH (a file, a directory or - for standard input) or --repo DIR\n',
    );
  });

  test.each(['reconcile', 'plan', 'next'])(
    '%s without manifests or a cluster says how to pass either',
    async (verb) => {
      const { code, stdout, stderr } = await runMinutehand([verb], { env: { HOME: '/nowhere' } });
      expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
      expect(stderr).toBe(
        'error: no cluster to read: specify a kubeconfig with --kubeconfig or KUBECONFIG, or manifests with -f\n',
      );
    },
  );

  test('a name that exists in two namespaces is an error that lists both', async () => {
    const cwd = await temporaryFolder({
      'a.json': list(
        cronJob('twin'),
        cronJob('twin', { metadata: { namespace: 'quay', uid: 'uid-2' } }),
        policy('twin'),
      ),
    });
    const { code, stderr, stdout } = await runMinutehand(['explain', 'cj/twin', '-f', '.'], { cwd });
    expect({ code, stdout }).toEqual({ code: 64, stdout: '' });
    expect(stderr).toBe(
      [
        'error: several schedules have this name; choose one with -n NAMESPACE or KIND.GROUP/NAME:',
        '  CronJob harbor/twin',
        '  CronJob quay/twin',
        '',
      ].join('\n'),
    );
  });
});
