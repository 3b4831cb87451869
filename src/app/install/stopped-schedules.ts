/** Keeps an upgrade from stopping schedules whose mistakes the installed version ignores. */

import { settingsOf } from '#app/session/config/settings.ts';
import { hasGaps } from '#app/session/load/list.ts';
import { isSelected } from '#app/session/load/select.ts';
import { resolveNow } from '#app/session/load/session.ts';
import type { OpenedStore, Ports } from '#app/session/ports.ts';
import { MinutehandError } from '#app/session/result.ts';
import { compileSchedule } from '#core/decide/decide.ts';
import type { Finding, Schedule, ScheduleKind } from '#core/kind/kind.ts';
import { isNearMiss, stoppingKeyFindings } from '#core/kind/near-miss.ts';
import { openSchedule } from '#core/kind/open-schedule.ts';
import { writerOf } from '#core/kind/writer.ts';
import { referentsOf } from '#core/model/referents.ts';
import { CRON_ANNOTATION, EXCEPT_ANNOTATION } from '#core/object/annotations.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { SourcedObject } from '#core/object/object.ts';
import { locateProblem, splitEntries } from '#core/slot/calendar/entries.ts';
import type { Manifest } from './manifest.ts';
import { isNewerVersion } from './release.ts';

/** The last version that ran a schedule despite an unknown annotation, or `FRI #2`. */
const LAST_LENIENT_VERSION = '0.10.0';

type Mistake = Pick<Finding, 'what' | 'fix'>;

function numberComments({ object }: Schedule): readonly Mistake[] {
  return [CRON_ANNOTATION, EXCEPT_ANNOTATION].flatMap((annotation) =>
    splitEntries(object.metadata.annotations?.[annotation] ?? '').flatMap((entry) =>
      entry.problem ? locateProblem(annotation, entry, entry.problem) : [],
    ),
  );
}

/** Empty if the schedule runs, or if the lenient versions stop it too. */
function newMistakes(kind: ScheduleKind, schedule: Schedule): readonly Mistake[] {
  const { refused, ...timing } = schedule.timing;
  const keys = refused ? stoppingKeyFindings(kind, schedule) : [];
  const comments = numberComments(schedule);
  // Those versions saw only keys with a slash.
  const hasOldKey = keys.some(
    (key) => String(key.path.at(-1)).includes('/') && isNearMiss(key, schedule.object),
  );
  const isInvalid = comments.length === 0 && !compileSchedule({ timing }).ok;
  return hasOldKey || isInvalid ? [] : [...keys, ...comments];
}

async function listSchedules(
  store: OpenedStore,
  { resource }: ScheduleKind,
  namespaces: readonly string[] | undefined,
): Promise<readonly SourcedObject[]> {
  const listing = await store.list(resource, { ...(namespaces && { namespaces }) });
  if (listing.state === 'absent') return [];
  if (listing.state === 'read' && !hasGaps(listing)) return listing.objects;
  const reason = listing.state === 'unreadable' ? listing.reason : 'some of them cannot be read';
  throw new MinutehandError(
    'Unavailable',
    `nothing was changed: the ${resource.kind}s cannot be checked for the upgrade: ${reason}`,
  );
}

/** Throws with each schedule that the ticks of the manifest would stop, and that the earlier version runs. */
export async function assertStopsNoSchedule(
  { ports, store }: { readonly ports: Ports; readonly store: OpenedStore },
  earlierVersion: string,
  { ticks }: Manifest,
): Promise<void> {
  if (isNewerVersion(earlierVersion, LAST_LENIENT_VERSION) || ticks?.installation.state !== 'found') return;
  const { settings, kinds, config } = settingsOf(ports, {}, 'cluster', ticks.installation.config);
  const context = { settings, now: resolveNow(ports, {}), referents: referentsOf(new Map()) };
  function linesAbout(kind: ScheduleKind, source: SourcedObject): readonly string[] {
    const { object } = source;
    if (!isSelected(object, config) || writerOf(kind, object, settings).state !== 'ours') return [];
    const opened = openSchedule(kind, source, context);
    const mistakes = opened.state === 'open' ? newMistakes(kind, opened.schedule) : [];
    return mistakes.map(({ what, fix }) => `${keyText(keyOf(object))}: ${what}; ${fix}`);
  }
  const lines: string[] = [];
  for (const kind of kinds.filter(({ rules }) => rules.hasCalendars)) {
    const sources = await listSchedules(store, kind, config.namespaces);
    lines.push(...sources.flatMap((source) => linesAbout(kind, source)));
  }
  if (lines.length === 0) return;
  const summary =
    'nothing was changed: the upgrade would stop these schedules; correct them, and repeat the command';
  throw new MinutehandError('Rejected', summary, [], lines);
}
