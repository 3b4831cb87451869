/** The JSON of the weekly summary, for a week whose run history a release has written. */
import { LAST_COMPLETED_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import {
  DAY,
  every,
  HOUR,
  nativeCronJob,
  START,
  simulatedCluster,
  time,
} from '#test/app/reconcile/history/cluster.ts';
import { type Facts, jsonFacts, valueFacts } from './interfaces.ts';

const END = START + 9 * DAY + 8 * HOUR + 70;
/** Each has its own sink, so the document has several verdicts. */
const NAMESPACES = ['good', 'healed', 'broken', 'paused'];
const SINKS = NAMESPACES.map((name) => ({ name, type: 'slack', urlEnv: 'HOOK', namespaces: [name] }));
const CONFIG = { notifications: { cluster: 'prod', sinks: SINKS } };
const EXACT_VALUES =
  /^\.(from|to|lastTick|verdict|name|namespace|health|muted|pause|coverage|counts\.(succeeded|failed)) = /;

export interface SummaryRecording {
  /** As the release left them. */
  readonly objects: readonly KubeObject[];
  readonly facts: Facts;
}

const exactValues = (value: unknown): string[] => valueFacts(value).filter((fact) => EXACT_VALUES.test(fact));

export async function summaryFacts(
  objects: readonly KubeObject[],
  simulate = simulatedCluster,
): Promise<Facts> {
  const cluster = simulate(objects, { config: CONFIG });
  cluster.advanceTo(END);
  const { code, stdout } = await cluster.command('notify', 'summary', '-o', 'json');
  const json = JSON.parse(stdout);
  const facts: Facts = { summary: [`exit ${code}`, ...jsonFacts(json), ...exactValues(json)] };
  for (const sink of json.sinks) facts[`sink ${sink.name}`] = exactValues(sink);
  for (const schedule of json.schedules) facts[`schedule ${schedule.name}`] = exactValues(schedule);
  return facts;
}

/** The simulated cluster does not store the ticks' own Lease. */
const TICK_LEASE: KubeObject = {
  apiVersion: 'coordination.k8s.io/v1',
  kind: 'Lease',
  metadata: {
    name: 'minutehand',
    namespace: 'minutehand',
    annotations: { [LAST_COMPLETED_ANNOTATION]: time(END) },
  },
};

export async function recordSummary(simulate: typeof simulatedCluster): Promise<SummaryRecording> {
  const jobs = NAMESPACES.map((name) =>
    nativeCronJob(name, '0 0 * * *', { suspend: name === 'paused' }, name),
  );
  const cluster = simulate(jobs, {
    config: CONFIG,
    ttl: 2 * DAY,
    fate: (nth, { metadata: { name } }) => {
      const hasFailed = (name === 'healed' && nth === 2) || (name === 'broken' && nth > 5);
      return { outcome: hasFailed ? 'failed' : 'succeeded', seconds: 30 };
    },
  });
  await cluster.ticksAt(every(HOUR / 2, START + 70, (END - START - 70) / (HOUR / 2) + 1));
  const objects = [...cluster.store.objects().filter(({ kind }) => kind !== 'Event'), TICK_LEASE];
  return { objects, facts: await summaryFacts(objects, simulate) };
}
