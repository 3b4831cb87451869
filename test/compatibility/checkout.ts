import { join } from 'node:path';
import { openResources } from '#test/system/strategies/pods.ts';

type Helpers = typeof import('#test/system/strategies/contract/site.ts') &
  typeof import('#test/system/strategies/contract/mysql-engine.ts') &
  typeof import('#test/system/strategies/contract/mysql-server.ts');

/** Loads the contract tests' helpers from a checkout, so that they run its driver and chart. `stack` cleans up. */
export async function openCheckout(stack: AsyncDisposableStack, root: string) {
  const load = (name: string) => import(join(root, 'test/system/strategies/contract', name));
  const modules = await Promise.all(['site.ts', 'mysql-engine.ts', 'mysql-server.ts'].map(load));
  const helpers: Helpers = Object.assign({}, ...modules);
  // ChartSite renders the chart of the working directory.
  const previous = process.cwd();
  process.chdir(root);
  stack.defer(() => process.chdir(previous));
  const resources = await openResources((close) => stack.defer(close));
  return { ...helpers, resources };
}
