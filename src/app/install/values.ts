/** Applies `--slack`, `--bucket` and `--jobs-in` to the Helm values of the release. */

import { invalidOptions, rejected } from '#app/result.ts';
import { VERSION } from '#app/version.ts';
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
  /** The answer to the question about `health.podLogs`, if it was asked. */
  readonly podLogs?: boolean;
}

/**
 * A trial is a suspended release without an image or a stored program, whose user runs the ticks on their own machine.
 */
export function isTrial(values: JsonObject): boolean {
  const hasProgram = textAt(values, 'image', 'repository') || textAt(values, 'program', 'sha256');
  return memberAt(values, 'suspend') === true && !hasProgram;
}

/**
 * A first installation only watches, and leaves the schedules of each operator to that operator. `hasForeignBackupApi`
 * means that a platform such as Cozystack provides the BackupClass CRD.
 */
export function firstValues(hasForeignBackupApi: boolean): JsonObject {
  const config = { snapshotSchedule: 'observe', etcdDefragPolicy: 'observe' };
  const values = { health: { enabled: true }, config };
  if (!hasForeignBackupApi) return values;
  return { ...values, config: { ...config, backupPlan: 'observe' }, crds: { backupClass: false } };
}

function withMembers(values: JsonObject, group: string, members: JsonObject): JsonObject {
  return { ...values, [group]: { ...objectAt(values, group), ...members } };
}

function union(earlier: readonly string[], added: readonly string[]): Json {
  return [...new Set([...earlier, ...added])];
}

function createsJobs(values: JsonObject): boolean {
  const modes = ['cronJob', 'jobDriver', 'managedJobs'].map((key) => textAt(values, 'config', key));
  const hasBackups = Boolean(textAt(values, 'backups', 'bucket') || textAt(values, 'backups', 'claim'));
  return hasBackups || modes.includes('manage') || scalarTextsAt(values, 'handover').includes('cronJob');
}

function withTrialEnded(values: JsonObject): JsonObject {
  if (!isTrial(values)) return values;
  const { suspend: _suspend, ...resumed } = values;
  if (scalarTextsAt(values, 'workloadNamespaces').length > 0) return resumed;
  // Watching more namespaces later must not also permit Jobs in them.
  return { ...resumed, workloadNamespaces: scalarTextsAt(values, 'config', 'namespaces') };
}

function withJobsIn(values: JsonObject, namespaces: readonly string[]): JsonObject {
  if (namespaces.length === 0) return values;
  let result: JsonObject = { ...values, handover: union(scalarTextsAt(values, 'handover'), ['cronJob']) };
  const permitted = scalarTextsAt(values, 'workloadNamespaces');
  // An empty list permits every namespace. Adding one name would stop the Jobs in the others.
  const runsJobsEverywhere = permitted.length === 0 && createsJobs(values);
  if (!runsJobsEverywhere) result = { ...result, workloadNamespaces: union(permitted, namespaces) };
  const watched = scalarTextsAt(values, 'config', 'namespaces');
  if (watched.length > 0) result = withMembers(result, 'config', { namespaces: union(watched, namespaces) });
  return result;
}

function withSlack(values: JsonObject, { slackUrl: url, given }: ValueFlags): JsonObject {
  if (url === undefined) return values;
  const type = textAt(values, 'notifications', 'type') ?? 'slack';
  const hasSink = textAt(values, 'notifications', 'url') || textAt(values, 'notifications', 'existingSecret');
  if (hasSink && type !== 'slack' && !given.names('notifications.type'))
    throw invalidOptions(
      `--slack would replace the sink of the type ${type}; to replace it, add --set notifications.type=slack, or list further sinks in config.notifications.sinks`,
    );
  return withMembers(values, 'notifications', { type: 'slack', url });
}

function withoutValue(values: JsonObject, [key = '', ...rest]: readonly string[]): JsonObject {
  const { [key]: member, ...others } = values;
  if (rest.length === 0) return others;
  return isObject(member) ? { ...others, [key]: withoutValue(member, rest) } : values;
}

/** Whether the call or the release sets `health.podLogs`, also to false. */
export function setsPodLogs(earlier: JsonObject | undefined, given: GivenValues): boolean {
  return given.names('health.podLogs') || typeof fieldAt(earlier, 'health', 'podLogs') === 'boolean';
}

export function nextValues(earlier: JsonObject, flags: ValueFlags): JsonObject {
  const { bucket, jobsIn, given, podLogs } = flags;
  let values = withTrialEnded(earlier);
  values = withJobsIn(values, jobsIn);
  values = given.removals.reduce(withoutValue, values);
  values = withSlack(values, flags);
  if (podLogs !== undefined) values = withMembers(values, 'health', { podLogs });
  return bucket === undefined ? values : withMembers(values, 'backups', { bucket });
}

/**
 * An upgrade of a release with the user's own image must name the new image. By default the tag follows the chart's
 * version, so ticks would pull one that was never pushed. A pinned tag or digest would keep the old program under the
 * new configuration.
 */
export function assertImageIsChosen(earlier: JsonObject, earlierVersion: string, flags: ValueFlags): void {
  const repository = textAt(earlier, 'image', 'repository');
  if (!repository || earlierVersion === VERSION) return;
  if (['image.repository', 'image.tag', 'image.digest'].some(flags.given.names)) return;
  throw rejected(
    `nothing was changed: the release runs your image ${repository}, which needs the version ${VERSION}; ` +
      `build and push it, and add --set ${imageSetting(earlier, repository)}, or add --set image.repository= to run without your own image`,
  );
}

function imageSetting(earlier: JsonObject, repository: string): string {
  if (textAt(earlier, 'image', 'digest')) return 'image.digest=DIGEST';
  return textAt(earlier, 'image', 'tag') ? `image.tag=${VERSION}` : `image.repository=${repository}`;
}
