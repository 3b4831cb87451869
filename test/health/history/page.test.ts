import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { compacted } from '#health/history/compact.ts';
import { packHistory, unpackHistory } from '#health/history/encoding.ts';
import { fitPage, PAGE_BYTES, pageText, parsePage } from '#health/history/page.ts';
import { summarize } from '#health/history/summary.ts';

const [HOUR, DAY] = [3600, 86_400];
const FIRST = 1_780_876_800;

function seriesOf(count: number, step: number, recordOf: (index: number) => object = () => ({})) {
  const records = Array.from({ length: count }, (_, index) => {
    const slot = FIRST + index * step;
    return {
      outcome: 'succeeded',
      slot,
      last: slot,
      count: 1,
      startedAt: slot + 12,
      seconds: 78,
      ...recordOf(index),
    };
  });
  const through = FIRST + (count - 1) * step;
  return { name: '', records, since: FIRST, through, next: through + step, success: through + 90 };
}

const packed = (series: object) =>
  packHistory({ uid: 'c791d630-2a10', version: '48213977', series: [series] });
const noisy = packed(
  seriesOf(100, DAY, (index) => ({ outcome: 'failed', cause: `${index}${'語"'.repeat(150)}` })),
);
const quiet = packed(seriesOf(100, DAY));
const entries = (namespace: string, count: number, history: unknown) =>
  Array.from(
    { length: count },
    (_, index) => [`batch/CronJob/${namespace}/nightly-${index}`, history] as const,
  );
const recordsIn = (page: ReadonlyMap<string, unknown>, id: string) =>
  unpackHistory(page.get(id))?.series[0]?.records;

test('a page in format version 1 is read with every field, and written back unchanged', () => {
  const text =
    '{"formatVersion":1,"schedules":{"batch/CronJob/shop/report":["c791d630-2a10","812",[["",1780891200,[[0,-14400,2,30,null,2,3600],[1,7200,0,45,0,null,null,2],[3,3600,null,null,1],[100,600,0,9],[2,3000,1,null,null,null,null,null,["report-29681520"]]],-14400,3600,-2991,3,1]],["exit code 1","no quota"],1780891260]}}';
  const page = parsePage(text);
  const history = unpackHistory(page.get('batch/CronJob/shop/report'));
  expect(history).toEqual({
    uid: 'c791d630-2a10',
    version: '812',
    unknownSince: FIRST + 4 * HOUR + 60,
    series: [
      {
        ...{ name: '', since: FIRST, through: FIRST + 4 * HOUR, next: FIRST + 5 * HOUR },
        ...{ success: FIRST + 3 * HOUR + 609, totals: { succeeded: 3, failed: 1 } },
        records: [
          {
            outcome: 'succeeded',
            slot: FIRST,
            last: FIRST + HOUR,
            count: 2,
            startedAt: FIRST + 2,
            seconds: 30,
          },
          {
            outcome: 'failed',
            slot: FIRST + 2 * HOUR,
            startedAt: FIRST + 2 * HOUR,
            seconds: 45,
            cause: 'exit code 1',
            width: 2,
          },
          { outcome: 'missed', slot: FIRST + 3 * HOUR, cause: 'no quota' },
          {
            outcome: 'succeeded',
            slot: FIRST + 3 * HOUR + 600,
            isManual: true,
            startedAt: FIRST + 3 * HOUR + 600,
            seconds: 9,
          },
          {
            outcome: 'running',
            slot: FIRST + 4 * HOUR,
            startedAt: FIRST + 4 * HOUR + 1,
            names: ['report-29681520'],
          },
        ].map((record) => ({ last: record.slot, count: 1, ...record })),
      },
    ],
  });
  expect(pageText(new Map([['batch/CronJob/shop/report', packHistory(history)]]))).toBe(text);
});

test('a history in which any one value is replaced is rejected or can be summarized', async () => {
  const valid = JSON.stringify(packed(seriesOf(3, DAY)));
  const places = [...valid.matchAll(/-?\d+(?=[,\]])|"[^"]*"|\[\]/g)];
  let rejected = 0;
  await fc.assert(
    fc.property(fc.constantFrom(...places), fc.jsonValue({ maxDepth: 2 }), (place, value) => {
      const text =
        valid.slice(0, place.index) + JSON.stringify(value) + valid.slice(place.index + place[0].length);
      const history = unpackHistory(JSON.parse(text));
      if (history === undefined) {
        rejected += 1;
        return;
      }
      const [{ records, since }] = history.series;
      expect(records).toHaveLength(3);
      // A replaced time can be valid. The summary then omits the slots before the series' start.
      expect(summarize(history)?.slots).toEqual(records.filter((one) => one.isManual || one.slot >= since));
    }),
    { examples: places.map((place) => [place, null]) },
  );
  expect(rejected).toBeGreaterThan(20);
});

test.each([
  ['100 schedules with long causes', entries('shop', 100, noisy)],
  ['5,000 schedules in one namespace', entries('shop', 5000, packed(seriesOf(5, DAY)))],
  [
    '2,000 namespaces',
    Array.from({ length: 2000 }, (_, index) => entries(`n${index}`, 1, packed(seriesOf(5, DAY)))).flat(),
  ],
])('a page of %s fits into an annotation', (_, all) => {
  expect(Buffer.byteLength(pageText(new Map(all)))).toBeGreaterThan(PAGE_BYTES);
  expect(Buffer.byteLength(pageText(fitPage(new Map(all))))).toBeLessThan(PAGE_BYTES + 100);
});

test('a tenant with thousands of noisy schedules takes no record from the other namespaces', () => {
  const flood = entries(
    'flood',
    3000,
    packed(seriesOf(4, DAY, () => ({ outcome: 'failed', cause: 'x'.repeat(300) }))),
  );
  const page = fitPage(new Map([...flood, ...entries('shop', 20, quiet)]));
  expect(entries('shop', 20, quiet).map(([id]) => recordsIn(page, id)?.length)).toEqual(Array(20).fill(100));
  expect(page.size).toBeLessThan(3020);
});

test('with 10,000 daily schedules on 32 pages, each keeps its newest 30 records', () => {
  const page = fitPage(new Map(entries('shop', Math.ceil(10_000 / 32), quiet)));
  const records = recordsIn(page, 'batch/CronJob/shop/nightly-7');
  expect(records?.length).toBeGreaterThanOrEqual(30);
  expect(records?.at(-1)?.slot).toBe(FIRST + 99 * DAY);
  expect(fitPage(page)).toEqual(page);
});

test('a month of hourly runs keeps every day, its one failure and its counts', () => {
  const series = compacted(seriesOf(30 * 24, HOUR, (index) => (index === 50 ? { outcome: 'failed' } : {})));
  expect(series.records).toHaveLength(30 + 2 + 20);
  expect(series.records.filter(({ outcome }) => outcome === 'failed')).toMatchObject([
    { slot: FIRST + 50 * HOUR, count: 1 },
  ]);
  expect(summarize({ series: [series] })?.counts).toMatchObject({ succeeded: 719, failed: 1 });
});

test('of 150 daily runs, the newest 100 are kept and counted', () => {
  expect(summarize({ series: [compacted(seriesOf(150, DAY))] })).toMatchObject({
    since: FIRST + 50 * DAY,
    counts: { succeeded: 100 },
  });
});

const withLogs = packed(
  seriesOf(30, DAY, (index) => ({
    ...{ outcome: 'failed', cause: 'exit code 1' },
    ...(index >= 25 && { logTail: { id: `log-${index}`, lines: ['a'.repeat(240), 'b'.repeat(240)] } }),
  })),
);

test('log lines follow the five fields that earlier releases read, and leave those unchanged', () => {
  expect(withLogs.slice(0, 4)).toEqual(
    packed(seriesOf(30, DAY, () => ({ outcome: 'failed', cause: 'exit code 1' }))),
  );
  expect(withLogs[4]).toBeNull();
  expect(packHistory(unpackHistory(withLogs))).toEqual(withLogs);
});

test.each([
  { schedules: 10, logs: 5, records: 30 },
  { schedules: 100, logs: 3, records: 30 },
  { schedules: 300, logs: 0, records: 30 },
])('a page of $schedules schedules keeps the newest $logs logs of each', ({ schedules, logs, records }) => {
  const page = fitPage(new Map(entries('shop', schedules, withLogs)));
  const kept = recordsIn(page, 'batch/CronJob/shop/nightly-0');
  expect(kept).toHaveLength(records);
  expect(kept.flatMap(({ logTail }) => logTail?.id ?? [])).toEqual(
    Array.from({ length: logs }, (_, index) => `log-${30 - logs + index}`),
  );
  expect(Buffer.byteLength(pageText(page))).toBeLessThanOrEqual(PAGE_BYTES);
});
