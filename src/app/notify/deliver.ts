import type { SinkSettings } from '#app/config/config.ts';
import { urlProblem } from '#app/config/parsers.ts';
import type { Ports } from '#app/ports.ts';
import type { SinkPorts } from '#app/sinks/sink.ts';
import type { PushRequest } from '#core/model/push.ts';
import { alertmanagerRequest } from '#health/render/notify/alertmanager.ts';
import { ntfyRequest, slackRequest } from '#health/render/notify/chat.ts';
import {
  jsonRequest,
  type Notification,
  type SinkRequest,
  webhookRequest,
} from '#health/render/notify/notification.ts';
import { type BodyTemplate, READY_TEMPLATES, unnamedEvents } from '#health/render/notify/templates.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { cut } from '#render/text/wrap.ts';
import { ownTemplate, renderBody, templateProblem } from './templated-body.ts';

export type DeliveryPorts = SinkPorts & Pick<Ports, 'renderJson'>;

/** Why a notification was not delivered. The reason never includes the URL, which may be secret. */
export interface DeliveryFailure {
  readonly reason: string;
  readonly retryAfterSeconds?: number | undefined;
  /** The sink rejected the content, so the same message would fail again. */
  readonly isRejected?: boolean;
}

export interface Delivery extends Pick<SinkRequest, 'unnamed'> {
  readonly failure?: DeliveryFailure;
}

export const SEND_TIMEOUT_MS = 5000;

async function templatedRequest(
  ports: DeliveryPorts,
  template: BodyTemplate,
  notification: Notification,
  address: string,
): Promise<SinkRequest | DeliveryFailure> {
  const rendered = await renderBody(ports, template, notification);
  // The summary alone may still render, for example if there were too many events for the template's limits.
  if (!rendered.ok)
    return { reason: `its template fails: ${maskedText(rendered.problem)}`, isRejected: true };
  const url = new URL(address);
  for (const [name, value] of Object.entries(template.query ?? {})) url.searchParams.set(name, value);
  return { ...jsonRequest(url.href, rendered.value), unnamed: unnamedEvents(notification, template) };
}

async function requestOf(
  ports: DeliveryPorts,
  sink: SinkSettings,
  notification: Notification,
  url: string,
): Promise<SinkRequest | DeliveryFailure> {
  switch (sink.type) {
    case 'alertmanager':
      return alertmanagerRequest(notification, url, ports.clock());
    case 'slack':
      return slackRequest(notification, url);
    case 'ntfy':
      return ntfyRequest(notification, url);
    case 'teams':
    case 'telegram':
    case 'discord':
      return templatedRequest(ports, READY_TEMPLATES[sink.type], notification, url);
    case 'webhook': {
      const template = ownTemplate(sink);
      if (template === undefined) return webhookRequest(notification, url);
      return templatedRequest(ports, template, notification, url);
    }
  }
}

function telegramUrlProblem(text: string): string | undefined {
  const { pathname, searchParams } = new URL(text);
  if (/\/sendMessage$/i.test(pathname) && searchParams.get('chat_id')) return undefined;
  return 'must have the form https://api.telegram.org/botTOKEN/sendMessage?chat_id=ID';
}

async function readUrl(
  { type, urlEnv, urlFile = '' }: SinkSettings,
  { env, readText }: SinkPorts,
): Promise<string | DeliveryFailure> {
  const source = urlEnv === undefined ? `the file ${urlFile}` : `the variable ${urlEnv}`;
  const url = (urlEnv === undefined ? await readText(urlFile).catch(() => undefined) : env[urlEnv])?.trim();
  if (!url)
    return { reason: `${source} is missing, empty or unreadable; supply the URL there, from a Secret` };
  const problem = urlProblem(url) ?? (type === 'telegram' ? telegramUrlProblem(url) : undefined);
  return problem === undefined ? url : { reason: `the content of ${source} ${problem}` };
}

/** Sends one request. Without a notification it only checks the URL and the template, so that a mistake is noticed early. */
export async function deliver(
  ports: DeliveryPorts,
  sink: SinkSettings,
  notification: Notification | undefined,
  timeoutMs: PushRequest['timeoutMs'] = SEND_TIMEOUT_MS,
): Promise<Delivery> {
  const url = await readUrl(sink, ports);
  if (typeof url !== 'string') return { failure: url };
  const problem = await templateProblem(ports, sink);
  if (problem !== undefined) return { failure: { reason: maskedText(problem) } };
  if (notification === undefined) return {};
  const request = await requestOf(ports, sink, notification, url);
  if ('reason' in request) return { failure: request };
  const { unnamed = [], ...content } = request;
  const reply = await ports.push({ ...content, method: 'POST', timeoutMs });
  if (reply.state === 'taken' || reply.state === 'partial') return { unnamed };
  const failure = {
    reason: cut(maskedText(reply.reason), 200),
    retryAfterSeconds: reply.retryAfterSeconds,
    isRejected: reply.isRejected === true,
  };
  return { failure };
}
