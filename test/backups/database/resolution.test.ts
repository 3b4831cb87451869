import { describe, expect, it } from 'vitest';
import { type Resolution, resolveBackupClass } from '#backups/api/backup-class.ts';
import { applicationOf, type TypedReference } from '#backups/api/reference.ts';
import { BACKUP_CLASS } from '#backups/api/resources.ts';
import type { Json, KubeObject } from '#core/object/object.ts';
import { apiVersionOf } from '#core/object/resource.ts';

const STRATEGY = { apiGroup: 'jobdriver.backups.cozystack.io', kind: 'JobBackupStrategy', name: 'first' };

const STRATEGY_FOR_OTHER = { application: { kind: 'Postgres' }, strategyRef: STRATEGY };

function backupClass(strategies: Json): KubeObject {
  const metadata = { name: 'silver' };
  return { apiVersion: apiVersionOf(BACKUP_CLASS), kind: BACKUP_CLASS.kind, metadata, spec: { strategies } };
}

function entry(application: Json, name = 'first'): Json {
  return { application, strategyRef: { ...STRATEGY, name } };
}

function resolve(strategies: Json, application: TypedReference): Resolution {
  return resolveBackupClass({ state: 'found', object: backupClass(strategies) }, applicationOf(application));
}

const MATCHED: Resolution = { state: 'matched', index: 0, strategyRef: STRATEGY, parameters: {} };
const REDIS = { kind: 'Redis', name: 'sessions' };

describe('resolving the strategy of an application in a BackupClass', () => {
  it.each<[name: string, strategies: Json, application: TypedReference, want: Resolution]>([
    [
      'a reference without a group matches an entry with the default group',
      [entry({ apiGroup: 'apps.cozystack.io', kind: 'Redis' })],
      REDIS,
      MATCHED,
    ],
    ['matches if neither has a group', [entry({ kind: 'Redis' })], REDIS, MATCHED],
    [
      'matches if both have the same group',
      [entry({ apiGroup: 'db.example.org', kind: 'Redis' })],
      { ...REDIS, apiGroup: 'db.example.org' },
      MATCHED,
    ],
    [
      'does not match the same kind in another group',
      [entry({ apiGroup: 'db.example.org', kind: 'Redis' })],
      REDIS,
      { state: 'noMatch' },
    ],
    [
      'the first of two entries for one kind wins',
      [entry({ kind: 'Postgres' }, 'other'), entry({ kind: 'Redis' }), entry({ kind: 'Redis' }, 'second')],
      REDIS,
      { ...MATCHED, index: 1 },
    ],
    [
      'an empty group means the default group',
      [entry({ apiGroup: '', kind: 'Redis' })],
      { ...REDIS, apiGroup: '' },
      MATCHED,
    ],
    ['an empty list has no match', [], REDIS, { state: 'noMatch' }],
    ['kinds are case-sensitive', [entry({ kind: 'redis' })], REDIS, { state: 'noMatch' }],
    ['"*" is not a wildcard', [entry({ kind: '*' })], REDIS, { state: 'noMatch' }],
    [
      'matches a strategy of another driver',
      [{ application: { kind: 'Redis' }, strategyRef: { apiGroup: 'velero.io', kind: 'Velero', name: 'v' } }],
      REDIS,
      {
        state: 'matched',
        index: 0,
        strategyRef: { apiGroup: 'velero.io', kind: 'Velero', name: 'v' },
        parameters: {},
      },
    ],
    [
      'a strategyRef without a group is incomplete',
      [{ application: { kind: 'Redis' }, strategyRef: { kind: 'JobBackupStrategy', name: 's' } }],
      REDIS,
      { state: 'strategyRefIncomplete', index: 0 },
    ],
    [
      'a strategyRef with an empty group is incomplete',
      [{ application: { kind: 'Redis' }, strategyRef: { ...STRATEGY, apiGroup: '' } }],
      REDIS,
      { state: 'strategyRefIncomplete', index: 0 },
    ],
    [
      'returns the parameters unchanged',
      [{ application: { kind: 'Redis' }, strategyRef: STRATEGY, parameters: { bucket: 'b', empty: '' } }],
      REDIS,
      { ...MATCHED, parameters: { bucket: 'b', empty: '' } },
    ],
  ])('%s', (_name, strategies, application, want) => {
    expect(resolve(strategies, application)).toEqual(want);
  });

  it('reports a missing class', () => {
    expect(resolveBackupClass({ state: 'missing' }, REDIS)).toEqual({ state: 'missing' });
  });

  it('reports an unreadable list as unreadable, not missing', () => {
    const unreadable = { state: 'unreadable', reason: 'forbidden' } as const;
    expect(resolveBackupClass(unreadable, REDIS)).toEqual(unreadable);
  });

  it('reports a class whose strategies are a string as invalid', () => {
    expect(resolve('none', REDIS)).toEqual({
      state: 'classInvalid',
      what: 'spec.strategies is a string, "none"',
    });
  });

  it('reports a class without a spec as invalid', () => {
    const { apiVersion, kind, metadata } = backupClass([]);
    const found = { state: 'found', object: { apiVersion, kind, metadata } } as const;
    expect(resolveBackupClass(found, REDIS)).toEqual({
      state: 'classInvalid',
      what: 'spec.strategies is required',
    });
  });
});

describe('a malformed BackupClass entry does not affect the valid one', () => {
  const good = entry({ kind: 'Redis' });

  it.each<[name: string, odd: Json]>([
    ['null', null],
    ['a string', 'Redis'],
    ['a list', [good]],
    ['missing its application', { strategyRef: STRATEGY }],
    ['for a numeric kind', entry({ kind: 7 })],
    ['for an empty kind', entry({ kind: '' })],
    ['for a numeric group', entry({ apiGroup: 7, kind: 'Redis' })],
    ['for another kind and has a numeric parameter', { ...STRATEGY_FOR_OTHER, parameters: { port: 5432 } }],
    ['for another kind and has no strategy', { application: { kind: 'Postgres' } }],
  ])('if the entry is %s', (_name, odd) => {
    expect(resolve([odd, good], REDIS)).toEqual({ ...MATCHED, index: 1 });
    expect(resolve([good, odd], REDIS)).toEqual(MATCHED);
  });

  it('a null parameter is treated as absent', () => {
    const parameters = { bucket: 'b', region: null };
    const redis = { application: { kind: 'Redis' }, strategyRef: STRATEGY, parameters };
    expect(resolve([redis], REDIS)).toEqual({ ...MATCHED, parameters: { bucket: 'b' } });
  });
});

describe('a matching BackupClass entry', () => {
  const application = { kind: 'Redis' };

  it.each<[name: string, odd: Json, what: string]>([
    [
      'a number as parameter',
      { application, strategyRef: STRATEGY, parameters: { port: 6379 } },
      'spec.strategies[0].parameters.port is a number, 6379',
    ],
    [
      'a list of parameters',
      { application, strategyRef: STRATEGY, parameters: ['a'] },
      'spec.strategies[0].parameters is a list, […]',
    ],
    [
      'a strategy without a name',
      { application, strategyRef: { apiGroup: STRATEGY.apiGroup, kind: STRATEGY.kind } },
      'spec.strategies[0].strategyRef.name is required',
    ],
    [
      'a number as the kind of the strategy',
      { application, strategyRef: { ...STRATEGY, kind: 1 } },
      'spec.strategies[0].strategyRef.kind is a number, 1',
    ],
  ])('is invalid with %s', (_name, odd, what) => {
    const resolution = resolve([odd, entry(application)], REDIS);
    expect(resolution).toMatchObject({ state: 'entryInvalid', index: 0, what });
    expect(resolution).toHaveProperty('strategyRef.apiGroup', STRATEGY.apiGroup);
  });

  it.each<[name: string, strategyRef: Json]>([
    ['no strategy', null],
    ['a text as strategy', 'first'],
    ['a number as group', { ...STRATEGY, apiGroup: 5 }],
  ])('has an incomplete strategyRef with %s', (_name, strategyRef) => {
    expect(resolve([{ application, strategyRef }], REDIS)).toEqual({
      state: 'strategyRefIncomplete',
      index: 0,
    });
  });
});
