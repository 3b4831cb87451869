import { splitLogs } from '#core/decide/pod-cause.ts';
import type { LogTail } from '#core/model/container-log.ts';
import { keyOf } from '#core/object/key.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import { LABELLED_INDENT, labelled } from '#render/plan/schedule-text.ts';
import { orderStateWord } from '#render/plan/verdict-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { quotedLogLines } from '#render/text/log-lines.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';

export function orderText({ work }: PlannedOrder, options: TextOptions, logTail?: LogTail): string {
  const { source, outcome, steps, reason, detail, facts } = work;
  const { palette } = options;
  const state = outcome ?? work.state;
  // The state is hypothetical, because explain writes nothing.
  const condition = steps.length === 0 || outcome !== undefined ? '' : ', if a tick ran now';
  const why = reason === undefined ? '' : ` (${escapeText(reason)})`;
  const heading = `${palette.strong(objectText(keyOf(source.object)))}${condition}: ${orderStateWord(state, palette)}${why}`;
  const { text, logs } = splitLogs(detail ?? '');
  const lines = [
    ...(detail === undefined ? [] : [{ label: steps.length === 0 ? 'because' : 'would report', text }]),
    ...(logs === undefined ? [] : [{ label: 'logs', text: logs }]),
    ...facts,
  ].map(({ label, text }) =>
    // A wrapped command cannot be pasted.
    labelled(label, escapeText(text), label === 'logs' ? { ...options, width: Infinity } : options),
  );
  const quoted = quotedLogLines(logTail, LABELLED_INDENT, options.width);
  if (quoted.length > 0) lines.push(labelled('end of the log', '', options).trimEnd(), ...quoted);
  return [heading, ...lines].join('\n');
}
