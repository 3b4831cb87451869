import { mkdir } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { labelValue } from '#core/object/label-value.ts';
import { list } from '#test/support/manifests.ts';
import { type CliResult, runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const EXAMPLE = resolve(import.meta.dirname, '../../..', 'examples', 'restore');
const NOW = ['--now', '2026-11-29T16:30:20Z'];

/** Runs in an empty directory, so that no unrelated state directory is found. */
async function get(...argv: readonly string[]): Promise<CliResult> {
  return runMinutehand(['get', ...argv, '-f', EXAMPLE, ...NOW], { cwd: await temporaryFolder() });
}

function names({ code, stdout }: CliResult): readonly string[] {
  expect(code).toBe(0);
  const { backups } = JSON.parse(stdout) as { readonly backups: readonly { readonly name: string }[] };
  return backups.map(({ name }) => name);
}

const BOTH = ['sessions-before-upgrade', 'sessions-redis-29932580'];

describe('get backups', () => {
  test.each<[string, readonly string[], readonly string[]]>([
    ['all Backups, newest first', [], BOTH],
    ['the Backups of an application', ['--application', 'Redis/sessions'], BOTH],
    ['the Backups of an application whose kind is in lower case', ['--application', 'redis/sessions'], BOTH],
    [
      'the Backups of an application with an explicit group',
      ['--application', 'Redis.apps.cozystack.io/sessions'],
      BOTH,
    ],
    ['the Backups of a Plan', ['--plan', 'sessions-redis'], ['sessions-redis-29932580']],
    ['the Backups in a namespace', ['-n', 'tenant-shop'], BOTH],
  ])('lists %s', async (_name, filter, wanted) => {
    const result = await get('backups', ...filter, '-o', 'json');
    expect(names(result)).toEqual(wanted);
    expect(result.stderr).toBe('');
  });

  test.each<[string, readonly string[], string]>([
    [
      'a misspelled Plan',
      ['--plan', 'session-redis'],
      'found for Plan session-redis; did you mean sessions-redis?',
    ],
    ['an unknown Plan', ['--plan', 'nothing'], 'found for Plan nothing'],
    [
      'a misspelled application name',
      ['--application', 'Redis/session'],
      'found for application Redis/session; did you mean Redis/sessions?',
    ],
    [
      'a misspelled application kind',
      ['--application', 'Reddis/sessions'],
      'found for application Reddis/sessions; did you mean Redis/sessions?',
    ],
    [
      'a misspelled application group',
      ['--application', 'Redis.app.cozystack.io/sessions'],
      'found for application Redis.app.cozystack.io/sessions; did you mean Redis.apps.cozystack.io/sessions?',
    ],
    [
      'a misspelled namespace',
      ['-n', 'tenant-shp'],
      'found in namespace tenant-shp; did you mean tenant-shop?',
    ],
  ])('lists nothing for %s, and suggests a close match if there is one', async (_name, filter, note) => {
    expect(await get('backups', ...filter)).toEqual({
      code: 0,
      stdout: expect.stringMatching(/^No backups were found.\n.*import backups/),
      stderr: `note: no Backup ${note}\n`,
    });
  });

  test.each([
    [['pods'], '"pods" is not a supported resource: use get backups or get handovers'],
    [['backups', '--application', 'sessions'], 'use KIND/NAME, such as Redis/sessions'],
    [['backups', '--application', 'Redis/Sessions'], '"Sessions" is not a valid application name'],
    [['backups', '--application', 'Red is/sessions'], '"Red is" is not a valid kind'],
    [['backups', '--application', 'Redis.Apps/sessions'], '"Apps" is not a valid API group'],
  ])('rejects the arguments %j', async (argv, message) => {
    const { code, stderr } = await get(...argv);
    expect(code).toBe(64);
    expect(stderr).toContain(message);
  });

  test('suggests -f if --state is given without manifests', async () => {
    const result = await runMinutehand(['get', 'backups', '--state', 'st'], { cwd: await temporaryFolder() });
    expect(result.code).toBe(64);
    expect(result.stderr).toContain('add -f PATH\n');
  });

  test('describes its namespace flags in terms of objects, not schedules', async () => {
    const { stdout } = await get('--help');
    expect(stdout).toMatch(/--namespace NAME +List objects in this namespace\n/);
    expect(stdout).toMatch(/--all-namespaces +List objects in all namespaces/);
  });
});

describe('get backups prints a note', () => {
  test('if an existing .minutehand directory is not read', async () => {
    const cwd = await temporaryFolder();
    await mkdir(join(cwd, '.minutehand'));
    const { code, stderr } = await runMinutehand(['get', 'backups', '-f', EXAMPLE, ...NOW], { cwd });
    expect([code, stderr]).toEqual([
      0,
      'note: state directory ./.minutehand was not read: add --state .minutehand ' + 'to use it\n',
    ]);
  });

  test('if the --state directory does not exist', async () => {
    expect((await get('backups', '--state', 'stat')).stderr).toBe(
      'note: state directory stat does not exist; using only the manifests\n',
    );
  });
});

const LONG = `ledger-${'x'.repeat(60)}`;

/** A Backup whose labels hold information that its spec lacks. */
function labelled(name: string, labels: Readonly<Record<string, string>>, spec: object): object {
  return {
    apiVersion: 'backups.cozystack.io/v1alpha1',
    kind: 'Backup',
    metadata: { name, namespace: 'shop', labels },
    spec: {
      strategyRef: { apiGroup: 'dump.example.net', kind: 'Dump', name: 'd' },
      takenAt: '2026-11-29T12:00:00Z',
      ...spec,
    },
  };
}

describe('provenance labels on Backups', () => {
  const BACKUPS = 'backups.cozystack.io';
  const files = {
    'a.json': list(
      labelled(
        'by-label',
        { [`${BACKUPS}/plan`]: 'ledger' },
        { applicationRef: { kind: 'Redis', name: 'a' } },
      ),
      labelled(
        'by-cut-label',
        { [`${BACKUPS}/plan`]: labelValue(LONG) },
        { applicationRef: { kind: 'Redis', name: 'a' } },
      ),
      labelled(
        'by-record',
        {},
        { applicationRef: { kind: 'Redis', name: 'a' }, planRef: { name: 'ledger' } },
      ),
      labelled(
        'application-by-label',
        { [`${BACKUPS}/application-kind`]: 'Kafka', [`${BACKUPS}/application-name`]: 'queue' },
        {},
      ),
    ),
  };

  test.each<[string, readonly string[], readonly string[]]>([
    ['a Plan', ['--plan', 'ledger'], ['by-label', 'by-record']],
    ['a Plan whose name is truncated in the label', ['--plan', LONG], ['by-cut-label']],
    ['an application', ['--application', 'kafka/queue'], ['application-by-label']],
    [
      'an application in the default group',
      ['--application', 'Kafka.apps.cozystack.io/queue'],
      ['application-by-label'],
    ],
    ['no application in another group', ['--application', 'Kafka.example.net/queue'], []],
  ])('let get backups match %s', async (_name, filter, wanted) => {
    const argv = ['get', 'backups', ...filter, '-f', '.', ...NOW, '-o', 'json'];
    expect(names(await runMinutehand(argv, { cwd: await temporaryFolder(files) }))).toEqual(wanted);
  });

  test('fill the Plan column if the spec has no planRef', async () => {
    const argv = ['get', 'backups', '--plan', 'ledger', '-f', '.', ...NOW];
    const { stdout } = await runMinutehand(argv, { cwd: await temporaryFolder(files) });
    expect(stdout).toMatch(/^shop +by-label +Redis\/a +ledger /m);
  });
});
