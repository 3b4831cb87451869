import { expect, it } from 'vitest';
import { firstAfter, latestAtOrBefore } from '#core/slot/search.ts';
import { slotCases } from '#test/core/slot/support/case-files.ts';
import { at, compiled, formatOrNull } from '#test/core/slot/support/compiled.ts';

const rows = slotCases();

it.each(rows)('$expr in $zone after $after: the next slot is $next ($note)', (row) => {
  const timing = compiled(row.expr, { zone: row.zone, every: at(row.after) });
  expect(formatOrNull(firstAfter(timing, at(row.after)))).toBe(row.next);
});

it.each(rows.filter((row) => row.prev !== undefined))(
  '$expr in $zone at $after: the latest slot is $prev ($note)',
  (row) => {
    const timing = compiled(row.expr, { zone: row.zone });
    expect(formatOrNull(latestAtOrBefore(timing, at(row.after)))).toBe(row.prev);
  },
);

it.each(rows.filter((row) => row.robfig !== undefined))(
  '$expr in $zone does not reproduce the wrong slot of robfig/cron',
  (row) => {
    const timing = compiled(row.expr, { zone: row.zone });
    const ours = {
      next: formatOrNull(firstAfter(timing, at(row.after))),
      prev: formatOrNull(latestAtOrBefore(timing, at(row.after))),
    };
    expect(ours).not.toEqual(row.robfig);
  },
);
