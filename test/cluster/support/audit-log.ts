import { randomUUID } from 'node:crypto';
import { open } from 'node:fs/promises';
import type { Endpoint } from './request.ts';
import { request } from './request.ts';
import { until } from './until.ts';

/** One `audit.k8s.io/v1` event at the Metadata level. */
export interface AuditEntry {
  readonly auditID: string;
  readonly stage: 'ResponseStarted' | 'ResponseComplete' | 'Panic';
  readonly verb: string;
  readonly requestURI: string;
  readonly user: { readonly username?: string; readonly groups?: readonly string[] };
  readonly userAgent?: string;
  readonly objectRef?: {
    readonly apiGroup?: string;
    readonly apiVersion?: string;
    readonly resource?: string;
    readonly subresource?: string;
    readonly namespace?: string;
    readonly name?: string;
  };
  readonly responseStatus?: { readonly code?: number; readonly reason?: string };
  readonly requestReceivedTimestamp: string;
  /** When the request reached `stage`. */
  readonly stageTimestamp: string;
}

/** Excludes the server's requests to itself. */
export const AUDIT_POLICY = `apiVersion: audit.k8s.io/v1
kind: Policy
omitStages: [RequestReceived]
rules:
  - level: None
    users: [system:apiserver]
  - level: None
    nonResourceURLs: [/readyz, /livez]
  - level: Metadata
`;

/** Marker requests are removed from the returned entries. */
const MARKER = 'audit-log-marker';

function parse(lines: string): AuditEntry[] {
  return lines
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line) as AuditEntry);
}

/** Reads the complete lines after `offset`. */
async function linesFrom(file: string, offset: number): Promise<Buffer> {
  const handle = await open(file);
  try {
    const { size } = await handle.stat();
    const rest = Buffer.alloc(size - offset);
    await handle.read(rest, 0, rest.length, offset);
    return rest.subarray(0, rest.lastIndexOf('\n') + 1);
  } finally {
    await handle.close();
  }
}

/** Reads the audit log incrementally. */
export interface AuditTail {
  /** Returns the requests completed since the previous call, or since the start of the tail. */
  next(): Promise<readonly AuditEntry[]>;
}

/**
 * The server logs a request after responding. Each read therefore sends a marker request, and waits until that
 * appears in the file.
 */
export function tailAuditLog(server: Endpoint, file: string, from: number): AuditTail {
  let offset = from;
  return {
    next: async () => {
      const mark = randomUUID();
      await request(server, 'GET', '/version', { headers: { 'audit-id': mark, 'user-agent': MARKER } });
      let fresh: readonly AuditEntry[] = [];
      return until('the audit log has caught up', async () => {
        const lines = await linesFrom(file, offset);
        offset += lines.length;
        const entries = parse(lines.toString());
        fresh = fresh.concat(entries.filter(({ userAgent }) => userAgent !== MARKER));
        return entries.some(({ auditID }) => auditID === mark) ? fresh : undefined;
      });
    },
  };
}
