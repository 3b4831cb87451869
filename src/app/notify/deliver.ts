import type { SinkSettings } from '#app/config/config.ts';
import { urlProblem } from '#app/config/parsers.ts';
import type { SinkPorts } from '#app/sinks/sink.ts';
import type { PushRequest } from '#core/model/push.ts';
import { alertmanagerRequest } from '#render/notify/alertmanager.ts';
import { ntfyRequest, slackRequest } from '#render/notify/chat.ts';
import { type Notification, type SinkRequest, webhookRequest } from '#render/notify/notification.ts';
import { maskedText } from '#render/text/masked-text.ts';
import { cut } from '#render/text/wrap.ts';

/** Why a notification was not delivered. The reason never includes the URL, which may be secret. */
export interface DeliveryFailure {
  readonly reason: string;
  readonly retryAfterSeconds?: number | undefined;
  /** The sink rejected the content, so the same message would fail again. */
  readonly isRejected?: boolean;
}

export const SEND_TIMEOUT_MS = 5000;

const REQUESTS: Readonly<
  Record<SinkSettings['type'], (notification: Notification, url: string, clockMs: number) => SinkRequest>
> = { alertmanager: alertmanagerRequest, slack: slackRequest, ntfy: ntfyRequest, webhook: webhookRequest };

async function readUrl(
  { urlEnv, urlFile = '' }: SinkSettings,
  { env, readText }: SinkPorts,
): Promise<string | DeliveryFailure> {
  const source = urlEnv === undefined ? `the file ${urlFile}` : `the variable ${urlEnv}`;
  const url = (urlEnv === undefined ? await readText(urlFile).catch(() => undefined) : env[urlEnv])?.trim();
  if (!url)
    return { reason: `${source} is missing, empty or unreadable; supply the URL there, from a Secret` };
  const problem = urlProblem(url);
  return problem === undefined ? url : { reason: `the content of ${source} ${problem}` };
}

/** Sends one request. Without a notification it only checks the URL, so that a missing Secret is noticed early. */
export async function deliver(
  ports: SinkPorts,
  sink: SinkSettings,
  notification: Notification | undefined,
  timeoutMs: PushRequest['timeoutMs'] = SEND_TIMEOUT_MS,
): Promise<DeliveryFailure | undefined> {
  const url = await readUrl(sink, ports);
  if (typeof url !== 'string') return url;
  if (notification === undefined) return undefined;
  const request = REQUESTS[sink.type](notification, url, ports.clock());
  const reply = await ports.push({ ...request, method: 'POST', timeoutMs });
  if (reply.state === 'taken' || reply.state === 'partial') return undefined;
  return {
    reason: cut(maskedText(reply.reason), 200),
    retryAfterSeconds: reply.retryAfterSeconds,
    isRejected: reply.isRejected === true,
  };
}
