import { type Agent, validateHeaderValue } from 'node:http';
import type { SecureContextOptions } from 'node:tls';
import type { Environment } from '#net/proxy.ts';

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
  /** The name of the kubeconfig context that has chosen the cluster. */
  readonly contextName?: string | undefined;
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

/**
 * Validates a header value without showing it in errors.
 * @param what the name used in messages
 * @throws ConnectionError
 */
export function headerText(text: string, what: string): string {
  try {
    validateHeaderValue('Authorization', text);
  } catch {
    const fix = 'a line break, a control character or one outside Latin-1';
    throw new ConnectionError(`${what} has a character that is not allowed in an HTTP header: ${fix}`);
  }
  return text;
}

/** @throws ConnectionError */
export function checkToken(token: string, what: string): string {
  if (token === '') throw new ConnectionError(`${what} is empty`);
  return headerText(token, what);
}

export const bearer = (token: string, what: string): string => `Bearer ${checkToken(token, what)}`;

/** The process state needed to connect to a cluster. */
export interface ConnectContext {
  readonly env: Environment;
  /** The timeout for obtaining credentials. */
  readonly timeoutMs: number;
  /** Receives the redacted stderr of a slow exec plugin, such as a login prompt, when there is no terminal. */
  readonly onPrompt?: ((text: string) => void) | undefined;
  /** Cancels the wait for credentials. */
  readonly stop: AbortSignal;
  /** Milliseconds since the epoch. */
  readonly clock: () => number;
}
