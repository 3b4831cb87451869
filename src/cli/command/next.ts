import { readLongDuration, readPositiveInteger } from '#app/config/parsers.ts';
import { MAX_SLOTS_IN_WINDOW, next } from '#app/query/next.ts';
import { inspectionFlags, optionalFlag, outputFlags } from '#cli/args/flags.ts';
import { objectArgument } from '#cli/args/object-argument.ts';
import { callOf } from '#cli/args/options.ts';
import { defineCommand, INSPECTION_EXIT_CODES } from '#cli/define-command.ts';
import { present, printResult } from '#cli/output/present.ts';
import { nextSlotsText } from '#render/explain/next-text.ts';

export const command = defineCommand({
  brief: 'Show upcoming slots in UTC and local time',
  description: `Lists the next slots of all schedules, a KIND or KIND/NAME, in chronological order. Slots that a
clock change skips or repeats are marked.

With -f, add --state to get the same slots as reconcile. Otherwise @every slots may differ, and a
CronJob's daylight saving annotation is ignored.`,
  examples: {
    'Show the next five slots of every schedule in the cluster': 'next',
    'Show the schedules of a Flux or Argo CD repository': 'next --repo .',
    'Show the next 24 hours of one schedule': 'next etcddefragpolicy/quota -f examples/etcd-defrag --for 24h',
    'Print JSON': 'next -f examples/etcd-defrag --count 3 -o json',
  },
  exitCodes: INSPECTION_EXIT_CODES,
  flags: {
    ...inspectionFlags,
    ...outputFlags,
    count: optionalFlag(readPositiveInteger, 'N', 'Number of slots per schedule (default: 5)'),
    for: optionalFlag(readLongDuration, 'DURATION', 'Show only slots within this period, such as 24h'),
  },
  positional: objectArgument(0),
  run(flags, io, args) {
    const { count, for: windowSeconds } = flags;
    const options = { schedule: args.join('/') || undefined, count, windowSeconds };
    return present(io, flags, next(callOf(io, flags, options)), async (result) => {
      const { forecasts, now } = result;
      const code = await printResult(io, flags, result, (style) => nextSlotsText(forecasts, now, style));
      if (count === undefined && forecasts.some(({ slots }) => slots.length === MAX_SLOTS_IN_WINDOW))
        io.stderr.write(
          `The list stops after ${MAX_SLOTS_IN_WINDOW} slots of a schedule; --count allows more.\n`,
        );
      return code;
    });
  },
});
