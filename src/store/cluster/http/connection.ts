import type { Agent } from 'node:http';
import type { SecureContextOptions } from 'node:tls';

/** Server verification and client certificate settings. */
export interface TlsOptions extends Pick<SecureContextOptions, 'ca' | 'cert' | 'key' | 'pfx' | 'passphrase'> {
  readonly servername?: string;
  readonly rejectUnauthorized?: boolean;
}

/** Authentication and impersonation headers. A list is sent as one header per item. */
export type IdentityHeaders = Readonly<Record<string, string | string[]>>;

export interface Credentials {
  readonly tls: TlsOptions;
  readonly headers: IdentityHeaders;
  /** Milliseconds since the epoch. */
  readonly expires?: number | undefined;
}

/** An API server's address and credentials. */
export interface Connection {
  /** The name used in messages. */
  readonly description: string;
  /** A URL without a trailing slash. It may include a path. */
  readonly server: string;
  /** The namespace of the kubeconfig context, if it sets one. */
  readonly namespace?: string | undefined;
  readonly tls: TlsOptions;
  /** The proxy agent, if any. */
  readonly agent?: Agent;
  /**
   * Returns the authentication headers.
   * @param renew refresh the credentials, because the server rejected them
   */
  readonly credentials: (renew: boolean) => Promise<IdentityHeaders>;
}

/** A kubeconfig or a service account that cannot be used; the message says what to do. */
export class ConnectionError extends Error {}
