/** Reads the Backups that the files of one storage directory describe. */

import * as z from 'zod/mini';
import {
  ACTIVE_LABEL,
  IMPORTED_ANNOTATION,
  WRITER_ANNOTATION,
  WRITER_NAME_ANNOTATION,
} from '#backups/api/annotations.ts';
import { newBackup } from '#backups/api/backup.ts';
import { MAX_BACKUP_JOB_NAME } from '#backups/api/name-limits.ts';
import { applicationOf, LocalReference, TypedReference } from '#backups/api/reference.ts';
import { StoredFloors } from '#backups/data-loss/floors.ts';
import { undoName } from '#backups/restore/undo-backup.ts';
import { Contents, shortcomingsOf } from '#backups/storage/contents.ts';
import { formatOf } from '#backups/storage/formats.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { parseJson } from '#core/object/parse-json.ts';
import { manualName } from '#core/run/manual-name.ts';
import { formatInstant, type Instant, instant, parseInstant } from '#core/time/instant.ts';
import type { StoredFiles } from '#source/backup-storage.ts';
import type { Destination } from './destinations.ts';

/** The metadata file `KEY.json` that is stored next to an artifact. */
const StoredRecord = z.object({
  formatVersion: z.literal(1),
  backup: z.object({
    name: z.string(),
    namespace: z.string(),
    applicationRef: TypedReference,
    planRef: z.optional(LocalReference),
    backupClassName: z.optional(z.string()),
    planUID: z.optional(z.string()),
    writer: z.optional(z.string()),
    writerName: z.optional(z.string()),
    imageVersion: z.optional(z.string()),
    floors: z.optional(StoredFloors),
  }),
  takenAt: z.string(),
  sizeBytes: z.int(),
  checksum: z.string(),
  dataBytes: z.optional(z.int()),
  contents: z.optional(Contents),
});
type StoredRecord = z.infer<typeof StoredRecord>;

interface StoredFacts {
  readonly uri: string;
  readonly message?: string;
  /** From the record, or else from the checksum file. */
  readonly checksum?: string | undefined;
  readonly planUID?: string | undefined;
  readonly isOfOtherNamespace?: boolean;
}

export interface CompleteBackup extends StoredFacts {
  readonly state: 'complete';
  readonly backup: KubeObject;
  /** The file name without its extension. */
  readonly stem: string;
  readonly destination: Destination;
}

export type StoredBackup =
  | CompleteBackup
  | (StoredFacts & { readonly state: 'no-record' | 'no-artifact' | 'damaged' | 'unreadable' | 'no-plan' });

const SIDECAR = /\.(json|sha256|roles)$/;

function checksumOf(file: string, files: StoredFiles): string | undefined {
  const sum = files.get(`${file}.sha256`)?.text?.trim() ?? '';
  return /^[0-9a-f]{64}$/.test(sum) ? `sha256:${sum}` : undefined;
}

/** Derives the record from the name of a Plan's run. A file's time is not used, because copying a bucket resets it. */
function inferredRecord(
  file: string,
  files: StoredFiles,
  { plan, planObject, applicationRef, extension }: Destination,
): StoredRecord | undefined {
  const [, name = '', digits, manual] =
    /^(.+-(\d{8,10})(-manual|-undo)?)(\.[0-9a-f]{8})?$/.exec(file.slice(0, -extension.length)) ?? [];
  const checksum = checksumOf(file, files);
  if (digits?.length !== (manual ? 10 : 8) || checksum === undefined) return undefined;
  const at = instant(Number(digits) * (manual ? 1 : 60));
  const names = [`${plan}-${digits}`, manualName(plan, at, MAX_BACKUP_JOB_NAME), undoName(plan, at)];
  if (!names.includes(name)) return undefined;
  const backup = {
    name,
    namespace: planObject.metadata.namespace ?? '',
    applicationRef,
    planRef: { name: plan },
  };
  return {
    formatVersion: 1,
    backup,
    takenAt: formatInstant(at),
    sizeBytes: files.get(file)?.sizeBytes ?? 0,
    checksum,
  };
}

function withoutRecord(uri: string, file: string, files: StoredFiles): StoredBackup {
  const [sidecar, sum] = [files.get(`${file}.json`), files.get(`${file}.sha256`)];
  const error = (sidecar ?? sum)?.error;
  const checksum = checksumOf(file, files);
  if (error !== undefined)
    return { uri, checksum, state: 'unreadable', message: `its record cannot be read: ${error}` };
  if (sidecar) return { uri, state: 'damaged', message: 'its record is invalid or has a newer format' };
  const message = sum
    ? 'its name matches no Plan'
    : 'it has no checksum file, so its upload may be incomplete';
  return { uri, checksum, state: 'no-record', message };
}

function isOfApplication({ applicationRef }: Destination, { backup }: StoredRecord): boolean {
  return sameValue(applicationRef, applicationOf(backup.applicationRef));
}

/** The strategy and its parameters come from Git. Write access to the bucket must not choose what a pod runs. */
function destinationFor(record: StoredRecord, destinations: readonly Destination[]): Destination | undefined {
  const { planRef, backupClassName } = record.backup;
  const able = [
    ...destinations.filter(({ className }) => className === backupClassName),
    // A command class cannot read the dumps of another.
    ...destinations.filter(({ parameters }) => formatOf(parameters) === undefined),
  ];
  return (
    destinations.find(({ plan }) => plan === planRef?.name) ??
    able.find((one) => isOfApplication(one, record)) ??
    able[0]
  );
}

/** A Backup in another namespace's directory has no Plan, and thus no retention. It records the Plan's parameters. */
function backupOf(
  record: StoredRecord,
  destination: Destination,
  { uri, takenAt, now }: { readonly uri: string; readonly takenAt: Instant; readonly now: Instant },
): KubeObject {
  const { sizeBytes, checksum, dataBytes, contents } = record;
  const { name, applicationRef, planRef, backupClassName, imageVersion, writer, writerName } = record.backup;
  const { namespace, strategyRef, isForeign, planParameters } = destination;
  const ofPlan = isForeign && isOfApplication(destination, record) ? planParameters : {};
  return newBackup({
    name,
    namespace,
    applicationRef,
    planRef: isForeign ? undefined : planRef,
    strategyRef,
    parameters: {
      ...destination.parametersFor(backupClassName),
      ...ofPlan,
      ...(imageVersion && { imageVersion }),
    },
    takenAt,
    artifact: { uri, sizeBytes, checksum },
    dataBytes,
    contents,
    floors: record.backup.floors,
    warnings: shortcomingsOf(contents).join(' '),
    annotations: omitUndefined({
      [IMPORTED_ANNOTATION]: formatInstant(now),
      [WRITER_ANNOTATION]: writer,
      [WRITER_NAME_ANNOTATION]: writerName,
    }),
    // The next tick must write its status, however many Backups the cluster has.
    labels: { [ACTIVE_LABEL]: 'true' },
  });
}

function storedBackup(
  file: string,
  files: StoredFiles,
  all: readonly Destination[],
  now: Instant,
): StoredBackup {
  const uri = `${all[0]?.directory}${file}`;
  const [artifact, sidecar] = [files.get(file), files.get(`${file}.json`)];
  if (artifact === undefined)
    return { uri, state: 'no-artifact', message: 'only its record or checksum file exists' };
  const destinations = all.filter(({ extension }) => file.endsWith(extension));
  const record = sidecar
    ? StoredRecord.safeParse(parseJson(sidecar.text ?? '')).data
    : destinations.map((one) => inferredRecord(file, files, one)).find(Boolean);
  const takenAt = parseInstant(record?.takenAt ?? '');
  if (record === undefined || takenAt === undefined) return withoutRecord(uri, file, files);
  const { sizeBytes, checksum } = record;
  if (sizeBytes !== artifact.sizeBytes)
    return {
      uri,
      state: 'damaged',
      message: `it has ${artifact.sizeBytes} bytes, but its record says ${sizeBytes}`,
    };
  const { namespace, planUID } = record.backup;
  const facts = { uri, checksum, planUID, isOfOtherNamespace: namespace !== all[0]?.namespace };
  const destination = destinationFor(record, destinations);
  if (destination === undefined)
    return {
      ...facts,
      state: 'no-plan',
      message: 'no Plan stores this type of file here; apply its Plan first',
    };
  if (namespace !== destination.fromNamespace && (facts.isOfOtherNamespace || destination.isForeign))
    return {
      ...facts,
      state: 'no-plan',
      message: `its record is for the namespace ${namespace}; use --from-namespace`,
    };
  const backup = backupOf(record, destination, { uri, takenAt, now });
  const stem = file.slice(0, -destination.extension.length);
  const remark = !sidecar && { message: 'it has no record; the Plan and time come from its name' };
  return { ...facts, state: 'complete', backup, stem, destination, ...remark };
}

/** @param destinations those that share the directory of `files` */
export function storedBackups(
  files: StoredFiles,
  destinations: readonly Destination[],
  now: Instant,
): readonly StoredBackup[] {
  const artifacts = new Set([...files.keys()].map((name) => name.replace(SIDECAR, '')));
  return [...artifacts].sort().map((file) => storedBackup(file, files, destinations, now));
}
