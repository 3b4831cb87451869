import { expect, test } from 'vitest';
import { assertClockIsNotAhead } from '#app/tick/clock-check.ts';

const NOW = 1_800_000_000;

function session(leadSeconds, options) {
  const clock = { timeMs: (NOW - leadSeconds) * 1000, leadMs: leadSeconds * 1000 };
  return { now: NOW, options, store: { serverClock: () => clock } };
}

test.each([
  [120, {}],
  [-3600, {}],
  [121, { now: new Date(NOW * 1000) }],
])('a tick whose clock leads by %i s runs with the options %j', (lead, options) => {
  expect(() => assertClockIsNotAhead(session(lead, options))).not.toThrow();
});

test('a tick whose clock leads by 121 s writes nothing', () => {
  expect(() => assertClockIsNotAhead(session(121, {}))).toThrow('nothing was written');
});
