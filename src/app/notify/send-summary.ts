/**
 * Builds and sends the weekly summary. Each chat gets one for the schedules whose alerts it receives. A `Monitor` holds
 * the facts about Minutehand itself, such as its last tick.
 */

import type { SinkSettings } from '#app/config/config.ts';
import { isSelected } from '#app/load/select.ts';
import type { Call } from '#app/load/session.ts';
import type { CommonOptions, Optional } from '#app/options.ts';
import type { Ports } from '#app/ports.ts';
import { scheduleOnlyTickOptions, withAllSchedules } from '#app/query/find-schedule.ts';
import { readHealth } from '#app/query/read-health.ts';
import { invalidOptions, type UseCaseResult } from '#app/result.ts';
import type { SinkPorts } from '#app/sinks/sink.ts';
import type { Evaluation } from '#app/tick/tick.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { objectsOf } from '#core/model/observed.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import { shell } from '#core/text/shell-quote.ts';
import { plainBody } from '#health/render/notify/chat.ts';
import { type Notification, summaryOf } from '#health/render/notify/notification.ts';
import { READY_TEMPLATES } from '#health/render/notify/templates.ts';
import { weekReport } from '#health/render/week/week-text.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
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
const INCOMPLETE_READ_CODES: readonly Diagnostic['code'][] = [
  'ListUnreadable',
  'ForecastUnreadable',
  'NamespaceFallback',
];

function chatSinks(
  { config, installation, hasConfig }: Evaluation,
  { sink, dryRun }: SummaryOptions,
): readonly SinkSettings[] {
  const chats = (config.notifications?.sinks ?? []).filter(isChatSink);
  if (chats.length > 0) return sinksNamed(chats, sink);
  if (dryRun !== undefined && sink === undefined) return [];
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

/** Leaves out the schedules that ticks do not watch, those in excluded namespaces, and Minutehand's own CronJobs. */
function scheduleWeeks(
  evaluation: Evaluation,
  rows: readonly ScheduleHealth[],
  monitor: Monitor,
): readonly ScheduleWeek[] {
  const { tick, config } = evaluation;
  const audienceOf = audienceTest(config.notifications);
  const sources = [...new Set(rows.map(({ type }) => type))].flatMap((type) =>
    objectsOf(tick.observed, type),
  );
  const objects = new Map(sources.map(({ object }) => [keyId(keyOf(object)), object]));
  return rows.flatMap((row) => {
    const { group, kind, namespace, name } = row.key;
    const id = keyId(row.key);
    const object = objects.get(id) ?? { apiVersion: group, kind, metadata: { namespace, name } };
    if (runsMinutehand(object) || !isSelected(object, config)) return [];
    if (audienceOf(toRoutable(object)) === 'excluded') return [];
    return scheduleWeek(row, object, tick.reconciliation.entries.get(id), monitor);
  });
}

function notificationOf(week: Week, cluster: string | undefined): Notification {
  return { now: week.now, cluster, report: weekReport(week), events: [], untracked: 0, wasTruncated: false };
}

function plainText(notification: Notification, type?: SinkSettings['type']): string {
  const maxLength = type === 'discord' ? READY_TEMPLATES.discord.maxLength : undefined;
  return [summaryOf(notification), ...plainBody(notification, maxLength).lines].join('\n');
}

/** Returns the error, or null. If the service rejects the message, it sends a brief version instead. */
async function send(
  ports: DeliveryPorts,
  sink: SinkSettings,
  notification: Notification,
): Promise<string | null> {
  const first = await deliver(ports, sink, notification, TIMEOUT_MS);
  if (!first.failure?.isRejected) return first.failure?.reason ?? null;
  const second = await deliver(ports, sink, { ...notification, isBrief: true }, TIMEOUT_MS);
  return second.failure?.reason ?? null;
}

/** Sends each chat sink a summary of the last seven whole UTC days. It writes nothing to the store. */
export function sendSummary(call: Call<SummaryOptions, Ports & SinkPorts>): Promise<SummaryResult> {
  const { ports, options } = call;
  return withAllSchedules(
    {
      ...call,
      overrides: (loaded) => ({ ...scheduleOnlyTickOptions(loaded), reading: 'health' }),
      readsHistory: true,
      scope: 'all',
    },
    async (evaluation, changeSet) => {
      const { tick, now, config, history, failedReads } = evaluation;
      const chats = chatSinks(evaluation, options);
      const reading = await readHealth(evaluation, tick, changeSet);
      const unread = changeSet.diagnostics.filter(({ code }) => INCOMPLETE_READ_CODES.includes(code));
      // The chart's pod has this variable, because its account may be unable to find the installation.
      const shards = Number(ports.env['MINUTEHAND_SHARDS']) || undefined;
      const ticks = await readTicks(evaluation, shards);
      const isReadInFull = !failedReads && unread.length === 0 && reading.hasAllRuns && !history?.problem;
      const monitor = { now, ...ticks, isReadInFull };
      const whole = judgeWeek(scheduleWeeks(evaluation, reading.rows, monitor), monitor);
      const cluster = config.notifications?.cluster;
      const summarize = async (sink: SinkSettings): Promise<SinkSummary> => {
        const { name, type } = sink;
        const week = judgeWeek(whole.schedules.filter(routeOf(sink, config.notifications)), monitor);
        const notification = notificationOf(week, cluster);
        const error = options.dryRun ? null : await send(ports, sink, notification);
        const sent = !options.dryRun && error === null;
        const { verdict, counts } = week;
        return { name, type, verdict, counts, text: plainText(notification, type), sent, error };
      };
      const sinks = await Promise.all(chats.map(summarize));
      const text = plainText(notificationOf(whole, cluster));
      return {
        text,
        sinks,
        status: deliveryStatus(sinks),
        diagnostics: [...unread, ...reading.diagnostics],
        document: () => ({ formatVersion: 1, ...toWeekDocument(whole), text, sinks }),
      };
    },
  );
}
