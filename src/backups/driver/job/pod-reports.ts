import * as z from 'zod/mini';
import type { BackupArtifact, BackupReport } from '#backups/api/backup.ts';
import type { Order } from '#backups/driver/order/order.ts';
import { Contents, shortcomingsOf } from '#backups/storage/contents.ts';
import { OtherWriter } from '#backups/storage/other-writer.ts';
import type { LabelledReference } from '#core/kind/driver.ts';
import { isObject } from '#core/object/canonical.ts';
import { conditionOf } from '#core/object/condition.ts';
import { compareText } from '#core/object/key.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { memberAt, textMember, valueAt } from '#core/object/value-at.ts';
import { JOB_NAME_LABEL } from '#core/run/phase.ts';
import { POD } from '#kubernetes/api/resources.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { joinLogs, splitLogs } from '#kubernetes/pods/parse-cause.ts';
import { excerpt, podCause } from '#kubernetes/pods/pod-cause.ts';
import { type PodReport, readPodReport } from '#kubernetes/pods/pod-report.ts';
import { hasScript } from './pod-settings.ts';

/** The kubelet truncates termination messages to this length. */
const MAX_MESSAGE = 4096;
const MAX_CHECKSUM = 256;
const MAX_CAUSES = 3;

const RestoreReport = z.object({ restoreSeconds: z.number().check(z.minimum(0), z.maximum(1e9)) });
const CheckReport = z.object({ artifacts: z.string() });
const SizeBytes = z.int().check(z.minimum(0));
const DataReport = z.object({ dataBytes: SizeBytes });
const ContentsReport = z.object({ contents: Contents });
const Checksum = z.string().check(z.minLength(1), z.maxLength(MAX_CHECKSUM));

export function podsOf({ namespace, jobName }: Pick<Order, 'namespace' | 'jobName'>): LabelledReference {
  return { type: POD, namespace, labels: { [JOB_NAME_LABEL]: jobName } };
}

/** The exit code and termination message of each container that has ended. */
export function terminationsOf({
  status,
}: KubeObject): readonly { exitCode: Json | undefined; message: string }[] {
  const containers = isObject(status) ? [status.containerStatuses, status.initContainerStatuses].flat() : [];
  return containers.flatMap((container) => {
    const end = valueAt(container, ['state', 'terminated']);
    return isObject(end) ? { exitCode: end.exitCode, message: textMember(end, 'message') ?? '' } : [];
  });
}

/** Returns the pods that the Job owns, oldest first. */
export function ownPods(pods: readonly KubeObject[], job: KubeObject): readonly KubeObject[] {
  const age = ({ metadata }: KubeObject): string => `${metadata.creationTimestamp} ${metadata.name}`;
  return pods
    .filter(({ metadata }) => metadata.ownerReferences?.some(({ uid }) => uid === job.metadata.uid))
    .sort((a, b) => compareText(age(a), age(b)));
}

function successReports(pods: readonly KubeObject[], job: KubeObject): readonly PodReport[] {
  return ownPods(pods, job)
    .filter(({ status }) => textMember(status, 'phase') === 'Succeeded')
    .flatMap(terminationsOf)
    .filter(({ exitCode, message }) => exitCode === 0 && message.length <= MAX_MESSAGE)
    .map(({ message }) => readPodReport(message));
}

function measures({ fields }: PodReport): Omit<BackupArtifact, 'uri'> | undefined {
  const sizeBytes = SizeBytes.safeParse(memberAt(fields, 'sizeBytes')).data;
  const checksum = Checksum.safeParse(memberAt(fields, 'checksum')).data;
  return (sizeBytes ?? checksum) === undefined ? undefined : omitUndefined({ sizeBytes, checksum });
}

function firstReport<T>(schema: z.ZodMiniType<T>, reports: readonly PodReport[]): T | undefined {
  return reports.map(({ fields }) => schema.safeParse(fields).data).find(Boolean);
}

const LOST_CONTENTS = {
  uncertain: ["The backup's pod was deleted before its report was read. Take a new backup."],
};

export function backupReportOf(
  uri: string | undefined,
  pods: readonly KubeObject[],
  job: KubeObject,
): BackupReport {
  const reports = successReports(pods, job);
  // A shipped strategy reports what it left out. Without that report, the Backup is not known to be complete.
  const isReportMissing = reports.length === 0 && hasScript(job, 'contents.sh');
  const contents = isReportMissing ? LOST_CONTENTS : firstReport(ContentsReport, reports)?.contents;
  return {
    // The first succeeded pod that reports them supplies the size and checksum.
    artifact: uri === undefined ? undefined : { uri, ...reports.map(measures).find(Boolean) },
    warnings: [...shortcomingsOf(contents), reportedLines('warning', pods, job)].join(' ').trim(),
    notes: reportedLines('note', pods, job),
    dataBytes: firstReport(DataReport, reports)?.dataBytes,
    contents,
  };
}

const WriterReport = z.object({ writer: z.object({ id: z.string(), name: z.string() }) });
const StoredReport = z.object({ stored: z.object({ count: z.int(), oldest: z.string() }) });
const OtherWriterReport = z.object({ otherWriter: OtherWriter });

/** What an upload or a storage check has seen in its directory. */
export interface Survey {
  readonly writer: { readonly id: string; readonly name: string } | undefined;
  /** The Plan's other artifacts, and the file name of the oldest. */
  readonly stored: { readonly count: number; readonly oldest: string } | undefined;
  readonly otherWriter: OtherWriter | undefined;
  /** The pod would have reported, but is gone. */
  readonly isReportMissing: boolean;
}

export function surveyOf(pods: readonly KubeObject[], job: KubeObject): Survey {
  const reports = successReports(pods, job);
  return {
    writer: firstReport(WriterReport, reports)?.writer,
    stored: firstReport(StoredReport, reports)?.stored,
    otherWriter: firstReport(OtherWriterReport, reports)?.otherWriter,
    isReportMissing: reports.length === 0 && hasScript(job, 'survey.sh'),
  };
}

export function restoreSecondsOf(pods: readonly KubeObject[], job: KubeObject): number | undefined {
  const seconds = firstReport(RestoreReport, successReports(pods, job))?.restoreSeconds;
  return seconds && Math.round(seconds);
}

/** Returns a storage check's report: one letter per artifact, the initial of its state. */
export function storageCheckReportOf(pods: readonly KubeObject[], job: KubeObject): string | undefined {
  return firstReport(CheckReport, successReports(pods, job))?.artifacts;
}

/** Joins the warnings or the notes of a success. Empty if there are none. */
export function reportedLines(
  kind: 'warning' | 'note',
  pods: readonly KubeObject[],
  job: KubeObject,
): string {
  return successReports(pods, job)
    .flatMap((report) => report[`${kind}s`])
    .map(excerpt)
    .join(' ');
}

/**
 * Describes a Job's failure with the cause of each attempt, because an earlier attempt may have changed a restore's
 * target.
 * @param known the last cause from before the failure
 */
export function failureOf(pods: readonly KubeObject[], job: KubeObject, known?: string): string {
  const condition = conditionOf(job.status, 'Failed');
  const found = ownPods(pods, job).flatMap((pod) => podCause(pod) ?? []);
  // A deadline deletes the last pod, so its log is gone too.
  const isLost = known && (found.length === 0 || condition?.reason === 'DeadlineExceeded');
  const texts = [...found.map(({ cause }) => causeText(cause)), ...(isLost ? [splitLogs(known).text] : [])];
  const detail = [...new Set(texts)].slice(0, MAX_CAUSES).join(' Then ') || textMember(condition, 'message');
  // The driver's own failure policy adds nothing to the cause that a container has reported.
  const isExplained = condition?.reason === 'PodFailurePolicy' && found.length > 0;
  const reason = isExplained ? undefined : textMember(condition, 'reason');
  const text = [reason, detail].filter(Boolean).join(': ') || `Job ${job.metadata.name} failed`;
  return joinLogs({ text, logs: found.findLast(({ logs }) => logs)?.logs });
}

/** Whether the pod of an attempt was deleted, and its report with it. */
export function hasLostPods(pods: readonly KubeObject[], job: KubeObject): boolean {
  return (
    conditionOf(job.status, 'Failed')?.reason === 'DeadlineExceeded' ||
    Number(valueAt(job.status, ['failed'])) > ownPods(pods, job).length
  );
}

/** Whether an attempt was killed or deleted. */
export function wasInterrupted(pods: readonly KubeObject[], job: KubeObject): boolean {
  const ends = ownPods(pods, job).flatMap(terminationsOf);
  return hasLostPods(pods, job) || ends.some(({ exitCode }) => Number(exitCode) > 128);
}
