/** Continues from the schedules and runs that a release left in a cluster. */
import { keyOf } from '#core/object/key.ts';
import type { KubeObject } from '#core/object/object.ts';
import { instant } from '#core/time/instant.ts';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { INSTALLED_TYPES } from '#test/support/installation.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { type Facts, inDirectory, jsonFacts, type Run, valueFacts } from './interfaces.ts';

type Server = Awaited<ReturnType<typeof fakeApiServer>>;

/** A time in March 2027 as `DD HH:MM`, and then a command, `finish` to let the open runs succeed, `fail`, or `expire` to delete all runs. */
export type Step = string;

export interface SchedulingRecording {
  readonly situation: string;
  /** As the release left them. */
  readonly objects: readonly KubeObject[];
  readonly steps: readonly Step[];
  /** What the release did in each step. */
  readonly facts: Facts;
}

const EXACT_VALUES =
  /\.(slot|next|local|health|nextFrom|nextTo|succeeded\[\]|concurrencyGroup\..*|after\..*|frozenUntil|hasEnded) = /;

const runsIn = (server: Server): KubeObject[] =>
  server.objects().filter(({ kind }) => /^(Backup)?Job$/.test(kind));

/** The condition of a Job and the phase of a BackupJob, by the step that ends them. */
const ENDS = {
  finish: { type: 'Complete', phase: 'Succeeded' },
  fail: { type: 'Failed', phase: 'Failed' },
};

function endRuns(server: Server, { type, phase } = ENDS.finish): void {
  const open = runsIn(server).filter(
    ({ status = {} }) => !/"(Complete|Succeeded|Failed)"/.test(JSON.stringify(status)),
  );
  for (const run of open) {
    const status = run.kind === 'Job' ? { conditions: [{ type, status: 'True' }] } : { phase };
    server.edit(keyOf(run), (stored) => ({ ...stored, status }));
  }
}

function annotationOf({ metadata }: KubeObject, key: string): string | undefined {
  return metadata.annotations?.[`minutehand.dev/${key}`];
}

/** What later ticks read from an object. An unrecorded run has no time to live until a tick releases it. */
function recordsOf(object: KubeObject): string[] {
  const values = [
    ...['next-slot', 'after-result', 'unrecorded', 'gaps'].map((key) => [key, annotationOf(object, key)]),
    ['time to live', object.spec?.ttlSecondsAfterFinished],
  ];
  return values.flatMap(([key, value]) =>
    value === undefined ? [] : `${key} of ${object.metadata.name} = ${value}`,
  );
}

function printedFacts(stdout: string): string[] {
  if (!stdout.startsWith('{')) return [];
  const json = JSON.parse(stdout);
  return [...jsonFacts(json), ...valueFacts(json).filter((fact) => EXACT_VALUES.test(fact))];
}

async function playStep(run: Run, server: Server, step: Step) {
  const [day, clock, ...words] = step.split(' ');
  const now = `2027-03-${day}T${clock}:00Z`;
  server.configure({ now: instant(Date.parse(now) / 1000) });
  const earlier = new Set(runsIn(server).map(({ metadata }) => metadata.name));
  const controller = words.includes('--wait') ? setInterval(endRuns, 200, server) : undefined;
  const { code, stdout } = await inDirectory({ kubeconfig: plainKubeconfig(server.url) }, (cwd) =>
    run(`${words.join(' ')} --kubeconfig kubeconfig --now ${now}`, cwd),
  ).finally(() => clearInterval(controller));
  const started = runsIn(server)
    .filter(({ metadata }) => !earlier.has(metadata.name))
    .map((one) => `${one.metadata.name} for ${annotationOf(one, 'slot')}`);
  const records = server.objects().flatMap(recordsOf);
  // One fact names all runs, so that an additional run is a difference too.
  const starts = `starts ${started.sort().join(', ') || 'nothing'}`;
  return { stdout, facts: [`exit ${code}`, starts, ...records, ...printedFacts(stdout)] };
}

/** Returns the facts of each step, the resulting objects, and the output of the last command. */
export async function play(run: Run, objects: readonly KubeObject[], steps: readonly Step[]) {
  const server = await fakeApiServer({ kinds: INSTALLED_TYPES, objects });
  const facts: Facts = {};
  let output = '';
  try {
    for (const step of steps) {
      if (step.endsWith(' expire')) {
        for (const one of runsIn(server)) server.remove(keyOf(one));
        continue;
      }
      const end = ENDS[step.split(' ')[2]];
      if (end !== undefined) {
        endRuns(server, end);
        continue;
      }
      const played = await playStep(run, server, step);
      facts[step] = played.facts;
      output = played.stdout;
    }
    return { facts, output, objects: server.objects().filter(({ kind }) => kind !== 'Event') };
  } finally {
    await server.close();
  }
}
