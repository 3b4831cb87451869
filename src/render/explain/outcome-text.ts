import type { Explanation, SlotOutcome } from '#analysis/explain/explanation.ts';
import { listed } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { isUtc, localText, momentText, utcText } from '#render/text/moment-text.ts';

function runNames({ runs = [] }: SlotOutcome): string {
  return listed(runs.map(escapeText));
}

function suspendedText({ rules }: Explanation): string {
  switch (rules.suspendedSlots) {
    case 'consumed':
      return 'it passed while suspended and will not run';
    case 'owed':
      return 'it stays due until the schedule is resumed';
    case 'none':
      return '';
  }
}

function shortMoment(at: Instant, { timing }: Explanation): string {
  return timing.zone === undefined || isUtc(timing.zone) ? utcText(at) : localText(at, timing.zone);
}

function expiredText({ wantedUntil }: SlotOutcome, explanation: Explanation): string {
  return wantedUntil === undefined ? '' : `its deadline was ${shortMoment(wantedUntil, explanation)}`;
}

function heldText(fate: SlotOutcome, explanation: Explanation): string {
  const { detail = '' } = explanation.verdict;
  const by = fate.runs === undefined || fate.runs.length === 0 ? escapeText(detail) : `by ${runNames(fate)}`;
  switch (explanation.rules.heldSlots) {
    case 'consumed':
      return explanation.verdict.code === 'observed' ? `${by}, and skipped` : `${by}, and would be skipped`;
    case 'kept':
      return fate.wantedUntil === undefined
        ? by
        : `${by}; it can start until ${shortMoment(fate.wantedUntil, explanation)}`;
  }
}

/** The run may exist before the status records it. */
function firedText(fate: SlotOutcome, { verdict, lastRun }: Explanation): string {
  if (verdict.code === 'observed') return `run ${runNames(fate)}`;
  const exists = lastRun !== undefined && fate.runs?.includes(lastRun.name) === true;
  return exists ? `its run ${runNames(fate)} exists` : `it would start run ${runNames(fate)}`;
}

/** Returns the detail that follows the outcome code. */
function because(fate: SlotOutcome, explanation: Explanation): string {
  switch (fate.code) {
    case 'fired':
      return firedText(fate, explanation);
    case 'ran':
      return `run ${runNames(fate)}`;
    case 'held':
      return heldText(fate, explanation);
    case 'expired':
      return expiredText(fate, explanation);
    case 'superseded':
      return fate.by === undefined ? '' : `by ${shortMoment(fate.by, explanation)}`;
    case 'suspended':
      return suspendedText(explanation);
    case 'conflict':
      return `the name ${runNames(fate)} is taken`;
    case 'empty':
      return 'there is nothing to start';
    case 'failed':
    case 'deferred':
      return 'it stays due for the next tick';
    case 'waiting':
    case 'invalid':
    case 'observed':
    case 'unreadable':
    case 'deleting':
      return '';
  }
}

/** `Sat 2026-11-28 04:00 +01:00 Europe/Berlin (03:00 UTC): superseded by Sun 2026-11-29 04:00 +01:00`. */
export function slotOutcomeText(fate: SlotOutcome, explanation: Explanation): string {
  const why = because(fate, explanation);
  const word = explanation.verdict.code === 'observed' ? `forecast as ${fate.code}` : fate.code;
  const joint = why.startsWith('by ') ? ' ' : ', ';
  return `${momentText(fate.slot, explanation.timing.zone)}: ${word}${why === '' ? '' : joint + why}`;
}
