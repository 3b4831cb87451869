import { isConfigGiven } from '#app/config/settings.ts';
import { type Candidate, type Installation, NOT_DECLARED } from '#app/load/installation.ts';
import { installedSettings } from '#app/load/installed-settings.ts';
import { chooseInstallation, foundIn } from '#app/load/releases.ts';
import { namespaceOf } from '#app/load/select.ts';
import { checkReferences, type ReferenceCheck } from '#app/next-run/reference-check.ts';
import type { Json, KubeObject, SourcedObject } from '#core/object/object.ts';
import { asObject } from '#core/object/value-at.ts';
import { omit, pick } from '#review/repository/fields/copies.ts';
import type { DiffRequest } from './request.ts';
import type { SideInput } from './side.ts';

/** A side with the configuration of its own ticks. */
export interface ConfiguredSide extends SideInput {
  readonly installation: Installation;
  /** Has the side's settings. What the check reads and selects is the same on both sides. */
  readonly request: DiffRequest;
  readonly references: ReferenceCheck;
  readonly isIgnored?: ((schedule: KubeObject) => boolean) | undefined;
}

function configure(
  side: SideInput,
  installation: Installation,
  base: Installation,
  request: DiffRequest,
): ConfiguredSide {
  const { ports, options, read } = request;
  const own = installedSettings(ports, installation, options, 'all');
  const references = checkReferences(side.input, read);
  if (own === undefined || isConfigGiven(options, read.config))
    return { ...side, installation, request, references };
  // A change must not hide its own effects by turning off a forecast-only kind.
  const { forecastKinds } = installedSettings(ports, base, options, 'all') ?? read;
  // Budgets only delay a write, so they must not hide one either.
  const {
    maxCreates: _creates,
    maxCreatesPerLane: _lanes,
    maxDeletes: _deletes,
    maxRunningBackups: _running,
    // The name only labels the records of Backups.
    clusterName: _name,
    ...settings
  } = own.settings;
  return {
    ...side,
    installation,
    references,
    request: { ...request, read: { ...read, forecastKinds, settings: { ...read.settings, ...settings } } },
    isIgnored: own.isIgnored,
  };
}

function isUnusable(installation: Installation): boolean {
  if (installation.state === 'several')
    return installation.releases.some((one) => isUnusable(one.installation));
  return installation.state === 'unusable';
}

/** Each side has the installation that it declares, or else that of the cluster which supplies the statuses. */
export function configureSides(
  base: SideInput,
  head: SideInput,
  request: DiffRequest,
  live: Installation = NOT_DECLARED,
): readonly [ConfiguredSide, ConfiguredSide] {
  const installationOf = ({ input: { installations } }: SideInput): Installation =>
    installations.length > 0 ? chooseInstallation(installations, namespaceOf(request.options)) : live;
  // An invalid configuration is reported by itself. The defaults in its place would show changes that nobody made.
  const usable = (own: Installation, other: Installation): Installation =>
    isUnusable(own) && !isUnusable(other) && foundIn(other).length > 0 ? other : own;
  const [old, fresh] = [installationOf(base), installationOf(head)];
  const [before, after] = [usable(old, fresh), usable(fresh, old)];
  return [configure(base, before, before, request), configure(head, after, before, request)];
}

/** The ConfigMap with its settings as fields, so that each is compared by itself. URLs in `telemetry` may be secret. */
function comparable({ configMap, data }: Pick<Candidate, 'configMap' | 'data'>): SourcedObject {
  const {
    apiVersion,
    kind,
    metadata: { namespace = 'default', name },
  } = configMap.object;
  const permissions = pick(asObject(configMap.object['data'] as Json), 'handover', 'workloadNamespaces');
  return {
    ...configMap,
    object: {
      apiVersion,
      kind,
      metadata: { namespace, name },
      ...permissions,
      config: omit(data, 'telemetry'),
    },
  };
}

/** The configurations to compare. A cluster's is compared only if the head declares one. */
export function configurationsOf(
  { source, input, installation }: ConfiguredSide,
  other: SideInput,
): readonly SourcedObject[] {
  if (source.kind !== 'cluster') return input.installations.map(comparable);
  const declared = new Set(other.input.installations.map(({ name }) => name));
  const isCompared = (name: string): boolean =>
    installation.state === 'several' ? declared.has(name) : declared.size > 0;
  return foundIn(installation)
    .filter(({ name }) => isCompared(name))
    .map(({ configMap, config }) => comparable({ configMap, data: config.data }));
}
