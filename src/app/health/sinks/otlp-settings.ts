/** The settings of the sink for OTLP metrics. */

import { omitUndefined } from '#core/object/omit-undefined.ts';
import type { ResourceAttributes } from '#health/render/metrics/otlp.ts';
import type { Environment } from './sink.ts';

/** The settings from OpenTelemetry's standard environment variables. */
export interface OtlpSettings {
  readonly url: string;
  readonly encoding: 'protobuf' | 'json';
  readonly headers: Readonly<Record<string, string>>;
  readonly timeoutMs: number | undefined;
  readonly resource: ResourceAttributes;
  /** Paths of PEM files. */
  readonly files: { readonly ca?: string; readonly cert?: string; readonly key?: string };
  /** Notes about ignored settings. They never include values, which may be secret. */
  readonly notes: readonly string[];
}

type ReadOtlp =
  | { readonly state: 'off' }
  /** OTLP is enabled with unsupported settings. */
  | { readonly state: 'unusable'; readonly reason: string }
  | ({ readonly state: 'on' } & OtlpSettings);

const EXPORTER = 'OTEL_METRICS_EXPORTER';
const LOCAL = 'http://localhost:4318';
const PATH = '/v1/metrics';

/** An empty variable counts as unset. */
function variable(env: Environment, name: string): string | undefined {
  return env[name]?.trim() || undefined;
}

/** The metrics-specific variable takes precedence over the general one. */
function named(env: Environment, name: string): readonly [string, string] | undefined {
  for (const full of [`OTEL_EXPORTER_OTLP_METRICS_${name}`, `OTEL_EXPORTER_OTLP_${name}`]) {
    const value = variable(env, full);
    if (value !== undefined) return [full, value];
  }
  return undefined;
}

/** Whether the environment enables OTLP metrics. */
export function isOtlpEnabled(env: Environment): boolean {
  if (variable(env, 'OTEL_SDK_DISABLED')?.toLowerCase() === 'true') return false;
  const exporter = variable(env, EXPORTER);
  if (exporter === 'none') return false;
  return exporter !== undefined || named(env, 'ENDPOINT') !== undefined;
}

function decoded(text: string): string | undefined {
  try {
    return decodeURIComponent(text.trim());
  } catch {
    return undefined;
  }
}

/** Parses percent-encoded `key=value,key=value` pairs. */
function readPairs(env: Environment, name: string, notes: string[]): Record<string, string> {
  const pairs: Record<string, string> = {};
  for (const part of (variable(env, name) ?? '').split(',')) {
    if (part.trim() === '') continue;
    const at = part.indexOf('=');
    const key = at < 1 ? undefined : decoded(part.slice(0, at));
    const value = decoded(part.slice(at + 1));
    if (key === undefined || key === '' || value === undefined)
      notes.push(`${name} has an entry that is not a percent-encoded key=value pair; ignoring it`);
    else pairs[key] = value;
  }
  return pairs;
}

function readTimeout(env: Environment, notes: string[]): number | undefined {
  const found = named(env, 'TIMEOUT');
  if (found === undefined) return undefined;
  const [name, value] = found;
  if (/^\d{1,9}$/.test(value)) return Number(value) === 0 ? undefined : Number(value);
  notes.push(`${name} is not a number of milliseconds; ignoring it`);
  return undefined;
}

/** The metrics endpoint is used as it is. The general endpoint is a base URL. */
function endpointOf(env: Environment): readonly [string, string] {
  const own = 'OTEL_EXPORTER_OTLP_METRICS_ENDPOINT';
  const [name, value] = named(env, 'ENDPOINT') ?? ['its default', LOCAL];
  return [name, name === own ? value : `${value.replace(/\/+$/, '')}${PATH}`];
}

/** `OTEL_SERVICE_NAME` takes precedence over the `service.name` attribute. */
function resourceOf(env: Environment, identity: ResourceAttributes, notes: string[]): ResourceAttributes {
  const attributes = readPairs(env, 'OTEL_RESOURCE_ATTRIBUTES', notes);
  const name = variable(env, 'OTEL_SERVICE_NAME');
  return { ...identity, ...attributes, ...(name === undefined ? {} : { 'service.name': name }) };
}

function filesOf(env: Environment): OtlpSettings['files'] {
  const [, ca] = named(env, 'CERTIFICATE') ?? [];
  const [, cert] = named(env, 'CLIENT_CERTIFICATE') ?? [];
  const [, key] = named(env, 'CLIENT_KEY') ?? [];
  return omitUndefined({ ca, cert, key });
}

const ENCODINGS: Readonly<Record<string, OtlpSettings['encoding']>> = {
  'http/protobuf': 'protobuf',
  'http/json': 'json',
};

/** Reads the OTLP exporter's variables. `identity` holds the default resource attributes. */
export function readOtlpSettings(env: Environment, identity: ResourceAttributes): ReadOtlp {
  if (!isOtlpEnabled(env)) return { state: 'off' };
  const exporter = variable(env, EXPORTER);
  if (exporter !== undefined && exporter !== 'otlp')
    return { state: 'unusable', reason: `${EXPORTER} must be otlp or none` };
  const [protocolName, protocol] = named(env, 'PROTOCOL') ?? ['', 'http/protobuf'];
  const encoding = ENCODINGS[protocol];
  if (encoding === undefined) {
    const reason = `${protocolName} must be http/protobuf or http/json; gRPC is not supported`;
    return { state: 'unusable', reason };
  }
  const [endpointName, url] = endpointOf(env);
  if (!URL.canParse(url) || !/^https?:$/.test(new URL(url).protocol))
    return { state: 'unusable', reason: `${endpointName} must be an http or https URL` };
  const notes: string[] = [];
  const headers = {
    ...readPairs(env, 'OTEL_EXPORTER_OTLP_HEADERS', notes),
    ...readPairs(env, 'OTEL_EXPORTER_OTLP_METRICS_HEADERS', notes),
  };
  const timeoutMs = readTimeout(env, notes);
  const resource = resourceOf(env, identity, notes);
  return { state: 'on', url, encoding, headers, timeoutMs, resource, files: filesOf(env), notes };
}
