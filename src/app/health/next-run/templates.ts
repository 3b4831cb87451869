/** Loads what the check of a Plan's next run needs to render its Job. */

import type { Driver } from '#core/kind/driver.ts';
import { type OpenSchedule, rehearsingDriver } from '#health/next-run/next-run.ts';

/** Loads the template language if a driver renders the Job of one of the schedules. */
export async function loadTemplatesFor(schedules: readonly OpenSchedule[], drivers: readonly Driver[]) {
  const [driver] = schedules.flatMap(({ kind }) => rehearsingDriver(kind, drivers) ?? []);
  return driver?.loadTemplates?.();
}
