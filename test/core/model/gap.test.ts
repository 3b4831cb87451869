import { expect, test } from 'vitest';
import { isRepetition, isRoutine, joinGaps } from '#core/model/gap.ts';
import { gapAnnotations, gapsIn } from '#core/model/gap-annotation.ts';
import { lagOf, withGaps } from '#core/model/lag.ts';

const [HOUR, DAY] = [3600, 86_400];
/** A Monday at midnight. */
const START = Date.parse('2027-03-01T00:00:00Z') / 1000;
const gap = (day: number, endHour: number, hours: number) => {
  const to = START + day * DAY + endHour * HOUR;
  return { from: to - hours * HOUR, to };
};

test.each([
  ['59 minutes without a tick are no gap', 60, []],
  ['60 minutes without a tick are a gap', 61, [{ from: START + 60, to: START + 61 * 60 }]],
])('%s', (_title, minutes, gaps) => {
  const now = START + minutes * 60 + 5;
  expect(withGaps(lagOf(START + 5, now), [], now).gaps).toEqual(gaps);
});

test('gaps older than 16 days, gaps in the future and all but the newest 100 are dropped', () => {
  const now = START + 20 * DAY;
  expect(withGaps(lagOf(now - 60, now), [gap(3, 7, 1), gap(5, 7, 1), gap(21, 7, 1)], now).gaps).toEqual([
    gap(5, 7, 1),
  ]);
  const many = Array.from({ length: 100 }, (_, index) => gap(10, 2 * index, 1));
  const { gaps } = withGaps(lagOf(now - 2 * HOUR, now), many, now);
  expect([gaps.length, gaps[0], gaps.at(-1).to]).toEqual([100, many[1], now]);
});

test.each([
  ['the night before', gap(7, 7, 12), gap(8, 7, 12), true],
  ['a night that ended two hours earlier', gap(7, 5, 12), gap(8, 7, 12), true],
  ['a night that ended three hours earlier', gap(7, 4, 12), gap(8, 7, 12), false],
  ['a gap that ended on the other side of midnight', gap(6, 23, 5), gap(8, 0.5, 5), true],
  ['the weekend before', gap(0, 7, 60), gap(7, 7, 60), true],
  ['a gap nine days before', gap(0, 7, 12), gap(9, 7, 12), false],
  ['a gap of half the length', gap(6, 7, 12), gap(8, 7, 24), true],
  ['a night, while it has 60 hours', gap(4, 7, 12), gap(7, 7, 60), false],
])('a gap after %s is a repetition: %#', (_title, earlier, later, expected) => {
  expect(isRepetition(later, [earlier, later])).toBe(expected);
  expect(isRepetition(earlier, [earlier, later])).toBe(false);
});

test.each([
  ['one similar gap two days later', [gap(2, 7, 12)], false],
  ['two similar gaps', [gap(1, 7, 12), gap(2, 7, 12)], true],
  ['a similar gap a week later', [gap(7, 7, 12)], true],
  ['two much shorter gaps', [gap(1, 7, 2), gap(2, 7, 2)], false],
])('a first gap that is followed by %s is routine: %#', (_title, later, expected) => {
  const first = gap(0, 7, 12);
  expect(isRoutine(first, [first, ...later])).toBe(expected);
});

test('the overlapping gaps of two shards are one', () => {
  expect(joinGaps([gap(1, 7, 5), gap(2, 7, 1), gap(1, 8, 3), gap(1, 6, 1)])).toEqual([
    gap(1, 8, 6),
    gap(2, 7, 1),
  ]);
});

test('the annotation has ISO intervals, is written only if it changes, and its invalid entries are ignored', () => {
  const text = '2027-03-01T19:00:00Z/2027-03-02T07:00:00Z';
  const lease = (value: string) => ({ metadata: { annotations: { 'minutehand.dev/gaps': value } } });
  expect(gapAnnotations({ metadata: {} }, [gap(1, 7, 12)])).toEqual({ 'minutehand.dev/gaps': text });
  expect(gapAnnotations({ metadata: {} }, [])).toEqual({});
  expect(gapAnnotations(lease(text), [gap(1, 7, 12)])).toEqual({});
  expect(gapsIn(lease(`soon a/b ${text.split('/').reverse().join('/')} ${text}`))).toEqual([gap(1, 7, 12)]);
});
