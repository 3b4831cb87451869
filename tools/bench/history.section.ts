import { isSweepDue } from '#core/read-plan/sweep.ts';
import { instant } from '#core/time/instant.ts';
import type { ApiServer } from '#test/cluster/support/api-server.ts';
import { missingReason, readAssets } from '#test/cluster/support/assets.ts';
import type { AuditEntry } from '#test/cluster/support/audit-log.ts';
import { startTick } from '#test/cluster/support/tick-process.ts';
import { createNamespace } from '#test/cluster/world/api.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from '#test/cluster/world/definitions.ts';
import { requestsSentTo } from '#test/cluster/world/sent.ts';
import { seed, unseed } from './etcd-seed.ts';
import { type HistoryWorld, planWorld, policyWorld, SLOT } from './history-worlds.ts';
import { accountOf } from './scale.section.ts';
import type { Measurement, Section } from './section.ts';
import { trafficOf } from './traffic.ts';
import { withServer } from './with-server.ts';

export interface HistoryOptions {
  /** The share of the full size. */
  readonly size: number;
  readonly rounds: number;
  readonly namespaces: number | undefined;
}

/** The number of requests of each sort, and the time from the first one to the last response. */
export function profile(entries: readonly AuditEntry[]): string {
  const groups = Map.groupBy(
    entries,
    ({ verb, objectRef, requestURI }) =>
      `${requestURI.includes('status.phase') ? 'select' : verb} ${objectRef?.resource}`,
  );
  return [...groups]
    .map(([name, group]) => {
      const first = Math.min(...group.map((one) => Date.parse(one.requestReceivedTimestamp)));
      const last = Math.max(...group.map((one) => Date.parse(one.stageTimestamp)));
      return `${group.length} ${name} ${last - first} ms`;
    })
    .join(', ');
}

async function compare(
  server: ApiServer,
  bundle: string,
  world: HistoryWorld,
  rounds: number,
  say: (line: string) => void,
): Promise<readonly Measurement[]> {
  const { scenario, type, runType, schedules, due } = world;
  const namespaces = [...new Set(schedules.map(({ metadata }) => metadata.namespace ?? ''))];
  await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  for (const namespace of namespaces) await createNamespace(server, namespace);
  const ticker = { bundle, kubeconfig: await accountOf(server) };
  const sent = requestsSentTo(server);

  async function measure(subject: string, delay: number, count: number): Promise<Measurement> {
    const now = instant(SLOT + delay);
    const runs: number[] = [];
    let peak = 0;
    for (let round = 0; round < count; round++) {
      await unseed(
        server,
        runType,
        due.map((one) => world.runOf(one, SLOT)),
      );
      await seed(server, type, due);
      await sent.next();
      const { code, milliseconds, usage, stderr } = await startTick(ticker, now).ended;
      const entries = await sent.next();
      const { creates } = trafficOf(entries, runType);
      if (code !== 0 || usage === undefined || creates !== (delay < 0 ? 0 : due.length))
        throw new Error(`the tick created ${creates} runs and exited with ${code}: ${stderr.slice(0, 2000)}`);
      runs.push(milliseconds);
      peak = Math.max(peak, usage.peak);
      say(
        `${subject}: ${milliseconds.toFixed(0)} ms, CPU ${usage.cpu.toFixed(0)} ms, ${usage.peak.toFixed(0)} MiB; ${profile(entries)}`,
      );
    }
    const swept = namespaces.filter((one) => isSweepDue(one, now)).length;
    const note = `peak ${peak.toFixed(0)} MiB, ${swept} of ${namespaces.length} namespaces swept`;
    return { scenario, subject, runs, items: due.length, note };
  }

  await seed(server, type, schedules);
  await measure('warm-up', 10, 1);
  const baseline = await measure('without history', 10, rounds);
  for (const [one, objects] of world.history()) await seed(server, one, objects);
  let sweep = -60;
  while (!isSweepDue('team-0', instant(SLOT + sweep))) sweep -= 60;
  return [
    baseline,
    await measure('with history', 10, rounds),
    await measure('with history, five minutes late', 300, 1),
    await measure('with history, nothing due, sweep', sweep, 1),
  ];
}

/** Compares the same tick with and without history, on one API server. */
export function historySections({ size, rounds, namespaces }: HistoryOptions): readonly Section[] {
  return Object.entries({ 'history-plans': planWorld, 'history-runs': policyWorld }).map(
    ([name, worldOf]) => ({
      name,
      repeatsWithBaseline: true,
      run: async (say, bundle) => {
        const reason = missingReason(readAssets());
        if (reason === undefined)
          return withServer((server) => compare(server, bundle, worldOf(size, namespaces), rounds, say));
        say(`skipped because ${reason}: run npm run cluster:setup`);
        return [];
      },
    }),
  );
}
