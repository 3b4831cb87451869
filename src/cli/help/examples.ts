export interface Example {
  readonly about: string;
  /** Shell commands to run first. */
  readonly before?: readonly string[];
  readonly line: string;
  readonly after?: readonly string[];
}

/* The examples that read examples/ work in a clone, and tests run them. */

const DEFRAG = '-f examples/etcd-defrag';
const AT_NIGHT = '--now 2026-11-29T03:00:20Z';
const PLANS = '-f examples/backup-plan';

/** The most common use comes first. */
export const COMMAND_EXAMPLES: Readonly<Record<string, readonly Example[]>> = {
  reconcile: [
    { about: 'Run one tick on the current cluster', line: 'reconcile' },
    {
      about: 'Run one tick on a state directory, without a cluster',
      line: `reconcile ${DEFRAG} --state /tmp/state`,
    },
    {
      about: 'Validate all writes on the API server without storing them',
      line: 'reconcile --dry-run=server',
    },
    { about: 'Apply a reviewed plan', line: 'reconcile --plan plan.json' },
  ],
  notify: [
    { about: 'Send a test message to every sink', line: 'notify test --config config.yaml' },
    { about: 'Test one sink', line: 'notify test --config config.yaml --sink ops' },
  ],
  plan: [
    { about: 'Preview a tick on the current cluster', line: 'plan' },
    { about: 'Preview a tick for manifests at a given time', line: `plan ${DEFRAG} ${AT_NIGHT}` },
    { about: 'Save a plan for reconcile --plan', line: 'plan -o json > plan.json' },
    { about: 'Exit 2 if there are changes', line: `plan ${DEFRAG} --detailed-exitcode` },
  ],
  diff: [
    {
      about: 'Check a pull request, and exit 3 on a risky change',
      line: 'diff --repo . --base git:origin/main... --fail-on recommended',
    },
    { about: 'Compare manifests with the cluster', line: 'diff -R -f deploy/ --base cluster' },
    { about: 'Compare two kustomizations', line: 'diff -k overlays/prod --base ../main/overlays/prod' },
    {
      about: 'Compare two directories and print a pull request comment',
      line: 'diff -f examples/etcd-defrag --base examples/cron-job-dump -o markdown',
    },
  ],
  status: [
    { about: 'Show the health of every schedule in the cluster', line: 'status' },
    {
      about: 'Exit 3 if a schedule in one namespace is unhealthy',
      line: 'status -n shop --fail-on unhealthy',
    },
    {
      about: 'Print a Markdown report from a kubectl dump',
      line: 'status -f examples/cron-job-dump -o markdown',
    },
  ],
  coverage: [
    { about: 'Show which data in the cluster has a backup', line: 'coverage' },
    { about: 'Check a Flux or Argo CD repository', line: 'coverage --repo .' },
    { about: 'Print a Markdown report from manifests', line: 'coverage -f examples/coverage -o markdown' },
  ],
  next: [
    { about: 'Show the next five slots of every schedule in the cluster', line: 'next' },
    { about: 'Show the schedules of a Flux or Argo CD repository', line: 'next --repo .' },
    {
      about: 'Show the next 24 hours of one schedule',
      line: `next etcddefragpolicy/quota ${DEFRAG} --for 24h`,
    },
    { about: 'Print JSON', line: `next ${DEFRAG} --count 3 -o json` },
  ],
  timeline: [
    { about: 'Show the coming week', line: `timeline ${DEFRAG}` },
    {
      about: 'Write an HTML page in a given time zone',
      line: `timeline ${DEFRAG} --timezone Europe/Berlin -o html > timeline.html`,
    },
    { about: 'Show two weeks for the cluster', line: 'timeline --window 2w' },
  ],
  simulate: [
    { about: 'Simulate the next 30 days', line: `simulate ${DEFRAG}` },
    {
      about: 'Simulate a week in which every Job takes two hours',
      line: 'simulate -f examples/cron-job-dump --for 7d --duration CronJob=2h',
    },
    {
      about: 'Simulate a managed Job whose index 2 fails once with exit code 42',
      line: 'simulate job/shards -f examples/indexed-job --for 1h --pod shards/2=1m:42,30s',
    },
    { about: 'Simulate the cluster with every run failing', line: 'simulate --outcome failed' },
  ],
  explain: [
    { about: 'Explain a schedule in the cluster', line: 'explain cronjob/nightly -n shop' },
    {
      about: 'Explain a schedule from manifests',
      line: `explain etcddefragpolicy/quota ${DEFRAG} ${AT_NIGHT}`,
    },
    { about: 'Explain a BackupJob', line: `explain backupjob/sessions-before-upgrade ${PLANS}` },
    { about: 'Explain a managed Job', line: 'explain job/shards -f examples/indexed-job' },
  ],
  get: [
    { about: 'List all backups', line: 'get backups -A' },
    {
      about: 'List the backups of one application',
      line: 'get backups --application Redis/sessions -f examples/restore',
    },
    {
      about: 'List the backups of one Plan as JSON',
      line: 'get backups --plan nightly -n tenant-shop -o json',
    },
    { about: 'List the handed-over schedules', line: 'get handovers -A' },
  ],
  run: [
    { about: 'Run a CronJob now', line: 'run cronjob/nightly -n shop' },
    { about: 'Take a backup before an upgrade, and wait for it', line: 'run plan/db -n shop --wait 30m' },
    {
      about: 'Preview the Job',
      line: 'run cj/pg-backup -f examples/cron-job-dump --dry-run=client',
    },
    {
      about: 'Restore a Backup into another application',
      line: 'run restorejob --backup sessions-1 --target Redis/sessions-staging',
    },
    {
      about: "Restore an old Backup with the image of today's BackupClass",
      line: 'run restorejob --backup orders-29932800 --parameter image=postgres:18',
    },
  ],
  backfill: [
    {
      about: 'Preview the missing runs',
      line: 'backfill cj/dump -n shop --from 2026-11-01T00:00:00Z --dry-run=client',
    },
    {
      about: 'Create the first three missing runs in a range',
      line: 'backfill cj/dump --from 2026-11-01T00:00:00Z --to 2026-11-01T06:00:00Z --max-creates 3',
    },
  ],
  suspend: [
    { about: 'Suspend a CronJob', line: 'suspend cronjob/nightly -n shop' },
    {
      about: 'Validate the change on the API server without storing it',
      line: 'suspend cj/nightly -n shop --dry-run=server',
    },
  ],
  resume: [
    { about: 'Preview the effect of resuming', line: 'resume cronjob/nightly -n shop --dry-run=client' },
    { about: 'Resume a CronJob', line: 'resume cronjob/nightly -n shop' },
  ],
  verify: [
    { about: 'Request a restore test', line: 'verify backup/orders-29932800 -n shop' },
    {
      about: 'Fail unless the test passes in time',
      line: 'verify backup/orders-29932800 -n shop --wait 30m',
    },
  ],
  import: [
    { about: 'Compare the buckets with the Backups', line: 'import backups --dry-run=client' },
    { about: 'Rebuild the Backups of one namespace', line: 'import backups -n shop' },
  ],
  adopt: [
    {
      about: 'Show the field managers of the status',
      line: 'adopt etcddefragpolicy/nightly -n team-a --dry-run=client',
    },
    { about: 'Take over all schedules of a namespace', line: 'adopt --all -n team-a' },
  ],
  capture: [
    { about: 'Capture the current cluster', line: 'capture > capture.yaml' },
    { about: 'Capture the input of a tick for one namespace', line: 'capture -n team-a > capture.yaml' },
    {
      about: 'Capture manifests and a state directory',
      line: `capture ${DEFRAG} --state /tmp/state > capture.yaml`,
    },
    { about: 'Plan offline from the capture', line: 'plan --from capture.yaml' },
  ],
  completion: [
    {
      about: 'Install for bash 4.4 or later, with bash-completion',
      before: ['mkdir -p ~/.local/share/bash-completion/completions'],
      line: 'completion bash > ~/.local/share/bash-completion/completions/minutehand',
    },
    { about: 'Install for bash, without bash-completion', line: 'completion bash >> ~/.bashrc' },
    {
      about: 'Install for zsh',
      before: ['mkdir -p ~/.zfunc'],
      line: 'completion zsh > ~/.zfunc/_minutehand',
      after: ["echo 'fpath=(~/.zfunc $fpath); autoload -Uz compinit; compinit' >> ~/.zshrc"],
    },
    {
      about: 'Install for fish',
      before: ['mkdir -p ~/.config/fish/completions'],
      line: 'completion fish > ~/.config/fish/completions/minutehand.fish',
    },
    { about: 'Load into the current fish session', line: 'completion fish | source' },
  ],
  validate: [
    { about: 'Validate a directory tree', line: 'validate -R -f examples/demo/manifests' },
    {
      about: 'Print GitHub annotations and write a SARIF report',
      line: `validate ${DEFRAG} -o github --report sarif=/tmp/findings.sarif`,
    },
    {
      about: 'Include your own admission policies',
      line: `validate ${DEFRAG} --policies policies/admission`,
    },
  ],
  version: [
    { about: 'Print the versions', line: 'version' },
    { about: 'Print JSON', line: 'version -o json' },
  ],
};

export const PROGRAM_EXAMPLES: readonly Example[] = [
  { about: 'Preview a tick', line: `plan ${DEFRAG}` },
  { about: 'Run one tick on the current cluster', line: 'reconcile' },
  {
    about: 'Run one tick on a state directory, without a cluster',
    line: `reconcile ${DEFRAG} --state /tmp/state`,
  },
  { about: 'Explain a schedule from manifests', line: `explain etcddefragpolicy/quota ${DEFRAG}` },
];
