import { labelled } from '#cli/output/tick/schedule-text.ts';
import { type Fact, listFacts, verdictFacts, verdictWord } from '#cli/output/tick/verdict-text.ts';
import type { ForecastSlot } from '#core/forecast/forecast.ts';
import type { Verdict } from '#core/model/verdict.ts';
import type { HistoryPool } from '#core/run/history.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import { grouped, listed, plural } from '#core/text/plural.ts';
import { distanceText, spanText } from '#core/time/span-text.ts';
import type { Explanation, PreviousSlot, RetentionExplanation } from '#explain/explanation/explanation.ts';
import type { MissingRunReason } from '#explain/explanation/missing-run.ts';
import { hasResult } from '#health/history/records.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { clockText, momentText, utcText } from '#render/text/moment-text.ts';
import { objectText } from '#render/text/object-text.ts';
import type { TextOptions } from '#render/text/palette.ts';
import { NO_WORDS } from '#render/text/schedule-words.ts';
import { backupFacts, latestBackupFacts } from './backups-text.ts';
import { remedyFacts, slotOutcomeText } from './outcome-text.ts';
import { ruleFacts, timingFacts } from './rules-text.ts';
import { runHistoryFacts, runPhaseText } from './run-history-text.ts';

const MOST = 10;

function keeperText({ keeper, id, surplus }: RetentionExplanation): string {
  switch (keeper.who) {
    case 'tick':
      return `a tick deletes the rest${surplus === 0 ? '' : `, ${grouped(surplus)} now`}`;
    case 'nobody':
      return 'the rest is kept, because the label selector excludes this policy';
    case 'other': {
      const name = escapeText(keeper.name);
      return keeper.since === 'record'
        ? `the rest is left to ${name}, which writes its status`
        : `the rest is left to ${name}, because the configuration does not set ${configKeyOf(id)}.retention: manage`;
    }
  }
}

function ruleText(rule: RetentionExplanation): string {
  const { kind, name, keeps, per } = rule;
  const who = escapeText(`${kind} ${name}`);
  if (keeps === undefined) return `${who}: none, so all successful runs are kept`;
  const buckets = Object.entries(keeps).map(([bucket, count]) => `${bucket} ${count}`);
  if (buckets.length === 0)
    return `${who}: ignored because it keeps nothing, so all successful runs are kept`;
  return `${who}: ${buckets.join(', ')}, for each ${per}; ${keeperText(rule)}`;
}

/** Describes each policy's retention rule and the controller that applies it. */
function retentionFacts(rules: readonly RetentionExplanation[]): readonly Fact[] {
  return listFacts('retention', rules.map(ruleText), MOST, (count) => `${grouped(count)} more`);
}

function dueFacts(explanation: Explanation): readonly Fact[] {
  const { owed, timing } = explanation;
  if (timing.zone === undefined) return [];
  if (owed === undefined) {
    const pinned = explanation.anchor.from === 'pin' || explanation.anchor.from === 'now';
    return [{ label: 'due', text: pinned ? 'no slot is due yet' : 'no slot is due since the anchor' }];
  }
  const { count, oldest, latest, fates } = owed;
  const [first, last] = [momentText(oldest, timing.zone), momentText(latest, timing.zone)];
  const span = count === 1 ? last : `${first} to ${last}`;
  const older = count - fates.length;
  return [
    { label: 'due', text: `${plural(count, 'slot')}: ${span}` },
    ...fates.map((outcome) => ({ label: '', text: slotOutcomeText(outcome, explanation) })),
    ...(older > 0 ? [{ label: '', text: `and ${plural(older, 'older one')}` }] : []),
  ];
}

/** Omits the facts that the list of due slots already shows. */
function withoutSlot(verdict: Verdict): Verdict {
  const { slot: _slot, superseded: _superseded, expired: _expired, runs: _runs, ...rest } = verdict;
  return rest;
}

function tickFacts(explanation: Explanation): readonly Fact[] {
  const { verdict, removed, now, timing, suspended, backup } = explanation;
  // The first line and the next slots say the same.
  if (backup && verdict.code === 'waiting' && verdict.next && removed.length === 0) return [];
  const reason = verdict.reason === undefined ? '' : ` (${escapeText(verdict.reason)})`;
  return [
    ...(suspended ? [{ label: 'suspended', text: 'yes, no runs start' }] : []),
    ...dueFacts(explanation),
    { label: 'verdict', text: `${verdict.code}${reason}` },
    ...verdictFacts(withoutSlot(verdict), { now, zone: timing.zone }),
    ...remedyFacts(explanation),
    ...(removed.length === 0 ? [] : [{ label: 'would delete', text: listed(removed.map(escapeText)) }]),
  ];
}

/** The due slots of a schedule that another controller runs, and the reason if one will not start. */
function foreseenFacts(explanation: Explanation): readonly Fact[] {
  const { verdict, owed, suspended } = explanation;
  const detail = verdict.foreseen?.detail;
  return [
    ...(suspended ? [{ label: 'suspended', text: 'yes, no runs start' }] : []),
    ...(owed === undefined ? [] : dueFacts(explanation)),
    ...(detail === undefined ? [] : [{ label: 'because', text: maskedText(detail) }]),
  ];
}

function schedulerFacts({ handedOverFrom, verdict }: Explanation): readonly Fact[] {
  if (handedOverFrom) return [{ label: 'scheduler', text: `Minutehand, handed over from ${handedOverFrom}` }];
  if (verdict.code !== 'observed') return [];
  return [{ label: 'scheduler', text: escapeText(verdict.actor ?? 'another controller') }];
}

/** Lists the events. Slots are not printed separately, because each note contains its slot. */
function eventFacts({ events }: Explanation): readonly Fact[] {
  return events.map(({ at, type, reason, note }) => ({
    label: '',
    text: escapeText(`${at.replace(/\.\d+Z$/, 'Z')} ${type} ${reason}: ${note}`),
  }));
}

function slotText({ slot, base, until, note }: ForecastSlot, { timing }: Explanation): string {
  const parts = [momentText(slot, timing.zone)];
  if (until !== undefined) parts[0] = `between ${parts[0]} and ${momentText(until, timing.zone)}`;
  if (base !== undefined)
    parts.push(`base ${clockText(base, timing.zone)} and ${spanText(slot - base)} of jitter`);
  if (note !== undefined) parts.push(escapeText(note));
  return parts.join('; ');
}

function limitText({ phases, limit }: HistoryPool): string {
  const outcome = phases.length > 1 ? 'finished' : phases[0];
  return plural(limit, `${outcome} run`);
}

/** Explains why a past slot has no run. */
function absenceText(absence: MissingRunReason, { verdict, timing }: Explanation): string {
  switch (absence.code) {
    case 'owed': {
      const by = absence.by === undefined ? '' : ` by ${momentText(absence.by, timing.zone)}`;
      if (verdict.foreseen !== undefined) return `no run yet; forecast: ${absence.fate}${by}`;
      return absence.fate === 'fired'
        ? 'no run yet; a tick would start it'
        : `no run; a tick would report: ${absence.fate}${by}`;
    }
    case 'told':
      return escapeText(`no run found; ${absence.reason}: ${absence.note}`);
    case 'beforeCreation':
    case 'unknown':
      return absence.limits
        ? `no run found; the history limit of ${absence.limits.map(limitText).join(' or ')} may have removed it`
        : 'no run found; it may have been deleted';
    case 'gap':
      return 'no run found, although an older slot has one; no event explains why';
  }
}

function pastText(past: PreviousSlot, explanation: Explanation): string {
  const { runs, record, absence } = past;
  const names = listed(runs.map((run) => `${escapeText(run.name)} (${runPhaseText(run)})`));
  const outcome = record?.outcome === 'unknown' ? undefined : record?.outcome;
  const parts = [slotText(past, explanation), outcome];
  if (absence === undefined) parts.push(`${runs.length === 1 ? 'run' : 'runs'} ${names}`);
  else if (record && hasResult(record)) parts.push('its run was deleted');
  else if (outcome === undefined || absence.code === 'owed' || absence.code === 'told')
    parts.push(absenceText(absence, explanation));
  return parts.filter(Boolean).join('; ');
}

function previousFacts(explanation: Explanation): readonly Fact[] {
  return explanation.previous
    .filter(({ absence }) => absence?.code !== 'beforeCreation')
    .map((past) => ({ label: distanceText(past.slot - explanation.now), text: pastText(past, explanation) }));
}

function nextFacts(explanation: Explanation): readonly Fact[] {
  const { next, now } = explanation;
  if (next.length === 0) return [{ label: 'next', text: 'none' }];
  return next.map((slot) => ({ label: distanceText(slot.slot - now), text: slotText(slot, explanation) }));
}

function differences({ mayDiffer }: Explanation): readonly Fact[] {
  return mayDiffer.map(({ what, why }) => ({
    label: '',
    text: escapeText(why === undefined ? what : `${what}; ${why}`),
  }));
}

function unscheduledFacts({ unscheduled, handedOverFrom }: Explanation): readonly Fact[] {
  if (!unscheduled) return [];
  return [
    { label: 'why', text: `${unscheduled.why}; ${handedOverFrom} ignores it, because it is handed over` },
    { label: 'fix', text: unscheduled.fix },
    { label: '', text: `or hand the schedule back: ${unscheduled.handBack}` },
  ];
}

export function explainText(explanation: Explanation, options: TextOptions, words = NO_WORDS): string {
  const { key, now, verdict, timing, backup } = explanation;
  const { palette } = options;
  const scheduler = schedulerFacts(explanation);
  const isOwn = verdict.code !== 'observed';
  const section = (title: string, facts: readonly Fact[]): readonly string[] => {
    const lines = facts.map(({ label, text }) => labelled(label, text, options));
    return lines.length === 0 ? [] : [[palette.strong(title), ...lines].join('\n')];
  };
  const parts = [
    // The state is hypothetical, because explain writes nothing.
    ...(isOwn
      ? [`${palette.strong(objectText(key))}, if a tick ran now: ${verdictWord(verdict.code, palette)}`]
      : []),
    ...section('Nothing is scheduling it', unscheduledFacts(explanation)),
    ...section('Backup', backup ? backupFacts(backup) : []),
    ...section('Latest Backups', backup ? latestBackupFacts(backup, now) : []),
    ...section('When', timingFacts(timing, words.get(timing.plain))),
    ...section('Rules', [...scheduler, ...ruleFacts(explanation), ...retentionFacts(explanation.retention)]),
    ...section('So far', runHistoryFacts(explanation)),
    ...section('Latest events', eventFacts(explanation)),
    ...(isOwn
      ? section(`What a tick would do now, ${utcText(now)}`, tickFacts(explanation))
      : section(`Now, ${utcText(now)}`, foreseenFacts(explanation))),
    ...section('Previous slots', previousFacts(explanation)),
    ...section('Next slots', nextFacts(explanation)),
    ...section('Possible differences from this forecast', differences(explanation)),
  ];
  return `${parts.join('\n\n')}\n`;
}
