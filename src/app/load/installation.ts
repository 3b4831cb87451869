/** An installation is a CronJob that runs ticks, with the ConfigMap that it mounts. */

import { type Config, parseConfig, readConfigData } from '#app/config/config.ts';
import { parseTickFlags, withFlags } from '#app/config/overrides.ts';
import type { LeaseName } from '#app/config/parsers.ts';
import type { Registry } from '#app/ports.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { PLACEHOLDER_PREFIX, UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import type { Json, JsonObject, KubeObject, SourcedObject } from '#core/object/object.ts';
import { resourceType } from '#core/object/resource.ts';
import { asObject, itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import { parseData } from '#source/parse-data.ts';

export const CONFIG_MAP = resourceType('', 'v1', 'ConfigMap', 'configmaps');
export const TICK_LABELS = { 'app.kubernetes.io/name': 'minutehand' };
export const DEFAULT_INSTALLATION = 'minutehand/minutehand';
export const POD_SPEC = ['jobTemplate', 'spec', 'template', 'spec'];

interface Doubtful {
  /** Why this may be the wrong installation. No run is started with its configuration then. */
  readonly doubt?: string;
  /** The caller can see that no administrator authorized it, so a tenant may have written it. */
  readonly isUnauthorized?: boolean;
}

export interface FoundInstallation extends Doubtful {
  readonly state: 'found';
  /** `NAMESPACE/NAME` of the ConfigMap. */
  readonly name: string;
  readonly configMap: SourcedObject;
  /** Includes the CronJob's flags. */
  readonly config: Config;
  /** The chart's values of these names. Undefined unless the chart created the roles. */
  readonly permissions?: Readonly<Record<'handover' | 'workloadNamespaces', readonly string[]>> | undefined;
  /** Undefined if it is missing or cannot be read. */
  readonly cronJob?: KubeObject | undefined;
  /** The CronJob is suspended, or only previews changes. */
  readonly suspended: boolean;
  readonly shards: number;
  /** Set if the caller sees only what the chart publishes for this namespace. */
  readonly tenant?: { readonly namespace: string; readonly tickLease: LeaseName };
}

/** Each object is judged by the release that covers it. */
export interface SeveralInstallations extends Doubtful {
  readonly state: 'several';
  /** The first one wins where they overlap. */
  readonly releases: readonly Candidate[];
  /** Why a command that needs a single installation has none. */
  readonly problem: string;
}

export type Installation =
  | FoundInstallation
  | SeveralInstallations
  /** `none`: the cluster has none. `unknown`: it cannot be seen. `unusable`: it is invalid or ambiguous. */
  | {
      readonly state: 'none' | 'unknown' | 'unusable';
      readonly problem: string;
      readonly isOutage?: true;
      readonly isInvalid?: true;
    };

/** A ConfigMap with the configuration of ticks. */
export interface Candidate {
  readonly name: string;
  readonly configMap: SourcedObject;
  readonly cronJob: KubeObject | undefined;
  /** The settings as written, with the CronJob's flags. They may be invalid. */
  readonly data: JsonObject;
  /** What its ticks read, or would read if the configuration were valid. */
  readonly coverage: Pick<Config, 'namespaces' | 'selector'>;
  readonly installation: Installation;
  readonly errors: readonly Diagnostic[];
}

export const NOT_DECLARED: Installation = { state: 'unknown', problem: 'the input declares no installation' };

function idOf({ metadata }: KubeObject, name = metadata.name): string {
  return `${metadata.namespace || 'default'}/${name}`;
}

/** `NAMESPACE/NAME` of each ConfigMap that the object mounts, if it is a CronJob that runs ticks. */
export function mountedConfigMaps(object: KubeObject): readonly string[] {
  const { kind, metadata, spec } = object;
  if (kind !== 'CronJob' || metadata.labels?.['app.kubernetes.io/name'] !== 'minutehand') return [];
  const names = itemsAt(spec, ...POD_SPEC, 'volumes').flatMap(
    (one) => textAt(one, 'configMap', 'name') ?? [],
  );
  return names.map((name) => idOf(object, name));
}

function containerItems(cronJob: KubeObject | undefined, field: string): readonly Json[] {
  return itemsAt(cronJob?.spec, ...POD_SPEC, 'containers', '0', field);
}

export function isSuspended(cronJob: KubeObject | undefined): boolean {
  const args = containerItems(cronJob, 'args').map(String);
  const isPreview = args[0] === 'plan' || args.some((arg) => arg.startsWith('--dry-run'));
  return isPreview || memberAt(cronJob?.spec, 'suspend') === true;
}

function shardsOf(cronJob: KubeObject | undefined): number {
  const variable = containerItems(cronJob, 'env').find((one) => textAt(one, 'name') === 'MINUTEHAND_SHARDS');
  return Number(textAt(variable, 'value')) || 1;
}

export function permissionsOf(files: Json): FoundInstallation['permissions'] {
  const [handover, workloadNamespaces = []] = ['handover', 'workloadNamespaces'].map((key) =>
    textAt(files, key)?.split(' ').filter(Boolean),
  );
  return handover && { handover, workloadNamespaces };
}

/** An invalid configuration affects only its own namespaces, if these can be read. */
function intendedCoverage(data: JsonObject): Candidate['coverage'] {
  const namespaces = itemsAt(data, 'namespaces').map(String);
  const isKnown = namespaces.length > 0 && !namespaces.some((name) => UNCERTAIN_TEXT.test(name));
  return isKnown ? { namespaces } : {};
}

export function readCandidate(
  registry: Registry,
  configMap: SourcedObject,
  cronJob: KubeObject | undefined,
  args = containerItems(cronJob, 'args'),
): Candidate | undefined {
  const name = idOf(configMap.object);
  const files = configMap.object['data'] as Json;
  const flags = parseTickFlags(args.map(String));
  const file = String(flags['config'] ?? 'config.yaml').replace(/.*\//, '');
  const text = textAt(files, file);
  if (text === undefined) return undefined;
  const { value, placeOf } = parseData(file, text);
  const data = withFlags(asObject(value), flags);
  const written = parseConfig(registry, file, text);
  const read = written.ok ? readConfigData(registry, data, placeOf) : written;
  const candidate = { name, configMap, cronJob, data, coverage: intendedCoverage(data), errors: [] };
  if (
    text.includes(PLACEHOLDER_PREFIX) ||
    (!read.ok && /\$\{\w+/.test(text) && !configMap.object.metadata.uid)
  ) {
    const problem = `the ConfigMap ${name} depends on a variable whose value is not known`;
    return { ...candidate, installation: { state: 'unknown', problem } };
  }
  if (read.ok) {
    const ticks = { cronJob, suspended: isSuspended(cronJob), shards: shardsOf(cronJob) };
    const found = { name, configMap, config: read.config, permissions: permissionsOf(files), ...ticks };
    return { ...candidate, coverage: read.config, installation: { state: 'found', ...found } };
  }
  const place = configMap.placeOf?.(['data', file]);
  const errors = read.diagnostics.filter(isError).map(
    (one): Diagnostic => ({
      ...one,
      ...(place && { place }),
      code: 'InvalidConfig',
      what: `the ConfigMap ${name} is invalid, which stops every tick: ${one.what}`,
    }),
  );
  const problem = errors[0]?.what ?? '';
  return { ...candidate, errors, installation: { state: 'unusable', problem, isInvalid: true } };
}

/** Finds the installations among the objects of a cluster or of manifests. */
export function candidatesAmong(registry: Registry, objects: readonly SourcedObject[]): readonly Candidate[] {
  const cronJobs = objects.map(({ object }) => object).filter((one) => mountedConfigMaps(one).length > 0);
  return objects.flatMap((source) => {
    if (source.object.kind !== CONFIG_MAP.kind) return [];
    const name = idOf(source.object);
    const users = cronJobs.filter((one) => mountedConfigMaps(one).includes(name));
    if (users.length === 0 && name !== DEFAULT_INSTALLATION) return [];
    return readCandidate(registry, source, users.find((one) => !isSuspended(one)) ?? users[0]) ?? [];
  });
}
