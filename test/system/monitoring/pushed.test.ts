import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { RESPONSE_CLASSES } from '#core/model/requests.ts';
import { VERDICT_CODES } from '#core/model/verdict.ts';
import { METRICS } from '#health/render/metrics/definitions.ts';
import { TICK_PHASES } from '#health/telemetry/tick-record.ts';
import { KINDS } from '#kinds.ts';
import { allRules } from './files.ts';

/** The values that a tick uses for each label. */
const WORDS: Readonly<Record<string, readonly string[]>> = {
  verdict: VERDICT_CODES,
  code: RESPONSE_CLASSES,
  phase: [...TICK_PHASES, 'total'],
  kind: KINDS.map(({ resource }) => resource.kind),
};

const dashboard = readFileSync('examples/monitoring/dashboard.json', 'utf8');
const queries = [
  ...allRules().map(({ expr }) => expr),
  ...[...dashboard.matchAll(/"expr": ("(?:[^"\\]|\\.)*")/g)].map(
    ([, text = '']) => JSON.parse(text) as string,
  ),
];

interface Matcher {
  readonly metric: string;
  readonly label: string;
  readonly value: string;
}

function matchersOf(metric: string, query: string): readonly Matcher[] {
  const selectors = [...query.matchAll(new RegExp(`\\b${metric}\\{([^}]*)\\}`, 'g'))];
  return selectors.flatMap(([, inside = '']) =>
    [...inside.matchAll(/(\w+)(?:=~|!~|!=|=)"([^"]*)"/g)].flatMap(([, label = '', text = '']) =>
      text.split('|').map((value) => ({ metric, label, value })),
    ),
  );
}

const matchers = Object.values(METRICS).flatMap(({ name }) =>
  queries.flatMap((query) => matchersOf(name, query)),
);

describe('queries on the metrics that a tick pushes', () => {
  test('filter only by labels that the metric has', () => {
    const labels = Object.fromEntries(Object.values(METRICS).map(({ name, labels }) => [name, labels]));
    const strangers = matchers.filter(({ metric, label }) => !labels[metric]?.includes(label));
    expect(strangers).toEqual([]);
    expect(matchers.length).toBeGreaterThan(10);
  });

  test('match only label values that a tick produces', () => {
    // A dashboard variable can have any value.
    const fixed = matchers.filter(({ value }) => !value.startsWith('$'));
    expect(fixed.filter(({ label, value }) => !WORDS[label]?.includes(value))).toEqual([]);
  });

  test('group only by labels that the metric has', () => {
    const grouped = queries.flatMap((query) =>
      [...query.matchAll(/\b(?:by|without) \(([^)]*)\) \((?:max_over_time\()?(minutehand_\w+)/g)].flatMap(
        ([, names = '', metric = '']) => names.split(', ').map((label) => ({ metric, label })),
      ),
    );
    const strangers = grouped.filter(({ metric, label }) => {
      const definition = Object.values(METRICS).find(({ name }) => name === metric);
      return definition !== undefined && !(definition.labels as readonly string[]).includes(label);
    });
    expect(strangers).toEqual([]);
    expect(grouped.length).toBeGreaterThan(5);
  });
});
