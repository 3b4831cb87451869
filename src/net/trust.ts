import tls, { type ConnectionOptions, type SecureContext } from 'node:tls';

/** Trusts what kubectl trusts: any certificate in `ca`, even an intermediate one, or else the system's store. */
export function secureContextOf(options: ConnectionOptions): SecureContext {
  if (options.rejectUnauthorized === false) return tls.createSecureContext(options);
  // Node 23.8 and 23.9 lack getCACertificates.
  const ca = options.ca ?? tls.getCACertificates?.('default').concat(tls.getCACertificates('system'));
  return tls.createSecureContext({ ...options, ca, allowPartialTrustChain: true });
}
