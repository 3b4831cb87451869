import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { EVENT, type ResourceType } from '#core/object/resource.ts';
import { POLICY } from '#schedules/etcd-defrag-policy/resources.ts';
import { CLUSTER_REPOSITORY } from '#schedules/snapshot-schedule/resources.ts';
import { type FakeApiServer, fakeApiServer } from '#test/fakes/api-server/fake-api-server.ts';
import type { FakeApiServerOptions } from '#test/fakes/api-server/options.ts';
import { ALL_TYPES, FIRST_TYPES, isReferred } from '#test/support/cluster-lists.ts';
import { policy } from '#test/support/given-tick.ts';
import { plainKubeconfig } from '#test/support/plain-kubeconfig.ts';
import { startReceiver } from '#test/support/receiver.ts';
import { type CliOverrides, type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = '2026-06-10T03:00:10Z';
/** The types that every tick lists. */
const FIRST = new Set(FIRST_TYPES.map(({ plural }) => plural));

function plurals(isWanted: (type: ResourceType) => boolean): string {
  return ALL_TYPES.filter(isWanted)
    .map(({ plural }) => plural)
    .sort()
    .join(', ');
}

const NAMESPACED = plurals(({ namespaced }) => namespaced);
/** Referenced types are not listed if no object that refers to them is readable. */
const UNREFERRED = plurals((type) => !isReferred(type));
/** Run types are not listed if no schedule is readable. */
const FIRST_NAMESPACED = NAMESPACED.split(', ')
  .filter((plural) => FIRST.has(plural))
  .join(', ');
const CLUSTER_WIDE = plurals(({ namespaced }) => !namespaced);
const VERBS = [['plan'], ['next'], ['explain', 'etcddefragpolicy/p'], ['reconcile']];

const SNAPSHOT_SCHEDULE = {
  apiVersion: 'kopiur.home-operations.com/v1alpha1',
  kind: 'SnapshotSchedule',
  metadata: { name: 's', namespace: 'harbor', uid: 'uid-s', creationTimestamp: '2026-06-10T00:00:00Z' },
  spec: { policyRef: { name: 'p' }, schedule: { cron: '0 4 * * *' } },
};

/** Runs the CLI against a server, and unwraps the lines of stderr. */
async function run(
  server: string,
  argv: readonly string[],
  config = 'retries: {budget: 0s, timeout: 1s}\n',
  world: CliOverrides = {},
): Promise<CliResult> {
  const cwd = await temporaryFolder({ kubeconfig: plainKubeconfig(server), 'c.yaml': config });
  const flags = ['--kubeconfig', `${cwd}/kubeconfig`, '--config', 'c.yaml', '--now', NOW];
  const result = await runMinutehand([...argv, ...flags], { cwd, ...world });
  return { ...result, stderr: result.stderr.replace(/\n {2,}(?!(?:why|fix):)/g, ' ') };
}

describe('an unreachable API server', () => {
  const fix = 'check that the server is up and reachable, or select another cluster with --context';

  test.each<[string, readonly string[], CliOverrides, number]>([
    ['plan prints one retry note on a terminal', ['plan'], { terminal: { stderr: true } }, 1],
    ['reconcile prints one retry note on a terminal', ['reconcile'], { terminal: { stderr: true } }, 1],
    [
      'the JSON log has no retry note',
      ['reconcile', '--log-format', 'json'],
      { terminal: { stderr: true } },
      0,
    ],
    ['plan prints no retry note without a terminal', ['plan'], {}, 0],
  ])('during retries: %s', async (_name, argv, world, times) => {
    const patient = 'retries: {budget: 2s, timeout: 1s}\n';
    const { code, stdout, stderr } = await run('http://127.0.0.1:1', argv, patient, world);
    expect(code).toBe(1);
    const notes = `${stdout}${stderr}`.match(
      /^note: http:\/\/127\.0\.0\.1:1 is not responding \(connect ECONNREFUSED 127\.0\.0\.1:1\); retrying$/gm,
    );
    expect(notes ?? []).toHaveLength(times);
    expect(`${stdout}${stderr}`.match(/retrying/g) ?? []).toHaveLength(times);
  });

  test.each(VERBS)('makes %s exit 1 with one error that names the address', async (...argv) => {
    const { code, stdout, stderr } = await run('http://127.0.0.1:1', argv);
    expect({ code, stdout }).toEqual({ code: 1, stdout: '' });
    expect(stderr).toBe(
      'error ListUnreadable: the API server http://127.0.0.1:1 cannot be reached: connect ECONNREFUSED 127.0.0.1:1\n' +
        `  fix:    ${fix}\n1 error.\n`,
    );
  });

  test('is reported as slow if it accepts connections but never responds', async () => {
    const { url } = await startReceiver('hang');
    const { code, stderr } = await run(url, ['plan']);
    expect(code).toBe(1);
    expect(stderr).toContain(
      `the API server ${url} accepts connections but is slow: no response within 1 s\n  fix:`,
    );
  });
});

test.each(VERBS)("%s exits 64 if the kubeconfig's server is not a URL", async (...argv) => {
  const { code, stdout, stderr } = await run('foo', argv);
  expect({ code, stdout, stderr }).toEqual({
    code: 64,
    stdout: '',
    stderr: `error: the kubeconfig's cluster "test" has server "foo", which is not a URL; use https://foo\n`,
  });
});

describe('forbidden lists', () => {
  const why = '  why:    objects that depend on an incomplete list are skipped\n';
  const role =
    'bind the ClusterRole minutehand-reconcile (minutehand-read for read-only commands) from policies/rbac';
  let server: FakeApiServer;

  function forbid(isForbidden: FakeApiServerOptions['isForbidden']): void {
    server.configure(isForbidden === undefined ? {} : { isForbidden });
  }

  beforeAll(async () => {
    server = await fakeApiServer({ kinds: [...ALL_TYPES, EVENT], namespaces: ['harbor', 'quay'] });
  });
  beforeEach(() => server.reset([policy('p', {})]));
  afterAll(() => server.close());

  test('do not affect next if only drivers or events need them', async () => {
    const allowed = await run(server.url, ['next']);
    const unused = ['backups', 'backupclasses', 'restorejobs', 'jobbackupstrategies', 'events'];
    forbid(({ resource }) => unused.includes(resource ?? ''));
    expect(await run(server.url, ['next'])).toEqual({ ...allowed, code: 0 });
    forbid(({ verb }) => verb === 'list');
    expect(await run(server.url, ['next'])).toMatchObject({ code: 1, stderr: expect.stringContaining(role) });
  });

  test.each(['explain', 'status'])('affect %s of one schedule only if its kind needs them', async (verb) => {
    const argv = [verb, 'etcddefragpolicy/p'];
    forbid(({ resource }) => !resource?.startsWith('etcddefrag'));
    expect(await run(server.url, argv)).toMatchObject({
      code: 0,
      stdout: expect.stringContaining('harbor/p'),
    });
    forbid(({ verb }) => verb === 'list');
    expect(await run(server.url, argv)).toMatchObject({ code: 1, stderr: expect.stringContaining(role) });
  });

  test.each(VERBS.filter(([verb]) => verb !== 'next' && verb !== 'explain'))(
    'make %s print one error for each distinct RBAC fix',
    async (...argv) => {
      forbid(({ verb, resource }) => verb === 'list' && resource !== EVENT.plural);
      const { code, stderr } = await run(server.url, argv);
      const [, user = ''] = /: (User ".*?") may not/.exec(stderr) ?? [];
      expect(user).toMatch(/^User ".+"$/);
      const denied = `could not be read: ${user} may not list them in the whole cluster`;
      const isTick = argv[0] === 'plan' || argv[0] === 'reconcile';
      const wholeCluster =
        `error ListUnreadable: ${isTick ? UNREFERRED : NAMESPACED} ${denied}\n${why}` +
        `  fix:    ${role} to that account with a ClusterRoleBinding, or name the namespaces that it may read, with -n or \`namespaces: [a, b]\` in the configuration\n`;
      if (isTick) {
        expect({ code, stderr }).toEqual({ code: 1, stderr: `${wholeCluster}1 error.\n` });
        return;
      }
      expect({ code, stderr }).toEqual({
        code: 1,
        stderr:
          `error ListUnreadable: ${CLUSTER_WIDE} ${denied}\n${why}` +
          `  fix:    ${role} to that account with a ClusterRoleBinding; if you do not use SnapshotSchedules and BackupJobs, RestoreJobs, Backups, set \`snapshotSchedule: off\` and \`jobDriver: off\` in the configuration\n` +
          `${wholeCluster}2 errors.\n`,
      });
    },
  );

  test('that only one kind needs do not block other kinds, and the error suggests turning it off', async () => {
    server.reset([policy('p', {}), SNAPSHOT_SCHEDULE]);
    forbid(({ verb, resource }) => verb === 'list' && resource === CLUSTER_REPOSITORY.plural);
    const { code, stdout, stderr } = await run(server.url, ['plan']);
    expect(code).toBe(3);
    expect(stdout).toContain('EtcdDefragPolicy harbor/p');
    expect(stderr).toContain('set `snapshotSchedule: off` in the configuration\n');
    expect(stderr).toContain('\n1 error, 1 warning.\n');
    const off = await run(server.url, ['plan'], 'snapshotSchedule: off\n');
    expect([off.code, off.stderr]).toEqual([0, '']);
  });

  test('in every configured namespace give one error that suggests a RoleBinding in each', async () => {
    forbid(({ verb, namespace }) => verb === 'list' && namespace !== '');
    const { code, stderr } = await run(server.url, ['plan'], 'namespaces: [harbor, quay]\n');
    expect(code).toBe(1);
    expect(stderr).toMatch(
      new RegExp(
        `^error ListUnreadable: ${UNREFERRED} could not be read: User ".+" may not list them in the namespaces harbor, quay\n`,
      ),
    );
    expect(stderr).toContain(
      `  fix:    ${role} to that account with a RoleBinding in each of these namespaces\n`,
    );
    expect(stderr).toContain('\n1 error.\n');
  });

  test('in some namespaces give one error for all types and namespaces', async () => {
    const isOther = (namespace: string): boolean => !['', 'harbor'].includes(namespace);
    forbid(({ verb, namespace }) => verb === 'list' && isOther(namespace));
    const { code, stderr } = await run(server.url, ['plan'], 'namespaces: [harbor, vault, quay]\n');
    expect(code).toBe(3);
    expect(stderr).toMatch(
      new RegExp(
        `^error ListUnreadable: ${FIRST_NAMESPACED} of the namespaces quay, vault could not be read: User ".+" may not list them there\n`,
      ),
    );
    expect(stderr).toContain('\n1 error.\n');
  });

  test('in the -n namespace give an error that suggests a RoleBinding there', async () => {
    forbid(({ verb }) => verb === 'list');
    const { code, stderr } = await run(server.url, ['plan', '-n', 'quay']);
    expect(code).toBe(1);
    expect(stderr).toContain('may not list them in namespace quay\n');
    expect(stderr).toContain(`  fix:    ${role} to that account with a RoleBinding in namespace quay\n`);
  });
});

describe('a namespace without schedules', () => {
  let server: FakeApiServer;
  beforeAll(async () => {
    const objects = [policy('p', {})];
    server = await fakeApiServer({ kinds: [...ALL_TYPES, EVENT], objects, namespaces: ['harbor'] });
  });
  afterAll(() => server.close());

  test.each(['plan', 'reconcile', 'next'])('is named in a note by %s', async (verb) => {
    const { code, stdout, stderr } = await run(server.url, [verb, '-n', 'nowhere']);
    expect({ code, stderr }).toEqual({
      code: 0,
      stderr: 'note: no schedules were found in namespace nowhere; 1 schedule was not selected\n',
    });
    expect(stdout).toContain('No schedules were found.');
  });
});

test('run of a kind that the cluster does not serve names the missing CRD', async ({ onTestFinished }) => {
  const server = await fakeApiServer({ kinds: [...ALL_TYPES.filter((type) => type !== POLICY), EVENT] });
  onTestFinished(() => server.close());
  const { stderr } = await run(server.url, ['run', 'etcddefragpolicy/tidy']);
  expect(stderr).toContain('was found; the cluster lacks its CRD');
});
