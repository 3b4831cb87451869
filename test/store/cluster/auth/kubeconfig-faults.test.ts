import { describe, expect, test } from 'vitest';
import { inClusterConnection } from '#store/cluster/auth/connect.ts';
import { selfSigned } from '#test/support/certificate.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { connectBy, connectionErrorOf, kubeconfigOf } from './kubeconfig-case.ts';

const VALID = kubeconfigOf({});
const CLUSTER = 'the kubeconfig\'s cluster "stage"';
const USER = 'the kubeconfig\'s user "ann"';

function changed(change: (config: Record<string, unknown>) => void): string {
  const config = JSON.parse(VALID);
  change(config);
  return JSON.stringify(config);
}

describe('a kubeconfig with a field of the wrong type', () => {
  test.each<readonly [string, string, string]>([
    ['a document that is a string', 'hello', 'it must be a mapping'],
    [
      'a context that is null',
      changed((config) => (config['contexts'] = [null])),
      'contexts[0] must be a mapping',
    ],
    [
      'a users list that is a mapping',
      changed((config) => (config['users'] = { ann: {} })),
      'users must be a list',
    ],
    [
      'a user without a name',
      changed((config) => (config['users'] = [{ user: {} }])),
      'users[0].name must be a string',
    ],
    [
      'a name that is a number',
      VALID.replace('"name":"ann"', '"name":7'),
      'users[0].name must be a string; quote it',
    ],
    [
      'a current context that is a list',
      changed((config) => (config['current-context'] = [])),
      'current-context must',
    ],
    [
      'a server that is a number',
      kubeconfigOf({}, { server: 6443 }),
      'clusters[0].cluster.server must be a string',
    ],
    [
      'a boolean that is a string',
      kubeconfigOf({}, { 'insecure-skip-tls-verify': 'yes' }),
      'must be true or false',
    ],
    ['an exec that is a string', kubeconfigOf({ exec: 'aws' }), 'users[0].user.exec must be a mapping'],
    [
      'args that are a string',
      kubeconfigOf({ exec: { args: 'eks' } }),
      'users[0].user.exec.args must be a list',
    ],
    [
      'an environment that is a mapping',
      kubeconfigOf({ exec: { env: { A: '1' } } }),
      'exec.env must be a list',
    ],
  ])("is rejected with the field's path: %s", async (_name, config, fault) => {
    expect(await connectionErrorOf(connectBy(config))).toMatch(
      /^the kubeconfig \S+\/config cannot be used: \S+ must be /,
    );
    expect(await connectionErrorOf(connectBy(config))).toContain(fault);
  });
});

test('null lists in a kubeconfig count as empty, as in kubectl', async () => {
  const config = changed((all) =>
    Object.assign(all, { users: null, contexts: null, 'current-context': null }),
  );
  expect(await connectionErrorOf(connectBy(config))).toContain('has no current context (it has none)');
});

test('unused kubeconfig fields may have any type', async () => {
  const config = changed((all) => Object.assign(all, { preferences: 7, extensions: 'x', kind: null }));
  expect((await connectBy(config)).server).toBe('https://stage.example:6443');
});

describe('a kubeconfig cluster', () => {
  const { cert } = selfSigned('stage');
  test.each<readonly [string, object, string]>([
    ['without a server', { server: null }, `${CLUSTER} has no server; use https://HOST:PORT`],
    [
      'with credentials in its server URL',
      { server: 'https://a:b@c' },
      `${CLUSTER} has server "https://…@c", with`,
    ],
    [
      'with a proxy-url that has no scheme',
      { 'proxy-url': 'proxy:3128' },
      `${CLUSTER} has an invalid proxy-url`,
    ],
    [
      'with an out-of-range proxy port',
      { 'proxy-url': 'http://proxy:99999' },
      `${CLUSTER} has an invalid proxy-url`,
    ],
    [
      'with an unsupported proxy scheme',
      { 'proxy-url': 'ssh://proxy' },
      `${CLUSTER} has an invalid proxy-url`,
    ],
    [
      'with CA data that is not base64',
      { 'certificate-authority-data': cert },
      `certificate-authority-data of ${CLUSTER} is not valid base64`,
    ],
    [
      'with CA data that is not a certificate',
      { 'certificate-authority-data': btoa('hello') },
      `certificate-authority-data of ${CLUSTER} is not a PEM certificate`,
    ],
    [
      'with a missing CA file',
      { 'certificate-authority': 'no.crt' },
      `certificate-authority of ${CLUSTER} cannot be read: ENOENT`,
    ],
  ])('%s is rejected by name', async (_name, cluster, fault) => {
    expect(await connectionErrorOf(connectBy(kubeconfigOf({}, cluster)))).toContain(fault);
  });
});

describe('certificate files in a kubeconfig', () => {
  const ann = selfSigned('ann');
  const files = { 'pki/ca.crt': ann.cert, 'pki/ann.crt': ann.cert, 'pki/ann.key': ann.key };
  const fields = { 'client-certificate': 'pki/ann.crt', 'client-key': 'pki/ann.key' };

  test('are resolved relative to the kubeconfig', async () => {
    const config = kubeconfigOf(fields, { 'certificate-authority': 'pki/ca.crt' });
    const { tls } = await connectBy(config, { files });
    expect(tls).toEqual({
      ca: Buffer.from(ann.cert),
      cert: Buffer.from(ann.cert),
      key: Buffer.from(ann.key),
    });
  });

  test('are overridden by the inline *-data fields', async () => {
    const other = selfSigned('other');
    const data = { 'client-certificate-data': btoa(other.cert), 'client-key-data': btoa(other.key) };
    const { tls } = await connectBy(kubeconfigOf({ ...fields, ...data }), { files });
    expect(tls).toEqual({ cert: Buffer.from(other.cert), key: Buffer.from(other.key) });
  });

  test.each<readonly [string, object, string]>([
    [
      'a certificate without a key',
      { 'client-certificate': 'pki/ann.crt' },
      `${USER} has a client-certificate and no`,
    ],
    [
      'a key without a certificate',
      { 'client-key': 'pki/ann.key' },
      `${USER} has a client-key and no client-certificate`,
    ],
    [
      'a missing key file',
      { ...fields, 'client-key': 'no.key' },
      `client-key of ${USER} cannot be read: ENOENT`,
    ],
    [
      'a key in place of the certificate',
      { ...fields, 'client-certificate': 'pki/ann.key' },
      'is not a PEM certificate',
    ],
    [
      'a certificate in place of the key',
      { ...fields, 'client-key': 'pki/ann.crt' },
      'is not an unencrypted PEM private key',
    ],
    [
      'a key that does not match the certificate',
      { ...fields, 'client-key-data': btoa(selfSigned('eve').key) },
      `client-key-data of ${USER} does not match its certificate`,
    ],
  ])('cause an error for %s', async (_name, user, fault) => {
    expect(await connectionErrorOf(connectBy(kubeconfigOf(user), { files }))).toContain(fault);
  });
});

test('rejects an impersonated user name that contains a newline', async () => {
  const reported = await connectionErrorOf(connectBy(kubeconfigOf({}), { request: { as: 'ann\nbob' } }));
  expect(reported).toContain('the name to impersonate has a character that is not allowed in');
});

test('accepts an http, https or socks5 proxy-url', async () => {
  for (const url of ['http://proxy:3128', 'https://ann:secret@proxy', 'socks5://proxy:1080']) {
    const connection = await connectBy(kubeconfigOf({}, { 'proxy-url': url }));
    expect(connection.agent).toBeDefined();
  }
});

describe('the in-cluster connection', () => {
  const ENV = { KUBERNETES_SERVICE_HOST: '10.0.0.1', KUBERNETES_SERVICE_PORT: '443' };
  test.each([
    ['an empty token', '\n', "the service account's token is empty"],
    [
      'a token that contains a newline',
      'one\ntwo',
      "the service account's token has a character that is not allowed in",
    ],
  ])('rejects %s', async (_name, token, fault) => {
    const directory = await temporaryFolder({ token, 'ca.crt': 'ca' });
    expect(() => inClusterConnection(ENV, directory)).toThrow(fault);
  });

  test('rejects a non-numeric KUBERNETES_SERVICE_PORT', async () => {
    const directory = await temporaryFolder({ token: 't', 'ca.crt': 'ca' });
    expect(() => inClusterConnection({ ...ENV, KUBERNETES_SERVICE_PORT: 'tcp' }, directory)).toThrow(
      'are not a valid host and port',
    );
  });
});
