import { describe, expect, test } from 'vitest';
import type { JsonObject } from '#core/object/object.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

interface Result {
  readonly code: number;
  readonly codes: readonly string[];
  readonly texts: readonly string[];
}

async function validate(
  objects: readonly object[],
  flags: readonly string[] = ['-f', '.', '--strict'],
): Promise<Result> {
  const cwd = await temporaryFolder({ 'a.yaml': list(...objects) });
  const argv = ['validate', '--now', '2026-06-10T12:00:00Z', '-o', 'json', ...flags];
  const { code, stdout } = await runMinutehand(argv, { cwd });
  const { diagnostics } = JSON.parse(stdout) as { diagnostics: { code: string; what: string }[] };
  return { code, codes: diagnostics.map((one) => one.code), texts: diagnostics.map(({ what }) => what) };
}

function job(spec: JsonObject, name = 'dump', jobSpec: JsonObject = {}): object {
  const template = { spec: { restartPolicy: 'Never', containers: [{ name: 'main', image: 'dump:1' }] } };
  return {
    ...cronJob(name),
    spec: { schedule: '0 5 * * *', jobTemplate: { spec: { template, ...jobSpec } }, ...spec },
  };
}

function other(apiVersion: string, kind: string, spec: object): object {
  return { apiVersion, kind, metadata: { name: 'data', namespace: 'shop' }, spec };
}

const velero = (schedule: string): object => other('velero.io/v1', 'Schedule', { schedule, template: {} });
const volSync = (schedule: string): object =>
  other('volsync.backube/v1alpha1', 'ReplicationSource', { trigger: { schedule } });
const BERLIN = { timeZone: 'Europe/Berlin' };
const FORBID = { ...BERLIN, concurrencyPolicy: 'Forbid' };

describe('advice from validate', () => {
  test.each<[string, object, readonly string[]]>([
    ['no time zone', job({}), ['MissingTimeZone']],
    ['every five minutes without a zone', job({ schedule: '*/5 * * * *' }), []],
    ['a fixed minute without a zone', job({ schedule: '30 * * * *' }), ['MissingTimeZone']],
    ['every five minutes on Mondays without a zone', job({ schedule: '*/5 * * * 1' }), ['MissingTimeZone']],
    ['a suspended CronJob', job({ suspend: true }), []],
    ['a time that DST skips', job({ ...BERLIN, schedule: '30 2 * 3 *' }), ['ClockChange']],
    ['a time that DST repeats', job({ ...BERLIN, schedule: '30 2 * 10 *' }), ['ClockChange']],
    ['02:30 on weekdays', job({ ...BERLIN, schedule: '30 2 * * 1-5' }), []],
    ['an hourly schedule', job({ ...BERLIN, schedule: '30 * * * *' }), []],
    ['02:30 in UTC', job({ timeZone: 'Etc/UTC', schedule: '30 2 * * *' }), []],
    ['a forecast-only kind', velero('CRON_TZ=America/New_York 30 1 * * *'), ['ClockChange']],
    ['Forbid', job(FORBID), ['ForbidWithoutDeadline']],
    ['Forbid with a starting deadline', job({ ...FORBID, startingDeadlineSeconds: 600 }), []],
    ['Forbid with an active deadline', job(FORBID, 'dump', { activeDeadlineSeconds: 600 }), []],
  ])('gives the expected codes for %s', async (_name, object, codes) => {
    expect(await validate([object])).toMatchObject({ code: 0, codes });
  });

  test('is printed once per code, or for each schedule with --verbose', async () => {
    const jobs = ['a', 'b', 'c'].map((name) => job({}, name));
    expect((await validate(jobs)).texts).toEqual([
      expect.stringMatching(/2 other schedules: CronJob \S+b and CronJob \S+c$/),
    ]);
    expect((await validate(jobs, ['-f', '.', '--verbose'])).codes).toHaveLength(3);
    expect((await validate(jobs, ['--repo', '.'])).codes).toEqual(['MissingTimeZone']);
  });
});

describe('input that version 0.1.0 accepted', () => {
  const variable = (text: string): string => `$\{${text}}`;

  test.each([
    volSync(variable('SCHEDULE')),
    volSync(variable('X:=0 3 * * *')),
    volSync(`${variable('MINUTE')} 3 * * *`),
    velero(variable('SCHEDULE')),
    other('postgresql.cnpg.io/v1', 'ScheduledBackup', { schedule: variable('X:=0 0 3 * * *') }),
    other('argoproj.io/v1alpha1', 'CronWorkflow', { schedules: ['0 3 * * *'], timezone: variable('TZ') }),
    other('k8up.io/v1', 'Schedule', { backup: { schedule: variable('X') } }),
    other('longhorn.io/v1beta2', 'RecurringJob', { cron: variable('X') }),
    other('kopiur.home-operations.com/v1alpha1', 'RepositoryReplication', {
      schedule: { cron: '0 3 * * *', jitter: variable('X') },
    }),
  ])('passes with a variable: $kind $spec', async (object) => {
    expect(await validate([object])).toMatchObject({ code: 0, codes: ['TemplateSyntax'] });
  });

  test('still fails with an invalid expression, or with a variable in a CronJob', async () => {
    expect((await validate([volSync('0 25 * * *')])).code).toBe(3);
    expect((await validate([job({ schedule: variable('X') })])).code).toBe(3);
  });

  test('gets only a warning if an earlier Velero accepts it', async () => {
    expect(await validate([velero('0 */24 * * *')], ['-f', '.'])).toMatchObject({
      code: 0,
      codes: ['DependsOnVersion'],
    });
  });
});
