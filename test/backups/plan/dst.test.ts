import { expect, test } from 'vitest';
import { keyOf } from '#core/object/key.ts';
import { instant } from '#core/time/instant.ts';
import { BackupCluster } from '#test/backups/driver/support/site.ts';
import { DUMP_CLASS, plannedDatabase } from '#test/backups/driver/support/small-plans.ts';
import { cronJob, list } from '#test/support/manifests.ts';
import { runMinutehand } from '#test/support/run-cli.ts';
import { temporaryFolder } from '#test/support/temporary-folder.ts';

const CRON = 'CRON_TZ=Europe/Berlin 30 2 * * *';
const LINE = 'minutehand.dev/dst: safe';

/** A site whose last backup was just taken. */
async function siteAt(time: string, annotations: Record<string, string>): Promise<BackupCluster> {
  const site = new BackupCluster(annotations);
  site.store.edit(keyOf(site.first('Plan')), (old) => ({
    ...old,
    spec: { ...old.spec, schedule: { cron: CRON } },
  }));
  site.now = instant(Date.parse(time) / 1000);
  await site.settle();
  return site;
}

test.each([
  ['03-28', { dst: 'clean' }, ['03-28', '03-30']],
  ['03-28', {}, ['03-29', '03-30']],
  ['10-24', { dst: 'clean' }, ['10-25', '10-25', '10-26']],
  ['10-24', {}, ['10-24', '10-25', '10-26']],
])(
  'from %s, a Plan at 02:30 in Berlin with %j stays healthy and keeps %j',
  async (day, annotations, dates) => {
    const site = await siteAt(`2026-${day}T01:40:00Z`, {
      ...annotations,
      retention: `latest=${dates.length}`,
    });
    for (const hours of [23, 1, 23, 1]) {
      site.now = instant(site.now + hours * 3600);
      await site.settle();
      expect((await site.health())?.state).toBe('healthy');
    }
    expect(site.dates()).toEqual(dates);
  },
);

test.each([
  [{ dst: 'clean' }, 'healthy'],
  [{}, 'overdue'],
  [{ dst: 'safe' }, 'overdue'],
  [{ dst: 'claen' }, 'overdue'],
])('with %j, a Plan without a run in the short night is %s', async (annotations, state) => {
  const site = await siteAt('2026-03-28T01:40:00Z', annotations);
  site.now = instant(site.now + 86_400);
  expect((await site.health())?.state).toBe(state);
});

async function run(line: string): Promise<string> {
  const plan = (cron: string, annotations = {}) =>
    list(...DUMP_CLASS, ...plannedDatabase('shop', cron, { annotations }));
  const job = cronJob('report');
  const cwd = await temporaryFolder({
    'clean.yaml': plan(CRON, { 'minutehand.dev/dst': 'clean' }),
    'safe.yaml': plan(CRON),
    'twice.yaml': plan('CRON_TZ=Europe/Berlin 30 2,14 * * *'),
    'step.yaml': plan('CRON_TZ=Europe/Berlin 30 */2 * * *'),
    'a-job.yaml': list({ ...job, spec: { ...job.spec, schedule: '30 2 * * *', timeZone: 'Europe/Berlin' } }),
    'observe.yaml': 'backupPlan: observe',
  });
  const { code, stdout, stderr } = await runMinutehand(
    `${line} --now 2026-03-28T12:00:00Z -o json`.split(' '),
    { cwd },
  );
  expect(stdout, `${code} ${stderr}`).not.toBe('');
  return stdout;
}

test.each([
  ['next -f safe.yaml', true],
  ['next -f clean.yaml', false],
  ['next -f safe.yaml --config observe.yaml', false],
  ['diff --base clean.yaml -f safe.yaml', true],
])('%s shows a slot right after the gap: %s', async (line, isShown) => {
  expect((await run(line)).includes('the slot is 2026-03-29T01:00:00Z instead')).toBe(isShown);
});

test.each([
  ['-f clean.yaml', [LINE]],
  ['-f safe.yaml', []],
  ['-f twice.yaml', []],
  ['-f step.yaml', ['use UTC']],
  ['-f safe.yaml --config observe.yaml', ['use UTC']],
  ['-f a-job.yaml -f clean.yaml', ['use UTC', LINE]],
])('validate %s advises %j', async (flags, fixes) => {
  const { diagnostics } = JSON.parse(await run(`validate ${flags}`));
  expect(diagnostics).toMatchObject(
    fixes.map((fix) => ({ code: 'ClockChange', fix: expect.stringContaining(fix) })),
  );
});
