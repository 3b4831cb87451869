import { resourceType } from '#core/object/resource.ts';

export const CRON_JOB = resourceType('batch', 'v1', 'CronJob', 'cronjobs', { shortNames: ['cj'] });

export const SCHEDULED_TIMESTAMP = 'batch.kubernetes.io/cronjob-scheduled-timestamp';
export const INSTANTIATE = 'cronjob.kubernetes.io/instantiate';
