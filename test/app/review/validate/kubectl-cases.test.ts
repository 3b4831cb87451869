import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const cwd = join(import.meta.dirname, '../../../fixtures/kubectl');
const NOW = ['--now', '2026-09-10T04:10:20Z'];
const UNKNOWN = 'error UnknownField';

interface Validated {
  readonly code: number;
  readonly schedules: number;
  readonly diagnostics: readonly { severity: string; code: string; fix?: string }[];
}

async function validate(...args: readonly string[]): Promise<Validated> {
  const { code, stdout } = await runMinutehand(['validate', '-o', 'json', ...NOW, '-f', ...args], { cwd });
  const result: Validated = { code, ...JSON.parse(stdout) };
  return { ...result, diagnostics: result.diagnostics.filter(({ severity }) => severity !== 'note') };
}

test.each([
  ['cronjob-pod-fields.yaml', 3, 5, ['error InvalidField', 'error InvalidField', UNKNOWN, UNKNOWN, UNKNOWN]],
  ['cronjob-unknown-field/head.yaml', 3, 1, [UNKNOWN, UNKNOWN]],
  ['cronjob-unknown-field/head.yaml --validate=warn', 0, 1, ['warning UnknownField', 'warning UnknownField']],
  ['cronjob-valid-refused.yaml', 0, 2, ['warning NeverFires']],
  ['defrag-daily.yaml', 0, 1, []],
  ['defrag-unknown-field.yaml', 0, 1, ['warning UnknownField']],
  ['defrag-unknown-field.yaml --validate=strict', 3, 1, [UNKNOWN]],
  ['empty-policy.yaml', 0, 1, []],
  ['full-width-kind.yaml', 3, 0, ['error UnknownKind']],
  ['other-templates.yaml', 3, 0, [UNKNOWN, UNKNOWN]],
  ['shallow-continuation.yaml', 0, 1, []],
  ['yaml-kubectl-accepts', 0, 4, []],
  ['yaml-kubectl-refuses', 3, 0, ['error InvalidYaml', 'error InvalidYaml']],
])('validate -f %s exits %i with the expected diagnostics', async (args, code, schedules, found) => {
  const result = await validate(...args.split(' '));
  expect(result.diagnostics.map((one) => `${one.severity} ${one.code}`).sort()).toEqual(found);
  expect(result).toMatchObject({ code, schedules });
});

test.each([
  ['misplaced-pod-field.yaml', ['spec.concurrencyPolicy', 'spec.jobTemplate.spec.backoffLimit']],
  ['cronjob-unknown-field/head.yaml', ['timeZone', 'spec.jobTemplate.spec.backoffLimit']],
  [
    'other-templates.yaml',
    [
      'spec.template.spec.containers[0].securityContext.runAsUser',
      'spec.template.spec.containers[*].imagePullPolicy',
    ],
  ],
])('the advice for %s names the right field', async (file, fields) => {
  const { diagnostics } = await validate(file);
  expect(diagnostics.map(({ fix }) => fix?.replace(/\?$/, '').split(' ').at(-1))).toEqual(fields);
});

test('an unknown field trips --fail-on invalid, except with --validate=warn', async () => {
  const args = ['diff', '-f', 'head.yaml', '--base', 'base.yaml', '--fail-on', 'invalid', ...NOW];
  const world = { cwd: join(cwd, 'cronjob-unknown-field') };
  expect((await runMinutehand(args, world)).code).toBe(3);
  expect((await runMinutehand([...args, '--validate=warn'], world)).code).toBe(0);
});

async function plan(file: string): Promise<string> {
  const state = join(await temporaryFolder({}), 'state');
  return (await runMinutehand(['plan', '-f', file, '--state', state, '-o', 'json', ...NOW], { cwd })).stdout;
}

test.each(['empty-policy.yaml', 'misplaced-pod-field.yaml'])('a tick starts the Job of %s', async (file) => {
  expect(JSON.parse(await plan(file)).schedules).toMatchObject([{ verdict: { code: 'fired' } }]);
});

test('a CRON_TZ prefix gives the timestamp and events of the built-in controller', async () => {
  const [grind, sift] = JSON.parse(await plan('zone-prefix.yaml')).schedules;
  expect(JSON.stringify(grind)).toContain('cronjob-scheduled-timestamp":"2026-09-10T13:10:00+09:00"');
  const reasons = JSON.stringify(sift.changes).match(/(?<="reason":")Un\w+(?=")/g);
  expect([...new Set(reasons)]).toEqual(['UnsupportedSchedule', 'UnparseableSchedule']);
});
