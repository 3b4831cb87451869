import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { diffJsonSchema } from '#review/diff/documents/diff-schema.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import {
  annotated,
  backupBy,
  claim,
  cronJob,
  database,
  deployment,
  k8up,
  kopiur,
  longhorn,
  maxGap,
  mounting,
  mountingJob,
  operator,
  release,
  scheduledBackup,
  secret,
  statefulSet,
  velero,
  volsync,
} from './objects.ts';
import { diffObjects } from './run.ts';

const now = '2026-11-29T12:00:00Z';
const GUARD = ['diff', '--fail-on', 'unprotected'];
const matchesSchema = new Ajv2020({ validateFormats: false }).compile(diffJsonSchema());
const BACKED_UP = [claim(), volsync()];
const LIMITED = claim(maxGap('26h'));
const DUMPED = claim(backupBy('cronjob/dump'));
const WEEKLY = volsync({}, '0 3 * * 0');
const REPLICA = volsync({ sourcePVC: 'data-db-0' });
const SECOND = [volsync({ restic: { repository: 's' } }, '0 4 * * *', 'second')];
const MOVED = [...BACKED_UP, claim({ name: 'next' })];
const ON_NEXT = deployment({}, mounting('next'));
const chartOn = (existingClaim: string) => release({ persistence: { existingClaim } });
const COPYING = velero({ defaultVolumesToFsBackup: true });
/** The StorageClass is not in the manifests, so the backup is only probable. */
const PROBABLE = [claim(), deployment(), COPYING];
const OPTED_OUT = deployment(annotated({ 'backup.velero.io/backup-volumes-excludes': 'files' }));
const k8upChart = (skipWithoutAnnotation?: boolean) => [
  claim(),
  k8up(),
  release({ k8up: { skipWithoutAnnotation } }, { name: 'k8up' }),
];
const ON_LONGHORN = claim({}, { storageClassName: 'longhorn' });

test.each<[string, readonly object[], readonly object[], string | undefined]>([
  ['the backup is removed', BACKED_UP, [claim()], 'lost'],
  ['the backup is paused', BACKED_UP, [claim(), volsync({ paused: true })], 'lost'],
  ['the source is misspelled', BACKED_UP, [claim(), volsync({ sourcePVC: 'date' })], 'lost'],
  ['only an uncertain backup is left', [...BACKED_UP, velero()], [claim(), velero()], 'lost'],
  ['an uncertain backup is removed', [claim(), velero()], [claim()], 'lost'],
  ['a policy is suspended', [claim(), ...kopiur()], [claim(), ...kopiur({ suspend: true })], 'lost'],
  ['a dump is removed', [DUMPED, cronJob()], [DUMPED], 'lost'],
  [
    'a database loses its object store',
    [database(), scheduledBackup()],
    [database({}), scheduledBackup()],
    'lost',
  ],
  ['a new replica has no backup', [statefulSet(1), REPLICA], [statefulSet(2), REPLICA], 'lost'],
  ['the gap grows over the limit', [LIMITED, volsync()], [LIMITED, WEEKLY], 'gap'],
  ['a limit is added below the gap', [claim(), WEEKLY], [LIMITED, WEEKLY], 'gap'],
  ['the gap grows further', [LIMITED, WEEKLY], [LIMITED, volsync({}, '@monthly')], 'gap'],
  ['unprotected data is added', [cronJob()], [cronJob(), claim()], 'new'],
  ['an exemption is removed', [claim(backupBy('exempt'))], [claim()], 'new'],
  ['data is added with a backup', [cronJob()], BACKED_UP, undefined],
  ['the gap shrinks', [LIMITED, volsync({}, '@monthly')], [LIMITED, WEEKLY], undefined],
  ['the gap grows without a limit', BACKED_UP, [claim(), WEEKLY], 'longer'],
  ['the gap grows a little', BACKED_UP, [claim(), volsync({}, 'CRON_TZ=Europe/Berlin 0 3 * * *')], undefined],
  ['a limit becomes invalid', [LIMITED, volsync()], [claim(maxGap('1 day')), WEEKLY], 'invalid'],
  [
    'a limit stays invalid',
    [claim(maxGap('1')), volsync()],
    [claim(maxGap('1')), volsync({}, '0 4 * * *')],
    undefined,
  ],
  ['a claim is deleted without its backup', BACKED_UP, [volsync()], 'source'],
  [
    'a database is deleted without its backup',
    [database(), scheduledBackup()],
    [scheduledBackup()],
    'source',
  ],
  ['a source was already missing', [volsync()], [WEEKLY], undefined],
  ['a claim is renamed and its backup removed', BACKED_UP, [claim({ name: 'data-v2' })], 'lost'],
  ['a claim is replaced by an unrelated claim', BACKED_UP, [claim({ name: 'other' })], 'new'],
  [
    'a claim is renamed with its source',
    BACKED_UP,
    [claim({ name: 'new' }), volsync({ sourcePVC: 'new' })],
    undefined,
  ],
  [
    'a claim moves into a chart',
    BACKED_UP,
    [volsync(), release({ persistence: { size: '1Gi' } }, { name: 'data' })],
    undefined,
  ],
  ['a dump mounts a missing claim', [DUMPED, mountingJob()], [DUMPED, mountingJob('dta')], 'lost'],
  ['the operator is removed', [...BACKED_UP, operator('volsync', {})], BACKED_UP, 'lost'],
  [
    'the operator is removed and the backup renamed',
    [...BACKED_UP, operator('volsync', {})],
    [claim(), volsync({}, '0 3 * * *', 'renamed')],
    'lost',
  ],
  [
    'a new backup lacks its Secret, unlike the others',
    [...BACKED_UP, secret('r')],
    [...BACKED_UP, secret('r'), ...SECOND],
    'broken',
  ],
  [
    'a new backup has its Secret',
    [...BACKED_UP, secret('r')],
    [...BACKED_UP, secret('r'), ...SECOND, secret('s')],
    undefined,
  ],
  ['no backup has its Secret in the manifests', BACKED_UP, [...BACKED_UP, ...SECOND], undefined],
  ['another operator is removed', [...BACKED_UP, operator('velero', {})], BACKED_UP, undefined],
  ['an app moves to a new claim', [...BACKED_UP, deployment()], [...MOVED, ON_NEXT], 'lost'],
  ['an app moves to an existing claim', [...MOVED, deployment()], [...MOVED, ON_NEXT], 'lost'],
  ['a chart moves to a new claim', [...BACKED_UP, chartOn('data')], [...MOVED, chartOn('next')], 'lost'],
  [
    'an app moves to a claim with a backup',
    [...BACKED_UP, deployment()],
    [...MOVED, ON_NEXT, volsync({ sourcePVC: 'next' }, '@daily', 'next')],
    undefined,
  ],
  [
    'an app moves to an exempt claim',
    [...BACKED_UP, deployment()],
    [...BACKED_UP, ON_NEXT, claim({ name: 'next', ...backupBy('exempt') })],
    undefined,
  ],
  ['a probable file backup is turned off', PROBABLE, [claim(), deployment(), velero()], 'lost'],
  ['a pod opts out of a probable file backup', PROBABLE, [claim(), OPTED_OUT, COPYING], 'lost'],
  [
    'the pod of a probable file backup is scaled to zero',
    PROBABLE,
    [claim(), deployment({}, mounting(), 0), COPYING],
    'lost',
  ],
  [
    "the file backup of a chart's pod is turned off",
    [claim(), chartOn('data'), COPYING],
    [claim(), chartOn('data'), velero()],
    'lost',
  ],
  [
    'moved snapshots replace a probable file backup',
    PROBABLE,
    [claim(), deployment(), velero({ snapshotMoveData: true })],
    undefined,
  ],
  [
    'a probable Longhorn backup leaves the default group',
    [ON_LONGHORN, longhorn()],
    [ON_LONGHORN, longhorn({ groups: [] })],
    'lost',
  ],
  ["K8up's chart turns to opt-in", k8upChart(false), k8upChart(true), 'lost'],
  ["K8up's chart drops a value that is the default", k8upChart(false), k8upChart(), undefined],
  ['another tool takes over', BACKED_UP, [claim(), ...kopiur()], undefined],
  ['the app is removed', [...BACKED_UP, cronJob()], [cronJob()], undefined],
  ['the claim becomes exempt', BACKED_UP, [claim(backupBy('exempt'))], undefined],
  ['the claim was already unprotected', [claim(), volsync({ paused: true })], [claim()], undefined],
])('diff --fail-on unprotected gives the expected coverage change when %s', async (_, base, head, change) => {
  const { code, json } = await diffObjects(base, head);
  expect(json.coverage).toEqual(change && [expect.objectContaining({ change })]);
  expect(code).toBe([undefined, 'new', 'longer'].includes(change) ? 0 : 3);
  matchesSchema(json);
  expect(matchesSchema.errors).toBeNull();
});

test('--acknowledge unprotected lets diff pass when a claim loses its backup', async () => {
  const { code, stderr } = await runOnObjects(
    [...GUARD, '--acknowledge', 'unprotected=shop/data'],
    [claim()],
    { now, base: BACKED_UP },
  );
  expect([code, stderr]).toEqual([0, '']);
});

test.each([
  ['text', /unprotected {2}PVC shop\/data.*\n +it loses its last backup: no backup selects it/],
  [
    'markdown',
    /## Check failed: .*1 volume or database loses its backup[\s\S]*\*\*Unprotected\*\* `PVC shop\/data`/,
  ],
  ['sarif', /"ruleId": ?"Unprotected"/],
])('diff -o %s reports a claim that loses its backup', async (format, pattern) => {
  const { stdout } = await runOnObjects([...GUARD, '-o', format], [claim()], { now, base: BACKED_UP });
  expect(stdout).toMatch(pattern);
});

test('diff reports a new StatefulSet as new data, although no schedule changes', async () => {
  const { stdout } = await runOnObjects(['diff', '-o', 'text'], [cronJob(), statefulSet(1)], {
    now,
    base: [cronJob()],
  });
  expect(stdout).toContain('new data  StatefulSet shop/db (data)');
});
