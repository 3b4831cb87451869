/** Reads the release that an installation replaces, and rejects those that it must not touch. */

import { CONFIG_MAP } from '#app/load/installation.ts';
import type { OpenedStore } from '#app/ports.ts';
import { rejected } from '#app/result.ts';
import { VERSION } from '#app/version.ts';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import { asObject, itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import { readIfExists } from './cluster.ts';
import { type Helm, helmError, RELEASE } from './helm.ts';

export interface Revision {
  readonly number: number;
  readonly status: string;
  readonly version: string;
}

export interface Release extends Revision {
  /** The values that the user has set. */
  readonly values: JsonObject;
  readonly manifest: string;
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
  }));
}

export async function readValues(helm: Helm, { number }: Revision): Promise<JsonObject> {
  const output = await helm.read(['get', 'values', RELEASE, `--revision=${number}`, '--output=json']);
  return asObject(JSON.parse(output) as Json);
}

/**
 * Finds the revision whose values count, which is not the latest after a failed upgrade. A failed rollback leaves
 * only superseded ones, and a failed first installation leaves only itself.
 */
export function workingRevision(revisions: readonly Revision[]): Revision | undefined {
  const latest = revisions.at(-1);
  if (latest?.status === 'uninstalled') return undefined;
  return revisions.findLast(({ status }) => status === 'deployed' || status === 'superseded') ?? latest;
}

/** Returns the command that ends a failed or interrupted change. */
export function undoCommand(helm: Helm, earlier: Revision | undefined): string {
  const hasWorked = earlier !== undefined && !['failed', 'pending-install'].includes(earlier.status);
  return hasWorked ? helm.suggest('rollback', earlier.number) : helm.suggest('uninstall');
}

function assertIsNotChanging(helm: Helm, revisions: readonly Revision[]): void {
  const latest = revisions.at(-1);
  if (latest?.status === 'uninstalling') {
    const keep = helm.suggest('rollback', latest.number);
    throw rejected(`an uninstall of the release was stopped; finish it, or keep the release with ${keep}`);
  }
  if (latest?.status.startsWith('pending-')) {
    const undo = undoCommand(helm, workingRevision(revisions));
    throw rejected(`Helm is changing the release, or was interrupted; wait for it, or run ${undo}`);
  }
}

function assertIsOurs({ metadata: { labels = {}, annotations = {} } }: KubeObject): void {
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

function assertIsNoDowngrade({ version }: Revision): void {
  if (version.localeCompare(VERSION, 'en', { numeric: true }) <= 0) return;
  throw rejected(
    `the cluster has Minutehand ${version}, but this command is ${VERSION}; update the command, or go back with helm rollback`,
  );
}

/** Undefined for a first installation. */
export async function readRelease(helm: Helm, store: OpenedStore): Promise<Release | undefined> {
  const configMap = await readIfExists(store, CONFIG_MAP, RELEASE);
  if (configMap) assertIsOurs(configMap);
  const revisions = await readRevisions(helm);
  assertIsNotChanging(helm, revisions);
  const revision = workingRevision(revisions);
  if (revision === undefined) return undefined;
  assertIsNoDowngrade(revision);
  const [values, manifest] = await Promise.all([
    readValues(helm, revision),
    helm.read(['get', 'manifest', RELEASE, `--revision=${revision.number}`]),
  ]);
  return { ...revision, values, manifest };
}
