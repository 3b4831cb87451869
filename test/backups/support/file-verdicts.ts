import { restorePointOf } from '#backups/restore/restore-point.ts';
import { survivalOf } from '#backups/restore/survival.ts';
import { Series } from './series.ts';

export function alertOf(series: Series): string {
  const losses = series.judge().losses.filter(({ isOpen }) => isOpen);
  return losses.length === 0 ? 'quiet' : losses.some(({ isSevere }) => isSevere) ? 'loss' : 'dip';
}

/**
 * Gives the Backups of a history to the rules, and returns the faults: a survivor that is overwritten, a loss that is
 * silent or left alone, and a false loss.
 * @param backups each with its time, its `contents`, and the index of the Backup that was `restored` before it
 */
export function judgeHistory(history, backups, mark: number, annotations = {}) {
  const series = new Series(annotations);
  const taken = [];
  const alerts = backups.map(({ at, contents, restored }) => {
    if (restored !== undefined) series.restore(series.backups.indexOf(taken[restored]));
    series.now = at;
    const fields = {
      size: contents.liveBytes + 200,
      strategy: 'command-s3',
      parameters: { format: 'files' },
    };
    taken.push(series.add(`db-${at / 60}`, { ...fields, contents }).backups.at(-1));
    return alertOf(series.expire());
  });
  const [earlier, current] = [backups[mark].restored ?? mark - 1, mark].map((i) => restorePointOf(taken[i]));
  const lost = { lost: 'restore', survived: 'leave' }[survivalOf(earlier, current).verdict] ?? 'ask';
  const isLoss = history.alert[0] === 'loss';
  const harmless = isLoss ? alerts.slice(0, mark) : alerts.slice(history.from ? mark : 0);
  const faults = [
    lost === 'restore' && !history.lost.includes(lost) && 'overwritten',
    isLoss && alerts.slice(mark).includes('quiet') && 'silent',
    isLoss && lost === 'leave' && 'left alone',
    harmless.includes('loss') && 'false loss',
  ];
  return { faults: faults.filter(Boolean), alert: alerts[mark], alerts, lost, series };
}
