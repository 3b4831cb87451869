/** An HTTP request that reports a tick to a monitoring system. */
export interface PushRequest {
  readonly method: 'GET' | 'POST' | 'PUT';
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | Uint8Array;
  /** Milliseconds from the start to the last byte of the answer. */
  readonly timeoutMs: number;
  /** The CA bundle and client certificate, in PEM. */
  readonly tls?: { readonly ca?: string; readonly cert?: string; readonly key?: string };
}

/**
 * A reason never includes the URL or headers, which may be secret. It may quote the receiver, so escape it
 * before printing. `late` means that the request may still be in flight.
 */
export type PushReply =
  | { readonly state: 'taken' }
  | {
      readonly state: 'refused' | 'late' | 'partial';
      readonly reason: string;
      /** The receiver rejected the content, so the same request would fail again. */
      readonly isRejected?: true;
      readonly retryAfterSeconds?: number;
    };
