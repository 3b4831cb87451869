import { describe, expect, test } from 'vitest';
import { reportedOutcome } from '#backups/driver/restore/restore-attempts.ts';
import { restoreOutcomeOf } from '#backups/restore/restore-outcome.ts';
import { keyOf } from '#core/object/key.ts';
import { controllerReference } from '#core/object/owner.ts';
import { formatInstant, instant } from '#core/time/instant.ts';
import { batchJob, jobEnd } from '#test/backups/driver/support/given.ts';
import { READ_MODES, statusField } from '#test/backups/driver/support/site.ts';
import { modeOf, SHIPPED, StorageCluster } from '#test/backups/driver/support/storage-site.ts';

const ended = (exitCode: number, message: string, name = 'restore') => ({
  phase: exitCode === 0 ? 'Succeeded' : 'Failed',
  [name === 'restore' ? 'containerStatuses' : 'initContainerStatuses']: [
    { name, state: { terminated: { exitCode, message } } },
  ],
});
const ATTEMPTS = {
  refused: ended(1, 'No room.\ndestination: shop\noutcome: unchanged\n'),
  'put back': ended(143, 'outcome: unchanged\nCancelled.'),
  'killed while loading': ended(137, 'The first table was not changed.\noutcome: partly-changed'),
  'killed after the load': ended(137, 'Interrupted.\noutcome: restored'),
  'killed without a message': ended(137, ''),
  'killed while downloading': ended(137, '', 'download'),
  'refused by 0.5.0': ended(1, 'The target was not changed.'),
  'failed in 0.5.0': ended(1, 'The restore is half done.'),
  complete: ended(0, 'outcome: restored'),
  deleted: undefined,
};

const IN_GRACE = { deletionTimestamp: '2026-01-01T01:30:00Z' };
const OTHER_TARGET = { annotations: { 'jobdriver.backups.cozystack.io/target': 'Redis/other' } };

test.each([
  [['unchanged', 'unchanged'], 'Failed', 'unchanged'],
  [['unchanged', 'restored'], 'Failed', 'partly-changed'],
  [['unchanged', 'restored'], 'Complete', 'restored'],
])('containers that report %j in a %s Job give the outcome %s', (codes, end, expected) => {
  const job = batchJob(jobEnd(end));
  const containerStatuses = codes.flatMap((code) => ended(1, `outcome: ${code}`).containerStatuses);
  const pod = { metadata: { ownerReferences: [controllerReference(job)] }, status: { containerStatuses } };
  expect(reportedOutcome([pod], job)).toBe(expected);
});

describe.each(READ_MODES)('in the read mode %s', (reading) => {
  /** A cluster with one Backup, whose restore has a Job. */
  async function restoring(strategy = {}, parameters = {}) {
    const site = new StorageCluster({}, { ...SHIPPED, scripts: {}, ...strategy }).reads(reading);
    site.setParameters({ claim: 'backups', ...parameters });
    await site.backUp();
    site.restore('back');
    await site.tick();
    const job = site.all('Job').find((one) => modeOf(one) === 'restore');
    const addPod = (name: string, status: object, more = {}) => {
      const { metadata } = job.spec.template;
      const labels = { ...metadata.labels, 'batch.kubernetes.io/job-name': job.metadata.name };
      const ownerReferences = [controllerReference(job)];
      site.put({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { ...metadata, name, namespace: 'shop', labels, ownerReferences, ...more },
        status,
      });
    };
    const setStatus = (status: object) => site.store.edit(keyOf(job), (old) => ({ ...old, status }));
    return { site, job, addPod, setStatus };
  }

  test.each([
    [['complete'], 'restored'],
    [['killed while loading', 'complete'], 'restored'],
    [['killed after the load', 'refused'], 'restored'],
    [['refused'], 'unchanged'],
    [['killed while downloading', 'put back', 'refused'], 'unchanged'],
    [['refused by 0.5.0'], 'unchanged'],
    [['killed while loading', 'refused'], 'partly-changed'],
    [['killed after the load', 'killed while loading'], 'partly-changed'],
    [['killed without a message', 'refused'], 'partly-changed'],
    [['deleted', 'refused'], 'partly-changed'],
    [['failed in 0.5.0'], 'partly-changed'],
  ])('the attempts %j give the outcome %s, which the message leaves out', async (attempts, outcome) => {
    const { site, addPod, setStatus } = await restoring();
    expect(restoreOutcomeOf(site.first('RestoreJob'))).toBeUndefined();
    for (const [index, name] of attempts.entries())
      if (ATTEMPTS[name]) addPod(`pod-${index}`, ATTEMPTS[name]);
    const type = attempts.includes('complete') ? 'Complete' : 'Failed';
    setStatus({
      failed: attempts.filter((one) => one !== 'complete').length,
      conditions: [{ type, status: 'True' }],
    });
    await site.tick();
    const restore = site.first('RestoreJob');
    expect(restoreOutcomeOf(restore)).toBe(outcome);
    const message = statusField(restore, 'conditions', 0, 'message');
    expect(message).not.toMatch(
      outcome === 'partly-changed' ? /outcome:/ : /outcome:|destination:|may have been changed/,
    );
  });

  test('a restore that has waited in vain for its application is unchanged', async () => {
    const site = await new StorageCluster().reads(reading).backUp();
    site.store.remove(keyOf(site.first('Redis')));
    site.restore('back');
    await site.tick();
    await site.hours(1);
    expect(restoreOutcomeOf(site.first('RestoreJob'))).toBe('unchanged');
  });

  test.each([
    [{}, {}, 14400, undefined],
    [{ activeDeadlineSeconds: 600 }, {}, 600, 600],
    [{}, { 'minutehand.dev/job': '{"activeDeadlineSeconds":14400}' }, 14400, 14400],
  ])(
    'with %j in the strategy and %j in the class, the deadlines of a backup and a restore are %s and %s',
    async (strategy, parameters, ofBackup, ofRestore) => {
      const { site, job } = await restoring(strategy, parameters);
      expect(site.all('Job').find((one) => modeOf(one) === 'backup').spec.activeDeadlineSeconds).toBe(
        ofBackup,
      );
      expect(job.spec.activeDeadlineSeconds).toBe(ofRestore);
      expect(job.spec.template.spec.terminationGracePeriodSeconds).toBe(3600);
    },
  );

  test.each([
    [{ waiting: { reason: 'ImagePullBackOff' } }, 10, false],
    [{ waiting: { reason: 'ImagePullBackOff' } }, 20, true],
    [{ running: {} }, 20, false],
  ])(
    'a restore whose download is %j for %i minutes makes its Plan report PodCannotStart: %s',
    async (state, minutes, isReported) => {
      const { site, addPod, setStatus } = await restoring();
      addPod('pod', { phase: 'Pending', initContainerStatuses: [{ name: 'download', state }] });
      setStatus({ active: 1, startTime: formatInstant(site.now) });
      site.now = instant(site.now + minutes * 60);
      await site.tick();
      expect((await site.health()).reason === 'PodCannotStart').toBe(isReported);
    },
  );

  test.each([
    ['Running', IN_GRACE, 'RestoreInProgress'],
    ['Running', {}, 'RestoreInProgress'],
    ['Running', { ...IN_GRACE, annotations: {} }, 'RestoreInProgress'],
    ['Running', { ...IN_GRACE, ...OTHER_TARGET }, 'JobCreated'],
    ['Running', { deletionTimestamp: '2026-01-01T00:30:00Z' }, 'JobCreated'],
    [
      'Running',
      { annotations: { 'jobdriver.backups.cozystack.io/target': 'Postgres/sessions' } },
      'JobCreated',
    ],
    ['Succeeded', IN_GRACE, 'JobCreated'],
    ['Pending', IN_GRACE, 'JobCreated'],
    ['Failed', IN_GRACE, 'JobCreated'],
  ])(
    'beside the %s pod of a deleted RestoreJob with %j, a new backup or restore gets %s',
    async (phase, metadata, reason) => {
      for (const kind of ['BackupJob', 'RestoreJob']) {
        const { site, job, addPod } = await restoring();
        for (const object of [job, site.first('RestoreJob')]) site.store.remove(keyOf(object));
        addPod('pod', { phase }, metadata);
        if (kind === 'BackupJob') site.requestBackup();
        else site.restore('again');
        await site.tick();
        expect(statusField(site.all(kind).at(-1), 'conditions', 0, 'reason')).toBe(reason);
      }
    },
  );
});
