import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { PLAN } from '#backups/api/resources.ts';
import { DEFRAG } from '#schedules/etcd-defrag-policy/resources.ts';
import { ALL_TYPES, FIRST_TYPES, isReferred } from '#test/support/cluster-lists.ts';
import { CLUSTER } from '#test/system/examples/cluster-files.ts';
import { type Account, type Accounts, makeAccounts, serviceAccount } from './roles/accounts.ts';
import type { Behaviour } from './roles/behaviour.ts';
import { CRON_JOB_BEHAVIOURS } from './roles/cron-job-behaviours.ts';
import { DEFRAG_BEHAVIOURS } from './roles/defrag-behaviours.ts';
import { createOneOfEachKind, ONE_OF_EACH } from './roles/one-of-each.ts';
import {
  at,
  endRuns,
  FOURTH,
  flagsOf,
  NOW,
  type TestNamespace,
  tickAfter,
  tickBefore,
} from './roles/place.ts';
import { PLAN_BEHAVIOURS } from './roles/plan-behaviours.ts';
import { requestsOf } from './roles/requests.ts';
import {
  type Permission,
  permissionsOf,
  permissionText,
  permissionTo,
  type Role,
  untilAllowed,
  withoutPermission,
} from './roles/rights.ts';
import { SNAPSHOT_BEHAVIOURS } from './roles/snapshot-behaviours.ts';
import { stateOf } from './roles/state.ts';
import { accountFor, auditedPermissions, forbiddenWithout, twoTicks, wanted } from './roles/trial.ts';
import { installPolicies, mustKubectl } from './support/install-policies.ts';
import { describeOnServer, sharedServer } from './support/with-server.ts';
import { createNamespace } from './world/api.ts';
import { runInProcess, tickAt } from './world/command-line.ts';
import { requestsSentTo, type SentRequests } from './world/sent.ts';
import { unsweptNamespace } from './world/times.ts';

const BEHAVIOURS = [...DEFRAG_BEHAVIOURS, ...SNAPSHOT_BEHAVIOURS, ...CRON_JOB_BEHAVIOURS, ...PLAN_BEHAVIOURS];

/** Needed only if the CRD lacks the anchor's status field, as the Cozystack CRDs do. */
const OF_OLDER_DEFINITIONS = [permissionTo('patch', PLAN)];

interface Lack {
  readonly role: Role;
  readonly right: Permission;
  /** The first behaviour that needs the permission. */
  readonly behaviour: Behaviour | undefined;
}

const LACKS = (['minutehand-reconcile', 'minutehand-cron-jobs'] as const).flatMap((role) =>
  permissionsOf(role)
    .filter((right) => !OF_OLDER_DEFINITIONS.includes(permissionText(right)))
    .map((right): Lack => {
      const behaviour = BEHAVIOURS.find(({ needs }) => needs.includes(permissionText(right)));
      return { role, right, behaviour };
    }),
);

let accounts: Accounts;
let sent: SentRequests;

async function placeOf(namespace: string): Promise<TestNamespace> {
  const place = { server: await sharedServer(), administrator: accounts.administrator, namespace };
  await createNamespace(place.server, namespace);
  return place;
}

let count = 0;

/** Sets up the behaviour in a new namespace. */
async function planted(behaviour: Behaviour): Promise<TestNamespace> {
  count += 1;
  const place = await placeOf(unsweptNamespace(`place-${count}`, NOW));
  await behaviour.plant(place);
  return place;
}

function reconcileRole(): void {
  for (const behaviour of BEHAVIOURS) {
    test(`allow every request when a tick ${behaviour.does}`, async () => {
      const place = await planted(behaviour);
      const account = accountFor(behaviour, accounts.reconcile);
      const { outcome, requests } = await twoTicks(behaviour, place, { account, sent });
      expect(outcome).toEqual(wanted(behaviour));
      expect(requests.forbidden).toEqual([]);
      expect(requests.beyondLists).toEqual(auditedPermissions(behaviour));
    });
  }

  for (const { role, right, behaviour } of LACKS) {
    const name = permissionText(right);
    if (behaviour === undefined) {
      test(`grant ${name} only if a tested behaviour needs it`, () => {
        throw new Error(`no behaviour takes this right: delete it from ${role}, or name what takes it`);
      });
      continue;
    }
    test(`must grant ${name} for a tick that ${behaviour.does}`, async () => {
      const place = await planted(behaviour);
      const account = accountFor(behaviour, accounts.reconcile);
      const { outcome, requests } = await withoutPermission(
        place.server,
        { role, right, subject: account },
        () => twoTicks(behaviour, place, { account, sent }),
      );
      expect(outcome).not.toEqual(wanted(behaviour));
      expect(requests.forbidden).toEqual(forbiddenWithout(name, behaviour));
    });
  }
}

function planRole(): void {
  for (const behaviour of BEHAVIOURS.filter(({ meanwhile }) => meanwhile === undefined)) {
    test(`allows a server-side dry run of a tick that ${behaviour.does}`, async () => {
      const place = await planted(behaviour);
      const account = accountFor(behaviour, accounts.plan);
      const before = await stateOf(place);
      await sent.next();
      const { code, stderr } = await runInProcess([
        'reconcile',
        '--dry-run=server',
        ...flagsOf(place, account),
      ]);
      expect(code, stderr).toBe(0);
      const { forbidden, beyondLists } = await requestsOf(sent, account);
      expect({ forbidden, beyondLists }).toEqual({
        forbidden: [],
        beyondLists: auditedPermissions(behaviour),
      });
      expect(await stateOf(place)).toEqual(before);
    });
  }

  test('is denied every real write by an admission policy, with a hint to use a dry run', async () => {
    const place = await placeOf('real-write');
    const account = accounts.plan.withCronJobs;
    await createOneOfEachKind(place);
    const before = await stateOf(place);
    await sent.next();
    const { code, stdout } = await runInProcess(['reconcile', ...flagsOf(place, account)]);
    expect(code).toBe(3);
    expect(stdout.match(/denied\s+request/g)).toHaveLength(stdout.match(/^ +failed /gm)?.length ?? 0);
    expect(stdout).toMatch(
      /the\s+account\s+minutehand-plan\s+is\s+limited\s+to\s+dry\s+runs;\s+use\s+dryRun=All/,
    );
    const { writes, forbidden, written } = await requestsOf(sent, account);
    expect(writes).toHaveLength(6);
    expect({ forbidden, written }).toEqual({ forbidden: [], written: [] });
    expect(await stateOf(place)).toEqual(before);
  });
}

const LOOKS: readonly (readonly string[])[] = [
  ['plan'],
  ['next'],
  ['explain', 'etcddefragpolicy/defrag'],
  ['explain', 'snapshotschedule/nightly'],
  ['explain', 'cronjob/rotate'],
];

function readRole(): void {
  let place: TestNamespace;

  beforeAll(async () => {
    place = await placeOf('read');
    await createOneOfEachKind(place);
  });

  /** Runs the read-only commands, checks that their output equals the administrator's, and returns it. */
  async function look(): Promise<string> {
    const { read, administrator } = accounts;
    let shown = '';
    for (const words of LOOKS) {
      await sent.next();
      const result = await runInProcess([...words, ...flagsOf(place, read)]);
      const { all, forbidden } = await requestsOf(sent, read);
      // explain looks for the chart's permissions in the installation, and does without them.
      expect(forbidden.filter((right) => right !== 'get configmaps')).toEqual([]);
      expect(all.filter((right) => !/^(get|list) /.test(right))).toEqual([]);
      expect(result.code, result.stderr).toBe(0);
      const seen = await runInProcess([
        ...words,
        ...flagsOf(place, { ...administrator, config: read.config }),
      ]);
      expect(result).toEqual(seen);
      shown += result.stdout;
    }
    return shown;
  }

  test('gives plan, next and explain the same output as an administrator gets', async () => {
    expect(await look()).toContain('fired  EtcdDefragPolicy read/defrag (StampedRun)');
  });

  test('is denied every write', async () => {
    const before = await stateOf(place);
    await sent.next();
    const { code, stderr } = await runInProcess(['reconcile', ...flagsOf(place, accounts.read)]);
    expect(code).toBe(3);
    expect(stderr).toContain('cannot create resource "snapshots"');
    expect(stderr).toContain(
      'fix:    bind the ClusterRole minutehand-reconcile from policies/rbac to this account',
    );
    const { writes, forbidden } = await requestsOf(sent, accounts.read);
    expect(writes).toHaveLength(5);
    expect(forbidden).toEqual(writes);
    expect(await stateOf(place)).toEqual(before);
  });

  test('lets explain show the events of an earlier tick', async () => {
    await tickBefore(place, NOW);
    expect(await look()).toMatch(/Latest events\n.+Normal StampedRun/);
  });
}

const OVERLAY = join(CLUSTER, 'one-namespace');

/** The types that a tick lists only if a visible schedule refers to them. */
const REFERRED = ALL_TYPES.filter(isReferred);

function isReferredTo(resource: string): boolean {
  return REFERRED.some(({ plural }) => plural === resource);
}

/** The lists that an error names. Events are omitted because no decision depends on them. */
const TOLD_LISTS = permissionsOf('minutehand-reconcile')
  .filter(({ verb, resource }) => verb === 'list' && resource !== 'events' && !isReferredTo(resource))
  .map(({ resource }) => resource)
  .sort()
  .join(', ');

/** The lists requested in a namespace without visible schedules, when another namespace has some. */
const FIRST_LISTS = [...FIRST_TYPES, ...REFERRED]
  .filter(({ namespaced }) => namespaced)
  .map(({ plural }) => plural)
  .sort()
  .join(', ');

const THERE = 'to that account with a RoleBinding in namespace team-b';

function oneNamespace(): void {
  let here: TestNamespace;
  let elsewhere: TestNamespace;
  let account: Account;

  beforeAll(async () => {
    const server = await sharedServer();
    here = await placeOf('team-a');
    elsewhere = await placeOf('team-b');
    for (const place of [here, elsewhere]) await createOneOfEachKind(place);
    await mustKubectl(server, ['apply', '--server-side', '-k', OVERLAY]);
    const config = join(OVERLAY, 'config.yaml');
    account = await serviceAccount(server, { namespace: 'team-a', name: 'minutehand-reconcile', config });
    for (const right of permissionsOf('minutehand-reconcile')) {
      await untilAllowed(server, { user: account.user, namespace: 'team-a' }, right);
    }
  });

  test('allows a tick in its namespace, which sends no forbidden request', async () => {
    const { kubeconfig, config } = account;
    const argv = tickAt(kubeconfig, NOW, '--config', config);
    const before = await stateOf(elsewhere);
    await sent.next();
    const { code, stderr } = await runInProcess(argv);
    expect([code, stderr]).toEqual([0, '']);
    expect((await requestsOf(sent, account)).forbidden).toEqual([]);
    // Minutehand's own CronJob is only forecast.
    const settled = ['minutehand never', ...ONE_OF_EACH.settled].sort();
    expect(await stateOf(here)).toEqual({ ...ONE_OF_EACH, settled });
    expect(await stateOf(elsewhere)).toEqual(before);
    await runInProcess(argv);
    // An idle tick writes only its Lease.
    expect((await requestsOf(sent, account)).writes).toEqual(['patch leases.coordination.k8s.io']);
  });

  /** Expects one error that names all forbidden lists, the account and the fix. */
  function expectTold(stderr: string, where: string, notThere: string, fix: string): void {
    const denied = `could not be read: User "${account.user}" may not list them ${notThere}`;
    const lists = where === '' ? TOLD_LISTS : FIRST_LISTS;
    expect(stderr).toContain(`error ListUnreadable: ${lists}${where} ${denied}\n`);
    expect(stderr.replace(/\n {2,}/g, ' ')).toContain(fix);
    expect(stderr).toMatch(/\n1 error[.,].*\n$/);
  }

  test.each([
    ['in another namespace', ['-n', 'team-b'], 'in namespace team-b', THERE],
    ['in the whole cluster', ['-A'], 'in the whole cluster', 'or name the namespaces that it may read'],
  ])('gets one error that names the lists it cannot read %s', async (_where, flags, says, fix) => {
    const before = await stateOf(elsewhere);
    const { code, stderr } = await runInProcess(
      tickAt(account.kubeconfig, NOW, '--config', account.config, ...flags),
    );
    expect(code).toBe(1);
    expectTold(stderr, '', says, fix);
    expect(await stateOf(elsewhere)).toEqual(before);
  });

  test('runs its own namespace and reports an error for a second, forbidden one in the configuration', async () => {
    const config = join((await sharedServer()).folder, 'wider.yaml');
    await writeFile(config, 'namespaces: [team-a, team-b]\n');
    await endRuns(here, DEFRAG, () => ({ phase: 'Complete', completedAt: at(NOW) }));
    const before = await stateOf(elsewhere);
    const { code, stderr } = await runInProcess(
      tickAt(account.kubeconfig, tickAfter(FOURTH), '--config', config),
    );
    expect(code).toBe(3);
    expectTold(stderr, ' of namespace team-b', 'there', THERE);
    expect((await stateOf(here)).runs).toContain(`EtcdDefrag defrag-${FOURTH} of defrag`);
    expect(await stateOf(elsewhere)).toEqual(before);
  });
}

describeOnServer(
  'RBAC roles on a real API server',
  () => {
    beforeAll(async () => {
      const server = await sharedServer();
      await installPolicies(server);
      accounts = await makeAccounts(server);
      sent = requestsSentTo(server);
    });

    describe('minutehand-reconcile and minutehand-cron-jobs', reconcileRole);
    describe('minutehand-plan', planRole);
    describe('minutehand-read', readRole);
    describe('the role of examples/cluster/one-namespace', oneNamespace);
  },
  { ownerReferencesPermissionEnforcement: true },
);
