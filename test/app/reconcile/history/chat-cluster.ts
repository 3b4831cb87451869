/** Plays real ticks, with the Job driver, the run history and a chat sink, on a store in memory. */

import { expect } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { lifecycle } from '#schedules/cron-job/runs.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';
import { type MemberSketch, memberObjects } from '#test/support/group-members.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { HOUR, MINUTE } from './cluster.ts';

export const ZONE = 'Europe/Berlin';
const LOCAL_HOUR = new Intl.DateTimeFormat('en-GB', { timeZone: ZONE, hour: 'numeric' });

/** Converts a local hour after any clock change of the day that starts at this UTC midnight. */
export function localTime(midnight: number, hour: number): number {
  const offset = Number(LOCAL_HOUR.format((midnight + 12 * HOUR) * 1000)) - 12;
  return midnight + (hour - offset) * HOUR;
}

/** Gives a failed Job a message. */
function withError(job: KubeObject, message: string | undefined): KubeObject {
  const conditions = job.status.conditions.map((one) => (one.type === 'Failed' ? { ...one, message } : one));
  return message === undefined ? job : { ...job, status: { ...job.status, conditions } };
}

/** The Plan must be named `dump`. A run takes ten minutes and succeeds, unless `durations` or `failing` has its schedule. */
export function chatCluster(
  members: readonly MemberSketch[],
  firstDay: string,
  remindAfter: string,
  error?: string,
) {
  const start = Date.parse(firstDay) / 1000;
  const sinks = [{ name: 'chat', type: 'slack', urlEnv: 'HOOK' }];
  const config = {
    lease: 'minutehand/minutehand',
    jobDriver: 'manage',
    notifications: { sinks, remindAfter },
  };
  const [database] = plannedDatabase('shop', '');
  const [strategy, backupClass] = DUMP_CLASS;
  const deleting = { ...strategy, spec: { ...strategy.spec, deleteTemplate: strategy.spec.template } };
  const objects = [deleting, backupClass, database, ...memberObjects(members, 'shop', firstDay)];
  const store = memoryStore({ objects, now: instant(start) });
  const messages: string[] = [];
  const turns: { name: string; from: number; until: number }[] = [];
  const running = new Map<KubeObject, number>();
  const durations: Record<string, number> = {};
  const failing = new Set<string>();
  let now = instant(start);

  function begin(job: KubeObject): void {
    const [name] = job.metadata.name.split('-');
    const until = now + (durations[name] ?? 10 * MINUTE);
    store.edit(keyOf(job), (one) => lifecycle.begun(one, now));
    running.set(job, until);
    if (/^\w+-\d+(-backup)?$/.test(job.metadata.name)) turns.push({ name, from: now, until });
  }

  async function create(type, object: KubeObject) {
    const result = await store.create(type, object);
    if (!result.ok) return result;
    // The store's own clock stands still.
    const key = keyOf(object);
    store.edit(key, (one) => ({
      ...one,
      metadata: { ...one.metadata, creationTimestamp: formatInstant(now) },
    }));
    if (object.kind === 'Job') begin(object);
    return { ok: true, object: (await store.get(type, key)).object };
  }

  const command = (...argv: string[]) =>
    runMinutehand([...argv, '--config', 'config.yaml'], {
      env: { HOOK: 'http://hook.example/' },
      clock: () => now * 1000,
      readText: async () => JSON.stringify(config),
      openCluster: async () => ({ ok: true, store: { ...store, create, diagnostics: () => [] } }),
      push: async ({ body }) => {
        messages.push(`${formatInstant(now)} ${body}`);
        return { state: 'taken' };
      },
    });

  async function tickAt(at: number): Promise<void> {
    now = instant(at);
    for (const [job, until] of running) {
      if (until > now) continue;
      const outcome = failing.has(job.metadata.name.split('-')[0]) ? 'failed' : 'succeeded';
      store.edit(keyOf(job), (one) => withError(lifecycle.ended(one, instant(until), outcome), error));
      running.delete(job);
    }
    const { code, stderr } = await command('reconcile');
    expect(code, stderr).toBe(0);
  }

  /** Ticks at these times, when a Job ends, and in the minute after a backup. */
  async function play(times: readonly number[]): Promise<void> {
    for (const event of store.objects().filter(({ kind }) => kind === 'Event')) store.remove(keyOf(event));
    for (;;) {
      const afterBackup = (turns.findLast(({ name }) => name === 'dump')?.until ?? 0) + MINUTE;
      const next = Math.min(...[...times, ...running.values(), afterBackup].filter((at) => at > now));
      if (next === Infinity) return;
      await tickAt(next);
    }
  }

  return { messages, turns, durations, failing, command, play };
}
