import { isRepositoryError } from '#core/model/unresolved.ts';
import { keyId } from '#core/object/key.ts';
import { listed, plural } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';
import { objectText } from '#render/text/object-text.ts';
import { isLoss } from '#review/coverage/changes.ts';
import type { Accepted, Diff, GuardName, Tripped } from '#review/diff/diff.ts';
import { ACKNOWLEDGE_TRAILER } from '#review/diff/guards/acknowledgement.ts';
import { matchingDeletions, turnsBackupsOff } from '#review/diff/guards/guard.ts';
import { coverageHeadline, DATA_FINDINGS } from './coverage-lines.ts';

/** What each guard found, after a count of one and of several. */
const FINDINGS: Readonly<
  Record<Exclude<GuardName, 'peak' | 'unprotected'>, readonly [...string[], string, string]>
> = {
  ...DATA_FINDINGS,
  'fires-now': ['schedule has a run due on merge', 'schedules have a run due on merge'],
  'extra-run': ['schedule gets an extra run', 'schedules get an extra run'],
  'run-gap': ['schedule doubles or drops a run', 'schedules double or drop a run'],
  cancels: ['schedule has its unfinished runs cancelled', 'schedules have their unfinished runs cancelled'],
  prunes: ['schedule or policy deletes finished runs', 'schedules or policies delete finished runs'],
  invalid: ['manifest is invalid', 'manifests are invalid'],
  'likely-mistake': ['manifest has a likely mistake', 'manifests have a likely mistake'],
  'never-fires': ['schedule would never run', 'schedules would never run'],
  stops: ['schedule stops running', 'schedules stop running'],
  unresolved: [
    'change may affect schedules and needs a manual review',
    'changes may affect schedules and need a manual review',
  ],
  'unresolved-schedule': [
    'change to a schedule needs a manual review',
    'changes to schedules need a manual review',
  ],
};

const withoutStop = (sentence: string): string => sentence.replace(/\.$/, '');

function backupsOffCount({ broken }: Diff, ids: ReadonlySet<string>): number {
  return broken.filter((one) => turnsBackupsOff(one) && one.object && ids.has(keyId(one.object))).length;
}

function findingTexts({ guard, schedules, findings }: Tripped, diff: Diff): readonly string[] {
  if (guard.name === 'peak')
    return [`${plural(diff.peaks[0]?.after?.starts ?? 0, 'run starts', 'runs start')} in one minute`];
  const ids = new Set(schedules.map(keyId));
  if (guard.name === 'loses-data' || guard.name === 'deletes-data' || guard.name === 'overwrites-data') {
    const deletions = matchingDeletions(guard, diff).filter(({ key }) => ids.has(keyId(key)));
    return coverageHeadline({ ...diff, coverage: [], deletions }).map(withoutStop);
  }
  if (guard.name !== 'unprotected') {
    const [one = '', many] = FINDINGS[guard.name].slice(-2);
    const off = guard.name === 'stops' ? backupsOffCount(diff, ids) : 0;
    const others = findings > off ? [plural(findings - off, one, many)] : [];
    return off > 0 ? ['backups are turned off', ...others] : others;
  }
  const coverage = (diff.coverage ?? []).filter((one) => isLoss(one) && ids.has(keyId(one.key)));
  return coverageHeadline({ ...diff, coverage, deletions: [] }).map(withoutStop);
}

/** A failed build or an unset variable trips an `unresolved` guard too, but needs no second mention. */
function isRepeat({ guard }: Tripped, { unresolved }: Diff, tripped: readonly Tripped[]): boolean {
  if (guard.name !== 'unresolved' && guard.name !== 'unresolved-schedule') return false;
  return (
    tripped.some((one) => one.guard.name === 'invalid' || one.guard.name === 'likely-mistake') &&
    unresolved.every((one) => isRepositoryError(one) || (guard.name !== 'unresolved' && !one.touchesSchedule))
  );
}

/** States what the tripped guards found. */
export function failureText(diff: Diff, tripped: readonly Tripped[]): string {
  const distinct = tripped.filter((one) => !isRepeat(one, diff, tripped));
  // Nobody should acknowledge the other findings without seeing a deletion that no selected guard matches.
  const isGuarded = tripped.some(({ guard }) => guard.name === 'deletes-data');
  const deletions = diff.deletions?.filter(({ effect }) => effect === 'deletes-data' && !isGuarded) ?? [];
  const deleted = coverageHeadline({ ...diff, coverage: [], deletions }).map(withoutStop);
  return `Check failed: ${[...distinct.flatMap((one) => findingTexts(one, diff)), ...deleted].join('; ')}`;
}

export function guardText({ guard, schedules }: Tripped | Accepted, nameOf = objectText): string {
  const name = guard.name === 'peak' ? `peak>${guard.above}` : guard.name;
  const names = [...new Set(schedules.map((key) => nameOf(key)))];
  return names.length === 0 ? name : `${name}: ${listed(names)}`;
}

/** Says how to acknowledge all findings. Commit trailers are read only after a base in Git. */
export function acknowledgementLines(
  { base, broken }: Diff,
  tripped: readonly Tripped[],
): readonly [hint: string, ...lines: string[]] {
  const trailers = [...new Set(tripped.flatMap((one) => one.trailers))];
  if (trailers.length === 0 && broken.some(({ code }) => code === 'InvalidConfig'))
    return ["Fix the error in Minutehand's own settings, which cannot be acknowledged."];
  if (trailers.length === 0) return ['A failed build or an unreadable input cannot be acknowledged.'];
  if (/(^| of )git:/.test(base))
    return ['If this is intended, add the following to the message of a commit in this change:', ...trailers];
  const values = trailers.map((one) => one.slice(`${ACKNOWLEDGE_TRAILER}: `.length));
  return ['If this is intended, add this flag:', shell`--acknowledge ${values.join(',')}`];
}
