import { MAX_SLOTS_IN_WINDOW, next } from '#app/explain/next.ts';
import { cannotBeName, nextOfExpression } from '#app/explain/next-expression.ts';
import { readPositiveDuration, readPositiveInteger, readText } from '#app/session/config/parsers.ts';
import type { ExitCode } from '#app/session/exit-code.ts';
import { invalidOptions } from '#app/session/result.ts';
import { inspectionFlags, listFlags, optionalFlag } from '#cli/args/flags.ts';
import { objectArgument, referenceOf } from '#cli/args/object-argument.ts';
import { callOf, manifestsOf, optionsOf } from '#cli/args/options.ts';
import { defineCommand, type FlagValues, INSPECTION_EXIT_CODES } from '#cli/define-command.ts';
import type { Io } from '#cli/io.ts';
import { expressionSlotsText, nextSlotsText } from '#cli/output/explain/explanation/next-text.ts';
import { present, printList } from '#cli/output/present.ts';
import { scheduleWords } from '#render/text/schedule-words.ts';

const FLAGS = {
  ...inspectionFlags,
  ...listFlags,
  count: optionalFlag(readPositiveInteger, 'N', 'Number of slots per schedule (default: 5)'),
  for: optionalFlag(readPositiveDuration, 'DURATION', 'Show only slots within this period, such as 24h'),
  timezone: optionalFlag(
    readText,
    'ZONE',
    "Time zone of the LOCAL column (default: the schedule's), or of a cron expression (default: UTC)",
  ),
} as const;
type Flags = FlagValues<typeof FLAGS>;

export const command = defineCommand({
  brief: 'Show upcoming slots in UTC and local time',
  description: `Lists the next slots of all schedules, a KIND or KIND/NAME, in chronological order. Slots that a
clock change skips or repeats are marked. A list can have up to 250,000 slots.

Instead of KIND/NAME, you can pass a CronJob's cron expression in quotes. That needs no cluster.

With -f, add --state to get the same slots as reconcile. Otherwise @every slots may differ, and the
daylight saving annotation of a CronJob that is not handed over is ignored.`,
  examples: {
    'Show the next five slots of every schedule in the cluster': 'next',
    'Show the schedules of a Flux or Argo CD repository': 'next --repo .',
    'Show the next 24 hours of one schedule': 'next etcddefragpolicy/quota -f examples/etcd-defrag --for 24h',
    'Try a cron expression': "next '*/5 9-17 * * 1-5' --timezone Europe/Berlin",
    'Print JSON': 'next -f examples/etcd-defrag --count 3 -o json',
  },
  exitCodes: INSPECTION_EXIT_CODES,
  flags: FLAGS,
  positional: objectArgument(0),
  run(flags, io, args) {
    if (args.some(cannotBeName)) return runExpression(flags, io, args.join(' '));
    const options = {
      schedule: referenceOf(args) || undefined,
      count: flags.count,
      windowSeconds: flags.for,
      timeZone: flags.timezone,
    };
    return present(io, flags, next(callOf(io, flags, options)), async (result) => {
      const { forecasts, now } = result;
      const code = await printList(io, flags, result, forecasts, (style) =>
        nextSlotsText(forecasts, now, style),
      );
      noteLimit(io, flags, forecasts);
      return code;
    });
  },
});

function noteLimit(io: Io, { count }: Flags, lists: readonly { readonly slots: readonly unknown[] }[]): void {
  if (count === undefined && lists.some(({ slots }) => slots.length === MAX_SLOTS_IN_WINDOW))
    io.stderr.write(
      `The list stops after ${MAX_SLOTS_IN_WINDOW} slots of a schedule; --count allows more.\n`,
    );
}

function runExpression(flags: Flags, io: Io, expression: string): Promise<ExitCode> {
  if (flags.output === 'name')
    throw invalidOptions('a cron expression has no name: use -o text, json or yaml');
  if (manifestsOf(flags) || flags.from !== undefined)
    throw invalidOptions('a cron expression needs no input: remove it, or the flags that name the input');
  const options = {
    ...optionsOf(flags),
    count: flags.count,
    windowSeconds: flags.for,
    timeZone: flags.timezone,
  };
  return present(io, flags, nextOfExpression(io, expression, options), async (result) => {
    const { slots, zone, now, plain } = result;
    const isTable = ['text', 'wide'].includes(flags.output) && !flags['no-headers'];
    const words = await scheduleWords(isTable ? [plain] : []);
    const code = await printList(io, flags, result, [], (style) =>
      expressionSlotsText(slots, zone, now, style, words.get(plain)),
    );
    noteLimit(io, flags, [result]);
    return code;
  });
}
