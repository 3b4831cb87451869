import type { Driver } from '#core/kind/driver.ts';
import { JOB_DRIVER } from './backups/driver/index.ts';
import { MANAGED_JOBS } from './schedules/managed-job/index.ts';

export const DRIVERS: readonly Driver[] = [JOB_DRIVER, MANAGED_JOBS];
