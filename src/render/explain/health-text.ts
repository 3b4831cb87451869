import type { ScheduleHealth } from '#analysis/health/health.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import type { Instant } from '#core/time/instant.ts';
import { LABELLED_INDENT, labelled } from '#render/plan/schedule-text.ts';
import { quotedLogLines } from '#render/text/log-lines.ts';
import { maskedText } from '#render/text/masked-text.ts';
import type { TextOptions } from '#render/text/palette.ts';

export function healthSectionText(health: ScheduleHealth, now: Instant, options: TextOptions): string {
  const { state, message, cause, logs, verification, warnings = [] } = health;
  const line = (label: string, text: string | undefined, width = options.width): readonly string[] =>
    text ? [labelled(label, maskedText(text), { ...options, width })] : [];
  return [
    options.palette.strong('Health'),
    ...line(state, message),
    ...line('cause', cause),
    ...quotedLogLines(health.logTail, LABELLED_INDENT, options.width),
    // A command must stay on one line.
    ...line('logs', logs, Infinity),
    ...line('restore test', verification && `${verification.backup} ${verificationText(verification, now)}`),
    ...warnings.flatMap((one) => line('warning', one)),
    '',
  ].join('\n');
}
