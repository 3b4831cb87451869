import { pathText } from '#api/issue.ts';
import type { FieldPath } from '#core/object/object.ts';
import { nearestName } from '#core/text/nearest-name.ts';
import { elementType, STRUCTS, type Struct } from './types.ts';

/** One of the structs on the path from the root of a manifest to a field. */
export interface Level {
  readonly struct: Struct;
  readonly path: FieldPath;
}

interface Candidate {
  readonly struct: Struct;
  readonly text: string;
  /** Levels that the field would move up or down. */
  readonly distance: number;
}

const MAX_DISTANCE = 6;

function descendants(parent: Candidate): readonly Candidate[] {
  if (parent.distance > MAX_DISTANCE) return [];
  const below = Object.entries(parent.struct).flatMap(([name, type]) => {
    const struct = STRUCTS[elementType(type)];
    if (struct === undefined) return [];
    const text = `${parent.text}.${name}${type.startsWith('[]') ? '[*]' : ''}`;
    return descendants({ struct, text, distance: parent.distance + 1 });
  });
  return [parent, ...below];
}

/** The closest place where the schema has a field of this name. */
function findHome(name: string, levels: readonly Level[]): string | undefined {
  const homes = levels
    .flatMap(({ struct, path }, index) =>
      descendants({ struct, text: pathText(path), distance: levels.length - 1 - index }),
    )
    .filter(({ struct }) => Object.hasOwn(struct, name));
  const [closest] = homes.sort((a, b) => a.distance - b.distance);
  return closest && `${closest.text}.${name}`.replace(/^\./, '');
}

/** Says how to fix an unknown field in the last of `levels`: correct its spelling, or move it. */
export function adviseOnField(name: string, levels: readonly Level[]): string | undefined {
  const siblings = Object.keys(levels.at(-1)?.struct ?? {});
  // A single typo, or `name` for `claimName`, is more likely than a field at the wrong level.
  const likely =
    nearestName(name, siblings, name.length) ??
    (name === 'name' ? siblings.find((one) => /^(?:claim|secret)Name$/.test(one)) : undefined);
  const home = likely === undefined ? findHome(name, levels) : undefined;
  if (home !== undefined) return `move it to ${home}`;
  const nearest = likely ?? nearestName(name, siblings);
  return nearest && `did you mean ${nearest}?`;
}
