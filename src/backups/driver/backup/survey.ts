/** Turns what an upload has seen in its directory into annotations of the new Backup. */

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

/** Whether the file belongs to a Backup, or to a BackupJob that has none yet. */
function isKnownFile(file: string, { order, referents }: Upload): boolean {
  const [, name = '', uid] = /^(.*?)(?:\.([0-9a-f]{8}))?\.[a-z]+$/.exec(file) ?? [];
  const backup = referents.find(BACKUP, order.namespace, name);
  if (backup.state === 'found' && restorePointOf(backup.object).uri?.endsWith(`/${file}`)) return true;
  const run = referents.find(BACKUP_JOB, order.namespace, name);
  return run.state === 'found' && uid !== undefined && run.object.metadata.uid?.slice(0, 8) === uid;
}

function earlierBackups(upload: Upload, backups: readonly KubeObject[]): EarlierBackups | undefined {
  const { order, survey, referents } = upload;
  const plan = referents.find(PLAN, order.namespace, planNameOf(order.object) ?? '');
  if (plan.state !== 'found' || !mayHaveUnknownPast(plan.object, backups)) return undefined;
  const recorded = unknownEarlierBackups(plan.object, backups);
  const { stored, isLost } = survey;
  if (stored === undefined) return recorded ?? (isLost ? { count: 0, foundAt: order.now } : undefined);
  // After a copy of the bucket, one of this cluster's files can be the oldest.
  if (recorded !== undefined && stored.count > backups.length) return recorded;
  if (stored.count === 0 || isKnownFile(stored.oldest, upload)) return undefined;
  return recorded ?? { count: Math.max(1, stored.count - backups.length), foundAt: order.now };
}

/** An upload sees only the records since the previous one, so a writer with a slower schedule is carried over. */
function otherWriter(
  { order, uri, survey, referents }: Upload,
  backups: readonly KubeObject[],
): OtherWriter | undefined {
  const previous = readyBackups(backups, referents, order.now).find(({ imported }) => !imported);
  if (previous === undefined || artifactDirectory(previous.uri) !== artifactDirectory(uri)) return undefined;
  if (survey.otherWriter === undefined) return liveOtherWriter(previous.object, order.now);
  return seenBetween(survey.otherWriter, previous.takenAt, order.now);
}

export function surveyAnnotations(upload: Upload): Readonly<Record<string, string>> {
  const { order, survey, referents } = upload;
  const known = knownBackupsOf(referents, order.namespace, planNameOf(order.object) ?? '');
  const backups = known.filter(({ metadata }) => metadata.name !== order.name);
  const earlier = earlierBackups(upload, backups);
  const other = otherWriter(upload, backups);
  return omitUndefined({
    [WRITER_ANNOTATION]: survey.writer?.id,
    [WRITER_NAME_ANNOTATION]: survey.writer?.name || undefined,
    [EARLIER_BACKUPS_ANNOTATION]:
      earlier && canonicalJson({ ...earlier, foundAt: formatInstant(earlier.foundAt) }),
    [OTHER_WRITER_ANNOTATION]: other && otherWriterText(other),
  });
}
