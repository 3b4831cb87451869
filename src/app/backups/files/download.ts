/** The use case of `download`: writes a Backup's dump to a local file. */

import * as z from 'zod/mini';
import {
  type BackupSummary,
  type JudgedSummary,
  judgedSummaryOf,
  summaryOf,
} from '#app/backups/restore/document.ts';
import type { SinkPorts } from '#app/health/sinks/sink.ts';
import { announceNotices } from '#app/health/status/wait.ts';
import { type Call, type Session, withSession } from '#app/session/load/session.ts';
import { type CommonOptions, type Optional, toInstant } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { invalidOptions, MinutehandError, notice, type UseCaseResult } from '#app/session/result.ts';
import { kindAndName, matchesType } from '#app/tick/select/object-ref.ts';
import { BACKUP, PLAN } from '#backups/api/resources.ts';
import type { RestorePoint } from '#backups/restore/restore-point.ts';
import { type LoadAdvice, loadAdvice } from '#backups/storage/load-command.ts';
import { parseJson } from '#core/object/parse-json.ts';
import type { StorageDirectory } from '#source/backup-storage.ts';
import { chooseNamed, chooseOfPlan } from './download-choice.ts';
import { artifactLocator, causeOf } from './locate.ts';
import { readPassphrases } from './passphrases.ts';

export type DownloadOptions = CommonOptions &
  Optional<{
    /** The file to create, or an existing directory. The default is the working directory. */
    to: string;
    /** An rclone path or a directory to read in place of the root of the bucket or volume. */
    source: string;
    /** Chooses among the Backups that were taken before this time. */
    before: Date;
    /** Chooses among the Backups of the cluster with this ID. */
    writer: string;
    /** Gets the bytes that have arrived, and the artifact's size. */
    onProgress: (done: number, total: number) => void;
  }>;

interface DownloadedFile {
  readonly path: string;
  readonly sizeBytes: number;
  readonly uri: string;
  readonly decrypted: boolean;
  readonly load: LoadAdvice;
}

export interface DownloadDocument {
  readonly formatVersion: 1;
  readonly namespace: string;
  readonly plan: string | null;
  readonly backup: BackupSummary | null;
  /** The Backups between which the user must choose. */
  readonly candidates: readonly JudgedSummary[];
  /** The later Backups that are not fit to restore. */
  readonly passedOver: readonly JudgedSummary[];
  /** Null if no Backup was chosen. */
  readonly file: DownloadedFile | null;
}

type DownloadCall = Call<DownloadOptions, Ports & SinkPorts>;

const RecordFields = z.object({ checksum: z.optional(z.string()), passphraseSecret: z.optional(z.string()) });

/** An artifact of 0.2.0 has only a checksum file. */
async function readRecord(directory: StorageDirectory, file: string): Promise<z.infer<typeof RecordFields>> {
  const text = await directory.readText(`${file}.json`);
  const record = RecordFields.safeParse(parseJson(text ?? '')).data;
  if (record?.checksum) return record;
  const sum = await directory.readText(`${file}.sha256`);
  return { checksum: sum && `sha256:${sum.trim()}` };
}

async function fetchDump(
  session: Session,
  backup: RestorePoint,
  { options, ports }: DownloadCall,
): Promise<DownloadedFile> {
  const { downloadArtifact, freeTarget } = await import('#source/download-artifact.ts');
  const locate = await artifactLocator(session, { source: options.source, env: ports.env });
  const { uri, file, layout, parameters, open } = locate(backup);
  const target = await freeTarget(ports.cwd, options.to ?? '.', backup.key.name + layout.extension);
  const directory = await open();
  const total = directory.sizes.get(file);
  if (total === undefined) throw new Error(`its artifact ${uri} does not exist; use another Backup`);
  const record = await readRecord(directory, file);
  const checksum = backup.checksum || record.checksum;
  if (!checksum) throw new Error(`it has no checksum, and ${uri}.sha256 does not exist; use another Backup`);
  // An import gives each Backup today's Secret. The record names the one that encrypted it.
  const secrets = [parameters['encryptionSecret'], record.passphraseSecret];
  announceNotices(session);
  const { sizeBytes, wasEncrypted, head } = await downloadArtifact({
    access: directory.access,
    file,
    checksum,
    target,
    passphrases: () => readPassphrases(session, backup.key.namespace, secrets),
    onProgress: (done) => options.onProgress?.(done, total),
    isStopped: ports.isStopped,
  });
  return {
    path: target,
    sizeBytes,
    uri,
    decrypted: wasEncrypted,
    load: loadAdvice(target, head, parameters, backup.contents),
  };
}

function downloadError({ ports }: Session, { key }: RestorePoint, error: unknown): MinutehandError {
  if (ports.isStopped())
    return new MinutehandError('Stopped', 'the download was interrupted; no file was written');
  return new MinutehandError(
    'Unavailable',
    `cannot download Backup ${key.namespace}/${key.name}: ${causeOf(error)}`,
  );
}

/** Writes the verified and decrypted dump of `backup/NAME`, or of the Backup that `restore` chooses for `plan/NAME`. */
export async function downloadBackup(
  call: DownloadCall,
  subject: string,
): Promise<UseCaseResult<DownloadDocument>> {
  const { before, writer } = call.options;
  const [kind, name] = kindAndName(subject);
  const isPlan = matchesType(kind, PLAN);
  if (!isPlan && !matchesType(kind, BACKUP))
    throw invalidOptions(`"${subject}" cannot be downloaded: use plan/NAME or backup/NAME`);
  if (!isPlan && (before ?? writer) !== undefined)
    throw invalidOptions('`before` and `writer` choose among the Backups of a Plan: use plan/NAME');
  if (call.ref.kind !== 'cluster') throw invalidOptions('Backups can only be downloaded from a cluster');
  return withSession(
    { ...call, needsInstallation: true, onlyReads: true },
    async (session): Promise<UseCaseResult<DownloadDocument>> => {
      const filter = { before: before && toInstant(before), writer };
      const selected = await (isPlan ? chooseOfPlan(session, name, filter) : chooseNamed(session, name));
      const {
        namespace,
        plan = null,
        backup,
        problem = 'choose one candidate, and name it as backup/NAME',
      } = selected;
      if (backup === undefined)
        session.notices.push(
          notice(`nothing was downloaded for Plan ${namespace}/${plan}: ${problem}`, 'error'),
        );
      const file =
        backup &&
        (await fetchDump(session, backup, call).catch((error: unknown) => {
          throw downloadError(session, backup, error);
        }));
      const document: DownloadDocument = {
        formatVersion: 1,
        namespace,
        plan,
        backup: backup ? summaryOf(backup, session.now) : null,
        candidates: selected.candidates.map((one) => judgedSummaryOf(one, session.now)),
        passedOver: selected.passedOver.map((one) => judgedSummaryOf(one, session.now)),
        file: file ?? null,
      };
      return { status: file ? 'complete' : 'failed', diagnostics: [], document: () => document };
    },
  );
}
