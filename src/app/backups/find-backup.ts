/** Finds the Backup that a command names, and checks that the driver can work on it. */

import { objectsIn } from '#app/session/load/list.ts';
import type { Session } from '#app/session/load/session.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { didYouMean, MinutehandError, notice, rejected } from '#app/session/result.ts';
import { preferContextNamespace } from '#app/tick/select/context-namespace.ts';
import { ambiguousName } from '#app/tick/select/object-ref.ts';
import { recoveryAdvice } from '#backups/api/backup-status.ts';
import { overrideProblem, type Parameters } from '#backups/api/parameters.ts';
import { BACKUP, BACKUP_CLASS, JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP } from '#backups/api/resources.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore/restore-point.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { shell } from '#core/text/shell-quote.ts';
import { dnsSubdomainProblem } from '#kubernetes/api/metadata.ts';
import type { ListOptions } from '#store/port.ts';

export function importAdvice(target = 'NEW', origin = 'OLD'): string {
  const command = shell`minutehand import backups -n ${target} --from-namespace ${origin}`;
  return `to use another namespace's Backups, first run ${command}`;
}

function selectReadyBackup(points: readonly RestorePoint[], name: string, session: Session): RestorePoint {
  const { namespace } = session.options;
  const inScope = points.filter(({ key }) => namespace === undefined || key.namespace === namespace);
  const matches = preferContextNamespace(
    session,
    inScope.filter(({ key }) => key.name === name),
  );
  const [backup] = matches;
  if (backup === undefined) {
    const elsewhere = points.find(({ key }) => key.name === name);
    const names = inScope.map(({ key }) => key.name);
    const hint = elsewhere
      ? `; there is one in namespace ${elsewhere.key.namespace}; ${importAdvice(namespace, elsewhere.key.namespace)}`
      : didYouMean(name, names);
    throw new MinutehandError('NotFound', `no Backup named ${name} was found${hint}`);
  }
  if (matches.length > 1) throw ambiguousName(matches, 'Backups');
  if (backup.phase === 'Ready') return backup;
  const isRecoverable = backup.phase === '' && backup.strategy.group === JOB_DRIVER_GROUP;
  const advice = isRecoverable ? `; ${recoveryAdvice(backup.key.namespace, name)}` : '';
  const phase = backup.phase === '' ? 'no phase yet' : `the phase ${backup.phase}`;
  throw rejected(`${name} has ${phase}: only a Backup that is Ready can be restored${advice}`);
}

/** Finds a Ready Backup by name. Other Backups are listed only if it is missing, to suggest a name or namespace. */
export async function findReadyBackup(session: Session, name: string): Promise<RestorePoint> {
  const { store } = session;
  const hasName = (points: readonly RestorePoint[]): boolean => points.some(({ key }) => key.name === name);
  const named = async (isClusterWide: boolean): Promise<readonly RestorePoint[]> =>
    dnsSubdomainProblem(name) ? [] : readRestorePoints(store, { name, isClusterWide });
  let points = await named(false);
  if (!hasName(points) && session.options.namespace !== undefined) points = await named(true);
  if (!hasName(points))
    points = await readRestorePoints(store, {
      records: 'none',
      reduce: (page) => {
        const names = page.map(({ metadata }) => metadata.name);
        const near = nearestName(name, names);
        return page.filter(({ metadata }) => metadata.name === near);
      },
    });
  return selectReadyBackup(points, name, session);
}

async function readRestorePoints(
  store: OpenedStore,
  narrowing: ListOptions,
): Promise<readonly RestorePoint[]> {
  const listing = await store.list(BACKUP, narrowing);
  if (listing.state === 'read') return listing.objects.map(({ object }) => restorePointOf(object));
  const reason = listing.state === 'unreadable' ? `: ${listing.reason}` : '';
  throw new MinutehandError('Unavailable', `backups could not be read${reason}`);
}

/** Warns if the Job driver is off or only observes, because the request would then wait without any error. */
export async function warnIfDriverIsDisabled(session: Session, { strategy }: RestorePoint): Promise<void> {
  const driver = session.ports.drivers.find(({ types }) => types.includes(JOB_BACKUP_STRATEGY));
  if (driver === undefined || strategy.group !== JOB_DRIVER_GROUP) return;
  const { settings, hasConfig, installation, origin } = session;
  const isKnown = origin !== 'cluster' || hasConfig || installation.state === 'found';
  if (!isKnown || settings.writers[driver.id] === 'manage') return;
  const fix = `set ${configKeyOf(driver.id)}: manage in their configuration`;
  session.notices.push(notice(`the ticks will not run this request until you ${fix}`, 'warning'));
}

export interface OverrideOptions {
  /** Overrides parameters that the Backup has recorded, for this request only. */
  parameters: Readonly<Record<string, string>>;
}

/** Rejects invalid overrides early. If the user cannot read the strategy or classes, the check is left to the tick. */
export async function assertOverridable(
  { store }: Session,
  backup: RestorePoint,
  overrides: Parameters,
): Promise<void> {
  if (Object.keys(overrides).length === 0) return;
  if (backup.strategy.group !== JOB_DRIVER_GROUP)
    throw rejected(
      `${backup.key.name} belongs to the driver ${backup.strategy.group}: only the Job driver takes parameters`,
    );
  const strategy = await store.get(JOB_BACKUP_STRATEGY, { ...backup.strategy, namespace: '' });
  const listed = await store.list(BACKUP_CLASS, {});
  if (strategy.state !== 'found' || listed.state !== 'read') return;
  const classes = objectsIn(listed);
  const problem = overrideProblem(
    { backup: backup.object, strategy: strategy.object, classes, plan: undefined },
    overrides,
  );
  if (problem !== undefined) throw rejected(problem);
}
