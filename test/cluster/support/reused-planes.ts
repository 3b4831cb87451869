/** Lets a worker's tests take turns on one control plane, because emptying it costs a tenth of a start. */

import { join } from 'node:path';
import type { Assets } from './assets.ts';
import { type ControlPlane, startControlPlane } from './control-plane.ts';
import { rememberContent } from './etcd-content.ts';
import { untilPoliciesAreInForce } from './policies-in-force.ts';
import { request } from './request.ts';
import { until } from './until.ts';

/** An idle control plane uses CPU time too. The process guard ends one that outlives its worker. */
const IDLE_MS = 30_000;

interface Reusable extends ControlPlane {
  empty(): Promise<void>;
}

const idle = new Set<{ readonly key: string; readonly plane: Reusable; readonly timer: NodeJS.Timeout }>();

async function startReusable(assets: Assets, flags: readonly string[]): Promise<Reusable> {
  const plane = await startControlPlane(assets, flags);
  const putBack = await rememberContent(join(plane.folder, 'etcd.sock'));
  const groups = async () => (await request(plane.endpoint, 'GET', '/apis')).text;
  const builtIn = await groups();
  const empty = async () => {
    await putBack();
    // The server compiles the policies once a second, and its other caches follow etcd much sooner.
    await untilPoliciesAreInForce(plane.endpoint);
    // A request that was under way, or one of the server's own controllers, can write after the first pass.
    const isEmpty = async () => (await putBack()) === 0 && (await groups()) === builtIn;
    await until('the API server is empty', async () => (await isEmpty()) || undefined);
  };
  return { ...plane, empty };
}

/** Returns a control plane that has only the content of a new one. Its `stop` keeps it for the next test. */
export async function borrowControlPlane(assets: Assets, flags: readonly string[]): Promise<ControlPlane> {
  const key = JSON.stringify([assets.path('kube-apiserver'), flags]);
  const found = [...idle].find((one) => one.key === key);
  if (found) idle.delete(found);
  clearTimeout(found?.timer);
  const plane = found?.plane ?? (await startReusable(assets, flags));

  async function giveBack(): Promise<void> {
    await plane.empty().catch(async (error) => {
      await plane.stop();
      throw error;
    });
    const timer = setTimeout(() => idle.delete(kept) && plane.stop(), IDLE_MS).unref();
    const kept = { key, plane, timer };
    idle.add(kept);
  }

  return { ...plane, stop: giveBack };
}
