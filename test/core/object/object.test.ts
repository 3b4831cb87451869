import { describe, expect, it } from 'vitest';
import { labelledId, liveId } from '#core/kind/driver.ts';
import { canonicalJson, sameValue } from '#core/object/canonical.ts';
import { withCondition } from '#core/object/condition.ts';
import { fnv1a32 } from '#core/object/hash.ts';
import { compareKeys, keyId, keyText } from '#core/object/key.ts';
import { withoutNulls } from '#core/object/nulls.ts';
import { formatTimeField, readTimeValue } from '#core/object/time-field.ts';
import { instant, parseInstant } from '#core/time/instant.ts';

describe('fnv1a32', () => {
  it('matches a reference implementation of FNV-1a', () => {
    expect(['', 'a', 'foobar', 'größe', '日本', '😀'].map(fnv1a32)).toEqual(
      ['', 'a', 'foobar', 'größe', '日本', '😀'].map((text) => {
        const hash = [...Buffer.from(text, 'utf8')].reduce(
          (sum, byte) => Number((BigInt(sum ^ byte) * 0x01000193n) & 0xffffffffn),
          0x811c9dc5,
        );
        return (hash >>> 0).toString(16).padStart(8, '0');
      }),
    );
    expect(fnv1a32('foobar')).toBe('bf9cf968');
  });
});

describe('canonical JSON and value equality', () => {
  it('does not depend on key order', () => {
    expect(canonicalJson({ b: [{ y: 1, x: 2 }], a: null })).toBe(
      canonicalJson({ a: null, b: [{ x: 2, y: 1 }] }),
    );
  });

  it('keeps keys named __proto__ and constructor', () => {
    expect(canonicalJson(JSON.parse('{"__proto__": 1, "constructor": 2}'))).toBe(
      '{"__proto__":1,"constructor":2}',
    );
  });

  it.each([
    [{ a: undefined }, {}, true],
    [{ a: null }, {}, false],
    [[1, 2], [2, 1], false],
    [{ a: 1 }, { a: '1' }, false],
    [{ toString: 1 }, {}, false],
    [[], {}, false],
  ])('%j equals %j: %s', (a, b, want) => {
    expect(sameValue(a, b)).toBe(want);
  });
});

describe('conditions', () => {
  const now = instant(1_780_000_000);
  const draft = { type: 'Active', status: 'True', reason: 'Scheduled', message: 'm' } as const;
  const old = {
    type: 'Active',
    status: 'True',
    reason: 'Other',
    message: 'x',
    lastTransitionTime: '2020-01-01T00:00:00Z',
  };

  it('keep lastTransitionTime while the status is unchanged', () => {
    expect(withCondition({ conditions: [old] }, draft, now)).toEqual([
      { ...draft, lastTransitionTime: '2020-01-01T00:00:00Z' },
    ]);
  });

  it('set lastTransitionTime to now when the status changes', () => {
    const flipped = withCondition({ conditions: [{ ...old, status: 'False' }] }, draft, now);
    expect(flipped).toEqual([{ ...draft, lastTransitionTime: '2026-05-28T20:26:40Z' }]);
  });

  it('leave other conditions in their positions', () => {
    const others = [{ type: 'Z', status: 'True' }, old, 'odd'];
    expect(
      withCondition({ conditions: others }, draft, now).map((entry) =>
        typeof entry === 'object' && entry !== null && 'type' in entry ? entry.type : entry,
      ),
    ).toEqual(['Z', 'Active', 'odd']);
  });
});

describe('object keys', () => {
  it('sort by namespace, then name, whatever the kind', () => {
    const key = (namespace: string, name: string, kind: string) => ({ group: 'g', kind, namespace, name });
    const sorted = [key('b', 'a', 'A'), key('a', 'b', 'A'), key('a', 'a', 'Z'), key('a', 'a', 'B')]
      .sort(compareKeys)
      .map(keyText);
    expect(sorted).toEqual(['B a/a', 'Z a/a', 'A a/b', 'A b/a']);
  });
});

describe('withoutNulls', () => {
  it('removes null fields at every depth, including inside lists', () => {
    expect(withoutNulls({ a: null, b: { c: null, d: [{ e: null, f: 0 }, false] } })).toEqual({
      b: { d: [{ f: 0 }, false] },
    });
  });
});

describe('timestamps in objects', () => {
  it('keep their original format while the instant is unchanged', () => {
    const field = readTimeValue('2026-06-10T05:00:00.5+02:00');
    expect(formatTimeField(parseInstant('2026-06-10T03:00:00Z'), field)).toBe('2026-06-10T05:00:00.5+02:00');
    expect(formatTimeField(parseInstant('2026-06-10T03:00:01Z'), field)).toBe('2026-06-10T03:00:01Z');
  });

  it.each([
    [undefined, 'absent'],
    [null, 'absent'],
    ['', 'garbage'],
    ['yesterday', 'garbage'],
    [1_780_000_000, 'garbage'],
    ['2026-02-30T00:00:00Z', 'garbage'],
    [{}, 'garbage'],
  ])('readTimeValue classifies %j as %s', (value, state) => {
    expect(readTimeValue(value).state).toBe(state);
  });
});

it.each(['group', 'kind', 'namespace', 'name'])(
  'keys that differ only in their %s have different ids',
  (part) => {
    const key = { group: 'apps', kind: 'StatefulSet', namespace: 'shop', name: 'db' };
    const other = { ...key, [part]: 'other' };
    const searchId = ({ name, ...rest }) => labelledId({ ...rest, labels: { name } });
    for (const idOf of [keyId, liveId, searchId]) expect(idOf(other)).not.toBe(idOf(key));
  },
);
