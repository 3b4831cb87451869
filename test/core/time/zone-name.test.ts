import { describe, expect, it } from 'vitest';
import { openZone } from '#core/time/zone.ts';
import { zoneNameProblem } from '#core/time/zone-name.ts';
import { isZoneName, zoneNames } from '#core/time/zone-names.ts';

describe('a zone name', () => {
  it.each([
    'UTC',
    'Etc/UTC',
    'US/Pacific',
    'Europe/Kiev',
    'Europe/Kyiv',
    'Asia/Calcutta',
    'GB-Eire',
    'Etc/GMT+12',
    'EST5EDT',
  ])('%s is accepted', (name) => {
    expect(zoneNameProblem(name)).toBeUndefined();
  });

  it.each([
    ['europe/berlin', 'did you mean Europe/Berlin?'],
    ['Europe/Berln', 'did you mean Europe/Berlin?'],
    ['EUROPE/BERLIN', 'did you mean Europe/Berlin?'],
    [' Europe/Berlin', 'did you mean Europe/Berlin?'],
    ['Europe/Berlin\n', 'did you mean Europe/Berlin?'],
    ['Berlin', 'did you mean Europe/Berlin?'],
    ['America/New York', 'did you mean America/New_York?'],
    ['utc', 'did you mean UTC?'],
    ['posix/Europe/Berlin', 'did you mean Europe/Berlin?'],
    ['US/Pacific-New', 'did you mean US/Pacific?'],
    ['+03:00', 'use a place, such as Europe/Berlin, or Etc/GMT-3 (Etc/GMT names invert the sign)'],
    ['UTC+3', 'use a place, such as Europe/Berlin, or Etc/GMT-3 (Etc/GMT names invert the sign)'],
    ['GMT-5', 'use a place, such as Europe/Berlin, or Etc/GMT+5 (Etc/GMT names invert the sign)'],
    ['-13:00', 'use a place, such as Europe/Berlin'],
    ['local', 'name the zone, such as Europe/Berlin'],
    ['Local', 'name the zone, such as Europe/Berlin'],
    ['localtime', 'name the zone, such as Europe/Berlin'],
    ['system', 'name the zone, such as Europe/Berlin'],
    ['', 'remove it or use UTC'],
  ])('%j is rejected with the fix: %s', (name, fix) => {
    expect(zoneNameProblem(name)?.fix).toBe(fix);
  });

  it.each([
    'Factory',
    'posixrules',
    'Europe',
    'Europe/',
    '/Europe/Berlin',
    'Europe/Berlin/',
    '../Europe/Berlin',
    'x'.repeat(5000),
    '__proto__',
  ])('%j is rejected', (name) => {
    expect(zoneNameProblem(name)?.what).toMatch(/^unknown time zone/);
  });

  it('keeps an alias such as Asia/Calcutta instead of resolving it', () => {
    expect(openZone('Asia/Calcutta').name).toBe('Asia/Calcutta');
  });
});

describe('the built-in list of zone names', () => {
  it('includes every zone of the runtime, and only zones that the runtime can open', () => {
    expect(Intl.supportedValuesOf('timeZone').filter((name) => !isZoneName(name))).toEqual([]);
    expect(zoneNames().filter((name) => zoneNameProblem(name) !== undefined)).toEqual([]);
    expect(zoneNames()).toHaveLength(597);
    expect(zoneNames().filter((name) => !isZoneName(name))).toEqual([]);
  });
});
