import type { Finding, Schedule } from '#core/kind/kind.ts';
import {
  AFTER_ANNOTATION,
  CRON_ANNOTATION,
  DST_ANNOTATION,
  EXCEPT_ANNOTATION,
  GROUP_ANNOTATION,
} from '#core/object/annotations.ts';
import { isObject } from '#core/object/canonical.ts';
import { groupIdOf } from '#core/object/group.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { valueAt } from '#core/object/value-at.ts';
import { isDstRule } from '#core/slot/dialect.ts';
import { commandMistakes } from '#kubernetes/api/command-mistakes.ts';
import { invalidField, issueFinding } from '#kubernetes/api/issue.ts';
import type { JobContext } from '#kubernetes/api/job-name.ts';
import { checkJobTemplate } from '#kubernetes/api/job-template.ts';
import { longNameFindings } from '#kubernetes/api/metadata-findings.ts';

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
  const what = `metadata.name has ${name.length} characters: must be no more than ${MAX_NAME} characters`;
  const why = isTooLongForJobName(name)
    ? `the names of its Jobs would exceed ${MAX_RUN_NAME} characters`
    : 'the API server rejects this name on create, but an existing CronJob still works';
  return longNameFindings(name, MAX_NAME, why).map((finding) => ({ ...finding, what }));
}

/** A simulation opens a CronJob for each of its runs, and the template stays the same. */
const checkedTemplates = new WeakMap<
  JsonObject,
  { readonly name: string; readonly findings: readonly Finding[] }
>();

export function templateFindings({ jobTemplate }: JsonObject, name: string): readonly Finding[] {
  if (!isObject(jobTemplate)) return checkTemplate(jobTemplate, name);
  const known = checkedTemplates.get(jobTemplate);
  if (known?.name === name) return known.findings;
  const findings = checkTemplate(jobTemplate, name);
  checkedTemplates.set(jobTemplate, { name, findings });
  return findings;
}

function checkTemplate(jobTemplate: Json | undefined, name: string): readonly Finding[] {
  const path = ['spec', 'jobTemplate'];
  if (jobTemplate === undefined)
    return [invalidField(path, 'spec.jobTemplate is required', 'add spec.jobTemplate')];
  const why = 'the API server accepts the CronJob but rejects its Jobs';
  return checkJobTemplate(jobTemplate, path, jobContext(name)).map((issue) =>
    issue.path[0] === 'metadata' ? { ...issueFinding(issue), why } : issueFinding(issue),
  );
}

export function cronJobMistakes({ spec }: KubeObject): readonly Finding[] {
  const path = ['jobTemplate', 'spec', 'template', 'spec'];
  return commandMistakes(valueAt(spec, path), ['spec', ...path]);
}

/** Reports an unknown value of the DST annotation, which would otherwise go unnoticed until the next clock change. */
export function dstFindings(object: KubeObject): Finding[] {
  const value = object.metadata.annotations?.[DST_ANNOTATION];
  if (value === undefined || isDstRule(value)) return [];
  const what = `the annotation ${DST_ANNOTATION} is ${JSON.stringify(value.slice(0, 40))}, which has no effect`;
  const path = ['metadata', 'annotations', DST_ANNOTATION];
  return [{ ...invalidField(path, what, 'set it to safe or clean, or remove it'), severity: 'warning' }];
}

const SCHEDULING_KEYS = [CRON_ANNOTATION, EXCEPT_ANNOTATION, GROUP_ANNOTATION, AFTER_ANNOTATION];
const TEMPLATE_ANNOTATIONS = [
  ['jobTemplate', 'metadata', 'annotations'],
  ['jobTemplate', 'spec', 'template', 'metadata', 'annotations'],
];

/** Reports scheduling annotations that only a template has. Kustomize copies common annotations there, which is harmless. */
export function misplacedKeyFindings({ metadata, spec }: KubeObject): Finding[] {
  return TEMPLATE_ANNOTATIONS.flatMap((path) => {
    const annotations = valueAt(spec, path);
    if (!isObject(annotations)) return [];
    const misplaced = SCHEDULING_KEYS.filter(
      (key) => key in annotations && metadata.annotations?.[key] === undefined,
    );
    return misplaced.map((key): Finding => {
      const what = `the annotation ${key} has no effect inside the spec`;
      const fix = 'move it to the metadata of the CronJob';
      return { ...invalidField(['spec', ...path, key], what, fix), severity: 'warning' };
    });
  });
}

const MISSING_ZONE: Finding = {
  code: 'MissingTimeZone',
  severity: 'note',
  path: ['spec', 'schedule'],
  what: 'the CronJob has no timeZone',
  why: 'its schedule follows the time zone of its scheduler, which can differ between clusters',
  fix: 'set spec.timeZone, such as Etc/UTC or Europe/Berlin',
};

const MISSING_DEADLINE: Finding = {
  code: 'ForbidWithoutDeadline',
  severity: 'note',
  path: ['spec', 'concurrencyPolicy'],
  what: 'the CronJob has concurrencyPolicy Forbid and no deadline',
  why: 'a Job that hangs blocks all later slots, and the blocked slot then starts at any time of day',
  fix: 'set spec.jobTemplate.spec.activeDeadlineSeconds to stop such a Job, and spec.startingDeadlineSeconds to skip a late slot',
};

const UNLIMITED_MEMBER: Finding = {
  code: 'ForbidWithoutDeadline',
  severity: 'note',
  path: ['metadata', 'annotations', GROUP_ANNOTATION],
  what: 'the CronJob is in a concurrency group, and its Jobs have no deadline',
  why: 'a Job that hangs blocks every member of the group',
  fix: 'set spec.jobTemplate.spec.activeDeadlineSeconds to stop such a Job',
};

const JOB_DEADLINES = [
  ['jobTemplate', 'spec', 'activeDeadlineSeconds'],
  ['jobTemplate', 'spec', 'template', 'spec', 'activeDeadlineSeconds'],
];
const DEADLINES = [['startingDeadlineSeconds'], ...JOB_DEADLINES];

/** "Every N minutes" names no time. A fixed minute does, and zones such as India's move it by half an hour. */
const EVERY_FEW_MINUTES = /^([*?]|0-59|0(?=\/))(\/\d+)?\s+([*?]|0-23)(\/1)?(\s+[*?](\/1)?){3}$/;

export function cronJobAdvice({ object, concurrency, timing }: Schedule): readonly Finding[] {
  const isSet = (path: readonly string[]): boolean => (valueAt(object.spec ?? {}, path) ?? null) !== null;
  const needsZone =
    !/^(?:@every|(?:CRON_)?TZ=)/.test(timing.expression) && !EVERY_FEW_MINUTES.test(timing.expression.trim());
  const isMember = groupIdOf(object) !== undefined;
  return [
    ...(needsZone && !isSet(['timeZone']) ? [MISSING_ZONE] : []),
    ...(isMember && !JOB_DEADLINES.some(isSet) ? [UNLIMITED_MEMBER] : []),
    ...(!isMember && concurrency === 'Forbid' && !DEADLINES.some(isSet) ? [MISSING_DEADLINE] : []),
  ];
}
