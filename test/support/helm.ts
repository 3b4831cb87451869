import { execa } from 'execa';
import { MODE_SETTINGS } from '#tools/gen/chart/rbac.ts';
import { findProgram } from './find-program.ts';

export const HELM = findProgram('helm');

/** Saves the seconds in which Helm parses the OpenAPI documents. chart.test.ts installs with that validation. */
export const NO_VALIDATION = '--disable-openapi-validation';

/** Permits pods in all namespaces, unless later values set `workloadNamespaces`. */
export const ALL_NAMESPACES = '--values=test/fixtures/all-namespaces.yaml';

/** Runs a helm command on the chart, with values given as YAML on top of `ALL_NAMESPACES`. */
export async function helmChart(args: readonly string[], values: string): Promise<string> {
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

/** Values that set all modes. */
export function modeValues(fallback: string, modes: Readonly<Record<string, string>> = {}): string {
  const lines = MODE_SETTINGS.map((setting) => `  ${setting}: ${modes[setting] ?? fallback}\n`);
  return `config:\n${lines.join('')}`;
}
