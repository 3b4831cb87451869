import { readFileSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { Diagnostic } from '#core/model/diagnostic.ts';
import { isKnownAnnotation, KNOWN_LABELS } from '#core/object/known-keys.ts';
import { readAll } from '#test/compatibility/interfaces.ts';
import { cronJob } from '#test/store/fixtures.ts';
import { shippedStrategy } from '#test/support/installation.ts';
import { runOnObjects } from '#test/support/run-on-objects.ts';

const now = '2027-01-01T00:30:00Z';
const withKey = <T extends { metadata: object }>(object: T, field: string, key: string, value = 'true') => ({
  ...object,
  metadata: { ...object.metadata, annotations: {}, [field]: { [key]: value } },
});
const about = (key: string, diagnostics: Diagnostic[]) => diagnostics.filter(({ path }) => path?.[2] === key);
const CONFIG_MAP = { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'a' } };

test('the registry has every key in the sources, chart, policies and docs', async () => {
  /** A value of `spec.managedBy`, the start of a Plan's parameters, and the docs' examples of mistakes. */
  const isNoKey = (name: string, directory: string) =>
    name === 'job' ||
    name === 'parameter' ||
    (directory === 'docs' && ['pin', 'retain', 'schedule'].includes(name));
  for (const directory of ['src', 'charts', 'policies', 'docs']) {
    const files = (await readdir(directory, { recursive: true, withFileTypes: true })).filter((one) =>
      one.isFile(),
    );
    const text = files.map(({ parentPath, name }) => readFileSync(join(parentPath, name), 'utf8')).join('\n');
    const names = [...new Set(text.match(/(?<=(?<!\/\/)minutehand\.dev\/)(restore\.|[a-z][\w-]*\b)/g))];
    expect(names).toContain('owner-uid');
    expect(
      names.filter(
        (name) => !isKnownAnnotation(name) && !KNOWN_LABELS.includes(name) && !isNoKey(name, directory),
      ),
    ).toEqual([]);
  }
});

test.each([
  ['annotations', 'minutehand.dev/sheduler', 'minutehand.dev/scheduler?'],
  ['annotations', 'minutehand.io/scheduler', 'minutehand.dev/scheduler?'],
  ['annotations', 'minuthand.dev/suspend', 'minutehand.dev/suspend?'],
  ['annotations', 'minutehand.dev/Pinned', 'minutehand.dev/pinned?'],
  ['annotations', 'minutehand.dev/retain', 'minutehand.dev/retention?'],
  ['annotations', 'minutehand.dev/team', 'remove it'],
  ['annotations', 'minutehand.dev/paused', 'remove it'],
  ['annotations', 'minutehand.dev/delete', 'remove it'],
  ['annotations', 'minutehand.dev/history-size', 'remove it'],
  ['annotations', 'minutehand.dev/aggregate-to-applications', 'metadata.labels?'],
  ['labels', 'minutehand.dev/scheduler', 'metadata.annotations?'],
  ['labels', 'minutehand.dev/pin', 'minutehand.dev/pinned in metadata.annotations?'],
])('validate warns about %s %s on any kind, and exits with 0', async (field, key, fix) => {
  const { code, json } = await runOnObjects(
    ['validate', '--validate=strict'],
    [withKey(CONFIG_MAP, field, key)],
    { now },
  );
  expect(json.diagnostics).toMatchObject([
    { code: 'UnknownKey', severity: 'warning', fix: expect.stringContaining(fix) },
  ]);
  expect(code).toBe(0);
});

test.each([
  ['annotations', 'minutehand.dev/restore.undo'],
  ['annotations', 'example.com/minutehand'],
  ['annotations', 'secondhand.dev/retention'],
  ['labels', 'minutehand'],
  ['labels', 'minutehand.dev/aggregate-to-applications'],
])('validate accepts %s %s', async (field, key) => {
  const { json } = await runOnObjects(['validate'], [withKey(CONFIG_MAP, field, key)], { now });
  expect(json.diagnostics).toEqual([]);
});

describe.each([
  cronJob('shop', 'a'),
  {
    apiVersion: 'velero.io/v1',
    kind: 'Schedule',
    metadata: { name: 'a', namespace: 'shop' },
    spec: { schedule: '0 3 * * *' },
  },
])('a mistyped handover key on a $kind', (schedule) => {
  const commands = [
    'validate',
    `explain ${schedule.kind}/a`,
    ...(schedule.kind === 'CronJob' ? ['plan', 'reconcile'] : []),
  ];
  test.each(commands)('is reported once by %s', async (command) => {
    const objects = [withKey(schedule, 'annotations', 'minutehand.dev/schedular', 'minutehand')];
    const { code, stdout, stderr } = await runOnObjects([...command.split(' '), '-o', 'text'], objects, {
      now,
      config: { cronJob: 'observe' },
    });
    expect((stdout + stderr).match(/did you mean minutehand.dev\/scheduler/g), stdout + stderr).toHaveLength(
      1,
    );
    expect(code).toBe(0);
  });
});

describe('on a Plan whose default retention would delete a Backup', () => {
  const objects = ['backups', 'strategies/statefulsets']
    .flatMap((name) =>
      parseAllDocuments(readAll('test/compatibility/released/0.2.0', `${name}.yaml`)).map((one) =>
        one.toJS(),
      ),
    )
    .concat(shippedStrategy('postgres-s3'))
    .filter(({ metadata }) => !/sessions|redis/.test(metadata.name));

  async function plan(field: string, key: string, value?: string, given = objects) {
    const marked = given.map((one) => (one.kind === 'Plan' ? withKey(one, field, key, value) : one));
    const { json, stdout } = await runOnObjects(['plan'], marked, {
      now,
      config: { plan: { retention: 'latest=1' } },
    });
    return {
      findings: about(key, json.diagnostics).map(({ severity, code }) => `${severity} ${code}`),
      deletes: stdout.includes('"DeleteStarted"'),
      verdict: json.schedules[0].verdict.code,
    };
  }

  test.each([
    ['annotations', 'minutehand.dev/retain', 'warning UnknownKey'],
    ['annotations', 'minutehand.dev/pinned', 'warning UnknownKey'],
    ['annotations', 'backup.minutehand.dev/retention', 'warning UnknownKey'],
    ['labels', 'minutehand.dev/retention', 'warning UnknownKey'],
    ['annotations', 'minutehand.dev/retension', 'error InvalidField'],
    ['annotations', 'minutehand.dev/keep', 'error InvalidField'],
  ])('the mistaken key in %s %s stops deletions, but not backups', async (field, key, finding) => {
    expect(await plan(field, key)).toEqual({ findings: [finding], deletes: false, verdict: 'waiting' });
  });

  test.each([
    ['minutehand.dev/acknowledge', 'prunes'],
    ['minutehand.dev/verify-check', 'select true'],
    ['minutehand.dev/consecutive-failures', '0'],
    ['meta.helm.sh/release-name', 'shop'],
  ])('the annotation %s does not stop deletions', async (key, value) => {
    expect(await plan('annotations', key, value)).toMatchObject({ findings: [], deletes: true });
  });

  test.each([
    ['oldest', (backups) => backups[0], /is marked for deletion/],
    ['newest', (backups) => backups.at(-1), /remove minutehand.dev\/deleting/],
  ])('plan says what happens to the %s Backup if a user marks it for deletion', async (_, pick, text) => {
    const backups = objects.filter(({ kind }) => kind === 'Backup');
    const chosen = pick(backups.toSorted((a, b) => a.spec.takenAt.localeCompare(b.spec.takenAt)));
    const given = objects.map((one) =>
      one === chosen ? withKey(one, 'annotations', 'minutehand.dev/deleting', 'true') : one,
    );
    const { stdout } = await runOnObjects(['plan', '-o', 'text'], given, { now });
    expect(stdout.replaceAll(/\s+/g, ' ')).toMatch(text);
  });

  test('a mistaken key also pauses a deletion that has no Job yet', async () => {
    const [oldest, ...rest] = objects;
    const given = [withKey(oldest, 'annotations', 'minutehand.dev/deleting', now), ...rest];
    expect(await plan('annotations', 'example.com/retain', 'all', given)).toMatchObject({ deletes: true });
    expect(await plan('annotations', 'minutehand.dev/retain', 'all', given)).toMatchObject({
      deletes: false,
    });
  });
});
