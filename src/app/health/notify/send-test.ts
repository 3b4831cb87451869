/** The use case of `notify test`. */

import type { SinkPorts } from '#app/health/sinks/sink.ts';
import type { SinkSettings } from '#app/session/config/config.ts';
import { readSettings } from '#app/session/config/settings.ts';
import type { CommonOptions, Optional } from '#app/session/options.ts';
import type { Ports } from '#app/session/ports.ts';
import { invalidOptions, type UseCaseResult } from '#app/session/result.ts';
import { instant } from '#core/time/instant.ts';
import { deliver } from './deliver.ts';

export type TestNotificationOptions = Pick<CommonOptions, 'config'> &
  Optional<{
    /** The name of one sink. Default: all sinks. */
    sink: string;
  }>;

export interface SinkResult {
  readonly name: string;
  readonly type: string;
  readonly error: string | null;
}

export interface TestNotificationDocument {
  readonly formatVersion: 1;
  readonly sinks: readonly SinkResult[];
}

/** Without a name, returns all. */
export function sinksNamed(
  all: readonly SinkSettings[],
  wanted: string | undefined,
): readonly SinkSettings[] {
  const chosen = all.filter(({ name }) => name === (wanted ?? name));
  if (chosen.length > 0) return chosen;
  throw invalidOptions(`no sink has this name: use one of ${all.map(({ name }) => name).join(', ')}`);
}

/** Without names, returns all. */
export function chooseSinks(all: readonly SinkSettings[], names: readonly string[]): readonly SinkSettings[] {
  return names.length === 0 ? all : [...new Set(names)].flatMap((name) => sinksNamed(all, name));
}

export function deliveryStatus(sinks: readonly { readonly error: string | null }[]): UseCaseResult['status'] {
  const failed = sinks.filter(({ error }) => error !== null).length;
  if (failed === 0) return 'complete';
  return failed < sinks.length ? 'partial' : 'failed';
}

/** Sends a test message to the configured sinks. It needs no cluster, and changes no state. */
export async function testSinks(
  ports: Ports & SinkPorts,
  options: Pick<CommonOptions, 'config'>,
  names: readonly string[],
): Promise<UseCaseResult<TestNotificationDocument>> {
  const { config, configWarnings } = await readSettings(ports, options, 'cluster');
  const { sinks: all = [], cluster } = config.notifications ?? {};
  if (all.length === 0) throw invalidOptions('no sink is configured: pass `config` with notifications.sinks');
  const chosen = chooseSinks(all, names);
  const now = instant(ports.clock() / 1000);
  const notification = { now, cluster, isTest: true, events: [], untracked: 0, wasTruncated: false };
  const sinks = await Promise.all(
    chosen.map(async (sink) => ({
      name: sink.name,
      type: sink.type,
      error: (await deliver(ports, sink, notification)).failure?.reason ?? null,
    })),
  );
  return {
    status: deliveryStatus(sinks),
    diagnostics: configWarnings,
    document: () => ({ formatVersion: 1, sinks }),
  };
}

export function testNotifications(
  ports: Ports & SinkPorts,
  options: TestNotificationOptions,
): Promise<UseCaseResult<TestNotificationDocument>> {
  return testSinks(ports, options, options.sink === undefined ? [] : [options.sink]);
}
