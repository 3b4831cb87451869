import { X509Certificate } from 'node:crypto';
import { createSecureContext } from 'node:tls';
import { ConnectionError, type TlsOptions } from '#store/cluster/http/connection.ts';
import { type KubeconfigEntry, resolvePath } from './read-kubeconfig.ts';

/** Selects `FIELD-data` or else the file `FIELD`, as kubectl does. `what` names the choice in messages. */
export function pemSource<Field extends string>(
  entry: KubeconfigEntry<{ readonly [Key in NoInfer<Field | `${Field}-data`>]?: string | null | undefined }>,
  field: Field,
  owner: string,
): { data: string; file: string; what: string; field?: string } {
  const data = entry.value[`${field}-data`]?.replace(/\s+/g, '');
  const file = resolvePath(entry, entry.value[field]);
  if (!data) return { data: '', file, field: `${field} of ${owner}`, what: `${field} of ${owner} (${file})` };
  const what = `${field}-data of ${owner}`;
  if (data.length % 4 === 0 && /^[A-Za-z0-9+/]+={0,2}$/.test(data)) return { data, file: '', what };
  throw new ConnectionError(`${what} is not valid base64`);
}

function demand(parse: () => unknown, message: string): void {
  try {
    parse();
  } catch {
    throw new ConnectionError(message);
  }
}

export function checkCertificate(pem: TlsOptions['cert'], what: string): void {
  if (pem) demand(() => new X509Certificate(String(pem)), `${what} is not a PEM certificate`);
}

export function checkKeyPair({ cert, key }: TlsOptions, certName: string, keyName: string): void {
  if (!cert) return;
  checkCertificate(cert, certName);
  demand(() => createSecureContext({ key }), `${keyName} is not an unencrypted PEM private key`);
  demand(() => createSecureContext({ cert, key }), `${keyName} does not match its certificate`);
}
