import { describe, expect, it, test } from 'vitest';
import { JOB_DRIVER } from '#backups/driver/index.ts';
import type { OrderState } from '#core/kind/driver.ts';
import { typeId } from '#core/model/observed.ts';
import type { JsonObject, KubeObject } from '#core/object/object.ts';
import {
  backup,
  backupJob,
  batchJob,
  createdObject,
  DRIVER_GROUP,
  type DriverCase,
  extraReadsOf,
  GROUP,
  inputOf,
  jobCreatedStatus,
  jobEnd,
  lastStatus,
  linesOf,
  planOrder,
  restoreJob,
  strategy,
} from '#test/backups/driver/support/given.ts';

const READY = [backup(), strategy()];
const LONGEST = 'n'.repeat(55);
const VELERO = { apiGroup: 'velero.io', kind: 'Velero', name: 'v' };
const GONE = { deletionTimestamp: '2026-11-29T03:00:00Z' };
const CLEANUP = `${GROUP}/cleanup`;
const LATE = '2026-11-29T03:30:01Z';
const START = [
  'status RestoreJob Running JobStarting',
  'create Job back-restore',
  'status RestoreJob Running JobCreated',
];
const NOT_READY = ['status RestoreJob Pending BackupNotReady'];
const FAILED = ['status RestoreJob Failed RestoreFailed'];

function ownJob(status: JsonObject = {}): KubeObject {
  return batchJob(status, { name: 'back-restore', owner: 'uid-restore' });
}

function args(job: KubeObject): unknown {
  const spec = job.spec as { template: { spec: { containers: { args: unknown }[] } } };
  return spec.template.spec.containers[0]?.args;
}

describe('a RestoreJob', () => {
  test.each<[name: string, given: DriverCase, state: OrderState, steps: readonly string[]]>([
    ['starts if the Backup is ready', { objects: [restoreJob(), ...READY] }, 'started', START],
    ['is pending if the Backup is missing', { objects: [restoreJob()] }, 'pending', NOT_READY],
    [
      'is pending if the Backup is pending',
      { objects: [restoreJob(), backup({ phase: 'Pending' })] },
      'pending',
      NOT_READY,
    ],
    [
      'is pending if the Backup is marked for deletion',
      {
        objects: [
          restoreJob(),
          backup(undefined, { metadata: { annotations: { 'minutehand.dev/deleting': LATE } } }),
        ],
      },
      'pending',
      NOT_READY,
    ],
    [
      'is unreadable if Jobs cannot be listed',
      { objects: [restoreJob(), ...READY], unreadable: ['batch/Job'] },
      'unreadable',
      [],
    ],
    [
      'is unreadable if BackupJobs cannot be listed',
      { objects: [restoreJob(), ...READY], unreadable: [`${GROUP}/BackupJob`] },
      'unreadable',
      [],
    ],
    [
      'is only observed in observe mode, if its Backup is missing',
      { objects: [restoreJob()], writer: 'observe' },
      'observed',
      [],
    ],
    [
      'is only observed in observe mode, if its Job was deleted',
      { objects: [restoreJob(jobCreatedStatus('back-restore'))], writer: 'observe' },
      'observed',
      [],
    ],
    [
      'is pending if the Backup has an unknown phase',
      { objects: [restoreJob(), backup({ phase: 'Archived' })] },
      'pending',
      NOT_READY,
    ],
    [
      'is pending if the Backup is in another namespace',
      { objects: [restoreJob(), backup(undefined, { metadata: { namespace: 'books' } })] },
      'pending',
      NOT_READY,
    ],
    ['is pending if the Backup has no phase', { objects: [restoreJob(), backup({})] }, 'pending', NOT_READY],
    [
      'is pending if the Backup is being deleted',
      { objects: [restoreJob(), backup({ phase: 'Ready' }, { metadata: GONE })] },
      'pending',
      NOT_READY,
    ],
    [
      'fails if the Backup is missing for 30 minutes',
      { objects: [restoreJob()], now: LATE },
      'failed',
      FAILED,
    ],
    [
      'fails if the Backup failed',
      { objects: [restoreJob(), backup({ phase: 'Failed' })] },
      'failed',
      FAILED,
    ],
    [
      'is unreadable if Backups cannot be listed',
      { objects: [restoreJob()], unreadable: [`${GROUP}/Backup`] },
      'unreadable',
      [],
    ],
    [
      'is ignored if its failed Backup belongs to another driver',
      { objects: [restoreJob(), backup({ phase: 'Failed' }, { spec: { strategyRef: VELERO } })] },
      'foreign',
      [],
    ],
    [
      'fails if the strategyRef of the Backup has no group',
      { objects: [restoreJob(), backup(undefined, { spec: { strategyRef: { kind: 'X', name: 'x' } } })] },
      'failed',
      FAILED,
    ],
    [
      'fails if the strategy kind is unknown',
      {
        objects: [
          restoreJob(),
          backup(undefined, { spec: { strategyRef: { apiGroup: DRIVER_GROUP, kind: 'X', name: 'x' } } }),
        ],
      },
      'failed',
      FAILED,
    ],
    [
      'waits if the strategy is missing',
      { objects: [restoreJob(), backup()] },
      'waiting',
      ['status RestoreJob Running StrategyNotReady'],
    ],
    [
      'waits if the target is missing',
      { objects: [restoreJob(), ...READY], live: { state: 'missing' } },
      'waiting',
      ['status RestoreJob Running ApplicationNotReady'],
    ],
    [
      'starts with a name of 55 characters',
      { objects: [restoreJob({}, { metadata: { name: LONGEST } }), ...READY] },
      'started',
      START.map((line) => line.replace('back-restore', `${LONGEST}-restore`)),
    ],
    [
      'is invalid if its Job name would exceed 63 characters',
      { objects: [restoreJob({}, { metadata: { name: `${LONGEST}n` } }), ...READY] },
      'invalid',
      [],
    ],
    [
      'gets no writes while its Job runs',
      { objects: [restoreJob(jobCreatedStatus('back-restore')), ownJob()] },
      'running',
      [],
    ],
    [
      'fails if its Job was deleted',
      { objects: [restoreJob(jobCreatedStatus('back-restore')), ...READY] },
      'failed',
      FAILED,
    ],
    [
      'succeeds when its Job completes, even if the Backup is gone',
      { objects: [restoreJob(jobCreatedStatus('back-restore')), ownJob(jobEnd('Complete'))] },
      'succeeded',
      ['status RestoreJob Succeeded RestoreCompleted'],
    ],
    [
      'fails if its Job failed',
      { objects: [restoreJob(jobCreatedStatus('back-restore')), ownJob(jobEnd('Failed'))] },
      'failed',
      FAILED,
    ],
    [
      'gets no writes once it has finished',
      { objects: [restoreJob({ phase: 'Succeeded' })] },
      'finished',
      [],
    ],
    [
      'is invalid with a name of 56 characters',
      { objects: [restoreJob({}, { metadata: { name: 'n'.repeat(56) } }), ...READY] },
      'invalid',
      [],
    ],
    [
      'is invalid without a Backup name',
      { objects: [restoreJob({}, { spec: { backupRef: {} } })] },
      'invalid',
      [],
    ],
    [
      'gets no writes while it is being deleted',
      { objects: [restoreJob({}, { metadata: GONE }), ...READY] },
      'deleting',
      [],
    ],
    [
      'loses only its cleanup finalizer when it is deleted',
      {
        objects: [
          restoreJob({}, { metadata: { ...GONE, finalizers: [CLEANUP, 'example.org/mine'] } }),
          ...READY,
        ],
      },
      'releasing',
      [`release ${CLEANUP}`],
    ],
    [
      'keeps its finalizer on deletion if it belongs to another driver',
      {
        objects: [
          restoreJob({}, { metadata: { ...GONE, finalizers: [CLEANUP] } }),
          backup(undefined, { spec: { strategyRef: VELERO } }),
        ],
      },
      'deleting',
      [],
    ],
  ])('%s', (_name, given, state, steps) => {
    const work = planOrder(given);
    expect([work.state, linesOf(work)]).toEqual([state, steps]);
  });
});

describe('the inputs and result of a restore', () => {
  it('parameters come from the driverMetadata of the Backup', () => {
    const work = planOrder({ objects: [restoreJob(), ...READY] });
    expect(args(createdObject(work, 'Job'))).toEqual(['--host=sessions', '--bucket=silver']);
  });

  it('a succeeded RestoreJob has completedAt, but no backupRef', () => {
    const work = planOrder({
      objects: [restoreJob(jobCreatedStatus('back-restore')), ownJob(jobEnd('Complete'))],
    });
    expect(lastStatus(work)).not.toHaveProperty('backupRef');
    expect(lastStatus(work)).toMatchObject({ completedAt: '2026-11-29T03:00:20Z' });
  });

  it('restoreTemplate takes precedence over template', () => {
    const text = '{{ Backup.Name }} {{ Backup.ApplicationRef.Kind }} {{ RestoreJob.Name }} {{ Mode }}';
    const restoreTemplate = { spec: { containers: [{ name: 'r', image: 'i', args: [text] }] } };
    const work = planOrder({ objects: [restoreJob(), backup(), strategy({ restoreTemplate })] });
    expect(args(createdObject(work, 'Job'))).toEqual(['nightly-1 Redis back restore']);
  });

  it.each([
    ['the application of the Backup', undefined, 'apps.cozystack.io', 'Redis', 'sessions'],
    [
      'the named application, if one is given',
      { kind: 'Redis', name: 'staging' },
      'apps.cozystack.io',
      'Redis',
      'staging',
    ],
    [
      'in the given API group, if there is one',
      { apiGroup: 'x.org', kind: 'Cache', name: 's' },
      'x.org',
      'Cache',
      's',
    ],
  ])('the target is %s', (_name, target, group, kind, name) => {
    const spec = { backupRef: { name: 'nightly-1' }, ...(target ? { targetApplicationRef: target } : {}) };
    const { objects } = extraReadsOf({ objects: [restoreJob({}, { spec }), ...READY] });
    expect(objects[0]).toEqual({ group, kind, namespace: 'shop', name });
  });

  it('a target without a group uses the group of the Backup', () => {
    const taken = backup(undefined, {
      spec: { applicationRef: { apiGroup: 'x.org', kind: 'Cache', name: 'a' } },
    });
    const spec = { backupRef: { name: 'nightly-1' }, targetApplicationRef: { kind: 'Cache', name: 'b' } };
    const { objects } = extraReadsOf({ objects: [restoreJob({}, { spec }), taken, strategy()] });
    expect(objects).toEqual(
      ['b', 'a'].map((name) => ({ group: 'x.org', kind: 'Cache', namespace: 'shop', name })),
    );
  });
});

describe('the finalizers of a Backup', () => {
  const finalizers = [CLEANUP, `${GROUP}/cleanup-velero`, 'example.org/mine'];
  it.each<[name: string, object: KubeObject, state: OrderState, steps: readonly string[]]>([
    [
      'both cleanup finalizers are removed on deletion',
      backup({}, { metadata: { ...GONE, finalizers } }),
      'releasing',
      [`release ${CLEANUP} ${GROUP}/cleanup-velero`],
    ],
    [
      'an unknown finalizer is kept',
      backup({}, { metadata: { ...GONE, finalizers: ['example.org/mine'] } }),
      'deleting',
      [],
    ],
    [
      'they are kept if the Backup belongs to another driver',
      backup({}, { metadata: { ...GONE, finalizers }, spec: { strategyRef: VELERO } }),
      'deleting',
      [],
    ],
    ['they are kept until the Backup is deleted', backup({}, { metadata: { finalizers } }), 'finished', []],
  ])('%s', (_name, object, state, steps) => {
    const [work] = JOB_DRIVER.works(inputOf({ objects: [object] }));
    if (work === undefined) throw new Error('a Backup is not looked at');
    expect([typeId(work.type), work.state, linesOf(work)]).toEqual([`${GROUP}/Backup`, state, steps]);
  });
});

describe('the warning about a RestoreJob created in the future', () => {
  const creationTimestamp = '2026-11-29T04:00:00Z';

  it('is reported while the Backup is missing', () => {
    const work = planOrder({ objects: [restoreJob({}, { metadata: { creationTimestamp } })] });
    expect(work.state).toBe('pending');
    expect(work.findings).toMatchObject([
      { code: 'AnchorInFuture', severity: 'warning', path: ['metadata', 'creationTimestamp'] },
    ]);
  });

  it('is not reported once the Backup exists', () => {
    const objects = [restoreJob({}, { metadata: { creationTimestamp } }), ...READY];
    expect(planOrder({ objects }).findings).toEqual([]);
  });
});

test.each([
  ['a running backup of its target', 'pending', {}],
  ['a running backup of another application', 'started', { name: 'carts' }],
  ['a running backup of another kind', 'started', { kind: 'Postgres' }],
  ['a running backup of another group', 'started', { apiGroup: 'example.org' }],
  ['a running backup in another namespace', 'started', { metadata: { namespace: 'books' } }],
  ['a terminating backup of its target', 'pending', { metadata: GONE }],
  ['a running backup of its source, but not of its target', 'started', { into: 'carts' }],
  ['a running backup of its target, but not of its source', 'pending', { into: 'carts', name: 'carts' }],
  ['a backup whose Job is complete', 'started', { job: jobEnd('Complete') }],
  ['a backup whose Job has failed', 'started', { job: jobEnd('Failed') }],
  [
    'a running backup that the restore command has allowed',
    'started',
    { annotations: { 'minutehand.dev/manual': 'true' } },
  ],
])(
  'beside %s, a RestoreJob is %s',
  (_title, state, { job = {}, annotations = {}, metadata = {}, into = undefined, ...reference }) => {
    const spec = {
      applicationRef: { kind: 'Redis', name: 'sessions', ...reference },
      backupClassName: 'silver',
    };
    const target = into && { targetApplicationRef: { kind: 'Redis', name: into } };
    const objects = [
      restoreJob({}, { metadata: { annotations }, spec: { backupRef: { name: 'nightly-1' }, ...target } }),
      ...READY,
      backupJob(jobCreatedStatus(), { spec, metadata }),
      batchJob(job, { metadata }),
    ];
    const plans = JOB_DRIVER.works(inputOf({ objects }));
    expect(plans.find(({ type }) => type.kind === 'RestoreJob').state).toBe(state);
  },
);
