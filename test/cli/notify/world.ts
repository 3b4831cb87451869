import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { JsonObject } from '#core/object/object.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { type CliOverrides, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const STATUS = { lastScheduleTime: '2026-06-10T03:00:00Z', lastSuccessfulTime: '2026-06-10T03:01:00Z' };
export const SINK = { name: 'ops', type: 'webhook', urlEnv: 'HOOK' };
export const STATE_FILE = 'state/coordination.k8s.io/lease/minutehand/minutehand-notifications.json';

export const healthy = (name: string, metadata: JsonObject = {}) =>
  cronJob(name, { status: STATUS, metadata });
export const broken = (name: string, metadata: JsonObject = {}) =>
  cronJob(name, { status: STATUS, metadata, spec: { schedule: 'every day' } });

/** A state directory and a receiver, whose URL is in the variable HOOK. */
export async function notificationFixture(sinks: readonly object[] = [SINK], config: object = {}) {
  const receiver = await startReceiver();
  const cwd = await temporaryFolder({
    'in/a.json': list(),
    'config.yaml': JSON.stringify({ notifications: { sinks }, ...config }),
  });
  const env = { HOOK: `${receiver.url}/Tok3n-s3cret` };
  const run = (args: readonly string[], io: CliOverrides = {}) =>
    runMinutehand([...args, '--config', 'config.yaml'], { cwd, env, ...io });

  /** Runs a tick some minutes after 04:00, and returns the events that the receiver got. */
  async function tick(
    minute: number,
    objects: readonly object[] | string,
    more: readonly string[] = [],
    io: CliOverrides = {},
  ) {
    await writeFile(join(cwd, 'in/a.json'), typeof objects === 'string' ? objects : list(...objects));
    const before = receiver.received.length;
    const now = new Date(Date.parse('2026-06-10T04:00:00Z') + minute * 60_000).toISOString();
    const result = await run(['reconcile', '-f', 'in', '--state', 'state', '--now', now, ...more], io);
    const requests = receiver.received.slice(before);
    const events = requests
      .filter(({ body }) => String(body).startsWith('{'))
      .flatMap(({ body }): string[] =>
        (JSON.parse(String(body)).events ?? []).map(
          ({ status, name }: Record<string, string>) => `${status} ${name}`,
        ),
      );
    return { ...result, requests, events };
  }
  return { ...receiver, cwd, env, run, tick };
}
