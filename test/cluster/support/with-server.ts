import { afterAll, beforeAll, describe, test } from 'vitest';
import type { ApiServer, ApiServerOptions } from './api-server.ts';
import { startApiServer } from './api-server.ts';
import type { Binary } from './assets.ts';
import { missingReason, REQUIRED, readAssets } from './assets.ts';
import { isOlderThan } from './server-version.ts';

const START_TIMEOUT = 120_000;

let shared: Promise<ApiServer> | undefined;

/** Returns the test file's server, and starts it on first use. */
export function sharedServer(options: ApiServerOptions = {}): Promise<ApiServer> {
  shared ??= startApiServer(options);
  return shared;
}

async function stopSharedServer(): Promise<void> {
  const stopping = shared;
  shared = undefined;
  // A failed start has already failed the suite.
  const server = await stopping?.catch(() => undefined);
  await server?.stop();
}

export interface ServerNeeds extends ApiServerOptions {
  /** The binaries needed in addition to etcd, kube-apiserver and kubectl. */
  readonly also?: readonly Binary[];
  /** The oldest minor version of Kubernetes on which the tests run. */
  readonly since?: number;
}

/**
 * Defines tests that use a real API server through `await sharedServer()`. If a binary is missing, defines one
 * skipped test whose title explains the set-up.
 */
export function describeOnServer(name: string, define: () => void, needs: ServerNeeds = {}): void {
  const { also = [], since, ...options } = needs;
  const reason = missingReason(readAssets(), [...REQUIRED, ...also]);
  if (reason !== undefined) {
    const missing =
      also.length > 0 && missingReason(readAssets()) === undefined ? also.join(', ') : 'kube-apiserver';
    const skipped = `${name}: needs ${missing}: run npm run cluster:setup (${reason})`;
    console.warn(`SKIPPED ${skipped}`);
    test.skip(skipped);
    return;
  }
  if (since !== undefined && isOlderThan(since)) {
    describe.skip(`${name} (needs Kubernetes 1.${since})`, define);
    return;
  }
  // Registered outside the suite, because all suites in a file share one server.
  afterAll(stopSharedServer);
  describe(name, () => {
    beforeAll(async () => {
      await sharedServer(options);
    }, START_TIMEOUT);
    define();
  });
}
