import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { styleText } from 'node:util';
import { CLUSTER, CLUSTER_TIME } from '#examples/status/cluster.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { playNight } from './play-night.ts';

async function tour(cwd: string): Promise<void> {
  async function show(title: string, command: string, expectedCode = 0): Promise<void> {
    const terminal = { stdout: true, columns: process.stdout.columns ?? 80 };
    const env = process.stdout.isTTY && process.stdout.hasColors() ? {} : { NO_COLOR: '1' };
    const { code, stdout, stderr } = await runMinutehand(command.split(' '), { cwd, terminal, env });
    if (code !== expectedCode) throw new Error(`minutehand ${command} exited with ${code}: ${stderr}`);
    console.log(`${styleText('bold', title)}\n\n$ minutehand ${command}\n${stdout}`);
  }

  console.log(
    'The commands are real, but the cluster and the clock are simulated with files.\nNo pod runs, and the failures and Backups in steps 1 to 3 are invented.\n',
  );
  await writeFile(join(cwd, 'cluster.json'), CLUSTER);
  const input = `-f cluster.json --now ${CLUSTER_TIME}`;
  await show('1. Two jobs are broken. What is the cause?', `status ${input}`);
  await show(
    "2. Each Backup is tested by restoring it. Sunday's has failed its test.",
    `get backups ${input}`,
  );
  await show(
    '3. A release on Sunday at noon damaged the data. Which Backup is fit to restore?',
    `restore plan/orders --before 2026-11-29T12:00:00Z --dry-run=client ${input}`,
  );

  await cp(join(import.meta.dirname, '../scheduling/month-end.yaml'), join(cwd, 'month-end.yaml'));
  await show(
    '4. With minutehand.dev/cron: "0 18 B#-1 * *", a CronJob runs on the last business day.',
    'next -f month-end.yaml --count 3 --now 2026-10-24T21:05:00Z',
  );
  await cp(join(import.meta.dirname, '../scheduling/after.yaml'), join(cwd, 'after.yaml'));
  await show(
    '5. With minutehand.dev/after, a migration of 03:00 waits until its backup has succeeded.',
    'simulate cronjob/migrate -f after.yaml --for 1d --duration 20m --now 2026-10-26T12:00:00Z',
  );

  await cp(join(cwd, 'manifests'), join(cwd, 'branch'), { recursive: true });
  const file = join(cwd, 'branch', 'cron-jobs.yaml');
  await writeFile(file, (await readFile(file, 'utf8')).replace('30 2 * * *', '0 22 * * *'));
  await show(
    '6. A pull request moves the invoices to 22:00, which adds an extra run tonight.',
    'diff -f branch --base manifests --fail-on recommended --now 2026-10-24T21:05:00Z',
    3,
  );

  // The first tick initializes every status, which would fill the screen.
  await runMinutehand('reconcile -f manifests --state state --now 2026-10-24T20:59:20Z'.split(' '), { cwd });
  await show(
    '7. In the cluster, Minutehand starts every minute, creates the runs that are due, and exits.',
    'reconcile -f manifests --state state --now 2026-10-24T21:00:20Z',
  );
  console.log('For a whole night with a clock change and an outage: npm run demo -- --night');
  console.log('To use minutehand in any directory, run this in the clone: export PATH="$PWD/bin:$PATH"');
}

const args = process.argv.slice(2);
if (args.some((arg) => arg !== '--night')) {
  console.error('usage: npm run demo [-- --night]');
  process.exit(64);
}
const directory = await mkdtemp(join(tmpdir(), 'minutehand-demo-'));
try {
  await cp(join(import.meta.dirname, 'manifests'), join(directory, 'manifests'), { recursive: true });
  if (args.includes('--night')) await playNight({ cwd: directory, state: join(directory, 'state') });
  else await tour(directory);
} finally {
  await rm(directory, { recursive: true, force: true });
}
