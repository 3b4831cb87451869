import { expect, test, vi } from 'vitest';
import { liveReader } from '#app/health/next-run/live-reader.ts';
import { memoryStore } from '#test/fakes/memory-store.ts';

const forbid = async () => ({ state: 'failed', message: 'forbidden' });

test.each([
  ['ServiceAccount', 'is named, and leaves the check incomplete', ['ServiceAccount'], 1],
  ['ConfigMap', 'is named, and leaves the check complete', ['ConfigMap'], 0],
  ['Namespace', 'is not named, and leaves the check complete', [], 0],
])('a %s that cannot be read %s', async (kind, _, unreadKinds, failedAnswers) => {
  const reader = liveReader({ ...memoryStore(), get: forbid, find: forbid });
  const reference = { group: '', kind, namespace: 'shop', name: 'a' };
  reader.live.object(reference);
  await reader.read();
  expect(reader.live.object(reference).state).toBe('failed');
  expect([...reader.unreadKinds]).toEqual(unreadKinds);
  expect(reader.failedAnswers()).toBe(failedAnswers);
});

test.each([
  [3, true, 3],
  [20, true, 0],
  [20, false, 20],
])(
  '%i Namespaces, with the right to list them %s, take %i requests by name',
  async (count, mayList, gets) => {
    const names = Array.from({ length: count }, (_, index) => `team-${index}`);
    const store = memoryStore({
      objects: names.map((name) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } })),
    });
    const get = vi.fn(store.get);
    const list = mayList ? store.list : async () => ({ state: 'unreadable', reason: 'forbidden' });
    const reader = liveReader({ ...store, get, list });
    const lookUp = () =>
      names.map((name) => reader.live.object({ group: '', kind: 'Namespace', namespace: '', name }));
    lookUp();
    await reader.read();
    expect(lookUp().map(({ object }) => object?.metadata.name)).toEqual(names);
    expect(get).toHaveBeenCalledTimes(gets);
  },
);
