import { dnsSubdomainProblem } from '#api/metadata.ts';
import type { Session } from '#app/load/session.ts';
import type { OpenedStore } from '#app/ports.ts';
import { preferContextNamespace } from '#app/query/context-namespace.ts';
import { ambiguousName } from '#app/query/object-ref.ts';
import { didYouMean, MinutehandError, notice } from '#app/result.ts';
import { recoveryAdvice } from '#backups/backup-status.ts';
import { BACKUP, JOB_BACKUP_STRATEGY, JOB_DRIVER_GROUP } from '#backups/resources.ts';
import { type RestorePoint, restorePointOf } from '#backups/restore-point.ts';
import { configKeyOf } from '#core/text/field-of.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import type { ListOptions } from '#store/port.ts';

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
      ? `; there is one in namespace ${elsewhere.key.namespace}`
      : didYouMean(name, names);
    throw new MinutehandError('NotFound', `no Backup named ${name} was found${hint}`);
  }
  if (matches.length > 1) throw ambiguousName(matches, 'Backups');
  if (backup.phase === 'Ready') return backup;
  const isRecoverable = backup.phase === '' && backup.strategy.group === JOB_DRIVER_GROUP;
  const advice = isRecoverable ? `; ${recoveryAdvice(backup.key.namespace, name)}` : '';
  const phase = backup.phase === '' ? 'no phase yet' : `the phase ${backup.phase}`;
  throw new MinutehandError(
    'Rejected',
    `${name} has ${phase}: only a Backup that is Ready can be restored${advice}`,
  );
}

/** Finds a Ready Backup by name. Other Backups are listed only if it is missing, to suggest a name or namespace. */
export async function findReadyBackup(session: Session, name: string): Promise<RestorePoint> {
  const {
    store,
    options: { namespace },
  } = session;
  const bounds = namespace === undefined ? {} : { namespaces: [namespace] };
  let points = dnsSubdomainProblem(name) ? [] : await readRestorePoints(store, { ...bounds, name });
  if (!points.some(({ key }) => key.name === name))
    points = await readRestorePoints(store, {
      records: 'none',
      reduce: (page) => {
        const near = nearestName(
          name,
          page.map(({ metadata }) => metadata.name),
        );
        return page.filter(({ metadata }) => metadata.name === name || metadata.name === near);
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
