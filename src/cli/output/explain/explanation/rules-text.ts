import type { Fact } from '#cli/output/tick/verdict-text.ts';
import { NEEDED_STATE_TEXTS } from '#core/after/hold.ts';
import { grouped, listed } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import type { Explanation, RulesExplanation, TimingExplanation } from '#explain/explanation/explanation.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { isUtc, shortMomentText } from '#render/text/moment-text.ts';
import { calendarFacts } from './calendar-text.ts';

function zoneText({ zoneName, zoneProblem, zoneOrigin }: TimingExplanation): string {
  const name = zoneProblem === undefined ? escapeText(zoneName) : `none: ${escapeText(zoneProblem)}`;
  switch (zoneOrigin.from) {
    case 'field':
      return `${name}, from ${zoneOrigin.path.join('.')}`;
    case 'prefix':
      return `${name}, from the prefix of the schedule`;
    case 'referent':
      return `${name}, ${escapeText(zoneOrigin.words)}`;
    case 'default':
      return `${name}, the default for this kind`;
  }
}

const CLOCK_CHANGES = {
  clean: 'a time skipped by a clock change does not run, and a repeated time runs twice',
  safe: 'a fixed time skipped by a clock change runs at the change, and a repeated time runs once',
};

function clockText({ dst, safeLines }: TimingExplanation): string {
  if (!safeLines.includes(true)) return CLOCK_CHANGES.clean;
  if (!safeLines.includes(false)) return CLOCK_CHANGES.safe;
  return `a fixed time ${dst === 'safe' ? '' : 'with H in its hour '}runs exactly once; on other lines, ${CLOCK_CHANGES.clean}`;
}

export function timingFacts(timing: TimingExplanation, words?: string): readonly Fact[] {
  const facts = timing.calendar
    ? calendarFacts(timing.calendar)
    : [{ label: 'schedule', text: scheduleText(timing) }];
  return [
    ...facts.slice(0, 1),
    ...(words === undefined ? [] : [{ label: 'in words', text: words }]),
    ...facts.slice(1),
    { label: 'zone', text: zoneText(timing) },
    ...(isUtc(timing.zone) ? [] : [{ label: 'clocks', text: clockText(timing) }]),
    ...jitterFacts(timing),
  ];
}

function scheduleText({ expression, resolved, provisional, refused }: TimingExplanation): string {
  if (refused !== undefined) {
    const what = escapeText(refused.what);
    return expression === '' ? `none: ${what}` : `${escapeText(expression)}, not checked: ${what}`;
  }
  if (resolved !== undefined)
    return `${escapeText(expression)}, which is ${escapeText(resolved)} for the uid of this object`;
  return `${escapeText(expression)}${provisional ? ', determined once the object has a uid' : ''}`;
}

function jitterFacts({ jitterSeconds, jitterFrom }: TimingExplanation): readonly Fact[] {
  const from = jitterFrom === undefined ? '' : `, ${escapeText(jitterFrom)}`;
  if (jitterSeconds === 0 && jitterFrom === undefined) return [];
  const spread = jitterSeconds === 0 ? 'none' : `slots are spread over ${spanText(jitterSeconds)}`;
  return [{ label: 'jitter', text: `${spread}${from}` }];
}

function deadlineText({ deadlineSeconds, graceSeconds, exactlyOnDeadline }: RulesExplanation): string {
  if (deadlineSeconds === undefined) return 'none, the latest slot starts however late it is';
  if (deadlineSeconds < 0) return 'negative: every slot is skipped';
  const span = spanText(deadlineSeconds);
  if (deadlineSeconds < graceSeconds) {
    return `${span}, shorter than the grace period of ${spanText(graceSeconds)}, which applies instead`;
  }
  const strict = graceSeconds === 0 && exactlyOnDeadline === 'expired';
  return strict ? `a slot can start if it is less than ${span} late` : `a slot can start up to ${span} late`;
}

function concurrencyText({ concurrency, heldSlots, deadlineSeconds }: RulesExplanation): string {
  switch (concurrency) {
    case 'Allow':
      return 'a slot starts even if earlier runs are unfinished (Allow)';
    case 'Replace':
      return 'a slot deletes unfinished runs and starts its own (Replace)';
    case 'Forbid': {
      if (heldSlots === 'consumed') return 'a slot is skipped if a run is unfinished (Forbid)';
      const end = deadlineSeconds === undefined ? '' : ' or the deadline passes';
      return `a slot is held until the unfinished run ends${end} (Forbid)`;
    }
  }
}

function nameText({ kind, name }: { readonly kind: string; readonly name: string }): string {
  return escapeText(`${kind} ${name}`);
}

function groupFacts({ rules: { concurrencyGroup: group }, key, verdict }: Explanation): readonly Fact[] {
  if (group === undefined) return [];
  const others = group.members.filter(({ kind, name }) => kind !== key.kind || name !== key.name);
  const relation = verdict.code === 'observed' ? 'it never waits, but holds up' : 'it takes turns with';
  const members =
    others.length === 0
      ? 'no other member was found in this namespace'
      : `${relation} ${listed(others.map(nameText))}`;
  const holders = group.holders.map((run) => `${nameText(run)} of ${nameText(run.member)}`);
  return [
    { label: 'group', text: `${escapeText(group.name)}: ${members}` },
    ...(holders.length === 0 ? [] : [{ label: '', text: `busy with ${listed(holders)}` }]),
  ];
}

function predecessorFacts({ rules: { after: predecessor }, timing: { zone } }: Explanation): readonly Fact[] {
  if (predecessor === undefined) return [];
  const { slot, needed, problem } = predecessor;
  const rule = { label: 'after', text: `a slot waits for a success of ${nameText(predecessor)}` };
  if (problem !== undefined) return [rule, { label: '', text: escapeText(problem) }];
  if (slot === undefined || needed === undefined) return [rule];
  const state = `${shortMomentText(needed.slot, zone)}, which ${NEEDED_STATE_TEXTS[needed.state]}`;
  return [rule, { label: '', text: `${shortMomentText(slot, zone)} needs its slot ${state}` }];
}

const SUSPENSION = {
  consumed: 'slots that pass while suspended do not run later',
  owed: 'the latest missed slot runs on resume, if it is within its deadline',
  none: 'this kind cannot be suspended',
};

function historyText({ history }: RulesExplanation): string {
  if (history.length === 0) return 'finished runs are kept';
  const pools = history.map(
    ({ phases, limit }) =>
      `the latest ${grouped(limit)} that ${phases.join(' or ').replace('inert', 'were superseded')}`,
  );
  return `keeps ${pools.join(' and ')}`;
}

/** A Plan shows only the rules that it sets. Its history limits count BackupJobs, and not Backups. */
export function ruleFacts(explanation: Explanation): readonly Fact[] {
  const { rules, backup, suspended } = explanation;
  return [
    { label: 'deadline', text: deadlineText(rules), isSet: rules.deadlineSeconds !== undefined },
    { label: 'concurrency', text: concurrencyText(rules), isSet: rules.concurrency !== 'Allow' },
    ...[...predecessorFacts(explanation), ...groupFacts(explanation)].map((fact) => ({
      ...fact,
      isSet: true,
    })),
    { label: 'suspension', text: SUSPENSION[rules.suspendedSlots], isSet: suspended },
    { label: backup ? 'BackupJobs' : 'history', text: historyText(rules), isSet: rules.history.length > 0 },
  ].filter(({ isSet }) => isSet || !backup);
}
