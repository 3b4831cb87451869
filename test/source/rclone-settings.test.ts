import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { rcloneEnvironment } from '#source/rclone-settings.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

/** The value of each login of the caller. */
const MINE = 'login-of-the-caller';
const URL = 'https://storage.invalid';
const KEYS = { ACCESS_KEY_ID: 'id', SECRET_ACCESS_KEY: 'key' };
const SFTP = { HOST: 'files.invalid', KNOWN_HOSTS_FILE_CONTENT: 'key' };

/** `secret` and `own` are options of the back end. */
async function settingsFor(backend, secret, own, { env = {}, ...more } = {}) {
  const prefixed = (options) =>
    Object.fromEntries(
      Object.entries(options).map(([key, value]) => [`RCLONE_${backend.toUpperCase()}_${key}`, value]),
    );
  const access = {
    path: `:${backend}:backups/shop/`,
    secret: prefixed(secret),
    env: { ...prefixed(own), ...env },
  };
  return rcloneEnvironment({ ...access, ...more }, await temporaryFolder());
}

test.each([
  ['s3', 'ENDPOINT', { ENDPOINT: URL }, { ENV_AUTH: MINE }],
  ['s3', 'ENDPOINT', { ENDPOINT: URL, ...KEYS }, { SESSION_TOKEN: MINE }],
  ['s3', 'IBM_IAM_ENDPOINT', { IBM_IAM_ENDPOINT: URL }, { ENDPOINT: URL, IBM_API_KEY: MINE }],
  ['s3', 'REGION', { REGION: 'storage.invalid/' }, { PROFILE: MINE }],
  ['azureblob', 'ACCOUNT', { ACCOUNT: 'tenant' }, { ENV_AUTH: MINE }],
  ['b2', 'ENDPOINT', { ENDPOINT: URL }, { KEY: MINE }],
  ['gcs', 'ENDPOINT', { ENDPOINT: URL, TOKEN: 'invalid' }, { ACCESS_TOKEN: MINE }],
  ['sftp', 'HOST', { ...SFTP, PASS: 'word' }, { KEY_USE_AGENT: MINE }],
  ['sftp', 'PORT', { ...SFTP, PORT: '30022', PASS: 'word' }, { HOST: 'own.invalid', PASS: MINE }],
  ['webdav', 'URL', { URL }, { BEARER_TOKEN_COMMAND: MINE }],
])(
  "for %s, the Secret's %s withholds the caller's login until the caller sets that variable",
  async (backend, option, secret, own) => {
    const names = ['AWS_SESSION_TOKEN', 'GOOGLE_APPLICATION_CREDENTIALS', 'SSH_AUTH_SOCK', 'RCLONE_HEADER'];
    const env = Object.fromEntries(names.map((name) => [name, MINE]));
    const withheld = await settingsFor(backend, secret, own, { env });
    expect(Object.values(withheld.env)).not.toContain(MINE);
    expect(withheld.hints.join()).toContain(`set RCLONE_${backend.toUpperCase()}_${option} in`);
    const allowed = await settingsFor(backend, secret, { ...own, [option]: secret[option] }, { env });
    expect(Object.values(allowed.env).filter((value) => value === MINE)).toHaveLength(names.length + 1);
  },
);

test.each([
  ['gcs', { ENDPOINT: URL }, 'RCLONE_GCS_ENDPOINT'],
  ['gcs', { ENDPOINT: URL, SERVICE_ACCOUNT_FILE_CONTENT: ' ' }, 'RCLONE_GCS_ENDPOINT'],
  ['oos', { ENDPOINT: URL, KEY: 'unused' }, 'RCLONE_OOS_ENDPOINT'],
  ['sftp', SFTP, 'RCLONE_SFTP_HOST'],
])(
  "%s would find the caller's login by itself, so the Secret %j is an error that names %s",
  async (backend, secret, variable) => {
    await expect(settingsFor(backend, secret, {})).rejects.toThrow(`set ${variable} in`);
  },
);

test.each([
  ['s3', { PROVIDER: 'AWS', REGION: 'eu-west-1', ENV_AUTH: 'true' }, { ENV_AUTH: MINE }],
  ['gcs', { ENV_AUTH: 'true' }, { ENV_AUTH: MINE }],
])(
  "for %s at the provider's address, the caller's login is used, but not for a bucket that only a Backup names",
  async (backend, secret, own) => {
    expect(Object.values((await settingsFor(backend, secret, own)).env)).toContain(MINE);
    const unknown = await settingsFor(backend, secret, own, { isUnknownBucket: true }).then(
      JSON.stringify,
      String,
    );
    expect(unknown).not.toContain(MINE);
    expect(unknown).toContain('_ENDPOINT in your environment');
  },
);

test("a Secret with an address and a login keeps the caller's proxy, CA and limits, and gives no hint", async () => {
  const env = { https_proxy: URL, RCLONE_CA_CERT: 'ca.crt', RCLONE_BWLIMIT: '1M' };
  const settings = await settingsFor('s3', { ENDPOINT: URL, ...KEYS }, {}, { env });
  expect(settings).toMatchObject({ env: { ...env, RCLONE_S3_SECRET_ACCESS_KEY: 'key' }, hints: [] });
});

test("the caller's key text does not replace the Secret's key file at the Secret's host", async () => {
  const { env } = await settingsFor(
    'sftp',
    { ...SFTP, KEY_FILE_CONTENT: 'theirs' },
    { KEY_FILE_CONTENT: MINE },
  );
  expect(readFileSync(env.RCLONE_SFTP_KEY_FILE, 'utf8')).toBe('theirs\n');
});

test.each([
  [
    's3',
    { ENDPOINT: 'http://minio.store.svc:9001' },
    'minio 9000:9001 -n store',
    'RCLONE_S3_ENDPOINT=http://127.0.0.1:9000',
  ],
  [
    's3',
    { ENDPOINT: 'rgw.ceph.svc.cluster.local' },
    'rgw 9000:443 -n ceph',
    'RCLONE_S3_ENDPOINT=https://127.0.0.1:9000',
  ],
  [
    'webdav',
    { URL: 'http://files/dav/' },
    'NAME 9000:80 -n NAMESPACE',
    'RCLONE_WEBDAV_URL=http://127.0.0.1:9000/dav',
  ],
  [
    'sftp',
    { ...SFTP, HOST: 'ssh.store.svc', PASS: 'word' },
    'ssh 9000:22 -n store',
    'RCLONE_SFTP_HOST=127.0.0.1 RCLONE_SFTP_PORT=9000',
  ],
])('for %s with %j, the advised port forward is to %s', async (backend, secret, target, variables) => {
  const { portForward } = await settingsFor(backend, secret, {});
  expect(portForward).toContain(`kubectl port-forward service/${target}, and set ${variables} in`);
});

test.each([{}, { KNOWN_HOSTS_FILE_CONTENT: '' }])(
  'an SFTP Secret with the host key %j is an error',
  async (key) => {
    const secret = { HOST: SFTP.HOST, PASS: 'word', ...key };
    await expect(settingsFor('sftp', secret, {})).rejects.toThrow('host key cannot be verified');
  },
);

test.each(['SSH', 'PUBKEY_FILE'])("an SFTP Secret's %s is ignored, and a hint names it", async (option) => {
  const { env, hints } = await settingsFor('sftp', { ...SFTP, PASS: 'word', [option]: '/local' }, {});
  expect(env).not.toHaveProperty(`RCLONE_SFTP_${option}`);
  expect(hints[0]).toContain(`RCLONE_SFTP_${option}`);
});

const NAMED = { isNamedStore: true };

test.each([
  ['an endpoint', { ENDPOINT: URL, ...KEYS }],
  ['a region of AWS', { REGION: 'eu-west-1', ...KEYS }],
])(
  "a named store with %s gets the Secret's settings, and neither the caller's address nor login",
  async (_, secret) => {
    const own = { ENDPOINT: MINE, REGION: MINE, ACCESS_KEY_ID: MINE, ENV_AUTH: MINE };
    const env = {
      AWS_SESSION_TOKEN: MINE,
      AWS_ENDPOINT_URL: MINE,
      RCLONE_HEADER: MINE,
      RCLONE_CA_CERT: 'ca.crt',
    };
    const settings = await settingsFor('s3', secret, own, { env, ...NAMED });
    expect(Object.values(settings.env)).not.toContain(MINE);
    expect(settings.env).toMatchObject({ RCLONE_S3_ACCESS_KEY_ID: 'id', RCLONE_CA_CERT: 'ca.crt' });
    expect(settings.hints).toEqual([expect.stringContaining('pass `source`')]);
    expect(settings.portForward).not.toContain('RCLONE_S3_ENDPOINT');
  },
);

test.each([
  ['s3', {}],
  ['s3', { REGION: 'eu-west-1', ENV_AUTH: 'true' }],
  ['sftp', SFTP],
  ['gcs', { ENV_AUTH: 'true' }],
])(
  'a named %s store with the Secret %j, which has no login, is an error that names source',
  async (backend, secret) => {
    const own = { ENDPOINT: URL, HOST: 'own.invalid', PASS: MINE, ...KEYS };
    await expect(settingsFor(backend, secret, own, NAMED)).rejects.toThrow(/has no login.*pass `source`/);
  },
);
