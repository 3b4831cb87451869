/**
 * Reads the installed Helm release that `minutehand install` upgrades. It rejects an installation that another tool
 * manages, such as Flux, and one that is newer than this command.
 */

import { CONFIG_MAP, installerOf } from '#app/session/load/installation.ts';
import type { OpenedStore } from '#app/session/ports.ts';
import { rejected } from '#app/session/result.ts';
import { VERSION } from '#app/session/version.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { asObject, itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import { readIfExists } from './cluster.ts';
import { type Helm, helmError, RELEASE } from './helm.ts';

/**
 * The descriptions of revisions that never worked, such as: Upgrade "minutehand" failed. The status is not enough,
 * because Helm marks a failed revision as superseded if a rollback from it fails.
 */
const NEVER_DEPLOYED = /^(\w+ "[^"]*" failed|Preparing upgrade|Initial install underway)/;

export interface Revision {
  readonly number: number;
  /** Helm's status, such as deployed, superseded, failed or pending-upgrade. */
  readonly status: string;
  /** Minutehand's version. */
  readonly version: string;
  readonly description: string;
}

/** The revision that an upgrade builds on, as `workingRevision` chooses it. */
export interface Release extends Revision {
  /** The values that the user has set. */
  readonly values: JsonObject;
  readonly manifest: string;
  /** The newest revision when the command started. It differs from this one after a failed or interrupted change. */
  readonly latestAtStart: Revision;
}

/** Oldest first. Empty without a release. */
export async function readRevisions(helm: Helm): Promise<readonly Revision[]> {
  const result = await helm.attempt(['history', RELEASE, '--output=json']);
  if (!result.ok && result.problem.includes('release: not found')) return [];
  if (!result.ok) throw helmError('Unavailable', 'the Helm release cannot be read', result.problem);
  return itemsAt(JSON.parse(result.output) as Json).map((item) => ({
    number: Number(memberAt(item, 'revision')),
    status: textAt(item, 'status') ?? '',
    version: textAt(item, 'app_version') ?? '',
    description: textAt(item, 'description') ?? '',
  }));
}

export async function readValues(helm: Helm, { number }: Revision): Promise<JsonObject> {
  const output = await helm.read(['get', 'values', RELEASE, `--revision=${number}`, '--output=json']);
  return asObject(JSON.parse(output) as Json);
}

export function readManifestText(helm: Helm, { number }: Revision): Promise<string> {
  return helm.read(['get', 'manifest', RELEASE, `--revision=${number}`]);
}

/** Whether Helm has once deployed the revision with success. It may since have been replaced, or be under removal. */
export function hasWorked({ status, description }: Revision): boolean {
  return ['deployed', 'superseded', 'uninstalling'].includes(status) && !NEVER_DEPLOYED.test(description);
}

/** Whether a Helm operation is in progress or was interrupted. Helm rejects upgrades in that state. */
export function isChanging({ status }: Revision): boolean {
  return status === 'uninstalling' || status.startsWith('pending-');
}

/**
 * Finds the revision whose values an upgrade keeps: the deployed one, and never a failed upgrade. After a failed
 * rollback none is deployed, so the last that has worked counts. If none has, the failed first installation does.
 */
export function workingRevision(revisions: readonly Revision[]): Revision | undefined {
  if (revisions.at(-1)?.status === 'uninstalled') return undefined;
  const deployed = revisions.findLast(({ status }) => status === 'deployed');
  return deployed ?? revisions.findLast(hasWorked) ?? revisions[0];
}

/** Throws unless the ticks' ConfigMap belongs to the Helm release minutehand, and no other tool manages that. */
function assertIsOurs(configMap: KubeObject): void {
  const { labels = {}, annotations = {} } = configMap.metadata;
  if (installerOf(configMap) === 'export')
    throw rejected(
      'this installation is an export; edit its values.yaml, run minutehand install --export DIR, and apply the result',
    );
  if ('helm.toolkit.fluxcd.io/name' in labels)
    throw rejected('Flux manages this release; change its values in Git');
  const owner = annotations['meta.helm.sh/release-name'];
  if (owner === RELEASE) return;
  throw rejected(
    owner === undefined
      ? `the namespace ${RELEASE} has an installation that is no Helm release, such as one of Argo CD or kustomize; change it in the way that it was made`
      : `the namespace ${RELEASE} has the Helm release ${owner}; change it with helm upgrade`,
  );
}

/**
 * Compares the numbers of the versions, so 0.10.0 is newer than 0.9.0. Unlike in SemVer, a prerelease like 1.0.0-rc.1
 * would count as newer than 1.0.0. Minutehand has no prereleases.
 */
export function isNewerVersion(version: string, than: string): boolean {
  return version.localeCompare(than, 'en', { numeric: true }) > 0;
}

function assertIsNoDowngrade({ version }: Revision): void {
  if (!isNewerVersion(version, VERSION)) return;
  throw rejected(
    `the cluster has Minutehand ${version}, but this command is ${VERSION}; update the command, or go back with helm rollback`,
  );
}

/** Undefined for a first installation. */
export async function readRelease(helm: Helm, store: OpenedStore): Promise<Release | undefined> {
  const configMap = await readIfExists(store, CONFIG_MAP, RELEASE);
  if (configMap) assertIsOurs(configMap);
  const revisions = await readRevisions(helm);
  const latest = revisions.at(-1);
  const revision = workingRevision(revisions);
  if (revision === undefined || latest === undefined) return undefined;
  assertIsNoDowngrade(revision);
  const [values, manifest] = await Promise.all([
    readValues(helm, revision),
    readManifestText(helm, revision),
  ]);
  return { ...revision, values, manifest, latestAtStart: latest };
}
