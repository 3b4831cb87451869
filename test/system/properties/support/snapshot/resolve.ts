import { member, secondsOf } from '#test/system/properties/support/expected.ts';
import type { ScheduleSettings } from './objects.ts';
import { isUnspreadPin, type When } from './owing.ts';
import { type ClusterSettings, type ScheduleState, targetsOf, usablePolicy } from './scene.ts';

const SECONDS: Readonly<Record<string, number>> = {
  '0': 0,
  '40': 40,
  '3m': 180,
  '20m': 1200,
  '1h': 3600,
  '3h': 10_800,
};

function windowOf(text: string | undefined): number | undefined {
  return text === undefined ? undefined : SECONDS[text];
}

interface Inherited {
  readonly zone: string;
  readonly window: number;
}

/** Undefined if a policy or repository is missing. */
function inherited(timetable: ScheduleSettings, authors: ClusterSettings): Inherited | undefined {
  if (authors.unread === 'SnapshotPolicy') return undefined;
  const zones = new Set<string>();
  const windows = new Set<number | undefined>();
  for (const target of targetsOf(timetable, authors)) {
    const recipe = usablePolicy(target, authors);
    if (recipe === undefined) return undefined;
    // A directly referenced policy still provides its zone while it is suspended.
    if (recipe.suspend && !('policy' in timetable.aim)) continue;
    for (const repository of recipe.repositories) {
      const defaults = authors.unread === 'Repository' ? undefined : authors.defaults.get(repository);
      if (defaults === undefined) return undefined;
      zones.add(defaults.zone ?? 'UTC');
      windows.add(windowOf(defaults.jitter));
    }
  }
  const [zone = 'UTC'] = zones;
  const [window] = windows;
  return { zone: zones.size > 1 ? 'UTC' : zone, window: windows.size > 1 ? 0 : (window ?? 0) };
}

/** The settings that a pin recorded. */
interface Pinned {
  readonly cron: unknown;
  readonly zone: unknown;
  readonly jitter: unknown;
}

function pinnedOf({ schedule }: ScheduleState): Pinned {
  const pin = member(schedule.status, 'nextSchedule');
  return { cron: member(pin, 'cron'), zone: member(pin, 'timezone'), jitter: member(pin, 'jitter') };
}

/** The effective time zone and jitter. Inherited values that cannot be looked up keep their recorded value. */
export function whenOf(scene: ScheduleState): When {
  const { timetable, authors, uid } = scene;
  const found = inherited(timetable, authors);
  const { zone, jitter } = pinnedOf(scene);
  const keptZone = typeof zone === 'string' ? zone : 'UTC';
  const keptWindow = typeof jitter === 'string' ? (windowOf(jitter) ?? 0) : 0;
  return {
    expression: timetable.cron,
    zone: timetable.zone ?? found?.zone ?? keptZone,
    seed: uid,
    cutoff: secondsOf(member(member(scene.schedule.status, 'nextSchedule'), 'basesAfter')),
    window: windowOf(timetable.jitter) ?? found?.window ?? keptWindow,
  };
}

/** Whether the pin was computed from outdated settings. */
export function isStale(scene: ScheduleState, when: When): boolean {
  const { cron, zone, jitter } = pinnedOf(scene);
  if (cron !== undefined && cron !== when.expression) return true;
  if (zone !== undefined && zone !== when.zone) return true;
  if (typeof jitter === 'string') return windowOf(jitter) !== when.window;
  const pin = secondsOf(member(member(scene.schedule.status, 'nextSchedule'), 'at'));
  return (cron ?? zone) !== undefined && isUnspreadPin(when, pin, scene.now);
}
