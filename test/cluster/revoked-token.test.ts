import { writeFile } from 'node:fs/promises';
import { beforeAll, expect, test } from 'vitest';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import type { CliResult } from '#test/support/run-cli.ts';
import { kubeconfigText } from './support/kubeconfig.ts';
import { request } from './support/request.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createNamespace, listAll, mustRequest, namesOf } from './world/api.ts';
import { runInProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { defragPolicy } from './world/objects.ts';
import { isWrite, lineOf, requestsSentTo, type SentRequests } from './world/sent.ts';
import { DAILY, NOW, SLOT } from './world/times.ts';

const NAMES = ['a', 'b', 'c'];
const RUNS = NAMES.map((name) => `${name}-${SLOT}`);
const LATE = RUNS.slice(1);
const ACCOUNT = 'ticker';
/** The server caches a successful token review for ten seconds. */
const FORGOTTEN = 20_000;

let sent: SentRequests;

/** Creates three schedules and an account with full access. */
async function plant(namespace: string): Promise<string> {
  const server = await sharedServer();
  await createNamespace(server, namespace);
  for (const name of NAMES) {
    await create(server, POLICY, defragPolicy(`${namespace}/${name}`, { spec: { schedule: DAILY } }));
  }
  await mustRequest(server, 'POST', `/api/v1/namespaces/${namespace}/serviceaccounts`, {
    metadata: { name: ACCOUNT },
  });
  await mustRequest(server, 'POST', '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings', {
    metadata: { name: namespace },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
    subjects: [{ kind: 'ServiceAccount', name: ACCOUNT, namespace }],
  });
  return server.tokenFor(namespace, ACCOUNT);
}

/** Deletes the account, and waits until the server rejects its token. */
async function revoke(namespace: string, token: string): Promise<void> {
  const server = await sharedServer();
  await mustRequest(server, 'DELETE', `/api/v1/namespaces/${namespace}/serviceaccounts/${ACCOUNT}`);
  await until(
    `the token of ${namespace} is refused`,
    async () => {
      const { status } = await request(server, 'GET', '/api/v1/namespaces/default', { token });
      return status === 401 ? true : undefined;
    },
    FORGOTTEN,
  );
}

/** Runs a tick whose token is revoked just before the concurrent creates for `b` and `c`. */
async function interruptedTick(
  namespace: string,
  afterwards: (kubeconfig: string) => Promise<void>,
): Promise<CliResult> {
  const server = await sharedServer();
  const token = await plant(namespace);
  const kubeconfig = await server.kubeconfigFor(token);
  const revokeOnce = async (): Promise<void> => {
    await revoke(namespace, token);
    await afterwards(kubeconfig);
  };
  let revoking: Promise<void> | undefined;
  return runInProcess(tickAt(kubeconfig, NOW, '-n', namespace), async ({ verb, key }) => {
    if (verb !== 'create' || !LATE.includes(key.name)) return;
    revoking ??= revokeOnce();
    await revoking;
  });
}

describeOnServer('a token that is revoked in the middle of a tick', () => {
  let revoked: CliResult;
  let renewed: CliResult;

  beforeAll(async () => {
    const server = await sharedServer();
    sent = requestsSentTo(server);
    await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
    [revoked, renewed] = await Promise.all([
      interruptedTick('revoked', async () => {}),
      interruptedTick('renewed', (file) => writeFile(file, kubeconfigText(server, server.adminToken))),
    ]);
  });

  test('fails each remaining write with its own error, and keeps the earlier writes', async () => {
    const server = await sharedServer();
    expect(revoked.code).toBe(3);
    const errors = ['b', 'c'].flatMap((name) => [
      `error WriteFailed: apply of EtcdDefragPolicy ${name}: Unauthorized\n  object: EtcdDefragPolicy revoked/${name}\n`,
      `error WriteFailed: create of EtcdDefrag ${name}-${SLOT}: Unauthorized\n  object: EtcdDefrag revoked/${name}-${SLOT}\n`,
    ]);
    // Statuses are written after all runs, so the status of `a` fails too.
    const first =
      'error WriteFailed: apply of EtcdDefragPolicy a: Unauthorized\n  object: EtcdDefragPolicy revoked/a\n';
    expect(revoked.stderr).toBe(`${first}${errors.join('')}5 errors.\n`);
    expect(namesOf(await listAll(server, DEFRAG, 'revoked'))).toEqual([`a-${SLOT}`]);
  });

  test('is replaced by a new token from the kubeconfig, and the tick succeeds', async () => {
    const server = await sharedServer();
    expect([renewed.code, renewed.stderr]).toEqual([0, '']);
    expect(namesOf(await listAll(server, DEFRAG, 'renewed'))).toEqual(RUNS);
  });

  test('loses no slot: the next tick with a valid token makes the missing writes', async () => {
    const server = await sharedServer();
    await sent.next();
    const { code, stderr } = await runInProcess(tickAt(server.kubeconfig, NOW, '-n', 'revoked'));
    expect([code, stderr]).toEqual([0, '']);
    const writes = (await sent.next())
      .filter(isWrite)
      .filter(({ objectRef }) => objectRef?.resource !== 'events');
    expect(writes.map(lineOf).sort()).toEqual(
      ['b', 'c']
        .flatMap((name) => [
          `create etcddefrags revoked/${name}-${SLOT}`,
          `patch etcddefragpolicies/status revoked/${name}`,
        ])
        .concat('patch etcddefragpolicies/status revoked/a')
        .sort(),
    );
    expect(namesOf(await listAll(server, DEFRAG, 'revoked'))).toEqual(RUNS);
  });

  test('fails with exit code 1 and no writes if it was already invalid at the start', async () => {
    const server = await sharedServer();
    await sent.next();
    const { code, stdout, stderr } = await runInProcess(tickAt(await server.kubeconfigFor('bad'), NOW));
    expect([code, stdout]).toEqual([1, '']);
    expect(stderr).toContain('could not be read: the server does not accept the credentials (Unauthorized)');
    expect(stderr).toMatch(/\n1 error\.\n$/);
    expect((await sent.next()).filter(isWrite)).toEqual([]);
  });
});
