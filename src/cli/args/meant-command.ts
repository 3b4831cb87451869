/** Replaces the read-only commands that kubectl teaches with those that show the same thing. */

import { notice } from '#app/session/result.ts';
import { matchesType } from '#app/tick/select/object-ref.ts';
import { loadCommands } from '#cli/commands.ts';
import type { FlagParameter } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { printNotice } from '#cli/output/stderr.ts';
import type { ResourceType } from '#core/object/resource.ts';
import { resourceOf } from '#schedules/operators/forecast/open-record.ts';
import { SWITCHES } from './argv.ts';

const LISTS = ['get', 'list', 'ls'];
const DESCRIBES = ['describe', 'show', 'events', 'history'];
/** Where `logs` does not apply, `status` prints the end of a failed run's log, and the kubectl command for the rest. */
const LOGS = ['logs', 'log'];

export function mayMeanOtherCommand(name: string): boolean {
  return [...LISTS, ...DESCRIBES, ...LOGS].includes(name);
}

/** The arguments that are neither flags nor their values. The flags must be expanded. */
function positionals(args: readonly string[], switches: ReadonlySet<string>): readonly string[] {
  const takesNext = (word = ''): boolean => /^--[^=]+$/.test(word) && !switches.has(word.slice(2));
  return args.filter((word, at) => !word.startsWith('--') && !takesNext(args[at - 1]));
}

type Flags = Readonly<Record<string, FlagParameter>>;

async function flagsOf(command: string): Promise<Flags> {
  return (await loadCommands(command)).get(command)?.parameters.flags ?? {};
}

/** The flags that take no value. */
function switchesOf(flags: Flags): ReadonlySet<string> {
  const own = Object.entries(flags).flatMap(([name, { kind }]) => (kind === 'boolean' ? name : []));
  return new Set([...SWITCHES, ...own, 'history']);
}

function isWithLogs(word: string, { kinds }: Io): boolean {
  return kinds.some(({ hasLogs, resource }) => hasLogs && matchesType(word, resource));
}

/** Whether `-f` has no value, or has taken the schedule's name for one. */
function usesKubectlFollow(args: readonly string[], io: Io): boolean {
  const at = args.indexOf('--filename');
  const value = args[at + 1] ?? '--';
  const [, kind = ''] = /^([^/]+)\/[^/.]+$/.exec(value) ?? [];
  return at >= 0 && (value.startsWith('--') || isWithLogs(kind, io));
}

async function meansLogs(args: readonly string[], io: Io): Promise<boolean> {
  const [own, ofStatus] = await Promise.all([flagsOf('logs'), flagsOf('status')]);
  const given = args.flatMap((word) => /^--([^=]+)/.exec(word)?.[1] ?? []);
  if (given.some((flag) => flag in own && !(flag in ofStatus))) return true;
  if (given.some((flag) => flag in ofStatus && !(flag in own))) return false;
  const reference = positionals(args, switchesOf(own)).join('/');
  const [kind = '', name] = reference.split('/');
  if (given.includes('help') && kind === '') return true;
  return Boolean(name) && isWithLogs(kind, io);
}

export async function meantCommand([command = '', ...args]: readonly string[], io: Io): Promise<string> {
  if (LOGS.includes(command) && usesKubectlFollow(args, io))
    printNotice(io, notice('-f names a file; to follow a log, use --follow'));
  if (LOGS.includes(command) && (await meansLogs(args, io))) return 'logs';
  const { kinds, forecastRecords, drivers } = io;
  const switches = switchesOf(await flagsOf('get'));
  const [kind, name] = positionals(args, switches).join('/').split('/');
  const isNamed = (type: ResourceType): boolean => matchesType(kind ?? '', type);
  const isSchedule = [...kinds.map((one) => one.resource), ...forecastRecords.map(resourceOf)].some(isNamed);
  const isOrder = drivers.some(({ orders }) => orders.some(isNamed));
  if (name && isOrder) return 'explain';
  if (DESCRIBES.includes(command) && name) return 'explain';
  if (isSchedule || LOGS.includes(command)) return 'status';
  return kind || command === 'get' ? 'get' : 'status';
}
