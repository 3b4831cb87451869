import { expect, test } from 'vitest';
import { passwordScope } from '#backups/restore/password-scope.ts';
import { Series } from '#test/backups/support/series.ts';

test.each([
  ['db', 'db', {}, true, false],
  ['db', undefined, {}, true, false],
  ['staging', 'db', {}, false, false],
  ['staging', undefined, {}, false, false],
  ['new', 'new', {}, true, false],
  ['new', 'new', { secret: 'login' }, true, false],
  ['db', 'db', { secret: 'admin' }, true, true],
  ['db', 'db', { service: 'staging' }, false, false],
  ['db', 'db', { port: '5433' }, false, false],
])(
  'a Backup of db into %s, with a Plan for %s and %j: own application %s, other Secret %s',
  (name, planned, overrides, isOwnApplication, hasOtherSecret) => {
    const [backup] = new Series().nights(1).backups;
    const plan = planned && new Series({ 'parameter.secret': 'login' }, { application: planned }).plan;
    const target = { apiGroup: 'apps', kind: 'StatefulSet', name };
    expect(passwordScope({ backup, plan }, target, overrides)).toEqual({ isOwnApplication, hasOtherSecret });
  },
);
