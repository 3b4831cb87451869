import type { Referents } from '#core/model/referents.ts';
import type { TimingSource } from '#core/model/timing-source.ts';
import { isObject } from '#core/object/canonical.ts';
import { compareText } from '#core/object/key.ts';
import type { Json } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { memberAt, textMember } from '#core/object/value-at.ts';
import { DIALECTS } from '#core/slot/dialect.ts';
import { parseJitter } from '#core/time/duration.ts';
import type { Instant } from '#core/time/instant.ts';
import { DAY } from '#core/time/units.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';
import { findRepository, type PolicyRepository, whyPolicyUnusable } from './policy.ts';
import { isSuspended, type Targets } from './targets.ts';

/** A schedule's effective time zone and jitter, with their origins. */
export interface EffectiveTiming {
  readonly zone: string;
  /** The schedule sets its own time zone. */
  readonly zoneIsOwn: boolean;
  /** Describes the origin of an inherited zone. */
  readonly zoneFrom?: string;
  readonly jitter?: string;
  readonly jitterSeconds: number;
  readonly jitterFrom?: string;
  /** Set if the repositories have conflicting zones, in which case UTC is used. */
  readonly zoneCandidates?: readonly string[];
  /** Set if the repositories have conflicting windows, in which case there is no jitter. */
  readonly jitterCandidates?: readonly string[];
  /** Why a lookup failed. Inherited values then come from the pin. */
  readonly degraded?: string;
}

/** Values from the schedule's spec and its pin. */
interface OwnTiming {
  readonly timezone?: string | undefined;
  readonly jitter?: string | undefined;
  readonly recorded: { readonly timezone?: string | undefined; readonly jitter?: string | undefined };
}

interface Entry {
  readonly repository: PolicyRepository;
  readonly timezone: string | undefined;
  readonly jitter: string | undefined;
}

/** One entry per repository of each target policy, or the reason why the lookup failed. */
type Entries = { readonly entries: readonly Entry[] } | { readonly degraded: string };

function entryOf(referents: Referents, repository: PolicyRepository): Entry | string {
  const found = findRepository(referents, repository);
  if (found.state === 'missing') return `${repository.kind} ${repository.name} does not exist`;
  if (found.state === 'unreadable')
    return `${repository.kind} ${repository.name} cannot be read: ${found.reason}`;
  const defaults = memberAt(found.object.spec, 'scheduleDefaults');
  return { repository, timezone: textMember(defaults, 'timezone'), jitter: textMember(defaults, 'jitter') };
}

function entriesOf(referents: Referents, aim: Targets): Entries {
  if (aim.form === 'unknown') return { degraded: `snapshotpolicies cannot be read: ${aim.reason}` };
  const entries: Entry[] = [];
  for (const target of aim.targets) {
    if (target.found.state !== 'found') return { degraded: whyPolicyUnusable(target.name, target.found) };
    // A suspended policy still supplies defaults through policyRef, but not through a selector.
    if (aim.form === 'selector' && isSuspended(target)) continue;
    const own = target.found.policy.repositories.map((repository) => entryOf(referents, repository));
    const degraded = own.find((entry) => typeof entry === 'string');
    if (degraded !== undefined) return { degraded };
    entries.push(...own.filter((entry) => typeof entry !== 'string'));
  }
  return { entries };
}

function distinct(values: readonly string[]): readonly string[] {
  return [...new Set(values)].sort(compareText);
}

function inheritedFrom({ kind, name }: PolicyRepository): string {
  return `inherited from scheduleDefaults of ${kind} ${name}`;
}

type Zone = Pick<EffectiveTiming, 'zone' | 'zoneFrom' | 'zoneCandidates'>;

/** Compares zones by name. A missing or invalid zone counts as UTC. */
function inheritedZone(entries: readonly Entry[]): Zone {
  const zoneOf = ({ timezone }: Entry): string =>
    timezone === undefined || zoneNameProblem(timezone) !== undefined ? 'UTC' : timezone;
  const zones = distinct(entries.map(zoneOf));
  const [zone = 'UTC'] = zones;
  if (zones.length > 1)
    return { zone: 'UTC', zoneFrom: `the repositories disagree: ${zones.join(', ')}`, zoneCandidates: zones };
  const source = entries.find(({ timezone }) => timezone === zone);
  return source === undefined ? { zone } : { zone, zoneFrom: inheritedFrom(source.repository) };
}

type Jitter = Pick<EffectiveTiming, 'jitter' | 'jitterSeconds' | 'jitterFrom' | 'jitterCandidates'>;

function windowOf(text: string): Pick<EffectiveTiming, 'jitter' | 'jitterSeconds'> {
  return { jitter: text.trim(), jitterSeconds: parseJitter(text) ?? 0 };
}

const MAX_JITTER = DAY;
const NO_JITTER: Jitter = { jitterSeconds: 0 };

/** Jitter is inherited only if all repositories have the same duration. */
function inheritedJitter(entries: readonly Entry[]): Jitter {
  const [first] = entries;
  if (first === undefined) return NO_JITTER;
  // An invalid default is ignored.
  const seconds = ({ jitter }: Entry): number | undefined => {
    const window = jitter === undefined ? undefined : parseJitter(jitter);
    return window !== undefined && window <= MAX_JITTER ? window : undefined;
  };
  if (entries.some((entry) => seconds(entry) !== seconds(first))) {
    const candidates = distinct(entries.map(({ jitter }) => jitter ?? '(none)'));
    return {
      jitterSeconds: 0,
      jitterFrom: `the repositories disagree: ${candidates.join(', ')}`,
      jitterCandidates: candidates,
    };
  }
  if (first.jitter === undefined || seconds(first) === undefined) return NO_JITTER;
  return { ...windowOf(first.jitter), jitterFrom: inheritedFrom(first.repository) };
}

const KEPT = 'last recorded value, because the repository defaults cannot be read';

function zoneOf({ timezone, recorded }: OwnTiming, found: Entries): Zone {
  if (timezone !== undefined) return { zone: timezone };
  if ('entries' in found) return inheritedZone(found.entries);
  return recorded.timezone === undefined
    ? { zone: 'UTC', zoneFrom: `since ${found.degraded}` }
    : { zone: recorded.timezone, zoneFrom: KEPT };
}

function jitterOf({ jitter, recorded }: OwnTiming, found: Entries): Jitter {
  if (jitter !== undefined) return windowOf(jitter);
  if ('entries' in found) return inheritedJitter(found.entries);
  return recorded.jitter === undefined ? NO_JITTER : { ...windowOf(recorded.jitter), jitterFrom: KEPT };
}

/** Resolves the zone and jitter independently. Skips the lookup if the schedule sets both. */
export function effectiveTiming(own: OwnTiming, referents: Referents, targets: Targets): EffectiveTiming {
  const needed = own.timezone === undefined || own.jitter === undefined;
  const found: Entries = needed ? entriesOf(referents, targets) : { entries: [] };
  return {
    zoneIsOwn: own.timezone !== undefined,
    ...zoneOf(own, found),
    ...jitterOf(own, found),
    ...('degraded' in found ? { degraded: found.degraded } : {}),
  };
}

const EXPRESSION_PATH = ['spec', 'schedule', 'cron'];
const ZONE_PATH = ['spec', 'schedule', 'timezone'];

const OFTEN = 'each slot creates at least one Snapshot object, which remains until retention deletes it';

export function timingOf(
  cron: string,
  { zone, zoneFrom, jitterSeconds, jitterFrom }: EffectiveTiming,
  seed: string,
  basesAfter: Instant | undefined,
): TimingSource {
  return omitUndefined({
    expression: cron,
    expressionPath: EXPRESSION_PATH,
    dialect: DIALECTS.kopiur,
    zone,
    zonePath: ZONE_PATH,
    seed,
    jitterSeconds,
    oftenBecause: OFTEN,
    zoneFrom,
    jitterFrom,
    basesAfter,
  });
}

/** Lets the schedule be checked even if other fields are invalid. */
export function readableTiming(spec: Json | undefined): { readonly timing?: TimingSource } {
  const timetable = isObject(spec) ? spec.schedule : undefined;
  const cron = textMember(timetable, 'cron') ?? '';
  if (cron === '') return {};
  const zone = textMember(timetable, 'timezone') ?? 'UTC';
  return { timing: timingOf(cron, { zone, zoneIsOwn: true, jitterSeconds: 0 }, '', undefined) };
}
