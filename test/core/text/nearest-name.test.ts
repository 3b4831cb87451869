import { describe, expect, test } from 'vitest';
import { nearestName } from '#core/text/nearest-name.ts';

const KNOWN = ['timeZone', 'schedule', 'suspend', 'startingDeadlineSeconds', 'jobTemplate'];

describe('suggesting a name for a typo', () => {
  test.each([
    ['timezone', 'timeZone'],
    ['shedule', 'schedule'],
    ['schedulle', 'schedule'],
    ['scheudle', 'schedule'],
    ['startingDeadlineSecond', 'startingDeadlineSeconds'],
    ['jobTempalte', 'jobTemplate'],
    ['paused', undefined],
    ['', undefined],
    ['x'.repeat(10_000), undefined],
    ['__proto__', undefined],
  ])('the suggestion for %j is %j', (name, wanted) => {
    expect(nearestName(name, KNOWN)).toBe(wanted);
  });

  test('picks the closest name regardless of the order of candidates', () => {
    expect(nearestName('suspent', ['suspended', 'suspend'])).toBe('suspend');
    expect(nearestName('suspent', ['suspend', 'suspended'])).toBe('suspend');
  });
});
