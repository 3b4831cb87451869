import { describe, expect, test } from 'vitest';
import { extraJobOf, supportsExtraTicks } from '#app/health/extra-ticks/extra-job.ts';
import { shardIndex } from '#core/reconcile/shard.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { installation } from '#test/support/installation.ts';
import { cronJob, job } from '#test/support/manifests.ts';
import { runOnFakeCluster } from '#test/support/run-on-fake-cluster.ts';

const MANAGE = { jobDriver: 'manage', managedJobs: 'manage' };
const EXTRA = { 'app.kubernetes.io/component': 'extra-tick' };

function installed(config: object = MANAGE, options = {}) {
  return installation(config, options).slice(0, 2);
}

function extraJob(name: string, end?: string) {
  const made = job(name, undefined, end ? { conditions: [{ type: end, status: 'True' }] } : {});
  return { ...made, metadata: { ...made.metadata, namespace: 'minutehand', labels: EXTRA } };
}

const BACKUP = {
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind: 'Backup',
  metadata: { namespace: 'shop', name: 'earlier' },
  spec: {
    applicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'db' },
    strategyRef: DUMP_CLASS[1].spec.strategies[0].strategyRef,
    takenAt: '2027-01-12T03:00:00Z',
  },
  status: { phase: 'Ready' },
};
const PLAN = [...DUMP_CLASS, ...plannedDatabase('shop', '0 3 * * *')];

async function wait(objects: object[], line = 'run plan/db -n shop --wait 1s') {
  const { jobs, writes, stderr, code } = await runOnFakeCluster(line, objects);
  return { ticks: jobs.filter((name) => name.includes('-extra-')), writes, stderr, code };
}

describe('a command that waits for a new BackupJob', () => {
  test('starts one extra tick, names it, and writes nothing else', async () => {
    const { writes, stderr } = await wait([...PLAN, ...installed()]);
    expect(stderr).toContain('waiting for an extra tick, Job minutehand/minutehand-extra-1');
    expect(writes.map(({ method, path }) => `${method} ${path.replace(/.*namespaces/, '')}`)).toEqual([
      'POST /shop/backupjobs',
      'POST /minutehand/jobs',
    ]);
  });

  const [strategy, dump] = DUMP_CLASS;
  const velero = JSON.parse(JSON.stringify(dump).replace('"jobdriver.backups', '"strategy.backups'));
  test.each([
    ['suspended ticks', [...PLAN, ...installed(MANAGE, { suspend: true })]],
    ['dry runs', [...PLAN, ...installed(MANAGE, { args: ['--dry-run=server'] })]],
    ["another controller's class", [strategy, velero, ...PLAN.slice(2), ...installed()]],
  ])('starts none with %s', async (_name, objects) => {
    const { ticks, writes } = await wait(objects);
    expect([ticks, writes.length]).toEqual([[], 1]);
  });

  test('starts none without --wait', async () => {
    expect(await wait([...PLAN, ...installed()], 'run plan/db -n shop')).toMatchObject({
      code: 0,
      ticks: [],
    });
  });

  test("waits for another user's extra tick", async () => {
    const { ticks, stderr } = await wait([...PLAN, ...installed(), extraJob('minutehand-extra-7')]);
    expect(ticks).toEqual(['minutehand-extra-7']);
    expect(stderr).toContain('Job minutehand/minutehand-extra-7');
  });

  test('replaces the Jobs of successful extra ticks, and keeps a failed one', async () => {
    const earlier = [extraJob('minutehand-extra-9', 'Failed'), extraJob('minutehand-extra-10', 'Complete')];
    const { ticks } = await wait([...PLAN, ...installed(), ...earlier]);
    expect(ticks.sort()).toEqual(['minutehand-extra-11', 'minutehand-extra-9']);
  });

  test('chooses the CronJob of its shard', async () => {
    const shards = [0, 1, 2].map((index) => {
      const [, ticks] = installed(MANAGE, { args: ['--shard', `${index}/3`] });
      return { ...ticks, metadata: { ...ticks.metadata, name: `shard-${index}` } };
    });
    const { ticks } = await wait([...PLAN, installed()[0], ...shards]);
    const index = shardIndex({ metadata: { namespace: 'shop', name: 'db' } }, 3);
    expect(ticks).toEqual([`shard-${index}-extra-1`]);
  });
});

test.each([
  ['the usual installation', installed(), 1],
  ['a driver that only observes', installed({ jobDriver: 'observe' }), 0],
  ['ticks for another namespace', installed({ ...MANAGE, namespaces: ['wiki'] }), 0],
  ['ticks for other labels', installed({ ...MANAGE, selector: 'team=a' }), 0],
  ["a tenant's imitation of an installation", installed(MANAGE, { namespace: 'shop' }), 0],
])(
  'verify with %s requests the test, and starts an extra tick only if that would run it',
  async (_name, objects, count) => {
    const backup = { ...BACKUP, spec: { ...BACKUP.spec, planRef: { name: 'db' } } };
    const { ticks, writes } = await wait(
      [...PLAN, backup, ...objects],
      'verify backup/earlier -n shop --wait 1s',
    );
    expect([ticks.length, writes.length]).toEqual([count, count + 1]);
  },
);

test('run of a CronJob starts no extra tick for a Job that Kubernetes runs', async () => {
  const { jobs } = await runOnFakeCluster('run cronjob/report --wait 1s', [
    cronJob('report'),
    ...installed(),
  ]);
  expect(jobs).toEqual([expect.stringMatching(/^report-/)]);
});

describe('the Job of an extra tick', () => {
  function ticksWith(container: object, jobTemplate: object = {}) {
    const [, ticks] = installed();
    Object.assign(ticks.spec.jobTemplate.spec.template.spec.containers[0], container);
    Object.assign(ticks.spec.jobTemplate, jobTemplate);
    return ticks;
  }

  test.each([
    [{ image: 'minutehand:latest' }, true],
    [{ image: 'node:26', command: ['node', '--eval', '', 'minutehand'] }, true],
    [{ command: ['sh', '-c', 'minutehand reconcile'] }, false],
  ])('is possible with %j: %s', (container, isPossible) => {
    expect(supportsExtraTicks(ticksWith(container))).toBe(isPossible);
  });

  test('keeps the labels of the template except those of GitOps controllers, and always expires', () => {
    const labels = {
      team: 'a',
      'app.kubernetes.io/instance': 'minutehand',
      'kustomize.toolkit.fluxcd.io/name': 'apps',
    };
    const annotations = { note: 'a', 'argocd.argoproj.io/tracking-id': 'minutehand' };
    const { metadata, spec } = extraJobOf(ticksWith({}, { metadata: { labels, annotations } }), []);
    expect([metadata.labels, metadata.annotations]).toEqual([{ team: 'a', ...EXTRA }, { note: 'a' }]);
    expect(spec).toMatchObject({ activeDeadlineSeconds: 110, ttlSecondsAfterFinished: 600 });
  });
});
