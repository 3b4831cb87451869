/** The part of `diff` that finds a PostgreSQL server which can no longer start on its files, or no longer finds them. */

import { type PostgresServer, postgresServersIn } from '#backups/database/postgres-files.ts';
import { isNewerVersion } from '#backups/database/server-image.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import type { Manifest } from '#core/model/manifest.ts';
import { keyOf, keyText } from '#core/object/key.ts';
import type { Json, ObjectKey, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { DEPLOYMENT, isOfType, STATEFUL_SET } from '#core/object/resource.ts';
import { podsOf } from '#review/coverage/inventory.ts';

interface Server extends PostgresServer {
  readonly workload: SourcedObject;
}

interface Side {
  readonly objects: readonly SourcedObject[];
  /** A repository's ConfigMaps are only among these. */
  readonly manifests?: readonly Manifest[] | undefined;
}

const namespaceOf = ({ object }: SourcedObject): string => object.metadata.namespace || 'default';
const claimOf = ({ places: [place = ''] }: Server): string => place.split('/')[0] ?? '';

function serversOf(workload: SourcedObject, { objects, manifests = [] }: Side): readonly Server[] {
  const { object } = workload;
  if (!isOfType(object, DEPLOYMENT) && !isOfType(object, STATEFUL_SET)) return [];
  const configMap = (name: string): Json | undefined => {
    const isWanted = (key: ObjectKey): boolean =>
      key.kind === 'ConfigMap' && key.name === name && (key.namespace || 'default') === namespaceOf(workload);
    const found =
      manifests.find(({ key }) => isWanted(key))?.value ??
      objects.find((one) => isWanted(keyOf(one.object)))?.object;
    return found && ((found['data'] ?? {}) as Json);
  };
  // The replicas of a StatefulSet all have the same mistake.
  const [first] = podsOf(object);
  return first ? postgresServersIn(first.pod, configMap).map((server) => ({ ...server, workload })) : [];
}

const sharesFiles = (a: Server, b: Server): boolean => a.places.some((place) => b.places.includes(place));

/** Whether the server still depends on the old one's claim. A new claim is a deliberate new start. */
function succeeds(fresh: Server, old: Server): boolean {
  const isSameWorkload = fresh.workload.object.metadata.name === old.workload.object.metadata.name;
  if (!fresh.isEphemeral) return claimOf(fresh) === claimOf(old);
  const hasNewClaim = fresh.claims.some((claim) => !old.claims.includes(claim));
  return !hasNewClaim && (isSameWorkload || fresh.claims.includes(claimOf(old)));
}

function isUpgrade(old: Server, fresh: Server): boolean {
  const isDowngrade = old.version && fresh.version && isNewerVersion(old.version, fresh.version);
  return fresh.upgradesItself && old.version !== fresh.version && !isDowngrade;
}

/** Whether an upgrade brings the old files to another data directory. */
function upgradeMovesFiles(old: Server, fresh: Server): boolean {
  if (!isUpgrade(old, fresh) || fresh.isEphemeral) return false;
  return fresh.hasUpgradeScript || old.places.some((place) => fresh.formerPlaces.includes(place));
}

function moveText(old: Server, fresh: Server): string {
  const pathOf = ({ places: [place = ''] }: Server): string => place.slice(claimOf(old).length) || '/';
  return fresh.places.length === 0
    ? `out of the claim ${claimOf(old)}`
    : `within the claim ${claimOf(old)}, from ${pathOf(old)} to ${pathOf(fresh)}`;
}

function moveFix(old: Server, fresh: Server): string {
  if (!fresh.claims.includes(claimOf(old))) return `mount the claim ${claimOf(old)} again`;
  if (isUpgrade(old, fresh) && fresh.isEphemeral)
    return 'set PGDATA to the mounted directory with the old files; from version 18 on, you can instead mount that directory at /var/lib/postgresql';
  return 'keep the mountPath, subPath and PGDATA, or move the files in an init container';
}

function mistakeOf(old: Server, fresh: Server): Diagnostic | undefined {
  const { object, placeOf } = fresh.workload;
  const warning = (field: string, finding: Pick<Diagnostic, 'code' | 'what' | 'fix'>): Diagnostic =>
    omitUndefined({
      ...finding,
      severity: 'warning',
      object: keyOf(object),
      place: placeOf?.(['spec', 'template', 'spec', 'containers', fresh.index, field]),
      what: `${keyText(keyOf(object))} ${finding.what}`,
    });
  if (old.version && fresh.version && old.version !== fresh.version && !isUpgrade(old, fresh))
    return warning('image', {
      code: 'MajorUpgrade',
      what: `changes from PostgreSQL ${old.version} to ${fresh.version}, which cannot use the files in the claim ${claimOf(old)}`,
      fix: 'start the new version on a new claim, and restore a backup into it (docs/backups/postgresql.md#major-upgrades)',
    });
  const movesFiles = (fresh.moves !== '' && fresh.moves !== old.moves) || upgradeMovesFiles(old, fresh);
  if (sharesFiles(old, fresh) || old.doubt !== fresh.doubt || movesFiles) return undefined;
  return warning('volumeMounts', {
    code: 'MovedDataDirectory',
    what: `moves PostgreSQL's data directory ${moveText(old, fresh)}, so the server no longer finds its data`,
    fix: `${moveFix(old, fresh)} (docs/backups/postgresql.md#major-upgrades)`,
  });
}

/** Servers are paired by their files, because the workload can get another name or kind in the same change. */
export function postgresFileWarnings(base: Side, head: Side): readonly Diagnostic[] {
  const stored = base.objects.flatMap((one) => serversOf(one, base));
  return [...Map.groupBy(stored, ({ workload }) => namespaceOf(workload))].flatMap(([namespace, before]) => {
    const after = head.objects.flatMap((one) => (namespaceOf(one) === namespace ? serversOf(one, head) : []));
    const abandoned = before.filter(
      (old) => old.places.length > 0 && !after.some((one) => sharesFiles(old, one)),
    );
    return after.flatMap((fresh) => {
      const same = before.filter((old) => sharesFiles(old, fresh));
      if (same.some(({ version }) => version === fresh.version)) return [];
      const old = same[0] ?? abandoned.find((one) => succeeds(fresh, one));
      return (old && mistakeOf(old, fresh)) ?? [];
    });
  });
}
