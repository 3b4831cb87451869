/** The fixes for a Plan that is written like a CronJob. */

import type { Finding } from '#core/kind/kind.ts';
import { SUSPEND_ANNOTATION } from '#core/object/annotations.ts';
import type { FieldPath, KubeObject } from '#core/object/object.ts';
import { textAt, valueAt } from '#core/object/value-at.ts';

function cronOf({ spec }: KubeObject): string {
  return textAt(spec, 'schedule', 'cron') || textAt(spec, 'schedule') || '0 3 * * *';
}

const scheduleFix = (cron: string): string =>
  `write schedule: { cron: ${JSON.stringify(cron.slice(0, 120))} }`;

export function withScheduleFix(finding: Finding, plan: KubeObject): Finding {
  return finding.path.join('.') === 'spec.schedule'
    ? { ...finding, fix: scheduleFix(cronOf(plan)) }
    : finding;
}

function timeZoneFix(plan: KubeObject, path: FieldPath): string {
  const value = valueAt(plan.spec, path.slice(1));
  const zone = typeof value === 'string' && value !== '' ? value : 'Europe/Berlin';
  const cron = cronOf(plan).replace(/^(CRON_)?TZ=\S+\s+/, '');
  return `remove it, and ${scheduleFix(`CRON_TZ=${zone} ${cron}`)}`;
}

/** Says how a Plan does what a CronJob's `timeZone` or `suspend` does. */
export function cronJobFieldFix(plan: KubeObject, path: FieldPath): string | undefined {
  const field = String(path.at(-1));
  if (/^(time[-_]?zone|tz)$/i.test(field)) return timeZoneFix(plan, path);
  if (field === 'suspend')
    return `remove it; to pause a Plan, add the annotation ${SUSPEND_ANNOTATION}: "true"`;
  return undefined;
}
