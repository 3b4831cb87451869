/**
 * Builds and sends the weekly summary, for `minutehand notify summary` and the library's `sendSummary`:
 * 1. It reads the health of all schedules, and what the ticks have recorded about themselves.
 * 2. It judges the last seven whole UTC days. The result is a `Week`, with a verdict and an entry for each schedule.
 * 3. For each chat, it judges the week again with only the schedules whose alerts that chat gets, and sends the
 *    result.
 *
 * A `Monitor` holds the facts about Minutehand itself, such as its last tick, and whether everything could be read.
 */

import type { SinkPorts } from '#app/health/sinks/sink.ts';
import { historiesOfDeleted } from '#app/health/status/history-updates.ts';
import { readHealth } from '#app/health/status/read-health.ts';
import type { Config, SinkSettings } from '#app/session/config/config.ts';
import { isSelected } from '#app/session/load/select.ts';
import type { Call } from '#app/session/load/session.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { invalidOptions, type UseCaseResult } from '#app/session/result.ts';
import { scheduleOnlyTickOptions, withAllSchedules } from '#app/tick/select/find-schedule.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import type { ChangeSet } from '#core/change/change-set.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { objectsOf } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { shell } from '#core/text/shell-quote.ts';
import { hasRunIn } from '#health/history/gone.ts';
import { keyOfId } from '#health/notify/alerts.ts';
import { plainBody } from '#health/render/notify/chat.ts';
import { type Notification, summaryOf } from '#health/render/notify/notification.ts';
import { READY_TEMPLATES } from '#health/render/notify/templates.ts';
import { weekReport } from '#health/render/week/week-text.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import { weekBefore } from '#health/week/period.ts';
import { type ScheduleWeek, scheduleWeek } from '#health/week/schedule-week.ts';
import { judgeWeek, type Monitor, type Week } from '#health/week/week.ts';
import { toWeekDocument, type WeekDocument } from '#health/week/week-document.ts';
import { runsMinutehand } from '#kubernetes/api/tick-cron-job.ts';
import { type DeliveryPorts, deliver } from './deliver.ts';
import { readTicks } from './read-ticks.ts';
import { audienceTest, routeOf, toRoutable } from './routes.ts';
import { deliveryStatus, sinksNamed } from './send-test.ts';
import { isChatSink } from './sink-policy.ts';

export type SummaryOptions = Pick<CommonOptions, 'config' | 'now'> &
  Optional<{
    /** The name of one sink. Default: all chat sinks. */
    sink: string;
    /** Sends nothing. It also works without a sink. */
    dryRun: 'client';
  }>;

interface SinkSummary extends Pick<Week, 'verdict' | 'counts'> {
  readonly name: string;
  readonly type: string;
  /** The message without the service's markup. */
  readonly text: string;
  readonly sent: boolean;
  readonly error: string | null;
}

/** The fields other than `sinks` cover all schedules outside the excluded namespaces. */
export interface SummaryDocument extends WeekDocument {
  readonly formatVersion: 1;
  readonly text: string;
  readonly sinks: readonly SinkSummary[];
}

export interface SummaryResult
  extends UseCaseResult<SummaryDocument>,
    Pick<SummaryDocument, 'text' | 'sinks'> {}

/** No later run repeats a summary, so a slow service gets more time than in a tick. */
const TIMEOUT_MS = 15_000;
/** These diagnostics mean that some schedules or runs may be missing from the summary. */
const INCOMPLETE_READ_CODES: readonly Diagnostic['code'][] = [
  'ListUnreadable',
  'ForecastUnreadable',
  'NamespaceFallback',
];

/** The chats that get the summary. It throws if there is none, unless a dry run only prints the summary. */
function chatSinks(
  { config, installation, hasConfig }: Evaluation,
  { sink, dryRun }: SummaryOptions,
): readonly SinkSettings[] {
  const chats = (config.notifications?.sinks ?? []).filter(isChatSink);
  if (chats.length > 0) return sinksNamed(chats, sink);
  const onlyPrints = dryRun !== undefined && sink === undefined;
  if (onlyPrints) return [];
  // The user has passed no configuration file, so the sinks that are meant are those of the cluster's installation.
  if (installation.state === 'found' && !hasConfig) {
    const { namespace } = keyOf(installation.configMap.object);
    const command = shell`minutehand run cronjob/minutehand-summary -n ${namespace}`;
    throw invalidOptions(
      `only the installation's pods have the URLs of its sinks: set the chart's value notifications.summary and run ${command}, or print the summary with \`dryRun\``,
    );
  }
  throw invalidOptions(
    'no chat sink is configured: pass `config` with one of the type slack, teams, telegram, discord or ntfy, or print the summary with `dryRun`',
  );
}

/** Stands in for a schedule that has a health row, but is not among the listed objects. */
function placeholderObject({ key }: ScheduleHealth): KubeObject {
  const { group, kind, namespace, name } = key;
  return { apiVersion: group, kind, metadata: { namespace, name } };
}

/**
 * Computes the week of each schedule from its health. It leaves out the schedules that ticks do not watch, those in
 * excluded namespaces, and Minutehand's own CronJobs.
 */
function scheduleWeeks(
  evaluation: Evaluation,
  rows: readonly ScheduleHealth[],
  monitor: Monitor,
): readonly ScheduleWeek[] {
  const { tick, config } = evaluation;
  const audienceOf = audienceTest(config.notifications);
  const scheduleTypes = [...new Set(rows.map(({ type }) => type))];
  const listed = scheduleTypes.flatMap((type) => objectsOf(tick.observed, type));
  const objectsById = new Map(listed.map(({ object }) => [keyId(keyOf(object)), object]));
  return rows.flatMap((row) => {
    const id = keyId(row.key);
    const object = objectsById.get(id) ?? placeholderObject(row);
    if (runsMinutehand(object) || !isSelected(object, config)) return [];
    if (audienceOf(toRoutable(object)) === 'excluded') return [];
    return scheduleWeek(row, object, tick.reconciliation.entries.get(id), monitor);
  });
}

/** The schedules that ran in the week and have been deleted. Their labels are no longer known. */
function goneSchedules(
  { tick, history, now, config, failedReads }: Evaluation,
  rows: readonly ScheduleHealth[],
): readonly ObjectKey[] {
  // A manifest that cannot be parsed hides its schedules.
  if (failedReads) return [];
  const audienceOf = audienceTest(config.notifications);
  const existing = new Map(rows.map((row) => [keyId(row.key), row]));
  return historiesOfDeleted(history, tick, existing)
    .flatMap(([id, stored]) => (stored && hasRunIn(stored, weekBefore(now)) ? keyOfId(id) : []))
    .filter((key) => audienceOf({ key, labels: {} }) !== 'excluded');
}

/** A summary is sent like an alert, but has a report instead of events. The fields about events stay empty. */
function notificationOf(week: Week, cluster: string | undefined): Notification {
  return { now: week.now, cluster, report: weekReport(week), events: [], untracked: 0, wasTruncated: false };
}

/**
 * The message for the command's output. For Discord, it has the same limit on its length as the message that is sent.
 */
function plainText(notification: Notification, type?: SinkSettings['type']): string {
  const maxLength = type === 'discord' ? READY_TEMPLATES.discord.maxLength : undefined;
  return [summaryOf(notification), ...plainBody(notification, maxLength)].join('\n');
}

/** Returns the error, or null. If the service rejects the message, it sends a brief version instead. */
async function send(
  ports: DeliveryPorts,
  sink: SinkSettings,
  notification: Notification,
): Promise<string | null> {
  const full = await deliver(ports, sink, notification, TIMEOUT_MS);
  if (!full.failure) return null;
  if (!full.failure.isRejected) return full.failure.reason;
  const brief = await deliver(ports, sink, { ...notification, isBrief: true }, TIMEOUT_MS);
  return brief.failure?.reason ?? null;
}

/** Judges the week of all schedules. The diagnostics say what could not be read. */
async function readWeek(
  evaluation: Evaluation,
  changeSet: ChangeSet,
  env: SinkPorts['env'],
): Promise<{ readonly week: Week; readonly monitor: Monitor; readonly diagnostics: readonly Diagnostic[] }> {
  const { tick, now, history, failedReads } = evaluation;
  const health = await readHealth(evaluation, tick, changeSet);
  const listProblems = changeSet.diagnostics.filter(({ code }) => INCOMPLETE_READ_CODES.includes(code));
  // Each shard records its own ticks. The chart passes their number to the summary's pod, whose account may be unable to
  // find the installation. Without the variable, `readTicks` takes the number from the installation.
  const shardCount = Number(env['MINUTEHAND_SHARDS']) || undefined;
  const tickFacts = await readTicks(evaluation, shardCount);

  const hasReadProblem = failedReads || listProblems.length > 0 || history?.problem;
  const monitor: Monitor = { now, ...tickFacts, isReadInFull: health.hasAllRuns && !hasReadProblem };
  const week = judgeWeek(
    scheduleWeeks(evaluation, health.rows, monitor),
    monitor,
    goneSchedules(evaluation, health.rows),
  );
  return { week, monitor, diagnostics: [...listProblems, ...health.diagnostics] };
}

/** Sends one chat the summary of the schedules whose alerts it gets. A dry run only builds the text. */
async function summarizeForSink(
  { ports, options }: Call<SummaryOptions, Ports & SinkPorts>,
  { notifications }: Config,
  sink: SinkSettings,
  whole: Week,
  monitor: Monitor,
): Promise<SinkSummary> {
  const { name, type } = sink;
  const getsAlertsOf = routeOf(sink, notifications);
  const gone = whole.gone.filter((key) => getsAlertsOf({ key, labels: {} }));
  const week = judgeWeek(whole.schedules.filter(getsAlertsOf), monitor, gone);
  const notification = notificationOf(week, notifications?.cluster);
  const error = options.dryRun ? null : await send(ports, sink, notification);
  const sent = !options.dryRun && error === null;
  const { verdict, counts } = week;
  return { name, type, verdict, counts, text: plainText(notification, type), sent, error };
}

/** Sends each chat sink a summary of the last seven whole UTC days. It writes nothing to the store. */
export function sendSummary(call: Call<SummaryOptions, Ports & SinkPorts>): Promise<SummaryResult> {
  return withAllSchedules(
    {
      ...call,
      // Reads only the schedules and their latest runs, without drivers, events or retention.
      overrides: (loaded) => ({ ...scheduleOnlyTickOptions(loaded), reading: 'health' }),
      readsHistory: true,
      scope: 'all',
    },
    async (evaluation, changeSet) => {
      const { config } = evaluation;
      const chats = chatSinks(evaluation, call.options);
      const { week, monitor, diagnostics } = await readWeek(evaluation, changeSet, call.ports.env);
      const sinks = await Promise.all(
        chats.map((sink) => summarizeForSink(call, config, sink, week, monitor)),
      );
      const text = plainText(notificationOf(week, config.notifications?.cluster));
      return {
        text,
        sinks,
        status: deliveryStatus(sinks),
        diagnostics,
        document: () => ({ formatVersion: 1, ...toWeekDocument(week), text, sinks }),
      };
    },
  );
}
