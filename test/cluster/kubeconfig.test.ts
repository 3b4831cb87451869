import { chmod } from 'node:fs/promises';
import { join } from 'node:path';
import { execa } from 'execa';
import { beforeAll, expect, test } from 'vitest';
import { credentialOf, V1 } from '#test/store/cluster/auth/kubeconfig-case.ts';
import { sharedBundle } from '#test/support/build-bundle.ts';
import { startForwardProxy } from '#test/support/forward-proxy.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { manifestOf } from './validate/cron-jobs.ts';

interface Setup {
  readonly cluster?: object;
  readonly user?: object;
  readonly namespace?: string;
  readonly env?: Readonly<Record<string, string>>;
}

async function kubeconfigText({ cluster, user, namespace }: Setup): Promise<string> {
  const { url, ca, adminToken: token } = await sharedServer();
  return JSON.stringify({
    clusters: [{ name: 'a', cluster: { server: url, 'certificate-authority-data': btoa(ca), ...cluster } }],
    users: [{ name: 'a', user: { token, ...user } }],
    contexts: [{ name: 'a', context: { cluster: 'a', user: 'a', namespace } }],
    'current-context': 'a',
  });
}

async function run(command: string, setup: Setup): Promise<CliResult> {
  const folder = await temporaryFolder({ config: await kubeconfigText(setup) });
  return runMinutehand([...command.split(' '), '--kubeconfig', join(folder, 'config')], {
    env: setup.env ?? {},
  });
}

async function kubectl(command: string, input?: string): Promise<string> {
  const { code, stdout, stderr } = await (await sharedServer()).kubectl(command.split(' '), input);
  expect(code, stderr).toBe(0);
  return stdout;
}

describeOnServer('a kubeconfig works as it does for kubectl', () => {
  beforeAll(async () => {
    await kubectl('create namespace orchard');
    await kubectl('create rolebinding tenant -n orchard --clusterrole=cluster-admin --user=tenant');
    const manifests = [
      manifestOf('metadata namespace: default', 'rake'),
      manifestOf('metadata namespace: default', 'twin'),
      manifestOf('metadata namespace: orchard', 'twin'),
    ];
    await kubectl('create -f -', manifests.join('---\n'));
  });

  test('as-groups, as-uid and as-user-extra reach the server', async () => {
    expect((await run('plan', { user: { as: 'bea' } })).code).toBe(1);
    const user = {
      as: 'bea',
      'as-uid': '42',
      'as-groups': ['a, b', 'system:masters'],
      'as-user-extra': { 'example.com/team': ['é'] },
    };
    expect((await run('plan', { user })).code).toBe(0);
    const { impersonatedUser } = Object((await (await sharedServer()).auditLog()).at(-1));
    expect(impersonatedUser).toMatchObject({ uid: '42', extra: { 'example.com/team': ['é'] } });
    expect((await run('plan', { user: { 'as-groups': ['viewers'] } })).code).toBe(64);
  });

  test.each([
    ['cj/twin', 'orchard/twin'],
    ['cj/twin -n default', 'default/twin'],
    ['cj/rake -A', 'default/rake'],
  ])('with the context in orchard, suspend %s changes %s', async (args, changed) => {
    const { code, stderr } = await run(`suspend ${args}`, { namespace: 'orchard' });
    const suspended = await kubectl('get cj -A -o jsonpath={.items[?(@.spec.suspend==true)].metadata}');
    await run(`resume ${args}`, { namespace: 'orchard' });
    const { namespace, name } = JSON.parse(suspended);
    expect([code, `${namespace}/${name}`, /warning.*orchard/.test(stderr)]).toEqual([0, changed, false]);
  });

  test('with the context in orchard, a name that matches only elsewhere is neither run nor suspended', async () => {
    for (const command of ['run', 'suspend']) {
      const { code, stderr } = await run(`${command} cj/rake`, { namespace: 'orchard' });
      expect(code).toBe(64);
      expect(stderr).toMatch(new RegExp(`minutehand ${command} cj/rake --kubeconfig \\S+ -n default\n`));
    }
    expect(await kubectl('get jobs -A -o name')).toBe('');
    expect(await kubectl('get cj rake -n default -o jsonpath={.spec.suspend}')).toBe('false');
  });

  const TENANT = { user: { as: 'tenant' }, namespace: 'orchard' };

  test.each(['plan', 'next', 'explain cj/twin', 'timeline'])(
    '%s falls back to the namespace of the context',
    async (command) => {
      const { code, stdout, stderr } = await run(`${command} -o json`, TENANT);
      expect(code, stdout + stderr).toBe(0);
      expect(stdout).toContain('twin');
      expect(stdout).not.toContain('rake');
      expect(stdout + stderr).toContain('NamespaceFallback');
    },
  );

  test.each(['plan -A', 'reconcile'])('%s does not fall back', async (command) => {
    expect((await run(command, TENANT)).code).toBe(1);
  });

  test('HTTPS_PROXY applies unless NO_PROXY or proxy-url overrides it', async () => {
    const port = Number(new URL((await sharedServer()).url).port);
    const [proxy, other] = [await startForwardProxy(port), await startForwardProxy(port)];
    // Only lower-case localhost bypasses the proxy.
    const cluster = { server: `https://LOCALHOST:${port}`, 'tls-server-name': 'kubernetes' };
    const env = { HTTPS_PROXY: proxy.url };
    expect((await run('plan', { cluster, env: { ...env, NO_PROXY: 'localhost' } })).code).toBe(0);
    expect((await run('plan', { cluster: { ...cluster, 'proxy-url': other.url }, env })).code).toBe(0);
    expect([proxy.targets[0], other.targets[0]]).toEqual([undefined, `localhost:${port}`]);
    expect((await run('plan', { cluster, env })).code).toBe(0);
    expect(proxy.targets[0]).toBe(`localhost:${port}`);
    expect(
      (await run('plan', { cluster: { ...cluster, 'certificate-authority-data': null }, env })).code,
    ).toBe(1);
  });

  test('a relative exec plugin shows its prompt and may take longer than a request', async () => {
    const credential = JSON.stringify(credentialOf({ token: (await sharedServer()).adminToken }));
    const exec = { apiVersion: V1, command: './login.sh', interactiveMode: 'Never' };
    const cwd = await temporaryFolder({
      config: await kubeconfigText({ user: { token: undefined, exec } }),
      'login.sh': `#!/bin/sh\necho "enter code ABCD" >&2\nsleep 11\necho '${credential}'\n`,
    });
    await chmod(join(cwd, 'login.sh'), 0o755);
    const { stdout, stderr } = await execa(
      process.execPath,
      [sharedBundle(), 'next', '--kubeconfig', 'config'],
      { cwd },
    );
    expect(stderr).toContain('enter code ABCD');
    expect(stdout).toContain('rake');
  });
});
