import { describe, expect, test } from 'vitest';
import { misspelledKindDiagnostic } from '#app/session/config/unknown-kind.ts';
import { KINDS } from '#kinds.ts';
import { cronJob, list, policy } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const TYPES = KINDS.flatMap(({ resource, run }) => [resource, run]);
const ETCD = 'etcd-operator.cozystack.io';

/** The suggested fix for this type, or undefined if it gets no diagnostic. */
function fixFor(apiVersion: string, kind: string): string | undefined {
  return misspelledKindDiagnostic({ object: { apiVersion, kind, metadata: { name: 'nightly' } } }, TYPES)
    ?.fix;
}

describe('a misspelled known type', () => {
  test.each([
    ['batch/v1', 'Cronjob', 'use kind: CronJob'],
    ['batch/v1', 'cronjob', 'use kind: CronJob'],
    ['batch/v1', 'CronJobs', 'use kind: CronJob'],
    ['batch/v1', 'CronJbo', 'use kind: CronJob'],
    ['batch/v1', 'cj', 'use kind: CronJob'],
    ['batch/v1', 'Jobs', 'use kind: Job'],
    [`${ETCD}/v1alpha2`, 'EtcdDefragPolicies', 'use kind: EtcdDefragPolicy'],
    [`${ETCD}/v1alpha2`, 'EtcdDefragPolcy', 'use kind: EtcdDefragPolicy'],
    [`${ETCD}/v1alpha2`, 'ETCDDefrag', 'use kind: EtcdDefrag'],
    ['batch/v3', 'CronJob', 'use apiVersion: batch/v1'],
    ['batch/V1', 'CronJob', 'use apiVersion: batch/v1'],
    [`${ETCD}/v1alpha1`, 'EtcdDefragPolicy', `use apiVersion: ${ETCD}/v1alpha2`],
    ['batch/v1beta1', 'Cronjob', 'use apiVersion: batch/v1 and kind: CronJob'],
    ['batchs/v1', 'CronJob', 'use apiVersion: batch/v1'],
    ['Batch/v1', 'CronJob', 'use apiVersion: batch/v1'],
    ['batch.k8s.io/v1', 'CronJob', 'use apiVersion: batch/v1'],
    ['v1', 'CronJob', 'use apiVersion: batch/v1'],
    ['batch', 'CronJob', 'use apiVersion: batch/v1'],
    ['apps/v1', 'Job', 'use apiVersion: batch/v1'],
    ['etcd-operator.cosystack.io/v1alpha2', 'EtcdDefragPolicy', `use apiVersion: ${ETCD}/v1alpha2`],
    ['bacth/v1', 'Cronjob', 'use apiVersion: batch/v1 and kind: CronJob'],
  ])('%s %s gets a suggested fix', (apiVersion, kind, fix) => {
    expect(fixFor(apiVersion, kind)).toBe(fix);
  });
});

describe('a correct or unrelated type', () => {
  const OTHERS: readonly (readonly [apiVersion: string, kind: string])[] = [
    ...TYPES.map(({ group, version, kind }) => [`${group}/${version}`, kind] as const),
    ['upgrade.cattle.io/v1', 'Plan'],
    ['snapscheduler.backube/v1', 'SnapshotSchedule'],
    ['batch.volcano.sh/v1alpha1', 'Job'],
    ['batch.example.com/v1', 'CronJob'],
    ['stable.example.com/v1', 'CronTab'],
    [`${ETCD}/v1alpha2`, 'EtcdCluster'],
    [`${ETCD}/v1alpha2`, 'EtcdBackup'],
    ['v1', 'ConfigMap'],
    ['v1', 'Node'],
    ['v1', 'Pod'],
    ['apps/v1', 'Deployment'],
    ['constructor/v1', '__proto__'],
  ];

  test.each(OTHERS)('%s %s is not reported as misspelled', (apiVersion, kind) => {
    expect(fixFor(apiVersion, kind)).toBeUndefined();
  });
});

describe('a schedule with a misspelled type', () => {
  const manifest = 'apiVersion: batch/v1\nkind: Cronjob\nmetadata: {name: nightly, namespace: harbor}\n';
  const reported = `a.yaml:2:7: error UnknownKind: Cronjob of batch/v1 is not a known type
  2 | kind: Cronjob
    |       ^
  why:    the object is ignored
  fix:    use kind: CronJob
  object: Cronjob harbor/nightly
`;

  test.each([
    ['plan', 0],
    ['next', 0],
    ['reconcile', 0],
    ['validate', 3],
    ['explain', 1],
  ])('is reported as UnknownKind by %s', async (verb, code) => {
    const cwd = await temporaryFolder({ 'a.yaml': manifest });
    const named = verb === 'explain' ? ['cj/nightly'] : [];
    const result = await runMinutehand([verb, ...named, '-f', 'a.yaml'], { cwd });
    expect(result.code).toBe(code);
    expect(verb === 'validate' ? result.stdout : result.stderr).toContain(reported);
  });

  test.each([
    ['a beta API version', { ...cronJob('c'), apiVersion: 'batch/v1beta1' }, 3],
    ['an unknown API version', { ...cronJob('c'), apiVersion: 'batch/v3' }, 3],
    ['a kind in the wrong case', { ...cronJob('c'), kind: 'Cronjob' }, 3],
    ['a misspelled kind', { ...policy('p'), kind: 'EtcdDefragPolcy' }, 3],
    ['a misspelled group', { ...policy('p'), apiVersion: 'etcd-operator.cosystack.io/v1alpha2' }, 3],
    ['a version that an operator may serve', { ...policy('p'), apiVersion: `${ETCD}/v1alpha1` }, 0],
    ['an unrelated kind', { ...policy('p'), kind: 'EtcdCluster' }, 0],
  ])('validate, plan, reconcile and diff exit with the same code for %s', async (_name, misnamed, code) => {
    const cwd = await temporaryFolder({
      'base/a.json': list(cronJob('other')),
      'head/a.json': list(cronJob('other'), misnamed),
    });
    const guarded = ['--fail-on', 'invalid'];
    for (const argv of [
      ['validate', '-f', 'head'],
      ['plan', '-f', 'head', ...guarded],
      ['reconcile', '-f', 'head', '--state', 'state', ...guarded],
      ['diff', '-f', 'head', '--base', 'base', ...guarded],
    ])
      expect({ argv, code: (await runMinutehand(argv, { cwd })).code }).toEqual({ argv, code });
  });

  test.each([
    ['in its kind', { ...cronJob('c'), kind: 'Cronjob' }],
    ['in its group', { ...cronJob('c'), apiVersion: 'batchs/v1' }],
    ['in its version', { ...cronJob('c'), apiVersion: 'batch/v3' }],
  ])('keeps its state under --prune if the mistake is %s', async (_where, misnamed) => {
    const cwd = await temporaryFolder({
      'good/a.json': list(cronJob('c'), policy('p')),
      'bad/a.json': list(misnamed, policy('p')),
    });
    const tick = ['--state', 'state', '--now', '2026-06-10T03:00:10Z'];
    await runMinutehand(['reconcile', '-f', 'good', ...tick], { cwd });
    await runMinutehand(['reconcile', '-f', 'bad', '--prune', ...tick], { cwd });
    const later = await runMinutehand(['reconcile', '-f', 'good', ...tick, '-o', 'json'], { cwd });
    expect(JSON.parse(later.stdout).changeSet.counts).toMatchObject({ schedules: 2, creates: 0 });
  });
});
