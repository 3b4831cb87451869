/**
 * Renders the weekly summary for a chat: a headline with the verdict, opening lines with the totals, and as many
 * sections as fit. `weekReport`, at the end, is the entry point.
 *
 * A section lists items of one kind, such as the suspended schedules. Its label names it in the "Not shown" footer, and
 * its rank says how early it gets space (see `fitSections`). `quote` formats a name or a cause for the chat.
 */

import { secondsOf, totalSeconds } from '#core/model/period.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { formatInstant, type Instant, instant } from '#core/time/instant.ts';
import { spanText } from '#core/time/span-text.ts';
import { HOUR } from '#core/time/units.ts';
import { sizeOf } from '#health/render/notify/chat.ts';
import type { Quote } from '#health/render/notify/entry-text.ts';
import { inert } from '#health/render/notify/inert.ts';
import type { Report } from '#health/render/notify/notification.ts';
import { PAUSES, type ScheduleWeek } from '#health/week/schedule-week.ts';
import { hasProblem, hasRecentTick, isIncomplete, lateInstallTime, type Week } from '#health/week/week.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { fitSections, type Line, linePerItem, type Section } from './fit-sections.ts';
import { problemSections } from './problem-sections.ts';
import { briefCause, counted, dayAndClockOf, dayOf, detailLines, firstFew, nameOf } from './words.ts';

/** The names in one line, such as that of the suspended schedules. */
const MAX_NAMES = 10;
/** The routine stops that are listed with their times. A week of nightly stops touches eight nights. */
const MAX_STOPS = 8;
/** Kept free for the "Not shown" footer. If it names every section, it is this much longer than an alert's footer. */
const FOOTER_BYTES = 150;

/** A Plan's newest restore test, and the number of tests that failed in the week. */
function testLine(schedule: ScheduleWeek, quote: Quote): Line {
  const name = nameOf(schedule, quote);
  const { newest, failed = 0 } = schedule.tests ?? {};
  const failures = failed > 0 ? `; ${plural(failed, 'restore test')} failed in the week` : '';
  if (newest === undefined) return [name + failures];
  // `inert` keeps a chat from reading the name as a mention or a link.
  const backup = quote(inert(escapeText(newest.backup)));
  const result = `${newest.result.toLowerCase()} its restore test on ${dayOf(newest.completedAt)}`;
  const causes = detailLines('Cause', newest.result === 'Failed' ? [newest.message] : [], quote);
  return [`${name}: ${backup} ${result}${failures}`, ...causes];
}

/** Says what the history of a schedule lacks, such as `from 2027-01-06`, `3 slots unknown` or `stale`. */
function coverageText({ coverage, recordedSince, counts }: ScheduleWeek): string {
  if (coverage !== 'partial') return coverage;
  if (recordedSince !== undefined) return `from ${dayOf(recordedSince)}`;
  return `${plural(counts.unknown, 'slot')} unknown`;
}

function skipLine(schedule: ScheduleWeek, quote: Quote): Line {
  const head = `${nameOf(schedule, quote)}: ${plural(schedule.counts.skipped, 'slot')} skipped`;
  return [head, ...detailLines('Cause', schedule.causes.skipped.map(briefCause), quote)];
}

/** Lists the names after a heading, several in a line. */
function nameList<T>(
  label: string,
  rank: Section['rank'],
  schedules: readonly T[],
  textOf: (schedule: T) => string,
): Section {
  const heading = label.charAt(0).toUpperCase() + label.slice(1);
  const line: Section['line'] = (start, end) => [
    `${heading}: ${schedules.slice(start, end).map(textOf).join(', ')}`,
  ];
  return { label, rank, count: schedules.length, perLine: MAX_NAMES, line };
}

/** The schedules with an incomplete history, except those whose history only lacks the time before the installation. */
function incompleteSchedules(week: Week): readonly ScheduleWeek[] {
  const installedAt = lateInstallTime(week);
  const lacksOnlyStart = ({ coverage, recordedSince, counts }: ScheduleWeek): boolean =>
    coverage === 'partial' && counts.unknown === 0 && isShortlyAfter(recordedSince, installedAt);
  return week.schedules.filter((one) => isIncomplete(one) && !lacksOnlyStart(one));
}

/** The first ticks may take some minutes to begin every history. */
function isShortlyAfter(time: Instant | undefined, start: Instant | undefined): boolean {
  return time !== undefined && start !== undefined && time - start <= HOUR;
}

function testResultOf({ tests }: ScheduleWeek): 'failed' | 'passed' | 'untested' {
  if (tests?.failed || tests?.newest?.result === 'Failed') return 'failed';
  return tests?.newest ? 'passed' : 'untested';
}

/** One list of names for each kind of pause: suspended, frozen and ended. */
function pauseSections(
  rank: Section['rank'],
  schedules: readonly ScheduleWeek[],
  quote: Quote,
): readonly Section[] {
  return PAUSES.map((pause) => {
    const paused = schedules.filter((one) => one.pause === pause);
    return nameList(pause, rank, paused, (one) => nameOf(one, quote));
  });
}

/** Worst first. Passed restore tests come late among the backups, because they can fill a message. */
function sectionsOf(week: Week, quote: Quote): readonly Section[] {
  const name = (schedule: ScheduleWeek): string => nameOf(schedule, quote);
  // Only a Plan has `tests`, even if none has run.
  const { plans = [], jobs = [] } = Object.groupBy(week.schedules, ({ tests }) => (tests ? 'plans' : 'jobs'));
  const { failed = [], passed = [], untested = [] } = Object.groupBy(plans, testResultOf);
  const skipping = week.schedules.filter(({ causes }) => causes.skipped.length > 0);
  const unrecorded = week.schedules.filter(({ coverage }) => coverage === 'unrecorded');
  return [
    ...problemSections(week, quote),
    linePerItem('with failed tests', 'backups', failed, (one) => testLine(one, quote)),
    nameList('gone', 'backups', week.gone, (key) => nameOf({ key, isMuted: false }, quote)),
    ...pauseSections('backups', plans, quote),
    linePerItem('tested', 'backups', passed, (one) => testLine(one, quote)),
    nameList('without a restore test', 'backups', untested, name),
    ...pauseSections('rest', jobs, quote),
    nameList(
      'incomplete history',
      'rest',
      incompleteSchedules(week),
      (one) => `${name(one)} (${coverageText(one)})`,
    ),
    linePerItem('with skips', 'rest', skipping, (one) => skipLine(one, quote)),
    nameList('outcomes not recorded', 'rest', unrecorded, name),
  ];
}

function totalsText({ schedules, counts }: Week): string {
  if (schedules.length === 0) return 'There are no schedules to report here.';
  // Each lost slot is also counted as missed or skipped.
  const harmlessSkips = counts.skipped + counts.missed - counts.lost;
  const parts = [
    plural(counts.succeeded, 'run succeeded', 'runs succeeded'),
    ...counted(counts.failed, 'failed', 'failed'),
    ...counted(counts.lost, 'slot lost', 'slots lost'),
    ...counted(harmlessSkips, 'slot skipped', 'slots skipped'),
    ...counted(counts.running, 'still running', 'still running'),
    ...counted(counts.unknown, 'unknown', 'unknown'),
  ];
  const failures = counts.manualFailed > 0 ? ` (${grouped(counts.manualFailed)} failed)` : '';
  const manual = counts.manual > 0 ? ` Also ${plural(counts.manual, 'manual run')}${failures}.` : '';
  return `${plural(schedules.length, 'schedule')}: ${parts.join(', ')}.${manual}`;
}

function tickText(week: Week): string {
  const { lastTick } = week;
  if (lastTick === 'none') return 'No successful tick is recorded.';
  if (lastTick === 'unreadable') return 'The time of the last successful tick could not be read.';
  if (lastTick === 'unrecorded') return 'A state directory does not record the last successful tick.';
  const text = `Last successful tick: ${formatInstant(lastTick)}.`;
  return hasRecentTick(week) ? text : `${text} Ticks have stopped or are failing.`;
}

function stopsText({ stops }: Week): string {
  const list = firstFew(stops, MAX_STOPS, (stop) => {
    const startWithoutYear = dayAndClockOf(stop.from).slice('YYYY-'.length);
    return `${startWithoutYear} (${Math.round(secondsOf(stop) / HOUR)} h)`;
  });
  return `Routine stops, whose slots count as skipped: ${list}.`;
}

function installationText(start: Instant, { to }: Week): string {
  const part = start < to ? 'did not watch the whole week' : 'watched none of this week';
  return `Minutehand was installed on ${dayAndClockOf(start)} UTC, so it ${part}.`;
}

function openingLines(week: Week): readonly string[] {
  const installedAt = lateInstallTime(week);
  const incomplete = incompleteSchedules(week).length;
  const lines = [
    totalsText(week),
    tickText(week),
    installedAt && installationText(installedAt, week),
    week.stops.length > 0 && stopsText(week),
    !week.isReadInFull && 'Some schedules or their history could not be read, so the counts may be too low.',
    incomplete > 0 && `The history of ${plural(incomplete, 'schedule')} does not cover the whole week.`,
  ];
  return lines.filter((line) => typeof line === 'string');
}

/** The lines below the headline. The "Not shown" footer may reach beyond `bytes`, as the footer of an alert does. */
function weekLines(week: Week, quote: Quote, bytes: number): readonly string[] {
  const opening = openingLines(week);
  const advice = `For a schedule's runs and causes, run ${quote('minutehand explain KIND/NAME -n NAMESPACE --history')}.`;
  const closing = week.verdict === 'problems' ? [advice] : [];
  const left = bytes - FOOTER_BYTES - sizeOf([...opening, ...closing].join('\n'));
  return [...opening, ...fitSections(sectionsOf(week, quote), left), ...closing];
}

function problemsText({ schedules }: Week): string {
  const open = schedules.filter(({ problem }) => problem !== undefined).length;
  if (open > 0) return `${plural(open, 'schedule needs', 'schedules need')} attention now`;
  return `${plural(schedules.filter(hasProblem).length, 'schedule')} had problems, and none is open`;
}

/** The verdict of a week that is not known in full. It names the installation only if that is the sole reason. */
function incompleteText(week: Week): string {
  const seconds = totalSeconds(week.gaps);
  if (seconds > 0) return `nothing was watched for ${spanText(seconds)}`;
  const hasNoOtherReason = hasRecentTick(week) && week.isReadInFull && incompleteSchedules(week).length === 0;
  const start = hasNoOtherReason ? lateInstallTime(week) : undefined;
  return start === undefined ? 'the record is incomplete' : `watched only since ${dayOf(start)}`;
}

function verdictText(week: Week): string {
  switch (week.verdict) {
    case 'problems':
      return problemsText(week);
    case 'incomplete':
      return incompleteText(week);
    case 'idle':
      return 'no runs';
    case 'good':
      return 'a good week';
  }
}

export function weekReport(week: Week): Report {
  // `week.to` is the midnight after the week.
  const lastDay = dayOf(instant(week.to - 1));
  return {
    headline: `${dayOf(week.from)} to ${lastDay} UTC, ${verdictText(week)}`,
    lines: (quote, bytes) => weekLines(week, quote, bytes),
  };
}
