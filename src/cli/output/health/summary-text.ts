/** The preview of `notify summary`. */

import type { SummaryResult } from '#app/health/notify/send-summary.ts';

export function summaryPreviewText({ text, sinks }: SummaryResult): string {
  if (sinks.length === 0) return `${text}\n`;
  return sinks.map(({ name, type, text }) => `${name} (${type}):\n${text}\n`).join('\n');
}
