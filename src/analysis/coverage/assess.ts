import {
  type BackupCaveat,
  CLAIM,
  DATA_TYPES,
  DATABASE,
  isUncertain,
  keyIn,
  type ManifestLookup,
  missingObjectCaveat,
} from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { referentsOf } from '#core/model/referents.ts';
import { toUnresolved, type UnresolvedInput } from '#core/model/unresolved.ts';
import { textMember } from '#core/object/canonical.ts';
import { compareKeys, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { memberAt } from '#core/object/value-at.ts';
import { backupSettings, CRON_JOB } from './annotations.ts';
import {
  type Coverage,
  type CoverageReason,
  type CoverageRow,
  isCertainBackup,
  type MissingSource,
  worstCoverageFirst,
} from './coverage.ts';
import { type DataStore, declaredDataStores, fromTemplate, itemsAt } from './data.ts';
import { manifestLookupOf } from './declared.ts';
import { inventoryOf, WORKLOAD_TYPES } from './inventory.ts';
import { type Assessment, assessDataStore } from './judge.ts';
import { backupLinksOf, type LocatedBackupLink, unknownBackupFinder, whyUnread } from './links.ts';
import { type GapMeter, longestGapFinder } from './longest-gap.ts';
import { type BackupLink, backupLinkEvaluator, type EvaluatedSchedules } from './schedules.ts';
import {
  canDeployToNamespace,
  evidentlyCreates,
  inspectUnrendered,
  mayCreate,
  type UnrenderedInput,
} from './unrendered.ts';

export interface CoverageInput extends EvaluatedSchedules {
  readonly kinds: readonly BaseKind[];
  /** The data, the backup schedules and the types that their rules read. */
  readonly observed: Observed;
  readonly unresolved: readonly UnresolvedInput[];
  readonly isLive: boolean;
  /** Undeclared claims and databases that get a row anyway if an unrendered input mentions them. */
  readonly expected?: readonly ObjectKey[];
  /**
   * The `keyId`s of the data in the base of a diff. If the head lacks one, it counts as missing unless a chart
   * evidently creates it.
   */
  readonly wasDeclared?: ReadonlySet<string>;
  /** Selects the claims and databases to report. Default: all. */
  readonly isSelected?: (object: KubeObject) => boolean;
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

function placeOf({ input: { file, line } }: UnrenderedInput): DataStore['place'] {
  return { file, line, column: 1 };
}

/** Appends the items of `more` that are not in `data` yet. */
function withData(data: readonly DataStore[], more: readonly DataStore[]): readonly DataStore[] {
  const ids = new Set(data.flatMap(({ key, claims }) => [key, ...claims.map(keyOf)]).map(keyId));
  return [...data, ...more.filter(({ key }) => !ids.has(keyId(key)) && ids.add(keyId(key)))];
}

function storageRows(hidden: UnrenderedInput): readonly CoverageRow[] {
  const { object: key, id } = hidden.input;
  if (key === undefined) return [];
  return hidden.storage.map((volume) => ({
    key,
    volume,
    place: placeOf(hidden),
    claims: [],
    mentionedBy: [id],
    state: 'unknown',
    reason: 'NotRendered',
    message: 'the values of an unrendered chart request storage',
    backups: [],
  }));
}

function whyUnknown({ mentionedBy, key }: DataStore, { metadata }: KubeObject): CoverageReason | undefined {
  if (isUncertain([key.namespace, key.name, metadata.name]))
    return { reason: 'NotRendered', message: 'its name has an unknown variable' };
  return (
    mentionedBy && {
      reason: 'NotRendered',
      message: 'it is not in the manifests; an unrendered input may use or create it',
    }
  );
}

/** Why a backup that selects this claim may not protect it. */
function claimDoubt(
  { key, mentionedBy }: DataStore,
  { metadata, status }: KubeObject,
  link: BackupLink,
  isLive: boolean,
): string | undefined {
  if (key.kind === DATABASE.kind) return 'it copies only volumes of the database';
  if (isLive && textMember(status, 'phase') !== 'Bound') return 'the claim is not bound';
  const isVague = mentionedBy !== undefined || isUncertain(metadata.labels);
  return isVague && !link.isNamed ? 'the labels of the claim are not known' : undefined;
}

/** Returns the worst assessment, because a claim template is only as well protected as its least protected claim. */
function worstOf(assessments: readonly Assessment[]): Assessment | undefined {
  const relevant = assessments.filter(({ state }) => state !== 'exempt');
  const slowestFirst = relevant.toSorted(
    (a, b) => (b.gapSeconds ?? 0) - (a.gapSeconds ?? 0) || (a.lastSuccess ?? 0) - (b.lastSuccess ?? 0),
  );
  return worstCoverageFirst(slowestFirst)[0] ?? assessments[0];
}

function rowReader(
  input: CoverageInput,
  links: readonly BackupLink[],
  hidden: readonly UnrenderedInput[],
  known: ReadonlySet<string>,
  gapOf: GapMeter,
): (data: DataStore) => readonly CoverageRow[] {
  const { kinds, observed, isLive, now } = input;
  const bySource = Map.groupBy(links, ({ key }) => keyId(key));
  const linksTo = (object: KubeObject): readonly BackupLink[] => bySource.get(keyId(keyOf(object))) ?? [];
  const blindSpotOf = unknownBackupFinder(kinds, observed, hidden, links);
  const readBackup = backupLinkEvaluator(input, gapOf);
  const scheduleIds = new Set(input.schedules.map(({ key }) => keyId(key)));
  // A dump CronJob cannot run if a claim that it mounts is missing.
  const mountReservation = ({ metadata, spec }: KubeObject): BackupCaveat => {
    const absent = itemsAt(spec, 'jobTemplate', 'spec', 'template', 'spec', 'volumes')
      .flatMap((volume) => textMember(memberAt(volume, 'persistentVolumeClaim'), 'claimName') ?? [])
      .map((name) => keyIn(CLAIM, metadata.namespace, name))
      .find((key) => !known.has(keyId(key)) && !hidden.some((one) => evidentlyCreates(one, key)));
    return absent ? missingObjectCaveat(`its claim ${absent.name}`, input) : {};
  };
  const dumpOf = (schedule: ObjectKey, key: ObjectKey): BackupLink => {
    const found = referentsOf(observed).find(CRON_JOB, schedule.namespace, schedule.name);
    if (found.state === 'found') return { key, schedule, ...mountReservation(found.object) };
    if (scheduleIds.has(keyId(schedule))) return { key, schedule };
    const absent = isLive ? 'it does not exist' : 'it is not in the manifests';
    const creator = hidden.find((one) => mayCreate(one, schedule));
    const doubt =
      whyUnread(observed, CRON_JOB, schedule.namespace) ??
      (creator && `${absent}, unless ${creator.name} creates it`);
    return doubt ? { key, schedule, doubt } : { key, schedule, obstacle: absent };
  };
  const assess = (data: DataStore, subject: KubeObject, claims: readonly KubeObject[]): Assessment => {
    const { key, owner } = data;
    const settings = backupSettings(subject, owner);
    const whole = key.kind === CLAIM.kind ? [] : [...(bySource.get(keyId(key)) ?? [])];
    if (settings.cronJob) whole.push(dumpOf(settings.cronJob, key));
    const all = [
      ...whole.map((link) => readBackup(link, owner ?? subject)),
      ...claims.flatMap((claim) =>
        linksTo(claim).map((link) =>
          readBackup({ ...link, doubt: link.doubt ?? claimDoubt(data, claim, link, isLive) }, claim),
        ),
      ),
    ];
    const backups = [...Map.groupBy(all, ({ schedule }) => keyId(schedule)).values()].flatMap(
      (same) => same.find(isCertainBackup) ?? same.slice(0, 1),
    );
    const evidence = {
      backups,
      settings,
      unknownData: whyUnknown(data, subject),
      unknownBackups: blindSpotOf(keyOf(subject)),
    };
    return assessDataStore(evidence, gapOf, now);
  };
  return (data) => {
    const { owner, claims, ...identity } = data;
    const worst = worstOf(
      owner && data.volume === undefined
        ? [assess(data, owner, claims)]
        : claims.map((claim) => assess(data, claim, [claim])),
    );
    return worst ? [{ ...identity, claims: claims.map(({ metadata }) => metadata.name), ...worst }] : [];
  };
}

/** Splits the backup sources that were not found into those that a chart may create and those that are missing. */
function absentSources(
  links: readonly LocatedBackupLink[],
  data: readonly DataStore[],
  hidden: readonly UnrenderedInput[],
  known: ReadonlySet<string>,
  { observed, wasDeclared }: CoverageInput,
): { readonly possible: readonly DataStore[]; readonly missing: readonly MissingSource[] } {
  const vague = data.filter(({ key }) => isUncertain([key.namespace, key.name]));
  const possible: DataStore[] = [];
  const missing: MissingSource[] = [];
  for (const { key, isNamed, schedule, place } of links) {
    if (!isNamed || known.has(keyId(key))) continue;
    const type = DATA_TYPES.find((one) => typeId(one) === typeId(key));
    if (type && whyUnread(observed, type, key.namespace)) continue;
    const mayExist =
      isUncertain([key.namespace, key.name]) ||
      (wasDeclared?.has(keyId(key))
        ? hidden.some((one) => evidentlyCreates(one, key))
        : vague.some((one) => one.key.namespace === key.namespace || isUncertain(one.key.namespace)) ||
          hidden.some((one) => mayCreate(one, key)));
    if (!mayExist) missing.push({ schedule, source: key, place: place() });
    else if (type) possible.push(undeclared(key, hidden, place()));
  }
  return { possible, missing };
}

/** Lists the claims and databases of one cluster, with their backups. */
export function assessCoverage(
  input: CoverageInput,
  gapOf: GapMeter = longestGapFinder(input.now),
): Coverage {
  const { kinds, observed, isLive, isSelected = () => true } = input;
  const read = referentsOf(observed);
  const isRead = (key: ObjectKey): boolean =>
    [
      ...DATA_TYPES,
      ...kinds.flatMap(({ resource, backups }) => (backups ? [resource, ...backups.types] : [])),
    ].some(
      (type) => typeId(type) === typeId(key) && read.find(type, key.namespace, key.name).state === 'found',
    );
  // Skip objects that were read despite unknown variables, because the backup rules handle those.
  const hidden = input.unresolved.filter(({ object }) => !(object && isRead(object))).map(inspectUnrendered);
  const mounted = hidden.flatMap((one) => one.claims.map((key) => undeclared(key, hidden, placeOf(one))));
  const expected = (input.expected ?? [])
    .map((key) => undeclared(key, hidden, undefined))
    .filter(({ mentionedBy }) => mentionedBy?.length);
  const declared = declaredDataStores(observed);
  const known = new Set([
    ...declared.flatMap(({ claims }) => claims).map((object) => keyId(keyOf(object))),
    ...DATA_TYPES.flatMap((type) => objectsOf(observed, type)).map(({ object }) => keyId(keyOf(object))),
  ]);
  const data = withData(declared, [...mounted, ...expected]);
  const workloads = WORKLOAD_TYPES.flatMap((type) => objectsOf(observed, type));
  let installed: ManifestLookup | undefined;
  const links = backupLinksOf(kinds, observed, inventoryOf(observed, data, isLive), () => {
    installed ??= manifestLookupOf({ objects: workloads, unresolved: input.unresolved });
    return installed;
  });
  const { possible, missing } = absentSources(links, data, hidden, known, input);
  const selected = withData(data, possible).filter(({ owner, claims }) =>
    (owner ? [owner] : claims).some(isSelected),
  );
  const rows = [
    ...selected.flatMap(rowReader(input, links, hidden, known, gapOf)),
    ...hidden.flatMap(storageRows).filter(({ key }) => isSelected(fromTemplate(key))),
  ];
  return {
    rows: worstCoverageFirst(rows.sort((a, b) => compareKeys(a.key, b.key))),
    missingSources: missing.filter(({ source }) => isSelected(fromTemplate(source))),
    unresolved: hidden.filter(({ deploys }) => deploys).map((one) => toUnresolved(one.input)),
  };
}
