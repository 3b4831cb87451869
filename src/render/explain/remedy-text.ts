import type { Explanation } from '#analysis/explain/explanation.ts';
import type { Verdict } from '#core/model/verdict.ts';
import { slotDeadline } from '#core/slot/decide-slot.ts';
import { listed } from '#core/text/plural.ts';
import { distanceText, spanText } from '#core/text/span-text.ts';
import type { Fact } from '#render/plan/verdict-text.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { momentText } from '#render/text/moment-text.ts';

function heldUntil(verdict: Verdict, { rules, timing }: Explanation): string {
  const { runs = [], slot } = verdict;
  const what = runs.length === 0 ? 'that is resolved' : `${listed(runs.map(escapeText))} ends`;
  const until = slot === undefined ? undefined : slotDeadline(slot, rules);
  const deadline = until === undefined ? '' : `; it expires after ${momentText(until, timing.zone)}`;
  return `it fires once ${what}${deadline}`;
}

function resumed({ rules }: Explanation): string | undefined {
  switch (rules.suspendedSlots) {
    case 'consumed':
      return 'resume it to run future slots; missed slots do not run';
    case 'owed':
      return 'resume it to run the latest missed slot at once, if its deadline has not passed';
    case 'none':
      return undefined;
  }
}

function stop({ rules }: Explanation): string {
  return rules.suspendedSlots === 'none' ? 'edit the schedule' : 'suspend the schedule';
}

/** Describes the action or event that would change the verdict, if any. */
function change(verdict: Verdict, explanation: Explanation): string | undefined {
  switch (verdict.code) {
    case 'waiting':
      return verdict.next === undefined
        ? 'use an expression that matches a future time'
        : `wait for its next slot ${distanceText(verdict.next - explanation.now)}, or edit the schedule`;
    case 'held':
      return explanation.rules.heldSlots === 'consumed' ? undefined : heldUntil(verdict, explanation);
    case 'expired': {
      const late = spanText(verdict.lateSeconds ?? 0);
      return `raise the deadline above ${late} to allow this delay; the next slot is not affected`;
    }
    case 'suspended':
      return explanation.suspended ? resumed(explanation) : undefined;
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
      return `to prevent the run, ${stop(explanation)} before the tick`;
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
