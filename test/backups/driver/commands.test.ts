import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { BackupCluster, nameOf } from './support/site.ts';

const cwd = mkdtempSync(join(tmpdir(), 'minutehand-'));
afterAll(() => rmSync(cwd, { recursive: true }));

const write = (name: string, text: string) => writeFileSync(join(cwd, name), text);
const caseText = (name: string) =>
  readFileSync(join(import.meta.dirname, '../../fixtures/job-driver', `${name}.yaml`), 'utf8');
const run = (line: string) => runMinutehand(line.split(' '), { cwd });
const json = async (line: string) => JSON.parse((await run(`${line} -o json`)).stdout);

test.each([
  ['restored-restorejob', 'RestoreHeld'],
  ['cozystack-restore', 'RestoreUnsupported'],
])('plan starts no Job for the fixture %s and warns with %s', async (name, code) => {
  write('case.yaml', caseText(name));
  expect(await json('plan -f case.yaml --now 2026-12-02T03:01:00Z')).toMatchObject({
    counts: { works: { creates: 0 } },
    diagnostics: [{ code }],
  });
});

test('the error for a Backup without proof of completion names the annotation that recovers it', async () => {
  const restore = 'restore backup/till-july --yes -f case.yaml --state state --now 2026-09-10T12:00:10Z';
  write('case.yaml', caseText('restored-backup'));
  const { code, stderr } = await run(restore);
  expect(code).toBe(1);
  const [, key, value] = /kubectl annotate .* (\S+)=(\S+)/s.exec(stderr) ?? [];
  write(
    'case.yaml',
    caseText('restored-backup').replace('  labels:', `  annotations: { ${key}: ${value} }\n$&`),
  );
  expect((await run(restore)).code).toBe(0);
});

test('plan, diff and simulate show what a retention change deletes', async () => {
  const site = await new BackupCluster().days(3);
  const dump = (name: string) =>
    write(
      name,
      site.store
        .objects()
        .map((one) => JSON.stringify(one))
        .join('\n---\n'),
    );
  dump('base.yaml');
  site.annotate(site.first('Plan'), { retention: 'daily=2' });
  dump('head.yaml');
  write('config.yaml', 'plan: { retention: daily=2 }');
  const [first, second] = site.all('Backup').map(nameOf);
  const now = '--now 2026-01-04T12:00:00Z';
  for (const input of ['head.yaml', 'base.yaml --config config.yaml'])
    expect((await json(`plan -f ${input} ${now}`)).works).toMatchObject([
      { name: first, reason: 'DeleteStarted' },
    ]);
  expect(JSON.stringify((await json(`diff --base base.yaml -f head.yaml ${now}`)).schedules)).toContain(
    first,
  );
  expect((await json(`simulate -f head.yaml --for 1d --duration 5m ${now}`)).schedules[0].retention).toEqual({
    kept: 2,
    deleted: 2,
    deletedExisting: [first, second],
  });
});

test.each(['retention: daily=0', 'failedHistoryLimit: -1', 'concurrencyPolicy: Replace'])(
  'the configuration rejects the Plan default %s',
  async (setting) => {
    write('case.yaml', caseText('restored-backup'));
    write('config.yaml', `plan: { ${setting} }`);
    expect((await run('plan -f case.yaml --config config.yaml')).stderr).toContain('InvalidConfig');
  },
);

test('the shipped strategies are valid', async () => {
  const { code, stdout } = await runMinutehand([
    'validate',
    '-f',
    join(import.meta.dirname, '../../../examples/strategies'),
    '-o',
    'json',
  ]);
  expect([code, JSON.parse(stdout).diagnostics]).toEqual([0, []]);
});

test.each(['restoreTemplate', 'deleteTemplate', 'verifyTemplate', 'checkTemplate'])(
  'validate finds a typo in %s',
  async (field) => {
    write('case.yaml', caseText('template-typo').replace('deleteTemplate', field));
    expect(await run('validate -f case.yaml -o json')).toMatchObject({
      code: 3,
      stdout: expect.stringContaining('UnknownField'),
    });
  },
);

test('the verify command requests a restore test in a state directory, unless it is a dry run', async () => {
  const site = await new BackupCluster().days(1);
  write('site.json', JSON.stringify({ apiVersion: 'v1', kind: 'List', items: site.store.objects() }));
  const flags = '-f site.json --state verified --now 2026-01-02T01:00:00Z';
  for (const [mode, works] of [
    [' --dry-run=client', []],
    ['', [{ reason: 'VerificationStarted' }]],
  ]) {
    expect(await run(`verify backup/${nameOf(site.first('Backup'))} ${flags}${mode}`)).toMatchObject({
      code: 0,
    });
    expect((await json(`plan ${flags}`)).works ?? []).toMatchObject(works);
  }
});
