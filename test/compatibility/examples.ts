/** The whole JSON of each offline command on a release's examples. flags.ts covers the commands that need a server. */
import { globSync } from 'node:fs';
import { join } from 'node:path';
import {
  type Facts,
  type Files,
  inDirectory,
  jsonFacts,
  type Run,
  readAll,
  valueFacts,
} from './interfaces.ts';

type Outputs = Record<string, { code: number; json: unknown }>;

export const manifestsIn = (directory: string): Files =>
  Object.fromEntries(
    globSync('*.yaml', { cwd: directory })
      .sort()
      .map((name) => [name, readAll(directory, name)]),
  );

export async function outputsOf(run: Run, manifests: Files, lines: string[]): Promise<Outputs> {
  const files = Object.entries(manifests).flatMap(([name, text]) => [
    [`in/${name}`, text],
    [`base/${name}`, text.replace(/^( +(?:schedule|cron)): .+/m, '$1: "5 5 * * *"')],
  ]);
  const outputs: Outputs = {};
  for (const line of lines) {
    const { code, stdout } = await inDirectory(Object.fromEntries(files), (cwd) =>
      run(`${line} -f in -o json`, cwd),
    );
    outputs[line] = { code, json: JSON.parse(stdout || '{}') };
  }
  return outputs;
}

/** Exit codes, fields, codes, kinds and slots. The pods that a driver renders are no interface. */
export function outputsFacts(outputs: Outputs): Facts {
  return Object.fromEntries(
    Object.entries(outputs).map(([line, { code, json }]) => [
      line,
      [
        `exit ${code}`,
        ...jsonFacts(json),
        ...valueFacts(json).filter((fact) => /\.(kind|slot|next|health) = /.test(fact)),
      ].filter((fact) => !fact.includes('.body.spec.template.')),
    ]),
  );
}

export async function recordExamples(run: Run, root: string) {
  const examples = [];
  const names = globSync('*/expected', { cwd: join(root, 'examples') }).map((path) => path.split('/')[0]);
  for (const name of [...names.sort(), 'demo/manifests']) {
    const directory = join(root, 'examples', name);
    const manifests = manifestsIn(directory);
    if (Object.keys(manifests).length === 0) continue;
    const { now = '2026-11-30T03:00:20Z' } = JSON.parse(readAll(directory, 'expected/plan.json') || '{}');
    const { schedules } = JSON.parse((await run(`plan -f . --now ${now} -o json`, directory)).stdout);
    const from = new Date(Date.parse(now) - 86_400_000).toISOString();
    const commands = [
      ...[
        'plan',
        'reconcile',
        'next',
        'status --history',
        'coverage',
        'capture',
        'get backups',
        'get handovers',
      ],
      ...['timeline --window 1d', 'simulate --for 1h', 'diff --base base --window 1d'],
      ...schedules
        .slice(0, 1)
        .flatMap((one) =>
          ['explain --history', 'run --despite-running', `backfill --despite-running --from ${from}`].map(
            (command) => `${command} ${one.kind}/${one.name} -n ${one.namespace} --state state`,
          ),
        ),
    ];
    const lines = ['validate', ...commands.map((command) => `${command} --now ${now}`)];
    examples.push({ name, manifests, outputs: await outputsOf(run, manifests, lines) });
  }
  return examples;
}
