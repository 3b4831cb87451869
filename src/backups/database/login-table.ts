/** Writes logins in the form that shared/connection.sh reads. */

import { canonicalJson } from '#core/object/canonical.ts';
import type { JsonObject } from '#core/object/object.ts';
import type { Login, PodVariable } from './logins.ts';
import type { Source } from './variables.ts';

export interface LoginTable {
  /**
   * One line for each login: its Secret or `-`, the sources of its user, and those of its password. A source is a key
   * of that Secret, `@VARIABLE` or `=TEXT`.
   */
  readonly text: string;
  /** The `env` items for the sources that are variables. */
  readonly variables: readonly JsonObject[];
}

export function environmentItem(name: string, source: Source): JsonObject {
  if (source.kind === 'Text') return { name, value: source.text };
  const field = source.kind === 'Secret' ? 'secretKeyRef' : 'configMapKeyRef';
  return { name, valueFrom: { [field]: { name: source.name, key: source.key, optional: true } } };
}

/** @param mounted the Secrets whose keys the pod has as files */
export function loginTable(logins: readonly Login[], mounted: readonly (string | undefined)[]): LoginTable {
  const variables: JsonObject[] = [];
  const names = new Map<string, string>();

  // Outputs mask the value of a variable whose name ends in PASSWORD.
  function variableFor(source: Source, role: 'USER' | 'PASSWORD'): string {
    const id = role + canonicalJson({ ...source });
    const known = names.get(id);
    if (known) return known;
    const name = `LOGIN_${names.size + 1}_${role}`;
    names.set(id, name);
    variables.push(environmentItem(name, source));
    return name;
  }

  function word(source: Source | PodVariable, role: 'USER' | 'PASSWORD', secret: string | undefined): string {
    if (source.kind === 'Variable') return `@${source.name}`;
    if (source.kind === 'Secret' && source.name === secret && mounted.includes(secret)) return source.key;
    const plain = role === 'USER' ? /^\w*$/ : /^$/;
    if (source.kind === 'Text' && plain.test(source.text)) return `=${source.text}`;
    return `@${variableFor(source, role)}`;
  }

  const lines = logins.map(({ secret, user, password }) => {
    const users = user.map((one) => word(one, 'USER', secret));
    const passwords = password.map((one) => word(one, 'PASSWORD', secret));
    return `${secret ?? '-'} ${users.join()} ${passwords.join()}`;
  });
  return { text: [...new Set(lines)].join('\n'), variables };
}
