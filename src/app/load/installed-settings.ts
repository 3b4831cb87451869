/** How a command uses the configuration of an installation. */

import type { Config } from '#app/config/config.ts';
import { settingsOf, type TickSettings } from '#app/config/settings.ts';
import type { CommonOptions } from '#app/options.ts';
import type { Registry } from '#app/ports.ts';
import { type Notice, notice } from '#app/result.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { writerOf } from '#core/kind/writer.ts';
import type { KubeObject } from '#core/object/object.ts';
import { isOfType } from '#core/object/resource.ts';
import { type FoundInstallation, type Installation, NOT_DECLARED } from './installation.ts';
import { isSelected, type Selection, selectionOf } from './select.ts';

/**
 * Which schedules a command covers.
 * - `tick`: those that the installed ticks read.
 * - `forecast`: also those that another controller runs.
 * - `all`: also those that nothing runs, so that they can be reported.
 */
export type Scope = 'tick' | 'forecast' | 'all';

export interface ScopedSettings extends TickSettings {
  readonly selection: Selection;
}

/** A doubtful installation starts no run. One that a tenant may have written is only used for reports. */
export function usableFor(installation: Installation, scope: Scope, startsRuns = false): Installation {
  if (installation.state !== 'found' || installation.doubt === undefined) return installation;
  const isRejected = startsRuns || (installation.isUnauthorized && scope !== 'all');
  return isRejected ? { state: 'unusable', problem: installation.doubt } : installation;
}

/** Returns the test for a schedule that only Minutehand would run, and that its ticks do not read. */
export function ignoredBy(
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
export function installedSettings(
  registry: Registry,
  installation: FoundInstallation,
  options: CommonOptions,
  scope: Scope,
): ScopedSettings {
  const config: Config = {
    ...installation.config,
    telemetry: undefined,
    notifications: undefined,
    repository: undefined,
    // This budget protects the deadline of a tick's pod.
    cleanupTimeMs: undefined,
  };
  const limited = withholdsDeletes(installation, scope) ? { ...options, maxDeletes: 0 } : options;
  const settings = settingsOf(registry, limited, 'cluster', config);
  if (scope === 'tick') return { ...settings, selection: selectionOf(options, config) };
  const isIgnored = scope === 'forecast' ? ignoredBy(registry, settings) : undefined;
  return { ...settings, kinds: registry.kinds, selection: { ...selectionOf(options, {}), isIgnored } };
}

/** Names the source of the configuration in one line. Manifests without an installation need none. */
export function sourceNotices(installation: Installation, scope: Scope): readonly Notice[] {
  if (installation === NOT_DECLARED) return [];
  if (installation.state !== 'found') {
    const severity = installation.state === 'unusable' ? 'warning' : 'note';
    return [notice(`using the default configuration, because ${installation.problem}`, severity)];
  }
  const { name, doubt, suspended } = installation;
  const source = `using the configuration in the ConfigMap ${name}`;
  if (doubt) return [notice(`${source}, but ${doubt}; pass \`config\` to use another`, 'warning')];
  if (!withholdsDeletes(installation, scope)) return [notice(source)];
  const why = suspended ? 'is suspended' : 'was not found';
  return [notice(`${source}; nothing is deleted, because its CronJob ${why}`)];
}
