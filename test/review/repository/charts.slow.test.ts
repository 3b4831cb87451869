import { afterEach, describe, expect, it, vi } from 'vitest';
import { cronJob, inDirectory } from '#test/support/repository-files.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';
import { diff, type Files, NOW, next } from './support.ts';

const JOB = cronJob('digest', '{{ .Values.digest.schedule }}');

function chart(files: Files = {}, directory = 'chart'): Files {
  return inDirectory(directory, {
    'Chart.yaml': 'apiVersion: v2\nname: viewer\nversion: 1.0.0\n',
    'values.yaml': 'digest: {enabled: false, schedule: "0 3 * * *"}\n',
    'templates/job.yaml': `{{- if .Values.digest.enabled }}\n${JOB}{{- end }}\n`,
    ...files,
  });
}

const at = (hour: number): string => `digest: {enabled: true, schedule: "0 ${hour} * * *"}\n`;
const OFF = 'digest: {enabled: false}\n';
const PROD = chart({ 'values-prod.yaml': at(1) });
const DEPENDENT = {
  'Chart.yaml':
    'apiVersion: v2\nname: viewer\nversion: 1.0.0\ndependencies:\n  - {name: common, version: 1.0.0, repository: "https://charts.example.invalid"}\n',
  'values-prod.yaml': at(1),
};

describe('discovery', () => {
  it.each([
    ['inside the chart', 'chart', 'chart/values-prod.yaml'],
    ['in a directory of the chart', 'chart', 'chart/env/prod.yaml'],
    ['beside the chart', 'helm_deploy/viewer', 'helm_deploy/values-prod.yaml'],
    ['in another directory', 'charts/viewer', 'environments/prod/values.yaml'],
    ['in a hidden chart', '.helm', '.helm/values/prod.yaml'],
  ])('a values file %s that turns a CronJob off matches stops', async (_, directory, file) => {
    const { found, guards } = await diff({ ...chart({}, directory), [file]: at(1) }, { [file]: OFF });
    expect([found, guards]).toEqual([['removed digest'], ['stops']]);
  });

  it('each environment is a target, layered over a common file', async () => {
    const { schedules } = await next({
      ...chart(),
      'deploy/common.yaml': 'digest: {enabled: true}',
      'deploy/prod.yaml': 'digest: {schedule: "0 1 * * *"}',
      'deploy/staging.yaml': 'digest: {schedule: "0 2 * * *"}',
      'config/app.yaml': 'digest: x\nport: 1\nhost: a',
    });
    expect(schedules.map(({ target, slots }) => [target, slots[0]?.slot.slice(11, 16)])).toEqual([
      ['deploy/prod.yaml', '01:00'],
      ['deploy/staging.yaml', '02:00'],
    ]);
  });

  it('the defaults are a target if no file is named for production', async () => {
    const { schedules } = await next(chart({ 'values.yaml': at(1), 'values-dev.yaml': OFF }));
    expect(schedules).toMatchObject([{ name: 'digest' }]);
  });

  it('a first production file next to a development file only adds its schedules', async () => {
    const base = chart({
      'templates/other.yaml': cronJob('{{ .Values.name | default "a" }}', '0 5 * * *'),
      'values-dev.yaml': OFF,
    });
    expect((await diff(base, { 'chart/values-prod.yaml': 'name: b' })).found).toEqual(['added b']);
  });

  it('a values file that fits two charts belongs to the one that its path names', async () => {
    const other = chart({ 'templates/job.yaml': JOB.replace('name: digest', 'name: other') }, 'other');
    const { found } = await next({ ...chart(), ...other, 'prod/other.yaml': at(1) });
    expect(found).toEqual(['default/other 01:00']);
  });

  it('a chart that another one depends on is no entry point', async () => {
    const { found } = await next({
      ...chart({ 'values.yaml': at(1) }),
      'app/Chart.yaml':
        'apiVersion: v2\nname: app\nversion: 1.0.0\ndependencies:\n  - {name: viewer, version: 1.0.0, repository: "file://../chart"}\n',
    });
    expect(found).toEqual(['default/digest 01:00']);
  });

  it('a release gets a short name if the name of the chart makes that of a CronJob too long', async () => {
    const job = cronJob(`{{ .Release.Name }}-${'x'.repeat(47)}`, '0 1 * * *');
    expect(await next(chart({ 'templates/job.yaml': job }))).toMatchObject({
      code: 0,
      schedules: [{ name: `app-${'x'.repeat(47)}` }],
    });
  });

  it('new keys that the chart does not know leave a values file a target', async () => {
    const base = { ...chart(), 'prod.yaml': at(1) };
    expect((await diff(base, { 'prod.yaml': `${at(1)}a: 1\nb: 2\n` })).found).toEqual([]);
  });

  it('with a values file that git-crypt has encrypted, an edit is shown for the defaults', async () => {
    const base = chart({ 'values.yaml': at(1), 'values-prod.yaml': '\0GITCRYPT\0a' });
    expect((await diff(base, { 'chart/values.yaml': at(2) })).found).toEqual(['changed digest']);
    const edit = { 'chart/values-prod.yaml': '\0GITCRYPT\0b' };
    expect((await diff(base, edit)).found).toEqual(['changed not-rendered']);
  });

  it.each([
    ['package.json', '{"dependencies": {"node-cron": "^3.0.1"}}', []],
    ['pnpm-lock.yaml', 'dependencies: {node-cron: 3.0.1}', [{ touchesSchedule: false }]],
    ['test_chart.py', 'TEXT = """\napiVersion: batch/v1\nkind: CronJob\nschedule: 0 4 * * *', []],
    ['jobs.json', '{"cron": "0 4 * * *"}', [{ touchesSchedule: true }]],
  ])('next to a chart, an edit of %s to %s has the unresolved entries %j', async (file, text, want) => {
    expect((await diff({ ...PROD, [file]: '{}' }, { [file]: text })).unresolved).toMatchObject(want);
  });

  describe('two environments with the same CronJob, next to a plain manifest', () => {
    const FILES = { ...PROD, 'chart/values-dev.yaml': at(2), 'job.yaml': cronJob('plain', '0 2 * * *') };

    it('plan without --target reads the manifest, and says how to select an environment', async () => {
      const cwd = await temporaryFolder(FILES);
      const { code, stdout, stderr } = await runMinutehand(['plan', '--repo', '.', '-o', 'json', ...NOW], {
        cwd,
      });
      expect([code, JSON.parse(stdout).schedules]).toMatchObject([0, [{ name: 'plain' }]]);
      expect(stdout + stderr).toContain('chart/values-dev.yaml is one of several environments');
    });

    it('diff with --state lists an edit of an environment as unresolved', async () => {
      const state = await temporaryFolder({});
      const { unresolved } = await diff(FILES, { 'chart/values-prod.yaml': at(4) }, '--state', state);
      expect(unresolved).toMatchObject([{ change: 'changed', touchesSchedule: true }]);
    });
  });

  describe('without Helm', () => {
    afterEach(() => vi.unstubAllEnvs());

    it('a chart is unresolved, and manifests are still read', async () => {
      vi.stubEnv('PATH', '');
      const { code, found } = await next({ ...PROD, 'job.yaml': cronJob('plain', '0 2 * * *') });
      expect([code, found]).toEqual([0, ['default/plain 02:00', 'not-rendered']]);
    });
  });
});

describe('edits that no environment shows', () => {
  it.each([
    [
      'a changed expression of a disabled CronJob',
      'values.yaml',
      at(4).replace('true', 'false'),
      'unknown-values',
    ],
    ['an override file that turns it on', 'overrides.yaml', at(4), 'not-rendered'],
  ])('%s is unresolved', async (_, file, text, reason) => {
    const base = chart({ 'values-prod.yaml': OFF, 'overrides.yaml': OFF });
    const { unresolved } = await diff(base, { [`chart/${file}`]: text });
    expect(unresolved).toMatchObject([{ reason, touchesSchedule: true }]);
  });

  it('an expression that moves to the defaults is no change', async () => {
    const edits = { 'chart/values.yaml': at(1), 'chart/values-prod.yaml': 'digest: {enabled: true}' };
    expect(await diff(PROD, edits)).toMatchObject({ code: 0, found: [] });
  });
});

describe('values and dependencies that only the pipeline has', () => {
  const needsTag = JOB.replace('task:1', 'task:{{ required "no tag" .Values.image.tag }}');
  const FAILING = chart({
    'values-prod.yaml': at(1),
    'values-staging.yaml': at(2),
    'templates/secret.yaml': '{{ fail "needs a cluster" }}',
  });

  it('a required value that is missing on both sides gets a placeholder', async () => {
    const base = { ...PROD, 'chart/templates/job.yaml': needsTag };
    expect((await diff(base, { 'chart/values-prod.yaml': at(2) })).found).toEqual(['changed digest']);
  });

  it('a change that removes a required value is invalid', async () => {
    const base = chart({ 'templates/job.yaml': needsTag, 'values-prod.yaml': `${at(1)}image: {tag: a}` });
    const { guards, broken } = await diff(base, { 'chart/values-prod.yaml': `${at(1)}image: {}` });
    expect([guards[0], broken[0]?.what]).toEqual(['invalid', expect.stringContaining('no tag')]);
  });

  it.each([
    ['an unrelated value', { 'chart/values-prod.yaml': `${at(1)}replicas: 2` }, false],
    ['a default expression', { 'chart/values.yaml': at(4) }, true],
  ])('if the chart fails on both sides, %s is unresolved', async (_, edits, touchesSchedule) => {
    const { unresolved, broken } = await diff(FAILING, edits);
    expect([broken, unresolved[0]]).toMatchObject([[], { reason: 'unknown-values', touchesSchedule }]);
  });

  describe('production needs a value that only --set supplies', () => {
    const NEEDS_DIGEST = chart({
      'values.yaml': at(1),
      'values-prod.yaml': 'production: true',
      'templates/check.yaml': '{{ if and .Values.production (not .Values.sha) }}{{ fail "no sha" }}{{ end }}',
    });

    it('next lists the defaults, and says where to add the value', async () => {
      expect(await next(NEEDS_DIGEST)).toMatchObject({
        found: ['default/digest 01:00', 'unknown-values'],
        unresolved: [{ message: expect.stringMatching(/no sha.*repository\.charts/) }],
      });
    });

    it.each([
      ['a broken template', '{{ .Values.none.enabled }}', 'invalid'],
      ['a removed CronJob', '', 'stops'],
    ])('%s matches a guard', async (_, text, guard) => {
      expect((await diff(NEEDS_DIGEST, { 'chart/templates/job.yaml': text })).guards).toContain(guard);
    });

    it('with set in repository.charts, production renders', async () => {
      const config = 'repository: {charts: [{path: chart, values: [chart/values-prod.yaml], set: [sha=a]}]}';
      const { found } = await next({ ...NEEDS_DIGEST, 'c.yaml': config }, '--config', 'c.yaml');
      expect(found).toEqual(['default/digest 01:00']);
    });
  });

  it('a change that repairs a chart with an unavailable dependency touches no schedule', async () => {
    const base = chart({ ...DEPENDENT, 'templates/broken.yaml': '{{ if }}' });
    const { unresolved, broken } = await diff(base, { 'chart/templates/broken.yaml': '' });
    expect([broken, unresolved]).toMatchObject([[], [{ change: 'removed', touchesSchedule: false }]]);
  });

  it.each([
    [
      'part of its pod',
      `${JOB.replace(/containers: .*/, 'containers:\n            - name: main\n              image: a')}{{- include "common.env" . | nindent 14 }}\n`,
      'changed digest',
    ],
    ['all of it', '{{ include "common.cronjob" . }}', 'changed remote-chart'],
  ])('a CronJob is edited, and an unavailable dependency supplies %s', async (_, template, want) => {
    const base = chart({ ...DEPENDENT, 'templates/job.yaml': template });
    expect((await diff(base, { 'chart/values-prod.yaml': at(2) })).found).toEqual([want]);
  });
});

describe('named entry points', () => {
  const BESIDE = { ...chart(), 'values-prod.yaml': at(2) };
  const NEVER = { 'values-prod.yaml': at(2).replace('2 * *', '2 31 2') };

  it.each([
    ['--entry chart --entry values-prod.yaml', 'changed digest'],
    ['--entry values-prod.yaml', 'changed digest'],
    ['--entry chart', 'changed not-rendered'],
  ])('with %s, an edit of the values file beside the chart is "%s"', async (flags, want) => {
    expect(await diff(BESIDE, NEVER, ...flags.split(' '))).toMatchObject({ code: 3, found: [want] });
  });

  it('an entry that no chart reads is an error', async () => {
    const { code, stderr } = await next(
      { ...BESIDE, 'x.yaml': 'a: 1' },
      '--entry',
      'chart',
      '--entry',
      'x.yaml',
    );
    expect([code, stderr]).toEqual([1, expect.stringContaining('x.yaml has no effect')]);
  });

  it('repository.charts layers its files in order, and replaces the discovered environments', async () => {
    const files = {
      ...PROD,
      'a.yaml': at(4),
      'b.yaml': 'digest: {schedule: "0 5 * * *"}',
      'job.yaml': cronJob('plain', '0 6 * * *'),
      'c.yaml': 'repository: {charts: [{path: chart, values: [a.yaml, b.yaml], namespace: shop}]}',
    };
    const { schedules } = await next(files, '--config', 'c.yaml');
    expect(
      schedules.map(({ namespace, slots }) => `${namespace} ${slots[0]?.slot.slice(11, 16)}`).sort(),
    ).toEqual(['default 06:00', 'shop 05:00']);
  });

  it.each([
    ['{path: chart, values: [missing.yaml]}', 'missing.yaml does not exist'],
    ['{path: chart/templates}', 'chart/templates/Chart.yaml does not exist'],
  ])('repository.charts with %s is an error', async (release, message) => {
    const files = { ...PROD, 'c.yaml': `repository: {charts: [${release}]}` };
    expect(await next(files, '--config', 'c.yaml')).toMatchObject({
      code: 1,
      stderr: expect.stringContaining(message),
    });
  });
});
