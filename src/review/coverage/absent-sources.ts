/** A backup can name data that no manifest declares. These rules decide whether a chart may create that data. */

import { dataTypesOf, isUncertain } from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { type Observed, typeId } from '#core/model/observed.ts';
import { keyId } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { CLAIM } from '#core/object/resource.ts';
import type { Coverage, MissingSource } from './coverage.ts';
import { type DataStore, fromTemplate } from './data.ts';
import { type ResolvedSchedule, whyUnread } from './links.ts';
import { canDeployToNamespace, evidentlyCreates, mayCreate, type UnrenderedInput } from './unrendered.ts';

export interface SourceEvidence {
  readonly kinds: readonly BaseKind[];
  readonly observed: Observed;
  readonly base: Coverage | undefined;
  readonly data: readonly DataStore[];
  readonly hidden: readonly UnrenderedInput[];
  /** The `keyId`s of the declared data. */
  readonly known: ReadonlySet<string>;
}

interface AbsentSources {
  /** Data that a chart may create. */
  readonly possible: readonly DataStore[];
  readonly missing: readonly MissingSource[];
}

export function placeOf({ input: { file, line } }: UnrenderedInput): DataStore['place'] {
  return { file, line, column: 1 };
}

/** Describes data that is known only by its name. */
export function undeclaredData(
  key: ObjectKey,
  hidden: readonly UnrenderedInput[],
  place: DataStore['place'],
): DataStore {
  const users = hidden.filter((one) => canDeployToNamespace(one, key) && one.mentions(key.name));
  const [firstUser] = users;
  return {
    key,
    place: place ?? (firstUser && placeOf(firstUser)),
    claims: [fromTemplate({ ...key, kind: CLAIM.kind })],
    mentionedBy: users.map(({ input }) => input.id),
  };
}

/** Lists each undeclared source once for each schedule that names it. */
function undeclaredSources(
  schedules: readonly ResolvedSchedule[],
  known: ReadonlySet<string>,
): readonly MissingSource[] {
  const sources = new Map<string, MissingSource>();
  for (const { links, placeOf: placeInSchedule } of schedules) {
    for (const { key, schedule, isNamed } of links) {
      if (!isNamed || known.has(keyId(key))) continue;
      sources.set(keyId(schedule) + keyId(key), { schedule, source: key, place: placeInSchedule?.([]) });
    }
  }
  return [...sources.values()];
}

function hasUnknownName({ namespace, name }: ObjectKey): boolean {
  return isUncertain([namespace, name]);
}

function existenceTest({ base, data, hidden }: SourceEvidence): (key: ObjectKey) => boolean {
  const declaredRows = base?.rows.filter(({ mentionedBy }) => !mentionedBy) ?? [];
  const wasDeclared = new Set(declaredRows.map(({ key }) => keyId(key)));
  const vagueKeys = data.map(({ key }) => key).filter(hasUnknownName);
  return (key) => {
    if (hasUnknownName(key)) return true;
    // Data that the base declared counts as missing unless a chart evidently creates it.
    if (wasDeclared.has(keyId(key))) return hidden.some((one) => evidentlyCreates(one, key));
    if (vagueKeys.some(({ namespace }) => namespace === key.namespace || isUncertain(namespace))) return true;
    return hidden.some((one) => mayCreate(one, key));
  };
}

/** Splits the backup sources that were not found into those that a chart may create and those that are missing. */
export function absentSources(
  schedules: readonly ResolvedSchedule[],
  evidence: SourceEvidence,
): AbsentSources {
  const { kinds, observed, hidden, known } = evidence;
  const dataTypes = dataTypesOf(kinds);
  const mayExist = existenceTest(evidence);
  const possible: DataStore[] = [];
  const missing: MissingSource[] = [];
  for (const absent of undeclaredSources(schedules, known)) {
    const { source, place } = absent;
    const type = dataTypes.find((one) => typeId(one) === typeId(source));
    if (type && whyUnread(observed, type, source.namespace)) continue;
    if (!mayExist(source)) missing.push(absent);
    else if (type) possible.push(undeclaredData(source, hidden, place));
  }
  return { possible, missing };
}
