import type { Fact } from '#cli/output/tick/verdict-text.ts';
import { listFacts } from '#cli/output/tick/verdict-text.ts';
import { listed, plural } from '#core/text/plural.ts';
import type { Instant } from '#core/time/instant.ts';
import { distanceText, spanText } from '#core/time/span-text.ts';
import type { Explanation, LastRun, ManualRun, RunSummary } from '#explain/explanation/explanation.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { momentText } from '#render/text/moment-text.ts';

const MAX_MANUAL_RUNS = 5;

/** Uses the phase name of the run's own API. */
export function runPhaseText({ phase, phaseText, terminating }: RunSummary): string {
  return `${phaseText === '' ? phase : escapeText(phaseText)}${terminating ? ', being deleted' : ''}`;
}

/** With `--now` in the past, a run's slot can be in the future and after its end time. */
function takenText({ slot, finishedAt }: LastRun, now: Instant): string {
  if (finishedAt !== undefined) {
    const taken = finishedAt - slot;
    return `ended ${spanText(taken)} ${taken < 0 ? 'before' : 'after'} its slot`;
  }
  if (slot === now) return 'its slot is now';
  return `its slot ${slot > now ? 'is' : 'was'} ${distanceText(slot - now)}`;
}

function lastRunText(run: LastRun, { now, timing }: Explanation): string {
  const slot = momentText(run.slot, timing.zone);
  return `${escapeText(run.name)}, ${runPhaseText(run)}, slot ${slot}, ${takenText(run, now)}`;
}

function manualRunText(
  { finishedAt, madeAt, isChanged, ...run }: ManualRun,
  { now, timing }: Explanation,
): string {
  const what = `${escapeText(run.name)}, ${runPhaseText(run)}${isChanged ? ', changed by --env or --arg' : ''}`;
  if (madeAt === undefined) return what;
  const taken = finishedAt === undefined ? undefined : finishedAt - madeAt;
  const end =
    taken === undefined || taken < 0 ? distanceText(madeAt - now) : `ended ${spanText(taken)} later`;
  return `${what}, created ${momentText(madeAt, timing.zone)}, ${end}`;
}

function unfinishedFacts({ active, byHand }: Explanation): readonly Fact[] {
  if (active.length === 0) return [];
  const made = new Set(byHand.map(({ name }) => name));
  const names = active.map((name) => `${escapeText(name)}${made.has(name) ? ' (manual)' : ''}`);
  return [{ label: 'unfinished', text: listed(names) }];
}

function anchorFact({ at, from }: Explanation['anchor'], { timing }: Explanation): Fact {
  const moment = momentText(at, timing.zone);
  switch (from) {
    case 'status':
      return { label: 'anchor', text: `${moment}, the last recorded slot` };
    case 'creation':
      return { label: 'anchor', text: `${moment}, the creation time; no slot is recorded yet` };
    case 'assumed':
      return { label: 'anchor', text: `${moment}, assumed because the creation time is unknown` };
    case 'pin':
      return { label: 'pinned', text: `${moment}, the next slot to run` };
    case 'now':
      return { label: 'pinned', text: 'none; the next tick records the next slot' };
  }
}

export function runHistoryFacts(explanation: Explanation): readonly Fact[] {
  const { anchor, proved, lastRun, byHand, lastSuccess, failures, timing, now } = explanation;
  const moment = (at: Instant): string => momentText(at, timing.zone);
  const showsAnchor = explanation.verdict.code !== 'observed' && (!explanation.backup || explanation.owed);
  const noRun = byHand.length === 0 ? 'none found' : 'no scheduled run found';
  const manual = byHand.map((run) => manualRunText(run, explanation));
  const unrecorded = 'its run exists but is not recorded in the status';
  const success =
    lastSuccess === undefined
      ? 'none is known'
      : `${moment(lastSuccess)}, ${distanceText(lastSuccess - now)}`;
  return [
    ...(showsAnchor ? [anchorFact(anchor, explanation)] : []),
    ...(proved === undefined ? [] : [{ label: 'unrecorded', text: `${moment(proved)}, ${unrecorded}` }]),
    { label: 'last run', text: lastRun === undefined ? noRun : lastRunText(lastRun, explanation) },
    ...listFacts('manual', manual, MAX_MANUAL_RUNS, (count) => plural(count, 'older one')),
    { label: 'last success', text: success },
    ...(failures ? [{ label: 'failures', text: `${plural(failures, 'slot')} in a row` }] : []),
    ...unfinishedFacts(explanation),
  ];
}
