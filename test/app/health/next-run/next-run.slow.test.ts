import { beforeAll, describe, expect, test } from 'vitest';
import { HELM, helmChart } from '#test/support/helm.ts';
import { list, TEMPLATE } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import {
  CORRECT,
  DECLARED_MISTAKES,
  databaseWithPlan,
  type SetUp,
  VALUES,
} from '#test/support/set-up-mistakes.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const render = (...flags: string[]) =>
  helmChart(['template', 'minutehand', '-n', 'minutehand', ...flags], VALUES);
const INVOICE = {
  apiVersion: 'batch/v1',
  kind: 'CronJob',
  metadata: { name: 'invoice', namespace: 'shop', annotations: { 'minutehand.dev/scheduler': 'minutehand' } },
  spec: { schedule: '0 6 * * *', suspend: true, jobTemplate: TEMPLATE },
};

async function run(line: string, files: Record<string, string>) {
  const argv = [...line.split(' '), '-o', 'json', '--now', '2027-01-12T12:20:00Z'];
  return runMinutehand(argv, { cwd: await temporaryFolder(files) });
}

describe.skipIf(!HELM)('the next run, from the rendered chart and manifests', () => {
  let chart: string;
  beforeAll(async () => {
    chart = await render();
  });

  const diff = (setUp: SetUp, headChart = chart, before: SetUp = {}) =>
    run('diff -f head --base base --fail-on recommended', {
      'base/chart.yaml': chart,
      'base/app.json': list(...databaseWithPlan('database', before), INVOICE),
      'head/chart.yaml': headChart,
      'head/app.json': list(...databaseWithPlan('database', setUp), INVOICE),
    });

  test('validate names each mistake, and coverage protects only the correct databases', async () => {
    const correct = [...CORRECT, ['variable', { parameters: { service: `$\{SERVICE}` } }] as const];
    const all = [...DECLARED_MISTAKES.map(([name, , setUp]) => [name, setUp] as const), ...correct];
    const files = {
      'chart.yaml': chart,
      'app.json': list(...all.flatMap(([name, setUp]) => databaseWithPlan(name, setUp))),
    };
    const { diagnostics } = JSON.parse((await run('validate -f .', files)).stdout);
    const about = (name: string) =>
      diagnostics.filter((one) => one.object?.name === name && one.severity !== 'note');
    for (const [name, message] of DECLARED_MISTAKES) expect(JSON.stringify(about(name))).toContain(message);
    expect(correct.flatMap(([name]) => about(name))).toEqual([]);
    const { stdout } = await runMinutehand(['coverage', '-f', '.'], { cwd: await temporaryFolder(files) });
    expect(stdout.match(/(?<=^protected +StatefulSet shop\/)[\w-]+/gm)).toEqual(
      correct.map(([name]) => name).sort(),
    );
  });

  test.each([
    ['mongodb', 'mongo:8.0', [], ['warning']],
    ['mongodb', 'mongo:8.0', ['StatefulSet'], ['warning']],
    ['postgres', 'postgres:17', [], []],
  ])(
    'a verify-check in the class %s for %s, without %j, gets %j from validate',
    async (className, image, without, expected) => {
      const planAnnotations = { 'minutehand.dev/verify-check': 'SELECT true' };
      const app = list(...databaseWithPlan('database', { className, image, without, planAnnotations }));
      const { stdout } = await run('validate -f .', { 'chart.yaml': chart, 'app.json': app });
      const found = JSON.parse(stdout).diagnostics.filter(({ fix }) => fix?.includes('verify-check'));
      expect(found.map(({ severity }) => severity)).toEqual(expected);
    },
  );

  test.each([
    ['workloadNamespaces={bare}', "add shop to the chart's value workloadNamespaces"],
    ['handover=null', "add cronJob to the chart's value handover"],
    ['backups.classes.postgres-17=null', 'BackupClass postgres-17 does not exist'],
    // The classes with their own bucket remain.
    ['backups.bucket=', 'BackupClass postgres-17 is removed'],
    ['config.backupPlan=observe', 'only the Cozystack backup controller'],
    ['suspend=true', "Minutehand's CronJob is suspended"],
    [undefined, "Minutehand's CronJob is removed"],
  ])('diff fails for the chart with %s: %s', async (value, message) => {
    const { code, stdout } = await diff({}, value ? await render('--set', value) : '');
    expect([code, stdout]).toEqual([3, expect.stringContaining(message)]);
  });

  test.each([
    [{ image: 'postgres:18' }, 'BackupClass postgres-17 with'],
    [{ parameters: { service: 'databse' } }, 'did you mean database?'],
    [{ without: ['Secret'] }, 'there is no Secret database'],
  ])('diff fails for %j: %s', async (setUp, message) => {
    const { code, stdout } = await diff(setUp);
    expect([code, stdout]).toEqual([3, expect.stringContaining(message)]);
  });

  test.each([
    [{}, { image: 'postgres:18', className: 'postgres-18' }],
    [{}, { parameters: { secret: 'made-outside-git' } }],
    [{ image: 'postgres:18' }, { image: 'postgres:18', cron: '0 2 * * *' }],
  ])('diff passes from %j to %j', async (before, after) => {
    expect((await diff(after, chart, before)).code).toBe(0);
  });
});
