import { beforeAll, expect, test } from 'vitest';
import { BACKUP_JOB } from '#backups/api/resources.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { resourcePath } from '#store/cluster/http/resource-path.ts';
import { FIRST_TYPES } from '#test/support/cluster-lists.ts';
import type { AuditEntry } from './support/audit-log.ts';
import { isOlderThan, SINCE } from './support/server-version.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createAll, createNamespace } from './world/api.ts';
import { runInProcess, runProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, install, readDefinitions } from './world/definitions.ts';
import { defragPolicy } from './world/objects.ts';
import { isWrite, lineOf, requestsSentTo, type SentRequests } from './world/sent.ts';
import { DAILY, daysAfter, NOW, unsweptNamespace } from './world/times.ts';

const SCHEDULES = 1200;
const PAGE = 500;
const DUE = 4;
const VAULTS = unsweptNamespace('vaults');
const CELLARS = unsweptNamespace('cellars');
const FURTHER_PAGES = Math.ceil(SCHEDULES / PAGE) - 1;

const BUILT_IN = new Set(['', 'batch', 'events.k8s.io']);

/** As in the CronJob, --config saves the requests for the installation. */
const installedTick: typeof tickAt = (...args) => [
  ...tickAt(...args),
  '--config',
  'test/fixtures/empty-config.yaml',
];

let sent: SentRequests;

function pathsOf(requests: readonly AuditEntry[]): readonly string[] {
  return requests.map(({ requestURI }) => requestURI.split('?')[0] ?? '').sort();
}

/** The expected request paths: one cluster-wide list per type, plus `further`. */
function expected(further: readonly string[] = []): readonly string[] {
  return [...FIRST_TYPES.map((type) => resourcePath(type, { namespace: '' })), ...further].sort();
}

/** An older server rejects the field selector, and the tick repeats that list without it. */
function retried(): readonly string[] {
  return isOlderThan(SINCE.selectableFields) ? [resourcePath(BACKUP_JOB, { namespace: '' })] : [];
}

async function createSchedules(): Promise<void> {
  const server = await sharedServer();
  await createNamespace(server, VAULTS);
  const spec = { schedule: DAILY, suspend: true };
  const policies = Array.from({ length: SCHEDULES }, (_, index) =>
    defragPolicy(`${VAULTS}/policy-${String(index).padStart(4, '0')}`, { spec }),
  );
  await createAll(server, POLICY, policies);
}

describeOnServer('an idle tick', () => {
  beforeAll(async () => {
    sent = requestsSentTo(await sharedServer());
  });

  test('lists each type once and reports missing CRDs once on a cluster without operators', async () => {
    const { kubeconfig } = await sharedServer();
    const { code, stdout, stderr } = await runProcess(installedTick(kubeconfig, NOW, '--verbose'));
    expect(code).toBe(0);
    expect(stdout).toContain('No schedules were found.');
    const absent = FIRST_TYPES.filter(({ group }) => !BUILT_IN.has(group)).map(({ plural }) => plural);
    // Remove the API groups, whose names contain the names of types.
    const plurals = stderr.replaceAll(/\([^)]*\)/g, '');
    const named = (plurals.match(/\w+/g) ?? []).filter((word) => absent.includes(word));
    expect(named.sort(), stderr).toEqual(absent.sort());
    expect(stderr).toMatch(/\n1 note\.\n$/);
    const requests = await sent.next();
    expect(requests.filter(isWrite).map(lineOf)).toEqual([]);
    expect(pathsOf(requests)).toEqual(expected());
  });

  test('writes nothing for 1,200 schedules, and sends only list requests', async () => {
    const server = await sharedServer();
    await install(server, await readDefinitions(BUNDLED_CRD_DIRECTORY));
    await createSchedules();
    const first = await runInProcess(installedTick(server.kubeconfig, NOW));
    expect(first.code, first.stderr).toBe(0);
    expect((await sent.next()).filter(isWrite)).toHaveLength(SCHEDULES);

    const { code, stdout, stderr } = await runProcess(installedTick(server.kubeconfig, NOW));
    expect(stdout).toContain('Nothing to do for 1,200 schedules');
    expect([code, stderr]).toEqual([0, '']);
    const requests = await sent.next();
    expect(requests.filter(isWrite).map(lineOf)).toEqual([]);
    const policies = resourcePath(POLICY, { namespace: '' });
    expect(pathsOf(requests)).toEqual(expected([...Array(FURTHER_PAGES).fill(policies), ...retried()]));
    console.log(
      `an idle tick over ${SCHEDULES} schedules: ${requests.length} requests ` +
        `(${FIRST_TYPES.length} types, ${FURTHER_PAGES} further pages), no write`,
    );
  });

  test('sends three writes per due slot, or two without events, and lists runs only in those namespaces', async () => {
    const server = await sharedServer();
    await createNamespace(server, CELLARS);
    const names = Array.from({ length: DUE }, (_, index) => `policy-${index}`);
    const spec = { schedule: DAILY, concurrencyPolicy: 'Allow' };
    for (const name of names) await create(server, POLICY, defragPolicy(`${CELLARS}/${name}`, { spec }));
    await sent.next();
    const { code, stderr } = await runInProcess(installedTick(server.kubeconfig, NOW));
    expect([code, stderr]).toEqual([0, '']);
    const first = await sent.next();
    const each = (lines: readonly string[]) =>
      lines.map((line) => line.split(' ').slice(0, 2).join(' ')).sort();
    const writes = first.filter(isWrite).map(lineOf);
    const createsAndStatuses = ['create etcddefrags', 'patch etcddefragpolicies/status'];
    expect(each(writes)).toEqual(
      ['create events', ...createsAndStatuses].flatMap((line) => Array(DUE).fill(line)).sort(),
    );
    const pages = Array(FURTHER_PAGES).fill(resourcePath(POLICY, { namespace: '' }));
    const lists = first.filter(({ verb }) => verb === 'list');
    expect(pathsOf(lists)).toEqual(
      expected([resourcePath(DEFRAG, { namespace: CELLARS }), ...pages, ...retried()]),
    );

    const dayLater = installedTick(server.kubeconfig, daysAfter(NOW, 1), '--events=off');
    expect((await runInProcess(dayLater)).code).toBe(0);
    const second = (await sent.next()).filter(({ objectRef }) => objectRef?.namespace === CELLARS);
    expect(each(second.filter(isWrite).map(lineOf))).toEqual(
      createsAndStatuses.flatMap((line) => Array(DUE).fill(line)).sort(),
    );
  });
});
