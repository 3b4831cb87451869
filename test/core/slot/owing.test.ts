import { describe, expect, it } from 'vitest';
import { decideSlot } from '#core/slot/decide-slot.ts';
import { dueWindowOf, type Pin } from '#core/slot/due-window.ts';
import { firstAfter } from '#core/slot/search.ts';
import { type Instant, instant } from '#core/time/instant.ts';
import { at, compiled, formatOrNull } from './support/compiled.ts';

const HOURLY = compiled('0 * * * *');
const SEED = '7c1f6a0e-2d55-4a8e-9b1a-0f4c6e1d2a33';
/** Offset 1,074 s on 1 March and 295 s on 2 March 2026. */
const NIGHTLY = compiled('0 2 * * *', { seed: SEED, jitterSeconds: 1800, dialect: 'kopiur' });

function pinned(text: string, alone = false): Pin {
  return { at: at(text), alone };
}

function owed(pin: Pin, now: string, timing = HOURLY): readonly unknown[] {
  const owing = dueWindowOf(timing, { anchor: instant(pin.at - 1), pin });
  const upTo = at(now);
  return [
    formatOrNull(owing.first),
    formatOrNull(owing.latest(upTo)),
    owing.count(upTo, 1000),
    formatOrNull(owing.next(upTo)),
  ];
}

describe('due slots of a schedule with a pinned slot', () => {
  it('start after the pin if the anchor equals it', () => {
    const pin = pinned('2026-03-01T04:00Z');
    expect(dueWindowOf(HOURLY, { anchor: pin.at, pin }).first).toBe(at('2026-03-01T05:00Z'));
  });

  it.each([
    ['start with the pin', pinned('2026-03-01T04:00Z'), '2026-03-01T04:00Z', ['04:00', '04:00', 1, '05:00']],
    [
      'follow the expression after the pin',
      pinned('2026-03-01T04:00Z'),
      '2026-03-01T06:20Z',
      ['04:00', '06:00', 3, '07:00'],
    ],
    [
      'are empty before the pin',
      pinned('2026-03-01T04:00Z'),
      '2026-03-01T03:59Z',
      ['04:00', null, 0, '04:00'],
    ],
    [
      'consist of only the pin if its expression was not recorded',
      pinned('2026-03-01T04:00Z', true),
      '2026-03-01T06:20Z',
      ['04:00', '04:00', 1, '07:00'],
    ],
    [
      'start with the pin even if it does not match the expression',
      pinned('2026-03-01T04:13Z'),
      '2026-03-01T06:20Z',
      ['04:13', '06:00', 3, '07:00'],
    ],
  ])('%s', (_name, pin, now, wanted) => {
    const full = wanted.map((value) => (typeof value === 'string' ? `2026-03-01T${value}:00Z` : value));
    expect(owed(pin, now)).toEqual(full);
  });

  it('do not repeat a pinned slot at its jittered time', () => {
    const pin = pinned('2026-03-01T02:00Z');
    expect(owed(pin, '2026-03-01T02:30Z', NIGHTLY)).toEqual([
      '2026-03-01T02:00:00Z',
      '2026-03-01T02:00:00Z',
      1,
      '2026-03-02T02:04:55Z',
    ]);
  });

  it('start after the anchor if the anchor is later than the pin', () => {
    const owing = dueWindowOf(HOURLY, { anchor: at('2026-03-01T05:00Z'), pin: pinned('2026-03-01T04:00Z') });
    expect([formatOrNull(owing.first), formatOrNull(owing.latest(at('2026-03-01T06:30Z')))]).toEqual([
      '2026-03-01T06:00:00Z',
      '2026-03-01T06:00:00Z',
    ]);
  });
});

describe('basesAfter', () => {
  it('skips an earlier base slot even if jitter moves it past the bound', () => {
    const bounded = { ...NIGHTLY, basesAfter: at('2026-03-01T02:10Z') };
    expect(formatOrNull(firstAfter(NIGHTLY, at('2026-03-01T02:10Z')))).toBe('2026-03-01T02:17:54Z');
    expect(formatOrNull(firstAfter(bounded, at('2026-03-01T02:10Z')))).toBe('2026-03-02T02:04:55Z');
  });
});

const RULE = { graceSeconds: 90, exactlyOnDeadline: 'wanted', expiredBacklog: 'skipped' } as const;

function decided(pin: string, now: string, deadlineSeconds: number | undefined): unknown {
  const progress = { anchor: instant(at(pin) - 1), pin: pinned(pin) };
  const slots = decideSlot(HOURLY, progress, at(now), { ...RULE, deadlineSeconds });
  if (slots.state !== 'due' && slots.state !== 'expired') return slots;
  const text = (value: Instant | undefined): string => formatOrNull(value)?.slice(11, 16) ?? 'never';
  const { expired } = slots;
  const gone =
    expired === undefined
      ? ''
      : `, ${expired.count} expired up to ${text(expired.latest)}, then ${text(expired.next)}`;
  return `${slots.state} ${text(slots.slot)} of ${slots.count}${gone}`;
}

describe('a backlog with a deadline', () => {
  it.each([
    [
      'after three hours of downtime, the latest slot is due and two have expired',
      '2026-03-01T04:00Z',
      '2026-03-01T06:20Z',
      1800,
      'due 06:00 of 3, 2 expired up to 05:00, then 06:00',
    ],
    [
      'without a deadline nothing expires',
      '2026-03-01T04:00Z',
      '2026-03-01T06:20Z',
      undefined,
      'due 06:00 of 3',
    ],
    [
      'a slot exactly at its deadline is still due',
      '2026-03-01T04:00Z',
      '2026-03-01T04:30Z',
      1800,
      'due 04:00 of 1',
    ],
    [
      'a slot one second past its deadline has expired',
      '2026-03-01T04:00Z',
      '2026-03-01T04:30:01Z',
      1800,
      'expired 04:00 of 1, 1 expired up to 04:00, then 05:00',
    ],
    [
      'all slots have expired if the latest is past its deadline',
      '2026-03-01T04:00Z',
      '2026-03-01T06:50Z',
      1800,
      'expired 06:00 of 3, 3 expired up to 06:00, then 07:00',
    ],
    [
      'a deadline below the grace period is raised to the grace period',
      '2026-03-01T04:00Z',
      '2026-03-01T04:01:30Z',
      0,
      'due 04:00 of 1',
    ],
    [
      'a negative deadline expires the slot immediately',
      '2026-03-01T04:00Z',
      '2026-03-01T04:00Z',
      -5,
      'expired 04:00 of 1, 1 expired up to 04:00, then 05:00',
    ],
  ])('%s', (_name, pin, now, deadline, wanted) => {
    expect(decided(pin, now, deadline)).toBe(wanted);
  });
});

describe('a pin in the future', () => {
  it.each([
    ['becomes the next slot', '2026-03-01T04:00Z', undefined],
    ['is reported if it skips earlier slots', '2026-03-01T07:00Z', '2026-03-01T04:00:00Z'],
  ])('%s', (_name, pin, overlooked) => {
    const progress = { anchor: instant(at(pin) - 1), pin: pinned(pin) };
    const slots = decideSlot(HOURLY, progress, at('2026-03-01T03:30Z'), {
      ...RULE,
      deadlineSeconds: undefined,
    });
    expect(
      slots.state === 'none'
        ? [formatOrNull(slots.next), formatOrNull(slots.overlooked) ?? undefined]
        : slots,
    ).toEqual([pin.replace('Z', ':00Z'), overlooked]);
  });

  it('is not reported as skipping slots when the jitter window exceeds the period', () => {
    const timing = compiled('*/15 * * * *', { seed: SEED, jitterSeconds: 7200, dialect: 'kopiur' });
    const start = at('2026-03-01T00:00Z');
    const pin = firstAfter({ ...timing, basesAfter: start }, start);
    if (pin === undefined) throw new Error('no slot');
    for (let now: number = start; now < pin; now += 300) {
      const slots = decideSlot(
        timing,
        { anchor: instant(pin - 1), pin: { at: pin, alone: false } },
        instant(now),
        {
          ...RULE,
          deadlineSeconds: undefined,
        },
      );
      expect(slots).toEqual({ state: 'none', next: pin });
    }
  });
});
