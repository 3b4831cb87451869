import type { OpenedStore } from '#app/session/ports.ts';
import { withoutInputs } from '#core/capture/without-inputs.ts';
import type { Settings } from '#core/kind/kind.ts';
import type { KubeObject } from '#core/object/object.ts';
import { configKeyOf } from '#core/text/config-key.ts';
import { formatInstant } from '#core/time/instant.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import type { MemoryStore } from '#test/fakes/memory-store.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import type { Scenario, TickPlan } from './scenario.ts';
import { openStore, withRejectedWrites } from './scenario-store.ts';

/** Converts a scenario's settings to a configuration file. */
function configOf({ graceSeconds, settings }: TickPlan): string {
  const { writers, retention, deadlines = {}, dst, defaultTimeZone }: Partial<Settings> = settings;
  const modes = { 'cron-job': 'manage', 'job-driver': 'manage', ...writers };
  const kept = { 'snapshot-policy': 'manage', ...retention };
  const sections = KINDS.flatMap(({ id, deadlineSection }) =>
    deadlineSection === undefined || deadlines[id] === undefined
      ? []
      : [[deadlineSection, { startingDeadlineSeconds: deadlines[id] }] as const],
  );
  const known = [...KINDS, ...DRIVERS].map(({ id }) => id);
  return JSON.stringify({
    ...Object.fromEntries(
      Object.entries(modes)
        .filter(([id]) => known.includes(id))
        .map(([id, mode]) => [configKeyOf(id), mode]),
    ),
    ...Object.fromEntries(Object.entries(kept).map(([id, mode]) => [configKeyOf(id), { retention: mode }])),
    ...Object.fromEntries(sections),
    defaults: { grace: `${graceSeconds}s`, timeZone: defaultTimeZone ?? 'UTC', dst },
    budgets: { maxCreates: settings.maxCreates, maxDeletes: settings.maxDeletes },
  });
}

/** A command's output on the source and on its capture. */
export interface OutputPair {
  readonly of: string;
  readonly source: string;
  readonly replay: string;
}

export interface Replay {
  readonly captured: CliResult;
  readonly pairs: readonly OutputPair[];
}

const CONFIG = 'config.json';
const CAPTURE = 'capture.yaml';

/** The exit code and stdout, which must be identical apart from the jobs' inputs, and the numbers of masks that they shift. */
function told({ code, stdout }: CliResult): string {
  const text = stdout.startsWith('{') ? JSON.stringify(withoutInputs(JSON.parse(stdout)), null, 2) : stdout;
  return `exit ${code}\n${text.replace(/\(masked \d+\)/g, '(masked)')}`;
}

const PLANS: readonly (readonly string[])[] = [
  ['plan', '-o', 'json'],
  ['plan', '--detailed-exitcode'],
];

/** Runs each command on a source and on a capture of it. */
export async function replayOn(
  source: readonly string[],
  world: Parameters<typeof runMinutehand>[1],
  verbs: readonly (readonly string[])[] = PLANS,
): Promise<Replay> {
  const captured = await runMinutehand(['capture', ...source], world);
  const offline = {
    ...world,
    readText: async (path: string) => {
      if (path === CAPTURE) return captured.stdout;
      throw Object.assign(new Error(`nobody asks for ${path}`), { code: 'ENOENT' });
    },
    openCluster: async () => {
      throw new Error('no cluster is asked');
    },
    openStore: async () => {
      throw new Error('no manifests are read');
    },
  };
  const pairs: OutputPair[] = [];
  for (const verb of verbs) {
    pairs.push({
      of: verb.join(' '),
      source: told(await runMinutehand([...verb, ...source], world)),
      replay: told(await runMinutehand([...verb, '--from', CAPTURE], offline)),
    });
  }
  return { captured, pairs };
}

function opened(store: MemoryStore, tick: TickPlan): OpenedStore {
  return { ...withRejectedWrites(store, tick.refuse), diagnostics: () => [] };
}

/** Runs every tick of a scenario on a fake cluster, and first compares its plan with that of a capture. */
export async function replayScenario(
  scenario: Scenario,
  change: (object: KubeObject) => KubeObject = (object) => object,
  selection: readonly string[] = [],
): Promise<readonly Replay[]> {
  const replays: Replay[] = [];
  let objects = scenario.objects.map(change);
  for (const tick of scenario.ticks) {
    const store = openStore(objects, tick);
    const text = configOf(tick);
    const world = {
      openCluster: async () => ({ ok: true as const, store: opened(store, tick) }),
      readText: async () => text,
    };
    const flags = ['--config', CONFIG, '--now', formatInstant(tick.now)];
    replays.push(await replayOn([...flags, ...selection], world));
    if (tick !== scenario.ticks.at(-1)) await runMinutehand(['reconcile', ...flags], world);
    objects = [...store.objects()];
  }
  return replays;
}
