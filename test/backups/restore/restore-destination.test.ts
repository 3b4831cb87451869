import { expect, test } from 'vitest';
import { PARAMETER_PREFIX } from '#backups/api/resources.ts';
import { isSameFile, plannedDestination, restoreDestination } from '#backups/restore/restore-destination.ts';

const prefixed = (prefix: string, values: object) =>
  Object.fromEntries(Object.entries(values).map(([key, value]) => [prefix + key, value]));
const backupWith = (parameters: object, databases: string[]) => ({
  metadata: { annotations: { 'minutehand.dev/contents': JSON.stringify({ databases }) } },
  spec: { strategyRef: { name: 'command-s3' }, driverMetadata: prefixed(PARAMETER_PREFIX, parameters) },
});
const planWith = (parameters: object) => ({
  metadata: { annotations: prefixed('minutehand.dev/parameter.', parameters) },
});
const FILE = { format: 'sqlite', dataClaim: 'data', path: 'visits.db' };

test.each([
  [{ path: './visits.db' }, {}, 'visits.db on claim data', undefined],
  [{ path: 'recipes.db' }, {}, 'recipes.db on claim data', 'visits.db'],
  [{ path: 'recipes.db' }, { dataClaim: 'data' }, 'recipes.db on claim data', 'visits.db'],
  [{ path: 'recipes.db' }, { path: 'recipes.db' }, 'recipes.db on claim data', undefined],
  [{ dataClaim: 'new', path: 'recipes.db' }, {}, 'recipes.db on claim new', 'recipes.db'],
  [{ dataClaim: 'new' }, {}, 'visits.db on claim new', 'visits.db'],
  [{}, { dataClaim: 'new' }, 'visits.db on claim new', undefined],
])(
  'a Backup of visits.db with the Plan %j and the overrides %j overwrites %s, unless %s exists',
  (plan, overrides, text, path) => {
    const destination = plannedDestination(backupWith(FILE, ['visits.db']), planWith(plan), overrides, false);
    expect(destination).toEqual({ text, conflict: path && { path, message: expect.stringContaining(text) } });
  },
);

test("another target whose class names the original's file is a conflict", () => {
  const request = { backup: backupWith(FILE, []), parameters: FILE, overrides: {}, isOtherTarget: true };
  expect(restoreDestination(request).conflict).toEqual({ message: expect.stringContaining('the original') });
});

test.each([
  [{}, {}, false],
  [{ databases: '*' }, {}, false],
  [{ databases: 'wiki, shop,crm' }, {}, false],
  [{ databases: 'shop' }, {}, true],
  [{ databases: 'crm' }, {}, true],
  [{ databases: 'crm' }, { database: '*' }, false],
  [{ databases: 'crm' }, { into: 'copy' }, false],
  [{ databases: 'crm', format: 'redis' }, {}, false],
  [{ databases: 'crm' }, { database: 'shop' }, false],
])(
  'a Backup of shop and wiki with the Plan %j and the overrides %j has a conflict: %s',
  (plan, overrides, hasConflict) => {
    const backup = backupWith({ format: 'mariadb' }, ['shop', 'wiki']);
    expect(plannedDestination(backup, planWith(plan), overrides, false).conflict !== undefined).toBe(
      hasConflict,
    );
  },
);

test.each([
  [{ path: '/visits.db' }, true],
  [{ path: 'copy.db' }, false],
  [{ dataClaim: 'new' }, false],
])('a restore of visits.db with %j writes to the same file: %s', (overrides, expected) => {
  expect(isSameFile(FILE, { ...FILE, ...overrides })).toBe(expected);
});

test.each([
  ['a Backup without a recorded claim', { format: 'sqlite' }, planWith(FILE)],
  ['an unchanged selection of databases', { format: 'mariadb', databases: 'sh*' }, planWith({})],
  [
    'a Plan that has moved to another application',
    FILE,
    { ...planWith({ path: 'recipes.db' }), spec: { applicationRef: { name: 'new' } } },
  ],
])('%s has no conflict', (_title, recorded, plan) => {
  expect(plannedDestination(backupWith(recorded, ['shop']), plan, {}, false).conflict).toBeUndefined();
});
