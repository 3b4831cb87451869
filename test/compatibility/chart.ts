import { globSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { parse, parseAllDocuments } from 'yaml';
import { type Facts, INTERFACES, valueFacts } from './interfaces.ts';

const GIVEN =
  /= \S*given\S*$|^\.(kind|config|job\.activeDeadlineSeconds)\b|\.(suspend|completions|imagePullPolicy|cpu|memory) =|DeadlineSeconds = \d+$|\/aggregate-to-\w+ =|= (minutehand-heartbeat|MINUTEHAND_PING_URL)$|^\.spec\.schedule = 0 8 \* \* 1$/;

/**
 * The objects that the chart renders, and the places that the recorded values reach. Each further values file is
 * applied on top of values.yaml.
 */
export async function chartFacts(root: string): Promise<Facts> {
  const facts: Facts = {};
  for (const file of globSync(join(INTERFACES, 'values*.yaml')).sort()) {
    const rendered = await renderedFacts(root, `${join(INTERFACES, 'values.yaml')},${file}`);
    for (const [object, found] of Object.entries(rendered))
      facts[object] = [...new Set([...(facts[object] ?? []), ...found])];
  }
  return facts;
}

/** The parameters that a strategy accepts, and the values that reach it. Its templates are no interface. */
function strategyFacts({ planParameters, overridableParameters, ...templates }): string[] {
  const given = new Set(JSON.stringify(templates).match(/given-\w+/g));
  return valueFacts({ planParameters, overridableParameters, given: [...given] });
}

function classSettings({ application, parameters }) {
  const { 'minutehand.dev/job': job = '{}', ...others } = parameters;
  return { spec: { application, parameters: others }, job: JSON.parse(job) };
}

async function renderedFacts(root: string, values: string): Promise<Facts> {
  const { stdout } = await execa({
    cwd: root,
  })`helm template minutehand charts/minutehand -n minutehand --kube-version 1.34.0 --include-crds -f ${values}`;
  // An image is identified by its name and tag, so its digest can change.
  const text = stdout.replace(/@sha256:\w{64}/g, '');
  const objects = parseAllDocuments(text).flatMap((document) => document.toJS() ?? []);
  return Object.fromEntries(
    objects.map((object) => [
      `${object.kind} ${object.metadata.namespace ?? ''}/${object.metadata.name}`,
      object.kind === 'JobBackupStrategy'
        ? strategyFacts(object.spec)
        : valueFacts({
            ...object,
            ...(object.kind === 'BackupClass' && classSettings(object.spec.strategies[0])),
            url: atob(object.data?.url ?? ''),
            config: parse(object.data?.['config.yaml'] ?? '{}'),
          }).filter((fact) => GIVEN.test(fact)),
    ]),
  );
}
