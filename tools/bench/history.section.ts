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
import { type ProcessSample, summarize } from './process-samples.ts';
import { accountOf } from './scale.section.ts';
import { buildsWith, type Measurement, type NamedBuild, type Section } from './section.ts';
import { trafficOf } from './traffic.ts';
import { takeTurns } from './turns.ts';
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
  builds: readonly NamedBuild[],
  world: HistoryWorld,
  rounds: number,
  say: (line: string) => void,
): Promise<readonly Measurement[]> {
  const { scenario, type, runType, schedules, due } = world;
  const namespaces = [...new Set(schedules.map(({ metadata }) => metadata.namespace ?? ''))];
  await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
  for (const namespace of namespaces) await createNamespace(server, namespace);
  const kubeconfig = await accountOf(server);
  const sent = requestsSentTo(server);

  /** Undoes the previous tick, and runs one `delay` seconds after the slot. */
  async function tick(
    subject: string,
    { bundle, suffix }: NamedBuild,
    delay: number,
  ): Promise<ProcessSample> {
    const runs = due.map((one) => world.runOf(one, SLOT));
    await unseed(server, runType, runs);
    await seed(server, type, due);
    await sent.next();
    const { code, milliseconds, usage, stderr } = await startTick(
      { bundle, kubeconfig },
      instant(SLOT + delay),
    ).ended;
    const entries = await sent.next();
    const { creates } = trafficOf(entries, runType);
    if (code !== 0 || usage === undefined || creates !== (delay < 0 ? 0 : due.length))
      throw new Error(`the tick created ${creates} runs and exited with ${code}: ${stderr.slice(0, 2000)}`);
    say(
      `${subject}${suffix}: ${milliseconds.toFixed(0)} ms, CPU ${usage.cpu.toFixed(0)} ms, ${usage.peak.toFixed(0)} MiB; ${profile(entries)}`,
    );
    return { milliseconds, ...usage };
  }

  /** Each build has a scenario of its own. */
  async function measure(subject: string, delay: number, count = rounds): Promise<readonly Measurement[]> {
    const results = await takeTurns(builds, count, (build) => tick(subject, build, delay));
    const swept = namespaces.filter((one) => isSweepDue(one, instant(SLOT + delay))).length;
    return results.map(([{ suffix }, samples]) => ({
      scenario: `${scenario}${suffix}`,
      subject,
      items: due.length,
      ...summarize(samples, `${swept} of ${namespaces.length} namespaces swept`),
    }));
  }

  await seed(server, type, schedules);
  await measure('warm-up', 10, 1);
  const without = await measure('without history', 10);
  for (const [one, objects] of world.history()) await seed(server, one, objects);
  let sweep = -60;
  while (!isSweepDue('team-0', instant(SLOT + sweep))) sweep -= 60;
  return [
    ...without,
    ...(await measure('with history', 10)),
    ...(await measure('with history, five minutes late', 300)),
    ...(await measure('with history, nothing due, sweep', sweep)),
  ];
}

/** Compares the same tick with and without history, on one API server. */
export function historySections(
  { size, rounds, namespaces }: HistoryOptions,
  baseline: string | undefined,
): readonly Section[] {
  const builds = buildsWith(baseline);
  return Object.entries({ 'history-plans': planWorld, 'history-runs': policyWorld }).map(
    ([name, worldOf]) => ({
      name,
      run: async (say) => {
        const reason = missingReason(readAssets());
        if (reason === undefined)
          return withServer((server) => compare(server, builds, worldOf(size, namespaces), rounds, say));
        say(`skipped because ${reason}: run npm run cluster:setup`);
        return [];
      },
    }),
  );
}
