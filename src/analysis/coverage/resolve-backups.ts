import {
  type BackupReference,
  CLAIM,
  databaseKindsOf,
  dataTypesOf,
  type Inventory,
  isUncertain,
} from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { ObjectKey, SourcedObject } from '#core/object/object.ts';
import { type BackupSchedule, type Coverage, isCertainBackup, type MissingSource } from './coverage.ts';
import { type DataStore, declaredDataStores, fromTemplate } from './data.ts';
import { inventoryOf } from './inventory.ts';
import { type ResolvedSchedule, resolveSchedules, whyUnread } from './links.ts';
import { referenceJudge } from './missing.ts';
import type { BackupLink } from './schedules.ts';
import {
  canDeployToNamespace,
  evidentlyCreates,
  inspectUnrendered,
  mayCreate,
  type UnrenderedInput,
} from './unrendered.ts';

export interface ReferenceInput {
  readonly kinds: readonly BaseKind[];
  /** The data, the backup schedules and the types that their rules read. */
  readonly observed: Observed;
  readonly unresolved: readonly UnresolvedInput[];
  readonly isLive: boolean;
  /** In the head of a diff, the coverage of the base. */
  readonly base?: Coverage;
  /** Further objects and charts, which only satisfy references. */
  readonly dependencies?: {
    readonly objects: readonly SourcedObject[];
    readonly unresolved?: readonly UnresolvedInput[];
  };
}

function undeclared(
  key: ObjectKey,
  hidden: readonly UnrenderedInput[],
  place: DataStore['place'],
): DataStore {
  const users = hidden.filter((one) => canDeployToNamespace(one, key) && one.mentions(key.name));
  const mentionedBy = users.map(({ input }) => input.id);
  return {
    key,
    place: place ?? (users[0] && placeOf(users[0])),
    claims: [fromTemplate({ ...key, kind: CLAIM.kind })],
    mentionedBy,
  };
}

export function placeOf({ input: { file, line } }: UnrenderedInput): DataStore['place'] {
  return { file, line, column: 1 };
}

/** Appends the items of `more` that are not in `data` yet. */
function withData(data: readonly DataStore[], more: readonly DataStore[]): readonly DataStore[] {
  const ids = new Set(data.flatMap(({ key, claims }) => [key, ...claims.map(keyOf)]).map(keyId));
  return [...data, ...more.filter(({ key }) => !ids.has(keyId(key)) && ids.add(keyId(key)))];
}

/** Splits the backup sources that were not found into those that a chart may create and those that are missing. */
function absentSources(
  schedules: readonly ResolvedSchedule[],
  data: readonly DataStore[],
  hidden: readonly UnrenderedInput[],
  known: ReadonlySet<string>,
  { observed, base, kinds }: ReferenceInput,
): { readonly possible: readonly DataStore[]; readonly missing: readonly MissingSource[] } {
  const vague = data.filter(({ key }) => isUncertain([key.namespace, key.name]));
  const possible: DataStore[] = [];
  const missing: MissingSource[] = [];
  // Data that the base declared counts as missing unless a chart evidently creates it.
  const wasDeclared = new Set(base?.rows.flatMap(({ key, mentionedBy }) => (mentionedBy ? [] : keyId(key))));
  const named = schedules.flatMap(({ links, placeOf }) =>
    links.flatMap((link) => (link.isNamed && !known.has(keyId(link.key)) ? { ...link, placeOf } : [])),
  );
  for (const { key, schedule, placeOf } of new Map(
    named.map((one) => [keyId(one.schedule) + keyId(one.key), one]),
  ).values()) {
    const type = dataTypesOf(kinds).find((one) => typeId(one) === typeId(key));
    if (type && whyUnread(observed, type, key.namespace)) continue;
    const mayExist =
      isUncertain([key.namespace, key.name]) ||
      (wasDeclared.has(keyId(key))
        ? hidden.some((one) => evidentlyCreates(one, key))
        : vague.some((one) => one.key.namespace === key.namespace || isUncertain(one.key.namespace)) ||
          hidden.some((one) => mayCreate(one, key)));
    if (!mayExist) missing.push({ schedule, source: key, place: placeOf?.([]) });
    else if (type) possible.push(undeclared(key, hidden, placeOf?.([])));
  }
  return { possible, missing };
}

/** Returns the references of a schedule, with one for each source that it names. */
function withSources(
  { key: schedule, links, references }: ResolvedSchedule,
  known: ReadonlySet<string>,
  missing: ReadonlySet<string>,
  { declared }: Inventory,
): readonly BackupReference[] {
  const own = references.filter(({ role }) => role !== 'source');
  const sources = links
    .filter(({ key, isNamed }) => isNamed && !own.some(({ id }) => id === keyId(key)))
    .map(({ key }): BackupReference => {
      const id = keyId(key);
      const state = known.has(id) ? 'found' : missing.has(id) ? 'absent' : 'unknown';
      const { via = [schedule], path = [] } = references.find((one) => one.id === id) ?? {};
      const others = state === 'absent' ? (declared(key) ?? []).map(keyOf) : [];
      return {
        role: 'source',
        id,
        what: `its ${key.kind} ${key.name}`,
        key,
        state,
        via,
        path,
        absence: 'evidence',
        others,
      };
    });
  return [...sources, ...own];
}

/** Gives each link the first caveat of the references that it needs. */
function withCaveats({ links, ...schedule }: BackupSchedule & Pick<ResolvedSchedule, 'links'>): {
  readonly schedule: BackupSchedule;
  readonly links: readonly BackupLink[];
} {
  const problems = schedule.references.filter((one) => !isCertainBackup(one));
  const isNeeded = (reference: BackupReference): boolean =>
    reference.role === 'source' ||
    links.length === 0 ||
    links.some(({ needs }) => needs?.(reference) !== false);
  return {
    schedule: { ...schedule, breakage: problems.find((one) => one.isNew && isNeeded(one))?.obstacle },
    links: links.map((link) => {
      const own = problems.filter((one) => one.role !== 'source' && link.needs?.(one) !== false);
      const obstacle = own.find((one) => one.obstacle)?.obstacle ?? link.obstacle;
      return { ...link, obstacle, doubt: link.doubt ?? own[0]?.doubt };
    }),
  };
}

export interface ResolvedBackups extends Pick<Coverage, 'schedules' | 'missingSources'> {
  readonly links: readonly BackupLink[];
  readonly data: readonly DataStore[];
  readonly hidden: readonly UnrenderedInput[];
  /** The `keyId`s of the declared data. */
  readonly known: ReadonlySet<string>;
  readonly inventory: Inventory;
}

/** Resolves the sources and references of the backup schedules of one cluster. It evaluates no cron expression. */
export function resolveBackups(input: ReferenceInput): ResolvedBackups {
  const { kinds, observed, isLive, base, dependencies } = input;
  const dataTypes = dataTypesOf(kinds);
  const read = referentsOf(observed);
  const types = [
    ...dataTypes,
    ...kinds.flatMap(({ resource, backups }) => (backups ? [resource, ...backups.types] : [])),
  ];
  const isRead = (key: ObjectKey): boolean =>
    types.some(
      (type) => typeId(type) === typeId(key) && read.find(type, key.namespace, key.name).state === 'found',
    );
  // Skip objects that were read despite unknown variables, because the backup rules handle those.
  const hidden = input.unresolved.filter(({ object }) => !(object && isRead(object))).map(inspectUnrendered);
  const charts = [...hidden, ...(dependencies?.unresolved ?? []).map(inspectUnrendered)];
  const mounted = hidden.flatMap((one) => one.claims.map(([, key]) => undeclared(key, hidden, placeOf(one))));
  // A claim inside an unrendered chart may be known only from its backup, so expect it even if the backup is removed.
  const expected = (base?.rows ?? [])
    .filter(({ mentionedBy, backups }) => mentionedBy && backups.length > 0)
    .map(({ key }) => undeclared(key, hidden, undefined))
    .filter(({ mentionedBy }) => mentionedBy?.length);
  const declared = declaredDataStores(observed, databaseKindsOf(kinds));
  const known = new Set([
    ...declared.flatMap(({ claims }) => claims).map((object) => keyId(keyOf(object))),
    ...dataTypes.flatMap((type) => objectsOf(observed, type)).map(({ object }) => keyId(keyOf(object))),
  ]);
  const data = withData(declared, [...mounted, ...expected]);
  const inventory = inventoryOf({
    observed,
    data,
    isLive,
    dataTypes,
    charts,
    dependencies: dependencies?.objects ?? [],
  });
  const resolved = resolveSchedules(kinds, observed, inventory);
  const { possible, missing } = absentSources(resolved, data, hidden, known, input);
  const missingIds = new Set(missing.map(({ source }) => keyId(source)));
  const complete = resolved.map((one) => ({
    ...one,
    references: withSources(one, known, missingIds, inventory),
  }));
  const judge = referenceJudge(
    complete.flatMap(({ references }) => references),
    { inventory, hidden: charts, base },
  );
  const judged = complete.map((one) => withCaveats({ ...one, references: one.references.map(judge) }));
  return {
    schedules: judged.map(({ schedule }) => schedule),
    links: judged.flatMap(({ links }) => links),
    missingSources: missing,
    data: withData(data, possible),
    hidden,
    known,
    inventory,
  };
}
