/** The fixes for a Plan that is written like a CronJob. */

import type { Finding } from '#core/kind/kind.ts';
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

export function timeZoneFix(plan: KubeObject, path: FieldPath): string | undefined {
  if (!/^(time[-_]?zone|tz)$/i.test(String(path.at(-1)))) return undefined;
  const value = valueAt(plan.spec, path.slice(1));
  const zone = typeof value === 'string' && value !== '' ? value : 'Europe/Berlin';
  const cron = cronOf(plan).replace(/^(CRON_)?TZ=\S+\s+/, '');
  return `remove it, and ${scheduleFix(`CRON_TZ=${zone} ${cron}`)}`;
}
