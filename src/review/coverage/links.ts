import {
  type BackupReference,
  type BackupRules,
  type BackupSource,
  type Inventory,
  isChart,
  isUncertain,
  mayEqual,
} from '#core/kind/backup-rules.ts';
import type { BaseKind } from '#core/kind/kind.ts';
import { incompleteReason, listingOf, type Observed, objectsOf, typeId } from '#core/model/observed.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { KubeObject, ObjectKey, SourcedObject } from '#core/object/object.ts';
import { CLAIM, type ResourceType } from '#core/object/resource.ts';
import type { CoverageReason } from './coverage.ts';
import type { BackupLink } from './schedules.ts';
import { canDeployToNamespace, type UnrenderedInput } from './unrendered.ts';

/** A backup schedule with its sources and references, before the absent ones are judged. */
export interface ResolvedSchedule extends SourcedObject {
  readonly key: ObjectKey;
  readonly links: readonly BackupLink[];
  readonly references: readonly BackupReference[];
}

/** Returns the reason why the list of a type is incomplete, for one namespace or for all. */
export function whyUnread(observed: Observed, type: ResourceType, namespace?: string): string | undefined {
  const listing = listingOf(observed, type);
  if (listing.state === 'absent') return undefined;
  const reason =
    listing.state === 'unreadable'
      ? (listing.fault?.reason ?? listing.reason)
      : type.namespaced && namespace !== undefined
        ? incompleteReason(listing, namespace)
        : (listing.scope?.reason ?? [...(listing.incomplete?.values() ?? [])][0]);
  return reason && `${[type.plural, type.group].filter(Boolean).join('.')} could not be read: ${reason}`;
}

function unreadDetails({ backups }: BaseKind, observed: Observed, namespace: string): string | undefined {
  return backups?.types.map((type) => whyUnread(observed, type, namespace)).find(Boolean);
}

/** A cluster-wide backup operator watches schedules only in its own namespace. */
function misplacement(
  { backups }: BaseKind,
  { metadata }: KubeObject,
  { program }: Inventory,
): string | undefined {
  if (!backups?.isClusterWide || backups.operator === undefined) return undefined;
  const homes = program(backups.operator).map((one) =>
    isChart(one) ? one.destination : one.metadata.namespace,
  );
  return homes.length === 0 || homes.some((home) => !home || home === metadata.namespace)
    ? undefined
    : `${backups.operator} is installed in the namespace ${homes[0]}`;
}

/** Adds to each source the last success that included it, if the cluster has any record of the schedule's runs. */
function withInclusion(
  sources: readonly BackupSource[],
  { records }: BackupRules,
  schedule: KubeObject,
  inventory: Inventory,
): readonly BackupSource[] {
  if (records === undefined || !inventory.isLive) return sources;
  const newestFirst = inventory
    .list(records.type, schedule.metadata.namespace ?? '')
    .map((record) => records.read(record, schedule, inventory))
    .filter((record) => record !== undefined)
    .sort((a, b) => b.at - a.at);
  if (newestFirst.length === 0) return sources;
  return sources.map((source) => {
    const type = inventory.dataTypes.find((one) => typeId(one) === typeId(source.key));
    const data = type && inventory.find(type, source.key.namespace, source.key.name);
    return data && source.doubt === undefined
      ? { ...source, includedAt: newestFirst.find(({ includes }) => includes(data))?.at ?? null }
      : source;
  });
}

/** Finds the sources and references of every backup schedule. */
export function resolveSchedules(
  kinds: readonly BaseKind[],
  observed: Observed,
  inventory: Inventory,
): readonly ResolvedSchedule[] {
  return kinds.flatMap((kind) =>
    objectsOf(observed, kind.resource).flatMap((source) => {
      const { backups } = kind;
      if (backups === undefined) return [];
      const key = keyOf(source.object);
      const elsewhere = misplacement(kind, source.object, inventory);
      const references = backups.references(source.object, inventory);
      const sources = backups.sources(source.object, inventory, references);
      const links = withInclusion(sources, backups, source.object, inventory).map((one) => {
        const unread = unreadDetails(kind, observed, one.key.namespace);
        return {
          ...one,
          ...(elsewhere && { doubt: elsewhere, isUnlikely: true }),
          ...(unread && { obstacle: undefined, doubt: unread }),
          schedule: key,
          trigger: backups.trigger,
        };
      });
      return { ...source, key, links, references };
    }),
  );
}

/** Returns a function that explains why an object's backup may be missing from the input. */
export function unknownBackupFinder(
  kinds: readonly BaseKind[],
  observed: Observed,
  hidden: readonly UnrenderedInput[],
  links: readonly BackupLink[],
): (key: ObjectKey) => CoverageReason | undefined {
  const vague = links.filter(({ key, isNamed }) => isNamed && isUncertain([key.namespace, key.name]));
  const suspects = hidden.filter(({ backups }) => backups !== undefined);
  const unreadOf = (kind: BaseKind, namespace: string): string | undefined => {
    if (kind.backups === undefined) return undefined;
    const { isClusterWide } = kind.backups;
    const isUsed = objectsOf(observed, kind.resource).some(
      ({ object }) => isClusterWide || object.metadata.namespace === namespace,
    );
    return (
      whyUnread(observed, kind.resource, isClusterWide ? undefined : namespace) ??
      (isUsed ? unreadDetails(kind, observed, namespace) : undefined)
    );
  };
  const unread = new Map<string, string | undefined>();
  return (key) => {
    const { namespace, name } = key;
    const message = unread.getOrInsertComputed(namespace, () =>
      kinds.map((kind) => unreadOf(kind, namespace)).find(Boolean),
    );
    if (message !== undefined) return { reason: 'Unreadable', message };
    const link = vague.find((one) => mayEqual(one.key.namespace, namespace) && mayEqual(one.key.name, name));
    if (link)
      return {
        reason: 'NotRendered',
        message: `the source of ${keyText(link.schedule)} has an unknown variable`,
      };
    const suspect = suspects.find(
      (one) =>
        one.backups === 'cluster' ||
        (canDeployToNamespace(one, key) && (one.backups !== 'dump' || key.kind !== CLAIM.kind)),
    );
    return (
      suspect && {
        reason: 'NotRendered',
        message: `${suspect.name} was not rendered and may define a backup`,
      }
    );
  };
}
