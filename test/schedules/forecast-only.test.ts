import { describe, expect, test } from 'vitest';
import cases from '#test/fixtures/forecast-cases.json' with { type: 'json' };
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2027-01-13T10:17:20Z';
const maker = (apiVersion: string, kind: string) => (spec: object, status?: object) => ({
  apiVersion,
  kind,
  metadata: { name: 'main', namespace: 'apps' },
  spec,
  status,
});
const velero = maker('velero.io/v1', 'Schedule');
const k8up = maker('k8up.io/v1', 'Schedule');
const cnpg = maker('postgresql.cnpg.io/v1', 'ScheduledBackup');
const argo = maker('argoproj.io/v1alpha1', 'CronWorkflow');
const volsync = maker('volsync.backube/v1alpha1', 'ReplicationSource');
const kopiur = (kind: string, spec: object) => maker('kopiur.home-operations.com/v1alpha1', kind)(spec);
const DAILY = { schedule: '0 3 * * *' };
const LATER = { schedule: '0 5 * * *' };
const slotsOf = ({ slots }: { slots: { slot: string }[] }) => slots.map(({ slot }) => slot);

test.each(cases)(
  'next and validate give the expected result for the forecast-only case $id',
  async ({ object, now, next, invalid = false, suspended = false }) => {
    const [forecast] = (await runOnObjects(['next', '--count', '3'], [object], { now })).json.schedules;
    expect(forecast.suspended).toBe(suspended);
    if (!suspended) expect(slotsOf(forecast)).toEqual(next ?? []);
    const { json } = await runOnObjects(['validate'], [object], { now });
    expect([json.schedules, json.counts.errors > 0]).toEqual([1, invalid]);
  },
);

test.each([
  [velero({ schedule: '0 22-2/2 * * *' }), ['13T22:00:00', '14T00:00:00', '14T02:00:00']],
  [velero({ schedule: '0 3 * * SAT-MON' }), ['16T03:00:00', '17T03:00:00', '18T03:00:00']],
  [cnpg({ schedule: '*/20 * * * * *' }), ['13T10:17:40', '13T10:18:00', '13T10:18:20']],
])('next forecasts the operator-specific expression $spec.schedule', async (object, slots) => {
  const { json } = await runOnObjects(['next', '--count', '3'], [object], { now });
  expect(slotsOf(json.schedules[0])).toEqual(slots.map((slot) => `2027-01-${slot}Z`));
});

test.each([
  [cnpg(DAILY), ['SecondsFieldFirst']],
  [cnpg({ schedule: '0 0 3 * * *' }), []],
  [cnpg({ schedule: '60 0 3 * * *' }), ['InvalidSchedule']],
  [velero(DAILY), []],
  [velero({ schedule: '0 3 1 * 1' }), ['DependsOnVersion']],
  [velero({ schedule: '0 */24 * * *' }), ['DependsOnVersion']],
  [velero({ schedule: '0 3 * * 7' }), ['DependsOnVersion']],
  [velero({ schedule: '0 3 31 2 *' }), ['NeverFires']],
  [velero({ schedule: 5 }), ['InvalidSchedule']],
  [velero({}), ['InvalidField']],
  [argo({ schedules: ['@daily', '@hourly'], timezone: 'Mars' }), ['UnknownTimeZone']],
  [volsync({ trigger: { schedule: '@every 1h' } }), ['InvalidSchedule']],
  [volsync({ trigger: { manual: 'once' } }), []],
  [kopiur('SnapshotReplication', { schedule: { cron: '0 3 L * *', jitter: 'soon' } }), ['InvalidField']],
])('validate gives the expected diagnostics for a $kind with the spec $spec', async (object, codes) => {
  const { json } = await runOnObjects(['validate'], [object], { now });
  expect(json.diagnostics).toMatchObject(codes.map((code) => ({ code })));
});

const longhorn = maker('longhorn.io/v1beta2', 'RecurringJob');
const mover = (restic: object) => volsync({ trigger: DAILY, restic });
const UNKNOWN_METHOD = mover({ copyMethod: 'Copy' });

test.each([
  [UNKNOWN_METHOD, 'spec.restic.copyMethod'],
  [mover({ cacheAccessModes: 'ReadWriteMany' }), 'spec.restic.cacheAccessModes'],
  [mover({ copyMethod: 'Clone', cacheAccessModes: ['ReadWriteMany'], retain: { daily: 7 } }), undefined],
  [mover({ copyMethod: `\${METHOD}`, retain: { daily: `\${DAYS:=7}` }, accessModes: null }), undefined],
  [cnpg({ schedule: '0 0 3 * * *', method: 'barman' }), 'spec.method'],
  [velero({ ...DAILY, paused: 'true' }), 'spec.paused'],
  [velero({ ...DAILY, template: { ttl: 30 } }), 'spec.template.ttl'],
  [k8up({ prune: { ...DAILY, retention: { keepDaily: '7' } } }), 'spec.prune.retention.keepDaily'],
  [longhorn({ cron: '0 3 * * *', task: 'backups' }), 'spec.task'],
  [longhorn({ cron: '0 3 * * *', task: 'backup', parameters: { interval: 7 } }), 'spec.parameters'],
])('validate reports only the value that the CRD rejects in the spec $spec', async (object, field) => {
  const { json } = await runOnObjects(['validate'], [object], { now });
  const errors = json.diagnostics.filter(({ severity }: { severity: string }) => severity === 'error');
  expect(errors.map((one: object) => JSON.stringify(one))).toEqual(
    field ? [expect.stringContaining(field)] : [],
  );
});

test('an unknown value is no error in an object that a cluster has accepted', async () => {
  const stored = { ...UNKNOWN_METHOD, metadata: { ...UNKNOWN_METHOD.metadata, uid: 'a' } };
  expect((await runOnObjects(['validate'], [stored], { now })).json.counts.errors).toBe(0);
});

describe('diff of forecast-only kinds', () => {
  const diff = async (before: object | undefined, after: object) =>
    (await runOnObjects(['diff'], [after], { now, base: before ? [before] : [] })).json;

  test.each([
    ['an edit to a time that has passed', velero(DAILY), velero(LATER), 1],
    ['an edit to a time before the last run', velero(LATER), velero(DAILY), 0],
    ['an edit after a recorded run', velero(DAILY), velero(LATER, { lastBackup: '2027-01-13T06:00:00Z' }), 0],
    ['an edit with skipImmediately', velero(DAILY), velero({ ...LATER, skipImmediately: true }), 0],
    ['an unrelated edit', velero(DAILY), velero({ ...DAILY, template: { ttl: '1h' } }), 0],
    ['a resume', velero({ ...DAILY, paused: true }), velero(DAILY), 1],
    [
      'a resume past the deadline',
      argo({ ...DAILY, suspend: true }),
      argo({ ...DAILY, startingDeadlineSeconds: 60 }),
      0,
    ],
    [
      'a resume within the deadline',
      argo({ ...DAILY, suspend: true }),
      argo({ ...DAILY, startingDeadlineSeconds: 86_400 }),
      1,
    ],
    ['a new Velero Schedule', undefined, velero(DAILY), 0],
    ['a new ReplicationSource', undefined, volsync({ trigger: DAILY }), 1],
  ])('predicts whether a run starts immediately after %s', async (_name, before, after, firesNow) => {
    expect(await diff(before, after)).toMatchObject({
      totals: { firesNow },
      schedules: [{ name: 'main' }],
      unresolved: [],
    });
  });

  test.each([
    [k8up({ backup: DAILY }), k8up({ backup: LATER }), { changed: 1, firingsMoved: 7 }],
    [volsync({ trigger: DAILY }), volsync({}), { changed: 1, firingsRemoved: 7 }],
    [velero(DAILY), velero({ schedule: 'daily' }), { changed: 1, invalid: 1 }],
    [velero(DAILY), velero(DAILY), { changed: 0, unchanged: 1, firingsAfter: 7 }],
    [
      kopiur('SnapshotPolicy', {}),
      kopiur('SnapshotPolicy', { verification: { deep: { schedule: { cron: '0 3 * * *' } } } }),
      { affected: 1, firingsAdded: 7 },
    ],
  ])('counts the firings of a $kind', async (before, after, totals) => {
    expect((await diff(before, after)).totals).toMatchObject(totals);
  });
});

test("a Kopiur Maintenance object replaces its Repository's default schedule, and keeps the time zone", async () => {
  const repository = kopiur('Repository', {
    maintenance: { enabled: true },
    scheduleDefaults: { timezone: 'Asia/Tokyo' },
  });
  const maintenance = kopiur('Maintenance', {
    repository: { name: 'main' },
    schedule: { full: { cron: '0 3 * * *' } },
  });
  const next = async (...objects: object[]) =>
    (await runOnObjects(['next', '--count', '1'], objects, { now })).json.schedules;
  expect(await next(repository)).toMatchObject([
    { slots: [{ slot: '2027-01-13T15:00:00Z', until: '2027-01-13T15:29:59Z', expressions: ['quick'] }] },
  ]);
  expect(await next(repository, maintenance)).toMatchObject([
    { kind: 'Maintenance', slots: [{ slot: '2027-01-13T18:00:00Z' }] },
  ]);
});

test.each([
  ['no jitter', undefined, '2027-01-14T04:59:59Z'],
  ['its own jitter', '10m', '2027-01-14T03:09:59Z'],
  ['the jitter 0s', '0s', undefined],
])(
  "a Kopiur replication with %s has its repository's default only without its own (%s)",
  async (_, jitter, until) => {
    const repository = kopiur('Repository', { scheduleDefaults: { jitter: '2h' } });
    const schedule = { cron: '0 3 * * *', jitter };
    const replication = kopiur('RepositoryReplication', { sourceRef: { name: 'main' }, schedule });
    const { json } = await runOnObjects(['next', '--count', '1'], [repository, replication], { now });
    expect(json.schedules.map(({ slots }) => slots[0].until)).toEqual([until]);
  },
);

test('timeline and explain include forecast-only kinds, but plan and run do not', async () => {
  const run = (...argv: string[]) =>
    runOnObjects(argv, [velero(DAILY), k8up({ backup: DAILY, check: LATER })], { now });
  expect((await run('timeline')).json).toMatchObject({
    schedules: [{ count: 12 }, { count: 6 }],
    starts: { most: 2 },
  });
  expect((await run('explain', 'schedule.k8up.io/main')).json).toMatchObject({
    operator: 'K8up',
    expressions: [{ name: 'backup' }, { name: 'check' }],
  });
  expect((await run('explain', 'schedule.velero.io/main', '-o', 'text')).stdout).toContain(
    '2027-01-14 03:00 UTC',
  );
  expect((await run('explain', 'schedule/main')).code).toBe(64);
  expect((await run('plan')).json.schedules).toEqual([]);
  expect(await run('run', 'schedule/main')).toMatchObject({
    code: 64,
    stderr: expect.stringContaining('forecast-only'),
  });
});

describe('forecastKinds in the configuration', () => {
  const custom = {
    group: 'example.com',
    version: 'v1',
    kind: 'Report',
    plural: 'reports',
    expressions: [{ cron: 'spec.jobs[].cron', zone: ['spec.tz'] }],
  };
  const objects = [
    maker('example.com/v1', 'Report')({ jobs: [{ cron: '0 3 * * *' }], tz: 'Asia/Tokyo' }),
    velero({ schedule: '0 3 1-7 * 0' }),
  ];
  const VELERO = { group: 'velero.io', kind: 'Schedule' };
  const next = (entry: object, ...argv: string[]) =>
    runOnObjects(['next', '--count', '1', ...argv], objects, { now, config: { forecastKinds: [entry] } });

  test.each([
    [custom, ['report/main'], ['2027-01-13T18:00:00Z']],
    [{ ...VELERO, dialect: 'robfig3', timeZone: 'Europe/Berlin' }, [], ['2027-01-17T02:00:00Z']],
    [{ ...VELERO, enabled: false }, [], []],
  ])('applies %j', async (entry, argv, slots) => {
    expect((await next(entry, ...argv)).json.schedules.flatMap(slotsOf)).toEqual(slots);
  });

  test.each([
    [{ group: 'example.com', kind: 'Report' }, 'version, plural, expressions'],
    [{ ...custom, expressions: [{ cron: '.schedule' }] }, 'forecastKinds[0].expressions[0].cron'],
    [{ ...custom, plural: 'a/b' }, 'forecastKinds[0].plural'],
    [{ ...custom, dialet: 'robfig3' }, '"dialect"'],
    [{ ...custom, group: 'backups.cozystack.io', kind: 'Plan' }, 'not a forecast-only kind'],
  ])('rejects %j', async (entry, text) => {
    expect(await next(entry)).toMatchObject({ code: 64, stderr: expect.stringContaining(text) });
  });
});

test.each([
  ['velero.io/v1', 'schedule', 'use kind: Schedule'],
  ['valero.io/v1', 'Schedule', 'use apiVersion: velero.io/v1'],
  ['postgresql.cnpg.io/v1', 'ScheduleBackup', 'use kind: ScheduledBackup'],
  ['argoproj.io/v1alpha1', 'Cronworkflow', 'use kind: CronWorkflow'],
  ['kopiur.home-operations.com/v1alpha1', 'Maintainance', 'use kind: Maintenance'],
  ['argoproj.io/v1alpha1', 'Workflow', undefined],
  ['postgresql.cnpg.io/v1', 'Backup', undefined],
  ['volsync.backube/v1alpha1', 'ReplicationDestination', undefined],
  ['chaos-mesh.org/v1alpha1', 'Schedule', undefined],
])('validate gives an object of %s with the kind %s the fix %s', async (apiVersion, kind, fix) => {
  const { json } = await runOnObjects(['validate'], [maker(apiVersion, kind)({})], { now });
  expect(json.diagnostics).toMatchObject(fix ? [{ code: 'UnknownKind', severity: 'error', fix }] : []);
});

test.each([
  [{}, '14T02:00:00'],
  [LATER, '14T05:00:00'],
  [{ ...LATER, trigger: DAILY }, '14T03:00:00'],
])('a KopiaMaintenance with the spec %j next runs at %s', async (spec, slot) => {
  const object = maker('volsync.backube/v1alpha1', 'KopiaMaintenance')(spec);
  const { json } = await runOnObjects(['next', '--count', '1'], [object], { now });
  expect(slotsOf(json.schedules[0])).toEqual([`2027-01-${slot}Z`]);
});
