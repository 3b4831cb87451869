import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import type { FieldPath } from '#core/object/object.ts';
import { jsonOffset } from '#store/directory/files/state-place.ts';

const TEXT = '{ "a": {"b": [1, {"c": "x,}"}, -2.5e3]},\n  "q\\"uote": null, "d": [] }';

describe('jsonOffset', () => {
  test.each<readonly [string, FieldPath, string]>([
    ['the root for an empty path', [], '{ "a"'],
    ['a member', ['a'], '{"b": ['],
    ['a list item', ['a', 'b', 0], '1, {'],
    ['a member of a list item', ['a', 'b', 1, 'c'], '"x,}"'],
    ['an item after a string that contains a brace', ['a', 'b', 2], '-2.5e3'],
    ['a member whose key has quotes', ['q"uote'], 'null'],
    ["the parent's key for an absent member", ['a', 'z'], '"a": {'],
    ['the root for an absent top-level member', ['z', 'y'], '{ "a"'],
    ["the list's key for an absent item", ['a', 'b', 9], '"b": ['],
    ['the item for its absent member', ['a', 'b', 1, 'z'], '{"c"'],
    ["the list's key for an item of an empty list", ['d', 0], '"d": []'],
    ["the scalar's key for a path below a scalar", ['q"uote', 'x'], '"q\\"uote"'],
    ['the mapping for an index into a mapping', [0], '{ "a"'],
  ])('points to %s', (_case, path, start) => {
    expect(TEXT.slice(jsonOffset(TEXT, path)).startsWith(start)).toBe(true);
  });

  test('finds a generated value after any other JSON', async () => {
    await fc.assert(
      fc.property(
        fc.json(),
        fc.string(),
        fc.jsonValue(),
        fc.constantFrom(0, 2),
        (other, key, value, indent) => {
          fc.pre(key !== 'other' && key !== '__proto__' && !/^\d+$/.test(key));
          const text = JSON.stringify({ other: JSON.parse(other), [key]: [value] }, undefined, indent);
          const at = jsonOffset(text, [key, 0]);
          const tail = text.slice(at).replace(/\s*\]\s*\}$/, '');
          expect(JSON.parse(tail)).toEqual(JSON.parse(JSON.stringify(value)));
        },
      ),
    );
  });
});
