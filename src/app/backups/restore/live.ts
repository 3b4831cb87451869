import type { Session } from '#app/session/load/session.ts';

/** Whether ticks will run what the command creates. That is not so in a dry run, or in a state directory. */
export function isLive({ origin, options }: Session): boolean {
  return origin === 'cluster' && options.dryRun === undefined;
}
