/** Summarizes a release from its manifest, for the preview and the JSON output of `install`. */

import { alertAfterOf, hasDefaultWait } from '#app/health/notify/sink-policy.ts';
import type { Config, SinkSettings } from '#app/session/config/config.ts';
import { programChecksumOf } from '#app/session/load/exported-program.ts';
import type { FoundInstallation } from '#app/session/load/installation.ts';
import type { Registry } from '#app/session/ports.ts';
import { itemsAt, textAt } from '#core/object/value-at.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import { tickContainer } from '#kubernetes/api/tick-cron-job.ts';
import {
  destinationsOf,
  hasStoredProgram,
  type Manifest,
  type Namespaces,
  namespacesGranting,
  podNamespacesOf,
  summaryScheduleOf,
} from './manifest.ts';

export interface AlertSummary {
  readonly name: string;
  /** Null if the sink has no such filter. */
  readonly namespaces: readonly string[] | null;
  readonly selector: string | null;
  readonly type: string;
  /** The wait: how long a schedule must be without a success before the sink gets an alert. */
  readonly alertAfterSeconds: number;
  /** True for a chat or PagerDuty without `alertAfter`. Its wait also depends on the schedule's runs. */
  readonly defaultWait: boolean;
  /** The sink's own exclusions, and those of `notifications.excludeNamespaces` that apply to it. */
  readonly excludeNamespaces: readonly string[];
}

/** What a release does, and what its service account may do. It contains no sink's URL, so it is safe to print. */
export interface ReleaseSummary {
  /** The image of the ticks. */
  readonly image: string;
  /** Minutehand's code is in ConfigMaps. Otherwise it is in `image`, which the user has built. */
  readonly storedProgram: boolean;
  /** The start of the stored program's checksum, which tells two builds of one version apart. Null with an own image. */
  readonly programChecksum: string | null;
  readonly suspended: boolean;
  readonly watches: Namespaces;
  /** The kinds whose schedules the ticks run without a handover. */
  readonly schedules: readonly string[];
  /** The other kinds whose schedules can be handed over. */
  readonly handovers: readonly string[];
  /** This and `readsLogsIn` are null if the release creates no roles, because the user writes them. */
  readonly runsPodsIn: Namespaces | null;
  readonly readsLogsIn: Namespaces | null;
  /** The buckets and PersistentVolumeClaims that store backups. Empty if backups are off. */
  readonly backups: readonly string[];
  readonly alerts: readonly AlertSummary[];
  /** The cron expression of the weekly summary message. Null if it is off. */
  readonly weeklySummary: string | null;
  /** The ticks ping an outside monitor, which notices if they stop. */
  readonly heartbeat: boolean;
}

function summarizeSink(sink: SinkSettings, config: Config): AlertSummary {
  // The shared exclusions do not apply to a sink that lists its namespaces.
  const shared = sink.namespaces ? [] : (config.notifications?.excludeNamespaces ?? []);
  return {
    name: sink.name,
    namespaces: sink.namespaces ?? null,
    selector: sink.selector ?? null,
    type: sink.type,
    alertAfterSeconds: alertAfterOf(sink, config),
    defaultWait: hasDefaultWait(sink, config),
    excludeNamespaces: [...shared, ...(sink.excludeNamespaces ?? [])],
  };
}

function hasHeartbeat({ cronJob, config }: FoundInstallation): boolean {
  const container = tickContainer(cronJob);
  const hasVariable = itemsAt(container, 'env').some((one) => textAt(one, 'name') === 'MINUTEHAND_PING_URL');
  const hasFlag = itemsAt(container, 'args').some((one) => /^--ping(=|$)/.test(String(one)));
  return hasVariable || hasFlag || config.telemetry?.ping !== undefined;
}

/** Undefined if the ticks reject their configuration. */
export function summarize({ kinds }: Registry, manifest: Manifest): ReleaseSummary | undefined {
  const installation = manifest.ticks?.installation;
  if (installation?.state !== 'found') return undefined;
  const { config, cronJob, suspended, permissions } = installation;
  const managed = kinds.filter(({ id }) => config.modes[id] === 'manage');
  // `permissions.handover` is the chart's value `handover`, which names kinds as the configuration does: `cronJob`.
  const acceptingHandover = kinds.filter(({ id }) => permissions?.handover.includes(configKeyOf(id)));
  const sinks = config.notifications?.sinks ?? [];
  const hasRoles = manifest.objects.some(({ kind }) => kind === 'Role');
  return {
    image: textAt(tickContainer(cronJob), 'image') ?? '',
    storedProgram: hasStoredProgram(manifest),
    programChecksum: (cronJob && programChecksumOf(cronJob)) ?? null,
    suspended,
    watches: config.namespaces ?? 'all',
    schedules: managed.map(({ resource }) => resource.kind),
    handovers: acceptingHandover
      .filter((kind) => !managed.includes(kind))
      .map(({ resource }) => resource.kind),
    runsPodsIn: hasRoles ? podNamespacesOf(manifest) : null,
    readsLogsIn: hasRoles ? namespacesGranting(manifest, 'get', ['pods/log']) : null,
    backups: destinationsOf(manifest),
    alerts: sinks.map((sink) => summarizeSink(sink, config)),
    weeklySummary: summaryScheduleOf(manifest) ?? null,
    heartbeat: hasHeartbeat(installation),
  };
}
