import { describe, expect, test } from 'vitest';
import { mayBeTypoOf, nearestName } from '#core/text/nearest-name.ts';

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

test.each([
  ['bakcup-kye', true],
  ['ackup-ke', true],
  ['xbackup-keys', true],
  ['bockup-kay', true],
  ['bockap-kay', false],
  ['abkcup-kye', false],
  ['backup-keyxyz', false],
  ['backup-key2', false],
])('mayBeTypoOf(%s, backup-key) is %s', (name, expected) => {
  expect(mayBeTypoOf(name, 'backup-key')).toBe(expected);
});

test.each(['tenant-9', 'tenant-990', 'tenant-9900'])('%s is no typo of tenant-99', (name) => {
  expect(mayBeTypoOf(name, 'tenant-99')).toBe(false);
});
