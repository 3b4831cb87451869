import { setTimeout as sleep } from 'node:timers/promises';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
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
import { type Measurement, median, type Section } from './section.ts';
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

async function plant(server: ApiServer, slot: number, count: number): Promise<void> {
  const minutes = Math.floor((slot % DAY) / MINUTE);
  const schedule = `${minutes % 60} ${Math.floor(minutes / 60)} * * *`;
  const cronJobs = Array.from({ length: count }, (_, index) =>
    cronJob(`${NAMESPACE}/nightly-${String(index).padStart(4, '0')}`, { spec: { schedule } }),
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

/** Measures the bundle, with a service account that has the tick's roles. */
function ours(bundle: string, count: number): Promise<readonly Round[]> {
  return withServer(async (server) => {
    await installPolicies(server);
    const name = 'minutehand-reconcile';
    const account = await makeAccount(server, {
      namespace: 'ticks',
      name,
      roles: [name, 'minutehand-cron-jobs'],
    });
    await plant(server, SLOT, count);
    const audit = server.auditTail();
    const tick = async (now: Instant): Promise<Round> => {
      await audit.next();
      const { code, milliseconds, usage, stderr } = await startTick({ bundle, ...account }, now).ended;
      if (code !== 0 || usage === undefined)
        throw new Error(`the tick at ${formatInstant(now)} ended with ${code}:\n${stderr}`);
      return { ...startsIn(await audit.next(), count), whole: milliseconds, cpu: usage.cpu };
    };
    // Warm the compile cache before the measured rounds.
    await startTick({ bundle, ...account }, instant(SLOT - MINUTE)).ended;
    const rounds: Round[] = [];
    for (let day = 0; day < ROUNDS; day++) rounds.push(await tick(daysAfter(NOW, day)));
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
