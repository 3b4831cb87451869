/** The sinks that monitor the ticks: a heartbeat, a Pushgateway and OTLP. */

import { urlProblem } from '#app/session/config/parsers.ts';
import type { Optional } from '#app/session/options.ts';
import { invalidOptions } from '#app/session/result.ts';
import { VERSION } from '#app/session/version.ts';
import type { PushRequest } from '#core/model/push.ts';
import { expositionText } from '#health/render/metrics/exposition.ts';
import { otlpRequest, type ResourceAttributes } from '#health/render/metrics/otlp.ts';
import { otlpProtobuf } from '#health/render/metrics/otlp-protobuf.ts';
import { tickMetrics } from '#health/render/metrics/tick-metrics.ts';
import { isTickCompleted, type TickRecord } from '#health/telemetry/tick-record.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { cut } from '#render/text/wrap.ts';
import { type OtlpSettings, readOtlpSettings } from './otlp-settings.ts';
import type { Sink, SinkPorts } from './sink.ts';

/** The maximum timeout of a request. OTEL_* variables cannot raise it, because the next tick starts in a minute. */
const LIMIT_MS = 2000;
/** The length limit for a quoted response. */
const MAX_REASON_LENGTH = 200;

type Request = Omit<PushRequest, 'timeoutMs'> & Optional<{ timeoutMs: number }>;

async function send({ push }: SinkPorts, subject: string, request: Request): Promise<readonly string[]> {
  const reply = await push({ ...request, timeoutMs: Math.min(request.timeoutMs ?? LIMIT_MS, LIMIT_MS) });
  if (reply.state === 'taken') return [];
  const outcome = reply.state === 'partial' ? 'were sent' : 'could not be sent';
  return [`${subject} ${outcome}: ${cut(maskedText(reply.reason), MAX_REASON_LENGTH)}`];
}

function checkUrl(name: string, url: string): void {
  const problem = urlProblem(url);
  if (problem !== undefined) throw invalidOptions(`the ${name} address ${problem}`);
}

/** Messages show only the host, because the path and query may be secret. */
function shownHost(url: string): string {
  return new URL(url).host;
}

/** Each shard has its own group, so shards do not overwrite each other. */
function groupUrl(base: string, { shard }: TickRecord): string {
  const url = new URL(base);
  const path = url.pathname.replace(/\/+$/, '');
  const job = /\/metrics\/job(@base64)?\//.test(path) ? path : `${path}/metrics/job/minutehand`;
  url.pathname = shard === undefined ? job : `${job}/shard/${shard.index}`;
  return url.href;
}

/** Requests `success` after a tick that exits with 0, and `failure` after any other. */
export function pingSink(success: string | undefined, failure?: string): Sink {
  for (const url of [success, failure]) if (url !== undefined) checkUrl('ping', url);
  return async ({ exitCode }, ports) => {
    const url = exitCode === 0 ? success : failure;
    return url ? send(ports, `the ping to ${shownHost(url)}`, { method: 'GET', url, headers: {} }) : [];
  };
}

/** Pushes metrics. A failed tick uses POST instead of PUT, which keeps the stored last completion time. */
export function pushgatewaySink(url: string): Sink {
  checkUrl('Pushgateway', url);
  return (record, ports) =>
    send(ports, `metrics to the Pushgateway ${shownHost(url)}`, {
      method: isTickCompleted(record) ? 'PUT' : 'POST',
      url: groupUrl(url, record),
      headers: { 'Content-Type': 'text/plain; version=0.0.4; charset=utf-8' },
      body: expositionText(tickMetrics(record, ports.clock() / 1000)),
    });
}

async function readFiles(files: OtlpSettings['files'], ports: SinkPorts): Promise<PushRequest['tls']> {
  const texts = Object.entries(files).map(async ([name, path]) => [name, await ports.readText(path)]);
  return Object.fromEntries(await Promise.all(texts));
}

function identityOf({ shard }: TickRecord): ResourceAttributes {
  const part = shard === undefined ? {} : { 'service.instance.id': `shard-${shard.index}` };
  return { 'service.name': 'minutehand', 'service.version': VERSION, ...part };
}

/** Pushes metrics as the `OTEL_*` variables specify. Sends nothing unless they enable OTLP. */
export function otlpSink(): Sink {
  const skipped = (reason: string): string => `no metrics were pushed by OTLP: ${reason}`;
  return async (record, ports) => {
    const settings = readOtlpSettings(ports.env, identityOf(record));
    if (settings.state !== 'on') return settings.state === 'off' ? [] : [skipped(settings.reason)];
    const { url, encoding, headers, timeoutMs, resource, files, notes } = settings;
    const tls = await readFiles(files, ports).catch(() => undefined);
    if (tls === undefined)
      return [...notes, skipped('cannot read a certificate or key file named in OTEL_EXPORTER_OTLP_*')];
    const atMs = ports.clock();
    const request = otlpRequest(tickMetrics(record, atMs / 1000), { resource, version: VERSION, atMs });
    const isJson = encoding === 'json';
    const failures = await send(ports, `metrics to ${shownHost(url)} by OTLP`, {
      method: 'POST',
      url,
      headers: { ...headers, 'Content-Type': isJson ? 'application/json' : 'application/x-protobuf' },
      body: isJson ? JSON.stringify(request) : otlpProtobuf(request),
      timeoutMs,
      tls,
    });
    return [...notes, ...failures];
  };
}
