import { join } from 'node:path';
import { execa } from 'execa';
import { parse, parseAllDocuments } from 'yaml';
import { type Facts, valueFacts } from './interfaces.ts';

const GIVEN = /= \S*given\S*$|^\.(kind|config)\b|\.(suspend|completions|imagePullPolicy|cpu|memory) =/;

/** The objects that the chart renders for the released values, and the places that those values reach. */
export async function chartFacts(root: string): Promise<Facts> {
  const values = join(import.meta.dirname, 'released/0.2.0/values.yaml');
  const { stdout } = await execa({
    cwd: root,
  })`helm template minutehand charts/minutehand -n minutehand --kube-version 1.34.0 -f ${values}`;
  const objects = parseAllDocuments(stdout).flatMap((document) => document.toJS() ?? []);
  return Object.fromEntries(
    objects.map((object) => [
      `${object.kind} ${object.metadata.namespace ?? ''}/${object.metadata.name}`,
      valueFacts({ ...object, config: parse(object.data?.['config.yaml'] ?? '{}') }).filter((fact) =>
        GIVEN.test(fact),
      ),
    ]),
  );
}
