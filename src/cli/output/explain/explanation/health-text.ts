import { LABELLED_INDENT, labelled } from '#cli/output/tick/schedule-text.ts';
import { verificationText } from '#core/kind/restore-evidence.ts';
import { NOTE_ANNOTATION } from '#core/object/annotations.ts';
import { muteText } from '#core/object/mute.ts';
import { maxSuccessGapOf } from '#core/object/success-gap.ts';
import { formatDuration } from '#core/time/duration.ts';
import type { Instant } from '#core/time/instant.ts';
import { noteText } from '#health/render/notify/note-text.ts';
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
  const { cause, logs, verification, metadata } = health;
  const gap = metadata && maxSuccessGapOf(metadata);
  const note = metadata?.annotations?.[NOTE_ANNOTATION]?.trim();
  const line = (label: string, text: string | undefined, width = options.width): readonly string[] =>
    text ? [labelled(label, maskedText(text), { ...options, width })] : [];
  return [
    headline(health, options),
    ...line('cause', causeText(cause)),
    ...quotedLogLines(health.logTail, LABELLED_INDENT, options.width),
    // A command must stay on one line.
    ...line('logs', logs, Infinity),
    ...line('guarantee', gap ? `a success at least every ${formatDuration(gap)}` : undefined),
    // Masking would change its URLs, and wrapping would break them.
    ...(note ? [labelled('note', noteText(note), { ...options, width: Infinity })] : []),
    ...line('alerts', muteText(health.metadata, now)),
    ...line('restore test', verification && `${verification.backup} ${verificationText(verification, now)}`),
    ...furtherWarnings(health).flatMap((one) => line('warning', one)),
    '',
  ].join('\n');
}
