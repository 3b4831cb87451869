import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { asksForEmptyWrite, type CaseRow, expectedOf, type PassResult } from './case-row.ts';
import { runCase } from './run-case.ts';

interface Deviation {
  readonly class: string;
  readonly why: string;
  /** Only the values that differ from Kubernetes. */
  readonly ours: Partial<PassResult>;
}

/** Every deviation is of one of these classes. */
const CLASSES = [
  'estimate',
  'every-drift',
  'go-dst',
  'hang',
  'derived-active',
  'uid-ownership',
  'fresh-read',
];

function readJson<T>(path: string): T {
  return JSON.parse(readFileSync(new URL(path, import.meta.url), 'utf8'));
}

const ROWS = readJson<readonly CaseRow[]>('../../fixtures/cronjob-cases.json');
const DEVIATIONS = readJson<Readonly<Record<string, Deviation>>>('../../fixtures/cronjob-deviations.json');

describe('one pass over a CronJob with --grace 0s', () => {
  test.each(ROWS.map((row) => [row.id, row] as const))(
    'matches Kubernetes, except for listed deviations, in the case %s',
    (id, row) => {
      const { result, problems } = runCase(row);
      expect(problems).toEqual([]);
      const deviation = DEVIATIONS[id];
      expect(result, row.about).toEqual({ ...expectedOf(row), ...deviation?.ours });
    },
  );
});

describe('the listed deviations from Kubernetes', () => {
  test.each(Object.entries(DEVIATIONS))(
    '%s has a known class, a reason, and only values that differ',
    (id, deviation) => {
      const row = ROWS.find((candidate) => candidate.id === id);
      expect(row).toBeDefined();
      expect(CLASSES).toContain(deviation.class);
      expect(deviation.why.length).toBeGreaterThan(20);
      const theirs: Readonly<Record<string, unknown>> = row === undefined ? {} : { ...expectedOf(row) };
      expect(Object.keys(deviation.ours).length).toBeGreaterThan(0);
      for (const [field, ours] of Object.entries(deviation.ours)) expect(ours).not.toEqual(theirs[field]);
    },
  );

  test('only the six known cases expect a status write that changes nothing', () => {
    expect(ROWS.filter(asksForEmptyWrite).map(({ id }) => id)).toEqual([
      'history-cleaned-even-if-create-fails',
      'history-under-limit',
      'history-order-started-goes-first',
      'history-order-same-start',
      'history-order-by-start',
      'history-with-bad-schedule',
    ]);
  });
});
