import { countRequests, countResponses, REQUEST_VERBS, type Requests } from '#core/model/requests.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { TICK_PHASES, type TickRecord } from '#health/telemetry/tick-record.ts';

function seconds(ms: number): string {
  return `${(ms / 1000).toFixed(2)} s`;
}

function requestText(requests: Requests): string {
  const total = REQUEST_VERBS.reduce((sum, verb) => sum + countRequests(requests, verb), 0);
  const throttled = countResponses(requests, '429');
  return [
    plural(total, 'request'),
    ...(requests.retries === 0 ? [] : [`${grouped(requests.retries)} retried`]),
    ...(throttled === 0 ? [] : [`${grouped(throttled)} throttled`]),
  ].join(', ');
}

/** Summarizes the timing of a tick. Returns undefined unless it sent requests and had changes. */
export function tickTimingText({ outcome, durations, requests }: TickRecord): string | undefined {
  const { schedules = [], retention = [], works = [] } = outcome?.report ?? {};
  if (requests === undefined || schedules.length + retention.length + works.length === 0) return undefined;
  const phases = TICK_PHASES.map((phase) => `${phase} ${seconds(durations[phase])}`).join(', ');
  return `Took ${seconds(durations.total)}: ${phases}; ${requestText(requests)}.\n`;
}
