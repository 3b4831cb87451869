import type { Finding } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { issueFinding } from '#kubernetes/api/issue.ts';
import { checkJobSpec } from '#kubernetes/api/job-template.ts';
import { checkJobUpdate } from '#kubernetes/api/job-update.ts';
import { metadataFindings } from '#kubernetes/api/metadata-findings.ts';
import { JOB } from '#kubernetes/api/resources.ts';

function isJob(object: KubeObject): boolean {
  return typeId(keyOf(object)) === typeId(JOB);
}

/** Applies the API server's validation for creating a Job. */
export function checkJob(object: KubeObject): readonly Finding[] {
  if (!isJob(object)) return [];
  const { name, uid } = object.metadata;
  const context = { jobName: name, ...(uid === undefined ? {} : { uid }) };
  return checkJobSpec(object.spec, ['spec'], context).map(issueFinding);
}

/** Applies the API server's validation for updating a Job. */
export function checkJobChange(old: KubeObject, fresh: KubeObject): readonly Finding[] {
  return isJob(fresh) ? checkJobUpdate(old, fresh).map(issueFinding) : [];
}

/** Returns the errors for which the API server would reject the Job. */
export function validateJob(job: KubeObject): readonly Finding[] {
  return [...metadataFindings(job.metadata, JOB), ...checkJob(job)];
}
