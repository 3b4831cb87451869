import { expect, test } from 'vitest';
import { claim, type Files, flux, manifest, review } from '#test/review/repository/support.ts';

function statefulSet(more: object = {}): string {
  const storage = { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '1Gi' } } };
  const labels = { app: 'db' };
  const spec = {
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec: { containers: [{ name: 'db', image: 'db' }] } },
    volumeClaimTemplates: [{ metadata: { name: 'data' }, spec: storage }],
    ...more,
  };
  return manifest('apps/v1', 'StatefulSet', 'db', { spec });
}

function repository(objects: string, name = 'app'): Files {
  return {
    'cluster/ks.yaml': flux('index'),
    'index/app.yaml': flux(name, { path: 'app' }),
    'app/all.yaml': manifest('v1', 'ConfigMap', 'settings', {}) + objects,
  };
}

const CLAIM = claim('data-db-0');
const EXEMPT = CLAIM.replace('metadata:', 'metadata:\n  annotations: {minutehand.dev/backup: exempt}');
const VOLUME = `---
apiVersion: v1
kind: PersistentVolume
metadata: {name: disk}
spec: {claimRef: {namespace: flux-system, name: data-db-0}}
`;
const ONE = statefulSet();
const TWO = statefulSet({ replicas: 2 });
const DELETING = statefulSet({ persistentVolumeClaimRetentionPolicy: { whenDeleted: 'Delete' } });

test.each<[string, before: string, after: string, deletions: string[]]>([
  ['the claim is removed', ONE + CLAIM, ONE, ['deletes-data data-db-0']],
  ['both are removed', ONE + CLAIM, '', ['deletes-data data-db-0']],
  ['only the StatefulSet is removed', ONE + CLAIM, CLAIM, []],
  ['a StatefulSet that deletes its claims is removed', DELETING + CLAIM, CLAIM, ['deletes-data db']],
  ['it is removed with its only claim', DELETING + CLAIM, '', ['deletes-data data-db-0']],
  ['an exempt claim of one of two replicas is removed', TWO + EXEMPT, TWO, []],
  [
    'only the removed claim has a retained volume',
    TWO + CLAIM + VOLUME,
    TWO + VOLUME,
    ['releases-volume data-db-0'],
  ],
  ['the claim is added', ONE, ONE + CLAIM, []],
])('Git declares the claim of a StatefulSet, and %s', async (_, before, after, expected) => {
  const { deletions = [], guards } = await review(repository(before), repository(after));
  expect(deletions.map(({ effect, object }) => `${effect} ${object.name}`)).toEqual(expected);
  expect(guards.includes('deletes-data')).toBe(expected.some((one) => one.startsWith('deletes-data')));
});

test('renaming the Kustomization of a declared claim of a StatefulSet matches loses-data', async () => {
  const { deletions, guards } = await review(repository(ONE + CLAIM), repository(ONE + CLAIM, 'shop'));
  expect([deletions, guards]).toMatchObject([[{ object: { name: 'data-db-0' } }], ['loses-data']]);
});
