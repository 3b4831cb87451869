/** Finds the referents whose change `diff` cannot fully evaluate. */

import type { UnresolvedInput } from '#core/model/unresolved.ts';
import { sameValue } from '#core/object/canonical.ts';
import { keyId, keyText } from '#core/object/key.ts';
import type { ObjectKey } from '#core/object/object.ts';
import type { Target } from '#review/repository/targets/targets.ts';
import { mentionsCron } from '#review/repository/walk/documents.ts';

function mayReferTo({ object, content }: UnresolvedInput, { group, name }: ObjectKey): boolean {
  const text = JSON.stringify(content);
  // The values of a chart have no API group.
  return (
    object?.group === group || text.includes(group) || (text.includes(`"${name}"`) && mentionsCron(text))
  );
}

/**
 * A schedule inherits settings from the objects that it refers to. Returns, for each side, those that change while an
 * unresolved input may hold such a schedule.
 */
export function changedReferents(
  sides: readonly [base: Target['objects'], head: Target['objects']],
  unresolvedRenders: readonly UnresolvedInput[],
): readonly (readonly UnresolvedInput[])[] {
  const specs = sides.map((side) => new Map(side.map((one) => [one.lineage[0], one.object.spec])));
  return sides.map((side, index) =>
    side.flatMap(({ object: { spec }, rendered: { key }, placeOf }) => {
      const id = keyId(key);
      if (!key.group.includes('.') || sameValue(spec, specs[1 - index]?.get(id))) return [];
      const user = unresolvedRenders.find((item) => item.id !== id && mayReferTo(item, key));
      if (user === undefined) return [];
      const message = `a schedule that refers to it may be in ${user.object ? keyText(user.object) : user.file}, which could not be evaluated`;
      const { file = user.file, line = user.line } = placeOf?.([]) ?? {};
      return {
        id,
        reason: 'not-rendered',
        use: 'referent',
        message,
        file,
        line,
        object: key,
        content: { spec: spec ?? null },
        ...(placeOf && { placeOf }),
      };
    }),
  );
}
