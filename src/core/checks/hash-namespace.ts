import type { Finding } from '#core/kind/kind.ts';
import { CRON_ANNOTATION } from '#core/object/annotations.ts';
import type { KubeObject } from '#core/object/object.ts';
import { splitEntries } from '#core/slot/calendar/entries.ts';
import { usesHash } from '#core/slot/calendar/hashed-fields.ts';

/**
 * Notes a cron annotation with `H` in a manifest without a namespace. `H` stands for a value that is hashed from the
 * namespace and the name. A chart often leaves the namespace to its installer, so the forecast is then a guess.
 */
export function hashNamespaceNotes({ metadata }: KubeObject): readonly Finding[] {
  const cron = metadata.annotations?.[CRON_ANNOTATION];
  if (metadata.namespace || typeof cron !== 'string') return [];
  if (!splitEntries(cron).some(({ text }) => usesHash(text))) return [];
  return [
    {
      code: 'HashWithoutNamespace',
      severity: 'note',
      path: ['metadata', 'annotations', CRON_ANNOTATION],
      what: '`H` is forecast for the namespace default, because the manifest has none',
      why: '`H` is derived from the namespace and the name, so another namespace has other times',
      fix: 'set metadata.namespace, or pass -n to next',
    },
  ];
}
