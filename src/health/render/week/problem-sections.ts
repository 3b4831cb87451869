/**
 * Renders the problems in the weekly summary, as sections that `fitSections` cuts to the size of a chat message.
 * `quote` formats a name or a cause for the chat.
 *
 * An incident is all failed, lost and stuck slots of a schedule between two normal successes. An outage groups the
 * incidents of a gap in the ticks, or of a surge, in which unusually many began together. A problem is open if the
 * schedule still needs attention.
 */

import { secondsOf } from '#core/model/period.ts';
import { grouped, plural } from '#core/text/plural.ts';
import { spanText } from '#core/time/span-text.ts';
import type { Quote } from '#health/render/notify/entry-text.ts';
import { hasLostOrStuck, totalHarm } from '#health/week/incidents.ts';
import { groupIncidents, type Outage, type ScheduleIncident } from '#health/week/outages.ts';
import type { ScheduleWeek } from '#health/week/schedule-week.ts';
import type { Week } from '#health/week/week.ts';
import { type Cause, isBareExit, withoutUsualReason } from '#kubernetes/pods/cause.ts';
import { causeKey, commonText } from '#kubernetes/pods/same-cause.ts';
import { escapeText } from '#render/text/escape-text.ts';
import { type Line, linePerItem, type Section } from './fit-sections.ts';
import {
  briefCause,
  clockOf,
  dayAndClockOf,
  dayOf,
  detailLines,
  firstFew,
  harmFacts,
  nameOf,
} from './words.ts';

/** The most schedules that are named for one outage, and for the failures that have ended. */
const OUTAGE_NAMES = 3;
const ENDED_NAMES = 5;

/** The incidents of one schedule, oldest first. */
interface Affected {
  readonly schedule: ScheduleWeek;
  readonly incidents: readonly ScheduleIncident[];
}

function bySchedule(incidents: readonly ScheduleIncident[]): readonly Affected[] {
  const groups = Map.groupBy(incidents, ({ schedule }) => schedule);
  return [...groups].map(([schedule, incidents]) => ({ schedule, incidents }));
}

/** The schedule's present problem, followed by the other causes that it had in the week. */
function openProblemLine(schedule: ScheduleWeek, quote: Quote): Line {
  const { health, problem, counts, causes } = schedule;
  const facts = [`${health} now`, ...harmFacts(counts), `${grouped(counts.succeeded)} succeeded`];
  const current = [problem?.message, briefCause(problem?.cause)].filter(Boolean).join(': ');
  const isCurrentCause = (cause: Cause): boolean =>
    problem?.cause !== undefined &&
    causeKey(withoutUsualReason(cause)) === causeKey(withoutUsualReason(problem.cause));
  const earlierCauses = (all: readonly Cause[]): readonly (string | undefined)[] =>
    all.filter((cause) => !isCurrentCause(cause)).map(briefCause);
  return [
    `${nameOf(schedule, quote)}: ${facts.join(', ')}`,
    ...detailLines('Now', [current], quote),
    ...(problem?.logs ? [`\n    Log: ${quote(escapeText(problem.logs))}`] : []),
    ...detailLines('Cause', earlierCauses(causes.failed), quote),
    ...detailLines('Lost', earlierCauses(causes.lost), quote),
  ];
}

function lostSlotsLine({ schedule, incidents }: Affected, quote: Quote): Line {
  const latest = incidents.findLast(hasLostOrStuck);
  const facts = harmFacts(totalHarm(incidents)).join(', ');
  const day = latest ? `, last on ${dayOf(latest.last)}` : '';
  return [
    `${nameOf(schedule, quote)}: ${facts}${day}`,
    ...detailLines('Cause', [briefCause(latest?.cause)], quote),
  ];
}

function periodText({ from, to }: Outage): string {
  if (from === to) return `on ${dayOf(from)} at ${clockOf(from)}`;
  if (dayOf(from) === dayOf(to)) return `on ${dayOf(from)} from ${clockOf(from)} to ${clockOf(to)}`;
  return `from ${dayAndClockOf(from)} to ${dayAndClockOf(to)}`;
}

function outageCauseLines({ mainCauses = [], incidents }: Outage, quote: Quote): readonly string[] {
  // Unrelated failures share a cause that has only an exit code, so it does not explain an outage.
  if (isBareExit(mainCauses[0])) return [];
  const label = mainCauses.length === incidents.length ? 'Cause' : 'Most common cause';
  return detailLines(label, [commonText(mainCauses.flatMap((cause) => briefCause(cause) ?? []))], quote);
}

function outageLine(outage: Outage, quote: Quote): Line {
  const { isGap, incidents } = outage;
  const period = periodText(outage);
  const head = isGap
    ? `Nothing was watched for ${spanText(secondsOf(outage))}, ${period}`
    : `Outage ${period}`;
  if (incidents.length === 0) return [`${head}.`];
  const affected = bySchedule(incidents);
  const names = firstFew(affected, OUTAGE_NAMES, ({ schedule }) => nameOf(schedule, quote));
  return [
    `${head}: ${harmFacts(totalHarm(incidents)).join(', ')} in ${plural(affected.length, 'schedule')}`,
    `\n    ${names}`,
    ...outageCauseLines(outage, quote),
  ];
}

/** Names the schedules that have failed, and need no attention now. It has one line, whatever their number. */
function pastSection(title: string, label: string, affected: readonly Affected[], quote: Quote): Section {
  const textOf = ({ schedule, incidents }: Affected): string =>
    `${nameOf(schedule, quote)} (${plural(totalHarm(incidents).failed, 'run')})`;
  const line = (): Line => [`${title}: ${firstFew(affected, ENDED_NAMES, textOf)}`];
  const { length } = affected;
  return { label, rank: 'rest', count: length, perLine: length, line };
}

/** A suspension hides a failure, and does not end it. */
function isHiddenByPause({ schedule, incidents }: Affected): boolean {
  return schedule.health === 'suspended' && incidents.some(({ recoveredAt }) => recoveredAt === undefined);
}

/** In order: gaps, open problems, lost slots, surges, and the failures that have ended. */
export function problemSections({ schedules, gaps }: Week, quote: Quote): readonly Section[] {
  const open = schedules.filter(({ problem }) => problem !== undefined);
  const { outages, others } = groupIncidents(schedules, gaps);
  // The incidents outside any outage, of schedules that have no open problem.
  const ended = bySchedule(others).filter(({ schedule }) => schedule.problem === undefined);
  const { withLostSlots = [], withOnlyFailures = [] } = Object.groupBy(ended, ({ incidents }) =>
    incidents.some(hasLostOrStuck) ? 'withLostSlots' : 'withOnlyFailures',
  );
  const hidden = withOnlyFailures.filter(isHiddenByPause);
  const recovered = withOnlyFailures.filter((one) => !isHiddenByPause(one));
  const ofGaps = outages.filter(({ isGap }) => isGap);
  const ofSurges = outages.filter(({ isGap }) => !isGap);
  return [
    linePerItem(ofGaps.length === 1 ? 'gap' : 'gaps', 'urgent', ofGaps, (outage) =>
      outageLine(outage, quote),
    ),
    linePerItem('with problems', 'urgent', open, (schedule) => openProblemLine(schedule, quote)),
    linePerItem('with lost slots', 'urgent', withLostSlots, (one) => lostSlotsLine(one, quote)),
    linePerItem(ofSurges.length === 1 ? 'outage' : 'outages', 'rest', ofSurges, (outage) =>
      outageLine(outage, quote),
    ),
    pastSection('Suspended after a failure', 'suspended after a failure', hidden, quote),
    pastSection('Failures that have ended', 'with ended failures', recovered, quote),
  ];
}
