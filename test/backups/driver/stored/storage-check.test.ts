import { expect, test } from 'vitest';
import { CHECKED_BACKUPS_ANNOTATION } from '#backups/driver/resources.ts';
import { groupBackups } from '#backups/driver/stored/backup-groups.ts';
import { decideStorageCheck, pendingStorageChecks } from '#backups/driver/stored/storage-check.ts';
import { controllerReference } from '#core/object/owner.ts';
import { batchJob, inputOf, jobEnd, strategy } from '#test/backups/driver/support/given.ts';
import { AT, Series } from '#test/backups/support/series.ts';
import { mergePatched } from '#test/fakes/api-server/update.ts';

const STRATEGY = {
  ...strategy({ checkTemplate: { spec: { containers: [{ name: 'main', image: 'mover' }] } } }),
  metadata: { name: 'postgres-s3' },
};
const openCheck = (from) => ({ 'storage-check': JSON.stringify({ requestedAt: AT, from, to: AT }) });

function checksOf(series) {
  const input = inputOf({ objects: series.objects, now: series.time });
  const [group] = groupBackups(input);
  return { input, checks: pendingStorageChecks(group, input) };
}

test.each([
  ['a new Backup', [], (s) => s.nights(1)],
  ['three Backups', [3], (s) => s.nights(3)],
  ['201 Backups', [200, 1], (s) => s.nights(201)],
  ['three Backups, of which one has expired', [2], (s) => s.nights(3).annotate({ retention: 'latest=2' })],
  [
    'three Backups, of which one has no artifact',
    [2],
    (s) => s.nights(3).patchNewest('status', { artifact: {} }),
  ],
  ['three Backups in two storages', [2, 1], (s) => s.nights(1, { strategy: 'postgres-volume' }).nights(2)],
  ['three Backups without a Plan', [], (s) => s.nights(3).patch(s.plan, 'metadata', { name: 'other' })],
  [
    'an open check of the days 2 and 3 of 4',
    [2],
    (s) => s.nights(2).nights(1, openCheck('2027-03-02T03:00:00Z')).nights(1),
  ],
])('with %s, the checks cover %j Backups', (_title, sizes, story) => {
  expect(checksOf(story(new Series())).checks.map(({ backups }) => backups.length)).toEqual(sizes);
});

/** The Job of a check and its pod, which reports the first letter of each artifact's state. */
function jobAndPod({ owner, backups, jobName }, { end = 'Complete', artifacts }) {
  const annotations = { [CHECKED_BACKUPS_ANNOTATION]: backups.map(({ key }) => key.name).join() };
  const job = batchJob(jobEnd(end), {
    name: jobName,
    owner: owner.object.metadata.uid,
    metadata: { annotations },
  });
  const terminated = { exitCode: 0, message: JSON.stringify({ artifacts }) };
  const pod = {
    kind: 'Pod',
    metadata: { name: 'check', ownerReferences: [controllerReference(job)] },
    status: { phase: 'Succeeded', containerStatuses: [{ state: { terminated } }] },
  };
  return [job, pod];
}

test.each([
  [{}, ['3 StorageCheckStarted']],
  [{ unreadable: 'Job' }, []],
  [{ unreadable: 'BackupClass' }, []],
  [{ spec: { checkTemplate: null } }, ['3 StorageCheckFailed']],
  [{ artifacts: 'PPP' }, ['3 StorageChecked', '1 StorageChecked']],
  [{ artifacts: 'PPP', unreadable: 'Pod' }, []],
  [{ artifacts: 'PPP', end: 'Suspended' }, []],
  [{ artifacts: 'PPP', end: 'Failed' }, ['3 StorageCheckFailed']],
  [{ artifacts: 'PP' }, ['3 StorageCheckFailed']],
  [{ artifacts: 'PMC' }, ['3 Present', '2 Missing', '1 Changed']],
])('an open check of three days with %j records %j', (given, expected) => {
  const series = new Series()
    .nights(2)
    .nights(1, openCheck('2027-03-01T03:00:00Z'))
    .patchNewest('metadata', { uid: 'newest' });
  const { input, checks } = checksOf(series);
  const objects = [mergePatched(STRATEGY, { spec: given.spec ?? {} })];
  if (given.artifacts) objects.push(...jobAndPod(checks[0], given));
  function labelled({ type }) {
    if (type.kind === given.unreadable) return { state: 'unreadable', reason: '403' };
    return { state: 'read', objects: objects.filter(({ kind }) => kind === type.kind) };
  }
  const { decisions, seen = [] } = decideStorageCheck(checks[0], { ...input, live: { labelled } });
  expect([
    ...decisions.map(([{ metadata }, { reason }]) => `${series.label(metadata.name)} ${reason}`),
    ...seen.map(([{ key }, { state }]) => `${series.label(key.name)} ${state}`),
  ]).toEqual(expected);
});
