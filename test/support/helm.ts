import { hash } from 'node:crypto';
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { execa } from 'execa';
import { parse } from 'yaml';
import { MODE_SETTINGS } from '#tools/gen/chart/rbac.ts';
import { findProgram } from './find-program.ts';

export const HELM = findProgram('helm');

/** Saves the seconds in which Helm parses the OpenAPI documents. chart.test.ts installs once with that validation. */
export const NO_VALIDATION = '--disable-openapi-validation';

/** Permits pods in all namespaces, unless later values set `workloadNamespaces`. */
export const ALL_NAMESPACES = '--values=test/fixtures/all-namespaces.yaml';

async function runHelm(args: readonly string[], values: string): Promise<string> {
  const chart = [
    'charts/minutehand',
    '--set=image.repository=registry.example/minutehand',
    ALL_NAMESPACES,
    '--values=-',
  ];
  // An upgrade decodes every stored revision several times.
  const env = { HELM_MAX_HISTORY: '2' };
  return (await execa('helm', [...args, ...chart], { input: values, env })).stdout;
}

/**
 * Runs a helm command on the chart, with values given as YAML on top of `ALL_NAMESPACES`. The workers of a test run share
 * the output of each `helm template`.
 */
export async function helmChart(args: readonly string[], values: string): Promise<string> {
  const shared = process.env['MINUTEHAND_TEST_RUN'];
  if (shared === undefined || args[0] !== 'template') return runHelm(args, values);
  const file = join(shared, `rendered-${hash('sha1', JSON.stringify([process.cwd(), args, values]))}`);
  if (existsSync(file)) return readFileSync(file, 'utf8');
  const output = await runHelm(args, values);
  writeFileSync(`${file}-${process.pid}`, output);
  renameSync(`${file}-${process.pid}`, file);
  return output;
}

/** Parses the rendered objects whose kind matches the pattern. Parsing all of them takes longer than rendering them. */
export function renderedObjects(text: string, kinds = '\\w+') {
  const wanted = new RegExp(`^kind: (${kinds})$`, 'm');
  const documents = `${text}\n`.split(/^---$/m).filter((one) => wanted.test(one));
  return documents.map((one) => parse(one));
}

/** Values that set all modes. */
export function modeValues(fallback: string, modes: Readonly<Record<string, string>> = {}): string {
  const lines = MODE_SETTINGS.map((setting) => `  ${setting}: ${modes[setting] ?? fallback}\n`);
  return `config:\n${lines.join('')}`;
}
