import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import type { Settings } from '#core/kind/kind.ts';
import { typeId } from '#core/model/observed.ts';
import { reconcile } from '#core/reconcile/reconcile.ts';
import { instant, parseInstant } from '#core/time/instant.ts';
import { cronJob } from '#schedules/cron-job/index.ts';
import { cronJobOf, jobsOf } from './case-objects.ts';
import type { CaseRow } from './case-row.ts';

const OBSERVE: Settings = { graceSeconds: 90, defaultTimeZone: 'UTC', writers: {}, retention: {} };

function readJson<T>(path: string): T {
  return JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));
}

const ROWS = readJson<readonly CaseRow[]>('../../fixtures/cronjob-cases.json');
const DEVIATIONS = readJson<
  Readonly<Record<string, { readonly class: string; readonly ours: { readonly create?: unknown } }>>
>('../../fixtures/cronjob-deviations.json');

function notesOf(row: CaseRow): readonly string[] {
  const { changeSet } = reconcile({
    observed: new Map([
      [typeId(cronJob.resource), { state: 'read', objects: [{ object: cronJobOf(row) }] }],
      [typeId(cronJob.run), { state: 'read', objects: jobsOf(row).map((object) => ({ object })) }],
    ]),
    kinds: [cronJob],
    settings: OBSERVE,
    now: parseInstant(row.now) ?? instant(0),
  });
  return changeSet.diagnostics.filter(({ code }) => code === 'KubernetesMayDiffer').map(({ what }) => what);
}

/** Cases in which the built-in controller starts the wrong slot. */
const OTHER_SLOT = ROWS.filter(({ id }) => {
  const deviation = DEVIATIONS[id];
  const byRule = ['estimate', 'every-drift', 'go-dst'].includes(deviation?.class ?? '');
  return byRule && deviation?.ours.create !== undefined;
});

describe('the KubernetesMayDiffer note on observed CronJobs', () => {
  test('the built-in controller picks another slot in ten cases', () => {
    expect(OTHER_SLOT.length).toBe(10);
  });

  test.each(OTHER_SLOT.map((row) => [row.id, row] as const))('is reported for the case %s', (_id, row) => {
    expect(notesOf(row).length).toBeGreaterThan(0);
  });

  test.each(
    OTHER_SLOT.filter(({ id }) => DEVIATIONS[id]?.class !== 'go-dst').map((row) => [row.id, row] as const),
  )('names the slot of the built-in controller in the case %s', (_id, row) => {
    expect(notesOf(row)[0]).toContain(`expected to find ${row.expect.create ?? 'no slot'} although`);
  });

  test('is not reported for hourly UTC schedules', () => {
    const even = ROWS.filter(
      ({ id, timeZone, schedule }) =>
        timeZone === undefined && DEVIATIONS[id] === undefined && /^0 \* \* \* [*?]$/.test(schedule),
    );
    expect(even.length).toBeGreaterThan(40);
    for (const row of even) expect(notesOf(row), row.id).toEqual([]);
  });
});
