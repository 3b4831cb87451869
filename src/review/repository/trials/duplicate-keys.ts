/** Helm and Argo CD let the last of two equal keys win. Flux rejects a chart's output that has them. */

import type { Diagnostic } from '#core/model/diagnostic.ts';
import { keyText } from '#core/object/key.ts';
import { formerPath } from '#review/repository/files/moved-files.ts';
import { createSourceLocator } from '#review/repository/files/source-locator.ts';
import type { RenderedVersion } from '#review/repository/targets/targets.ts';
import type { RenderedObject } from '#review/repository/walk/rendered-object.ts';
import { parseData } from '#source/parse-data.ts';

function duplicatesIn({ document }: RenderedObject): readonly string[] {
  const { text } = document;
  const lines = text.split('\n');
  return parseData('', text)
    .diagnostics.filter(({ code }) => code === 'DuplicateKey')
    .map(
      ({ place: { line = 1, column = 1 } = {} }) => lines[line - 1]?.slice(column - 1).split(':')[0] ?? '',
    );
}

/** The keys that the head's schedules have twice, and that their old versions did not. */
export function findDuplicateKeys(
  before: readonly RenderedObject[],
  after: readonly RenderedObject[],
  { context, shown }: RenderedVersion,
): readonly Diagnostic[] {
  const unchanged = new Set(before.map(({ document }) => document.text));
  const locator = createSourceLocator(context.checkout);
  return (
    after
      // The author cannot repair a remote chart, which has no file here.
      .filter(({ document }) => document.file !== undefined && !unchanged.has(document.text))
      .flatMap((object) => {
        const keys = duplicatesIn(object);
        if (keys.length === 0) return [];
        const former = formerPath(object.document.file ?? '', context.workspace);
        const known = before.filter(({ document }) => document.file === former).flatMap(duplicatesIn);
        const place = locator.ofField(object, []);
        const isRejected = object.parent?.key.kind === 'HelmRelease';
        const effect = isRejected ? 'Flux rejects the release' : 'only the last value is used';
        return [...new Set(keys)]
          .filter((key) => !known.includes(key))
          .map(
            (key): Diagnostic => ({
              code: 'DuplicateKey',
              severity: isRejected ? 'error' : 'warning',
              object: object.key,
              ...(place && { place: { ...place, file: shown(place.file) } }),
              what: `${keyText(object.key)} has the key \`${key}\` twice in one mapping, so ${effect}`,
              fix: 'remove one of the two',
            }),
          );
      })
  );
}
