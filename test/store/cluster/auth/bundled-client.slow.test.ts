import { stat } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { expect, test } from 'vitest';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { signedBy } from '#test/support/certificate.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { credentialOf, kubeconfigOf, pluginPrinting } from './kubeconfig-case.ts';
import { INTERMEDIATE, ROOT, startTlsServer } from './tls-server.ts';

const bundle = sharedBundle();

async function connect(user: object, cluster: object, env = {}) {
  const { server, received } = await startTlsServer();
  const cwd = await temporaryFolder({
    config: kubeconfigOf(user, { server, ...cluster }),
    'root.crt': ROOT.cert,
  });
  const { exitCode } = await execa({
    cwd,
    env,
    reject: false,
  })`${process.execPath} ${bundle} next --kubeconfig config`;
  return [exitCode, received[0]?.authorization];
}

const trusting = ({ cert }: { cert: string }) => ({ 'certificate-authority-data': btoa(cert) });
const SYSTEM = { SSL_CERT_FILE: 'root.crt' };

test.each([
  ['an intermediate authority', trusting(INTERMEDIATE), {}],
  ['a root in SSL_CERT_FILE', {}, SYSTEM],
  ['insecure-skip-tls-verify', { 'insecure-skip-tls-verify': true }, {}],
])('the bundled client connects with %s', async (_title, cluster, env) => {
  expect(await connect({ token: 't' }, cluster, env)).toEqual([0, 'Bearer t']);
});

test.each([
  ['an unknown root', {}, {}],
  [
    'another intermediate, even if the system trusts the root',
    trusting(signedBy('other', 'root', ROOT.key)),
    SYSTEM,
  ],
  ['another server name', { ...trusting(ROOT), 'tls-server-name': 'other' }, {}],
])('the bundled client sends no request with %s', async (_title, cluster, env) => {
  expect(await connect({ token: 't' }, cluster, env)).toEqual([1, undefined]);
});

const JWT = `e30.${btoa('{"exp":4000000000}')}.eA`;

test.each([
  ['exec', pluginPrinting(credentialOf({ token: JWT }))],
  ['oidc', { 'auth-provider': { name: 'oidc', config: { 'id-token': JWT } } }],
])('%s authentication works in the bundled client', async (_title, user) => {
  expect(await connect(user, trusting(ROOT))).toEqual([0, `Bearer ${JWT}`]);
});

test('the bundled client omits the generated API classes', async () => {
  expect((await stat(join(bundle, '../lib/kubernetes.cjs'))).size).toBeLessThan(50_000);
});
