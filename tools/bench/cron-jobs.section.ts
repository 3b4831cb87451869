import { setTimeout as sleep } from 'node:timers/promises';
import { SCHEDULER_ANNOTATION } from '#core/object/annotations.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { makeAccount } from '#test/cluster/roles/accounts.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, REQUIRED, readAssets } from '#test/cluster/support/assets.ts';
import type { AuditEntry } from '#test/cluster/support/audit-log.ts';
import { installPolicies } from '#test/cluster/support/install-policies.ts';
import { startTick } from '#test/cluster/support/tick-process.ts';
import { until } from '#test/cluster/support/until.ts';
import { createAll, createNamespace } from '#test/cluster/world/api.ts';
import { cronJob } from '#test/cluster/world/objects.ts';
import { daysAfter, NOW, SLOT } from '#test/cluster/world/times.ts';
import { buildsWith, type Measurement, median, type NamedBuild, type Section } from './section.ts';
import { takeTurns } from './turns.ts';
import { withServer } from './with-server.ts';

const NAMESPACE = 'bench';
const MINUTE = 60;
const DAY = 86_400;
/** The maximum set-up time, in seconds, before the minute that is measured. */
const AHEAD = 45;
const PATIENCE_MS = 600_000;
const STILL_WRITES_MS = 3_000;
/** The number of Minutehand ticks, each on a different day. */
const ROUNDS = 3;
const HANDOVER = { metadata: { annotations: { [SCHEDULER_ANNOTATION]: 'minutehand' } } };

async function plant(server: ApiServer, slot: number, count: number, isHandedOver = false): Promise<void> {
  const minutes = Math.floor((slot % DAY) / MINUTE);
  const schedule = `${minutes % 60} ${Math.floor(minutes / 60)} * * *`;
  const cronJobs = Array.from({ length: count }, (_, index) =>
    cronJob(`${NAMESPACE}/nightly-${String(index).padStart(4, '0')}`, {
      spec: { schedule, suspend: isHandedOver },
      ...(isHandedOver && HANDOVER),
    }),
  );
  await createNamespace(server, NAMESPACE);
  await createAll(server, CRON_JOB, cronJobs);
}

function isStart({ verb, objectRef = {}, responseStatus = {} }: AuditEntry): boolean {
  return verb === 'create' && objectRef.resource === 'jobs' && responseStatus.code === 201;
}

/** The time to start all Jobs, by the server's clock. */
interface Starts {
  /** Milliseconds from the first create request to the last create response. */
  readonly milliseconds: number;
  readonly note: string;
}

/** @param entries the audit entries of one round, excluding its set-up */
function startsIn(entries: readonly AuditEntry[], count: number): Starts {
  const started = entries.filter(isStart);
  if (started.length !== count) throw new Error(`${started.length} Jobs were started, not ${count}`);
  const first = Math.min(...started.map((entry) => Date.parse(entry.requestReceivedTimestamp)));
  const last = Math.max(...started.map((entry) => Date.parse(entry.stageTimestamp)));
  const milliseconds = last - first;
  const about = entries.filter(
    ({ verb, objectRef }) => !['list', 'watch'].includes(verb) && objectRef?.namespace === NAMESPACE,
  );
  const refused = entries.filter(({ responseStatus }) => responseStatus?.code === 429).length;
  return {
    milliseconds,
    note:
      `${((count * 1000) / milliseconds).toFixed(0)} runs a second, ` +
      `${(about.length / count).toFixed(2)} requests a run, ${refused} times 429`,
  };
}

/** Measures the built-in controller, with its own service account as in a real cluster. */
function builtIn(count: number, flags: readonly string[]): Promise<Starts> {
  return withServer(async (server) => {
    // Both sides create their Jobs through the same admission policies.
    await installPolicies(server);
    await server.controllerManager(
      ['cronjob-controller'],
      ['--use-service-account-credentials=true', ...flags],
    );
    const slot = Math.ceil(Date.now() / 1000 / MINUTE + AHEAD / MINUTE) * MINUTE;
    await plant(server, slot, count);
    if (Date.now() / 1000 > slot) throw new Error('the minute came before everything was ready');
    const audit = server.auditTail();
    await audit.next();
    const entries: AuditEntry[] = [];
    await until(
      `${count} Jobs were started`,
      async () => {
        entries.push(...(await audit.next()));
        return entries.filter(isStart).length >= count ? true : undefined;
      },
      PATIENCE_MS,
    );
    // Wait for its remaining status and event writes.
    await sleep(STILL_WRITES_MS);
    entries.push(...(await audit.next()));
    return startsIn(entries, count);
  });
}

interface Round extends Starts {
  readonly whole: number;
  readonly cpu: number;
}

/** Prepares the due CronJobs, and returns the tick of a day. Its service account has the tick's roles. */
async function ticksOn(server: ApiServer, bundle: string, count: number, isHandedOver: boolean) {
  await installPolicies(server);
  const name = 'minutehand-reconcile';
  const role = isHandedOver ? 'minutehand-handover' : 'minutehand-cron-jobs';
  const account = await makeAccount(server, { namespace: 'ticks', name, roles: [name, role] });
  await plant(server, SLOT, count, isHandedOver);
  const audit = server.auditTail();
  // Warm the compile cache before the measured rounds.
  await startTick({ bundle, ...account }, instant(SLOT - MINUTE)).ended;
  return async (day: number): Promise<Round> => {
    const now = daysAfter(NOW, day);
    await audit.next();
    const { code, milliseconds, usage, stderr } = await startTick({ bundle, ...account }, now).ended;
    if (code !== 0 || usage === undefined)
      throw new Error(`the tick at ${formatInstant(now)} ended with ${code}:\n${stderr}`);
    return { ...startsIn(await audit.next(), count), whole: milliseconds, cpu: usage.cpu };
  };
}

function ours(bundle: string, count: number): Promise<readonly Round[]> {
  return withServer(async (server) => {
    const tick = await ticksOn(server, bundle, count, false);
    const rounds: Round[] = [];
    for (let day = 0; day < ROUNDS; day++) rounds.push(await tick(day));
    return rounds;
  });
}

/** Compares how fast Minutehand and the built-in controller start many CronJobs that are due at once. */
export const cronJobsSection = (count: number): Section => ({
  name: 'cron-jobs',
  repeatsWithBaseline: true,
  run: async (say, bundle) => {
    const reason = missingReason(readAssets(), [...REQUIRED, 'kube-controller-manager']);
    if (reason !== undefined) {
      say(`left out, ${reason}: run npm run cluster:setup`);
      return [];
    }
    const scenario = `${count} CronJobs due at one minute`;
    const row = (subject: string, runs: readonly number[], note: string): Measurement => ({
      scenario,
      subject,
      runs,
      items: count,
      note,
    });
    say('the built-in controller, as it is');
    const asItIs = await builtIn(count, []);
    say('the built-in controller, with more requests a second');
    const raised = await builtIn(count, [
      '--kube-api-qps=500',
      '--kube-api-burst=1000',
      '--concurrent-cron-job-syncs=50',
    ]);
    say('minutehand');
    const rounds = await ours(bundle, count);
    // The median round.
    const middle = rounds.toSorted((a, b) => a.milliseconds - b.milliseconds)[Math.floor(ROUNDS / 2)];
    return [
      row('built-in controller, qps 500, 50 syncs at once', [raised.milliseconds], raised.note),
      row('built-in controller, default settings', [asItIs.milliseconds], asItIs.note),
      row(
        'minutehand, first to last start',
        rounds.map(({ milliseconds }) => milliseconds),
        middle?.note ?? '',
      ),
      row(
        'minutehand, start to exit of the process',
        rounds.map(({ whole }) => whole),
        `with a kubeconfig; ${median(rounds.map(({ cpu }) => cpu)).toFixed(0)} ms of processor time`,
      ),
    ];
  },
});

interface Ticker {
  readonly subject: string;
  readonly tick: (day: number) => Promise<Round>;
}

/** Gives each build its own server, so that none finds the records of another. */
function withTickers<Result>(
  [build, ...others]: readonly NamedBuild[],
  count: number,
  work: (tickers: readonly Ticker[]) => Promise<Result>,
): Promise<Result> {
  if (build === undefined) return work([]);
  return withServer(async (server) => {
    const tick = await ticksOn(server, build.bundle, count, true);
    // The first run after a handover has further writes.
    await tick(0);
    return withTickers(others, count, (rest) =>
      work([{ subject: `minutehand${build.suffix}`, tick }, ...rest]),
    );
  });
}

/** Target: the time from the first start to the last is no longer than that of 0.11.0, as `--baseline`. */
export const handedOverSection = (count: number, rounds: number, baseline: string | undefined): Section => ({
  name: 'handed-over',
  run: async (say) => {
    const reason = missingReason(readAssets());
    if (reason !== undefined) {
      say(`left out, ${reason}: run npm run cluster:setup`);
      return [];
    }
    const results = await withTickers(buildsWith(baseline).toReversed(), count, (tickers) =>
      takeTurns(tickers, rounds, ({ tick }, round) => tick(round + 1)),
    );
    const rows = (span: string, timeOf: (round: Round) => number): Measurement[] =>
      results.map(([{ subject }, samples]) => ({
        scenario: `${count} handed-over CronJobs, ${span}`,
        subject,
        runs: samples.map(timeOf),
        items: count,
        note: samples[0]?.note ?? '',
      }));
    return [
      ...rows('first to last start', ({ milliseconds }) => milliseconds),
      ...rows('the whole tick', ({ whole }) => whole),
    ];
  },
});
