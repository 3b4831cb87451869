import { describe, expect, test } from 'vitest';
import { BACKUP, BACKUP_JOB, RESTORE_JOB } from '#backups/api/resources.ts';
import { SERVICE } from '#backups/database/address.ts';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import type { ScheduleKind } from '#core/kind/kind.ts';
import { typesOf } from '#core/kind/types-of.ts';
import type { JsonObject } from '#core/object/object.ts';
import { EVENT, type ResourceType } from '#core/object/resource.ts';
import { DRIVERS } from '#drivers.ts';
import { KINDS } from '#kinds.ts';
import { JOB, POD } from '#kubernetes/api/resources.ts';
import { FORECAST_RECORDS } from '#schedules/forecast-only/index.ts';
import { MANAGED_JOBS } from '#schedules/managed-job/index.ts';
import { resourceOf } from '#schedules/operators/forecast/open-record.ts';
import { objectAt, objects, policyFiles, texts } from './read-policies.ts';

const VERBS = ['create', 'delete', 'get', 'handover', 'list', 'patch', 'update'];
const WRITES = ['create', 'delete', 'patch', 'update'];
const ROLES = new Map(policyFiles('rbac').map(({ path, documents }) => [path, documents[0] ?? {}]));

function role(name: string): JsonObject {
  return ROLES.get(`rbac/${name}.yaml`) ?? {};
}

/** A role's permissions, each as `verb group/resource`. */
function rightsOf(name: string): readonly string[] {
  return objects(role(name)['rules']).flatMap(({ apiGroups, resources, verbs }) =>
    texts(apiGroups).flatMap((group) =>
      texts(resources).flatMap((resource) => texts(verbs).map((verb) => `${verb} ${group}/${resource}`)),
    ),
  );
}

function sorted(rights: Iterable<string>): readonly string[] {
  return [...new Set(rights)].sort();
}

function right(verb: string, { group, plural }: ResourceType, subresource = ''): string {
  return `${verb} ${group}/${plural}${subresource}`;
}

const LISTS = [...typesOf(KINDS, DRIVERS), EVENT].map((type) => right('list', type));

/** The permissions, other than lists, that a tick needs to manage a kind. */
function requestsOf({ resource, run, workload, rules }: ScheduleKind): readonly string[] {
  return [
    // Needed to re-read objects that changed concurrently.
    right('get', resource),
    right('get', run),
    right('create', run),
    right('delete', run),
    ...(rules.anchorAnnotation === undefined ? [] : [right('patch', resource)]),
    right('patch', resource, '/status'),
    ...(Object.keys(rules.deleteMarks).length === 0 && rules.handover === undefined
      ? []
      : [right('patch', run)]),
    ...(workload === undefined ? [] : [right('get', workload.resource), right('delete', workload.resource)]),
    // A controller reference sets blockOwnerDeletion, which needs this permission.
    ...(rules.ownedBy === 'controller' ? [right('update', resource, '/finalizers')] : []),
  ];
}

/** The kinds that are managed only if the configuration enables it. */
const OPTIONAL = KINDS.filter(({ rules }) => rules.writer === 'observe');
const MANAGED = KINDS.filter(({ rules }) => rules.writer === 'manage');

describe('the RBAC roles', () => {
  test('are the ten expected ClusterRoles', () => {
    expect([...ROLES.values()].map((one) => objectAt(one, 'metadata')['name'])).toEqual([
      'minutehand-applications',
      'minutehand-config-maps',
      'minutehand-coverage',
      'minutehand-cron-jobs',
      'minutehand-handover',
      'minutehand-job-driver',
      'minutehand-managed-jobs',
      'minutehand-plan',
      'minutehand-read',
      'minutehand-reconcile',
    ]);
    expect([...ROLES.values()].every(({ kind }) => kind === 'ClusterRole')).toBe(true);
  });

  test.each([...ROLES.keys()])('grant known verbs on named resources, and no secrets: %s', (path) => {
    for (const rule of objects(ROLES.get(path)?.['rules'])) {
      expect(Object.keys(rule).sort()).toEqual(['apiGroups', 'resources', 'verbs']);
      const named = [...texts(rule['apiGroups']), ...texts(rule['resources'])];
      expect(named.filter((name) => name.includes('*') || name.includes('secret'))).toEqual([]);
      expect(texts(rule['verbs']).filter((verb) => !VERBS.includes(verb))).toEqual([]);
    }
  });

  test('read lists everything that a tick lists, the forecast-only kinds, and what health needs', () => {
    const forecasts = FORECAST_RECORDS.map((record) => right('list', resourceOf(record)));
    const runs = Object.entries({
      'argoproj.io': ['workflows'],
      'k8up.io': ['archives', 'backups', 'checks', 'prunes', 'restores'],
      'longhorn.io': ['backups', 'backuptargets', 'snapshots', 'systembackups', 'volumes'],
      'postgresql.cnpg.io': ['backups', 'clusters'],
      'velero.io': ['backups', 'backupstoragelocations'],
      'barmancloud.cnpg.io': ['objectstores'],
      'snapshot.storage.k8s.io': ['volumesnapshots'],
    }).flatMap(([group, plurals]) => plurals.map((plural) => `list ${group}/${plural}`));
    const NEXT_RUN_READS = [
      'get /namespaces',
      'get /serviceaccounts',
      'get argoproj.io/clusterworkflowtemplates',
      'get argoproj.io/workflowtemplates',
      'get etcd-operator.cozystack.io/etcdclusters',
      'get node.k8s.io/runtimeclasses',
      'get scheduling.k8s.io/priorityclasses',
      'get snapshot.storage.k8s.io/volumesnapshotclasses',
      'get storage.k8s.io/storageclasses',
      'get velero.io/volumesnapshotlocations',
      'list /limitranges',
      'list /namespaces',
      'list /nodes',
      'list /resourcequotas',
      'list networking.k8s.io/networkpolicies',
    ];
    expect(rightsOf('config-maps')).toEqual(['get /configmaps']);
    expect(sorted(rightsOf('read'))).toEqual(
      sorted([
        ...LISTS,
        ...forecasts,
        ...runs,
        right('list', POD),
        right('list', SERVICE),
        ...NEXT_RUN_READS,
        'list coordination.k8s.io/leases',
      ]),
    );
  });

  test('reconcile grants exactly the requests that a tick makes', () => {
    const wanted = [...LISTS, ...MANAGED.flatMap(requestsOf), right('create', EVENT)];
    expect(sorted(rightsOf('reconcile'))).toEqual(sorted(wanted));
  });

  test('cron-jobs and handover add only the permissions to manage CronJobs', () => {
    const has = new Set(rightsOf('reconcile'));
    const wanted = OPTIONAL.flatMap(requestsOf).filter((one) => !has.has(one));
    expect(OPTIONAL.map(({ id }) => id)).toEqual(['cron-job']);
    expect(sorted(rightsOf('cron-jobs'))).toEqual(sorted(wanted));
    expect(sorted(rightsOf('handover'))).toEqual(sorted([...wanted, 'handover batch/cronjobs']));
  });

  test('job-driver adds the permissions for orders and retention', () => {
    const orders = [BACKUP_JOB, RESTORE_JOB];
    const wanted = [
      ...[...orders, BACKUP].flatMap((type) => [right('get', type), right('patch', type, '/status')]),
      ...[...orders, BACKUP].flatMap((type) => [
        right('update', type, '/finalizers'),
        right('patch', type),
        right('delete', type),
      ]),
      ...JOB_DRIVER.creates.map((type) => right('create', type)),
      right('list', POD),
      right('list', SERVICE),
    ].filter((one) => !new Set(rightsOf('reconcile')).has(one));
    // minutehand-reconcile already grants this.
    expect(sorted([...rightsOf('job-driver'), 'get backups.cozystack.io/backupjobs'])).toEqual(
      sorted([...wanted, 'get backups.cozystack.io/backupjobs']),
    );
  });

  test('managed-jobs adds the permissions for pods and Job status', () => {
    const wanted = [
      ...['get', 'list', 'patch', 'delete'].map((verb) => right(verb, POD)),
      ...MANAGED_JOBS.creates.map((type) => right('create', type)),
      right('patch', JOB, '/status'),
      right('update', JOB, '/finalizers'),
    ];
    expect(sorted(rightsOf('managed-jobs'))).toEqual(sorted(wanted));
    // A Job whose time to live is over.
    expect(rightsOf('reconcile')).toContain(right('delete', JOB));
  });

  test('plan has the same rules as reconcile, which a server-side dry run needs', () => {
    expect(role('plan')['rules']).toEqual(role('reconcile')['rules']);
  });
});

describe('the admission policies for accounts', () => {
  /** The `group/resource` of everything that a policy matches. */
  function lookedAt(name: string): readonly string[] {
    const file = policyFiles('admission').find(({ path }) => path === `admission/${name}.yaml`);
    const rules = objects(objectAt(file?.documents[0], 'spec', 'matchConstraints')['resourceRules']);
    expect(rules.map(({ operations }) => operations)).toEqual(
      rules.map(({ apiGroups }) =>
        name === 'reconcile-account' && texts(apiGroups).includes(BACKUP.group)
          ? ['DELETE']
          : ['CREATE', 'UPDATE', 'DELETE'],
      ),
    );
    return sorted(
      rules.flatMap(({ apiGroups, resources }) =>
        texts(apiGroups).flatMap((group) => texts(resources).map((resource) => `${group}/${resource}`)),
      ),
    );
  }

  test('limit every write permission of the plan account and its add-on roles to dry runs', () => {
    const names = ['plan', 'cron-jobs', 'job-driver', 'managed-jobs'];
    const writes = names
      .flatMap(rightsOf)
      .map((one) => one.split(' '))
      // The finalizers subresource exists only as a permission, and has no requests.
      .filter(([verb = '', resource = '']) => WRITES.includes(verb) && !resource.endsWith('/finalizers'))
      .map(([, resource = '']) => resource);
    expect(lookedAt('plan-account')).toEqual(sorted(writes));
  });

  test('cover every type of run that reconcile changes or deletes', () => {
    const runs = [...KINDS.map(({ run }) => run), BACKUP, RESTORE_JOB];
    expect(lookedAt('reconcile-account')).toEqual(
      sorted(runs.map(({ group, plural }) => `${group}/${plural}`)),
    );
  });

  test('match the ServiceAccounts that are named after their roles', () => {
    for (const name of ['plan', 'reconcile']) {
      const file = policyFiles('admission').find(({ path }) => path === `admission/${name}-account.yaml`);
      const account = objectAt(role(name), 'metadata')['name'];
      expect(objects(objectAt(file?.documents[0], 'spec')['matchConditions'])).toEqual([
        {
          name: `${name}-account`,
          expression: `request.userInfo.username.matches('^system:serviceaccount:[^:]+:${account}$')`,
        },
      ]);
    }
  });
});

test('the aggregated role sets no rules, which would conflict with its controller in a second apply', () => {
  expect(role('applications')).toHaveProperty('aggregationRule');
  expect(role('applications')).not.toHaveProperty('rules');
});
