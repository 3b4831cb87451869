/** An installation is a CronJob that runs ticks, with the ConfigMap that it mounts. */

import { type Config, parseConfig, readConfigData } from '#app/session/config/config.ts';
import { parseSettingFlags, withFlags } from '#app/session/config/overrides.ts';
import type { LeaseName } from '#app/session/config/parsers.ts';
import type { Registry } from '#app/session/ports.ts';
import { type Diagnostic, isError } from '#core/model/diagnostic.ts';
import { PLACEHOLDER_PREFIX, UNCERTAIN_TEXT } from '#core/model/unresolved.ts';
import type { Json, JsonObject, KubeObject, SourcedObject } from '#core/object/object.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { resourceType } from '#core/object/resource.ts';
import { asObject, itemsAt, memberAt, textAt } from '#core/object/value-at.ts';
import type { Installer } from '#core/text/install-advice.ts';
import { isOwnCronJob, POD_SPEC, tickContainer } from '#kubernetes/api/tick-cron-job.ts';
import { parseData } from '#source/parse-data.ts';
import { readCommandLine, type TickParser } from './tick-arguments.ts';

export const CONFIG_MAP = resourceType('', 'v1', 'ConfigMap', 'configmaps');
export const DEFAULT_INSTALLATION = 'minutehand/minutehand';
/** In the chart's value `workloadNamespaces`. */
export const ALL_NAMESPACES = '*';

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
  readonly installer?: Installer | undefined;
  readonly shards: number;
  /** The CronJob has flags of its own, and the host has no parser to check them. */
  readonly hasUncheckedFlags?: boolean;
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
  /** The namespaces and selector of its ticks. For an invalid configuration, only the namespaces that can be read. */
  readonly coverage: Pick<Config, 'namespaces' | 'selector'>;
  readonly installation: Installation;
  /** What `validate`, `diff` and `install` reject. */
  readonly errors: readonly Diagnostic[];
}

export const NOT_DECLARED: Installation = { state: 'unknown', problem: 'the input declares no installation' };

function idOf({ metadata }: KubeObject, name = metadata.name): string {
  return `${metadata.namespace || 'default'}/${name}`;
}

/** `NAMESPACE/NAME` of each ConfigMap that the object mounts, if it is a CronJob that runs ticks. */
export function mountedConfigMaps(object: KubeObject): readonly string[] {
  if (!isOwnCronJob(object)) return [];
  const names = itemsAt(object.spec, ...POD_SPEC, 'volumes').flatMap(
    (one) => textAt(one, 'configMap', 'name') ?? [],
  );
  return names.map((name) => idOf(object, name));
}

function containerItems(cronJob: KubeObject | undefined, field: string): readonly Json[] {
  return itemsAt(tickContainer(cronJob), field);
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

/** The result's `workloadNamespaces` is empty if Jobs are permitted in all watched namespaces. */
export function permissionsOf(files: Json): FoundInstallation['permissions'] {
  const [handover, workloadNamespaces = []] = ['handover', 'workloadNamespaces'].map((key) =>
    textAt(files, key)?.split(' ').filter(Boolean),
  );
  const named = workloadNamespaces.filter((name) => name !== ALL_NAMESPACES);
  return handover && { handover, workloadNamespaces: named };
}

/** A trial of 0.10.0 or earlier counts as made by `minutehand install`, which would resume it. */
export function installerOf({ metadata, data }: KubeObject): Installer | undefined {
  const named = textAt(data as Json, 'installer');
  if (named === 'export') return 'export';
  const isUsual =
    metadata.namespace === 'minutehand' && metadata.labels?.['app.kubernetes.io/instance'] === 'minutehand';
  const isTrial = textAt(data as Json, 'trial') === 'true';
  return isUsual && (isTrial || named === 'minutehand') ? 'install' : undefined;
}

/** An invalid configuration affects only its own namespaces, if these can be read. */
function intendedCoverage(data: JsonObject): Candidate['coverage'] {
  const namespaces = itemsAt(data, 'namespaces').map(String);
  const isKnown = namespaces.length > 0 && !namespaces.some((name) => UNCERTAIN_TEXT.test(name));
  return isKnown ? { namespaces } : {};
}

type Verdict = Pick<Candidate, 'installation' | 'errors'>;

function invalid(errors: readonly Diagnostic[]): Verdict {
  return { errors, installation: { state: 'unusable', problem: errors[0]?.what ?? '', isInvalid: true } };
}

function invalidArguments({ object, placeOf }: SourcedObject, problem: string): Verdict {
  const place = placeOf?.(['spec', ...POD_SPEC, 'containers', 0, 'args']);
  const what = `the arguments of the CronJob ${idOf(object)} are invalid, which stops every tick: ${problem}`;
  const fix = "correct them, or the chart's value extraArgs; minutehand reconcile --help lists the flags";
  return invalid([{ code: 'InvalidConfig', severity: 'error', what, fix, ...(place && { place }) }]);
}

function invalidSettings(
  configMap: SourcedObject,
  file: string,
  diagnostics: readonly Diagnostic[],
): Verdict {
  const place = configMap.placeOf?.(['data', file]);
  const errors = diagnostics.filter(isError).map(
    (one): Diagnostic => ({
      ...one,
      ...(place && { place }),
      code: 'InvalidConfig',
      what: `the ConfigMap ${idOf(configMap.object)} is invalid, which stops every tick: ${one.what}`,
    }),
  );
  return invalid(errors);
}

/** On a cluster, ticks do run with these settings, so a command must not act with the defaults. */
function dependsOnVariable(subject: string, isApplied: boolean): Verdict {
  const problem = `${subject} depends on a variable whose value is not known`;
  return { errors: [], installation: { state: isApplied ? 'unusable' : 'unknown', problem } };
}

/** @param published the flags that the chart publishes for those who cannot read the CronJob */
export async function readCandidate(
  host: Registry & TickParser,
  configMap: SourcedObject,
  source: SourcedObject | undefined,
  published: readonly string[] = [],
): Promise<Candidate | undefined> {
  const name = idOf(configMap.object);
  const cronJob = source?.object;
  const files = configMap.object['data'] as Json;
  const isApplied = Boolean(configMap.object.metadata.uid);
  const line = await readCommandLine(host, tickContainer(cronJob), isApplied);
  const flags = { ...parseSettingFlags(published), ...line.flags };
  const named = String(flags['config'] ?? 'config.yaml').replace(/.*\//, '');
  // A second --config must not hide the installation that it breaks.
  const file = line.state === 'invalid' && textAt(files, named) === undefined ? 'config.yaml' : named;
  const text = textAt(files, file);
  if (text === undefined) return undefined;
  const { value, placeOf } = parseData(file, text);
  const data = withFlags(asObject(value), flags);
  const written = parseConfig(host, file, text);
  const read = written.ok ? readConfigData(host, data, placeOf) : written;
  const candidate = { name, configMap, cronJob, data, coverage: intendedCoverage(data) };
  if (source && line.state === 'invalid') return { ...candidate, ...invalidArguments(source, line.problem) };
  if (text.includes(PLACEHOLDER_PREFIX) || (!read.ok && /\$\{\w+/.test(text) && !isApplied))
    return { ...candidate, ...dependsOnVariable(`the ConfigMap ${name}`, false) };
  if (line.state === 'unknown' || JSON.stringify(data).includes(PLACEHOLDER_PREFIX))
    return {
      ...candidate,
      ...dependsOnVariable(`a flag of the ticks with the ConfigMap ${name}`, isApplied),
    };
  if (!read.ok) return { ...candidate, ...invalidSettings(configMap, file, read.diagnostics) };
  const ticks = {
    cronJob,
    suspended: isSuspended(cronJob),
    installer: installerOf(configMap.object),
    shards: shardsOf(cronJob),
    hasUncheckedFlags: line.state === 'unchecked',
  };
  // `errors` reports them at their place in the ConfigMap.
  const found = {
    name,
    configMap,
    config: { ...read.config, warnings: [] },
    permissions: permissionsOf(files),
    ...ticks,
  };
  const place = configMap.placeOf?.(['data', file]);
  const errors = read.config.warnings.map(
    (one): Diagnostic => omitUndefined({ ...one, severity: 'error', place }),
  );
  return { ...candidate, coverage: read.config, errors, installation: { state: 'found', ...found } };
}

/** Finds the installations among the objects of a cluster or of manifests. */
export async function candidatesAmong(
  host: Registry & TickParser,
  objects: readonly SourcedObject[],
): Promise<readonly Candidate[]> {
  const cronJobs = objects.filter(({ object }) => mountedConfigMaps(object).length > 0);
  const reads = objects.flatMap((source) => {
    if (source.object.kind !== CONFIG_MAP.kind) return [];
    const name = idOf(source.object);
    const users = cronJobs.filter(({ object }) => mountedConfigMaps(object).includes(name));
    if (users.length === 0 && name !== DEFAULT_INSTALLATION) return [];
    return readCandidate(host, source, users.find(({ object }) => !isSuspended(object)) ?? users[0]);
  });
  const candidates = await Promise.all(reads);
  return candidates.filter((one) => one !== undefined);
}
