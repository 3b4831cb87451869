/** Reads the references of the helm-secrets plugin, such as `secrets://FILE` and `secrets+age-import://KEY?FILE`. */

import { PLACEHOLDER_PREFIX } from '#core/model/unresolved.ts';
import { isObject } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';
import { objectAt } from '#core/object/value-at.ts';
import { type Release, readInputFile } from '#review/repository/builders/helm.ts';
import { omit } from '#review/repository/fields/copies.ts';
import { joinPaths } from '#review/repository/files/checkout.ts';
import type { Scope, SecretInput } from '#review/repository/walk/rendered-object.ts';
import { digest } from '#review/repository/workspace.ts';
import { parseDocuments } from '#source/parse-data.ts';

export const SECRET_PLACEHOLDER = `${PLACEHOLDER_PREFIX}secret`;

const SCHEME_AND_KEY = /^secrets(?:\+[\w-]+)?:\/\/(?:[^?]*\?+)?/;
const ENCRYPTED_NON_STRING = /^ENC\[.*,type:(?!str\])\w+\]$/;

export interface SecretFile extends SecretInput {
  /** The file's keys, with a placeholder for each string. */
  readonly values: string;
}

export function isHelmSecret(reference: string): boolean {
  return SCHEME_AND_KEY.test(reference);
}

/** Numbers and booleans are dropped. A placeholder would turn a switch on, or give a field the wrong type. */
function withPlaceholders(value: Json): Json | undefined {
  if (typeof value === 'string') return ENCRYPTED_NON_STRING.test(value) ? undefined : SECRET_PLACEHOLDER;
  if (Array.isArray(value)) return value.map(withPlaceholders).filter((item) => item !== undefined);
  if (!isObject(value)) return undefined;
  const members = Object.entries(value).map(([key, member]) => [key, withPlaceholders(member)]);
  return Object.fromEntries(members.filter(([, member]) => member !== undefined));
}

function localPath(reference: string, chart: Release['chart'], { checkout }: Scope): string | undefined {
  if (typeof chart !== 'string') return undefined;
  const file = reference.replace(SCHEME_AND_KEY, '');
  const path = joinPaths(file.startsWith('/') ? '.' : chart, file);
  return checkout.has(path) && !checkout.isDirectory(path) ? path : undefined;
}

export function readHelmSecret(reference: string, chart: Release['chart'], scope: Scope): SecretFile {
  const path = localPath(reference, chart, scope);
  if (path === undefined) {
    // The reference may be a URL with a password, so it is not quoted.
    const description = 'helm-secrets reads values that are not in the repository';
    return { description, digest: digest(reference), values: '' };
  }
  const text = readInputFile('.', path, scope);
  const [first, ...others] = parseDocuments(path, text);
  // A new recipient changes only the `sops` block, and no value.
  const data = omit(objectAt(first?.value), 'sops');
  const isOneMap = isObject(first?.value) && others.length === 0;
  const fingerprint = digest(isOneMap ? JSON.stringify(data) : text);
  scope.content[path] = fingerprint;
  return {
    description: `helm-secrets decrypts ${path}`,
    digest: fingerprint,
    values: JSON.stringify(withPlaceholders(data)),
  };
}
