import type { Finding, Schedule } from '#core/kind/kind.ts';
import { valueAt } from '#core/object/value-at.ts';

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

const DEADLINES = [
  ['startingDeadlineSeconds'],
  ['jobTemplate', 'spec', 'activeDeadlineSeconds'],
  ['jobTemplate', 'spec', 'template', 'spec', 'activeDeadlineSeconds'],
];

export function cronJobAdvice({ object, concurrency, timing }: Schedule): readonly Finding[] {
  const isSet = (path: readonly string[]): boolean => (valueAt(object.spec ?? {}, path) ?? null) !== null;
  const needsZone = !/^(?:@every|(?:CRON_)?TZ=)/.test(timing.expression);
  return [
    ...(needsZone && !isSet(['timeZone']) ? [MISSING_ZONE] : []),
    ...(concurrency === 'Forbid' && !DEADLINES.some(isSet) ? [MISSING_DEADLINE] : []),
  ];
}
