/** The first backup to a claim, from a pod without an fsGroup. */
import { expect, test } from 'vitest';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import { checkContextOf } from '#core/change/check-facts.ts';
import { checkOrderChanges } from '#core/change/check-order.ts';
import { orderChanges } from '#core/reconcile/orders.ts';
import {
  backup,
  backupClass,
  backupJob,
  createdObject,
  inputOf,
  strategy,
} from '#test/backups/driver/support/given.ts';
import { shippedStrategy } from '#tools/gen/strategies.ts';

const applicationRef = { apiGroup: 'apps', kind: 'Deployment', name: 'wiki' };
const CLAIM_CREATED = '2026-11-20T00:00:00Z';
const FILES = { format: 'files', image: 'node:26', claim: 'backups' };

function plan({ parameters = FILES, securityContext = { runAsUser: 1000 }, objects = [], status = {} } = {}) {
  const pod = {
    securityContext,
    containers: [{ name: 'wiki', volumeMounts: [{ name: 'data', mountPath: '/data' }] }],
    volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }],
  };
  const metadata = { name: 'wiki', namespace: 'shop', uid: 'uid' };
  const object = { apiVersion: 'apps/v1', kind: 'Deployment', metadata, spec: { template: { spec: pod } } };
  const input = inputOf({
    objects: [
      backupJob(status, {
        spec: { applicationRef, planRef: { name: 'nightly' }, backupClassName: 'silver' },
      }),
      backupClass({ application: { apiGroup: 'apps', kind: 'Deployment' }, parameters }),
      { ...strategy(), spec: shippedStrategy('command-volume') },
      ...objects,
    ],
    live: { state: 'found', object },
  });
  const claims = ['data', 'backups'].map((name) => ({
    metadata: { name, creationTimestamp: CLAIM_CREATED },
  }));
  const labelled = ({ type }) => ({
    state: 'read',
    objects: type.kind === 'PersistentVolumeClaim' ? claims : [],
  });
  const works = JOB_DRIVER.works({ ...input, live: { ...input.live, labelled } });
  const work = works.find(({ type }) => type.kind === 'BackupJob');
  const context = checkContextOf({ ...input, kinds: [], drivers: [JOB_DRIVER] });
  expect(
    checkOrderChanges(orderChanges({ driver: JOB_DRIVER, work }, new Set(), input.now), context),
  ).toEqual([]);
  return work;
}

const jobOf = (given = {}) => createdObject(plan(given), 'Job');
const claimsOf = ({ spec }) =>
  spec.template.spec.volumes.flatMap((one) => one.persistentVolumeClaim?.claimName ?? []);
const STARTED = { phase: 'Running', startedAt: '2026-11-29T03:00:05Z' };
const ended = (type: string) => ({ ...jobOf(), status: { conditions: [{ type, status: 'True' }] } });

test('a Job with an fsGroup mounts only the backup claim, and the backup waits for it', () => {
  const job = jobOf();
  expect([job.metadata.name, job.spec.template.spec.securityContext.fsGroup]).toEqual([
    'nightly-1-volume',
    999,
  ]);
  expect(claimsOf(job)).toEqual(['backups']);
  const waiting = plan({ objects: [job], status: STARTED });
  expect(waiting).toMatchObject({
    state: 'waiting',
    detail: 'Job nightly-1-volume makes the claim backups writable',
  });
  expect(waiting.steps.filter(({ verb }) => verb === 'create')).toEqual([]);
});

test.each(['Complete', 'Failed'])(
  'once that Job is %s, the backup joins its group, and still has no fsGroup',
  (type) => {
    const securityContext = { runAsUser: 1000, supplementalGroups: [4] };
    const job = jobOf({ securityContext, objects: [ended(type)], status: STARTED });
    const { fsGroup, supplementalGroups } = job.spec.template.spec.securityContext;
    expect([job.metadata.name, fsGroup, supplementalGroups]).toEqual([
      'nightly-1-backup',
      undefined,
      [4, 999],
    ]);
  },
);

const earlier = (takenAt: string, uri = 'pvc://backups/shop/nightly-0.dump') => ({
  objects: [
    backup(
      { phase: 'Ready', artifact: { uri } },
      { metadata: { name: 'nightly-0' }, spec: { applicationRef, takenAt, planRef: { name: 'nightly' } } },
    ),
  ],
});
const withPods = (securityContext: object) => ({
  parameters: { ...FILES, 'minutehand.dev/job': JSON.stringify({ pod: { securityContext } }) },
});

test.each([
  ['an application with an fsGroup', 'backup', { securityContext: { fsGroup: 1000 } }],
  ['a Backup on this claim', 'backup', earlier('2026-11-28T03:00:00Z')],
  ['a Backup on an earlier claim of that name', 'volume', earlier('2026-11-19T03:00:00Z')],
  ['a Backup in a bucket', 'volume', earlier('2026-11-28T03:00:00Z', 's3://backups/shop/nightly-0.dump')],
  ['a claim that does not exist', 'backup', { parameters: { ...FILES, claim: 'other' } }],
  [
    'the class sqlite',
    'volume',
    { parameters: { ...FILES, format: 'sqlite', dataClaim: 'data', path: 'a.db' } },
  ],
  ['a cluster that assigns the groups', 'backup', withPods({ runAsUser: null, fsGroup: null })],
])('with %s, the first Job is nightly-1-%s', (_, suffix, given) => {
  expect(jobOf(given).metadata.name).toBe(`nightly-1-${suffix}`);
});
