/**
 * Decides a sink's wait: how long a schedule must be without a success before the sink gets an alert. A chat is a sink
 * that people read, such as Slack, and by default only chats and PagerDuty wait.
 */

import type { Config, SinkSettings } from '#app/session/config/config.ts';
import { readDuration } from '#app/session/config/parsers.ts';

/** One failure of a job that runs every 15 minutes leaves 30 minutes between two successes, and should stay silent. */
const CHAT_ALERT_AFTER = '35m';

export function reachesPeople({ type }: SinkSettings): boolean {
  return type !== 'alertmanager' && type !== 'webhook';
}

export function isChatSink(sink: SinkSettings): boolean {
  return reachesPeople(sink) && sink.type !== 'pagerduty';
}

/** Whether the sink waits `CHAT_ALERT_AFTER`, because the configuration sets no wait for it. */
export function hasDefaultWait(sink: SinkSettings, { notifications }: Config): boolean {
  return reachesPeople(sink) && (sink.alertAfter ?? notifications?.alertAfter) === undefined;
}

/** The seconds without a success after which the sink hears of a failing schedule. */
export function alertAfterOf(sink: SinkSettings, { notifications }: Config): number {
  const byDefault = reachesPeople(sink) ? CHAT_ALERT_AFTER : '0s';
  return readDuration(sink.alertAfter ?? notifications?.alertAfter ?? byDefault);
}
