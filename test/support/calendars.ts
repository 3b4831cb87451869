import type { JsonObject, KubeObject } from '#core/object/object.ts';
import { TEMPLATE } from './manifests.ts';

export interface CalendarParts {
  readonly kind?: string;
  readonly name?: string;
  readonly namespace?: string;
  /** The expression in the spec. */
  readonly schedule?: string;
  readonly zone?: string;
  /** Annotations, without the prefix. Undefined leaves one out. */
  readonly keys?: Readonly<Record<string, string | undefined>>;
  readonly spec?: JsonObject;
}

/** A handed-over CronJob or a Plan, which runs at 03:00 unless its annotations say otherwise. */
export function calendarSchedule(parts: CalendarParts): KubeObject {
  const {
    kind = 'CronJob',
    name = 'report',
    namespace = 'shop',
    schedule = '0 3 * * *',
    zone = 'UTC',
  } = parts;
  const keys = kind === 'Plan' ? { ...parts.keys } : { scheduler: 'minutehand', ...parts.keys };
  const entries = Object.entries(keys).filter(([, value]) => value !== undefined);
  const annotations = Object.fromEntries(
    entries.map(([key, value]) => [`minutehand.dev/${key}`, String(value)]),
  );
  const metadata = { name, namespace, annotations };
  if (kind === 'Plan') {
    const applicationRef = { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' };
    const spec = {
      applicationRef,
      backupClassName: 'dump',
      schedule: { cron: `CRON_TZ=${zone} ${schedule}` },
    };
    return { apiVersion: 'backups.cozystack.io/v1alpha1', kind, metadata, spec };
  }
  const spec = { schedule, timeZone: zone, suspend: true, jobTemplate: TEMPLATE, ...parts.spec };
  return { apiVersion: 'batch/v1', kind, metadata, spec };
}
