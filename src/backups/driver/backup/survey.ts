/**
 * The upload step of a backup lists its directory in the storage, and reports a survey. This file turns that report into
 * annotations of the new Backup. They warn of artifacts from before this cluster, and of another cluster that writes there.
 */

import {
  EARLIER_BACKUPS_ANNOTATION,
  OTHER_WRITER_ANNOTATION,
  WRITER_ANNOTATION,
  WRITER_NAME_ANNOTATION,
} from '#backups/api/annotations.ts';
import { knownBackupsOf, planNameOf, readyBackups } from '#backups/api/plan-backups.ts';
import { BACKUP, BACKUP_JOB, PLAN } from '#backups/api/resources.ts';
import type { Survey } from '#backups/driver/job/pod-reports.ts';
import type { Order } from '#backups/driver/order/order.ts';
import { restorePointOf } from '#backups/restore/restore-point.ts';
import { artifactDirectory } from '#backups/storage/artifact-uri.ts';
import {
  type EarlierBackups,
  mayHaveUnknownPast,
  unknownEarlierBackups,
} from '#backups/storage/earlier-backups.ts';
import {
  liveOtherWriter,
  type OtherWriter,
  otherWriterText,
  seenBetween,
} from '#backups/storage/other-writer.ts';
import type { Referents } from '#core/model/referents.ts';
import { canonicalJson } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { formatInstant } from '#core/time/instant.ts';

interface Upload {
  readonly order: Order;
  readonly uri: string | undefined;
  readonly survey: Survey;
  readonly referents: Referents;
}

/** Matches `NAME.UID.EXTENSION` and `NAME.EXTENSION`. `UID` is the first eight characters of the BackupJob's uid. */
const ARTIFACT_FILE = /^(.*?)(?:\.([0-9a-f]{8}))?\.[a-z]+$/;

/** Whether the file belongs to a Backup in this cluster, or to a BackupJob that has no Backup yet. */
function isKnownFile(file: string, { order, referents }: Upload): boolean {
  const [, name = '', uidPrefix] = ARTIFACT_FILE.exec(file) ?? [];
  const backup = referents.find(BACKUP, order.namespace, name);
  if (backup.state === 'found' && restorePointOf(backup.object).uri?.endsWith(`/${file}`)) return true;

  const backupJob = referents.find(BACKUP_JOB, order.namespace, name);
  if (backupJob.state !== 'found' || uidPrefix === undefined) return false;
  return backupJob.object.metadata.uid?.slice(0, 8) === uidPrefix;
}

/**
 * Returns the record of stored artifacts that no Backup describes, as after a cluster was rebuilt. Each new Backup repeats
 * the record until the user imports or dismisses them. A Backup without the record ends the warning for good.
 */
function findEarlierBackups(upload: Upload, knownBackups: readonly KubeObject[]): EarlierBackups | undefined {
  const { order, survey, referents } = upload;
  const plan = referents.find(PLAN, order.namespace, planNameOf(order.object) ?? '');
  if (plan.state !== 'found' || !mayHaveUnknownPast(plan.object, knownBackups)) return undefined;
  const previousRecord = unknownEarlierBackups(plan.object, knownBackups);

  const { stored, isReportMissing } = survey;
  if (stored === undefined) {
    if (previousRecord !== undefined) return previousRecord;
    // If the pod was deleted before a tick read its report, a count of 0 makes the next upload count again.
    return isReportMissing ? { count: 0, foundAt: order.now } : undefined;
  }

  // Copying a bucket changes the files' times, so one of this cluster's files can become the oldest.
  // The warning therefore stays while there are more artifacts than Backups.
  const unknownCount = stored.count - knownBackups.length;
  if (previousRecord !== undefined && unknownCount > 0) return previousRecord;

  const isOldestUnknown = stored.count !== 0 && !isKnownFile(stored.oldest, upload);
  if (!isOldestUnknown) return undefined;
  return previousRecord ?? { count: Math.max(1, unknownCount), foundAt: order.now };
}

/** Returns another cluster that is storing Backups in the same directory. */
function findOtherWriter(
  { order, uri, survey, referents }: Upload,
  knownBackups: readonly KubeObject[],
): OtherWriter | undefined {
  // At this cluster's first upload to a directory, another cluster's files can be those of its predecessor.
  const previous = readyBackups(knownBackups, referents, order.now).find(({ imported }) => !imported);
  if (previous === undefined || artifactDirectory(previous.uri) !== artifactDirectory(uri)) return undefined;

  // An upload reports only what was stored since the previous one, so an hourly Plan sees a daily writer once a day.
  // In between, each Backup repeats the previous one's record. Otherwise the warning would come and go.
  if (survey.otherWriter === undefined) return liveOtherWriter(previous.object, order.now);
  return seenBetween(survey.otherWriter, previous.takenAt, order.now);
}

function earlierBackupsText({ count, foundAt }: EarlierBackups): string {
  return canonicalJson({ count, foundAt: formatInstant(foundAt) });
}

export function surveyAnnotations(upload: Upload): Readonly<Record<string, string>> {
  const { order, survey, referents } = upload;
  const planBackups = knownBackupsOf(referents, order.namespace, planNameOf(order.object) ?? '');
  // An interrupted tick may have created this upload's Backup already.
  const knownBackups = planBackups.filter(({ metadata }) => metadata.name !== order.name);
  const earlierBackups = findEarlierBackups(upload, knownBackups);
  const otherWriter = findOtherWriter(upload, knownBackups);
  return omitUndefined({
    [WRITER_ANNOTATION]: survey.writer?.id,
    [WRITER_NAME_ANNOTATION]: survey.writer?.name || undefined,
    [EARLIER_BACKUPS_ANNOTATION]: earlierBackups && earlierBackupsText(earlierBackups),
    [OTHER_WRITER_ANNOTATION]: otherWriter && otherWriterText(otherWriter),
  });
}
