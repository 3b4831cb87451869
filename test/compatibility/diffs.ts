/** The JSON of `diff` on the recorded changes.yaml, which covers fields and guards that no example shows. */
import { type Facts, inDirectory, jsonFacts, type Run, released, valueFacts } from './interfaces.ts';

interface Change {
  /** The manifests before the change. */
  readonly base: string;
  /** The change replaces each occurrence of the first text with the second. */
  readonly replace: readonly [string, string];
}

const LINE = 'diff --base base -f head --fail-on recommended --now 2026-11-30T12:00:00Z -o json';

export async function diffFacts(run: Run): Promise<Facts> {
  const facts: Facts = {};
  for (const [name, { base, replace }] of Object.entries<Change>(released('interfaces/changes'))) {
    const files = { 'base/all.yaml': base, 'head/all.yaml': base.replaceAll(...replace) };
    const { code, stdout } = await inDirectory(files, (cwd) => run(LINE, cwd));
    const json = JSON.parse(stdout);
    const values = valueFacts(json).filter((fact) =>
      /\.(guards?(\[\])?|effect|change|renamed\w+\.\w+) = /.test(fact),
    );
    facts[name] = [`exit ${code}`, ...jsonFacts(json), ...values];
  }
  return facts;
}
