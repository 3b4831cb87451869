import type { ScheduleKind } from '#core/kind/kind.ts';
import { backupPlan } from './backups/plan/index.ts';
import { cronJob } from './schedules/cron-job/index.ts';
import { etcdDefragPolicy } from './schedules/etcd-defrag-policy/index.ts';
import { snapshotSchedule } from './schedules/snapshot-schedule/index.ts';

export const KINDS: readonly ScheduleKind[] = [etcdDefragPolicy, cronJob, snapshotSchedule, backupPlan];
