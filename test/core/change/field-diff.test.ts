import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { type FieldDiff, fieldDiffs } from '#core/change/field-diff.ts';
import { sameValue } from '#core/object/canonical.ts';
import type { Json } from '#core/object/object.ts';

const ready = { type: 'Ready', status: 'True', message: 'fine' };
const active = { type: 'Active', status: 'True', message: 'fine' };

describe('fieldDiffs reports each changed field with its path, old value and new value', () => {
  const rows: readonly (readonly [name: string, before: Json, after: Json, want: readonly FieldDiff[]])[] = [
    ['nothing differs', { a: [1, { b: null }] }, { a: [1, { b: null }] }, []],
    ['a field is set', {}, { a: 1 }, [{ path: '/a', after: 1 }]],
    ['a field is removed', { a: 1 }, {}, [{ path: '/a', before: 1 }]],
    ['a field is altered', { a: { b: 1 } }, { a: { b: 2 } }, [{ path: '/a/b', before: 1, after: 2 }]],
    [
      'several fields change, one to an empty list',
      { lastScheduleTime: '2026-06-09T03:00:00Z', active: [{ name: 'a' }] },
      { lastScheduleTime: '2026-06-10T03:00:00Z', conditions: [] },
      [
        { path: '/active', before: [{ name: 'a' }] },
        { path: '/conditions', after: [] },
        { path: '/lastScheduleTime', before: '2026-06-09T03:00:00Z', after: '2026-06-10T03:00:00Z' },
      ],
    ],
    ['a field named toString is added', {}, { toString: 'x' }, [{ path: '/toString', after: 'x' }]],
    ['null changes to a number', { a: null }, { a: 1 }, [{ path: '/a', before: null, after: 1 }]],
    [
      'a key contains a slash and a tilde',
      { 'a/b~': 1 },
      { 'a/b~': 2 },
      [{ path: '/a~1b~0', before: 1, after: 2 }],
    ],
    [
      'two items are removed from the front of a list',
      { l: ['x', 'y', 'z'] },
      { l: ['z'] },
      [
        { path: '/l/0', before: 'x' },
        { path: '/l/1', before: 'y' },
      ],
    ],
    [
      'one item is removed and two are added',
      { l: [{ name: 'a' }, { name: 'b' }] },
      { l: [{ name: 'b' }, { name: 'c' }, { name: 'd' }] },
      [
        { path: '/l/0', before: { name: 'a' } },
        { path: '/l/1', after: { name: 'c' } },
        { path: '/l/2', after: { name: 'd' } },
      ],
    ],
    [
      'a condition changes and a new one is inserted before it',
      { l: [active] },
      { l: [ready, { ...active, status: 'False' }] },
      [
        { path: '/l/0', after: ready },
        { path: '/l/1/status', before: 'True', after: 'False' },
      ],
    ],
    ['only the order changes', { l: [1, 2] }, { l: [2, 1] }, [{ path: '/l', before: [1, 2], after: [2, 1] }]],
    [
      'one of two equal items is removed',
      { l: [1, 1] },
      { l: [1] },
      [{ path: '/l', before: [1, 1], after: [1] }],
    ],
    ['a list becomes a mapping', { l: [1] }, { l: { a: 1 } }, [{ path: '/l', before: [1], after: { a: 1 } }]],
    [
      'keys are named __proto__, constructor and toString',
      JSON.parse('{"__proto__": 1, "constructor": {"a": 1}, "toString": 1}'),
      JSON.parse('{"constructor": {"a": 2}, "toString": 2}'),
      [
        { path: '/__proto__', before: 1 },
        { path: '/constructor/a', before: 1, after: 2 },
        { path: '/toString', before: 1, after: 2 },
      ],
    ],
  ];
  test.each(rows)('when %s', (_name, before, after, want) => {
    expect(fieldDiffs(before, after)).toEqual(want);
  });
});

test('a diff of a secret field shows two different masks instead of the values', () => {
  expect(fieldDiffs({ token: 'hunter2' }, { token: 'hunter3' })).toEqual([
    { path: '/token', before: '(masked 1)', after: '(masked 2)' },
  ]);
});

test('a diff of a secret environment variable shows its path and masks its values', () => {
  const before = { env: [{ name: 'DB_PASSWORD', value: 'old' }] };
  const after = { env: [{ name: 'DB_PASSWORD', value: 'new' }] };
  expect(fieldDiffs(before, after)).toEqual([
    { path: '/env/0/value', before: '(masked 1)', after: '(masked 2)' },
  ]);
});

test('the diff of two random values is empty if and only if they are equal', async () => {
  const value = fc.jsonValue({ maxDepth: 3 });
  await fc.assert(
    fc.property(value, value, (a, b) => {
      const before = { v: a } as Json;
      const after = { v: b } as Json;
      expect(fieldDiffs(before, after).length === 0).toBe(sameValue(before, after));
      expect(fieldDiffs(before, before)).toEqual([]);
    }),
  );
});
