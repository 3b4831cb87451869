import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { backupPlan, cronJob, list, policy, TEMPLATE } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const NOW = ['--now', '2026-06-10T12:00:00Z'];
/** Present on both sides, so that neither side is empty. */
const UNCHANGED = policy('beside');
const APPLICATION = { kind: 'MariaDB', name: 'ledger' };

function object(apiVersion: string, kind: string, name: string, spec: JsonObject): JsonObject {
  return { apiVersion, kind, metadata: { name, namespace: 'prod' }, spec };
}

function managedJob(name: string, spec: JsonObject = {}): JsonObject {
  return object('batch/v1', 'Job', name, {
    managedBy: 'minutehand.dev/job',
    ...(TEMPLATE['spec'] as JsonObject),
    ...spec,
  });
}

function ofBackups(kind: string, name: string, spec: JsonObject): JsonObject {
  return object('backups.cozystack.io/v1alpha1', kind, name, spec);
}

function clusterWide({ metadata, ...rest }: JsonObject): JsonObject {
  return { ...rest, metadata: { name: (metadata as JsonObject)['name'] ?? '' } };
}

const INDEX_LIMIT = { backoffLimitPerIndex: 1, completions: 3 };

/** Objects that the API server rejects on create, each with the path of its first error. */
const REJECTED: readonly (readonly [string, JsonObject, string])[] = [
  ['a managed Job with a negative limit', managedJob('job', { backoffLimit: -1 }), 'spec.backoffLimit'],
  [
    'a non-indexed managed Job with backoffLimitPerIndex',
    managedJob('job', INDEX_LIMIT),
    'spec.backoffLimitPerIndex',
  ],
  ['a managed Job with an invalid name', managedJob('bad_name'), 'metadata.name'],
  [
    'a BackupJob without backupClassName',
    ofBackups('BackupJob', 'ledger', { applicationRef: APPLICATION }),
    'spec.backupClassName',
  ],
  ['a RestoreJob without backupRef', ofBackups('RestoreJob', 'ledger', {}), 'spec.backupRef'],
  [
    'a BackupClass whose strategies is not a list',
    clusterWide(ofBackups('BackupClass', 'weekly', { strategies: 'weekly' })),
    'spec.strategies',
  ],
  ['a Backup without applicationRef', ofBackups('Backup', 'ledger', {}), 'spec.applicationRef'],
  ['a CronJob with an invalid name', cronJob('ba_d'), 'metadata.name'],
  [
    'a suspended CronJob with an invalid cron expression',
    cronJob('night', { spec: { suspend: true, schedule: '61 3 * * *' } }),
    'spec.schedule',
  ],
  [
    'a ConfigMap with an invalid name',
    { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'UPPER', namespace: 'prod' }, data: {} },
    'metadata.name',
  ],
  [
    'a Secret with an invalid label value',
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: 's', namespace: 'prod', labels: { team: 'a b' } } },
    'metadata.labels.team',
  ],
];

async function diff(
  base: readonly JsonObject[],
  head: readonly JsonObject[],
  argv: readonly string[] = [],
): Promise<CliResult> {
  const cwd = await temporaryFolder({ 'base/a.json': list(...base), 'head/a.json': list(...head) });
  const sides = ['-f', 'head', '--base', 'base', '--fail-on', 'invalid'];
  return runMinutehand(['diff', ...sides, ...NOW, ...argv], { cwd });
}

interface Reported {
  readonly code: string;
  readonly severity: string;
  readonly path: readonly string[];
  readonly what: string;
}

function errorsOf(diagnostics: readonly Reported[]): readonly Reported[] {
  return diagnostics
    .filter(({ severity }) => severity === 'error')
    .map(({ code, severity, path, what }) => ({ code, severity, path, what }));
}

async function validated(one: JsonObject): Promise<readonly Reported[]> {
  const cwd = await temporaryFolder({ 'a.json': list(UNCHANGED, one) });
  const { stdout } = await runMinutehand(['validate', '-f', '.', '-o', 'json', ...NOW], { cwd });
  return errorsOf(JSON.parse(stdout).diagnostics);
}

function labelled(one: JsonObject): JsonObject {
  const metadata = one['metadata'] as JsonObject;
  return { ...one, metadata: { ...metadata, annotations: { note: 'another' } } };
}

describe.each(REJECTED)('diff of %s', (_name, rejected, path) => {
  const { kind = '', metadata } = rejected;
  const { name = '', namespace } = metadata as JsonObject;

  test('reports the same errors as validate when the object is added', async () => {
    const errors = await validated(rejected);
    expect(errors[0]?.path.join('.')).toBe(path);
    const { code, stdout } = await diff([UNCHANGED], [UNCHANGED, rejected], ['-o', 'json']);
    const { totals, schedules, referents, tripped } = JSON.parse(stdout);
    const [one, ...others] = [...schedules, ...referents];
    expect(others).toEqual([]);
    expect(one).toMatchObject({ kind, name, change: 'added' });
    expect(errorsOf(one.broken)).toEqual(errors);
    expect(totals.invalid).toBe(1);
    expect(tripped).toMatchObject([{ guard: 'invalid', schedules: [{ kind, name }] }]);
    expect(code).toBe(3);
  });

  test('does not report errors that the base already has', async () => {
    for (const head of [rejected, labelled(rejected)]) {
      const { code, stdout, stderr } = await diff([UNCHANGED, rejected], [UNCHANGED, head]);
      expect(stdout).not.toContain('broken');
      expect(stderr).not.toContain('guard');
      expect(code).toBe(0);
    }
  });

  test('does not trip the invalid guard if the object is removed or acknowledged', async () => {
    expect((await diff([UNCHANGED, rejected], [UNCHANGED])).code).toBe(0);
    const whose = namespace === undefined ? name : `${namespace}/${name}`;
    const acknowledged = ['--acknowledge', `invalid=${whose}`];
    expect((await diff([UNCHANGED], [UNCHANGED, rejected], acknowledged)).code).toBe(0);
  });
});

test('every diff output format reports the error of an invalid Job', async () => {
  const asked = (output: string): Promise<CliResult> =>
    diff([UNCHANGED], [UNCHANGED, managedJob('job', { backoffLimit: -1 })], ['-o', output]);
  const what = 'spec.backoffLimit: Invalid value: -1: must be greater than or equal to 0';
  const text = (await asked('text')).stdout;
  expect(text).toContain('On merge: 1 object would be invalid.');
  expect(text).toContain(`added  Job prod/job  head/a.json:1\n    broken    InvalidField: ${what}\n`);
  expect(text).toContain('guard  invalid: Job prod/job\n');
  const comment = (await asked('markdown')).stdout;
  expect(comment).toContain('| Job `prod/job` |  |  | **invalid**');
  expect(comment).toContain('**broken**: InvalidField: spec.backoffLimit');
  const annotations = (await asked('github')).stdout;
  expect(annotations).toMatch(
    /^::error file=head\/a\.json,line=1,col=\d+,title=InvalidField%3A Job prod\/job::/,
  );
  for (const output of ['sarif', 'junit']) expect((await asked(output)).stdout).toContain(what);
});

test('diff reports the field that makes a Job invalid, and reports the reverse change as fixed', async () => {
  const [fine, broken] = [managedJob('job', { backoffLimit: 1 }), managedJob('job', { backoffLimit: -1 })];
  const there = await diff([UNCHANGED, fine], [UNCHANGED, broken]);
  expect(there.stdout).toContain('changed  Job prod/job');
  expect(there.stdout).toContain('fields    spec.backoffLimit: 1 → -1');
  expect(there.code).toBe(3);
  const back = await diff([UNCHANGED, broken], [UNCHANGED, fine]);
  expect(back.stdout).toContain('fixed     spec.backoffLimit: Invalid value: -1');
  expect(back.code).toBe(0);
});

test('diff reports only the new error of an object that was already invalid', async () => {
  const { code, stdout } = await diff(
    [UNCHANGED, managedJob('job', { backoffLimit: -1 })],
    [UNCHANGED, managedJob('job', { backoffLimit: -1, parallelism: -2 })],
  );
  expect(stdout).toContain('broken    InvalidField: spec.parallelism');
  expect(stdout).not.toContain('InvalidField: spec.backoffLimit');
  expect(code).toBe(3);
});

test('diff only warns about a missing BackupClass, for both a BackupJob and a Plan', async () => {
  const order = ofBackups('BackupJob', 'ledger', { applicationRef: APPLICATION, backupClassName: 'nowhere' });
  const other = clusterWide(ofBackups('BackupClass', 'other', { strategies: [] }));
  const base = [UNCHANGED, other];
  const { code, stdout } = await diff(base, [...base, order, backupPlan('nightly')], ['-o', 'json']);
  const { totals, schedules, referents } = JSON.parse(stdout);
  const severities = [...schedules, ...referents].flatMap(({ broken }) =>
    broken.map(({ severity }: Reported) => severity),
  );
  expect(severities).toEqual(['warning', 'warning']);
  expect(totals.invalid).toBe(0);
  expect(code).toBe(0);
});

describe('the invalid guard with -n or -l', () => {
  const rejected = managedJob('job', { backoffLimit: -1 });
  const wide = clusterWide(ofBackups('BackupClass', 'weekly', { strategies: 'weekly' }));

  test.each([
    ['ignores a Job in another namespace', rejected, ['-n', 'vault-a'], 0],
    ['trips for a Job in the selected namespace', rejected, ['-n', 'prod'], 3],
    ['ignores a Job with other labels', rejected, ['-l', 'team=a'], 0],
    ['trips for a cluster-scoped object despite -n', wide, ['-n', 'vault-a'], 3],
    ['trips for a cluster-scoped object despite -l', wide, ['-l', 'team=a'], 3],
  ])('%s', async (_name, one, flags, want) => {
    expect((await diff([UNCHANGED], [UNCHANGED, one], flags)).code).toBe(want);
  });
});

test.each([
  ['nothing changed', [UNCHANGED]],
  ['a schedule changed', [labelled(UNCHANGED)]],
])('a missing --policies path fails the comparison if %s', async (_name, head) => {
  expect((await diff([UNCHANGED], head)).code).toBe(0);
  const { code, stderr } = await diff([UNCHANGED], head, ['--policies', 'nowhere']);
  expect(code).toBe(3);
  expect(stderr).toContain('nowhere');
});
