import { expect, test } from 'vitest';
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
