/** Reads the passphrases with which `download` decrypts a Backup. */

import { readSecret } from '#app/backups/import/destinations.ts';
import type { Session } from '#app/session/load/session.ts';
import { DEFAULT_ENCRYPTION_SECRET } from '#backups/api/parameters.ts';
import { dnsSubdomainProblem } from '#kubernetes/api/metadata.ts';
import type { ArtifactDownload } from '#source/download-artifact.ts';
import { causeOf } from './locate.ts';

/** Reads the keys as storage/encryption.sh does. */
function passphrasesIn(secret: Readonly<Record<string, string>>): readonly string[] {
  return Object.entries(secret)
    .filter(([key]) => /^PASSPHRASE(_\w*)?$/.test(key))
    .map(([, value]) => value.replaceAll('\r', '').replace(/\n+$/, ''))
    .filter((value) => value !== '' && !value.includes('\n'));
}

/** Collects the current and old passphrases of the named Secrets, and of the default one. */
export async function readPassphrases(
  session: Session,
  namespace: string,
  secrets: readonly (string | undefined)[],
): ReturnType<ArtifactDownload['passphrases']> {
  const named = secrets.filter((name) => name !== undefined).filter((name) => !dnsSubdomainProblem(name));
  const [main = DEFAULT_ENCRYPTION_SECRET] = named;
  const values: string[] = [];
  let advice = `no passphrase decrypts it; add the one it was taken with to Secret ${namespace}/${main} as the key PASSPHRASE_OLD. If the Secret has it, the artifact is damaged`;
  for (const name of new Set([...named, DEFAULT_ENCRYPTION_SECRET])) {
    try {
      values.push(...passphrasesIn(await readSecret(session, namespace, name)));
    } catch (error) {
      if (name === main) advice = `it is encrypted, and its PASSPHRASE cannot be read: ${causeOf(error)}`;
    }
  }
  return { values, advice };
}
