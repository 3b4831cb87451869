/**
 * How much `decideTick` in tick.ts reads from the store:
 * - `whole`: all objects of each type that a tick uses. This is the default.
 * - `needed`: the schedules first, and then only the runs and events that can affect this tick.
 * - `health`: the schedules, and copies of their latest runs with only the fields that health needs.
 * - `history`: like `health`, with more runs, so that a schedule's run history can be started from them.
 */
export type ReadMode = 'whole' | 'needed' | 'health' | 'history';
