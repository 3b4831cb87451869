import { chmod, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openCluster } from '#store/cluster/open-cluster.ts';
import { selfSigned } from '#test/support/certificate.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import {
  authorizationOf,
  connectBy,
  connectionErrorOf,
  credentialOf,
  kubeconfigOf,
  plugin,
  pluginPrinting,
  V1,
} from './kubeconfig-case.ts';

const V1BETA1 = 'client.authentication.k8s.io/v1beta1';

/** A plugin script that encodes its input in the token, so that a test can inspect it. */
const ECHO_INPUT = `
  const told = { info: JSON.parse(process.env.KUBERNETES_EXEC_INFO), args: process.argv.slice(1), env: process.env.MORE };
  const token = Buffer.from(JSON.stringify(told)).toString('base64');
  console.log(JSON.stringify({ apiVersion: told.info.apiVersion, kind: 'ExecCredential', status: { token } }));
`;

async function pluginInput(user: object, cluster: object = {}, env = {}): Promise<unknown> {
  const header = (await authorizationOf(await connectBy(kubeconfigOf(user, cluster), { env }))) ?? '';
  return JSON.parse(Buffer.from(header.replace('Bearer ', ''), 'base64').toString('utf8'));
}

describe('a credential plugin', () => {
  test('receives its arguments, environment and KUBERNETES_EXEC_INFO', async () => {
    const args = ['-e', ECHO_INPUT, 'one', 'two'];
    const user = plugin('', { args, env: [{ name: 'MORE', value: 'own' }] });
    expect(await pluginInput(user, {}, { MORE: 'outer' })).toEqual({
      info: { apiVersion: V1, kind: 'ExecCredential', spec: { interactive: false } },
      args: ['one', 'two'],
      env: 'own',
    });
  });

  test('receives the cluster details if provideClusterInfo is set', async () => {
    const { cert } = selfSigned('stage');
    const authority = Buffer.from(cert).toString('base64');
    const extension = { name: 'client.authentication.k8s.io/exec', extension: { audience: 'stage' } };
    const cluster = {
      'certificate-authority-data': authority,
      'tls-server-name': 'inner',
      extensions: [extension],
    };
    const reported = await pluginInput(
      plugin(ECHO_INPUT, { apiVersion: V1BETA1, provideClusterInfo: true }),
      cluster,
    );
    expect(reported).toMatchObject({
      info: {
        apiVersion: V1BETA1,
        spec: {
          cluster: {
            server: 'https://stage.example:6443',
            'certificate-authority-data': authority,
            'tls-server-name': 'inner',
            config: { audience: 'stage' },
          },
        },
      },
    });
  });

  test('is resolved relative to the kubeconfig', async () => {
    const answer = JSON.stringify(credentialOf({ token: 'beside' }));
    const directory = await temporaryFolder({
      'bin/plugin': `#!/bin/sh\ncat <<'END'\n${answer}\nEND\n`,
      config: kubeconfigOf({ exec: { apiVersion: V1, command: './bin/plugin' } }),
    });
    await chmod(join(directory, 'bin/plugin'), 0o755);
    const request = { kubeconfig: join(directory, 'config') };
    const connection = await connectBy('', { request, env: { PATH: process.env['PATH'] } });
    expect(await authorizationOf(connection)).toBe('Bearer beside');
  });

  test('can return a client certificate', async () => {
    const { cert, key } = selfSigned('ann');
    const status = { clientCertificateData: cert, clientKeyData: key };
    const connection = await connectBy(kubeconfigOf(pluginPrinting(credentialOf(status))));
    expect(connection.tls).toMatchObject({ cert: Buffer.from(cert), key: Buffer.from(key) });
    expect(await connection.credentials(false)).toEqual({});
  });

  /** A plugin script that returns a new token on each run. */
  const COUNTING = (file: string, expirationTimestamp?: string): string => `
    require('node:fs').appendFileSync(${JSON.stringify(file)}, 'x');
    const token = 'run-' + require('node:fs').readFileSync(${JSON.stringify(file)}, 'utf8').length;
    console.log(JSON.stringify({ apiVersion: '${V1}', kind: 'ExecCredential',
      status: { token, expirationTimestamp: ${JSON.stringify(expirationTimestamp)} } }));
  `;

  test('is rerun only when the server rejects its token', async () => {
    const file = join(await temporaryFolder(), 'runs');
    const connection = await connectBy(kubeconfigOf(plugin(COUNTING(file))));
    expect(await authorizationOf(connection)).toBe('Bearer run-1');
    expect(await connection.credentials(true)).toEqual({ Authorization: 'Bearer run-2' });
    expect(await readFile(file, 'utf8')).toBe('xx');
  });

  test('is rerun once when its token has expired', async () => {
    const file = join(await temporaryFolder(), 'runs');
    const expiry = '2026-11-30T03:01:00Z';
    let now = Date.parse('2026-11-30T03:00:00Z');
    const connection = await connectBy(kubeconfigOf(plugin(COUNTING(file, expiry))), { clock: () => now });
    expect(await authorizationOf(connection)).toBe('Bearer run-1');
    now = Date.parse(expiry);
    const together = await Promise.all([authorizationOf(connection), authorizationOf(connection)]);
    expect(together).toEqual(['Bearer run-2', 'Bearer run-2']);
    // The second token has the same expiry. It is sent anyway, and the server decides.
    expect(await authorizationOf(connection)).toBe('Bearer run-2');
    expect(await readFile(file, 'utf8')).toBe('xx');
  });
});

describe('credential plugin errors', () => {
  const NODE = `the plugin ${JSON.stringify(process.execPath)} of the kubeconfig's user "ann"`;
  const { cert, key } = selfSigned('ann');
  const other = selfSigned('eve');
  const status = (clientCertificateData: string, clientKeyData?: string): object =>
    pluginPrinting(credentialOf({ clientCertificateData, clientKeyData }));
  test.each<readonly [string, object, string]>([
    ['that fails without output', plugin('process.exit(3)'), `${NODE} failed with exit code 3`],
    [
      'that fails with a message',
      plugin("console.error('log in first\\nthen again'); process.exit(1)"),
      `${NODE} failed with exit code 1 and printed: log in first then again`,
    ],
    ['that is killed', plugin("process.kill(process.pid, 'SIGKILL')"), `${NODE} was killed by SIGKILL`],
    ['that prints no JSON', pluginPrinting('token: abc'), `${NODE} printed no ExecCredential in JSON`],
    [
      'that prints JSON of another kind',
      pluginPrinting({ token: 'abc' }),
      `${NODE} printed no ExecCredential in JSON`,
    ],
    [
      'that returns another apiVersion',
      pluginPrinting(credentialOf({ token: 't' }, V1BETA1)),
      `${NODE} printed an ExecCredential whose apiVersion is not ${V1}`,
    ],
    [
      'that returns a certificate without a key',
      status(cert),
      `${NODE} returned only one of client certificate and key`,
    ],
    [
      'that returns an invalid certificate',
      status('none', key),
      'the clientCertificateData of the kubeconfig\'s user "ann" is not a PEM certificate',
    ],
    [
      'that returns a mismatched key',
      status(cert, other.key),
      'the clientKeyData of the kubeconfig\'s user "ann" does not match its certificate',
    ],
    [
      'that returns an invalid expiry',
      pluginPrinting(credentialOf({ token: 't', expirationTimestamp: 'soon' })),
      `${NODE} returned an invalid expirationTimestamp`,
    ],
    [
      'that prints endless output',
      plugin("setInterval(() => process.stdout.write('x'.repeat(65536)))"),
      `${NODE} printed too much output and was killed`,
    ],
    [
      'that is not installed',
      { exec: { apiVersion: V1, command: 'no-such-plugin', installHint: 'get it\nfrom example.com' } },
      'the plugin "no-such-plugin" of the kubeconfig\'s user "ann" was not found; get it from example.com',
    ],
    [
      'whose command includes its arguments',
      { exec: { apiVersion: V1, command: 'aws eks get-token' } },
      'the plugin "aws …" of the kubeconfig\'s user "ann" was not found; put its arguments in args',
    ],
    [
      'that is a directory',
      { exec: { apiVersion: V1, command: '/tmp' } },
      'the plugin "/tmp" of the kubeconfig\'s user "ann" is not executable',
    ],
    [
      'with the obsolete v1alpha1 apiVersion',
      plugin('', { apiVersion: 'client.authentication.k8s.io/v1alpha1' }),
      `${NODE} must have apiVersion ${V1} or ${V1BETA1}`,
    ],
    ['without a command', { exec: { apiVersion: V1 } }, 'user "ann" has an exec without a command'],
    [
      'with an unknown interactiveMode',
      plugin('', { interactiveMode: 'Sometimes' }),
      'users[0].user.exec.interactiveMode must be one of Never, IfAvailable, Always',
    ],
  ])('give the cause for a plugin %s', async (_name, user, fault) => {
    const reported = await connectionErrorOf(connectBy(kubeconfigOf(user)));
    expect(reported.endsWith(fault)).toBe(true);
  });
});

/** A plugin script that hangs, with a child process that keeps its output open. */
const HANGING = `
  const { spawn } = require('node:child_process');
  const child = spawn(process.execPath, ['-e', 'setInterval(() => {}, 1000)'], { stdio: 'inherit' });
  require('node:fs').writeFileSync(process.env.STARTED, [process.pid, child.pid].join(' '));
  setInterval(() => {}, 1000);
`;

/** The init process may be slow to reap an orphan. */
const GONE = { timeout: 20_000, interval: 50 };

function isRunning(pid: number): boolean {
  try {
    process.kill(pid, 0);
    return true;
  } catch {
    return false;
  }
}

async function pidsIn(file: string): Promise<readonly number[]> {
  for (;;) {
    const text = await readFile(file, 'utf8').catch(() => '');
    if (text !== '') return text.split(' ').map(Number);
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
}

describe('a credential plugin that hangs', () => {
  async function hanging(): Promise<readonly [string, string]> {
    const file = join(await temporaryFolder(), 'started');
    return [file, kubeconfigOf(plugin(HANGING, { env: [{ name: 'STARTED', value: file }] }))];
  }

  test('is killed with its child process at the request timeout', async () => {
    const [file, config] = await hanging();
    const reported = await connectionErrorOf(connectBy(config, { timeoutMs: 1500 }));
    expect(reported).toBe(
      `the plugin ${JSON.stringify(process.execPath)} of the kubeconfig's user "ann" returned no credentials within 1.5 s and was killed`,
    );
    const pids = await pidsIn(file);
    await expect.poll(() => pids.filter(isRunning), GONE).toEqual([]);
  });

  test('is killed when the process is stopped', async () => {
    const [file, config] = await hanging();
    const stopping = new AbortController();
    const directory = await temporaryFolder({ config });
    const opening = openCluster(
      // The timeout is longer than the test's, so only the stop can end the plugin.
      {
        kubeconfig: join(directory, 'config'),
        namespaces: [],
        fallback: [],
        dryRun: false,
        timeoutMs: 600_000,
      },
      { env: {}, clock: Date.now, stop: stopping.signal },
    );
    const pids = await pidsIn(file);
    stopping.abort();
    expect(await opening).toMatchObject({ ok: false, stopped: true });
    await expect.poll(() => pids.filter(isRunning), GONE).toEqual([]);
  });
});
