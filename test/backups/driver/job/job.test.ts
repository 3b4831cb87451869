import { describe, expect, it } from 'vitest';
import type { Json, JsonObject, KubeObject } from '#core/object/object.ts';
import {
  backupClass,
  backupJob,
  batchJob,
  createdObject,
  DRIVER_GROUP,
  jobCreatedStatus,
  jobEnd,
  PINNED,
  planOrder,
  strategy,
} from '#test/backups/driver/support/given.ts';

function jobFrom(more: JsonObject = {}, order: KubeObject = backupJob()): KubeObject {
  return createdObject(planOrder({ objects: [order, backupClass(), strategy(more)] }), 'Job');
}

describe('the Job of a BackupJob', () => {
  it('has the expected name, labels, annotations, owner and rendered template', () => {
    expect(jobFrom()).toEqual({
      apiVersion: 'batch/v1',
      kind: 'Job',
      metadata: {
        name: 'nightly-1-backup',
        namespace: 'shop',
        labels: {
          [`${DRIVER_GROUP}/mode`]: 'backup',
          [`${DRIVER_GROUP}/backupjob`]: 'nightly-1',
          'velero.io/exclude-from-backup': 'true',
        },
        annotations: {
          'minutehand.dev/owner-uid': 'uid-order',
          'minutehand.dev/pinned-strategy':
            '{"parameters":{"bucket":"silver"},"strategyRef":{"apiGroup":"jobdriver.backups.cozystack.io","kind":"JobBackupStrategy","name":"dump"}}',
        },
        ownerReferences: [
          {
            apiVersion: 'backups.cozystack.io/v1alpha1',
            kind: 'BackupJob',
            name: 'nightly-1',
            uid: 'uid-order',
            controller: true,
            blockOwnerDeletion: true,
          },
        ],
      },
      spec: {
        backoffLimit: 2,
        template: {
          metadata: {
            labels: {
              tier: 'backup',
              'velero.io/exclude-from-backup': 'true',
              [`${DRIVER_GROUP}/mode`]: 'backup',
              [`${DRIVER_GROUP}/backupjob`]: 'nightly-1',
            },
          },
          spec: {
            containers: [
              {
                name: 'mover',
                image: 'registry.example.net/mover:1',
                args: ['--host=sessions', '--bucket=silver'],
              },
            ],
            restartPolicy: 'Never',
          },
        },
      },
    });
  });

  it('takes limits from the strategy', () => {
    const limits = { backoffLimit: 0, activeDeadlineSeconds: 60, ttlSecondsAfterFinished: 600 };
    expect(jobFrom(limits).spec).toMatchObject(limits);
  });

  it('keeps the restart policy of the template, but overrides the driver labels', () => {
    const template = {
      metadata: { labels: { [`${DRIVER_GROUP}/mode`]: 'mine' }, annotations: { a: '{{ BackupJob.Name }}' } },
      spec: {
        restartPolicy: 'OnFailure',
        containers: [{ name: 'c', image: 'i', env: [{ name: '{{ Mode }}' }] }],
      },
    };
    expect(jobFrom({ template }).spec).toMatchObject({
      template: {
        metadata: { labels: { [`${DRIVER_GROUP}/mode`]: 'backup' }, annotations: { a: 'nightly-1' } },
        spec: { restartPolicy: 'OnFailure', containers: [{ env: [{ name: 'backup' }] }] },
      },
    });
  });

  it('does not render keys, numbers or booleans', () => {
    const spec = { containers: [{ name: 'c', image: 'i' }], '{{ Mode }}': 1, hostNetwork: true };
    expect(jobFrom({ template: { spec } }).spec).toMatchObject({ template: { spec } });
  });

  it('is annotated with the slot and the rendered artifact URI', () => {
    const annotations = { 'minutehand.dev/slot': '2026-11-29T03:00:00Z' };
    const order = backupJob({}, { metadata: { annotations } });
    const job = jobFrom({ artifact: { uri: 's3://{{ Parameters.bucket }}/{{ BackupJob.Name }}' } }, order);
    expect(job.metadata.annotations).toMatchObject(annotations);
    expect(JSON.parse(job.metadata.annotations?.['minutehand.dev/pinned-strategy'] ?? '')).toEqual({
      ...PINNED,
      artifact: { uri: 's3://silver/nightly-1' },
    });
  });

  it.each([
    ['spec.artifact.uri', { artifact: { uri: '{{ Nope }}' } }],
    [
      'spec.template.metadata.annotations[a.b/c]',
      { template: { metadata: { annotations: { 'a.b/c': '{{ Nope }}' } }, spec: { containers: [{}] } } },
    ],
    [
      'spec.template.spec.containers[1].env[0].value',
      { template: { spec: { containers: [{}, { env: [{ value: '{{ Nope }}' }] }] } } },
    ],
  ])('is not created if a template fails, and the error names %s', (field, more) => {
    const work = planOrder({ objects: [backupJob(), backupClass(), strategy(more)] });
    expect([work.state, work.detail]).toEqual([
      'failed',
      `JobBackupStrategy dump: ${field}: undefined variable: Nope, line:1, col:4`,
    ]);
  });

  it('is not created if the rendered template exceeds 262,144 characters', () => {
    const value =
      '{% for i in (1..600) %}xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx{% endfor %}';
    const template = { spec: { containers: [{ args: [value, value, value, value, value] }] } };
    expect(planOrder({ objects: [backupJob(), backupClass(), strategy({ template })] }).detail).toBe(
      'JobBackupStrategy dump: spec.template.spec.containers[0].args[4]: more than 262144 characters in one value',
    );
  });

  it('is not created if all templates together exceed the step limit', () => {
    const much = '{% for i in (1..1500) %}{% if Mode == "x" %}{% endif %}{% endfor %}';
    const template = { spec: { containers: [{ args: [much] }] } };
    const start = (containers: Json): string | undefined =>
      planOrder({ objects: [backupJob(), backupClass(), strategy({ template: { spec: { containers } } })] })
        .detail;
    expect(planOrder({ objects: [backupJob(), backupClass(), strategy({ template })] }).state).toBe(
      'started',
    );
    expect(start([{ args: Array.from({ length: 9 }, () => much) }])).toMatch(
      /containers\[0\]\.args\[[1-8]\]: the templates take more than 10000 steps/,
    );
    const artifact = { uri: Array.from({ length: 9 }, () => much).join('') };
    const work = planOrder({ objects: [backupJob(), backupClass(), strategy({ template, artifact })] });
    expect(work.detail).toContain('spec.artifact.uri: the templates take more than 10000 steps');
  });

  it('is not created if the strategy has more than 500 templates', () => {
    const template = { spec: { containers: [{ args: Array.from({ length: 501 }, () => '{{ Mode }}') }] } };
    expect(planOrder({ objects: [backupJob(), backupClass(), strategy({ template })] }).detail).toContain(
      'args[500]: more than 500 templates in one value',
    );
  });
});

describe('the Backup of a completed Job', () => {
  it('records the parameters that the Job used and its completion time', () => {
    const changed = backupClass({ parameters: { bucket: 'gold' } });
    const work = planOrder({
      objects: [backupJob(jobCreatedStatus()), batchJob(jobEnd('Complete')), changed],
    });
    expect(createdObject(work, 'Backup')).toEqual({
      apiVersion: 'backups.cozystack.io/v1alpha1',
      kind: 'Backup',
      metadata: {
        name: 'nightly-1',
        namespace: 'shop',
        labels: {
          'backups.cozystack.io/plan': 'nightly',
          'backups.cozystack.io/application-kind': 'Redis',
          'backups.cozystack.io/application-name': 'sessions',
          [`${DRIVER_GROUP}/backupjob`]: 'nightly-1',
        },
        annotations: { 'minutehand.dev/owner-uid': 'uid-order', 'minutehand.dev/artifact': '{}' },
      },
      spec: {
        applicationRef: { kind: 'Redis', name: 'sessions' },
        planRef: { name: 'nightly' },
        strategyRef: PINNED.strategyRef,
        takenAt: '2026-11-29T03:00:20Z',
        driverMetadata: { [`${DRIVER_GROUP}/parameter/bucket`]: 'silver' },
      },
      status: { phase: 'Ready' },
    });
  });

  it('uses the current time if the Job has no completion time', () => {
    const done = { conditions: [{ type: 'Complete', status: 'True' }] };
    const work = planOrder({ objects: [backupJob(jobCreatedStatus()), batchJob(done)] });
    expect(createdObject(work, 'Backup').spec).toMatchObject({ takenAt: '2026-11-29T03:00:30Z' });
  });
});
