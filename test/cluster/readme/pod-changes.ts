import { get } from 'node:https';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ApiServer } from '#test/cluster/support/api-server.ts';

/** Limits the delay after the server has ended the watch. */
const LONGEST_PAUSE = 2000;

/** Lets a node wait for a change of any pod, because listing the pods all the time keeps the API server busy. */
export function watchPodChanges({ url, ca, adminToken }: ApiServer) {
  let changed = Promise.withResolvers<void>();
  const wake = () => changed.resolve();
  const options = { ca, headers: { authorization: `Bearer ${adminToken}` } };
  const watch = get(`${url}/api/v1/pods?watch=true`, options, (reply) =>
    reply.on('data', wake).on('error', wake),
  );
  watch.on('error', wake);
  return {
    wake,
    /** Returns at once if a pod has changed since the last call. */
    async next(): Promise<void> {
      await Promise.race([changed.promise, sleep(LONGEST_PAUSE)]);
      changed = Promise.withResolvers();
    },
    close(): void {
      watch.destroy();
      wake();
    },
  };
}
