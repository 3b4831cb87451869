/**
 * Reads what a release does from its manifest: the YAML that Helm has rendered from all defaults and flags. `install`
 * uses this for its preview and its checks, so it need not repeat the chart's logic.
 */

import {
  type Candidate,
  candidatesAmong,
  DEFAULT_INSTALLATION,
  permissionsOf,
} from '#app/session/load/installation.ts';
import type { Ports } from '#app/session/ports.ts';
import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyOf } from '#core/object/key.ts';
import type { Json, KubeObject, ObjectKey } from '#core/object/object.ts';
import { itemsAt, objectAt, scalarTextsAt, textAt } from '#core/object/value-at.ts';
import { sendsSummary, tickContainer } from '#kubernetes/api/tick-cron-job.ts';
import { parseFile } from '#source/parse.ts';

/** The CRDs and strategies are large, and say nothing about the release. */
const UNREAD_KIND = /^kind: (CustomResourceDefinition|JobBackupStrategy)$/m;

export interface Manifest {
  readonly objects: readonly KubeObject[];
  /**
   * The ticks' CronJob, their ConfigMap, and the configuration parsed from it. Undefined if the manifest lacks them.
   */
  readonly ticks: Candidate | undefined;
}

export async function readManifest(ports: Ports, text: string): Promise<Manifest> {
  const documents = text.split(/^(?=---$)/m).filter((one) => !UNREAD_KIND.test(one));
  const sources = parseFile('the chart', documents.join('')).objects;
  // Each candidate is a ConfigMap that configures ticks. The release's own is minutehand/minutehand.
  const candidates = await candidatesAmong(ports, sources);
  return {
    objects: sources.map(({ object }) => object),
    ticks: candidates.find(({ name }) => name === DEFAULT_INSTALLATION),
  };
}

function keysIn(manifests: readonly string[]): readonly ObjectKey[] {
  const sources = manifests.flatMap((text) => parseFile('the chart', text).objects);
  const keys = sources.map(({ object }) => keyOf(object));
  return distinctBy(keys, keyId);
}

/** The objects that are in `manifests` but not in `others`. It leaves out CRDs, which must never be deleted. */
export function objectsOnlyIn(manifests: readonly string[], others: readonly string[]): readonly ObjectKey[] {
  const kept = new Set(keysIn(others).map(keyId));
  return keysIn(manifests).filter((key) => key.kind !== 'CustomResourceDefinition' && !kept.has(keyId(key)));
}

/**
 * Whether the ticks run the program that `install` stores in ConfigMaps. Only then does the chart's _program.tpl set a
 * `command`, which starts the loader. The user's own image runs its entry point.
 */
export function hasStoredProgram({ ticks }: Manifest): boolean {
  return itemsAt(tickContainer(ticks?.cronJob), 'command').length > 0;
}

/** The cron expression of the CronJob that sends the weekly summary. Undefined if the release has none. */
export function summaryScheduleOf({ objects }: Manifest): string | undefined {
  return textAt(objects.find(sendsSummary)?.spec, 'schedule');
}

/**
 * The namespaces that must exist before Helm applies the manifest: those in `workloadNamespaces` and
 * `config.namespaces`, and those of its objects.
 */
export function requiredNamespacesOf(manifest: Manifest): readonly string[] {
  const { objects, ticks } = manifest;
  const permitted = permissionsOf(ticks?.configMap.object['data'] as Json)?.workloadNamespaces ?? [];
  const watched = ticks?.coverage.namespaces ?? [];
  const ofObjects = objects.map(({ metadata }) => metadata.namespace ?? '');
  const all = new Set([...permitted, ...watched, ...ofObjects]);
  // Cluster-scoped objects have no namespace.
  all.delete('');
  return [...all];
}

function grants(role: KubeObject, verb: string, resources: readonly string[]): boolean {
  return itemsAt(role['rules'] as Json).some(
    (rule) =>
      scalarTextsAt(rule, 'verbs').includes(verb) &&
      scalarTextsAt(rule, 'resources').some((one) => resources.includes(one)),
  );
}

export type Namespaces = 'all' | readonly string[];

/** The namespaces in which the release's roles grant a verb on one of the resources. */
export function namespacesGranting(
  { objects }: Manifest,
  verb: string,
  resources: readonly string[],
): Namespaces {
  const roles = objects.filter((one) => grants(one, verb, resources)).map(({ metadata }) => metadata.name);
  const bindings = objects.filter((one) => roles.includes(textAt(one['roleRef'] as Json, 'name') ?? ''));
  if (bindings.some(({ kind }) => kind === 'ClusterRoleBinding')) return 'all';
  return [...new Set(bindings.flatMap(({ metadata }) => metadata.namespace ?? []))];
}

/** The namespaces in which the release's account can run any pod. */
export function podNamespacesOf(manifest: Manifest): Namespaces {
  return namespacesGranting(manifest, 'create', ['jobs', 'pods']);
}

/** Where the release's BackupClasses store backups: in buckets, or on PersistentVolumeClaims. */
export function destinationsOf({ objects }: Manifest): readonly string[] {
  const classes = objects.filter(({ kind }) => kind === 'BackupClass');
  const destinations = classes.flatMap(({ spec }) => {
    // The chart's templates/backups.yaml gives all entries of a class the same strategy and parameters.
    const entry = objectAt(spec, 'strategies', 0);
    // That template ends the strategy's name with the destination, as in postgres-s3 or postgres-volume. A class on a
    // volume ignores its parameter `bucket`.
    const isOnVolume = textAt(entry, 'strategyRef', 'name')?.endsWith('-volume');
    if (isOnVolume) return `claim ${textAt(entry, 'parameters', 'claim')}`;
    return textAt(entry, 'parameters', 'bucket') ?? [];
  });
  return [...new Set(destinations)];
}
