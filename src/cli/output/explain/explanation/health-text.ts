import { LABELLED_INDENT, labelled } from '#cli/output/tick/schedule-text.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import { muteText } from '#core/object/mute.ts';
import type { Instant } from '#core/time/instant.ts';
import type { ScheduleHealth } from '#health/status/health.ts';
import { furtherWarnings } from '#health/status/health.ts';
import { causeText } from '#kubernetes/pods/cause.ts';
import { quotedLogLines } from '#render/text/log-lines.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { hanging } from '#render/text/wrap.ts';

function headline({ key, state, reason, message }: ScheduleHealth, { palette, width }: TextOptions): string {
  const subject = objectText(key);
  const claim = state === 'unknown' ? 'has unknown health' : `is ${state}`;
  const detail = reason === 'Suspended' ? '' : `: ${maskedText(message)}`;
  return hanging('', `${subject} ${claim}${detail}`, width).replace(subject, () => palette.strong(subject));
}

export function healthSectionText(health: ScheduleHealth, now: Instant, options: TextOptions): string {
  const { cause, logs, verification } = health;
  const line = (label: string, text: string | undefined, width = options.width): readonly string[] =>
    text ? [labelled(label, maskedText(text), { ...options, width })] : [];
  return [
    headline(health, options),
    ...line('cause', causeText(cause)),
    ...quotedLogLines(health.logTail, LABELLED_INDENT, options.width),
    // A command must stay on one line.
    ...line('logs', logs, Infinity),
    ...line('alerts', muteText(health.metadata, now)),
    ...line('restore test', verification && `${verification.backup} ${verificationText(verification, now)}`),
    ...furtherWarnings(health).flatMap((one) => line('warning', one)),
    '',
  ].join('\n');
}
