import { isObject } from '#core/object/canonical.ts';
import type { FieldPath, Json, JsonObject } from '#core/object/object.ts';
import { PIPE_HINT } from '#core/object/placeholder.ts';
import type { Fault } from '#source/text/problem.ts';

/** Fields of the `sops` metadata block. */
const SOPS_FIELDS = [
  'mac',
  'version',
  'lastmodified',
  'age',
  'pgp',
  'kms',
  'gcp_kms',
  'azure_kv',
  'hc_vault',
];
/** The prefix of a SOPS-encrypted value. */
export const SOPS_VALUE_PREFIX = 'ENC[AES256_GCM,';

export function hasSopsMetadata(value: JsonObject): boolean {
  const sops = value['sops'];
  return isObject(sops) && SOPS_FIELDS.some((field) => Object.hasOwn(sops, field));
}

/** Finds an encrypted value in a document without SOPS metadata. */
export function findEncryptedField(value: Json): FieldPath | undefined {
  if (typeof value === 'string') return value.startsWith(SOPS_VALUE_PREFIX) ? [] : undefined;
  if (value === null || typeof value !== 'object') return undefined;
  const steps: readonly (readonly [string | number, Json])[] = isObject(value)
    ? Object.entries(value)
    : [...value.entries()];
  for (const [step, inner] of steps) {
    const path = findEncryptedField(inner);
    if (path !== undefined) return [step, ...path];
  }
  return undefined;
}

/** The start of a file that git-crypt has locked. */
export const GIT_CRYPT = '\0GITCRYPT\0';
const ENVELOPE = /^\s*(?:\$ANSIBLE_VAULT;|-----BEGIN (?:AGE ENCRYPTED FILE|PGP MESSAGE)-----)/;

/** The problem of a file that is encrypted as a whole. Undefined for any other file. */
export function encryptedFileProblem(text: string): Fault | undefined {
  const common = { code: 'EncryptedFile', why: 'its objects cannot be read' } as const;
  if (text.startsWith(GIT_CRYPT)) {
    const fix = 'unlock the repository first, or exclude the file';
    return { ...common, what: 'the file is encrypted (git-crypt)', fix };
  }
  if (!ENVELOPE.test(text)) return undefined;
  return { ...common, what: 'the whole file is encrypted', fix: 'decrypt it first, or exclude it' };
}

export const encrypted: Fault = {
  code: 'EncryptedFile',
  what: 'the document is encrypted (SOPS)',
  why: 'its values are not the ones that would be applied',
  fix: `decrypt first, for example \`sops decrypt FILE ${PIPE_HINT}\`, or exclude the file`,
};

/** The message never includes the value. */
export function encryptedValueProblem(path: FieldPath): Fault {
  return { ...encrypted, what: `${path.join('.')} is encrypted (SOPS), but the sops metadata is missing` };
}
