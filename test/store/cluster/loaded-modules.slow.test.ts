import { join } from 'node:path';
import { expect, test } from 'vitest';
import { modulesLoadedBy } from '#test/support/loaded-modules.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { kubeconfigOf } from './auth/kubeconfig-case.ts';

/** Modules that are needed only to read a kubeconfig. */
const READERS = ['auth/kubeconfig.ts', 'auth/exec-credential.ts', '@kubernetes/client-node'];

function readersIn(urls: string): readonly string[] {
  return READERS.filter((reader) => urls.includes(reader));
}

test('the kubeconfig modules are loaded with --kubeconfig', async () => {
  const directory = await temporaryFolder({ config: kubeconfigOf({}, { server: 'https://127.0.0.1:1' }) });
  const urls = await modulesLoadedBy(['plan', '--kubeconfig', join(directory, 'config')], {});
  expect(readersIn(urls)).toEqual(READERS);
});

test('the kubeconfig modules are not loaded in a pod', async () => {
  const env = { KUBERNETES_SERVICE_HOST: '127.0.0.1', KUBERNETES_SERVICE_PORT: '1' };
  const urls = await modulesLoadedBy(['reconcile'], env);
  expect(urls).toContain('auth/connect.ts');
  expect(readersIn(urls)).toEqual([]);
});

test('the kubeconfig modules are not loaded with -f', async () => {
  const urls = await modulesLoadedBy(['plan', '-f', 'examples/etcd-defrag'], {});
  expect(urls).toContain('cli/command/plan.ts');
  expect(readersIn(urls)).toEqual([]);
});
