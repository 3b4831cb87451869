import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import {
  authorizationOf,
  connectBy,
  connectionErrorOf,
  credentialOf,
  kubeconfigOf,
  plugin,
  pluginPrinting,
} from './kubeconfig-case.ts';

describe('a tokenFile', () => {
  const RELATIVE = kubeconfigOf({ tokenFile: 'secrets/token' });

  test('is resolved relative to the kubeconfig, and trimmed', async () => {
    const connection = await connectBy(RELATIVE, { files: { 'secrets/token': '  from-the-file\n' } });
    expect(await authorizationOf(connection)).toBe('Bearer from-the-file');
  });

  test('takes precedence over an inline token', async () => {
    const config = kubeconfigOf({ token: 'written', tokenFile: 'token' });
    expect(await authorizationOf(await connectBy(config, { files: { token: 'read' } }))).toBe('Bearer read');
  });

  test('is reread when the server rejects the token, and the old token is kept if that read fails', async () => {
    const file = join(await temporaryFolder({ token: 'first' }), 'token');
    const connection = await connectBy(kubeconfigOf({ tokenFile: file }));
    await writeFile(file, 'second');
    expect(await authorizationOf(connection)).toBe('Bearer first');
    expect(await connection.credentials(true)).toEqual({ Authorization: 'Bearer second' });
    await rm(file);
    expect(await connectionErrorOf(connection.credentials(true))).toContain(`the tokenFile ${file}`);
    expect(await authorizationOf(connection)).toBe('Bearer second');
  });

  test.each([
    ['missing', undefined, 'cannot be read: ENOENT'],
    ['empty', ' \n', 'is empty'],
    ['split over two lines', 'one\ntwo', 'has a character that is not allowed in'],
  ])('that is %s is named in the error', async (_name, text, fault) => {
    const files = text === undefined ? {} : { 'secrets/token': text };
    const reported = await connectionErrorOf(connectBy(RELATIVE, { files }));
    expect(reported).toMatch(/^the tokenFile \S+\/secrets\/token of the kubeconfig's user "ann" /);
    expect(reported).toContain(fault);
  });
});

test('a username and a password are sent as basic authentication, in UTF-8', async () => {
  const connection = await connectBy(kubeconfigOf({ username: 'ann', password: 'schön' }));
  expect(await authorizationOf(connection)).toBe(`Basic ${Buffer.from('ann:schön').toString('base64')}`);
});

test('a username without a password is sent with an empty password', async () => {
  const connection = await connectBy(kubeconfigOf({ username: 'ann' }));
  expect(await authorizationOf(connection)).toBe(`Basic ${Buffer.from('ann:').toString('base64')}`);
});

test("the user's `as` field sets Impersonate-User, and --as overrides it", async () => {
  const config = kubeconfigOf({ token: 't', as: 'eve' });
  const headersWith = async (request: object) => (await connectBy(config, { request })).credentials(false);
  expect(await headersWith({})).toMatchObject({ 'Impersonate-User': 'eve' });
  expect(await headersWith({ as: 'bob' })).toMatchObject({ 'Impersonate-User': 'bob' });
});

test('a credential plugin is not run if the user has an inline token', async () => {
  const config = kubeconfigOf({ token: 'written', ...plugin('process.exit(1)') });
  expect(await authorizationOf(await connectBy(config))).toBe('Bearer written');
});

describe('requests are anonymous', () => {
  test.each([
    ['a user with no fields', {}],
    ['a user that is null', null],
    ['a user with only an `as` field', { as: 'eve' }],
  ])('for %s', async (_name, user) => {
    expect(await authorizationOf(await connectBy(kubeconfigOf(user)))).toBeUndefined();
  });

  test('for a context without a user', async () => {
    const config = kubeconfigOf({}).replace('"user":"ann"', '"user":""');
    expect(await (await connectBy(config)).credentials(false)).toEqual({});
  });
});

describe('unusable credentials', () => {
  const removed = { name: 'azure', config: { 'access-token': 'good' } };
  test.each<readonly [string, unknown, string]>([
    ['a token that is null', { token: null }, 'has no credentials: token has no value'],
    ['a token that is empty', { token: '' }, 'has no credentials: token has no value'],
    ['a tokenFile that is null', { tokenFile: null }, 'has no credentials: tokenFile has no value'],
    ['an exec that is null', { exec: null }, 'has no credentials: exec has no value'],
    ['only unknown fields', { 'token-file': '/token' }, 'has no credentials: its fields are not known'],
    ['a user that is a string', 'ann', 'users[0].user must be a mapping'],
    ['a token that is a number', { token: 12345 }, 'users[0].user.token must be a string; quote it'],
    ['a plugin that prints null', pluginPrinting('null'), 'printed no ExecCredential in JSON'],
    ['a plugin that prints nothing', pluginPrinting(''), 'printed no ExecCredential in JSON'],
    [
      'a plugin without a status',
      pluginPrinting(credentialOf(undefined)),
      'an ExecCredential without a status',
    ],
    [
      'a plugin without credentials',
      pluginPrinting(credentialOf({})),
      'neither a token nor a client certificate',
    ],
    ['a plugin whose token is a number', pluginPrinting(credentialOf({ token: 1 })), 'neither a token nor'],
    ['a removed auth-provider', { 'auth-provider': removed }, 'use the exec plugin kubelogin'],
    [
      'an auth-provider without config',
      { 'auth-provider': { name: 'oidc' } },
      'returned no valid token; log in',
    ],
    [
      'an auth-provider with an empty config',
      { 'auth-provider': { name: 'oidc', config: {} } },
      'no valid token',
    ],
    [
      'an unknown auth-provider',
      { 'auth-provider': { name: 'openstack' } },
      'unknown auth-provider; use exec',
    ],
    ['an auth-provider without a name', { 'auth-provider': {} }, 'unknown auth-provider; use exec'],
    ['a password without a username', { password: 'p' }, 'a password and no username'],
    ['a token and a username', { token: 't', username: 'ann' }, 'both a token and a username or password'],
    [
      'a plugin and an auth-provider',
      { ...plugin(''), 'auth-provider': removed },
      'both exec and auth-provider',
    ],
  ])('are an error, not an anonymous request: %s', async (_name, user, fault) => {
    expect(await connectionErrorOf(connectBy(kubeconfigOf(user)))).toContain(fault);
  });
});

test('the cmd-path of an auth-provider is never run', async () => {
  const directory = await temporaryFolder();
  const config = {
    'cmd-path': '/usr/bin/touch',
    'cmd-args': join(directory, 'ran'),
    'access-token': 'old',
    expiry: '2020-01-01',
  };
  const reported = await connectionErrorOf(
    connectBy(kubeconfigOf({ 'auth-provider': { name: 'gcp', config } })),
  );
  expect(reported).toContain('use the exec plugin gke-gcloud-auth-plugin');
  await expect(rm(join(directory, 'ran'))).rejects.toThrow('ENOENT');
});
