/** `diff -n velero` follows the Schedule in that namespace to the data of `shop`. */
import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import { claim, deployment, secret, storageClass, velero, volsync } from './objects.ts';

const now = '2026-11-29T12:00:00Z';
const disk = storageClass('disk.csi.example');
const DATA = [disk, claim({}, { storageClassName: disk.metadata.name }), deployment(), secret('r')];
const covering = (namespace: string, spec = {}) =>
  velero({ includedNamespaces: [namespace], defaultVolumesToFsBackup: true }, spec);
const COVERED = [...DATA, covering('shop')];
const paused = volsync({ paused: true });

test.each([
  ['drops the namespace', COVERED, [...DATA, covering('blog')], ['lost shop/data']],
  ['removes the Schedule', COVERED, DATA, ['lost shop/data']],
  ['pauses the Schedule', COVERED, [...DATA, covering('shop', { paused: true })], ['lost shop/data']],
  [
    'leaves only a paused backup',
    [...COVERED, paused],
    [...DATA, covering('blog'), paused],
    ['lost shop/data'],
  ],
  ['leaves another backup', [...COVERED, volsync()], [...DATA, covering('blog'), volsync()], []],
  ['adds the namespace', [...DATA, covering('blog')], COVERED, []],
  ['removes an unrelated backup', [...DATA, covering('blog'), volsync()], [...DATA, covering('blog')], []],
  ['deletes the data itself', COVERED, [disk, covering('shop')], []],
])('a change that %s', async (_title, base, head, expected) => {
  const argv = ['diff', '-n', 'velero', '--fail-on', 'unprotected,deletes-data'];
  const { code, json } = await runOnObjects(argv, head, { now, base });
  const changes = json.coverage?.map(({ change, namespace, name }) => `${change} ${namespace}/${name}`) ?? [];
  expect([code, changes]).toEqual([expected.length > 0 ? 3 : 0, expected]);
});
