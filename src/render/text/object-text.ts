import { distinctBy } from '#core/object/distinct.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import { escapeText } from './escape-text.ts';

export function objectText(key: ObjectKey): string {
  return escapeText(keyText(key));
}

/** One line for each object, as `kubectl get -o name` prints it: `cronjob.batch/nightly`. */
export function namesText(keys: readonly ObjectKey[]): string {
  const lines = distinctBy(keys, keyId).map(({ group, kind, name }) => {
    const type = group === '' ? kind.toLowerCase() : `${kind.toLowerCase()}.${group}`;
    return `${escapeText(`${type}/${name}`)}\n`;
  });
  return lines.join('');
}
