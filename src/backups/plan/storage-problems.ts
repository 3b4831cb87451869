import { DISMISS_EARLIER_ANNOTATION } from '#backups/api/annotations.ts';
import { backupsIn, type ReadyBackup } from '#backups/api/plan-backups.ts';
import type { BackupVerdict, Judgement } from '#backups/retention/verdict.ts';
import { isRuleReason } from '#backups/retention/verdict-codes.ts';
import { isBeingChecked, lossText } from '#backups/storage/artifact-state.ts';
import { artifactDirectory } from '#backups/storage/artifact-uri.ts';
import { checkHistory, checksOn, hasCheckTemplate, storageKey } from '#backups/storage/check-schedule.ts';
import { unknownEarlierBackups } from '#backups/storage/earlier-backups.ts';
import { liveOtherWriter } from '#backups/storage/other-writer.ts';
import { NO_WRITER, writerText } from '#backups/storage/writers.ts';
import type { OpenContext } from '#core/kind/kind.ts';
import type { BackupProblem, RestoreInquiry } from '#core/kind/restore-evidence.ts';
import type { KubeObject } from '#core/object/object.ts';
import { plural } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';
import type { Instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { DAY } from '#core/time/units.ts';

/** Reports the newest Backup if it is lost, or if nothing has seen its artifact for a day. */
export function storageProblem(
  backups: readonly ReadyBackup[],
  { referents, now }: OpenContext,
  { warningOf }: RestoreInquiry,
): BackupProblem | undefined {
  const [newest] = backups;
  if (newest === undefined) return undefined;
  const { name } = newest.key;
  const loss = lossText(newest);
  if (loss !== undefined)
    return {
      reason: 'BackupLost',
      message: `the newest Backup ${name} cannot be restored: ${loss}`,
      since: newest.observation?.at,
    };
  if (!newest.uri || !hasCheckTemplate(newest, referents)) return undefined;
  const checks = checksOn(
    backups.filter((one) => one.storageCheck && storageKey(one) === storageKey(newest)),
  );
  const { checkedAt, unsuccessful } = checkHistory(newest, checks);
  if (now - checkedAt < DAY) return undefined;
  if (unsuccessful?.message !== undefined)
    return {
      reason: 'StorageCheckFailed',
      message: `the storage of Backup ${name} cannot be checked`,
      cause: unsuccessful.message,
    };
  const advice = unsuccessful
    ? 'its check Job has not finished'
    : 'check that ticks run with jobDriver: manage';
  return {
    reason: 'BackupWarning',
    message: `Backup ${name} was last seen in the storage ${spanText(now - checkedAt)} ago; ${advice}`,
    cause: unsuccessful && backups.filter(isBeingChecked).map(({ object }) => warningOf(object))[0],
  };
}

function lacksPromisedFiles({ backup, verdict, keptFor }: BackupVerdict): boolean {
  if (verdict !== 'lost' || backup.observation?.state === 'Undecryptable') return false;
  return keptFor.some((reason) => reason === 'pinned' || isRuleReason(reason));
}

/** Warns once about the lost files that a pin or the rule should have kept. `storageProblem` reports the newest Backup. */
export function missingFilesWarning({ verdicts }: Judgement): readonly string[] {
  const lost = verdicts.slice(1).filter(lacksPromisedFiles);
  const key = lost[0]?.backup.key;
  if (key === undefined) return [];
  const what = `the files of ${plural(lost.length, 'Backup')} that a pin or the retention rule keeps are missing or changed`;
  const command = shell`minutehand delete backup/${key.name} -n ${key.namespace}`;
  const fix = `shorten minutehand.dev/retention in Git, or delete each, as in ${command}`;
  return [`${what}; check the bucket's lifecycle rules, and then ${fix}`];
}

/** Warns about Backups that cannot be decrypted. Unlike a missing artifact, a lost passphrase can be restored. */
export function passphraseWarning(backups: readonly ReadyBackup[]): readonly string[] {
  const locked = backups.filter(({ observation }) => observation?.state === 'Undecryptable');
  return locked
    .slice(0, 1)
    .map(
      ({ key }) =>
        `the encryption Secret does not decrypt ${plural(locked.length, 'Backup')}, the newest being ${key.name}; add the old passphrase to it as PASSPHRASE_OLD`,
    );
}

/** Reports the artifacts that the Plan's first upload has found, until they are imported or dismissed. */
export function earlierBackupsProblem(
  plan: KubeObject,
  { referents }: OpenContext,
): BackupProblem | undefined {
  const { name, namespace = '', uid } = plan.metadata;
  const earlier = unknownEarlierBackups(plan, backupsIn(referents, namespace)?.byPlan.get(name) ?? []);
  const command = shell`minutehand import backups -n ${namespace}`;
  return (
    earlier && {
      reason: 'EarlierBackups',
      message: `the storage has ${plural(earlier.count, 'earlier Backup')} that this cluster does not know; run ${command}`,
      since: earlier.foundAt,
      cause: `the application may be empty after a rebuild; if you need no earlier Backup, annotate the Plan with ${DISMISS_EARLIER_ANNOTATION}=${uid}`,
    }
  );
}

/** Warns while another cluster stores Backups in the Plan's directory. */
export function sharedStorageWarning(backups: readonly ReadyBackup[], now: Instant): string | undefined {
  const newest = backups.find(({ imported }) => !imported);
  const other = newest && liveOtherWriter(newest.object, now);
  if (other === undefined) return undefined;
  const who =
    other.id === NO_WRITER
      ? 'a cluster with an earlier release'
      : `the writer ${writerText(other.id, other.name)}`;
  return `${who} also stores Backups in ${artifactDirectory(newest?.uri)}; give each cluster its own prefix in backups.bucket`;
}
