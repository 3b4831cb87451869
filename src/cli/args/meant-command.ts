/** Replaces the read-only commands that kubectl teaches with those that show the same thing. */

import { matchesType } from '#app/query/object-ref.ts';
import type { Io } from '#cli/io.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { resourceOf } from '#schedules/operators/forecast/open-record.ts';

const LISTS = ['get', 'list', 'ls'];
const DESCRIBES = ['describe', 'show', 'events', 'history'];
/** `status` prints the end of a failed run's log, and the kubectl command for the rest. */
const LOGS = ['logs', 'log'];

export function mayMeanOtherCommand(name: string): boolean {
  return [...LISTS, ...DESCRIBES, ...LOGS].includes(name);
}

/** The arguments that are neither flags nor their values. The flags must be expanded. */
function positionals(args: readonly string[], switches: ReadonlySet<string>): readonly string[] {
  const takesNext = (word = ''): boolean => /^--[^=]+$/.test(word) && !switches.has(word.slice(2));
  return args.filter((word, at) => !word.startsWith('--') && !takesNext(args[at - 1]));
}

/** @param switches the flags that take no value */
export function meantCommand(
  [command = '', ...args]: readonly string[],
  switches: ReadonlySet<string>,
  { kinds, forecastRecords, drivers }: Io,
): string {
  const [kind, name] = positionals(args, switches).join('/').split('/');
  const isNamed = (type: ResourceType): boolean => matchesType(kind ?? '', type);
  const isSchedule = [...kinds.map((one) => one.resource), ...forecastRecords.map(resourceOf)].some(isNamed);
  const isOrder = drivers.some(({ orders }) => orders.some(isNamed));
  if (name && isOrder) return 'explain';
  if (DESCRIBES.includes(command) && name) return 'explain';
  if (isSchedule || LOGS.includes(command)) return 'status';
  return kind || command === 'get' ? 'get' : 'status';
}
