import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { Environment } from '#net/proxy.ts';
import { connect as connectTo, inClusterConnection, isInCluster } from '#store/cluster/auth/connect.ts';
import { type KubeconfigRequest, kubeconfigFiles } from '#store/cluster/auth/kubeconfig-files.ts';
import { type Connection, ConnectionError } from '#store/cluster/http/connection.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

interface Named {
  readonly name: string;
}

function kubeconfig(parts: {
  readonly clusters?: readonly (Named & { readonly cluster: object })[];
  readonly users?: readonly (Named & { readonly user: object })[];
  readonly contexts?: readonly (Named & { readonly context: object })[];
  readonly current?: string;
}): string {
  const { clusters = [], users = [], contexts = [], current } = parts;
  const all = { apiVersion: 'v1', kind: 'Config', clusters, users, contexts };
  return JSON.stringify(current === undefined ? all : { ...all, 'current-context': current });
}

const STAGE = kubeconfig({
  clusters: [
    { name: 'stage', cluster: { server: 'https://stage.example:6443/' } },
    { name: 'prod', cluster: { server: 'https://prod.example:6443' } },
  ],
  users: [
    { name: 'ann', user: { token: 'token-of-ann' } },
    { name: 'bob', user: { username: 'bob', password: 'secret' } },
  ],
  contexts: [
    { name: 'stage', context: { cluster: 'stage', user: 'ann' } },
    { name: 'prod', context: { cluster: 'prod', user: 'bob' } },
  ],
  current: 'stage',
});

function connect(request: KubeconfigRequest, env: Environment): Promise<Connection> {
  return connectTo(request, { env, timeoutMs: 10_000, stop: new AbortController().signal, clock: Date.now });
}

/** The server URL and request headers of a connection. */
async function seen(connection: Connection): Promise<readonly [string, Readonly<Record<string, unknown>>]> {
  return [connection.server, await connection.credentials(false)];
}

async function connectIn(
  files: Readonly<Record<string, string>>,
  request: (directory: string) => KubeconfigRequest,
  env: (directory: string) => Readonly<Record<string, string>> = () => ({}),
): Promise<Connection> {
  const directory = await temporaryFolder(files);
  return connect(request(directory), env(directory));
}

const named = (directory: string): KubeconfigRequest => ({ kubeconfig: join(directory, 'config') });

describe('a kubeconfig', () => {
  test('uses the server and credentials of its current context', async () => {
    const connection = await connectIn({ config: STAGE }, named);
    expect(await seen(connection)).toEqual([
      'https://stage.example:6443',
      { Authorization: 'Bearer token-of-ann' },
    ]);
    expect(connection.description).toBe('cluster https://stage.example:6443');
  });

  test('uses another context, cluster or user if one is requested', async () => {
    const basic = { Authorization: `Basic ${btoa('bob:secret')}` };
    const ask = async (more: KubeconfigRequest) =>
      seen(await connectIn({ config: STAGE }, (directory) => ({ ...named(directory), ...more })));
    expect(await ask({ context: 'prod' })).toEqual(['https://prod.example:6443', basic]);
    expect(await ask({ cluster: 'prod' })).toEqual([
      'https://prod.example:6443',
      { Authorization: 'Bearer token-of-ann' },
    ]);
    expect(await ask({ user: 'bob' })).toEqual(['https://stage.example:6443', basic]);
  });

  test('sends Impersonate-User for --as', async () => {
    const [, headers] = await seen(
      await connectIn({ config: STAGE }, (directory) => ({
        ...named(directory),
        as: 'system:serviceaccount:a:b',
      })),
    );
    expect(headers).toMatchObject({ 'Impersonate-User': 'system:serviceaccount:a:b' });
  });

  test('rereads a rotated token when credentials are refreshed', async () => {
    const directory = await temporaryFolder({ config: STAGE });
    const connection = await connect(named(directory), {});
    await writeFile(join(directory, 'config'), STAGE.replace('token-of-ann', 'newer-token'));
    expect(await connection.credentials(false)).toEqual({ Authorization: 'Bearer token-of-ann' });
    expect(await connection.credentials(true)).toEqual({ Authorization: 'Bearer newer-token' });
  });

  test('keeps its credentials if the current context moves to another server', async () => {
    const directory = await temporaryFolder({ config: STAGE });
    const connection = await connect(named(directory), {});
    await writeFile(join(directory, 'config'), STAGE.replace('-context":"stage', '-context":"prod'));
    expect(await connection.credentials(true)).toEqual({ Authorization: 'Bearer token-of-ann' });
  });

  test('uses the last value of a repeated key', async () => {
    const config = STAGE.replace('"token":', '"token":"older","token":');
    expect((await seen(await connectIn({ config }, named)))[1]).toEqual({
      Authorization: 'Bearer token-of-ann',
    });
  });

  test('sends impersonation headers but no credentials over plain HTTP', async () => {
    const plain = STAGE.replace('https://stage.example:6443/', 'http://127.0.0.1:8001');
    const connection = await connectIn({ config: plain }, (directory) => ({
      ...named(directory),
      as: 'bea',
    }));
    expect(await seen(connection)).toEqual(['http://127.0.0.1:8001', { 'Impersonate-User': 'bea' }]);
  });

  test('is merged from a KUBECONFIG list: the first entry wins, and missing files are ignored', async () => {
    const second = kubeconfig({
      clusters: [
        { name: 'stage', cluster: { server: 'https://other.example' } },
        { name: 'more', cluster: { server: 'https://more.example' } },
      ],
      contexts: [{ name: 'more', context: { cluster: 'more', user: 'ann' } }],
      current: 'more',
    });
    const env = (directory: string) => ({
      KUBECONFIG: ['missing', 'config', 'second'].map((name) => join(directory, name)).join(':'),
    });
    const files = { config: STAGE, second };
    expect((await seen(await connectIn(files, () => ({}), env)))[0]).toBe('https://stage.example:6443');
    expect(await seen(await connectIn(files, () => ({ context: 'more' }), env))).toEqual([
      'https://more.example',
      { Authorization: 'Bearer token-of-ann' },
    ]);
  });

  test('is not searched for if HOME is unset or empty', () => {
    expect(kubeconfigFiles({}, {})).toEqual([]);
    expect(kubeconfigFiles({}, { HOME: '' })).toEqual([]);
  });

  test('is found at ~/.kube/config', async () => {
    const directory = await temporaryFolder({ '.kube/config': STAGE });
    expect((await seen(await connect({}, { HOME: directory })))[0]).toBe('https://stage.example:6443');
  });
});

describe('an unusable kubeconfig', () => {
  const noContext = kubeconfig({ contexts: [{ name: 'a', context: { cluster: 'a', user: 'a' } }] });
  const rows: readonly (readonly [string, string, KubeconfigRequest, string])[] = [
    ['an unknown context', STAGE, { context: 'test' }, 'no context named "test"; it has stage, prod'],
    ['an unknown cluster', STAGE, { cluster: 'test' }, 'no cluster named "test"; it has stage, prod'],
    ['an unknown user', STAGE, { user: 'eve' }, 'no user named "eve"; it has ann, bob'],
    ['no current context', noContext, {}, 'no current context (it has a); choose one with --context'],
    ['an empty file', '', {}, 'no current context (it has none)'],
    ['a file that is not a mapping', '[]', {}, 'cannot be used: it must be a mapping'],
  ];
  test.each(rows)('is rejected with a specific message for %s', async (_name, config, request, message) => {
    const connecting = connectIn({ config }, (directory) => ({ ...named(directory), ...request }));
    await expect(connecting).rejects.toThrow(message);
  });

  test.each([
    ['foo', 'use https://foo'],
    ['foo:6443', 'use https://foo:6443'],
    ['127.0.0.1:6443', 'use https://127.0.0.1:6443'],
    ['://foo', 'use https://HOST:PORT'],
    ['ftp://foo', 'use https://HOST:PORT'],
    ['https:', 'use https://HOST:PORT'],
    ['https://foo bar', 'use https://HOST:PORT'],
    ['https://foo:999999', 'use https://HOST:PORT'],
  ])('is rejected with a fix if the server is %s', async (server, fix) => {
    const config = kubeconfig({
      clusters: [{ name: 'test', cluster: { server } }],
      contexts: [{ name: 'test', context: { cluster: 'test' } }],
      current: 'test',
    });
    const connecting = connectIn({ config }, named);
    const shown = JSON.stringify(server);
    await expect(connecting).rejects.toThrow(ConnectionError);
    await expect(connecting).rejects.toThrow(
      `the kubeconfig's cluster "test" has server ${shown}, which is not a URL; ${fix}`,
    );
  });

  test.each([
    ['{', ':1:2 cannot be read: a bracket or brace is not closed'],
    [
      'users:\n- name: a\n  user: {token: secret}\n b: [\n',
      ':4:1 cannot be read: the indentation is wrong, or an entry of a list has no dash',
    ],
    ['a: &b &c 1\n', ':1:7 cannot be read: multiple anchors'],
    ['a: "b\nc: 1\n', ':3:1 cannot be read: a quote is not closed'],
    ['a:\n\tb: 1\n', ':2:1 cannot be read: a tab is used for indentation'],
  ])('is rejected with a position and no file contents for the invalid YAML %j', async (config, message) => {
    const directory = await temporaryFolder({ config });
    const file = join(directory, 'config');
    await expect(connect({ kubeconfig: file }, {})).rejects.toThrow(
      new ConnectionError(`the kubeconfig ${file}${message}`),
    );
  });

  test('reports ENOENT for a missing file', async () => {
    await expect(connectIn({}, named)).rejects.toThrow('cannot be read: ENOENT');
  });

  test('reports "no cluster to read" if no file is found', async () => {
    await expect(connect({}, { HOME: '/nowhere' })).rejects.toThrow('no cluster to read');
  });
});

describe('the in-cluster connection', () => {
  const ENV = { KUBERNETES_SERVICE_HOST: '10.0.0.1', KUBERNETES_SERVICE_PORT: '443' };

  test('is detected from the KUBERNETES_SERVICE_* variables', () => {
    expect([isInCluster(ENV), isInCluster({})]).toEqual([true, false]);
  });

  test('uses the service account token, and rereads it on refresh', async () => {
    const directory = await temporaryFolder({ token: 'first\n', 'ca.crt': 'the authority' });
    const connection = inClusterConnection(ENV, directory);
    expect(await seen(connection)).toEqual(['https://10.0.0.1:443', { Authorization: 'Bearer first' }]);
    expect(connection.tls).toEqual({ ca: 'the authority' });
    await writeFile(join(directory, 'token'), 'second');
    expect(await connection.credentials(false)).toEqual({ Authorization: 'Bearer first' });
    expect(await connection.credentials(true)).toEqual({ Authorization: 'Bearer second' });
  });

  test('writes an IPv6 address in brackets', async () => {
    const directory = await temporaryFolder({ token: 't', 'ca.crt': 'ca' });
    const env = { ...ENV, KUBERNETES_SERVICE_HOST: 'fd00::1' };
    expect(inClusterConnection(env, directory).server).toBe('https://[fd00::1]:443');
  });

  test('suggests automountServiceAccountToken if no token is mounted', async () => {
    const directory = await temporaryFolder({});
    expect(() => inClusterConnection(ENV, directory)).toThrow('automountServiceAccountToken: true');
  });

  test('is not used if ~/.kube/config exists, as in kubectl', async () => {
    const directory = await temporaryFolder({ '.kube/config': STAGE });
    const connection = await connect({}, { ...ENV, HOME: directory });
    expect(connection.server).toBe('https://stage.example:6443');
  });

  test('is not used if --context is given', async () => {
    await expect(connect({ context: 'prod' }, { ...ENV, HOME: '/nowhere' })).rejects.toThrow('no cluster');
  });

  test('is not used if --kubeconfig is given', async () => {
    const connection = await connectIn({ config: STAGE }, named, () => ENV);
    expect(connection.server).toBe('https://stage.example:6443');
  });
});
