import type { MetricFamily } from './tick-metrics.ts';

/** Resource attributes, such as `service.name`. */
export type ResourceAttributes = Readonly<Record<string, string>>;

/** The subset of `ExportMetricsServiceRequest` (opentelemetry-proto v1) needed for gauges. */
export type OtlpRequest = ReturnType<typeof otlpRequest>;

interface OtlpOptions {
  readonly resource: ResourceAttributes;
  readonly version: string;
  /** Milliseconds since 1970. */
  readonly atMs: number;
}

function keyValues(words: readonly (readonly [string, string])[]) {
  return words.map(([key, stringValue]) => ({ key, value: { stringValue } }));
}

export function otlpRequest(families: readonly MetricFamily[], { resource, version, atMs }: OtlpOptions) {
  // Protobuf JSON encodes 64-bit integers as strings.
  const timeUnixNano = `${Math.trunc(atMs)}000000`;
  const metrics = families.map(({ definition, samples }) => {
    const { dotted, help, unit, labels } = definition;
    const dataPoints = samples.map((sample) => ({
      attributes: keyValues(labels.map((label, index) => [label, sample.labels[index] ?? ''])),
      timeUnixNano,
      asDouble: sample.value,
    }));
    return { name: dotted, description: help, unit, gauge: { dataPoints } };
  });
  return {
    resourceMetrics: [
      {
        resource: { attributes: keyValues(Object.entries(resource)) },
        scopeMetrics: [{ scope: { name: 'minutehand', version }, metrics }],
      },
    ],
  };
}
