import type { Explanation } from '#analysis/explain/explanation.ts';
import type { DueSlot } from '#analysis/past/due-slots.ts';
import { listed } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { isUtc, localText, momentText, utcText } from '#render/text/moment-text.ts';

function runNames({ runs = [] }: DueSlot): string {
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

function expiredText({ wantedUntil }: DueSlot, explanation: Explanation): string {
  return wantedUntil === undefined ? '' : `its deadline was ${shortMoment(wantedUntil, explanation)}`;
}

function heldText(outcome: DueSlot, explanation: Explanation): string {
  const { detail = '' } = explanation.verdict;
  const by =
    outcome.runs === undefined || outcome.runs.length === 0 ? escapeText(detail) : `by ${runNames(outcome)}`;
  switch (explanation.rules.heldSlots) {
    case 'consumed':
      return explanation.verdict.code === 'observed' ? `${by}, and skipped` : `${by}, and would be skipped`;
    case 'kept':
      return outcome.wantedUntil === undefined
        ? by
        : `${by}; it can start until ${shortMoment(outcome.wantedUntil, explanation)}`;
  }
}

/** Describes a slot that fires. Its run may already exist even though the status does not record it yet. */
function firedText(outcome: DueSlot, { verdict, lastRun }: Explanation): string {
  if (verdict.code === 'observed') return `run ${runNames(outcome)}`;
  const exists = lastRun !== undefined && outcome.runs?.includes(lastRun.name) === true;
  return exists ? `its run ${runNames(outcome)} exists` : `it would start run ${runNames(outcome)}`;
}

/** Returns the detail that follows the outcome code. */
function because(outcome: DueSlot, explanation: Explanation): string {
  switch (outcome.code) {
    case 'fired':
      return firedText(outcome, explanation);
    case 'ran':
      return `run ${runNames(outcome)}`;
    case 'held':
      return heldText(outcome, explanation);
    case 'expired':
      return expiredText(outcome, explanation);
    case 'superseded':
      return outcome.by === undefined ? '' : `by ${shortMoment(outcome.by, explanation)}`;
    case 'suspended':
      return suspendedText(explanation);
    case 'conflict':
      return `the name ${runNames(outcome)} is taken`;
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
export function slotOutcomeText(outcome: DueSlot, explanation: Explanation): string {
  const why = because(outcome, explanation);
  const word = explanation.verdict.code === 'observed' ? `forecast as ${outcome.code}` : outcome.code;
  const joint = why.startsWith('by ') ? ' ' : ', ';
  return `${momentText(outcome.slot, explanation.timing.zone)}: ${word}${why === '' ? '' : joint + why}`;
}
