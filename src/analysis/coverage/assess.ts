import {
  type BackupCaveat,
  CLAIM,
  isUncertain,
  keyIn,
  missingObjectCaveat,
} from '#core/kind/backup-rules.ts';
import { referentsOf } from '#core/model/referents.ts';
import { toUnresolved } from '#core/model/unresolved.ts';
import { textMember } from '#core/object/canonical.ts';
import { compareKeys, keyId, keyOf } from '#core/object/key.ts';
import type { KubeObject, ObjectKey } from '#core/object/object.ts';
import { itemsAt, memberAt } from '#core/object/value-at.ts';
import { backupSettings, CRON_JOB } from './annotations.ts';
import {
  type Coverage,
  type CoverageReason,
  type CoverageRow,
  isCertainBackup,
  worstCoverageFirst,
} from './coverage.ts';
import { type DataStore, fromTemplate, isScratchClaim } from './data.ts';
import { type Assessment, assessDataStore } from './judge.ts';
import { unknownBackupFinder, whyUnread } from './links.ts';
import { type GapMeter, longestGapFinder } from './longest-gap.ts';
import { placeOf, type ReferenceInput, type ResolvedBackups, resolveBackups } from './resolve-backups.ts';
import { type BackupLink, backupLinkEvaluator, type EvaluatedSchedules } from './schedules.ts';
import { evidentlyCreates, mayCreate, type UnrenderedInput } from './unrendered.ts';

export interface CoverageInput extends ReferenceInput, EvaluatedSchedules {
  /** Selects the claims and databases to report. Default: all. */
  readonly isSelected?: (object: KubeObject) => boolean;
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
  { isDatabase, mentionedBy }: DataStore,
  { metadata, status }: KubeObject,
  link: BackupLink,
  isLive: boolean,
): string | undefined {
  if (isDatabase) return 'it copies only volumes of the database';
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
  { links, hidden, known, inventory }: ResolvedBackups,
  gapOf: GapMeter,
): (data: DataStore) => readonly CoverageRow[] {
  const { kinds, observed, isLive, now } = input;
  const bySource = Map.groupBy(links, ({ key }) => keyId(key));
  const linksTo = (object: KubeObject): readonly BackupLink[] => bySource.get(keyId(keyOf(object))) ?? [];
  const blindSpotOf = unknownBackupFinder(kinds, observed, hidden, links);
  const readBackup = backupLinkEvaluator(input, gapOf);
  const scheduleIds = new Set(input.schedules.map(({ key }) => keyId(key)));
  const chartMounts = Map.groupBy(
    hidden.flatMap(({ name, claims }) => claims.map(([label, key]) => ({ id: `${name} ${label}`, key }))),
    ({ key }) => keyId(key),
  );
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
      (same) => same.find(isCertainBackup) ?? same.find(({ obstacle }) => !obstacle) ?? same.slice(0, 1),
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
    const { owner, claims, isDatabase: _isDatabase, ...identity } = data;
    const worst = worstOf(
      owner && data.volume === undefined
        ? [assess(data, owner, claims)]
        : claims.map((claim) => assess(data, claim, [claim])),
    );
    const mounts = claims.flatMap((claim) => [
      ...inventory
        .mountsOf(claim)
        .filter(({ state }) => state !== 'job')
        .flatMap(({ pod, volume, path = volume }) =>
          [volume, path].map((one) => `${pod.metadata.name} ${one}`),
        ),
      ...(chartMounts.get(keyId(keyOf(claim))) ?? []).map(({ id }) => id),
    ]);
    return worst
      ? [{ ...identity, claims: claims.map(({ metadata }) => metadata.name), mounts, ...worst }]
      : [];
  };
}

/** Lists the claims and databases of one cluster, with their backups. */
export function assessCoverage(
  input: CoverageInput,
  gapOf: GapMeter = longestGapFinder(input.now),
): Coverage {
  const { isSelected = () => true, entries } = input;
  const backups = resolveBackups(input);
  const { schedules, missingSources, data, hidden } = backups;
  const selected = data.filter(({ owner, claims }) =>
    (owner ? [owner] : claims).some((one) => isSelected(one) && !isScratchClaim(one, input.kinds)),
  );
  const rows = [
    ...selected.flatMap(rowReader(input, backups, gapOf)),
    ...hidden.flatMap(storageRows).filter(({ key }) => isSelected(fromTemplate(key))),
  ];
  return {
    schedules: schedules.map((one) =>
      isSelected(one.object) && !entries.get(keyId(one.key))?.schedule.suspended
        ? one
        : { ...one, breakage: undefined },
    ),
    rows: worstCoverageFirst(rows.sort((a, b) => compareKeys(a.key, b.key))),
    missingSources: missingSources.filter(({ source }) => isSelected(fromTemplate(source))),
    unresolved: hidden.filter(({ deploys }) => deploys).map((one) => toUnresolved(one.input)),
  };
}
