import { BACKUP, BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { DEFRAG } from '#schedules/etcd-defrag-policy/resources.ts';
import { SNAPSHOT } from '#schedules/snapshot-schedule/resources.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { type Site, stamp } from './site.ts';

const CONFIG = 'cronJob: observe\njobDriver: manage\n';
const dated = new Set<string>();

/** Runs a command that writes, and dates the custom resources that it created to the command's time. */
export async function minutehand(
  site: Site,
  at: number,
  argv: readonly string[],
  exitCode = 0,
): Promise<void> {
  const where = ['--kubeconfig', site.server.kubeconfig, '-n', site.namespace, '--config', 'config.yaml'];
  const { code, stdout, stderr } = await runMinutehand([...argv, ...where, '--now', site.time(at)], {
    readText: async () => CONFIG,
  });
  if (code !== exitCode) throw new Error(`${argv.join(' ')} exited with ${code}:\n${stdout}${stderr}`);
  for (const type of [BACKUP_JOB, BACKUP, RESTORE_JOB, SNAPSHOT, DEFRAG]) {
    for (const { metadata } of await site.list(type)) {
      if (dated.has(metadata.uid)) continue;
      dated.add(metadata.uid);
      await site.rewrite(type, metadata.name, (object) => stamp(object, site.time(at)));
    }
  }
}

/** `--full` makes the tick independent of the minute in which the namespace is swept. */
export function tick(site: Site, at: number, exitCode = 0): Promise<void> {
  return minutehand(site, at, ['reconcile', '--full'], exitCode);
}
