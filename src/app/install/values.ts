/**
 * Applies `--slack`, `--bucket` and `--jobs-in` to the Helm values of a release, for `install` and `install --export`.
 * `nextValues` is the entry point. Helm applies `--set` and `--values` afterwards, on top of its result.
 *
 * `--jobs-in` changes three values:
 * - `handover`: the kinds whose schedules users may hand over to Minutehand.
 * - `config.namespaces`: the namespaces that the ticks watch. Empty means all.
 * - `workloadNamespaces`: the namespaces in which Minutehand may create Jobs. Empty means those in
 *   `config.namespaces`, and `*` means all watched ones.
 */

import { ALL_NAMESPACES } from '#app/session/load/installation.ts';
import { invalidOptions, rejected } from '#app/session/result.ts';
import { VERSION } from '#app/session/version.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json, JsonObject } from '#core/object/object.ts';
import { fieldAt, memberAt, objectAt, scalarTextsAt, textAt } from '#core/object/value-at.ts';
import type { GivenValues } from './given-values.ts';

export interface ValueFlags {
  readonly slackUrl: string | undefined;
  readonly bucket: string | undefined;
  readonly jobsIn: readonly string[];
  /** From `--set` and `--values`. */
  readonly given: GivenValues;
  /** The user's answer to whether alerts may quote logs (`health.podLogs`), if they were asked. */
  readonly podLogs?: boolean;
}

/**
 * Up to 0.10.0, the chart accepted a suspended release without an image or a stored program: a trial, whose user ran
 * the ticks on their own machine.
 */
export function isTrial(values: JsonObject): boolean {
  // `program.sha256` is set if `install` has stored Minutehand's code in ConfigMaps.
  const hasProgram = textAt(values, 'image', 'repository') || textAt(values, 'program', 'sha256');
  return memberAt(values, 'suspend') === true && !hasProgram;
}

/**
 * The values that a first installation starts from. They switch on the health checks, and leave the schedules of Kopiur
 * and etcd-operator to those operators, although the chart's default is to manage them.
 * @param hasForeignBackupApi a platform such as Cozystack provides the BackupClass CRD, so the chart must neither
 * install that CRD nor run the platform's Plans
 */
export function firstValues(hasForeignBackupApi: boolean): JsonObject {
  const config = { snapshotSchedule: 'observe', etcdDefragPolicy: 'observe' };
  const values = { health: { enabled: true }, config };
  if (!hasForeignBackupApi) return values;
  return { ...values, config: { ...config, backupPlan: 'observe' }, crds: { backupClass: false } };
}

/** Sets `members` in the mapping `group`, such as `bucket` in `backups`, and keeps its other members. */
function withMembers(values: JsonObject, group: string, members: JsonObject): JsonObject {
  return { ...values, [group]: { ...objectAt(values, group), ...members } };
}

function union(earlier: readonly string[], added: readonly string[]): Json {
  return [...new Set([...earlier, ...added])];
}

/**
 * Whether the release already creates Jobs. It does so for backups, for handed-over CronJobs, and if one of three modes
 * is `manage`: `cronJob` (runs CronJobs), `jobDriver` (runs backups and restores) or `managedJobs` (runs managed Jobs).
 */
function createsJobs(values: JsonObject): boolean {
  const modes = ['cronJob', 'jobDriver', 'managedJobs'].map((key) => textAt(values, 'config', key));
  const hasBackups = Boolean(textAt(values, 'backups', 'bucket') || textAt(values, 'backups', 'claim'));
  return hasBackups || modes.includes('manage') || scalarTextsAt(values, 'handover').includes('cronJob');
}

/** Any `install` over a trial turns it into a normal installation, by removing `suspend`. */
function withTrialEnded(values: JsonObject): JsonObject {
  if (!isTrial(values)) return values;
  const { suspend: _suspend, ...resumed } = values;
  if (scalarTextsAt(values, 'workloadNamespaces').length > 0) return resumed;
  // An empty list would permit Jobs in each namespace that the user watches later. Pin it to those of the trial.
  return { ...resumed, workloadNamespaces: scalarTextsAt(values, 'config', 'namespaces') };
}

/** Applies `--jobs-in`: accepts handovers of CronJobs, permits Jobs in the namespaces, and watches them. */
function withJobsIn(values: JsonObject, namespaces: readonly string[]): JsonObject {
  if (namespaces.length === 0) return values;
  let result: JsonObject = { ...values, handover: union(scalarTextsAt(values, 'handover'), ['cronJob']) };

  const permitted = scalarTextsAt(values, 'workloadNamespaces');
  const watched = scalarTextsAt(values, 'config', 'namespaces');
  // If Jobs already run in all watched namespaces, adding one name would stop them in the others.
  const followsWatched = permitted.length === 0 && watched.length > 0 && createsJobs(values);
  if (!followsWatched && !permitted.includes(ALL_NAMESPACES))
    result = { ...result, workloadNamespaces: union(permitted, namespaces) };

  // An empty list already watches these namespaces.
  if (watched.length > 0) result = withMembers(result, 'config', { namespaces: union(watched, namespaces) });
  return result;
}

/** Applies `--slack`. It replaces a sink of another type only if the user also sets `notifications.type`. */
function withSlack(values: JsonObject, { slackUrl: url, given }: ValueFlags): JsonObject {
  if (url === undefined) return values;
  const type = textAt(values, 'notifications', 'type') ?? 'slack';
  const hasSink = textAt(values, 'notifications', 'url') || textAt(values, 'notifications', 'existingSecret');
  const replacesOtherType = hasSink && type !== 'slack';
  if (replacesOtherType && !given.hasKey('notifications.type'))
    throw invalidOptions(
      `--slack would replace the sink of the type ${type}; to replace it, add --set notifications.type=slack, or list further sinks in notifications.sinks`,
    );
  return withMembers(values, 'notifications', { type: 'slack', url });
}

/** Removes the value at a path such as ['backups', 'bucket'], if it exists. */
function withoutValue(values: JsonObject, path: readonly string[]): JsonObject {
  const [key = '', ...innerPath] = path;
  const { [key]: child, ...siblings } = values;
  if (innerPath.length === 0) return siblings;
  if (!isObject(child)) return values;
  return { ...siblings, [key]: withoutValue(child, innerPath) };
}

/** Whether the user's flags or the earlier values set `health.podLogs`, also to false. */
export function setsPodLogs(earlier: JsonObject | undefined, given: GivenValues): boolean {
  return given.hasKey('health.podLogs') || typeof fieldAt(earlier, 'health', 'podLogs') === 'boolean';
}

/**
 * Returns the earlier values with the flags applied. The removals of `--set KEY=null` come after `--jobs-in`, and can
 * undo it.
 */
export function nextValues(earlier: JsonObject, flags: ValueFlags): JsonObject {
  const { bucket, jobsIn, given, podLogs } = flags;
  let values = withTrialEnded(earlier);
  values = withJobsIn(values, jobsIn);
  for (const path of given.removals) values = withoutValue(values, path);
  values = withSlack(values, flags);
  if (podLogs !== undefined) values = withMembers(values, 'health', { podLogs });
  if (bucket !== undefined) values = withMembers(values, 'backups', { bucket });
  return values;
}

/**
 * An upgrade of a release with the user's own image must name the new image. By default the tag follows the chart's
 * version, so ticks would pull one that was never pushed. A pinned tag or digest would keep the old program under the
 * new configuration.
 */
export function assertImageIsChosen(earlier: JsonObject, earlierVersion: string, flags: ValueFlags): void {
  const repository = textAt(earlier, 'image', 'repository');
  if (!repository || earlierVersion === VERSION) return;
  if (['image.repository', 'image.tag', 'image.digest'].some(flags.given.hasKey)) return;
  throw rejected(
    `nothing was changed: the release runs your image ${repository}, which needs the version ${VERSION}; ` +
      `build and push it, and add --set ${imageSetting(earlier, repository)}, or add --set image.repository= to run without your own image`,
  );
}

/** The `--set` to suggest. It names the new image in the same way as the release names the old one. */
function imageSetting(earlier: JsonObject, repository: string): string {
  if (textAt(earlier, 'image', 'digest')) return 'image.digest=DIGEST';
  return textAt(earlier, 'image', 'tag') ? `image.tag=${VERSION}` : `image.repository=${repository}`;
}
