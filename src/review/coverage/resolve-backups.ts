import {
  type BackupReference,
  databaseKindsOf,
  dataTypesOf,
  type Inventory,
} from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, SourcedObject } from '#core/object/object.ts';
import { absentSources, placeOf, undeclaredData } from './absent-sources.ts';
import { type BackupSchedule, type Coverage, isCertainBackup } from './coverage.ts';
import { type DataStore, declaredDataStores } from './data.ts';
import { inventoryOf } from './inventory.ts';
import { referenceJudge } from './judge-references.ts';
import { type ResolvedSchedule, resolveSchedules } from './links.ts';
import type { BackupLink } from './schedules.ts';
import { inspectUnrendered, type UnrenderedInput } from './unrendered.ts';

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

/** Appends the items of `more` that are not in `data` yet. */
function withData(data: readonly DataStore[], more: readonly DataStore[]): readonly DataStore[] {
  const keys = data.flatMap(({ key, claims }) => [key, ...claims.map(keyOf)]);
  const seen = new Set(keys.map(keyId));
  const all = [...data];
  for (const store of more) {
    const id = keyId(store.key);
    if (seen.has(id)) continue;
    seen.add(id);
    all.push(store);
  }
  return all;
}

type StateOfSource = (id: string) => BackupReference['state'];

const keysByList = new WeakMap<readonly KubeObject[], readonly ObjectKey[]>();

/** The references that share a list also share its index. */
function sharedKeys(objects: readonly KubeObject[]): readonly ObjectKey[] {
  return keysByList.getOrInsertComputed(objects, () => objects.map(keyOf));
}

/** Returns the references of a schedule, with one for each source that it names. */
function withSources(
  { key: schedule, links, references }: ResolvedSchedule,
  stateOf: StateOfSource,
  { declared }: Inventory,
): readonly BackupReference[] {
  const sourceReference = (key: ObjectKey): BackupReference => {
    const id = keyId(key);
    const state = stateOf(id);
    const { via = [schedule], path = [] } = references.find((one) => one.id === id) ?? {};
    const others = state === 'absent' ? sharedKeys(declared(key) ?? []) : [];
    const what = `its ${key.kind} ${key.name}`;
    return { role: 'source', id, what, key, state, via, path, absence: 'evidence', others };
  };
  const own = references.filter(({ role }) => role !== 'source');
  const ownIds = new Set(own.map(({ id }) => id));
  const named = links.filter(({ key, isNamed }) => isNamed && !ownIds.has(keyId(key)));
  return [...named.map(({ key }) => sourceReference(key)), ...own];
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

/** Leaves out the objects that were read despite unknown variables, because the backup rules handle those. */
function hiddenInputs({ kinds, observed, unresolved }: ReferenceInput): readonly UnrenderedInput[] {
  const referents = referentsOf(observed);
  const backupTypes = kinds.flatMap(({ resource, backups }) => (backups ? [resource, ...backups.types] : []));
  const types = [...dataTypesOf(kinds), ...backupTypes];
  const isRead = (key: ObjectKey): boolean => {
    const matching = types.filter((type) => typeId(type) === typeId(key));
    return matching.some((type) => referents.find(type, key.namespace, key.name).state === 'found');
  };
  const unread = unresolved.filter(({ object }) => object === undefined || !isRead(object));
  return unread.map(inspectUnrendered);
}

/** The claims that the values of unrendered charts mount. */
function mountedData(hidden: readonly UnrenderedInput[]): readonly DataStore[] {
  return hidden.flatMap((one) => one.claims.map(([, key]) => undeclaredData(key, hidden, placeOf(one))));
}

/** A claim inside an unrendered chart may be known only from its backup, so expect it even if the backup is removed. */
function expectedData(base: Coverage | undefined, hidden: readonly UnrenderedInput[]): readonly DataStore[] {
  const rows = base?.rows.filter(({ mentionedBy, backups }) => mentionedBy && backups.length > 0) ?? [];
  const stores = rows.map(({ key }) => undeclaredData(key, hidden, undefined));
  return stores.filter(({ mentionedBy = [] }) => mentionedBy.length > 0);
}

function declaredIds(
  { kinds, observed }: ReferenceInput,
  declared: readonly DataStore[],
): ReadonlySet<string> {
  const claims = declared.flatMap((store) => store.claims);
  const listed = dataTypesOf(kinds).flatMap((type) => objectsOf(observed, type));
  const objects = [...claims, ...listed.map(({ object }) => object)];
  return new Set(objects.map((object) => keyId(keyOf(object))));
}

/** Resolves the sources and references of the backup schedules of one cluster. It evaluates no cron expression. */
export function resolveBackups(input: ReferenceInput): ResolvedBackups {
  const { kinds, observed, isLive, base, dependencies } = input;

  // Collect the data, and what the rules of a backup may look up.
  const hidden = hiddenInputs(input);
  const charts = [...hidden, ...(dependencies?.unresolved ?? []).map(inspectUnrendered)];
  const declared = declaredDataStores(observed, databaseKindsOf(kinds));
  const known = declaredIds(input, declared);
  const data = withData(declared, [...mountedData(hidden), ...expectedData(base, hidden)]);
  const inventory = inventoryOf({
    observed,
    data,
    isLive,
    dataTypes: dataTypesOf(kinds),
    charts,
    dependencies: dependencies?.objects ?? [],
  });

  // Link each schedule to its sources.
  const resolved = resolveSchedules(kinds, observed, inventory);
  const { possible, missing } = absentSources(resolved, { kinds, observed, base, data, hidden, known });
  const missingIds = new Set(missing.map(({ source }) => keyId(source)));
  const stateOf: StateOfSource = (id) => {
    if (known.has(id)) return 'found';
    return missingIds.has(id) ? 'absent' : 'unknown';
  };
  const complete = resolved.map((one) => ({ ...one, references: withSources(one, stateOf, inventory) }));

  // Decide which absent references are mistakes, and what they mean for each link.
  const references = complete.flatMap((one) => one.references);
  const judge = referenceJudge(references, { inventory, hidden: charts, base });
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
