import { createHash, randomBytes } from 'node:crypto';

export function sha256(text: string): string {
  return createHash('sha256').update(text).digest('hex');
}

export function randomHex(bytes: number): string {
  return randomBytes(bytes).toString('hex');
}

/** The UUID namespace. Changing it would change every derived uid. */
const NAMESPACE = Buffer.from('ed1acc6218514034af457b7172b50b24', 'hex');

/**
 * Derives a deterministic version 5 UUID (RFC 9562, 5.5).
 * @param parts group, kind, namespace, name, creation time and any further discriminator
 */
export function derivedUid(parts: readonly string[]): string {
  const name = Buffer.from(JSON.stringify(parts));
  const digest = createHash('sha1').update(NAMESPACE).update(name).digest().subarray(0, 16);
  digest[6] = ((digest[6] ?? 0) & 0x0f) | 0x50;
  digest[8] = ((digest[8] ?? 0) & 0x3f) | 0x80;
  const hex = digest.toString('hex');
  return [hex.slice(0, 8), hex.slice(8, 12), hex.slice(12, 16), hex.slice(16, 20), hex.slice(20)].join('-');
}
