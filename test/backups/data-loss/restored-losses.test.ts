import { expect, test } from 'vitest';
import { backupsOfPlan } from '#backups/api/plan-backups.ts';
import { lossReports } from '#backups/data-loss/data-loss-findings.ts';
import { judgeBackups } from '#backups/retention/verdict.ts';
import { observedOf, referentsOf } from '#core/model/referents.ts';
import { Series } from '#test/backups/support/series.ts';

const EMPTY = { size: 10_000 };
const DAILY = { retention: 'daily=2' };
const INTO_NEW = { targetApplicationRef: { apiGroup: 'apps', kind: 'StatefulSet', name: 'new' } };
const planOf = (name, annotations = {}) => new Series(annotations, { name, application: 'db' });
const lost = (name, annotations = {}) => planOf(name, annotations).nights(2).nights(1, EMPTY);
const renamed = (name) => planOf(name).nights(2).retarget({ name: 'new' }).nights(1, EMPTY);

function adviceFor(series, other = undefined) {
  const objects = [...series.objects, ...(other?.objects ?? [])];
  const referents = referentsOf(observedOf(objects.map((object) => ({ object }))));
  const input = { ...series.input, referents, now: Math.max(series.now, other?.now ?? 0) };
  const judgement = judgeBackups(backupsOfPlan(series.plan, referents, input.now), series.plan, input);
  const fixes = lossReports(judgement).map(({ finding }) => finding.fix);
  return fixes.join().match(/minutehand restore|take a new backup|let the Backup expire/)?.[0] ?? 'nothing';
}

function withoutRestoreJob(series) {
  series.backups[1].metadata.annotations['minutehand.dev/restored-at'] = series.wait(1).time;
  return series;
}

test.each([
  ['no restore', 'minutehand restore', lost('db')],
  ['a restore of its last full Backup', 'take a new backup', lost('db').restore(1)],
  ['a restore of an older one', 'take a new backup', lost('db').restore(0)],
  ['a restore whose RestoreJob is gone', 'take a new backup', withoutRestoreJob(lost('db'))],
  ['a restore of its empty Backup', 'minutehand restore', lost('db').restore(2)],
  ['a failed restore', 'minutehand restore', lost('db').restore(1, 'Failed')],
  ['a restore before the loss', 'minutehand restore', planOf('db').nights(2).restore(1).nights(1, EMPTY)],
  ['a restore into another application', 'minutehand restore', lost('db').restore(1, 'Succeeded', INTO_NEW)],
  ['a restore of an earlier empty Backup', 'minutehand restore', planOf('db').nights(3, EMPTY).restore(0)],
  ['other parameters', 'minutehand restore', lost('db', { 'parameter.excludeRows': 'log' }).restore(1)],
  [
    'other databases',
    'minutehand restore',
    planOf('db')
      .nights(3, { contents: { databases: ['wiki'] } })
      .restore(1),
  ],
])('if the first Plan has %s, the second one advises: %s', (_title, advice, first) => {
  expect(adviceFor(lost('offsite'), first)).toBe(advice);
});

test.each([
  ['the new application', 'take a new backup', INTO_NEW],
  ['the old application', 'minutehand restore', {}],
])("after a rename and a twin's restore into %s, the advice is: %s", (_title, advice, spec) => {
  expect(adviceFor(renamed('offsite'), renamed('db').restore(1, 'Succeeded', spec))).toBe(advice);
});

test('a Backup that is empty again after the restore reopens the advice', () => {
  expect(adviceFor(lost('offsite').nights(1, EMPTY), lost('db').restore(1))).toBe('minutehand restore');
});

test.each([
  ['last full', 'nothing', 1],
  ['older', 'let the Backup expire', 0],
])('once the data is back from the %s Backup, both Plans advise: %s', (_title, advice, index) => {
  const first = lost('db', DAILY).restore(index).nights(1);
  expect([adviceFor(first), adviceFor(lost('offsite', DAILY).nights(1), first)]).toEqual([advice, advice]);
});
