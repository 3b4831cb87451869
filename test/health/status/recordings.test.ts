import { globSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';

interface Recording {
  readonly id: string;
  readonly now: string;
  readonly truth?: string;
  readonly objects: readonly object[];
}

const RECORDINGS = globSync('test/fixtures/recordings/*.jsonl').flatMap((file) =>
  readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .map((line): Recording => {
      const { name, ...rest } = JSON.parse(line);
      return { id: `${basename(file, '.jsonl')}/${name}`, ...rest };
    }),
);

async function run(command: string, id: string) {
  const { objects = [], now = '' } = RECORDINGS.find((one) => one.id === id) ?? {};
  return (await runOnObjects([command], objects, { now })).json;
}

const containing = (text: string) => expect.stringContaining(text);
const retrying = (cause: string) => ({ reason: 'RunNotReady', cause: containing(cause) });

/** The results that differ from the truth. */
const EXCEPTIONS: Readonly<Record<string, object>> = {
  'cronjob/failure-policy-ignores-forever': retrying('login refused'),
  'volsync/evicted': retrying('Evicted'),
  'volsync/mover-fails-after-success': retrying('exited with 1'),
  'volsync/out-of-memory': retrying('OOMKilled'),
  // A file without any Backup may be an export of only the Schedule.
  'velero/backups-deleted-from-bucket': { reason: 'NoOutcome' },
  // The first run after a pause has not ended yet.
  'velero/resumed-with-catch-up': { reason: 'NoOutcome' },
};

test.each(RECORDINGS.flatMap(({ id, truth }) => (truth ? [[id, truth] as const] : [])))(
  'status of the recording %s is consistent with the truth %s',
  async (id, truth) => {
    const expected = EXCEPTIONS[id] ?? (truth === 'no-run-yet' ? { reason: 'NoOutcome' } : { health: truth });
    expect((await run('status', id)).schedules).toMatchObject([expected]);
  },
);

test.each<[string, string, object]>([
  ['argo-ttl-hides-failures', 'failing', { cause: containing('exit code 1') }],
  ['cnpg-impossible-date-suspended', 'invalid', { message: 'no date matches the schedule' }],
  ['cronjob-gated-pod-unknown', 'stuck', { cause: containing('SchedulingGated') }],
  ['cronjob-zero-completions-healthy', 'invalid', { message: containing('completions is 0') }],
  ['k8up-backups-without-job', 'stuck', { message: containing('without a pod') }],
  ['k8up-check-hides-no-backup', 'unknown', { lastSuccess: null }],
  ['k8up-deadline-cause-missing', 'failing', { cause: containing('DeadlineExceeded') }],
  ['k8up-never-started-not-overdue', 'overdue', { reason: 'SlotNotStarted' }],
  ['velero-cause-masked-by-name', 'failing', { cause: containing('FailedValidation') }],
  ['velero-location-cause-missing', 'failing', { cause: containing('InvalidAccessKeyId') }],
  ['velero-location-unavailable-healthy', 'failing', { reason: 'StorageCheckFailed' }],
  ['volsync-long-name-pod-missed', 'stuck', { cause: containing('ImagePullBackOff') }],
  ['volsync-manual-trigger-silent', 'suspended', { message: containing('spec.trigger.manual') }],
  ['volsync-resume-false-stuck', 'healthy', {}],
  ['volsync-snapshot-never-ready', 'stuck', { cause: containing('volsync-data-src: Failed to create') }],
])('status of %s is %s', async (name, health, more) => {
  expect((await run('status', `regressions/${name}`)).schedules).toMatchObject([{ health, ...more }]);
});

test.each([
  ['k8up-bad-restic-args-protected', 'uploads', 'k8up.io/backup-restic-args'],
  ['velero-skipped-volume-protected', 'data', 'no running container'],
])('coverage of %s reports the claim %s as unprotected and mentions %s', async (id, name, text) => {
  expect((await run('coverage', `regressions/${id}`)).data).toContainEqual(
    expect.objectContaining({ name, coverage: 'unprotected', message: containing(text) }),
  );
});

test('coverage leaves out the cache claim that VolSync created', async () => {
  const { data } = await run('coverage', 'regressions/volsync-cache-claim-unprotected');
  expect(data).not.toContainEqual(expect.objectContaining({ name: 'volsync-src-data-cache' }));
});

test.each([
  ['kopiur/after-hook-fails', 'no pod matches the hook'],
  ['kopiur/claim-deleted', 'is being deleted'],
  ['kopiur/handover-then-fails', 'invalid repository password'],
  ['kopiur/no-snapshot-class', 'NoVolumeSnapshotClass'],
  ['kopiur/one-policy-fails', 'permission denied'],
  ['kopiur/out-of-memory', 'MoverJobFailed'],
  ['kopiur/out-of-memory', 'OOMKilled'],
  ['kopiur/policy-deleted', 'missing dependency: SnapshotPolicy'],
  ['kopiur/quota', 'exceeded quota'],
  ['kopiur/repository-fails', 'invalid repository password'],
  ['kopiur/root-mover', 'PrivilegedMoverNotPermitted'],
  ['kopiur/secret-deleted', 'Secret `repo` does not exist'],
  ['k8up/evicted', 'Evicted'],
  ['k8up/mount-fails', 'FailedMount'],
  ['k8up/prune-blocks', 'ImagePullBackOff'],
  ['volsync/attach-fails', 'Multi-Attach'],
  ['volsync/claim-quota', 'exceeded quota'],
  ['volsync/copy-trigger', 'copy-trigger'],
])('status of the recording %s has the cause %s', async (id, cause) => {
  expect((await run('status', id)).schedules).toMatchObject([{ cause: containing(cause) }]);
});

test('a successful Kopiur Snapshot that skipped files gives a warning', async () => {
  const { objects = [], now = '' } = RECORDINGS.find(({ id }) => id === 'kopiur/good') ?? {};
  const incomplete = JSON.parse(JSON.stringify(objects).replaceAll('"stats":{', '"stats":{"filesFailed":3,'));
  expect((await runOnObjects(['status'], incomplete, { now })).json.schedules).toMatchObject([
    { reason: 'BackupWarning', cause: containing('filesFailed: 3') },
  ]);
});
