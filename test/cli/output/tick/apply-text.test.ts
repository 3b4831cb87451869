import { expect, test } from 'vitest';
import { applyReportText } from '#cli/output/tick/apply-text.ts';
import type { AppliedChange, ApplyReport } from '#core/change/applied.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';
import { policy, tick } from '#test/support/given-tick.ts';

type Outcome = Pick<AppliedChange, 'state' | 'message'>;

const { changeSet } = tick('2026-11-29T03:00:40Z', [
  policy('nightly', {}, { lastScheduleTime: '2026-11-28T03:00:00Z' }),
]);

/** Returns a report with these outcomes for the create, status write and event of one policy. */
function report(code: 'fired' | 'failed', outcomes: readonly Outcome[], partial: boolean): ApplyReport {
  const schedules = changeSet.schedules.map((schedule) => ({
    schedule,
    verdict: { ...schedule.verdict, code },
    applied: schedule.changes.map(
      (change, index): AppliedChange => ({ change, ...(outcomes[index] ?? { state: 'done' }) }),
    ),
  }));
  return { schedules, retention: [], works: [], diagnostics: [], partial };
}

test('an idle tick prints only "Nothing to do."', () => {
  expect(
    applyReportText(
      { schedules: [], retention: [], works: [], diagnostics: [], partial: false },
      DEFAULT_TEXT,
    ),
  ).toBe('Nothing to do.\n');
});

test('a successful tick prints only the number of applied changes', () => {
  expect(applyReportText(report('fired', [], false), DEFAULT_TEXT)).toBe('3 changes applied.\n');
});

test('the apply report lists every change with the `all` option', () => {
  expect(
    applyReportText(report('fired', [], false), { ...DEFAULT_TEXT, all: true }),
  ).toBe(`fired  EtcdDefragPolicy harbor/nightly
    done            create EtcdDefrag harbor/nightly-1795921200
    done            status
    done            event StampedRun

3 changes applied.
`);
});

test('the apply report lists failed, skipped and unnecessary changes with their reasons', () => {
  const outcomes: readonly Outcome[] = [
    { state: 'failed', message: 'exceeded quota\u001b[2J: count/jobs' },
    { state: 'skipped', message: 'stopped before this change' },
    { state: 'unnecessary', message: 'told already' },
  ];
  expect(
    applyReportText(report('failed', outcomes, true), DEFAULT_TEXT),
  ).toBe(`failed  EtcdDefragPolicy harbor/nightly
    failed          create EtcdDefrag harbor/nightly-1795921200: exceeded quota\\x1b[2J: count/jobs
    skipped         status: stopped before this change
    not needed      event StampedRun: told already

0 changes applied, 1 not needed, 1 failed, 1 skipped; the next tick retries the rest.
`);
});

test('a dry run reports changes as accepted and promises no retry', () => {
  const dry = { ...DEFAULT_TEXT, dryRun: true };
  expect(applyReportText(report('fired', [], false), dry)).toBe('3 changes accepted.\n');
  const outcomes: readonly Outcome[] = [{ state: 'failed', message: 'exceeded quota' }, { state: 'skipped' }];
  expect(applyReportText(report('failed', outcomes, true), { ...dry, all: true })).toBe(
    `failed  EtcdDefragPolicy harbor/nightly
    failed          create EtcdDefrag harbor/nightly-1795921200: exceeded quota
    skipped         status
    accepted        event StampedRun

1 change accepted, 1 failed, 1 skipped.
`,
  );
});

test('the apply report lists a successful change if it has a message', () => {
  const message = 'the object changed during the tick; only the slot was recorded';
  expect(
    applyReportText(report('fired', [{ state: 'done' }, { state: 'done', message }], false), DEFAULT_TEXT),
  ).toBe(
    `fired  EtcdDefragPolicy harbor/nightly
    done            status: the object changed during the tick; only the slot was recorded

3 changes applied.
`,
  );
});
