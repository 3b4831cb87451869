/** How a command uses the configuration of an installation. */

import { type Config, NO_CONFIG } from '#app/session/config/config.ts';
import { settingsOf, type TickSettings } from '#app/session/config/settings.ts';
import type { CommonOptions } from '#app/session/options.ts';
import type { Registry } from '#app/session/ports.ts';
import { type Notice, notice } from '#app/session/result.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import { writerOf } from '#core/kind/writer.ts';
import { distinctBy } from '#core/object/distinct.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import {
  type FoundInstallation,
  type Installation,
  NOT_DECLARED,
  type SeveralInstallations,
} from './installation.ts';
import { foundIn, haveOverlap, namesOf, releasesFor } from './releases.ts';
import { isSelected, narrowedSelection, type Selection, selectionOf } from './select.ts';

/**
 * Which schedules a command covers.
 * - `tick`: those that the installed ticks read.
 * - `forecast`: also those that another controller runs.
 * - `all`: also those that nothing runs, so that they can be reported.
 */
export type Scope = 'tick' | 'forecast' | 'all';

export interface ScopedSettings extends TickSettings {
  readonly selection: Selection;
  /** Whether nothing runs a schedule, in any scope. Undefined without an installation. */
  readonly isIgnored?: (schedule: KubeObject) => boolean;
}

/** A doubtful installation starts no run. One that a tenant may have written is only used for reports. */
export function usableFor(installation: Installation, scope: Scope, startsRuns = false): Installation {
  if (!('doubt' in installation) || installation.doubt === undefined) return installation;
  const isRejected = startsRuns || (installation.isUnauthorized && scope !== 'all');
  return isRejected ? { state: 'unusable', problem: installation.doubt } : installation;
}

/** Returns the test for a schedule that only Minutehand would run, and that its ticks do not read. */
function ignoredBy(
  registry: Registry,
  { config, settings }: TickSettings,
): (schedule: KubeObject) => boolean {
  const isRead = (object: KubeObject, { id }: ScheduleKind): boolean =>
    config.modes[id] !== 'off' && isSelected(object, config);
  return (object) => {
    const kind = registry.kinds.find(({ resource }) => isOfType(object, resource));
    return kind !== undefined && !isRead(object, kind) && writerOf(kind, object, settings).state === 'ours';
  };
}

/** Suspending the ticks is how an administrator protects Backups, for example during a recovery. */
function withholdsDeletes({ suspended, cronJob }: FoundInstallation, scope: Scope): boolean {
  return scope === 'tick' && (suspended || cronJob === undefined);
}

/** The installation's settings, without those that make a command contact or read something else. */
function settingsOfOne(
  registry: Registry,
  installation: FoundInstallation,
  options: CommonOptions,
  scope: Scope,
): Required<Omit<ScopedSettings, 'selection'>> {
  const { excludeNamespaces } = installation.config.notifications ?? {};
  const config: Config = {
    ...installation.config,
    telemetry: undefined,
    // A preview of the summary leaves out the same namespaces as the installation's.
    notifications: excludeNamespaces && { excludeNamespaces },
    repository: undefined,
    // This budget protects the deadline of a tick's pod.
    cleanupTimeMs: undefined,
  };
  const limited = withholdsDeletes(installation, scope) ? { ...options, maxDeletes: 0 } : options;
  const settings = settingsOf(registry, limited, 'cluster', config);
  return { ...settings, isIgnored: ignoredBy(registry, settings) };
}

/** Merges the cluster-wide settings: the longest grace period, and every driver that a release manages. */
function sharedSettings(registry: Registry, defaults: Settings, all: readonly Settings[]): Settings {
  const active = registry.drivers.filter(({ id }) => all.some(({ writers }) => writers[id] === 'manage'));
  return {
    ...defaults,
    graceSeconds: Math.max(defaults.graceSeconds, ...all.map(({ graceSeconds }) => graceSeconds)),
    writers: { ...defaults.writers, ...Object.fromEntries(active.map(({ id }) => [id, 'manage'] as const)) },
  };
}

/** Gives each object the settings of the release that covers it. The defaults apply to the others. */
function settingsOfSeveral(
  registry: Registry,
  several: SeveralInstallations,
  options: CommonOptions,
): ReturnType<typeof settingsOfOne> {
  const defaults = settingsOf(registry, options, 'cluster', NO_CONFIG);
  const byName = new Map(
    foundIn(several).map((one) => [one.name, settingsOfOne(registry, one, options, 'all')]),
  );
  const all = [...byName.values()];
  const covering = (object: KubeObject): typeof all =>
    releasesFor(several, object).flatMap(({ name }) => byName.get(name) ?? []);
  const shared = sharedSettings(
    registry,
    defaults.settings,
    all.map(({ settings }) => settings),
  );
  const isUnscheduled = ignoredBy(registry, { ...defaults, config: { ...NO_CONFIG, namespaces: [] } });
  return {
    ...defaults,
    settings: { ...shared, byObject: (object) => covering(object)[0]?.settings },
    drivers: registry.drivers.filter((driver) => all.some(({ drivers }) => drivers.includes(driver))),
    forecastKinds: distinctBy(
      (all.length > 0 ? all : [defaults]).flatMap(({ forecastKinds }) => forecastKinds),
      ({ id }) => id,
    ),
    isIgnored: (object) => {
      const own = covering(object);
      return own.length > 0 ? own.every(({ isIgnored }) => isIgnored(object)) : isUnscheduled(object);
    },
  };
}

/** Undefined if the installation has no configuration to use. */
export function installedSettings(
  registry: Registry,
  installation: Installation,
  options: CommonOptions,
  scope: Scope,
): ScopedSettings | undefined {
  if (installation.state !== 'found' && installation.state !== 'several') return undefined;
  const settings =
    installation.state === 'found'
      ? settingsOfOne(registry, installation, options, scope)
      : settingsOfSeveral(registry, installation, options);
  if (scope === 'tick') return { ...settings, selection: narrowedSelection(options, settings.config) };
  const isIgnored = scope === 'forecast' ? settings.isIgnored : undefined;
  return { ...settings, kinds: registry.kinds, selection: { ...selectionOf(options, {}), isIgnored } };
}

function noticesOfSeveral(several: SeveralInstallations, scope: Scope, verbose: boolean): readonly Notice[] {
  const { releases, doubt } = several;
  const source = `using the configurations of several installations, each for the schedules that it covers: ${namesOf(releases)}`;
  const overlap = 'they share a namespace, and the first one is used for a schedule that several cover';
  const reservation = doubt ?? (haveOverlap(several) ? overlap : undefined);
  const remarkable = releases.filter(
    ({ installation: one }) => one.state !== 'found' || one.hasUncheckedFlags || withholdsDeletes(one, scope),
  );
  return [
    ...(reservation
      ? [notice(`${source}, but ${reservation}; pass \`config\` to use another`, 'warning')]
      : []),
    ...(verbose && !reservation ? [notice(source)] : []),
    ...remarkable.flatMap(({ installation }) => sourceNotices(installation, scope)),
  ];
}

/** Names the source of the configuration if it is in doubt, or if it limits a tick. */
export function sourceNotices(installation: Installation, scope: Scope, verbose = false): readonly Notice[] {
  if (installation === NOT_DECLARED) return [];
  if (installation.state === 'several') return noticesOfSeveral(installation, scope, verbose);
  if (installation.state !== 'found') {
    const severity = installation.state === 'unusable' ? 'warning' : 'note';
    return [notice(`using the default configuration, because ${installation.problem}`, severity)];
  }
  const { name, doubt, suspended, config } = installation;
  const source = `using the configuration in the ConfigMap ${name}`;
  if (doubt) return [notice(`${source}, but ${doubt}; pass \`config\` to use another`, 'warning')];
  const unchecked = installation.hasUncheckedFlags
    ? [notice(`the flags of the ticks of ${name} were not checked; only the command line checks them`)]
    : [];
  const isLimited = scope === 'tick' && (config.namespaces ?? config.selector) !== undefined;
  const named = notice(isLimited ? `${source}, which covers only some namespaces or labels` : source);
  if (!withholdsDeletes(installation, scope)) return verbose || isLimited ? [named, ...unchecked] : unchecked;
  const why = suspended ? 'is suspended' : 'was not found';
  return [notice(`${source}; nothing is deleted, because its CronJob ${why}`), ...unchecked];
}
