import { onTestFinished } from 'vitest';
import { fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import { INSTALLED_TYPES } from './installation.ts';
import { plainKubeconfig } from './plain-kubeconfig.ts';
import { runMinutehand } from './run-cli.ts';
import { temporaryFolder } from './temporary-folder.ts';

/** Runs a command on a new fake API server. Also returns the Jobs that exist afterwards, and what was sent. */
export async function runOnFakeCluster(
  line: string,
  objects: object[],
  { now = '2027-01-12T06:00:20Z', forbidden = '', files = {}, terminal = {} } = {},
) {
  const server = await fakeApiServer({
    kinds: INSTALLED_TYPES,
    objects,
    isForbidden: ({ resource }) => resource === forbidden,
  });
  onTestFinished(() => server.close());
  const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server.url), ...files });
  const pushes: unknown[] = [];
  const result = await runMinutehand(`${line} --kubeconfig ${cwd}/kubeconfig`.split(' '), {
    cwd,
    terminal,
    clock: () => Date.parse(now),
    env: { HOOK: server.url },
    push: async (request) => Promise.reject(pushes.push(request)),
  });
  const jobs = server
    .objects()
    .filter(({ kind }) => kind === 'Job')
    .map(({ metadata }) => metadata.name);
  const requests = server.requests();
  return { ...result, jobs, pushes, requests, writes: requests.filter(({ method }) => method !== 'GET') };
}
