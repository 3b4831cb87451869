import type { ApiServer } from '#test/cluster/support/api-server.ts';
import type { AuditEntry } from '#test/cluster/support/audit-log.ts';

/** The user agent of a tick. */
const USER_AGENT = 'minutehand';

export function isOurs({ userAgent, stage }: AuditEntry): boolean {
  return userAgent === USER_AGENT && stage === 'ResponseComplete';
}

export function isWrite({ verb }: AuditEntry): boolean {
  return !['get', 'list', 'watch'].includes(verb);
}

/** Returns the requests that ticks completed since the previous call, or since the server started. */
export interface SentRequests {
  next(): Promise<readonly AuditEntry[]>;
}

export function requestsSentTo(server: ApiServer): SentRequests {
  const tail = server.auditTail();
  return { next: async () => (await tail.next()).filter(isOurs) };
}

/** Formats a request as `verb resource/subresource namespace/name`, plus the status code if it failed. */
export function lineOf({ verb, objectRef = {}, responseStatus = {} }: AuditEntry): string {
  const { resource = '', subresource, namespace, name = '' } = objectRef;
  const kind = subresource === undefined ? resource : `${resource}/${subresource}`;
  const place = namespace === undefined ? name : `${namespace}/${name}`;
  const { code = 0 } = responseStatus;
  return `${verb} ${kind} ${place}${code < 300 ? '' : ` ${code}`}`;
}
