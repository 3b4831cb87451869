import type { Fact } from '#cli/output/tick/verdict-text.ts';
import { AWAITS_SUCCESS } from '#core/after/hold.ts';
import { EXCLUDED } from '#core/decide/exclusion-hold.ts';
import { GROUP_BUSY } from '#core/group/hold.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { EXCEPT_ANNOTATION } from '#core/object/annotations.ts';
import { slotDeadline } from '#core/slot/decide-slot.ts';
import { listed } from '#core/text/plural.ts';
import { shell } from '#core/text/shell-quote.ts';
import { distanceText, spanText } from '#core/time/span-text.ts';
import type { Explanation } from '#explain/explanation/explanation.ts';
import type { DueSlot } from '#health/past/due-slots.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { momentText, shortMomentText } from '#render/text/moment-text.ts';

function runNames({ runs = [] }: DueSlot): string {
  return listed(runs.map(escapeText));
}

const SUSPENDED = {
  consumed: 'it passed while suspended and will not run',
  owed: 'it stays due until the schedule is resumed',
  none: '',
};

function heldText(outcome: DueSlot, { verdict, rules, timing }: Explanation): string {
  const { runs, wantedUntil } = outcome;
  const by = runs?.length ? `by ${runNames(outcome)}` : escapeText(verdict.detail ?? '');
  if (rules.heldSlots === 'consumed')
    return verdict.code === 'observed' ? `${by}, and skipped` : `${by}, and would be skipped`;
  return wantedUntil === undefined
    ? by
    : `${by}; it can start until ${shortMomentText(wantedUntil, timing.zone)}`;
}

/** Describes a slot that fires. Its run may already exist even though the status does not record it yet. */
function firedText(outcome: DueSlot, { verdict, lastRun }: Explanation): string {
  if (verdict.code === 'observed') return `run ${runNames(outcome)}`;
  const exists = lastRun !== undefined && outcome.runs?.includes(lastRun.name) === true;
  return exists ? `its run ${runNames(outcome)} exists` : `it would start run ${runNames(outcome)}`;
}

/** Returns the detail that follows the outcome code. */
function because(outcome: DueSlot, explanation: Explanation): string {
  const { by, wantedUntil } = outcome;
  const { zone } = explanation.timing;
  switch (outcome.code) {
    case 'fired':
      return firedText(outcome, explanation);
    case 'ran':
      return `run ${runNames(outcome)}`;
    case 'held':
      return heldText(outcome, explanation);
    case 'expired':
      return wantedUntil === undefined ? '' : `its deadline was ${shortMomentText(wantedUntil, zone)}`;
    case 'superseded':
      return by === undefined ? '' : `by ${shortMomentText(by, zone)}`;
    case 'suspended':
      return SUSPENDED[explanation.rules.suspendedSlots];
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

/** A new run of the predecessor helps only if none is coming. */
function awaitedSuccessText({ rules: { after: predecessor }, key, verdict }: Explanation): string {
  if (predecessor?.needed === undefined) return 'it fires once that is resolved';
  const { kind, name, needed } = predecessor;
  if (needed.state === 'succeeded') return 'wait for its next slot';
  const subject = predecessor.slot === verdict.slot ? 'it' : 'its next slot';
  const once = `${subject} fires once ${kind} ${escapeText(name)} succeeds`;
  if (needed.state === 'due' || needed.state === 'running') return once;
  const command = shell`minutehand run ${kind.toLowerCase()}/${name} -n ${key.namespace}`;
  return `${once}, as after ${escapeText(command)}`;
}

function heldUntil(verdict: Verdict, explanation: Explanation): string {
  const { rules, timing } = explanation;
  const { runs = [], slot } = verdict;
  const withoutRun = verdict.reason === EXCLUDED ? 'the excluded time ends' : 'that is resolved';
  const what = runs.length === 0 ? withoutRun : `${listed(runs.map(escapeText))} ends`;
  const until = slot === undefined ? undefined : slotDeadline(slot, rules);
  const deadline = until === undefined ? '' : `; it expires after ${momentText(until, timing.zone)}`;
  if (verdict.reason === AWAITS_SUCCESS) return `${awaitedSuccessText(explanation)}${deadline}`;
  const turn = verdict.reason === GROUP_BUSY ? ' and no older slot of the group waits' : '';
  return `it fires once ${what}${turn}${deadline}`;
}

function waitingHint({ next }: Verdict, { now, timing }: Explanation): string {
  if (next !== undefined) return `wait for its next slot ${distanceText(next - now)}, or edit the schedule`;
  if (timing.calendar) return `its calendar has ended; to run it again, edit ${EXCEPT_ANNOTATION}`;
  return 'use an expression that matches a future time';
}

const RESUMING = {
  consumed: 'resume it to run future slots; missed slots do not run',
  owed: 'resume it to run the latest missed slot at once, if its deadline has not passed',
  none: undefined,
};

/** Describes the action or event that would change the verdict, if any. */
function change(verdict: Verdict, explanation: Explanation): string | undefined {
  switch (verdict.code) {
    case 'waiting':
      return waitingHint(verdict, explanation);
    case 'held':
      return explanation.rules.heldSlots === 'consumed' ? undefined : heldUntil(verdict, explanation);
    case 'expired': {
      const late = spanText(verdict.lateSeconds ?? 0);
      return `raise the deadline above ${late} to allow this delay; the next slot is not affected`;
    }
    case 'suspended':
      return explanation.suspended ? RESUMING[explanation.rules.suspendedSlots] : undefined;
    case 'empty':
      return 'add or resume a target before the next slot';
    case 'invalid':
      return escapeText(explanation.timing.refused?.fix ?? 'use a valid expression and time zone');
    case 'unreadable':
      return 'fix the read errors';
    case 'conflict':
      return `delete or rename ${listed((verdict.runs ?? []).map(escapeText))}`;
    case 'failed':
    case 'deferred':
      return 'the next tick tries again';
    case 'fired': {
      // Nothing can change the verdict once the run exists.
      if (explanation.lastRun !== undefined && verdict.runs?.includes(explanation.lastRun.name))
        return undefined;
      const stop = explanation.rules.suspendedSlots === 'none' ? 'edit' : 'suspend';
      return `to prevent the run, ${stop} the schedule before the tick`;
    }
    case 'observed':
    case 'deleting':
      return undefined;
  }
}

export function remedyFacts(explanation: Explanation): readonly Fact[] {
  const text = explanation.unscheduled ? undefined : change(explanation.verdict, explanation);
  return text === undefined ? [] : [{ label: 'hint', text }];
}
