import { type Issue, issueFinding } from '#api/issue.ts';
import type { JobContext } from '#api/job-name.ts';
import { checkJobTemplate } from '#api/job-template.ts';
import type { Finding } from '#core/kind/kind.ts';
import type { JsonObject } from '#core/object/object.ts';

/** The API server rejects longer names on create. A stored CronJob still runs if its Job names fit. */
const MAX_NAME = 52;
export const MAX_RUN_NAME = 63;
const RUN_SUFFIX = 9;

/** Whether the name is too long for the Job's timestamp suffix. */
export function isTooLongForJobName(name: string): boolean {
  return name.length + RUN_SUFFIX > MAX_RUN_NAME;
}

/** Describes a sample Job for validation. A name that is too long is reported separately. */
function jobContext(name: string): JobContext {
  if (isTooLongForJobName(name)) return {};
  return { jobName: `${name}-`.padEnd(name.length + RUN_SUFFIX, '0'), shownName: `${name}-MINUTES` };
}

export function nameFindings(name: string): Finding[] {
  if (name.length <= MAX_NAME) return [];
  return [
    {
      code: 'NameTooLong',
      severity: 'error',
      path: ['metadata', 'name'],
      what: `metadata.name has ${name.length} characters: must be no more than ${MAX_NAME} characters`,
      why: isTooLongForJobName(name)
        ? `the names of its Jobs would exceed ${MAX_RUN_NAME} characters`
        : 'the API server rejects this name on create, but an existing CronJob still works',
      fix: `shorten the name by ${name.length - MAX_NAME}`,
    },
  ];
}

/** Some errors are accepted in a CronJob but rejected in its Jobs. */
function jobFinding(issue: Issue): Finding {
  const finding = issueFinding(issue);
  const why = 'the API server accepts the CronJob but rejects its Jobs';
  return issue.path[0] === 'metadata' ? { ...finding, why } : finding;
}

export function templateFindings(
  spec: JsonObject,
  name: string,
): {
  readonly findings: readonly Finding[];
  readonly blocking: boolean;
} {
  const path = ['spec', 'jobTemplate'];
  if (spec.jobTemplate === undefined || spec.jobTemplate === null) {
    // The API server rejects this, but the schedule can still be previewed.
    return {
      findings: [
        {
          code: 'InvalidField',
          severity: 'error',
          path,
          what: 'spec.jobTemplate is required',
          fix: 'add spec.jobTemplate',
        },
      ],
      blocking: false,
    };
  }
  const issues = checkJobTemplate(spec.jobTemplate, path, jobContext(name));
  const findings = issues.map(jobFinding);
  return { findings, blocking: findings.length > 0 };
}
