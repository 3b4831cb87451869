import { describe, expect, it } from 'vitest';
import { formatDuration, parseDuration, parseGoDuration } from '#core/time/duration.ts';

describe('a duration in a manifest', () => {
  it.each([
    ['30m', 1800],
    ['1h30m', 5400],
    ['90s', 90],
    ['1.5h', 5400],
    ['1.1h', 3960],
    ['0.5d', 43_200],
    ['90min', 5400],
    ['1h 30m', 5400],
    ['5 h 12 min', 18_720],
    ['0', 0],
    ['0m', 0],
    [' 30m ', 1800],
    ['30m1h', 5400],
    ['24h', 86_400],
    ['0090s', 90],
    ['8d', 691_200],
    ['2w1d12h', 1_339_200],
    ['9223372036s', 9_223_372_036],
  ])('%j is %d seconds', (text, seconds) => {
    expect(parseDuration(text)).toBe(seconds);
  });

  it.each([
    '',
    ' ',
    '500ms',
    '1y',
    '-5m',
    '+5m',
    'm',
    '30M',
    '\u0663m',
    '45',
    '9223372037s',
    '99999999999h',
    '1h30',
    '1.5',
    '.5h',
    '1e3',
    '5mins',
  ])('%j is rejected', (text) => {
    expect(parseDuration(text)).toBeUndefined();
  });

  it.each([
    [0, '0s'],
    [90, '1m30s'],
    [5400, '1h30m'],
    [3600, '1h'],
    [3661, '1h1m1s'],
    [86_400, '24h'],
    [-90, '-1m30s'],
    [0.4, '0s'],
  ])('%d seconds is formatted as %s', (seconds, text) => {
    expect(formatDuration(seconds)).toBe(text);
  });
});

describe('a duration in the syntax of Go', () => {
  it.each([
    ['1h30m', 5400],
    ['90s', 90],
    ['1.5h', 5400],
    ['.5h', 1800],
    ['1.h', 3600],
    ['500ms', 0],
    ['0s', 0],
    ['0', 0],
    ['-1h', 0],
    ['+1h', 3600],
    ['1s999ms', 1],
    ['1999999us', 1],
    ['2000000\u00b5s', 2],
    ['2000000\u03bcs', 2],
    ['2562047h47m16.854775807s', 9_223_372_036],
    ['30m1h', 5400],
  ])('%j is %d seconds', (text, seconds) => {
    expect(parseGoDuration(text)).toBe(seconds);
  });

  it.each([
    '',
    '1',
    '1d',
    ' 1h',
    '1h ',
    '1 h',
    'h',
    '.h',
    '1H',
    '1e3s',
    '2562047h47m16.854775808s',
    '--1h',
    '1h-30m',
    '1_0s',
  ])('%j is rejected', (text) => {
    expect(parseGoDuration(text)).toBeUndefined();
  });
});
