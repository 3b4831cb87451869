import { expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { lostStorage } from '#review/diff/compare/unresolved/lost-storage.ts';

const CLAIM = { type: 'persistentVolumeClaim', size: '5Gi', accessMode: 'ReadWriteOnce' };
const data = (block: JsonObject): JsonObject => ({ persistence: { data: block } });
const volume = (source: JsonObject): JsonObject => ({ volumes: [{ name: 'data', ...source }] });
const TEMPLATE = { volumeClaimTemplate: { spec: { resources: { requests: { storage: '5Gi' } } } } };

test.each<[string, JsonObject, JsonObject, lost: string]>([
  ['the block is removed', data(CLAIM), {}, 'persistence.data'],
  ['the block is renamed', data(CLAIM), { persistence: { files: CLAIM } }, 'persistence.data'],
  ['its type becomes emptyDir', data(CLAIM), data({ ...CLAIM, type: 'emptyDir' }), 'persistence.data'],
  [
    'a block without a size becomes an emptyDir',
    data({ type: 'pvc' }),
    data({ type: 'emptyDir' }),
    'persistence.data',
  ],
  ['it gets emptyDir: {}', data({ size: '5Gi' }), data({ size: '5Gi', emptyDir: {} }), 'persistence.data'],
  ['an existing claim replaces it', data(CLAIM), data({ existingClaim: 'other' }), 'persistence.data'],
  ['an existing claim is no longer mounted', data({ existingClaim: 'wiki' }), {}, 'persistence.data'],
  [
    'a claim template becomes an emptyDir',
    { storageSpec: TEMPLATE },
    { storageSpec: { emptyDir: {} } },
    'storageSpec.volumeClaimTemplate',
  ],
  [
    'a volume becomes an emptyDir',
    volume({ persistentVolumeClaim: { claimName: 'wiki' } }),
    volume({ emptyDir: {} }),
    'volumes[data]',
  ],
  [
    'one of two equal blocks is removed',
    { primary: data(CLAIM), replica: data(CLAIM) },
    { replica: data(CLAIM) },
    'primary.persistence.data',
  ],
])('storage is lost if %s', (_, before, after, lost) => {
  expect(lostStorage(before, after)).toEqual([lost]);
});

test.each<[string, JsonObject, JsonObject]>([
  ['it grows', data(CLAIM), data({ ...CLAIM, size: '10Gi' })],
  [
    'only its size is left to the chart',
    data({ size: '5Gi', storageClass: 'a' }),
    data({ storageClass: 'a' }),
  ],
  [
    'an emptyDir is added beside it',
    data(CLAIM),
    { persistence: { data: CLAIM, tmp: { type: 'emptyDir' } } },
  ],
  ['an emptyDir is removed', data({ type: 'emptyDir', size: '1Gi' }), {}],
  ['a disabled block is removed', data({ ...CLAIM, enabled: false }), {}],
  ['emptyDir is turned off', data(CLAIM), data({ ...CLAIM, emptyDir: { enabled: false } })],
  ['a claim replaces an emptyDir', data({ type: 'emptyDir' }), data(CLAIM)],
  ['the values move to a file', { spec: { values: data(CLAIM) } }, { 'apps/wiki/values.yaml': data(CLAIM) }],
])('no storage is lost if %s', (_, before, after) => {
  expect(lostStorage(before, after)).toEqual([]);
});
