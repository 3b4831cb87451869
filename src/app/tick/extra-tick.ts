import type { TickSettings } from '#app/session/config/settings.ts';
import type { EvaluateOptions } from './tick.ts';

/**
 * Limits a decision to orders, for an extra tick and for the command that asks whether it needs one. Slots stay with
 * the scheduled ticks, which also record each verdict in the run history and send the alerts.
 */
export function ordersOnly({ kinds, drivers }: Pick<TickSettings, 'kinds' | 'drivers'>): EvaluateOptions {
  // An order is selected and sharded with its schedule, so those schedules are still read.
  const owners = kinds.filter(({ run }) => drivers.some(({ orders }) => orders.includes(run)));
  return { kinds: drivers.length > 0 ? owners : kinds, skip: () => ({ has: () => true }) };
}
