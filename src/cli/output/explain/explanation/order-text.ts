import { LABELLED_INDENT, labelled } from '#cli/output/tick/schedule-text.ts';
import { orderStateWord } from '#cli/output/tick/verdict-text.ts';
import type { OrderFact, OrderPlan } from '#core/kind/driver.ts';
import { fact } from '#core/kind/order-parts.ts';
import type { LogTail } from '#core/model/container-log.ts';
import { keyOf } from '#core/object/key.ts';
import type { PlannedOrder } from '#core/reconcile/orders.ts';
import { recordedState } from '#explain/explanation/recorded-state.ts';
import { type Cause, causeText } from '#kubernetes/pods/cause.ts';
import { splitLogs } from '#kubernetes/pods/parse-cause.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { quotedLogLines } from '#render/text/log-lines.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';

interface OrderTextOptions extends TextOptions {
  /** The cause that the schedule's health has already given. */
  readonly statedCause?: Cause | undefined;
}

function messageFacts(
  label: string,
  message: string | undefined,
  { statedCause }: OrderTextOptions,
): readonly OrderFact[] {
  if (!message) return [];
  const { text, logs } = splitLogs(message);
  if (statedCause && text.endsWith(causeText(statedCause))) return [];
  return [{ label, text }, ...fact('logs', logs)];
}

function factLines(facts: readonly OrderFact[], options: TextOptions): readonly string[] {
  return facts.map(({ label, text }) =>
    // A wrapped command cannot be pasted.
    labelled(label, escapeText(text), label === 'logs' ? { ...options, width: Infinity } : options),
  );
}

/** The recorded status, if there is one, and then the decision of a tick. */
function stateLines(work: OrderPlan, options: OrderTextOptions): readonly string[] {
  const { source, outcome, steps, reason, detail } = work;
  const { palette } = options;
  const name = palette.strong(objectText(keyOf(source.object)));
  const why = reason === undefined ? '' : ` (${escapeText(reason)})`;
  const decision = orderStateWord(outcome ?? work.state, palette) + why;
  const details = factLines(
    messageFacts(steps.length === 0 ? 'because' : 'would report', detail, options),
    options,
  );
  if (steps.length === 0 || outcome !== undefined) return [`${name}: ${decision}`, ...details];
  const recorded = recordedState(work);
  if (recorded === undefined) return [`${name}, if a tick ran now: ${decision}`, ...details];
  const stored = [
    `${name}: ${escapeText(`${recorded.phase.toLowerCase()} (${recorded.reason})`)}`,
    ...factLines(messageFacts('because', recorded.message, options), options),
  ];
  const isRetry = recorded.reason.endsWith('CreateRejected') && steps.some(({ verb }) => verb === 'create');
  if (isRetry) return [...stored, labelled('next tick', 'tries again', options)];
  return [...stored, `If a tick ran now: ${decision}`, ...details];
}

export function orderText({ work }: PlannedOrder, options: OrderTextOptions, logTail?: LogTail): string {
  const lines = [...stateLines(work, options), ...factLines(work.facts, options)];
  const quoted = quotedLogLines(logTail, LABELLED_INDENT, options.width);
  if (quoted.length > 0) lines.push(labelled('end of the log', '', options).trimEnd(), ...quoted);
  return lines.join('\n');
}
