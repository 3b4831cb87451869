import { describe, expect, test } from 'vitest';
import { selfSigned } from '#test/support/certificate.ts';
import {
  connectBy,
  connectionErrorOf,
  credentialOf,
  kubeconfigOf,
  plugin,
  pluginPrinting,
} from './kubeconfig-case.ts';

/** Looks like a token, and shares no substring with any error message. */
const MARKER = 'eyJhbGciQ7zX9vKw2pLm4TqRn8BsYd6Hf';
const PIECE = 6;

function leaks(reported: string): readonly string[] {
  const pieces = Array.from({ length: MARKER.length - PIECE + 1 }, (_, at) => MARKER.slice(at, at + PIECE));
  return pieces.filter((piece) => reported.includes(piece));
}

async function expectNoLeak(config: string, files: Readonly<Record<string, string>> = {}): Promise<string> {
  const reported = await connectionErrorOf(connectBy(config, { files }));
  expect(leaks(reported), reported).toEqual([]);
  // An empty message would pass the leak check too.
  expect(reported.length).toBeGreaterThan(30);
  expect(reported).not.toContain('\n');
  return reported;
}

const HEAD = `apiVersion: v1
kind: Config
current-context: stage
clusters: [{ name: stage, cluster: { server: https://stage.example } }]
contexts: [{ name: stage, context: { cluster: stage, user: ann } }]
`;

/** Malformed `users` sections, appended to the valid `HEAD`. */
const YAML: Readonly<Record<string, string>> = {
  'deeper indentation': `users:\n- name: ann\n  user:\n    token: ${MARKER}\n      more: ${MARKER}\n`,
  'shallower indentation': `users:\n- name: ann\n  user:\n    token: ${MARKER}\n   more: ${MARKER}\n`,
  'an entry without a dash': `users:\n- name: ann\n  user: { token: ${MARKER} }\n name: ${MARKER}\n`,
  'the secret as a duplicate key': `users:\n- name: ann\n  user:\n    ${MARKER}: 1\n    ${MARKER}: 2\n`,
  'an open double quote': `users:\n- name: ann\n  user:\n    token: "${MARKER}\n`,
  'an open single quote': `users:\n- name: ann\n  user:\n    token: '${MARKER}\n    more: x\n`,
  'text after a quote': `users:\n- name: ann\n  user:\n    token: "x"${MARKER}\n`,
  'a tab': `users:\n- name: ann\n  user:\n\ttoken: ${MARKER}\n`,
  'a tab after spaces': `users:\n- name: ann\n  user:\n    exec:\n    \ttoken: ${MARKER}\n`,
  'no colon': `users:\n- name: ann\n  user:\n    token ${MARKER}\n    more: x\n`,
  'two colons': `users:\n- name: ann\n  user:\n    token: ${MARKER}: ${MARKER}\n`,
  'an open brace': `users:\n- name: ann\n  user: { token: ${MARKER}\n`,
  'an open bracket': `users: [{ name: ann, user: { token: ${MARKER} }\n`,
  'an extra word inside braces': `users: [{ name: ann, user: { token: "x" ${MARKER} } }]\n`,
  'an alias without an anchor': `users:\n- name: ann\n  user: { token: *${MARKER} }\n`,
  'an alias that is a key': `users:\n- name: ann\n  user:\n    *${MARKER} : x\n`,
  'an anchor twice': `users:\n- name: ann\n  user: { token: &${MARKER} &${MARKER}2 x }\n`,
  'a tag of an unknown handle': `users:\n- name: ann\n  user: { token: !${MARKER}!x y }\n`,
  'a reserved character': `users:\n- name: ann\n  user: { token: @${MARKER} }\n`,
  'a backtick': `users:\n- name: ann\n  user: { token: \`${MARKER}\` }\n`,
  'a percent sign': `users:\n- name: ann\n  user: { token: %${MARKER} }\n`,
  'a wrong escape': `users:\n- name: ann\n  user: { token: "\\${MARKER}" }\n`,
  'a block header': `users:\n- name: ann\n  user:\n    token: |${MARKER}\n      x\n`,
  'a control character': `users:\n- name: ann\n  user: { token: "\u0000${MARKER}" }\n`,
  'a template': `users:\n- name: ann\n  user: { token: {{ .${MARKER} }} }\n`,
  'a merge key with a string value': `users:\n- name: ann\n  user: { <<: ${MARKER}, token: }\n`,
};

/** Invalid user entries that contain the secret. */
const USERS: Readonly<Record<string, unknown>> = {
  'a user that is the token': MARKER,
  'a user that is a list': [MARKER],
  'a key that is the token': { [MARKER]: null },
  'a token in a list': { token: [MARKER] },
  'a token in a mapping': { token: { value: MARKER } },
  'a token that contains a newline': { token: `${MARKER}\n${MARKER}` },
  'a token with a non-ASCII character': { token: `${MARKER}→` },
  'both a token and a password': { token: MARKER, username: 'ann', password: MARKER },
  'a token under an unknown key': { bearerToken: MARKER },
  'a password that is a list': { username: 'ann', password: [MARKER] },
  'a certificate that is not base64': { 'client-certificate-data': `${MARKER}!`, 'client-key-data': MARKER },
  'a certificate that is not PEM': {
    'client-certificate-data': btoa(MARKER),
    'client-key-data': btoa(MARKER),
  },
  'a key that is not PEM': {
    'client-certificate-data': btoa(selfSigned('ann').cert),
    'client-key-data': btoa(`-----BEGIN PRIVATE KEY-----\n${MARKER}\n-----END PRIVATE KEY-----\n`),
  },
  'a key without a certificate': { 'client-key-data': btoa(MARKER) },
  'an auth-provider that is a string': { 'auth-provider': MARKER },
  'an auth-provider whose name is the token': { 'auth-provider': { name: MARKER } },
  'an auth-provider with a list': { 'auth-provider': { name: 'oidc', config: { [MARKER]: [MARKER] } } },
  'an ID token that is not a JWT': { 'auth-provider': { name: 'oidc', config: { 'id-token': MARKER } } },
  'an ID token whose payload is not JSON': {
    'auth-provider': { name: 'oidc', config: { 'id-token': `${btoa(MARKER)}.${btoa(MARKER)}.x` } },
  },
  'the token of a removed auth-provider': {
    'auth-provider': { name: 'azure', config: { 'access-token': MARKER, 'expires-on': '1' } },
  },
  'an auth-provider command': {
    'auth-provider': { name: 'gcp', config: { 'cmd-path': '/bin/echo', 'cmd-args': MARKER } },
  },
};

const PLUGINS: Readonly<Record<string, object>> = {
  'that prints the bare token': pluginPrinting(MARKER),
  'that prints the token in quotes': pluginPrinting(`"${MARKER}"`),
  'that prints broken JSON': pluginPrinting(`{"status":{"token":"${MARKER}"`),
  'that prints text before its JSON': pluginPrinting(`token: ${MARKER}\n{}`),
  'that prints another kind': pluginPrinting({ kind: MARKER, status: { token: MARKER } }),
  'that prints another version': pluginPrinting(credentialOf({ token: MARKER }, MARKER)),
  'whose status is the token': pluginPrinting(credentialOf(MARKER)),
  'whose token is in a list': pluginPrinting(credentialOf({ token: [MARKER] })),
  'whose token has a line break': pluginPrinting(credentialOf({ token: `${MARKER}\n` })),
  'whose certificate is invalid': pluginPrinting(
    credentialOf({ clientCertificateData: MARKER, clientKeyData: MARKER }),
  ),
  'whose expiry is invalid': pluginPrinting(credentialOf({ token: 't', expirationTimestamp: MARKER })),
  'that prints and fails': plugin(`console.log('${MARKER}'); process.exit(1)`),
  'that prints the token on stderr': plugin(`console.error('bad token ${MARKER}'); process.exit(1)`),
  'that prints part of the token on stderr': plugin(
    `console.log('${MARKER}'); console.error('bad token ${MARKER.slice(3, 14)}'); process.exit(1)`,
  ),
  'that prints part of a secret variable on stderr': plugin(
    "console.error('bad ' + process.env.SECRET.slice(1, 12)); process.exit(1)",
    {
      env: [{ name: 'SECRET', value: MARKER }],
    },
  ),
  'with a broken environment': plugin('', { env: [{ name: 'A', value: `${MARKER}\0` }] }),
  'with a broken argument': plugin('', { args: [`${MARKER}\0`] }),
  'with a list as argument': plugin('', { args: [[MARKER]] }),
  'with arguments in its command': plugin('', { command: `no-such-plugin --token ${MARKER}` }),
  'whose apiVersion is the token': plugin('', { apiVersion: MARKER }),
  'whose interactiveMode is the token': plugin('', { interactiveMode: MARKER }),
};

const CLUSTERS: Readonly<Record<string, object>> = {
  'a password in the address': { server: `https://ann:${MARKER}@stage.example` },
  'a password in a broken address': { server: `https://ann:${MARKER}@stage.example:999999` },
  'a password in an address without a scheme': { server: `ann:${MARKER}@stage.example` },
  'a password in a broken proxy': { 'proxy-url': `http://ann:${MARKER}@proxy:999999` },
  'a password in a proxy URL with an unsupported scheme': { 'proxy-url': `ftp://ann:${MARKER}@proxy` },
  'CA data that is not base64': { 'certificate-authority-data': `${MARKER}!` },
  'CA data that is not PEM': { 'certificate-authority-data': btoa(MARKER) },
};

describe('a kubeconfig error leaks no part of a secret', () => {
  test.each(Object.entries(YAML))('for a file with %s', async (_name, users) => {
    await expectNoLeak(`${HEAD}${users}`);
  });

  test.each(Object.entries(USERS))('for %s', async (_name, user) => {
    await expectNoLeak(kubeconfigOf(user));
  });

  test.each(Object.entries(PLUGINS))('for a plugin %s', async (_name, user) => {
    await expectNoLeak(kubeconfigOf(user));
  });

  test.each(Object.entries(CLUSTERS))('for %s', async (_name, cluster) => {
    await expectNoLeak(kubeconfigOf({ token: 't' }, cluster));
  });

  test('for a tokenFile with two lines', async () => {
    await expectNoLeak(kubeconfigOf({ tokenFile: 'token' }), { token: `${MARKER}\n${MARKER}` });
  });

  test('for a file that contains only the token', async () => {
    await expectNoLeak(MARKER);
  });
});

test('the leak check detects a partly quoted secret', () => {
  expect(leaks(`Unexpected token 'e', "${MARKER.slice(0, 10)}"... is not valid JSON`)).toHaveLength(5);
});
