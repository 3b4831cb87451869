import { timeline } from '#app/explain/timeline.ts';
import { readPeriod, readText } from '#app/session/config/parsers.ts';
import { EXIT_BY_STATUS } from '#app/session/exit-code.ts';
import {
  decisionFlags,
  defaultChoiceFlag,
  defaultFlag,
  inspectionFlags,
  optionalFlag,
  outputFlags,
} from '#cli/args/flags.ts';
import { objectArgument, referenceOf } from '#cli/args/object-argument.ts';
import { callOf, toDate } from '#cli/args/options.ts';
import { readPastTime } from '#cli/args/times.ts';
import { defineCommand, INSPECTION_EXIT_CODES } from '#cli/define-command.ts';
import { timelineText } from '#cli/output/explain/timeline/timeline-text.ts';
import { present } from '#cli/output/present.ts';
import type { Renderers } from '#cli/output/reports.ts';
import { textOptions } from '#cli/output/style.ts';
import { toJson } from '#render/text/json.ts';

/** The window is limited because the calendar has one column per day. */
const MAX_DAYS = 35;

function readWindow(text: string): number {
  return readPeriod(text, MAX_DAYS);
}

export const command = defineCommand({
  brief: 'Show a calendar of slots and load peaks',
  description: `Shows one row per schedule and one column per day. Past slots show their outcome, if runs,
events or status record it. Frequent slots are drawn as bands. A chart below shows the starts in each
minute of the day.

With -f, add --state to include the status and runs that reconcile recorded.`,
  examples: {
    'Show the coming week': 'timeline -f examples/etcd-defrag',
    'Write an HTML page in a given time zone':
      'timeline -f examples/etcd-defrag --timezone Europe/Berlin -o html > timeline.html',
    'Show two weeks for the cluster': 'timeline --window 2w',
  },
  exitCodes: INSPECTION_EXIT_CODES,
  flags: {
    ...inspectionFlags,
    grace: { ...decisionFlags.grace, brief: 'Allowance for a late tick (default: 90s)' },
    output: defaultChoiceFlag(
      ['text', 'svg', 'html', 'json'],
      'Output format; html is a self-contained page',
    ),
    'no-color': outputFlags['no-color'],
    start: optionalFlag(readPastTime, 'TIME', 'Start of the window (default: the start of today)'),
    window: defaultFlag(
      readWindow,
      'DURATION',
      '7d',
      `Length of the window, at most ${MAX_DAYS}d (default: 7d)`,
    ),
    timezone: {
      ...defaultFlag(
        readText,
        'ZONE',
        'UTC',
        'Time zone of the calendar, such as Europe/Berlin (default: UTC)',
      ),
      proposeCompletions: () => ['UTC', ...Intl.supportedValuesOf('timeZone')],
    },
  },
  positional: objectArgument(0),
  run(flags, io, args) {
    const options = {
      schedule: referenceOf(args) || undefined,
      start: toDate(flags.start),
      windowSeconds: flags.window,
      timeZone: flags.timezone,
    };
    return present(
      io,
      flags,
      timeline(callOf(io, flags, options), flags.output === 'html'),
      async (result) => {
        const style = { ...textOptions(io.stdout, io, flags), failedReads: result.failedReads === true };
        const renderers: Renderers<typeof flags.output> = {
          text: () => timelineText(result.timeline, style),
          svg: async () =>
            (await import('#cli/output/explain/timeline/timeline-svg.ts')).timelineSvg(
              result.timeline,
              style,
            ),
          html: async () =>
            (await import('#cli/output/explain/timeline/timeline-html.ts')).timelineHtml(
              result.timeline,
              style,
            ),
          json: () => toJson(result.document()),
        };
        io.stdout.write(await renderers[flags.output]());
        return EXIT_BY_STATUS[result.status];
      },
    );
  },
});
