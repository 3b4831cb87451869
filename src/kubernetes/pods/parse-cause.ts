/**
 * Reads a cause from the text in a status, an event or the run history. It loses nothing: `causeText` gives the same
 * text again, also if that was shortened or is another operator's.
 */

import {
  type Cause,
  type CausePart,
  causeText,
  type ExitPart,
  logsIn,
  OPENINGS,
  RESTARTS,
  withoutLogs,
} from './cause.ts';
import { JOB_FAILURE_REASONS } from './limit-causes.ts';

const LOGS = /^(.+); see (kubectl logs -n [\w.-]+ [\w.-]+ -c [\w-]+(?: --previous)?)$/s;
/** Everything after a note is its advice. */
const NOTE = new RegExp(`(?:^|; )(${OPENINGS.gone}|${OPENINGS.deadline})(.*)`, 's');
const JOB = new RegExp(`^(${JOB_FAILURE_REASONS.join('|')})(?:: (.*))?$`, 's');
const EXIT = new RegExp(
  String.raw`^(.*?)\bcontainer (\S+) exited with (0|-?[1-9]\d{0,9})(?: \(([^()]+)\))?` +
    `(?: and (${RESTARTS.waiting}|${RESTARTS.done}))?(?:: (.*))?$`,
  's',
);
const OF_POD = new RegExp(`^(.*?)(${OPENINGS.stop}|${OPENINGS.lastEvent})(.*)$`, 's');

function exitPart(text: string): ExitPart | undefined {
  const [, lead, container, code, reason, restarted, detail] = EXIT.exec(text) ?? [];
  if (container === undefined) return undefined;
  const restart = Object.values(RESTARTS).find((one) => one === restarted);
  return { kind: 'exit', lead, container, code: Number(code), reason, restart, detail };
}

/** Whatever comes first is the statement, and the rest is its detail. */
function podPart(text: string): CausePart | undefined {
  const exit = exitPart(text);
  const [, lead, opening, detail = ''] = OF_POD.exec(text) ?? [];
  if (lead === undefined || (exit && (exit.lead ?? '').length < lead.length)) return exit;
  return { kind: opening === OPENINGS.stop ? 'stop' : 'lastEvent', lead, detail };
}

function partsOf(text: string): readonly CausePart[] {
  const [, reason, detail] = JOB.exec(text) ?? [];
  if (reason === undefined) return [podPart(text) ?? { kind: 'text', detail: text }];
  // The Job driver writes the pod's cause in place of the Job's message.
  const ofPod = detail === undefined ? undefined : podPart(detail);
  if (ofPod === undefined) return [{ kind: 'job', reason, detail }];
  return [
    { kind: 'job', reason },
    { ...ofPod, separator: ': ' },
  ];
}

/** Undefined for an empty text. */
export function parseCause(stored: string | undefined): Cause | undefined {
  if (!stored) return undefined;
  const [, text = stored, logs] = LOGS.exec(stored) ?? [];
  const note = NOTE.exec(text);
  const isOnlyNote = note?.index === 0 && !text.startsWith('; ');
  const parts = isOnlyNote ? [] : text.slice(0, note?.index).split('; ').flatMap(partsOf);
  if (note) parts.push({ kind: note[1] === OPENINGS.gone ? 'gone' : 'deadline', detail: note[2] ?? '' });
  return logs === undefined ? parts : [...parts, { kind: 'logs', detail: logs }];
}

interface StatusMessage {
  readonly text: string;
  readonly logs?: string | undefined;
}

/** Separates a status message from the log command at its end. */
export function splitLogs(message: string): StatusMessage {
  const cause = parseCause(message);
  return { text: causeText(withoutLogs(cause)) ?? '', logs: logsIn(cause) };
}

/** The inverse of `splitLogs`. */
export function joinLogs({ text, logs }: StatusMessage): string {
  return logs === undefined ? text : `${text}; ${OPENINGS.logs}${logs}`;
}
