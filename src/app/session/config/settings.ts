/** Loads the configuration of a call. */

import { type CommonOptions, checkNumbers } from '#app/session/options.ts';
import type { Ports, Registry } from '#app/session/ports.ts';
import { diagnosticError, MinutehandError } from '#app/session/result.ts';
import type { Origin } from '#core/capture/capture.ts';
import type { Driver } from '#core/kind/driver.ts';
import type { ForecastKind } from '#core/kind/forecast-kind.ts';
import type { ScheduleKind, Settings } from '#core/kind/kind.ts';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { omitUndefined } from '#core/object/omit-undefined.ts';
import { forecastKindsOf } from '#schedules/operators/forecast/open-record.ts';
import { unreadable } from '#source/files/file-diagnostics.ts';
import { type Config, type ManagementMode, NO_CONFIG, parseConfig } from './config.ts';

/** One minute between ticks, plus time for the process to start. */
const GRACE = 90;

function readConfigFile(ports: Ports, path: string): Promise<string> {
  return ports.readText(path).catch((error: unknown) => {
    throw new MinutehandError('InvalidConfig', `the configuration ${unreadable(path, error).what}`);
  });
}

export interface TickSettings {
  readonly settings: Settings;
  /** The enabled kinds. */
  readonly kinds: readonly ScheduleKind[];
  /** The enabled drivers. */
  readonly drivers: readonly Driver[];
  readonly forecastKinds: readonly ForecastKind[];
  readonly config: Config;
  readonly configWarnings: readonly Diagnostic[];
}

/**
 * No other controller acts on a state directory, so every kind is managed there. On a cluster, drivers need
 * extra RBAC permissions and act only if configured to.
 */
function modesIn({ modes }: Config, origin: Origin, registry: Registry): Config['modes'] {
  const set: Record<string, ManagementMode> = {};
  if (origin === 'state') for (const { id } of registry.kinds) set[id] = 'manage';
  for (const { id, unset } of registry.drivers) set[id] = origin === 'cluster' ? unset : 'manage';
  return { ...set, ...modes };
}

function writersOf(modes: Config['modes']): Settings['writers'] {
  const writers: Record<string, 'manage' | 'observe'> = {};
  for (const [id, mode] of Object.entries(modes)) if (mode !== 'off') writers[id] = mode;
  return writers;
}

/** Retention is managed by default in a state directory, where no operator prunes runs. */
function retentionOf(config: Config, origin: Origin, registry: Registry): Settings['retention'] {
  const ids = origin === 'state' ? registry.kinds.flatMap(({ retention }) => retention?.id ?? []) : [];
  return { ...Object.fromEntries(ids.map((id) => [id, 'manage'] as const)), ...config.retention };
}

/**
 * Resolves settings from the options, the configuration and the defaults, in that order.
 * @param fallback used if the options name no configuration
 */
export async function readSettings(
  ports: Ports,
  options: CommonOptions,
  origin: Origin,
  fallback: Config = NO_CONFIG,
): Promise<TickSettings> {
  checkNumbers(options);
  const { config } = options;
  if (config === undefined) return settingsOf(ports, options, origin, fallback);
  const read =
    typeof config === 'string'
      ? parseConfig(ports, config, await readConfigFile(ports, config))
      : parseConfig(ports, 'config', JSON.stringify(config));
  if (!read.ok) throw diagnosticError('InvalidConfig', read.diagnostics);
  return {
    ...settingsOf(ports, options, origin, read.config),
    configWarnings: [...read.diagnostics, ...read.config.warnings],
  };
}

export function settingsOf(
  ports: Registry,
  options: CommonOptions,
  origin: Origin,
  config: Config,
): TickSettings {
  const modes = modesIn(config, origin, ports);
  const settings: Settings = omitUndefined({
    graceSeconds: options.graceSeconds ?? config.graceSeconds ?? GRACE,
    defaultTimeZone: config.timeZone ?? 'UTC',
    writers: writersOf(modes),
    retention: retentionOf(config, origin, ports),
    deadlines: config.deadlines,
    kindDefaults: config.kindDefaults,
    dst: options.dst ?? config.dst,
    maxCreates: options.maxCreates ?? config.maxCreates,
    maxCreatesPerLane: options.maxCreatesPerLane ?? config.maxCreatesPerLane,
    maxDeletes: options.maxDeletes ?? config.maxDeletes,
    maxRunningBackups: config.maxRunningBackups,
    clusterName: config.notifications?.cluster,
    events: options.events ?? config.events,
  });
  const isOn = ({ id }: { readonly id: string }): boolean => modes[id] !== 'off';
  return {
    settings,
    kinds: ports.kinds.filter(isOn),
    drivers: ports.drivers.filter(isOn),
    forecastKinds: forecastKindsOf(ports.forecastRecords, config.forecastKinds),
    config,
    configWarnings: config.warnings,
  };
}

/** Whether the caller's configuration replaces the installation's. One that only describes a repository does not. */
export function isConfigGiven(options: CommonOptions, { data }: Config): boolean {
  return options.config !== undefined && Object.keys(data).join() !== 'repository';
}
