import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import type { Listing } from '#core/model/observed.ts';
import { apiVersionOf } from '#core/object/resource.ts';
import type { Instant } from '#core/time/instant.ts';
import { CRON_JOB } from '#schedules/cron-job/resources.ts';
import { DEFRAG, POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { SCHEDULE } from '#schedules/snapshot-schedule/resources.ts';
import { openClusterStore } from '#store/cluster/open-cluster-store.ts';
import { CONFIG_MAP } from '#test/store/fixtures.ts';
import { FIRST_TYPES } from '#test/support/cluster-lists.ts';
import type { CliResult } from '#test/support/run-cli.ts';
import type { ApiServer } from './support/api-server.ts';
import type { AuditEntry } from './support/audit-log.ts';
import { mustKubectl } from './support/install-policies.ts';
import { request } from './support/request.ts';
import { until } from './support/until.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { create, createAll, createNamespace, listAll, namesOf, remove } from './world/api.ts';
import { runInProcess, tickAt } from './world/command-line.ts';
import { BUNDLED_CRD_DIRECTORY, type Definition, install, readDefinitions } from './world/definitions.ts';
import { defragPolicy } from './world/objects.ts';
import { isWrite, lineOf, requestsSentTo, type SentRequests } from './world/sent.ts';
import { DAILY, daysAfter, NOW, SLOT } from './world/times.ts';

const ROOT = join(import.meta.dirname, '..', '..');
/** One more than a page. */
const OBJECTS = 501;
const ACCOUNT = 'narrow';

/** The types that every tick lists. */
const FIRST = FIRST_TYPES.filter(({ namespaced }) => namespaced)
  .map(({ plural }) => plural)
  .sort();

let sent: SentRequests;

function nameOf(number: number): string {
  return `object-${String(number).padStart(4, '0')}`;
}

async function createConfigMaps(namespace: string): Promise<void> {
  const server = await sharedServer();
  await createNamespace(server, namespace);
  const names = Array.from({ length: OBJECTS }, (_, index) => nameOf(index));
  await createAll(
    server,
    CONFIG_MAP,
    names.map((name) => ({ metadata: { name, namespace } })),
  );
}

/**
 * Lists ConfigMaps and calls `before` ahead of each page. The hook is the credentials callback, which every
 * request calls.
 */
async function listWhile(namespace: string, before: (request: number) => Promise<void>): Promise<Listing> {
  const { url, ca, adminToken } = await sharedServer();
  let asked = 0;
  const store = openClusterStore({
    connection: {
      description: url,
      server: url,
      tls: { ca },
      credentials: async () => {
        asked += 1;
        await before(asked);
        return { Authorization: `Bearer ${adminToken}` };
      },
    },
    reach: { namespaces: [namespace], fallback: [] },
    clock: Date.now,
  });
  try {
    return await store.list(CONFIG_MAP);
  } finally {
    await store.close();
  }
}

async function codesOfLists(): Promise<readonly (number | undefined)[]> {
  return (await sent.next()).map(({ responseStatus }) => responseStatus?.code);
}

function namesIn(listing: Listing): readonly string[] {
  return listing.state === 'read' ? listing.objects.map(({ object }) => object.metadata.name) : [];
}

/** Grants `policies/rbac/reconcile.yaml` in some namespaces, as `examples/cluster/one-namespace` does. */
async function makeAccount(server: ApiServer, namespaces: readonly string[]): Promise<string> {
  const example = join(ROOT, 'examples', 'cluster', 'one-namespace', 'cluster-repositories.yaml');
  const repositories = (await readFile(example, 'utf8'))
    .replace('name: minutehand-reconcile', `name: ${ACCOUNT}`)
    .replace('namespace: minutehand\n', 'namespace: default\n');
  await server.kubectl(['apply', '-f', '-'], repositories);
  await mustKubectl(server, ['apply', '-f', join(ROOT, 'policies', 'rbac', 'reconcile.yaml')]);
  await mustKubectl(server, ['create', 'serviceaccount', ACCOUNT, '-n', 'default']);
  const role = ['--clusterrole=minutehand-reconcile', `--serviceaccount=default:${ACCOUNT}`];
  for (const namespace of namespaces) {
    await mustKubectl(server, ['create', 'rolebinding', ACCOUNT, '-n', namespace, ...role]);
  }
  const token = await server.tokenFor('default', ACCOUNT);
  const last = `/apis/${POLICY.group}/${POLICY.version}/namespaces/${namespaces.at(-1)}/${POLICY.plural}`;
  await until('the rights are known', async () => {
    const { status } = await request(server, 'GET', last, { token });
    return status === 200 ? true : undefined;
  });
  return server.kubeconfigFor(token);
}

async function configFor(namespaces: readonly string[]): Promise<string> {
  const { folder } = await sharedServer();
  const file = join(folder, `${namespaces.join('-')}.yaml`);
  await writeFile(file, `namespaces: [${namespaces.join(', ')}]\n`);
  return file;
}

function unreadableIn(stderr: string): readonly string[] {
  return [...stderr.matchAll(/^error ListUnreadable: (.*) could not be read: /gm)].map(
    ([, what = '']) => what,
  );
}

function placeOf({ objectRef }: AuditEntry): string {
  const { namespace, resource = '' } = objectRef ?? {};
  return namespace === undefined ? resource : `${namespace}/${resource}`;
}

/** Changes the CRD to serve a version that Minutehand does not request. */
function otherVersion(definition: Definition): Definition {
  const versions = definition.spec.versions.map((version) => ({ ...version, name: 'v1alpha9' }));
  return { ...definition, spec: { ...definition.spec, versions } };
}

describeOnServer(
  'listing resources',
  () => {
    beforeAll(async () => {
      sent = requestsSentTo(await sharedServer());
    });

    describe('with an expired continue token', () => {
      beforeAll(() => createConfigMaps('pages'));

      test('restarts the list and returns a consistent result', async () => {
        const server = await sharedServer();
        await sent.next();
        const listing = await listWhile('pages', async (number) => {
          if (number !== 2) return;
          await remove(server, { type: CONFIG_MAP, namespace: 'pages', name: nameOf(0) });
          await create(server, CONFIG_MAP, { metadata: { name: 'zone', namespace: 'pages' } });
          await server.compact();
        });
        expect(await codesOfLists()).toEqual([200, 410, 200, 200]);
        expect(namesIn(listing)).toEqual(namesOf(await listAll(server, CONFIG_MAP, 'pages')));
        expect(namesIn(listing)).toHaveLength(OBJECTS);
      });

      test('reports the list as unreadable instead of partial if it keeps expiring', async () => {
        const server = await sharedServer();
        const listing = await listWhile('pages', async (number) => {
          if (number % 2 !== 0) return;
          await create(server, CONFIG_MAP, { metadata: { name: `more-${number}`, namespace: 'pages' } });
          await server.compact();
        });
        expect(listing).toEqual({ state: 'unreadable', reason: 'the list expired while it was read' });
        expect(await codesOfLists()).toEqual([200, 410, 200, 410, 200, 410, 200, 410]);
      });
    });

    test('reports a certificate error if the server is not trusted', async () => {
      const server = await sharedServer();
      const trusting = await readFile(server.kubeconfig, 'utf8');
      const file = join(server.folder, 'no-authority.yaml');
      await writeFile(file, trusting.replace(/ *certificate-authority-data: .*\n/, ''));
      expect(await readFile(file, 'utf8')).not.toBe(trusting);
      const { code, stdout, stderr } = await runInProcess(tickAt(file, NOW));
      expect([code, stdout]).toEqual([1, '']);
      const [what = '', ...rest] = stderr.split('\n');
      expect(what).toMatch(`error ListUnreadable: the API server ${server.url} cannot be reached: `);
      expect(what).toMatch(/certificate/);
      expect(rest.join('\n')).toBe(
        '  fix:    check the address, and the certificate-authority-data of the cluster in the kubeconfig\n1 error.\n',
      );
    });

    test('fails with a hint if the URL is not that of an API server', async () => {
      const server = await sharedServer();
      const file = join(server.folder, 'elsewhere.yaml');
      const right = await readFile(server.kubeconfig, 'utf8');
      await writeFile(file, right.replace(server.url, `${server.url}/elsewhere`));
      const { code, stderr } = await runInProcess(tickAt(file, NOW));
      expect(code).toBe(1);
      expect(stderr).toContain('is this the address of an API server?');
    });

    describe('without cluster-wide permission', () => {
      const OURS = ['alpha', 'beta'];
      const ALL = [...OURS, 'gamma'];
      let kubeconfig = '';

      async function tick(now: Instant, ...flags: readonly string[]): Promise<CliResult> {
        await sent.next();
        return runInProcess(tickAt(kubeconfig, now, ...flags));
      }

      async function runs(): Promise<readonly string[]> {
        const server = await sharedServer();
        const lists = ALL.map(async (namespace) => {
          return namesOf(await listAll(server, DEFRAG, namespace)).map((name) => `${namespace}/${name}`);
        });
        return (await Promise.all(lists)).flat();
      }

      beforeAll(async () => {
        const server = await sharedServer();
        const definitions = await readDefinitions(BUNDLED_CRD_DIRECTORY);
        await install(
          server,
          definitions.filter(({ spec }) => spec.group === POLICY.group),
        );
        for (const namespace of ALL) {
          await createNamespace(server, namespace);
          const spec = { schedule: DAILY, concurrencyPolicy: 'Allow' };
          await create(server, POLICY, defragPolicy(`${namespace}/nightly`, { spec }));
        }
        kubeconfig = await makeAccount(server, OURS);
      });

      test('fails, and suggests -n or the namespaces setting', async () => {
        const { code, stdout, stderr } = await tick(NOW);
        expect([code, stdout]).toEqual([1, '']);
        expect(unreadableIn(stderr)).toEqual(['cronjobs, etcddefragpolicies, etcddefrags, jobs']);
        expect(stderr).toContain(
          `could not be read: User "system:serviceaccount:default:${ACCOUNT}" may not list them in the whole cluster\n`,
        );
        expect(stderr.replace(/\n {2,}/g, ' ')).toContain(
          'or name the namespaces that it may read, with -n or `namespaces: [a, b]` in the configuration',
        );
        expect((await sent.next()).filter(isWrite)).toEqual([]);
      });

      const SERVED = [CRON_JOB.plural, POLICY.plural];

      test('lists each configured namespace separately, and a kind that is not served only once', async () => {
        const { code, stderr } = await tick(NOW, '--config', await configFor(OURS));
        expect([code, unreadableIn(stderr)]).toEqual([0, []]);
        const lists = (await sent.next()).filter(({ verb }) => verb === 'list').map(placeOf);
        const served = OURS.flatMap((namespace) =>
          [...SERVED, DEFRAG.plural].map((one) => `${namespace}/${one}`),
        );
        const absent = FIRST.filter((one) => !SERVED.includes(one)).map((one) => `${OURS[0]}/${one}`);
        expect(lists.sort()).toEqual([...served, ...absent].sort());
        expect(await runs()).toEqual(OURS.map((namespace) => `${namespace}/nightly-${SLOT}`));
      });

      test('lists only the namespace given with -n', async () => {
        const before = await runs();
        const { code, stderr } = await tick(daysAfter(NOW, 1), '-n', 'alpha');
        expect([code, unreadableIn(stderr)]).toEqual([0, []]);
        const run = `alpha/nightly-${daysAfter(SLOT, 1)}`;
        expect(await runs()).toEqual([...before, run].sort());
      });

      test('reports an incomplete result and exits with 3 if one configured namespace is forbidden', async () => {
        const before = await runs();
        const config = await configFor(['alpha', 'gamma']);
        const { code, stdout, stderr } = await tick(daysAfter(NOW, 2), '--config', config);
        expect(code).toBe(3);
        expect(stdout).toContain('Some input could not be read, so this report is incomplete.');
        expect(unreadableIn(stderr)).toEqual([`${SERVED.join(', ')} of namespace gamma`]);
        const run = `alpha/nightly-${daysAfter(SLOT, 2)}`;
        expect(await runs()).toEqual([...before, run].sort());
      });
    });

    test('treats a kind that is served only in another version as absent, with one note and no error', async () => {
      const server = await sharedServer();
      const definitions = await readDefinitions(BUNDLED_CRD_DIRECTORY);
      await install(
        server,
        definitions
          // The previous tests installed this group.
          .filter(({ spec }) => spec.group !== POLICY.group)
          .map((one) => (one.spec.names.plural === SCHEDULE.plural ? otherVersion(one) : one)),
      );
      await sent.next();
      const { code, stderr } = await runInProcess([
        ...tickAt(server.kubeconfig, daysAfter(NOW, 3)),
        '--verbose',
      ]);
      const served = `${SCHEDULE.plural} (${apiVersionOf(SCHEDULE)})`;
      expect([code, stderr]).toEqual([
        0,
        `note KindAbsent: this cluster does not serve ${served}\n  fix:    install its CRD; use policies/crd if no operator provides it\n1 note.\n`,
      ]);
      expect((await sent.next()).filter(isWrite).map(lineOf)).toContain(
        `create etcddefrags gamma/nightly-${daysAfter(SLOT, 3)}`,
      );
    });

    test('reports schedules as unreadable and writes nothing if their run kind is not served', async () => {
      const server = await sharedServer();
      const definition = `${DEFRAG.plural}.${DEFRAG.group}`;
      const patch = JSON.stringify([{ op: 'replace', path: '/spec/versions/0/served', value: false }]);
      await mustKubectl(server, ['patch', 'crd', definition, '--type=json', '-p', patch]);
      const path = `/apis/${apiVersionOf(DEFRAG)}/${DEFRAG.plural}`;
      await until('the runs are not served', async () =>
        (await request(server, 'GET', path)).status === 404 ? true : undefined,
      );
      await sent.next();
      const { code, stdout } = await runInProcess(tickAt(server.kubeconfig, daysAfter(NOW, 4)));
      expect(code).toBe(3);
      expect(stdout).toContain('unreadable  EtcdDefragPolicy gamma/nightly');
      expect(stdout).toContain(`${DEFRAG.kind} is not served by the cluster`);
      expect((await sent.next()).filter(isWrite).map(lineOf)).toEqual([]);
    });
  },
  { watchCache: false },
);
