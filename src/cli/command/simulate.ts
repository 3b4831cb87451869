import { simulateStore } from '#app/explain/simulate.ts';
import { readAnyDuration, readDuration, readText } from '#app/session/config/parsers.ts';
import { invalidOptions, parseOption } from '#app/session/result.ts';
import {
  budgetFlags,
  defaultChoiceFlag,
  defaultFlag,
  inputFlags,
  optionalFlag,
  repeatedFlag,
  repositoryFlags,
  tableFlags,
  tickFlags,
} from '#cli/args/flags.ts';
import { objectArgument, referenceOf } from '#cli/args/object-argument.ts';
import { callOf, toDate } from '#cli/args/options.ts';
import { parsePodRules } from '#cli/args/pod-rules.ts';
import { type GivenTime, looksLikeTime, readAnyTime } from '#cli/args/times.ts';
import { type Context, defineCommand, INSPECTION_EXIT_CODES } from '#cli/define-command.ts';
import { simulationText } from '#cli/output/explain/simulation/simulation-text.ts';
import { presentResult } from '#cli/output/present.ts';
import { startProgress } from '#cli/output/progress.ts';
import { DAY } from '#core/time/units.ts';

/** The value of --from: a start time or a capture file. */
function readStart(text: string): GivenTime | string {
  return looksLikeTime(text) ? readAnyTime(text) : readText(text);
}

/** Two years, including a leap day. */
const MAX_SECONDS = 731 * DAY;

function readPeriod(text: string): number {
  const seconds = readAnyDuration(text);
  if (seconds < 60 || seconds > MAX_SECONDS) throw new Error('must be between 1m and 731d (two years)');
  return seconds;
}

function readOffset(text: string): number {
  const seconds = readAnyDuration(text);
  if (seconds > 59) throw new Error('must be between 0s and 59s');
  return seconds;
}

export const command = defineCommand({
  brief: 'Simulate ticks to see which slots fire, wait or are skipped',
  description: `Simulates one tick per minute, starting from the current objects. Reports fired, held and
skipped slots, and the longest gaps. Nothing is written. The simulation starts now, at --now, or at the
time of the capture. With -f, add --state to include the status and runs that reconcile recorded.

With KIND/NAME, the result is the same, and only the schedules that can affect it are simulated.

A run takes the time given by --duration. The default is the median of the schedule's finished runs, or
five minutes. It ends with --outcome. Every simulated write succeeds. A Snapshot waits while its
repository is at maxConcurrentJobs.

Jobs with spec.managedBy: minutehand.dev/job are simulated pod by pod, including those that a CronJob
creates. --pod lists DURATION:CODE for successive pods of a Job or CronJob, and its last entry repeats.
CODE is an exit code (default: 0), or "disrupted" for an eviction. INDEXES, such as 2 or 0-3,7, applies
the list to each of those indexes. With restartPolicy OnFailure, each entry is one container start. The
most specific --pod wins. Without one, a pod behaves like a run.

Other drivers are not simulated: a BackupJob simply ends after its duration. Retention is forecast
for Plans only. Schedules that another controller manages are simulated too, and marked. If H or
jitter depends on a UID that is not assigned yet, the slots are only an example.`,
  examples: {
    'Simulate the next 30 days': 'simulate -f examples/etcd-defrag',
    'Simulate a week in which every Job takes two hours':
      'simulate -f examples/cron-job-dump --for 7d --duration CronJob=2h',
    'Simulate a managed Job whose index 2 fails once with exit code 42':
      'simulate job/shards -f examples/indexed-job --for 1h --pod shards/2=1m:42,30s',
    'Simulate the cluster with every run failing': 'simulate --outcome failed',
  },
  exitCodes: INSPECTION_EXIT_CODES,
  flags: {
    ...inputFlags,
    ...repositoryFlags,
    ...tickFlags,
    ...budgetFlags,
    ...tableFlags,
    now: {
      ...tickFlags.now,
      brief: 'Start time (default: now); the first tick is at the next --tick-offset',
    },
    from: optionalFlag(
      readStart,
      'FILE',
      'Capture file to start from (- for standard input); a time acts as --now',
    ),
    for: defaultFlag(readPeriod, 'DURATION', '30d', 'Period to simulate, up to 731d (default: 30d)'),
    duration: {
      ...repeatedFlag(
        '[KIND=]DURATION',
        'Run duration, for all schedules or one kind (CronJob=20m); may be repeated',
      ),
      proposeCompletions(this: Context) {
        return this.io.kinds.map(({ resource }) => `${resource.kind}=`);
      },
    },
    pod: repeatedFlag(
      '[JOB[/INDEXES]=]DURATION[:CODE],…',
      'Results of successive pods of managed Jobs (shards/2=1m:42,30s); may be repeated',
    ),
    outcome: defaultChoiceFlag(['succeeded', 'failed'], 'Outcome of every run'),
    'tick-offset': defaultFlag(readOffset, 'DURATION', '0s', 'Second of the minute at which ticks start'),
  },
  positional: objectArgument(0, ({ play }) => play !== undefined),
  run({ from, ...given }, io, args) {
    const at = typeof from === 'string' ? undefined : from;
    if (at !== undefined && given.now !== undefined)
      throw invalidOptions('--now cannot be used with a time in --from');
    const flags = typeof from === 'string' ? { ...given, from } : given;
    const { outcome } = flags;
    const days = (seconds: number): number => Math.floor(seconds / DAY);
    const progress = startProgress(io, (done, total) => `simulated ${days(done)} of ${days(total)} days`);
    const call = callOf(io, flags);
    const options = {
      ...call.options,
      now: toDate(at ?? flags.now),
      object: referenceOf(args) || undefined,
      windowSeconds: flags.for,
      durations: flags.duration?.map(readRunDuration),
      pods: parsePodRules(flags.pod ?? []),
      outcome,
      tickOffsetSeconds: flags['tick-offset'],
      onProgress: progress.update,
    };
    const simulating = simulateStore({ ...call, options });
    return presentResult(io, flags, simulating.finally(progress.clear), ({ simulation, remarksOf }, style) =>
      simulationText(simulation, { ...style, outcome, remarksOf }),
    );
  },
});

/** Parses `20m` or `KIND=20m`. */
function readRunDuration(text: string): { kind: string | undefined; seconds: number } {
  const [, kind, duration = ''] = /^(?:(.*)=)?(.*)$/s.exec(text) ?? [];
  return { kind, seconds: parseOption(`--duration ${text}`, () => readDuration(duration)) };
}
