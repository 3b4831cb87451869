/** Delivers one notification to one sink. */

import type { SinkPorts } from '#app/health/sinks/sink.ts';
import type { SinkSettings } from '#app/session/config/config.ts';
import { urlProblem } from '#app/session/config/parsers.ts';
import { ownTemplate, renderBody, templateProblem } from '#app/session/config/templated-body.ts';
import type { Ports } from '#app/session/ports.ts';
import { alertmanagerRequest } from '#health/render/notify/alertmanager.ts';
import { ntfyRequest, slackRequest } from '#health/render/notify/chat.ts';
import {
  jsonRequest,
  type Notification,
  type SinkRequest,
  webhookRequest,
} from '#health/render/notify/notification.ts';
import { type BodyTemplate, READY_TEMPLATES } from '#health/render/notify/templates.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { page, readPager } from './page.ts';
import { type Delivery, type DeliveryFailure, post } from './post.ts';

export type DeliveryPorts = SinkPorts & Pick<Ports, 'renderJson'>;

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
  return jsonRequest(url.href, rendered.value);
}

async function requestOf(
  ports: DeliveryPorts,
  sink: SinkSettings & { readonly type: Exclude<SinkSettings['type'], 'pagerduty'> },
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

/** The chart adds this sink, also for a Secret that the user has made only for other sinks. */
export function defaultSinkAdvice({ name, urlFile }: SinkSettings): string {
  const isDefault = name === 'default' && urlFile === '/notifications/url';
  return isDefault ? ", or remove this sink with the chart's value notifications.defaultSink: false" : '';
}

function sourceText({ urlEnv, urlFile }: SinkSettings): string {
  return urlEnv === undefined ? `the file ${urlFile}` : `the variable ${urlEnv}`;
}

function missingSecret(sink: SinkSettings): DeliveryFailure {
  const fix = `supply the ${sink.type === 'pagerduty' ? 'key' : 'URL'} there, from a Secret${defaultSinkAdvice(sink)}`;
  return { reason: `${sourceText(sink)} is missing, empty or unreadable; ${fix}` };
}

async function readSecret(sink: SinkSettings, { env, readText }: SinkPorts): Promise<string | undefined> {
  const { urlEnv, urlFile = '' } = sink;
  return (urlEnv === undefined ? await readText(urlFile).catch(() => undefined) : env[urlEnv])?.trim();
}

/** Sends one message. Without a notification it only checks the URL and the template, so that a mistake is noticed early. */
export async function deliver(
  ports: DeliveryPorts,
  sink: SinkSettings,
  notification: Notification | undefined,
  timeoutMs = SEND_TIMEOUT_MS,
): Promise<Delivery> {
  const url = await readSecret(sink, ports);
  const { type } = sink;
  if (!url) return { failure: missingSecret(sink) };
  const invalid = (problem: string): Delivery => ({
    failure: { reason: `the content of ${sourceText(sink)} ${problem}` },
  });
  if (type === 'pagerduty') {
    const pager = readPager(url);
    if (typeof pager === 'string') return invalid(pager);
    return notification === undefined ? {} : page(ports, pager, notification, timeoutMs);
  }
  const mistake = urlProblem(url) ?? (type === 'telegram' ? telegramUrlProblem(url) : undefined);
  if (mistake !== undefined) return invalid(mistake);
  const problem = await templateProblem(ports, sink);
  if (problem !== undefined) return { failure: { reason: maskedText(problem) } };
  if (notification === undefined) return {};
  const request = await requestOf(ports, { ...sink, type }, notification, url);
  if ('reason' in request) return { failure: request };
  const failure = await post(ports, request, timeoutMs);
  return failure ? { failure } : {};
}
