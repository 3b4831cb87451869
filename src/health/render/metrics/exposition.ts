import type { MetricDefinition } from './definitions.ts';
import type { MetricFamily, MetricSample } from './tick-metrics.ts';

function labelText(value: string): string {
  if (!/[\\"\n]/.test(value)) return value;
  return value.replaceAll('\\', '\\\\').replaceAll('"', '\\"').replaceAll('\n', '\\n');
}

function sampleLine({ name, labels }: MetricDefinition, sample: MetricSample): string {
  let pairs = '';
  for (const [index, label] of labels.entries())
    pairs += `${index === 0 ? '' : ','}${label}="${labelText(sample.labels[index] ?? '')}"`;
  return `${name}${pairs && `{${pairs}}`} ${sample.value}\n`;
}

/** Lines that are joined at a time. Until then, each takes several times its length in memory. */
const CHUNK = 500;

/** The text exposition format of Prometheus, version 0.0.4. */
export function expositionText(families: readonly MetricFamily[]): string {
  const chunks: string[] = [];
  for (const { definition, samples } of families) {
    const { name, help } = definition;
    chunks.push(`# HELP ${name} ${help}\n# TYPE ${name} gauge\n`);
    for (let first = 0; first < samples.length; first += CHUNK) {
      const lines = samples.slice(first, first + CHUNK).map((sample) => sampleLine(definition, sample));
      chunks.push(lines.join(''));
    }
  }
  return chunks.join('');
}
