import * as z from 'zod/mini';
import { ACTIVE_LABEL, IMPORTED_ANNOTATION } from '#backups/annotations.ts';
import { newBackup } from '#backups/backup.ts';
import { Contents, shortcomingsOf } from '#backups/contents.ts';
import { formatOf } from '#backups/formats.ts';
import { MAX_BACKUP_JOB_NAME } from '#backups/name-limits.ts';
import { LocalReference, TypedReference } from '#backups/reference.ts';
import type { KubeObject } from '#core/object/object.ts';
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
  }),
  takenAt: z.string(),
  sizeBytes: z.int(),
  checksum: z.string(),
  dataBytes: z.optional(z.int()),
  contents: z.optional(Contents),
});
type StoredRecord = z.infer<typeof StoredRecord>;

export type StoredBackup = { readonly uri: string; readonly message?: string } & (
  | { readonly state: 'complete'; readonly backup: KubeObject; readonly stem: string }
  | { readonly state: 'no-record' | 'no-artifact' | 'damaged' | 'no-plan' }
);

const SIDECAR = /\.(json|sha256|roles)$/;

/** Derives the record from the name of a Plan's run. A file's time is not used, because copying a bucket resets it. */
function inferredRecord(
  file: string,
  files: StoredFiles,
  { plan, namespace, applicationRef, extension }: Destination,
): StoredRecord | undefined {
  const [, name = '', digits, manual] =
    /^(.+-(\d{8,10})(-manual)?)(\.[0-9a-f]{8})?$/.exec(file.slice(0, -extension.length)) ?? [];
  const sum = files.get(`${file}.sha256`)?.text?.trim() ?? '';
  if (digits?.length !== (manual ? 10 : 8) || !/^[0-9a-f]{64}$/.test(sum)) return undefined;
  const at = instant(Number(digits) * (manual ? 1 : 60));
  if (name !== (manual ? manualName(plan, at, MAX_BACKUP_JOB_NAME) : `${plan}-${digits}`)) return undefined;
  const backup = { name, namespace, applicationRef, planRef: { name: plan } };
  return {
    formatVersion: 1,
    backup,
    takenAt: formatInstant(at),
    sizeBytes: files.get(file)?.sizeBytes ?? 0,
    checksum: `sha256:${sum}`,
  };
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
  if (record === undefined || takenAt === undefined) {
    if (sidecar) return { uri, state: 'damaged', message: 'its record is invalid or has a newer format' };
    const message = files.has(`${file}.sha256`)
      ? 'its name matches no Plan'
      : 'it has no checksum file, so its upload may be incomplete';
    return { uri, state: 'no-record', message };
  }
  const { sizeBytes, checksum, dataBytes, contents } = record;
  if (sizeBytes !== artifact.sizeBytes)
    return {
      uri,
      state: 'damaged',
      message: `it has ${artifact.sizeBytes} bytes, but its record says ${sizeBytes}`,
    };
  // The strategy and its parameters come from Git. Write access to the bucket must not choose what a pod runs.
  const destination =
    destinations.find(({ plan }) => plan === record.backup.planRef?.name) ??
    destinations.find(({ className }) => className === record.backup.backupClassName) ??
    // A command class cannot read the dumps of another.
    destinations.find(({ parameters }) => formatOf(parameters) === undefined);
  if (destination === undefined)
    return { uri, state: 'no-plan', message: 'no Plan stores this type of file here; apply its Plan first' };
  if (record.backup.namespace !== destination.namespace)
    return { uri, state: 'no-plan', message: `its record is for the namespace ${record.backup.namespace}` };
  const backup = newBackup({
    ...destination,
    ...record.backup,
    parameters: destination.parametersFor(record.backup.backupClassName),
    takenAt,
    artifact: { uri, sizeBytes, checksum },
    dataBytes,
    contents,
    warnings: shortcomingsOf(contents).join(' '),
    annotations: { [IMPORTED_ANNOTATION]: formatInstant(now) },
    // The next tick must write its status, however many Backups the cluster has.
    labels: { [ACTIVE_LABEL]: 'true' },
  });
  const stem = file.slice(0, -destination.extension.length);
  const remark = !sidecar && { message: 'it has no record; the Plan and time come from its name' };
  return { uri, state: 'complete', backup, stem, ...remark };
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
