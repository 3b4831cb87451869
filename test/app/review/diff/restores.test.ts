import { describe, expect, test } from 'vitest';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2027-03-08T12:00:00Z';
const object = (kind: string, name: string, spec: object, metadata = {}) => ({
  apiVersion: 'backups.cozystack.io/v1alpha1',
  kind,
  metadata: { name, namespace: 'bakery', ...metadata },
  spec,
});
const application = (name: string) => ({ apiGroup: 'apps', kind: 'StatefulSet', name });
const strategyRef = {
  apiGroup: 'jobdriver.backups.cozystack.io',
  kind: 'JobBackupStrategy',
  name: 'postgres-s3',
};
const plan = (name: string, spec = {}, metadata = {}) =>
  object(
    'Plan',
    name,
    {
      applicationRef: application('tills'),
      backupClassName: 'dump',
      schedule: { cron: '0 3 * * *' },
      ...spec,
    },
    metadata,
  );
const restore = (spec = {}, metadata = {}) =>
  object('RestoreJob', 'undo', { backupRef: { name: 'db-30070260' }, ...spec }, metadata);
const given = (parameters: object) => ({ options: { parameters } });
const diff = (base: object[], head: object[], flags = '--fail-on recommended') =>
  runOnObjects(['diff', ...flags.split(' ')], head, { now, base });

const PLAN = plan('db', {}, { labels: { team: 'a' } });
const FILE_PLAN = plan(
  'db',
  {},
  { annotations: { 'minutehand.dev/parameter.path': 'a.db', 'minutehand.dev/parameter.dataClaim': 'data' } },
);
const BACKUP = object(
  'Backup',
  'db-30070260',
  { applicationRef: application('ovens'), strategyRef, takenAt: now },
  { annotations: { 'minutehand.dev/contents': '{"databases":["orders","staff"]}' } },
);
const ELSEWHERE = { targetApplicationRef: application('drill') };

describe('a RestoreJob in a change', () => {
  test.each([
    ['an unknown Backup of a Plan', /StatefulSet bakery\/tills .*assumed.* Plan db/, [PLAN], {}],
    ['a manual Backup', /bakery\/tills/, [PLAN], { backupRef: { name: 'db-1804215600-manual' } }],
    ['an unknown Backup and no Plan', /an unknown application.*targetApplicationRef/, [], {}],
    [
      'a known Backup',
      /databases orders and staff of StatefulSet bakery\/ovens with Backup db-30070260$/,
      [PLAN, BACKUP],
      {},
    ],
    ['a target', /the data of StatefulSet bakery\/drill .*compared objects$/, [FILE_PLAN], ELSEWHERE],
    ['database', /the database staff of/, [BACKUP], given({ database: 'staff' })],
    ['database=*', /the data of/, [PLAN], given({ database: '*' })],
    ['into', /the database copy of/, [PLAN], given({ database: 'staff', into: 'copy' })],
    ["a Plan's file", /a\.db on claim data/, [FILE_PLAN], {}],
    ['path', /b\.db on claim data/, [FILE_PLAN], given({ path: 'b.db' })],
    ['service', /through the service other/, [PLAN], given({ service: 'other' })],
  ])('with %s is reported as %s', async (_, message, base, spec) => {
    const { code, json } = await diff(base, [...base, restore(spec)]);
    expect(json.deletions).toMatchObject([
      { effect: 'overwrites-data', message: expect.stringMatching(message) },
    ]);
    expect([code, json.tripped]).toMatchObject([3, [{ guard: 'overwrites-data' }]]);
  });

  test.each([
    ['renamed', 3, [restore({}, { name: 'again' })]],
    ['renamed with a status', 3, [{ ...restore({}, { name: 'again' }), status: { phase: 'Succeeded' } }]],
    ['moved to another namespace', 3, [restore({}, { namespace: 'stage' })]],
    ['aimed elsewhere', 3, [restore(ELSEWHERE)]],
    ['unchanged', 0, [restore()]],
    ['labelled', 0, [restore({}, { labels: { a: 'b' } })]],
    ['removed', 0, []],
  ])('that is %s exits with %i', async (_, code, head) => {
    expect(await diff([PLAN, restore()], [PLAN, ...head], '--fail-on overwrites-data')).toMatchObject({
      code,
    });
  });

  test.each([
    ['recommended --acknowledge overwrites-data=bakery/undo', 0],
    ['recommended --acknowledge overwrites-data=bakery/other,loses-data,deletes-data', 3],
    ['loses-data,deletes-data,fires-now,likely-mistake,invalid,unprotected', 0],
    ['recommended -n other', 0],
    ['recommended -l team=b', 0],
    ['recommended -l team=a', 3],
  ])('that is new, with --fail-on %s, exits with %i', async (flags, code) => {
    expect(await diff([PLAN], [PLAN, restore()], `--fail-on ${flags}`)).toMatchObject({ code });
  });
});

describe('a replaced Plan', () => {
  const classOf = (apiGroup: string) =>
    object(
      'BackupClass',
      'dump',
      {
        strategies: [
          {
            application: { apiGroup: 'apps', kind: 'StatefulSet' },
            strategyRef: { ...strategyRef, apiGroup },
          },
        ],
      },
      { namespace: undefined },
    );
  const [OWN, FOREIGN] = [classOf(strategyRef.apiGroup), classOf('strategy.backups.cozystack.io')];
  const IMPORT = /minutehand import backups -n bakery --own$/;
  const OTHER = { applicationRef: application('ovens') };

  test.each([
    ['a new name', [IMPORT], OWN, [plan('nightly')]],
    ['a new name and time', [IMPORT], OWN, [plan('nightly', { schedule: { cron: '0 4 * * *' } })]],
    ['a new namespace', [/-n stage --from-namespace bakery$/], OWN, [plan('db', {}, { namespace: 'stage' })]],
    ['a new name and application', [/another application/], OWN, [plan('ovens-db', OTHER)]],
    ['a new name under another driver', [], FOREIGN, [plan('nightly')]],
    ['an unrelated successor', [], OWN, [plan('ovens', OTHER)]],
    ['a copy beside it', [], OWN, [PLAN, plan('nightly')]],
  ])('with %s gets the advice %s', async (_, advice, backupClass, head) => {
    const { json } = await diff([backupClass, PLAN], [backupClass, ...head]);
    const problems: { code: string; fix: string }[] = json.schedules.flatMap(
      ({ broken }: { broken: object[] }) => broken,
    );
    const fixes = problems.filter(({ code }) => code === 'PlanGone').map(({ fix }) => fix);
    expect(fixes).toEqual(advice.map((one) => expect.stringMatching(one)));
  });
});

test.each(['text', 'json', 'yaml', 'markdown', 'github', 'sarif', 'junit'])(
  '-o %s names the overwritten application and the import after a rename',
  async (format) => {
    const { stdout } = await diff([PLAN], [plan('nightly'), restore(ELSEWHERE)], `-o ${format}`);
    const text = stdout.replace(/\s+/g, ' ');
    expect(text).toContain('overwrites the data of StatefulSet bakery/drill');
    expect(text).toContain('minutehand import backups -n bakery');
  },
);
