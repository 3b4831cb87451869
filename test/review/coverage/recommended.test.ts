import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import { diffJsonSchema } from '#review/diff/documents/diff-schema.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';
import {
  annotated,
  backupBy,
  claim,
  clusterScoped,
  cronJob,
  database,
  deployment,
  k8up,
  kopiur,
  longhorn,
  manifest,
  plan,
  scheduledBackup,
  statefulSet,
  storageClass,
  velero,
  volsync,
} from './objects.ts';
import { diffObjects } from './run.ts';

type Objects = readonly object[];
type Fields = Record<string, unknown>;

const matchesSchema = new Ajv2020({ validateFormats: false }).compile(diffJsonSchema());

async function check(base: Objects, head: Objects, chosen = 'recommended') {
  const { json, code } = await diffObjects(base, head, chosen);
  expect(matchesSchema(json), JSON.stringify(matchesSchema.errors)).toBe(true);
  const guards = json.tripped.map(({ guard }) => guard);
  expect(code).toBe(guards.length > 0 ? 3 : 0);
  return { ...json, guards };
}

const renamed = (object: { metadata: object }, name: string, more: Fields = {}) => ({
  ...object,
  metadata: { ...object.metadata, name, ...more },
});

const planKeeping = (rule: string) => [
  statefulSet(1),
  ...plan(undefined, annotated({ 'minutehand.dev/retention': rule })),
];
const restic = (retain?: Fields) => [claim(), volsync({ restic: { repository: 'r', retain } })];
const kopia = (retain?: Fields) => [
  claim(),
  volsync({ restic: undefined, kopia: { repository: 'r', retain } }),
];
const pruning = (retention: Fields) => [k8up({}, { prune: { schedule: '0 1 * * 0', retention } })];
const barman = (retentionPolicy: string) => [
  database({ backup: { retentionPolicy, barmanObjectStore: { destinationPath: 's3://b' } } }),
  scheduledBackup(),
];
const BARMAN = 'barman-cloud.cloudnative-pg.io';
const objectStore = (retentionPolicy: string) => [
  database({ plugins: [{ name: BARMAN, parameters: { barmanObjectName: 'store' } }] }),
  scheduledBackup({ method: 'plugin', pluginConfiguration: { name: BARMAN } }),
  manifest('barmancloud.cnpg.io/v1', 'ObjectStore', 'store', { retentionPolicy }),
];
const policy = (keepDaily: number) => [claim(), ...kopiur({ retention: { keepDaily } })];

test.each<[string, string, Objects, Objects]>([
  ['a Plan', '11 months of monthly Backups', planKeeping('daily=7,monthly=12'), planKeeping('latest=1')],
  ['a Plan that kept all', 'all Backups older than 7 d', planKeeping('keep-all'), planKeeping('daily=7')],
  ['a SnapshotPolicy', '7 days of daily Backups', policy(14), policy(7)],
  ['restic without retain', '6 days of daily Backups', restic({ daily: 7 }), restic()],
  ['restic with within', '335 d of Backups', restic({ within: '1y' }), restic({ within: '30d' })],
  ["Kopia's default", '18 months of monthly Backups', kopia(), kopia({ monthly: 6 })],
  ["Velero's default", '23 d of Backups', [velero()], [velero({ ttl: '168h' })]],
  ['a renamed Velero Schedule', '23 d of Backups', [velero()], [renamed(velero({ ttl: '168h' }), 'new')]],
  ["K8up's default", '7 days of daily Backups', pruning({}), pruning({ keepDaily: 7 })],
  ['Longhorn', '4 days of daily Backups', [longhorn({ retain: 7 })], [longhorn({ retain: 3 })]],
  ['a Cluster', '16 d of Backups', barman('30d'), barman('2w')],
  ['an ObjectStore', '23 d of Backups', objectStore('30d'), objectStore('7d')],
  ['a move to an ObjectStore', '23 d of Backups', barman('30d'), objectStore('7d')],
])('a shorter retention of %s fails and names %s, and the reverse passes', async (_, loss, base, head) => {
  const { guards, deletions } = await check(base, head);
  expect([guards, deletions]).toMatchObject([
    ['shortens-retention'],
    [{ message: expect.stringContaining(loss) }],
  ]);
  expect((await check(head, base)).guards).toEqual([]);
});

test('a daily backup that becomes hourly and still keeps 7 fails, and the remedy is a higher count', async () => {
  const [daily, hourly] = [longhorn({ retain: 7 }), longhorn({ retain: 7, cron: '0 * * * *' })];
  expect(await check([daily], [hourly], 'shortens-retention')).toMatchObject({
    guards: ['shortens-retention'],
    deletions: [
      { message: expect.stringContaining('6 days'), fix: expect.stringContaining('raise its counts') },
    ],
  });
});

test('a shorter retention of a declared kind fails', async () => {
  const backups = { references: [{ role: 'source', path: 'spec.claim' }], retention: { age: 'spec.keep' } };
  const kind = { group: 'example.com', version: 'v1', kind: 'Dump', plural: 'dumps' };
  const dump = (keep: string) => [
    claim(),
    manifest('example.com/v1', 'Dump', 'dump', { cron: '0 3 * * *', claim: 'data', keep }),
  ];
  const { code, stdout } = await runOnObjects(['diff', '--fail-on', 'shortens-retention'], dump('240h'), {
    now: '2026-11-29T12:00:00Z',
    base: dump('30d'),
    config: { forecastKinds: [{ ...kind, expressions: [{ cron: 'spec.cron' }], backups }] },
  });
  expect([code, stdout]).toEqual([3, expect.stringContaining('20 d of Backups')]);
});

const volume = (spec: Fields) => clusterScoped('v1', 'PersistentVolume', 'disk', { spec });
const BOUND = claim({}, { volumeName: 'disk' });
const RETAINING = { ...storageClass('csi.example'), reclaimPolicy: 'Retain' };

test.each<[string, string | undefined, Objects]>([
  ['a claim', 'deletes-data', [claim()]],
  ['a database', 'deletes-data', [database()]],
  [
    'a claim whose volume has the policy Delete',
    'deletes-data',
    [BOUND, RETAINING, volume({ persistentVolumeReclaimPolicy: 'Delete' })],
  ],
  ['a claim with a declared volume', 'releases-volume', [BOUND, volume({})]],
  [
    'a claim with a reserved volume',
    'releases-volume',
    [claim(), volume({ claimRef: { namespace: 'shop', name: 'data' } })],
  ],
  ['a database whose class retains it', 'releases-volume', [database(), RETAINING]],
  ['an exempt claim', undefined, [claim(backupBy('exempt'))]],
  ['a claim that Helm keeps', undefined, [claim(annotated({ 'helm.sh/resource-policy': 'keep' }))]],
  ['a StatefulSet', undefined, [statefulSet(1)]],
])('removing %s has the effect %s', async (_, effect, objects) => {
  const { guards, deletions = [] } = await check([cronJob(), ...objects], [cronJob()]);
  expect(deletions.map((one) => one.effect)).toEqual(effect ? [effect] : []);
  expect(guards).toEqual(effect === 'deletes-data' ? [effect] : []);
});

const pod = (claimName: string, mount: Fields = {}, container: Fields = {}) => ({
  restartPolicy: 'Never',
  containers: [
    {
      name: 'main',
      image: 'example.com/tool:1',
      volumeMounts: [{ name: 'files', mountPath: '/data', ...mount }],
      ...container,
    },
  ],
  volumes: [{ name: 'files', persistentVolumeClaim: { claimName } }],
});
const job = (spec: Fields, more: Fields = {}) =>
  cronJob({ jobTemplate: { spec: { template: { spec } } }, ...more });
const app = (claimName: string, mount: Fields = {}, name = 'viewer') =>
  renamed(deployment({}, { ...pod(claimName, mount), restartPolicy: 'Always' }), name);
const READ_ONLY = { readOnly: true };
const DEV = { subPath: 'dev' };
const BACKUP = job(pod('data', READ_ONLY));
const NEXT = claim({ name: 'next' });
const NAMED = backupBy('cronjob/dump');

test.each<[string, readonly string[], stays: Objects, added: Objects, mount?: Fields]>([
  ['the CronJob stays', ['left-behind'], [claim(), BACKUP], [NEXT]],
  [
    'only a reader stays with it',
    ['left-behind'],
    [claim(), BACKUP, app('data', READ_ONLY, 'browser')],
    [NEXT],
  ],
  [
    'it stays on its directory of a shared claim',
    ['left-behind'],
    [claim(), job(pod('data', DEV)), app('data', {}, 'other')],
    [NEXT],
    DEV,
  ],
  ['the annotation is copied', ['unprotected'], [claim(NAMED), BACKUP], [claim({ name: 'next', ...NAMED })]],
  ['another writer stays with it', [], [claim(), BACKUP, app('data', {}, 'other')], [NEXT]],
  ['the CronJob is suspended', [], [claim(), job(pod('data'), { suspend: true })], [NEXT]],
  ['a new CronJob mounts the new claim', [], [claim(), BACKUP], [NEXT, renamed(job(pod('next')), 'second')]],
  ['the new claim is exempt', [], [claim(), BACKUP], [claim({ name: 'next', ...backupBy('exempt') })]],
])('if a workload moves to a new claim and %s, the guards are %j', async (_, guards, stays, added, mount) => {
  expect((await check([...stays, app('data', mount)], [...stays, ...added, app('next')])).guards).toEqual(
    guards,
  );
});

test('a workload that moves with its CronJob passes', async () => {
  expect(
    (await check([claim(), BACKUP, app('data')], [claim(), NEXT, job(pod('next')), app('next')])).guards,
  ).toEqual([]);
});

test('the released guards ignore a CronJob that only may be a backup', async () => {
  const base = [claim(), BACKUP, app('data')];
  expect((await check(base, [claim(), NEXT, app('next')], 'unprotected,loses-data')).guards).toEqual([]);
});

const DUMPING = job(pod('next', READ_ONLY, { args: ['--host=viewer'] }));

test.each<[string, string, string, Objects]>([
  ['a CronJob mounts it', 'BackupUncertain', 'minutehand.dev/backup: cronjob/dump', [claim(), BACKUP]],
  ['a suspended CronJob mounts it', 'NoBackup', '', [claim(), job(pod('data'), { suspend: true })]],
  ['its named CronJob mounts it', 'BackedUp', '', [claim(NAMED), BACKUP]],
  [
    'its named CronJob reads another claim',
    'BackupInactive',
    'mounts next instead',
    [claim(NAMED), NEXT, job(pod('next', READ_ONLY))],
  ],
  ['its named CronJob writes to another claim', 'BackedUp', '', [claim(NAMED), NEXT, job(pod('next'))]],
  [
    'its named CronJob also reads the files of an application',
    'BackedUp',
    '',
    [claim(NAMED), app('data'), NEXT, app('next', {}, 'wiki'), DUMPING],
  ],
  [
    'its named CronJob reads an abandoned claim',
    'BackupInactive',
    '',
    [claim(NAMED), app('data'), NEXT, DUMPING],
  ],
])('if %s, the coverage of a claim is %s', async (_, reason, text, objects) => {
  const { json } = await runOnObjects(['coverage'], objects, { now: '2026-11-29T12:00:00Z' });
  expect(json.data.find(({ name }) => name === 'data')).toMatchObject({
    reason,
    message: expect.stringContaining(text),
  });
});

const task = (name: string, container: Fields = {}, spec: Fields = {}, metadata: Fields = {}) =>
  renamed(
    job(
      {
        restartPolicy: 'Never',
        containers: [{ name, image: 'example.com/tasks:1', args: ['digest'], ...container }],
      },
      spec,
    ),
    name,
    metadata,
  );

test.each<[string, boolean, object]>([
  ['another name', true, task('mailer')],
  ['another namespace', true, task('digest', {}, {}, { namespace: 'mail' })],
  ['another name, registry and tag', true, task('mailer', { image: 'mirror.example/tasks:2' })],
  ['another name and an equivalent expression', true, task('mailer', {}, { schedule: '0 3 * * 0-6' })],
  ['a longer name and other arguments', true, task('shop-digest', { args: ['digest', '--all'] })],
  ['another name and other arguments', false, task('cleanup', { args: ['cleanup'] })],
  ['another name and time', false, task('mailer', {}, { schedule: '0 4 * * *' })],
  ['another name that is suspended', false, task('mailer', {}, { suspend: true })],
])('a CronJob with %s is a rename that passes: %s', async (_, isRename, fresh) => {
  const { guards, schedules } = await check([task('digest')], [fresh]);
  expect([guards, schedules.some(({ renamedFrom }) => renamedFrom?.name === 'digest')]).toEqual([
    isRename ? [] : ['stops'],
    isRename,
  ]);
});

test('a rename still matches stops if that guard is named', async () => {
  expect((await check([task('digest')], [task('mailer')], 'recommended,stops')).guards).toEqual(['stops']);
});

test('one new CronJob is the rename of only one of two removed ones', async () => {
  const { tripped } = await check([task('a'), task('b')], [task('c')]);
  expect(tripped).toMatchObject([{ guard: 'stops', schedules: [{ name: 'b' }] }]);
});

test.each([
  ['Retain', []],
  ['Delete', ['stops']],
])('renaming a SnapshotSchedule with onScheduleDelete: %s matches %j', async (onScheduleDelete, guards) => {
  const [schedule, ...others] = kopiur();
  const named = (name: string) => [
    claim(),
    ...others,
    renamed({ ...schedule, spec: { ...schedule.spec, deletion: { onScheduleDelete } } }, name),
  ];
  expect((await check(named('snap'), named('nightly'))).guards).toEqual(guards);
});

test.each([
  ['without the annotation', 3, claim()],
  ['with the annotation', 0, claim(NAMED)],
])(
  'for a claim that a CronJob mounts, %s, coverage --fail-on unprotected exits with %s',
  async (_, code, data) => {
    const command = ['coverage', '--fail-on', 'unprotected'];
    expect((await runOnObjects(command, [data, BACKUP], { now: '2026-11-29T12:00:00Z' })).code).toBe(code);
  },
);
