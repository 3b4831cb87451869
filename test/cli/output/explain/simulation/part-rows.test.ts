import { describe, expect, test } from 'vitest';
import { podChartLines, simulatedOrderLines } from '#cli/output/explain/simulation/simulated-orders-text.ts';
import { instant } from '#core/time/instant.ts';
import type { PodSpan } from '#explain/simulation/orders/kept-spans.ts';
import type { OrderSummary } from '#explain/simulation/orders/order-recorder.ts';
import { JOB } from '#kubernetes/api/resources.ts';
import { DEFAULT_TEXT } from '#render/text/palette.ts';
import { at } from '#test/support/given-tick.ts';

const FROM = at('2026-06-10T00:00:00Z');
const OPTIONS = { ...DEFAULT_TEXT, until: instant(FROM + 3600) };

function span(name: string, from: number, until: number | undefined, more: Partial<PodSpan>): PodSpan {
  const last = until === undefined ? {} : { until: instant(FROM + until) };
  return { name, from: instant(FROM + from), ...last, end: 'succeeded', restarts: 0, ...more };
}

function order(name: string, spans: readonly PodSpan[], more: Partial<OrderSummary> = {}): OrderSummary {
  const of = (end: PodSpan['end']): number => spans.filter((one) => one.end === end).length;
  return {
    type: JOB,
    key: { group: 'batch', kind: 'Job', namespace: 'a', name },
    seen: FROM,
    parts: {
      started: spans.length,
      succeeded: of('succeeded'),
      failed: of('failed'),
      stopped: of('stopped'),
      running: of('running'),
    },
    restarts: 0,
    waits: { count: 0, seconds: 0 },
    state: 'running',
    status: undefined,
    spans,
    ...more,
  };
}

describe('the pod chart of a simulated Job', () => {
  test('has one row per index, with all its attempts', () => {
    const spans = [
      span('b', 0, 20, { place: 1, end: 'failed', exitCode: 42 }),
      span('a', 0, 60, { place: 0 }),
      span('c', 30, 50, { place: 1, end: 'failed', exitCode: 42 }),
      span('d', 60, 64, { place: 1, end: 'stopped', restarts: 2 }),
    ];
    expect(podChartLines(order('shards', spans), OPTIONS)).toEqual([
      'from Wed 2026-06-10 00:00 UTC, 1 s per character',
      `0 ${'━'.repeat(60)}✓      succeeded`,
      `1 ${'━'.repeat(20)}✗${' '.repeat(9)}${'━'.repeat(20)}✗${' '.repeat(9)}━━━━■  2 × exit 42, stopped after 2 restarts`,
    ]);
  });

  test('has one row per pod without indexes, and draws a running pod to the end', () => {
    const spans = [span('work-1', 0, 0, {}), span('work-2', 600, undefined, { end: 'running' })];
    expect(podChartLines(order('work', spans), OPTIONS)).toEqual([
      'from Wed 2026-06-10 00:00 UTC, 1 min per character',
      `work-1 ✓${' '.repeat(60)}  succeeded`,
      `work-2 ${' '.repeat(10)}${'━'.repeat(50)}▶  running`,
    ]);
  });

  test('distinguishes a disruption from a failure with the same exit code', () => {
    const failed = { end: 'failed', exitCode: 143 } as const;
    const spans = [span('a', 0, 60, { ...failed, disrupted: true }), span('b', 0, 60, failed)];
    const ends = podChartLines(order('moved', spans), OPTIONS).slice(1);
    expect(ends.map((line) => line.split('  ').at(-1))).toEqual(['disrupted', 'exit 143']);
  });

  test('counts the indexes and pods that are not shown', () => {
    const many = Array.from({ length: 25 }, (_, place) => span(`p-${place}`, 0, 60, { place }));
    const counts = { started: 60, succeeded: 60, failed: 0, stopped: 0, running: 0 };
    const foot = (more: Partial<OrderSummary>): string | undefined =>
      podChartLines(order('wide', many, { parts: counts, ...more }), OPTIONS).at(-1);
    expect(foot({ places: 40 })).toBe('20 indexes more (40 pods), not shown');
    expect(foot({ places: 21 })).toBe('1 index more (40 pods), not shown');
    // All indexes are shown, but not all their pods.
    expect(foot({ places: 20 })).toBe('40 pods more, not shown');
    expect(foot({ spans: [] })).toBe('60 pods more, not shown');
    const plain = Array.from({ length: 25 }, (_, at) => span(`p-${at}`, 0, 60, {}));
    expect(foot({ spans: plain })).toBe('40 pods more, not shown');
    expect(podChartLines(order('none', []), OPTIONS)).toEqual([]);
  });

  test('escapes control characters in pod names', () => {
    const [, row = ''] = podChartLines(order('work', [span('a\u001b[2J', 0, 1, {})]), OPTIONS);
    expect(row).not.toContain('\u001b');
  });

  test('fits the terminal width, unless a pod name is longer', () => {
    const spans = [span('x'.repeat(70), 0, 3599, {}), span('y', 7, 86_400 * 400, {})];
    for (const width of [40, 80, 200]) {
      for (const line of podChartLines(order('wide', spans), { ...OPTIONS, width }))
        expect(line.length).toBeLessThanOrEqual(Math.max(width, 70));
    }
  });
});

test('simulate shows ten Jobs, preferring standalone and failed ones', () => {
  const schedule = { group: 'batch', kind: 'CronJob', namespace: 'a', name: 'often' };
  const many = Array.from({ length: 30 }, (_, at) =>
    order(`often-${at}`, [span('p', 0, 1, {})], {
      schedule,
      outcome: at === 29 ? 'failed' : 'succeeded',
      state: at === 29 ? 'failed' : 'succeeded',
    }),
  );
  const lines = simulatedOrderLines([...many, order('alone', [])], OPTIONS);
  const heads = lines.filter((line) => line.startsWith('Job ')).map((line) => line.split('  ')[0]);
  expect(heads).toEqual([
    ...Array.from({ length: 8 }, (_, at) => `Job a/often-${at}`),
    'Job a/often-29',
    'Job a/alone',
  ]);
  expect(lines[0]).toMatch(/^31 managed Jobs: 29 succeeded, 1 failed, 1 unfinished; 30 pods started/);
  expect(lines.at(-1)).toBe('21 Jobs not shown: name a Job or its schedule, or use -o json.');
});
