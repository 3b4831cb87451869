import type { ContainerLog } from '#core/model/container-log.ts';
import { formatInstant } from '#core/time/instant.ts';
import { parseApiResponse } from '#store/cluster/http/api-response.ts';
import type { HttpReply } from '#store/cluster/http/http.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import type { Session } from '#store/cluster/http/session.ts';
import type { LogRequest, LogResult } from '#store/port.ts';

const POD = { group: '', version: 'v1', plural: 'pods' };

/** Enough to reach the error above a stack trace. The kubelet counts each 16 KiB of a long line as a line. */
const TAIL_LINES = 200;
/** The kubelet's `limitBytes` cuts off the end, so this is more than those lines normally have. */
const MAX_BYTES = 1024 * 1024;

/** The kubelet sends the status 200 before it opens the log, so these errors arrive as the whole body. */
const KUBELET_ERROR =
  /^(?:unable to retrieve container logs for \S+|failed to (?:try resolving symlinks in path|open log file) ".*)$/i;

function logPath(log: ContainerLog, part: Readonly<Record<string, string | number | undefined>>): string {
  const { namespace, pod, container, isPrevious } = log;
  const query = { container, previous: isPrevious ? 'true' : undefined, ...part };
  return resourcePath(POD, { namespace, name: pod, subresource: 'log' }, query);
}

function resultOf(reply: HttpReply): LogResult {
  if (reply.state === 'failed')
    return reply.cause === 'large' ? { state: 'gone' } : { state: 'failed', message: reply.reason };
  const { status, text } = reply;
  if (status === 200) return KUBELET_ERROR.test(text) ? { state: 'gone' } : { state: 'read', text };
  // The status is 400 if the kubelet no longer knows the container.
  if (status === 400 || status === 404) return { state: 'gone' };
  const answer = parseApiResponse(reply);
  const message = answer.state === 'refused' ? answer.message : `the server answered ${status}`;
  return { state: status === 403 ? 'forbidden' : 'failed', message };
}

/** Sends one request and never retries, because a log is optional and its node may be down. */
export async function readLog({ client }: Session, log: ContainerLog, timeoutMs: number): Promise<LogResult> {
  const path = logPath(log, { tailLines: TAIL_LINES, limitBytes: MAX_BYTES });
  return resultOf(await client.sendPlain({ method: 'GET', path, timeoutMs, maxBytes: MAX_BYTES - 1 }));
}

export async function streamLog(
  { client }: Session,
  log: ContainerLog,
  request: LogRequest,
): Promise<LogResult> {
  const { tailLines, since, follow, signal } = request;
  const sinceTime = since === undefined ? undefined : formatInstant(since);
  const path = logPath(log, {
    tailLines,
    sinceTime,
    follow: follow ? 'true' : undefined,
    timestamps: 'true',
  });
  let isFirst = true;
  let isGone = false;
  const onPiece = async (text: string): Promise<void> => {
    isGone = isFirst && KUBELET_ERROR.test(text);
    isFirst = false;
    if (!isGone) await request.onPiece(text);
  };
  const reply = await client.sendPlain({ method: 'GET', path, stream: { signal, onPiece } });
  return isGone ? { state: 'gone' } : resultOf(reply);
}
